//! Connects a shop with a Stripe account: tests its keys as `usher payments check` does, and creates its webhook.

use std::sync::Arc;

use ledger::Timestamp;
use payments::{Finding, PaymentGateway, ProviderSettings, SettingError, Verdict, find_provider};
use server::config::{Config, Payments};

use crate::audit_log::now_ms;

/// The value of `payments.gateway`.
pub const GATEWAY: &str = "stripe";

pub const TEST_MODE: &str = "Stripe is in test mode, so the shop takes no money online";

/// Stripe's keys have about 110 characters.
const KEY_BYTES_MAX: usize = 255;
const TEST_KEYS: &str = "These are test keys: no money moves. To sell, enter live keys with `usher payments connect`, which voids the test orders.";

/// It has no `Debug`, because it contains a secret.
#[derive(Clone)]
pub struct Keys {
    pub secret: String,
    pub publishable: String,
}

/// It has no `Debug`, because it contains a secret.
pub struct Connected {
    /// It replaces the secret of every earlier call.
    pub webhook_secret: String,
    pub is_test: bool,
    /// Sentences about what does not stop a sale.
    pub notes: Vec<String>,
}

/// Keys with which buyers could pay. Nothing was changed at Stripe yet.
pub struct Tested {
    gateway: Arc<dyn PaymentGateway>,
    pub is_test: bool,
    findings: Vec<Finding>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Secret,
    Publishable,
}

/// Why the account cannot be used. The text contains no key.
#[derive(Debug, thiserror::Error)]
#[error("{text}")]
pub struct Refusal {
    /// The key that is wrong, if the cause is a key.
    pub field: Option<Field>,
    pub text: String,
}

fn refusal(field: impl Into<Option<Field>>, text: impl Into<String>) -> Refusal {
    Refusal {
        field: field.into(),
        text: text.into(),
    }
}

/// Whether an account has Stripe's test keys. A node refuses keys of different modes, so the publishable one decides.
pub fn has_test_keys(payments: &Payments) -> bool {
    let mut accounts = std::iter::once(payments).chain(&payments.accounts);
    accounts.any(|it| {
        let key = it.publishable_key.as_deref();
        it.gateway == GATEWAY && key.is_some_and(|key| key.starts_with("pk_test_"))
    })
}

/// Tests the keys, and replaces the webhook that an earlier call has created for `shop_url`. `api_url` is the setting `payments.url`.
///
/// # Errors
/// Buyers could not pay, or the webhook was not created. The call can be repeated.
pub async fn connect(
    keys: &Keys,
    shop_url: &str,
    api_url: Option<&str>,
) -> Result<Connected, Refusal> {
    test(keys, shop_url, api_url).await?.connect().await
}

/// The first half of [`connect`].
pub async fn test(keys: &Keys, shop_url: &str, api_url: Option<&str>) -> Result<Tested, Refusal> {
    let is_test = keys.are_test_keys()?;
    let gateway = open(keys, shop_url, api_url);
    let gateway = gateway.map_err(|error: SettingError| refusal(None, error.to_string()))?;

    let mut findings = gateway.check(&[], Timestamp(now_ms())).await;
    // The webhook is created afterwards.
    findings.retain(|finding| finding.subject != "webhook");
    if let Some(finding) = findings.iter().find(|it| it.verdict == Verdict::Stops) {
        return Err(stopped_by(finding));
    }
    Ok(Tested {
        gateway,
        is_test,
        findings,
    })
}

fn open(
    keys: &Keys,
    shop_url: &str,
    api_url: Option<&str>,
) -> Result<Arc<dyn PaymentGateway>, SettingError> {
    let provider = find_provider(GATEWAY).expect("every build has this provider");
    (provider.open)(&ProviderSettings {
        url: api_url.map(str::to_owned),
        secret_key: Some(keys.secret.clone()),
        publishable_key: Some(keys.publishable.clone()),
        shop_url: shop_url.to_owned(),
        ..ProviderSettings::default()
    })
}

impl Tested {
    /// Shows that these keys belong to the same account as those in `present`, by reading a payment that those list.
    ///
    /// # Errors
    /// Why that is not shown.
    pub async fn find_payment_of(&self, present: &Config) -> Result<(), String> {
        let own = &present.payments;
        let keys = own
            .secret_key_file
            .as_ref()
            .zip(own.publishable_key.clone());
        let (file, publishable) = keys.ok_or("the shop has no keys at present")?;
        let unusable = |why: String| format!("the present key cannot list the payments: {why}");
        let secret = std::fs::read_to_string(file).map_err(|error| unusable(error.to_string()))?;
        let secret = secret.trim().to_owned();
        let gateway = open(
            &Keys {
                secret,
                publishable,
            },
            &present.shop_url(),
            own.url.as_deref(),
        );
        let gateway = gateway.map_err(|error| unusable(error.to_string()))?;
        let page = gateway.list(Timestamp(0), None).await.map_err(unusable)?;
        let payment = page.payments.iter().find(|it| !it.order.is_empty());
        let payment = payment.ok_or("the present key lists no recent payment of a shop")?;
        match self.gateway.origin_of(&payment.reference).await? {
            Some(_) => Ok(()),
            None => Err(format!(
                "they do not find the payment {}",
                payment.reference
            )),
        }
    }

    /// `None` if the key may not read it.
    pub async fn account_id(&self) -> Result<Option<String>, Refusal> {
        let id = self.gateway.account_id().await;
        id.map_err(|why| {
            refusal(
                None,
                sentence(&format!("The account's id cannot be read: {why}")),
            )
        })
    }

    /// The second half of [`connect`].
    pub async fn connect(self) -> Result<Connected, Refusal> {
        let webhook = self.gateway.register_webhook().await.map_err(|why| {
            let text = format!("The keys work, but the webhook was not set up: {why}");
            refusal(None, sentence(&text))
        })?;
        let findings = self.findings.iter().chain(&webhook.findings);
        let warnings = findings.filter(|it| it.verdict == Verdict::Warning);
        let warnings = warnings.map(|finding| sentence(&finding.text));
        let mode = self.is_test.then(|| TEST_KEYS.to_owned());
        Ok(Connected {
            notes: mode.into_iter().chain(warnings).collect(),
            webhook_secret: webhook.secret,
            is_test: self.is_test,
        })
    }
}

impl Keys {
    /// Checks what the keys themselves show, so that nothing else is sent to Stripe or stored.
    fn are_test_keys(&self) -> Result<bool, Refusal> {
        let as_secret = |key: &str| is_test_key(key, "sk").or_else(|| is_test_key(key, "rk"));
        let as_publishable = |key: &str| is_test_key(key, "pk");
        let is_swapped =
            as_publishable(&self.secret).is_some() && as_secret(&self.publishable).is_some();
        let (field, text) = match (as_secret(&self.secret), as_publishable(&self.publishable)) {
            (Some(secret), Some(publishable)) if secret == publishable => return Ok(secret),
            _ if is_swapped => (
                Field::Secret,
                "The keys are swapped: the secret key begins with sk_ or rk_, and the publishable key with pk_.",
            ),
            (None, _) => (
                Field::Secret,
                "This is not a secret key. One begins with sk_live_, sk_test_, rk_live_ or rk_test_, and goes on with letters and digits.",
            ),
            (_, None) => (
                Field::Publishable,
                "This is not a publishable key. One begins with pk_live_ or pk_test_, and goes on with letters and digits.",
            ),
            (Some(true), _) => (
                Field::Secret,
                "The secret key is a test key, and the publishable key a live one. Copy both in the same mode of Stripe's dashboard.",
            ),
            (Some(false), _) => (
                Field::Publishable,
                "The publishable key is a test key, and the secret key a live one. Copy both in the same mode of Stripe's dashboard.",
            ),
        };
        Err(refusal(field, text))
    }
}

/// `None` if `key` is not a key of this kind.
fn is_test_key(key: &str, kind: &str) -> Option<bool> {
    let (mode, rest) = key.strip_prefix(kind)?.strip_prefix('_')?.split_once('_')?;
    let is_plain = rest.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let is_key = is_plain && !rest.is_empty() && key.len() <= KEY_BYTES_MAX;
    (is_key && matches!(mode, "test" | "live")).then_some(mode == "test")
}

fn stopped_by(finding: &Finding) -> Refusal {
    let text = &finding.text;
    let of_publishable = text.strip_prefix("payments.publishable_key: ");
    let (field, text) = match (finding.subject, of_publishable) {
        (_, Some(why)) => (
            Some(Field::Publishable),
            format!("Stripe refuses the publishable key: {why}"),
        ),
        ("key", None) => (
            Some(Field::Secret),
            format!("Stripe refuses the secret key: {text}"),
        ),
        ("rights", None) => (Some(Field::Secret), text.clone()),
        (GATEWAY, None) => (
            None,
            "Stripe does not answer. Check this machine's network, and try again".to_owned(),
        ),
        _ => (None, format!("Buyers could not pay: {text}")),
    };
    refusal(field, sentence(&text))
}

fn sentence(text: &str) -> String {
    let mut characters = text.trim_end_matches('.').chars();
    let first = characters.next().map(|it| it.to_ascii_uppercase());
    first.into_iter().chain(characters).chain(['.']).collect()
}
