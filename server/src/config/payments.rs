//! The section `[payments]`: the accounts at payment providers. `crate::payment_accounts` opens them.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Payments {
    /// Name of a provider (`payments::provider_names`), or `none`.
    pub gateway: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub secret_key_file: Option<PathBuf>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub publishable_key: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub methods: Option<Vec<String>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub webhook_secret: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub webhook_secret_file: Option<PathBuf>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub webhook_id: Option<String>,
    #[serde(default = "default_calls_max")]
    pub calls_max: u16,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub orders_per_minute: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub merchant_account: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub theme_id: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report_url: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report_key_file: Option<PathBuf>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_report: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report_delay_hours: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fallback: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub accounts: Vec<Payments>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub removed_accounts: Vec<String>,
    /// Only in an entry of `accounts`, like `houses`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub houses: Vec<String>,
}

impl Payments {
    pub const CALLS_MAX: u16 = 256;

    pub fn has_provider(&self) -> bool {
        self.gateway != payments::NO_PROVIDER
    }

    /// The sandbox provider at `url`.
    pub fn sandbox(url: String, webhook_secret: &str) -> Self {
        Self {
            gateway: "sandbox".to_owned(),
            url: Some(url),
            secret_key_file: None,
            publishable_key: None,
            methods: None,
            webhook_secret: Some(webhook_secret.to_owned()),
            webhook_secret_file: None,
            webhook_id: None,
            calls_max: default_calls_max(),
            orders_per_minute: None,
            merchant_account: None,
            theme_id: None,
            country: None,
            report_url: None,
            report_key_file: None,
            first_report: None,
            report_delay_hours: None,
            fallback: None,
            accounts: Vec::new(),
            removed_accounts: Vec::new(),
            name: None,
            houses: Vec::new(),
        }
    }
}

fn default_calls_max() -> u16 {
    Payments::CALLS_MAX
}
