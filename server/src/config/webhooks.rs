//! The section `[webhooks]`: whether the node sends webhooks, and to which addresses.

use base::address_block::InvalidBlock;
use base::config::destinations::Destinations;
use serde::{Deserialize, Serialize};

use super::ConfigError;

/// Outgoing webhooks.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Webhooks {
    pub send: bool,
    pub allow: Vec<String>,
    pub allow_http: bool,
}

impl Default for Webhooks {
    fn default() -> Self {
        Self {
            send: true,
            allow: Vec::new(),
            allow_http: false,
        }
    }
}

impl Webhooks {
    pub fn destinations(&self) -> Result<Destinations, ConfigError> {
        let allowed: Result<_, _> = self.allow.iter().map(|block| block.parse()).collect();
        Ok(Destinations {
            allowed: allowed.map_err(|InvalidBlock| ConfigError::Field {
                field: "webhooks.allow",
                reason: "must be IP addresses or blocks of them, as in 10.0.0.0/8".to_owned(),
            })?,
            allows_http: self.allow_http,
        })
    }
}
