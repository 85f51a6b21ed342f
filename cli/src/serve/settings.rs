//! The first `node.toml` of a shop, and its secret files.
//!
//! Every value is written in one line, so that later commands can replace a line or a table whatever the operator's
//! texts contain.

use std::fmt::Display;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::{Path, PathBuf};

use catalogue::text::hex;
use serde::de::DeserializeOwned;
use server::config::{Config, ConfigError, NO_PLACE};
use server::root_secret::parse_hex;
use server::settings::{KEYS, Key, Layers, SettingsError};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::answers::{Answers, PlaceAnswer, StripeAnswers};
use super::backup_place::Place;
use super::directory::{BACKUP_KEY, MAIL_PASSWORD, S3_KEYS, STRIPE_KEY, STRIPE_WEBHOOK_SECRET, ShopDir};
use super::site::Site;
use crate::{CliError, failed};

/// Few shards are fastest on one machine, and with three each node of a grown cluster leads one.
const SHARDS: u16 = 3;

/// The settings in `[backup]` that name the place.
pub const PLACE_KEYS: [&str; 4] = ["to", "s3_keys_file", "s3_endpoint", "s3_region"];

pub struct NewSettings<'a> {
    pub dir: &'a ShopDir,
    pub cluster_id: Uuid,
    pub secret: &'a str,
    pub site: &'a Site,
    pub answers: &'a Answers,
}

impl NewSettings<'_> {
    /// Writes the settings and their secret files into `files`, and reads them as a node does.
    pub fn write_into(&self, files: &ShopDir) -> Result<Config, CliError> {
        let text = self.text(files)?;
        text.write_secrets()?;
        files.write(&files.settings(), text.lines.as_bytes())?;
        let mut layers = Layers::from_process(Some(files.settings()), Vec::new());
        for key in KEYS.iter().filter(|key| self.awaits_answer(key)) {
            layers.variables.remove(&key.variable());
        }
        match layers.resolve() {
            Ok(settings) => Ok(settings.config),
            Err(SettingsError::Config(error)) => Err(error.into()),
            Err(error) => Err(error.into()),
        }
    }

    /// Whether a later step fills the key's table. Until then, its variable would make a table that lacks required
    /// keys.
    fn awaits_answer(&self, key: &Key) -> bool {
        match key.path().split_once('.') {
            Some(("mail", _)) => self.answers.mail.is_none(),
            Some(("payments", _)) => self.answers.stripe.is_none() && !self.answers.skips_stripe,
            _ => false,
        }
    }

    /// The settings without the environment. Writes nothing.
    pub fn config(&self) -> Result<Config, CliError> {
        parse(&self.text(self.dir)?)
    }

    fn text<'a>(&self, files: &'a ShopDir) -> Result<Text<'a>, CliError> {
        let mut text = Text::new(files);
        self.node(&mut text);
        self.https(&mut text);
        self.backup(&mut text)?;
        self.payments(&mut text);
        self.mail(&mut text);
        self.legal(&mut text);
        Ok(text)
    }

    fn node(&self, text: &mut Text) {
        let site = self.site;
        text.line("# Settings of this shop. Restart it after a change. `usher config defaults` explains all settings.");
        text.line("");
        if let Some(name) = &self.answers.shop_name {
            text.set("shop_name", name);
        }
        text.set("public_url", site.domain.url());
        text.set("http", site.listen);
        text.line("# The proxies in front of `http`. With this setting, the limits for each client are enforced.");
        text.line(if site.behind_proxy {
            r#"trusted_proxies = ["127.0.0.0/8", "::1"]"#
        } else {
            "trusted_proxies = []"
        });
        text.line(
            "\n# All keys are derived from the secret. Never change it, and keep a copy elsewhere: a restore needs it.",
        );
        text.set("secret", self.secret);
        text.set("cluster_id", self.cluster_id);
        text.set_path("data_dir", &self.dir.data());
        text.line("\n# The cluster has one node. docs/operators/serve-grow.md adds more.");
        text.line("node_id = 1");
        text.line(&format!("shards = {SHARDS}"));
        text.set("admin", site.admin);
        text.set("peer", site.peer);
        let own = reachable(site.peer);
        text.line(&format!(r#"peers = [{{ id = 1, addr = "{own}" }}]"#));

        text.line("\n[tls]");
        text.line("# The cluster's own certificates, which protect `admin` and `peer`. `usher serve` renews them.");
        for (key, name) in [("ca", "ca.pem"), ("cert", "node-1.pem"), ("key", "node-1.key")] {
            text.set_path(key, &self.dir.tls().join(name));
        }
    }

    fn https(&self, text: &mut Text) {
        let site = self.site;
        if site.behind_proxy {
            return;
        }
        text.line("\n[acme]");
        text.line("# The node obtains and renews the certificates for buyers.");
        text.set_path("dir", &self.dir.certificates());
        if let Some(address) = site.redirect_listen {
            text.set("http", address);
        }
        if let Some(url) = &site.acme_directory {
            text.set("directory", url);
        }
        if let Some(file) = &site.acme_ca {
            text.set_path("ca", file);
        }
    }

    fn backup(&self, text: &mut Text) -> Result<(), CliError> {
        let secret = parse_hex(self.secret).ok_or_else(|| ConfigError::Field {
            field: "secret",
            reason: "must be 64 hex digits".to_owned(),
        })?;
        let key = hex(&backup_key(&secret));
        text.line("\n[backup]");
        text.line("# Admins change the place of the backups at /organizer/backups.");
        match &self.answers.backup_place {
            Some(PlaceAnswer::Given(to)) => text.set("to", to),
            Some(PlaceAnswer::Chosen(entered)) => {
                let place = Place::of(entered, self.dir).map_err(failed)?;
                set_place(text, self.dir, &place, S3_KEYS);
            }
            None => set_place(text, self.dir, &Place::Own, S3_KEYS),
        }
        text.line("# This key is derived from `secret`.");
        text.set_secret("key_file", BACKUP_KEY, &key);
        Ok(())
    }

    fn payments(&self, text: &mut Text) {
        text.line("\n[payments]");
        text.line("# `usher payments connect` adds or replaces the keys of Stripe.");
        match &self.answers.stripe {
            Some(stripe) => set_stripe(text, stripe, self.site.stripe_api.as_deref()),
            None => text.set("gateway", payments::NO_PROVIDER),
        }
    }

    fn mail(&self, text: &mut Text) {
        let Some(mail) = &self.answers.mail else {
            return;
        };
        text.line("\n[mail]");
        text.set("smtp", &mail.smtp);
        text.set("from", &mail.from);
        if let Some(password) = &mail.password {
            text.set_secret("password_file", MAIL_PASSWORD, password);
        }
    }

    fn legal(&self, text: &mut Text) {
        let legal = self.answers.legal.clone().unwrap_or_default();
        text.line("\n[legal]");
        text.line("# imprint, privacy, terms and contact: each is a URL, an email address or a text in Markdown.");
        for (key, value) in [
            ("imprint", legal.imprint),
            ("privacy", legal.privacy),
            ("terms", legal.terms),
            ("contact", legal.contact),
        ] {
            if let Some(value) = value {
                text.set(key, value);
            }
        }
    }
}

/// The key of the backups. It is derived, so that the secret is all that the operator has to save. Never change this
/// function.
pub fn backup_key(secret: &[u8; 32]) -> [u8; 32] {
    let hash = Sha256::new_with_prefix(b"usher master key of backups");
    hash.chain_update(secret).finalize().into()
}

/// The place of the backups that the environment names. A directory is made absolute.
pub fn given_place() -> Option<String> {
    let to = std::env::var("USHER_BACKUP__TO").ok()?;
    let is_path = to != NO_PLACE && !to.contains("://");
    let path = std::path::absolute(&to).ok().filter(|_| is_path);
    Some(path.map_or(to, |path| path.display().to_string()))
}

/// Writes the keys of a bucket into `secrets/`, and returns those of [`PLACE_KEYS`] that the place has.
pub fn place_table(dir: &ShopDir, place: &Place, keys_file: &str) -> Result<toml::Table, CliError> {
    let mut text = Text::new(dir);
    set_place(&mut text, dir, place, keys_file);
    text.write_secrets()?;
    parse(&text)
}

fn set_place(text: &mut Text, dir: &ShopDir, place: &Place, keys_file: &str) {
    text.set("to", place.to(dir));
    let Place::Bucket { access, .. } = place else {
        return;
    };
    text.set_secret("s3_keys_file", keys_file, &access.keys());
    if let Some(endpoint) = &access.endpoint {
        text.set("s3_endpoint", endpoint);
    }
    if let Some(region) = &access.region {
        text.set("s3_region", region);
    }
}

/// Writes Stripe's secret files, and returns the content of `[payments]`.
pub fn payments_table(dir: &ShopDir, stripe: &StripeAnswers, api: Option<&str>) -> Result<toml::Table, CliError> {
    let mut text = Text::new(dir);
    set_stripe(&mut text, stripe, api);
    text.write_secrets()?;
    parse(&text)
}

fn set_stripe(text: &mut Text, stripe: &StripeAnswers, api: Option<&str>) {
    text.set("gateway", super::stripe::GATEWAY);
    text.set("publishable_key", &stripe.publishable_key);
    text.set_secret("secret_key_file", STRIPE_KEY, &stripe.secret_key);
    let webhook = &stripe.webhook_secret;
    text.set_secret("webhook_secret_file", STRIPE_WEBHOOK_SECRET, webhook);
    if let Some(id) = &stripe.webhook_id {
        text.set("webhook_id", id);
    }
    if let Some(methods) = &stripe.methods {
        text.line(&format!("methods = {}", serde_json::json!(methods)));
    }
    if let Some(url) = api {
        text.set("url", url);
    }
}

/// The error does not quote the text, which contains the secret.
fn parse<T: DeserializeOwned>(text: &Text) -> Result<T, CliError> {
    toml::from_str(&text.lines).map_err(|error| CliError::Failed(error.message().to_owned()))
}

/// The address at which this machine reaches a listener.
pub fn reachable(listener: SocketAddr) -> SocketAddr {
    match (listener.ip().is_unspecified(), listener) {
        (false, _) => listener,
        (true, SocketAddr::V4(_)) => (Ipv4Addr::LOCALHOST, listener.port()).into(),
        (true, SocketAddr::V6(_)) => (Ipv6Addr::LOCALHOST, listener.port()).into(),
    }
}

/// Lines of settings, and the secret files in `dir` that they name.
struct Text<'a> {
    dir: &'a ShopDir,
    lines: String,
    secrets: Vec<(PathBuf, String)>,
}

impl<'a> Text<'a> {
    fn new(dir: &'a ShopDir) -> Self {
        Self {
            dir,
            lines: String::new(),
            secrets: Vec::new(),
        }
    }

    fn line(&mut self, line: &str) {
        self.lines.extend([line, "\n"]);
    }

    fn set(&mut self, key: &str, value: impl Display) {
        // A JSON string is a TOML string in one line, except that TOML also escapes DEL.
        let quoted = serde_json::Value::from(value.to_string()).to_string();
        self.line(&format!("{key} = {}", quoted.replace('\x7f', "\\u007f")));
    }

    fn set_path(&mut self, key: &str, path: &Path) {
        self.set(key, path.display());
    }

    fn set_secret(&mut self, key: &str, file: &str, secret: &str) {
        let path = self.dir.secret(file);
        self.set_path(key, &path);
        self.secrets.push((path, format!("{secret}\n")));
    }

    fn write_secrets(&self) -> Result<(), CliError> {
        let mut secrets = self.secrets.iter();
        secrets.try_for_each(|(path, secret)| self.dir.write(path, secret.as_bytes()))
    }
}
