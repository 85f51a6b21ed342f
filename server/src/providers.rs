//! The services of others that a node uses.

#[cfg(not(madsim))]
use std::path::PathBuf;
use std::sync::Arc;

use after_sale::subscriptions::WebhookTransport;
use after_sale::wallet::PassPushes;
use base::config::human_check::HumanCheck;
use base::config::wallet_keys::WalletKeys;
use futures::future::BoxFuture;
use mail::MailTransport;
#[cfg(not(madsim))]
use mail::{Secret, Smtp, SmtpSettings};
use payments::Accounts;

#[cfg(not(madsim))]
use crate::beacon_client::BeaconClient;
#[cfg(not(madsim))]
use crate::config::{Config, ConfigError, Mail, Role, read_optional};
#[cfg(not(madsim))]
use crate::site_verify::SiteVerify;
#[cfg(not(madsim))]
use crate::wallet_keys;
#[cfg(not(madsim))]
use crate::webhook_client::WebhookClient;

/// Fetches the values of drand's network `quicknet`.
pub trait BeaconSource: Send + Sync {
    /// The valid signature of a round; `None` if no server has it.
    fn value(&self, round: u64) -> BoxFuture<'_, Option<Vec<u8>>>;

    /// The time of the newest valid value, in ms since the Unix epoch; `None` if no server has one.
    fn time_ms(&self) -> BoxFuture<'_, Option<u64>>;
}

#[derive(Clone)]
pub struct Providers {
    pub payments: Accounts,
    /// `None`: draws are decided by the test beacon, or by values that somebody submits.
    pub beacon: Option<Arc<dyn BeaconSource>>,
    /// `None`: mails stay in the outbox until they expire, and development nodes show them.
    pub mail: Option<Arc<dyn MailTransport>>,
    /// `None`: joining a busy waiting room takes proof of work.
    pub human_check: Option<Arc<dyn HumanCheck>>,
    pub wallets: Arc<WalletKeys>,
    /// `None`: phones ask for changes of tickets in Apple Wallet only when their owners wish it.
    pub pass_pushes: Option<Arc<dyn PassPushes>>,
    /// `None`: this node sends no webhooks, and subscriptions keep their cursors.
    pub webhooks: Option<Arc<dyn WebhookTransport>>,
}

impl Providers {
    pub fn without_mail(payments: impl Into<Accounts>) -> Self {
        Self {
            payments: payments.into(),
            beacon: None,
            mail: None,
            human_check: None,
            wallets: Arc::default(),
            pass_pushes: None,
            webhooks: None,
        }
    }

    /// The configured payment provider, the beacon's servers, and if there are any, the mail server, the service that
    /// recognizes people, and what signs tickets for wallets. A front gets only the service that recognizes people, and
    /// reads no secret of the others.
    ///
    /// # Errors
    /// The setting that cannot be used.
    #[cfg(not(madsim))]
    pub fn new(config: &Config) -> Result<Self, ConfigError> {
        let transport = |mail: &Mail| Ok::<_, ConfigError>(Arc::new(smtp(mail)?) as Arc<dyn MailTransport>);
        enable_outgoing_proxy(config)?;
        let human_check = config.human_check.as_ref().map(SiteVerify::new);
        let human_check = human_check.transpose()?;
        let human_check = human_check.map(|service| Arc::new(service) as Arc<dyn HumanCheck>);
        if config.role == Role::Front {
            return Ok(Self {
                human_check,
                ..Self::without_mail(Arc::new(payments::NoProvider))
            });
        }
        let wallets = wallet_keys::read(config)?;
        let pushes = wallet_keys::pushes(config, &wallets)?;
        Ok(Self {
            payments: crate::payment_accounts::open(config)?,
            beacon: Some(Arc::new(BeaconClient::new(&config.beacon_urls)?)),
            mail: config.mail.as_ref().map(transport).transpose()?,
            human_check,
            wallets: Arc::new(wallets),
            pass_pushes: pushes.map(|pushes| Arc::new(pushes) as Arc<dyn PassPushes>),
            webhooks: webhook_transport(config)?,
        })
    }
}

/// Applies the setting `outgoing_proxy` to the whole process, whose environment names the proxy.
///
/// # Errors
/// The environment names no proxy that can be used.
#[cfg(not(madsim))]
pub fn enable_outgoing_proxy(config: &Config) -> Result<(), ConfigError> {
    if !config.outgoing_proxy {
        return Ok(());
    }
    let field = "outgoing_proxy";
    service_client::use_proxy_variables().map_err(|reason| ConfigError::Field { field, reason })
}

#[cfg(not(madsim))]
fn webhook_transport(config: &Config) -> Result<Option<Arc<dyn WebhookTransport>>, ConfigError> {
    if !config.webhooks.send {
        return Ok(None);
    }
    let client = WebhookClient::new(config.webhooks.destinations()?);
    let field = "webhooks";
    let client = client.map_err(|reason| ConfigError::Field { field, reason })?;
    Ok(Some(Arc::new(client)))
}

/// The mail server that `[mail]` names.
///
/// # Errors
/// The setting that cannot be used.
#[cfg(not(madsim))]
pub fn smtp(mail: &Mail) -> Result<Smtp, ConfigError> {
    let (field, secret) = match (&mail.password_file, &mail.token_file) {
        (Some(_), Some(_)) => {
            return Err(ConfigError::Field {
                field: "mail.token_file",
                reason: "replaces mail.password_file: set one of them".to_owned(),
            });
        }
        (Some(file), None) => ("mail.password_file", Some(Secret::PasswordFile(file.clone()))),
        (None, token) => ("mail.token_file", token.clone().map(Secret::TokenFile)),
    };
    // They are read again for each login. A missing file is noticed now.
    let file = mail.password_file.as_ref().or(mail.token_file.as_ref());
    read_optional(field, file.map(PathBuf::as_path))?;
    let settings = SmtpSettings {
        url: &mail.smtp,
        secret,
        from: &mail.from,
        hello_name: mail.hello_name.as_deref(),
        ca: read_optional("mail.ca", mail.ca.as_deref())?,
    };
    Smtp::new(settings).map_err(|(field, reason)| ConfigError::Field { field, reason })
}

#[cfg(all(test, not(madsim)))]
mod tests {
    use super::*;
    use crate::config::Payments;

    const SETTINGS: &str = r#"
        cluster_id = "0190b1a0-0000-7000-8000-000000000001"
        node_id = 1
        data_dir = "data"
        http = "127.0.0.1:8080"
        peer = "127.0.0.1:8090"
        admin = "127.0.0.1:8091"
        dev = true
        peers = [{ id = 1, addr = "127.0.0.1:8090" }]
        payments = { gateway = "sandbox", webhook_secret = "whsec_0123" }
    "#;

    #[test]
    fn settings_that_do_not_fit_the_provider_are_refused_by_name() {
        let dir = tempfile::tempdir().expect("a directory");
        let file = |name: &str, text: &str| {
            let path = dir.path().join(name);
            std::fs::write(&path, text).expect("it can be written");
            Some(path)
        };
        let sandbox = Payments::sandbox("http://127.0.0.1:9000".to_owned(), "whsec_0123");
        let stripe = Payments {
            gateway: "stripe".to_owned(),
            url: None,
            secret_key_file: file("test", "sk_test_1\n"),
            publishable_key: Some("pk_test_1".to_owned()),
            ..sandbox.clone()
        };
        let opened = |payments: &Payments| {
            let mut config: Config = toml::from_str(SETTINGS).expect("valid settings");
            config.payments = payments.clone();
            let opened = crate::payment_accounts::open(&config);
            let opened = opened.map(|it| it.default_account().gateway.name());
            opened.map_err(|error| error.to_string())
        };
        assert_eq!(opened(&sandbox), Ok("sandbox"));
        assert_eq!(opened(&stripe), Ok("stripe"));
        type Change = fn(&mut Payments);
        let live = file("live", "sk_live_1");
        let cases: [(&str, Change); 7] = [
            ("payments.gateway", |it| it.gateway = "bank".to_owned()),
            ("payments.secret_key_file", |it| it.secret_key_file = None),
            ("payments.publishable_key", |it| it.publishable_key = None),
            ("payments.publishable_key", |it| {
                it.publishable_key = Some("sk_test_1".to_owned());
            }),
            ("payments.url", |it| it.url = Some("ftp://a".to_owned())),
            ("payments.methods", |it| {
                it.methods = Some(vec!["cheque".to_owned()]);
            }),
            ("payments.methods", |it| {
                *it = Payments {
                    methods: Some(vec!["card".to_owned()]),
                    ..Payments::sandbox("http://127.0.0.1:9000".to_owned(), "whsec_0123")
                };
            }),
        ];
        for (field, change) in cases {
            let mut changed = stripe.clone();
            change(&mut changed);
            let error = opened(&changed).expect_err(field);
            assert!(error.contains(field), "{error}");
            assert!(!error.contains("sk_test_1"), "{error}");
        }
        // A live key beside a test key.
        let mixed = Payments {
            secret_key_file: live,
            ..stripe
        };
        assert!(opened(&mixed).expect_err("two modes").contains("live"));
    }
}
