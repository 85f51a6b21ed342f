//! The settings of one payment account, in the form in which they are passed to the provider's gateway.

use std::sync::Arc;

use crate::PaymentGateway;

/// A provider that can be chosen in the settings.
pub struct Provider {
    /// The value of `payments.gateway`.
    pub name: &'static str,
    /// The provider's name for people, and the address at which they manage their account.
    pub dashboard: Option<(&'static str, &'static str)>,
    /// A function that validates the provider's settings and creates its gateway. The function sends no request to the
    /// provider.
    pub open: fn(&ProviderSettings) -> Result<Arc<dyn PaymentGateway>, SettingError>,
}

/// The section `[payments]` or one of its accounts, with the contents of the files that it names. It has no `Debug`,
/// because it contains keys.
#[derive(Clone, Default)]
pub struct ProviderSettings {
    /// The provider's URL, from the setting `payments.url`; `None` selects the provider's standard URL.
    pub url: Option<String>,
    pub secret_key: Option<String>,
    pub publishable_key: Option<String>,
    /// The payment methods that buyers are offered, from the setting `payments.methods`; `None` selects the provider's
    /// default methods.
    pub methods: Option<Vec<String>>,
    /// The secrets for verifying webhooks. A signature by any of them is accepted.
    pub webhook_secrets: Vec<Vec<u8>>,
    /// The provider's id of the webhook to which the secrets belong, from the setting `payments.webhook_id`.
    pub webhook_id: Option<String>,
    /// The number of orders per minute that the account can serve, from the setting `payments.orders_per_minute`;
    /// `None` selects the provider's usual limit.
    pub orders_per_minute: Option<u32>,
    /// Address of the shop's pages, without a slash at the end, to which buyers return from their bank.
    pub shop_url: String,
    /// The cluster id from which idempotency keys are derived. A cluster that was restored from a backup keeps the id
    /// of the original cluster.
    pub cluster: String,
    /// The account's name; `None` for the default account.
    pub account: Option<String>,
    /// Whether the node runs without `dev`, so that its data can become that of a real shop.
    pub may_go_live: bool,
    pub adyen: AdyenSettings,
}

/// The settings that only Adyen has.
#[derive(Clone, Default)]
pub struct AdyenSettings {
    pub merchant_account: Option<String>,
    pub theme_id: Option<String>,
    /// A country as an ISO 3166 code, which Adyen gets with each checkout session.
    pub country: Option<String>,
    pub report_url: Option<String>,
    /// The API key with which settlement reports are downloaded. If it is `None`, the secret key is used.
    pub report_key: Option<String>,
    /// The number of the first Adyen settlement report to download. Reports are numbered consecutively, and the default
    /// is 1.
    pub first_report: Option<u32>,
    pub report_delay_hours: Option<u32>,
}

/// A setting that cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {reason}")]
pub struct SettingError {
    /// The setting's name, such as `payments.url`.
    pub field: &'static str,
    pub reason: String,
}

impl SettingError {
    pub(crate) fn new(field: &'static str, reason: impl Into<String>) -> Self {
        let reason = reason.into();
        Self { field, reason }
    }
}
