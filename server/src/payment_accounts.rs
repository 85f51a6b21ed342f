//! The accounts at payment providers that `[payments]` and its `accounts` describe (ADR 0138).

use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use catalogue::payment_accounts::PaymentAccounts;
use catalogue::text;
use cluster::SYSTEM_GROUP;
use ledger::payments::DEFAULT_ACCOUNT;
use payments::{
    Accounts, AdyenSettings, NO_PROVIDER, NamedAccount, NoProvider, PaymentGateway, ProviderSettings, find_provider,
    provider_names,
};
use raft_node::Client;
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::config::{Config, ConfigError, Payments, read_optional};
use crate::machines::Replicas;

const NAME_BYTES_MAX: usize = 24;
/// In `houses`: all houses that no account lists.
const ALL_HOUSES: &str = "*";
/// In the data directory: a line `NAME PROVIDER` for each named account with which the node has run, and for the
/// default account once it has payments. The default account's line goes on with its recorded id, if there is one.
const KNOWN_FILE: &str = "payment-accounts";

fn wrong(field: &'static str, reason: impl Into<String>) -> ConfigError {
    let reason = reason.into();
    ConfigError::Field { field, reason }
}

/// Checks the settings of all accounts, and prepares their connections.
///
/// # Errors
/// The setting that cannot be used.
pub fn open(config: &Config) -> Result<Accounts, ConfigError> {
    crate::providers::enable_outgoing_proxy(config)?;
    let payments = &config.payments;
    if payments.name.is_some() || !payments.houses.is_empty() {
        let why = "`name` and `houses` belong into an entry of [[payments.accounts]]";
        return Err(wrong("payments", why));
    }
    let (mut named, mut houses) = (Vec::<NamedAccount>::new(), BTreeSet::new());
    for account in &payments.accounts {
        let name = account.name.as_deref().unwrap_or_default();
        let refuse = |why: String| wrong("payments.accounts", format!("`{name}`: {why}"));
        let opened = open_named(config, account);
        let opened = opened.map_err(|why| refuse(why.replacen("payments.", "", 1)))?;
        if named.iter().any(|it| it.name == name) {
            return Err(refuse("two accounts have this name".to_owned()));
        }
        if let Some(house) = opened.houses.iter().find(|house| !houses.insert(**house)) {
            let house = house.map_or(ALL_HOUSES.to_owned(), text::id);
            let why = format!("houses: {house} is listed twice. Its second account is `fallback`");
            return Err(refuse(why));
        }
        named.push(opened);
    }
    for account in std::iter::once(payments).chain(&payments.accounts) {
        let own = account.name.as_deref().unwrap_or(DEFAULT_ACCOUNT);
        let exists = |name: &str| name == DEFAULT_ACCOUNT || named.iter().any(|it| it.name == name);
        if let Some(name) = account.fallback.as_deref()
            && (name == own || !exists(name))
        {
            let why = format!("`{name}`, the fallback of `{own}`, is not another account");
            return Err(wrong("payments.fallback", why));
        }
        if let Some(name) = account.fallback.as_deref()
            && [own, name].contains(&DEFAULT_ACCOUNT)
            && !payments.has_provider()
        {
            let why = "the default account has no provider, so it can neither have nor be a fallback";
            return Err(wrong("payments.fallback", why));
        }
    }
    check_none_is_missing(config)?;
    let default = if payments.has_provider() {
        open_gateway(config, payments)?
    } else {
        Arc::new(NoProvider)
    };
    let mut accounts = Accounts::new(default, payments.fallback.clone(), named);
    accounts.removed.clone_from(&payments.removed_accounts);
    Ok(accounts)
}

/// [`open`] for a tool that works on the data of a stopped node. The accounts follow `recorded`, with the changes that
/// the log would adopt if all nodes had these settings.
///
/// # Errors
/// The setting that cannot be used.
pub async fn open_offline(config: &Config, recorded: Arc<PaymentAccounts>) -> Result<Accounts, ConfigError> {
    let accounts = open(config)?;
    crate::shared_settings::identify_briefly(&accounts).await;
    if recorded.is_recorded() {
        let adopted = recorded.adopting(&[&accounts.report()]);
        accounts.follow(adopted.map_or(recorded, Arc::new));
    }
    Ok(accounts)
}

fn open_named(config: &Config, account: &Payments) -> Result<NamedAccount, String> {
    let name = account.name.clone().unwrap_or_default();
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    let is_name = (1..=NAME_BYTES_MAX).contains(&name.len()) && name.bytes().all(is_allowed);
    let is_reserved = name == DEFAULT_ACCOUNT || provider_names().contains(&&*name);
    let is_plain = account.removed_accounts.is_empty() && account.calls_max == Payments::CALLS_MAX;
    #[rustfmt::skip]
    let checks = [
        (is_name, "name: must have 1 to 24 lower-case letters, digits and hyphens"),
        (!is_reserved, "name: must not be `default` or the name of a provider"),
        (!config.payments.removed_accounts.contains(&name), "is also in payments.removed_accounts"),
        (account.webhook_secret_file.is_some(), "webhook_secret_file: is required"),
        (account.orders_per_minute != Some(0), "orders_per_minute: must not be 0"),
        (is_plain, "removed_accounts and calls_max belong into [payments]"),
    ];
    if let Some((_, why)) = checks.into_iter().find(|(is_valid, _)| !is_valid) {
        return Err(why.to_owned());
    }
    let houses = account.houses.iter().map(|house| match &**house {
        ALL_HOUSES => Ok(None),
        id => text::parse_id(id)
            .map(Some)
            .ok_or_else(|| format!("houses: `{id}` is neither the id of a house nor \"*\"")),
    });
    Ok(NamedAccount {
        houses: houses.collect::<Result<_, _>>()?,
        gateway: open_gateway(config, account).map_err(|error| error.to_string())?,
        fallback: account.fallback.clone(),
        name,
    })
}

fn open_gateway(config: &Config, own: &Payments) -> Result<Arc<dyn PaymentGateway>, ConfigError> {
    let provider = find_provider(&own.gateway).ok_or_else(|| {
        let mut names = provider_names();
        names.extend(own.name.is_none().then_some(NO_PROVIDER));
        let why = format!("must be one of: {}", names.join(", "));
        wrong("payments.gateway", why)
    })?;
    let read = |field, path: &Option<PathBuf>| {
        let text = read_optional(field, path.as_deref())?;
        let text = text.map(|text| String::from_utf8_lossy(&text).trim().to_owned());
        Ok::<_, ConfigError>(text)
    };
    let webhook_secret = match &own.webhook_secret {
        Some(secret) => Some(secret.clone()),
        None => read("payments.webhook_secret_file", &own.webhook_secret_file)?,
    };
    if own.name.is_some() && webhook_secret.as_ref().is_none_or(|it| it.len() < 8) {
        let why = "must contain at least 8 characters";
        return Err(wrong("payments.webhook_secret_file", why));
    }
    let settings = ProviderSettings {
        url: own.url.clone(),
        secret_key: read("payments.secret_key_file", &own.secret_key_file)?,
        publishable_key: own.publishable_key.clone(),
        methods: own.methods.clone(),
        webhook_secrets: webhook_secret.into_iter().map(String::into_bytes).collect(),
        webhook_id: own.webhook_id.clone(),
        shop_url: config.shop_url(),
        orders_per_minute: own.orders_per_minute,
        cluster: config.origin_cluster_id().to_string(),
        account: own.name.clone(),
        may_go_live: !config.dev,
        adyen: AdyenSettings {
            merchant_account: own.merchant_account.clone(),
            theme_id: own.theme_id.clone(),
            country: own.country.clone(),
            report_url: own.report_url.clone(),
            report_key: read("payments.report_key_file", &own.report_key_file)?,
            first_report: own.first_report,
            report_delay_hours: own.report_delay_hours,
        },
    };
    (provider.open)(&settings).map_err(|error| wrong(error.field, error.reason))
}

/// A hash of the accounts' providers and keys, with which `usher doctor` notices that a node runs with former ones.
pub fn keys_fingerprint(config: &Config) -> String {
    // A file that cannot be read counts as absent. `open` reports it.
    let read = |path: &Option<PathBuf>| std::fs::read(path.as_ref()?).ok();
    let accounts = std::iter::once(&config.payments).chain(&config.payments.accounts);
    let keys = accounts.map(|it| {
        let files = [&it.secret_key_file, &it.webhook_secret_file].map(read);
        json!([
            it.gateway,
            it.publishable_key,
            it.webhook_secret,
            files,
            it.removed_accounts
        ])
    });
    // The shop's secret keeps a reader of the hash from guessing a weak key.
    let all = json!([config.root_secret().ok(), keys.collect::<Vec<_>>()]);
    text::hex(&Sha256::digest(all.to_string())[..8])
}

/// The id of the default account, if that has payments at `provider`. It is empty if no key could read it. The node may
/// be stopped.
///
/// # Errors
/// The data directory cannot be read.
pub fn id_with_payments(config: &Config, provider: &str) -> Result<Option<String>, ConfigError> {
    let path = config.data_dir.join(KNOWN_FILE);
    let known = read_known(config).map_err(|source| ConfigError::Read { path, source })?;
    let default = known.iter().find(|(name, _)| name == DEFAULT_ACCOUNT);
    let noted = default.map(|(_, note)| note.split_once(' ').unwrap_or((note.as_str(), "")));
    Ok(noted.and_then(|(at, id)| (at == provider).then(|| id.to_owned())))
}

/// The name and the rest of the line of each account in [`KNOWN_FILE`].
fn read_known(config: &Config) -> std::io::Result<Vec<(String, String)>> {
    let known = match std::fs::read_to_string(config.data_dir.join(KNOWN_FILE)) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        known => known?,
    };
    let accounts = known.lines().map(|line| {
        let (name, note) = line.split_once(' ').unwrap_or((line, ""));
        (name.to_owned(), note.to_owned())
    });
    Ok(accounts.collect())
}

/// Refunds and chargebacks need a payment's account for years, so only the operator can say that it is no longer
/// needed.
fn check_none_is_missing(config: &Config) -> Result<(), ConfigError> {
    let known = match read_known(config) {
        Ok(known) => known,
        // Users without access can still check the settings.
        Err(error) if matches!(error.kind(), ErrorKind::NotADirectory | ErrorKind::PermissionDenied) => {
            return Ok(());
        }
        Err(source) => {
            let path = config.data_dir.join(KNOWN_FILE);
            return Err(ConfigError::Read { path, source });
        }
    };
    let payments = &config.payments;
    let removed = &payments.removed_accounts;
    for (name, note) in known {
        let provider = note.split(' ').next().unwrap_or_default().to_owned();
        let mut accounts = std::iter::once(payments).chain(&payments.accounts);
        match accounts.find(|it| it.name.as_deref().unwrap_or(DEFAULT_ACCOUNT) == name) {
            Some(account) if account.gateway != provider && !removed.contains(&provider) => {
                let why = format!(
                    "the account `{name}` is at {provider}, and its payments could not be refunded at {}. Add that provider as another \
                     account, or list \"{provider}\" in payments.removed_accounts if they need no refund",
                    account.gateway
                );
                return Err(wrong("payments.gateway", why));
            }
            None if !removed.contains(&name) => {
                let why = format!(
                    "the account `{name}` at {provider} is missing, and its payments could not be refunded. Add it again, or list it in \
                     payments.removed_accounts"
                );
                return Err(wrong("payments.accounts", why));
            }
            _ => {}
        }
    }
    Ok(())
}

/// Notes the named accounts in the data directory, for the check of later settings. It keeps the note about the default
/// account.
///
/// # Errors
/// The file cannot be read or written.
pub fn remember(config: &Config) -> std::io::Result<()> {
    let known = read_known(config)?;
    let default = known.iter().find(|(name, _)| name == DEFAULT_ACCOUNT);
    write_known(config, default.map(|(_, note)| note.as_str()))
}

/// Notes the default account too, once the log has a payment at this node's provider. Until then, the operator can
/// change its provider.
pub(crate) async fn remember_default(config: Config, client: Client, replicas: Arc<Replicas>) {
    if !config.payments.has_provider() {
        return;
    }
    let Some(mut applied) = client.applied(SYSTEM_GROUP) else {
        return;
    };
    let mut noted = None;
    loop {
        let index = applied.borrow().index;
        let recorded = replicas.catalogue.read(|it, _, _| it.payment_accounts().clone());
        // The id changes when the log adopts a replacement.
        if let Some(note) = default_note(&config, &recorded).filter(|it| noted.as_ref() != Some(it)) {
            noted = Some(note.clone());
            let config = config.clone();
            let write = move || write_known(&config, Some(&note));
            if let Some(Err(error)) = base::blocking::run(write).await {
                tracing::error!(%error, "the default payment account cannot be noted in the data directory");
            }
        }
        applied.eventually(|now| now.index > index).await;
    }
}

/// Notes the default account in `dir`, into which a backup with the accounts `recorded` is restored.
///
/// # Errors
/// The file cannot be written.
pub fn remember_restored(config: &Config, recorded: &PaymentAccounts, dir: &Path) -> std::io::Result<()> {
    let Some(note) = default_note(config, recorded) else {
        return Ok(());
    };
    let line = format!("{DEFAULT_ACCOUNT} {note}");
    crate::durable_file::replace(&dir.join(KNOWN_FILE), line.as_bytes())
}

/// The provider and the id of the default account, if it has payments at this node's provider.
fn default_note(config: &Config, recorded: &PaymentAccounts) -> Option<String> {
    let account = &recorded.get(DEFAULT_ACCOUNT)?.settings;
    let is_own = config.payments.has_provider() && account.provider == config.payments.gateway;
    let note = || format!("{} {}", account.provider, account.id).trim_end().to_owned();
    (is_own && recorded.has_payments(DEFAULT_ACCOUNT)).then(note)
}

/// Replaces [`KNOWN_FILE`]. `default` is the provider and the id of the default account, if that has payments.
fn write_known(config: &Config, default: Option<&str>) -> std::io::Result<()> {
    let named = config.payments.accounts.iter();
    let named = named.map(|it| format!("{} {}", it.name.as_deref().unwrap_or_default(), it.gateway));
    let default = default.map(|note| format!("{DEFAULT_ACCOUNT} {note}"));
    let lines: Vec<String> = named.chain(default).collect();
    let path = config.data_dir.join(KNOWN_FILE);
    if lines.is_empty() && !path.exists() {
        return Ok(());
    }
    crate::durable_file::replace(&path, lines.join("\n").as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::tests::with_lines;

    #[test]
    fn the_default_account_keeps_its_provider_once_it_has_payments_unless_they_are_given_up() {
        let dir = tempfile::tempdir().expect("a directory");
        let mut sandbox = with_lines("");
        sandbox.data_dir = dir.path().to_owned();
        let mut stripe = sandbox.clone();
        stripe.payments.gateway = "stripe".to_owned();
        remember(&sandbox).expect("it can be written");
        check_none_is_missing(&stripe).expect("there are no payments");

        write_known(&sandbox, Some("sandbox")).expect("it can be written");
        remember(&sandbox).expect("it can be written");
        check_none_is_missing(&sandbox).expect("the same provider");
        let error = check_none_is_missing(&stripe).expect_err("another provider");
        assert!(error.to_string().contains("`default` is at sandbox"), "{error}");
        stripe.payments.removed_accounts = vec!["sandbox".to_owned()];
        check_none_is_missing(&stripe).expect("the payments are given up");
    }
}
