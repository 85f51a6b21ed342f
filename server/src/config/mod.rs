//! A node's configuration, with one file for each section or group of small sections.
//!
//! This file has the top-level settings. `crate::settings` adds environment variables and flags to those of a file.

mod acme;
mod backup;
mod cluster;
mod domains;
mod error;
mod files;
mod human_check;
mod identity_providers;
mod legal;
mod listener;
mod mail;
mod mail_domains;
mod monitoring;
mod payments;
mod role;
mod storage;
mod validation;
mod wallets;
mod webhooks;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

pub use base::config::ChallengeMode;
use base::origin::Origin;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

#[cfg(not(madsim))]
pub(crate) use self::acme::certified_host;
pub use self::acme::{AcmeSettings, LETS_ENCRYPT};
pub use self::backup::{BackupSettings, NO_PLACE};
pub use self::cluster::{Peer, RaftTiming, TlsPaths};
pub use self::domains::HouseDomain;
pub use self::error::ConfigError;
pub(crate) use self::files::read_optional;
pub use self::files::read_toml;
pub use self::human_check::SiteVerifySettings;
pub use self::identity_providers::{AppleAccount, IdentityProvider};
pub use self::legal::LegalSettings;
pub use self::listener::{HttpsFiles, ListenerLimits, PerClient};
pub use self::mail::Mail;
pub use self::mail_domains::MailDomainSettings;
pub use self::monitoring::{HealthLimits, Telemetry};
pub use self::payments::Payments;
pub use self::role::Role;
pub use self::storage::{ArchivePeriod, FeedRetention, Retention, ScrubSchedule};
pub use self::wallets::{AppleWallet, GoogleWallet};
pub use self::webhooks::Webhooks;
use crate::root_secret;

/// The settings of a node, named as in its file. This file lists each with its meaning and default:
#[doc = "```toml"]
#[doc = include_str!("../settings/defaults.toml")]
#[doc = "```"]
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    pub cluster_id: Uuid,
    #[serde(default)]
    pub role: Role,
    /// 0 on a front, like the defaults of `data_dir` and `peer`, which it does not use.
    #[serde(default)]
    pub node_id: u64,
    #[serde(default)]
    pub data_dir: PathBuf,
    pub http: SocketAddr,
    #[serde(default = "no_address")]
    pub peer: SocketAddr,
    pub admin: SocketAddr,
    #[serde(default)]
    pub admin_names: Vec<String>,
    /// See [`Config::client_limits`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trusted_proxies: Option<Vec<String>>,
    #[serde(default)]
    pub allowed_origins: Vec<String>,
    #[serde(default)]
    pub public_metrics: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub public_url: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub domains: Vec<HouseDomain>,
    #[serde(default = "default_shop_name")]
    pub shop_name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub texts_dir: Option<PathBuf>,
    #[serde(default)]
    pub legal: LegalSettings,
    #[serde(default = "default_beacon_urls")]
    pub beacon_urls: Vec<String>,
    #[serde(default)]
    pub outgoing_proxy: bool,
    #[serde(default = "default_shards")]
    pub shards: u16,
    pub peers: Vec<Peer>,
    #[serde(default)]
    pub zone: String,
    #[serde(default)]
    pub join: bool,
    #[serde(default)]
    pub bootstrap: bool,
    #[serde(default)]
    pub replace: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub host_name: Option<String>,
    #[serde(default)]
    pub secret: Option<String>,
    /// See [`Config::origin_cluster_id`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lineage: Option<Uuid>,
    #[serde(default)]
    pub dev: bool,
    #[serde(default)]
    pub insecure: bool,
    pub payments: Payments,
    #[serde(default)]
    pub raft: RaftTiming,
    #[serde(default)]
    pub health: HealthLimits,
    #[serde(default)]
    pub feed: FeedRetention,
    #[serde(default)]
    pub archive: ArchivePeriod,
    #[serde(default)]
    pub scrub: ScrubSchedule,
    #[serde(default)]
    pub backup: BackupSettings,
    #[serde(default)]
    pub retention: Retention,
    #[serde(default)]
    pub webhooks: Webhooks,
    #[serde(default)]
    pub listener: ListenerLimits,
    #[serde(default)]
    pub clients: PerClient,
    #[serde(default)]
    pub mail_domains: MailDomainSettings,
    #[serde(default)]
    pub challenge: ChallengeMode,
    #[serde(default)]
    pub human_check: Option<SiteVerifySettings>,
    #[serde(default)]
    pub telemetry: Telemetry,
    #[serde(default)]
    pub tls: Option<TlsPaths>,
    #[serde(default)]
    pub https: Option<HttpsFiles>,
    #[serde(default)]
    pub acme: Option<AcmeSettings>,
    #[serde(default)]
    pub mail: Option<Mail>,
    #[serde(default)]
    pub oidc: Vec<IdentityProvider>,
    #[serde(default)]
    pub apple_wallet: Option<AppleWallet>,
    #[serde(default)]
    pub google_wallet: Option<GoogleWallet>,
}

fn default_shop_name() -> String {
    "Tickets".to_owned()
}

/// Public servers of drand, run by different organizations.
pub fn default_beacon_urls() -> Vec<String> {
    [
        "https://api.drand.sh",
        "https://api2.drand.sh",
        "https://api3.drand.sh",
        "https://drand.cloudflare.com",
    ]
    .map(str::to_owned)
    .to_vec()
}

/// The default of `peer`, which only a front may leave out.
pub fn no_address() -> SocketAddr {
    SocketAddr::from(([0, 0, 0, 0], 0))
}

fn default_shards() -> u16 {
    8
}

impl Config {
    /// Reads and validates a file, without environment variables and flags.
    pub fn load(path: &Path) -> Result<Self, ConfigError> {
        let mut config: Self = read_toml(path)?;
        config.identify()?;
        config.validate()?;
        Ok(config)
    }

    /// The settings that are given although a front has no use for them. They are no error, because the container image
    /// sets one.
    pub(crate) fn ignored_by_front(&self) -> impl Iterator<Item = &'static str> {
        let data_dir = (self.data_dir != Path::new("")).then_some("data_dir");
        data_dir
            .into_iter()
            .chain((self.peer != no_address()).then_some("peer"))
    }

    /// Whether the node registers itself with an existing cluster. Only core nodes found one.
    pub fn joins(&self) -> bool {
        self.role == Role::Shard || (self.join && self.role == Role::Core)
    }

    /// Where buyers reach the shop's pages, without a slash at the end. Without `public_url`, the node itself.
    pub fn shop_url(&self) -> String {
        let own = || format!("http://{}", self.http);
        self.public_url.clone().unwrap_or_else(own)
    }

    /// Whether `url` is the origin of [`Self::shop_url`], however either is written.
    pub fn is_shop_at(&self, url: &str) -> bool {
        Origin::parse(url).is_some_and(|url| Origin::parse(&self.shop_url()) == Some(url))
    }

    /// Host names under which requests to the operators' listener are accepted: the configured ones, and the
    /// host of this node's own peer address.
    pub fn admin_host_names(&self) -> impl Iterator<Item = String> {
        let own = self.peer_map().remove(&self.node_id);
        let own = own.and_then(|peer| Some(peer.rsplit_once(':')?.0.to_owned()));
        self.admin_names.iter().cloned().chain(own)
    }

    /// The cluster in which the state was created, from whose id keys are derived: this one, except after a
    /// restore.
    pub fn origin_cluster_id(&self) -> Uuid {
        self.lineage.unwrap_or(self.cluster_id)
    }

    /// The 32 bytes from which every signing key is derived.
    pub fn root_secret(&self) -> Result<[u8; 32], ConfigError> {
        let Some(hex) = &self.secret else {
            return Ok(root_secret::dev_secret(self.origin_cluster_id().as_u128()));
        };
        root_secret::parse_hex(hex).ok_or(ConfigError::Field {
            field: "secret",
            reason: "must be 64 hex digits".to_owned(),
        })
    }
}

fn is_origin(text: &str) -> bool {
    Origin::parse_setting(text).is_some()
}

#[cfg(test)]
pub(crate) mod tests;
