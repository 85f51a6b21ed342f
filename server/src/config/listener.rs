//! The sections `[https]`, `[listener]` and `[clients]`: the certificate and the limits of the public listener.

use std::path::PathBuf;

use base::address_block::InvalidBlock;
use base::config::ClientLimits;
use serde::{Deserialize, Serialize};

use super::{Config, ConfigError};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HttpsFiles {
    pub cert: PathBuf,
    pub key: PathBuf,
}

/// Limits of the public listener, for all clients together.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ListenerLimits {
    pub connections_max: usize,
    pub streams_max: usize,
}

impl Default for ListenerLimits {
    fn default() -> Self {
        Self {
            connections_max: 50_000,
            streams_max: base::config::Limits::default().streams_max,
        }
    }
}

/// Limits of each client address.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct PerClient {
    pub connections_max: usize,
    pub streams_max: usize,
    pub codes_max: u32,
    pub unverified_joins_max: u32,
    pub person_per_second: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program_per_second: Option<u32>,
    pub network_per_second: u32,
}

impl Default for PerClient {
    fn default() -> Self {
        let limits = ClientLimits::default();
        Self {
            connections_max: limits.connections_max,
            streams_max: limits.streams_max,
            codes_max: limits.codes_max,
            unverified_joins_max: limits.unverified_joins_max,
            person_per_second: limits.person_per_s,
            program_per_second: None,
            network_per_second: limits.network_per_s,
        }
    }
}

impl Config {
    /// What one client address may have open.
    pub fn client_limits(&self) -> Result<ClientLimits, ConfigError> {
        let parse = |block: &String| block.parse();
        let proxies = self.trusted_proxies.as_ref();
        let proxies = proxies.map(|blocks| blocks.iter().map(parse).collect());
        let trusted_proxies = proxies.transpose().map_err(|InvalidBlock| ConfigError::Field {
            field: "trusted_proxies",
            reason: "must be IP addresses or blocks of them, as in 10.0.0.0/8".to_owned(),
        })?;
        // A signed token can reach a buyer's browser. Scripts that try a development node are faster than people.
        let program_per_s = if self.dev {
            ClientLimits::default().program_per_s
        } else {
            self.clients.person_per_second
        };
        Ok(ClientLimits {
            trusted_proxies,
            connections_max: self.clients.connections_max,
            streams_max: self.clients.streams_max,
            codes_max: self.clients.codes_max,
            unverified_joins_max: self.clients.unverified_joins_max,
            person_per_s: self.clients.person_per_second,
            program_per_s: self.clients.program_per_second.unwrap_or(program_per_s),
            network_per_s: self.clients.network_per_second,
        })
    }
}
