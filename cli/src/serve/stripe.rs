//! Connects a shop with a Stripe account: tests its keys as `usher payments check` does, and creates its webhook.

use std::sync::Arc;

use ledger::Timestamp;
use payments::{
    Finding, PaymentGateway, ProviderSettings, Replace, SettingError, Verdict, WebhookError, find_provider,
};
use server::config::{Config, Payments};
use uuid::Uuid;

use super::answers::StripeAnswers;
use crate::audit_log::now_ms;

/// The value of `payments.gateway`.
pub const GATEWAY: &str = "stripe";

pub const TEST_MODE: &str = "Stripe is in test mode, so the shop takes no money online";

/// Stripe's keys have about 110 characters.
const KEY_BYTES_MAX: usize = 255;
const TEST_KEYS: &str = "These are test keys: no money moves. To sell, enter live keys with `usher payments connect`, which voids the test orders.";
const NO_ANSWER: &str = "Stripe does not answer, so the keys were not tested. Try again later. Unless status.stripe.com shows an outage, check this machine's network.";

/// It has no `Debug`, because it contains a secret.
#[derive(Clone)]
pub struct Keys {
    pub secret: String,
    pub publishable: String,
}

/// The shop that gets the keys.
pub struct Shop {
    pub url: String,
    /// See [`Config::origin_cluster_id`].
    pub origin_cluster: Uuid,
    /// The setting `payments.url`.
    pub api_url: Option<String>,
    /// The setting `payments.methods`.
    pub methods: Option<Vec<String>>,
    /// Whether `methods` stay as they are. Otherwise they follow Stripe's dashboard.
    pub keeps_methods: bool,
}

impl Shop {
    pub fn of(config: &Config) -> Self {
        Self {
            url: config.shop_url(),
            origin_cluster: config.origin_cluster_id(),
            api_url: config.payments.url.clone(),
            methods: config.payments.methods.clone(),
            keeps_methods: false,
        }
    }
}

/// It has no `Debug`, because it contains secrets.
pub struct Connected {
    /// Their webhook replaces that of every earlier call.
    pub answers: StripeAnswers,
    /// Sentences about the payment methods that buyers get, and those that they do not get.
    pub offer: Vec<String>,
    /// Sentences about what does not stop a sale, or could not be checked.
    pub warnings: Vec<String>,
}

/// Keys with which buyers could pay. Nothing was changed at Stripe yet.
pub struct Tested {
    gateway: Arc<dyn PaymentGateway>,
    keys: Keys,
    pub is_test: bool,
    /// The new value of `payments.methods`; `None` if the present one stays.
    pub methods: Option<Vec<String>>,
    findings: Vec<Finding>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Secret,
    Publishable,
    /// The permission to delete another shop's webhook.
    Webhook,
}

/// Why the account cannot be used. The text contains no key.
#[derive(Debug, thiserror::Error)]
#[error("{text}")]
pub struct Refusal {
    /// The input that is wrong or missing, if one is the cause.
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

/// Tests the keys with the payment methods that the shop would offer.
///
/// # Errors
/// Buyers could not pay, or Stripe does not answer.
pub async fn test(keys: Keys, mut shop: Shop) -> Result<Tested, Refusal> {
    let is_test = keys.are_test_keys()?;
    let open_for = |shop: &Shop| open(&keys, shop).map_err(|error| refusal(None, error.to_string()));
    let mut methods = None;
    if !shop.keeps_methods {
        let gateway = open_for(&shop)?;
        let listed = gateway.dashboard_methods().await;
        methods = listed.map_err(|_| refusal(None, NO_ANSWER))?;
        // The present list is that of another account or mode, and this one may lack its methods.
        if methods.is_none() && shop.methods.is_some() {
            methods = Some(vec!["card".to_owned()]);
        }
        methods.take_if(|new| shop.methods.as_ref() == Some(&*new));
        shop.methods = methods.clone().or(shop.methods);
    }
    let gateway = open_for(&shop)?;

    let mut findings = gateway.check(&[], Timestamp(now_ms())).await;
    // The webhook is created afterwards.
    findings.retain(|finding| finding.subject != "webhook");
    if let Some(finding) = findings.iter().find(|it| it.verdict == Verdict::Stops) {
        return Err(stopped_by(finding));
    }
    Ok(Tested {
        gateway,
        keys,
        is_test,
        methods,
        findings,
    })
}

fn open(keys: &Keys, shop: &Shop) -> Result<Arc<dyn PaymentGateway>, SettingError> {
    let provider = find_provider(GATEWAY).expect("every build has this provider");
    (provider.open)(&ProviderSettings {
        url: shop.api_url.clone(),
        secret_key: Some(keys.secret.clone()),
        publishable_key: Some(keys.publishable.clone()),
        methods: shop.methods.clone(),
        shop_url: shop.url.clone(),
        cluster: shop.origin_cluster.to_string(),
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
        let keys = own.secret_key_file.as_ref().zip(own.publishable_key.clone());
        let (file, publishable) = keys.ok_or("the shop has no keys at present")?;
        let unusable = |why: String| format!("the present key cannot list the payments: {why}");
        let secret = std::fs::read_to_string(file).map_err(|error| unusable(error.to_string()))?;
        let secret = secret.trim().to_owned();
        let gateway = open(&Keys { secret, publishable }, &Shop::of(present));
        let gateway = gateway.map_err(|error| unusable(error.to_string()))?;
        let page = gateway.list(Timestamp(0), None).await.map_err(unusable)?;
        let payment = page.payments.iter().find(|it| !it.order.is_empty());
        let payment = payment.ok_or("the present key lists no recent payment of a shop")?;
        match self.gateway.origin_of(&payment.reference).await? {
            Some(_) => Ok(()),
            None => Err(format!("they do not find the payment {}", payment.reference)),
        }
    }

    /// `None` if the key may not read it.
    pub async fn account_id(&self) -> Result<Option<String>, Refusal> {
        let id = self.gateway.account_id().await;
        id.map_err(|why| refusal(None, sentence(&format!("The account's id cannot be read: {why}"))))
    }

    /// Creates the shop's webhook, in place of the earlier ones at its address.
    ///
    /// # Errors
    /// With [`Field::Webhook`], `replace` does not allow that, and nothing was changed. After any error, the call can
    /// be repeated.
    pub async fn connect(&self, replace: Replace) -> Result<Connected, Refusal> {
        let webhook = self.gateway.register_webhook(replace).await;
        let webhook = webhook.map_err(|error| match error {
            WebhookError::Taken(id) => refusal(
                Field::Webhook,
                format!("This Stripe account already has a webhook for this address ({id}), which another shop may need to learn of payments, refunds and chargebacks. If you have set up a shop for this domain before, start that one with its directory in --dir, or restore it. Nothing was changed."),
            ),
            WebhookError::Failed(why) => {
                let text = format!("The keys work, but the webhook was not set up: {why}");
                refusal(None, sentence(&text))
            }
        })?;
        let mut offer = Vec::new();
        let mut warnings = Vec::from_iter(self.is_test.then(|| TEST_KEYS.to_owned()));
        for Finding { verdict, subject, text } in self.findings.iter().chain(&webhook.findings) {
            match verdict {
                Verdict::Works if *subject == "methods" => offer.push(sentence(text)),
                Verdict::Works => {}
                Verdict::NotChecked => {
                    warnings.push(sentence(&format!("Usher could not check the {subject}: {text}")));
                }
                Verdict::Warning | Verdict::Stops => warnings.push(sentence(text)),
            }
        }
        let answers = StripeAnswers {
            secret_key: self.keys.secret.clone(),
            publishable_key: self.keys.publishable.clone(),
            webhook_secret: webhook.secret,
            webhook_id: Some(webhook.id),
            methods: self.methods.clone(),
        };
        Ok(Connected {
            answers,
            offer,
            warnings,
        })
    }
}

impl Keys {
    /// Checks what the keys themselves show, so that nothing else is sent to Stripe or stored.
    fn are_test_keys(&self) -> Result<bool, Refusal> {
        let as_secret = |key: &str| is_test_key(key, "sk").or_else(|| is_test_key(key, "rk"));
        let as_publishable = |key: &str| is_test_key(key, "pk");
        let is_swapped = as_publishable(&self.secret).is_some() && as_secret(&self.publishable).is_some();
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
        ("key", None) => (Some(Field::Secret), format!("Stripe refuses the secret key: {text}")),
        ("rights", None) => (Some(Field::Secret), text.clone()),
        (GATEWAY, None) => (None, NO_ANSWER.to_owned()),
        _ => (None, format!("Buyers could not pay: {text}")),
    };
    refusal(field, sentence(&text))
}

fn sentence(text: &str) -> String {
    let mut characters = text.trim_end_matches('.').chars();
    let first = characters.next().map(|it| it.to_ascii_uppercase());
    first.into_iter().chain(characters).chain(['.']).collect()
}
