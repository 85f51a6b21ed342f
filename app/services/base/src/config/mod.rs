//! Keys, limits and shop settings of the services. All nodes of a cluster need the same keys.
//!
//! The types with keys have no `Debug`, so that keys do not get into logs.

pub mod backup_places;
pub mod destinations;
pub mod domains;
pub mod google_api;
pub mod human_check;
pub mod old_shop;
pub mod probes;
pub mod wallet_keys;

use std::sync::Arc;
use std::time::Duration;

use hmac::{Hmac, KeyInit, Mac};
use http::HeaderValue;
use mail_domains::MailDomains;
use people::HouseId;
use people::secrets::PeopleSecrets;
use serde::{Deserialize, Serialize};
use sha2::Sha256;

use crate::address_block::AddressBlock;
use crate::legal::Legal;
use destinations::{ATTEMPT_DEADLINE, Destinations};
use domains::Domains;
use human_check::HumanCheck;
use old_shop::OldShop;
use wallet_keys::WalletKeys;

#[derive(Clone)]
pub struct ApiConfig {
    /// Serves the development issuer (`POST /dev/token`), which gives anyone a token for any role.
    pub dev: bool,
    /// The cluster's id. It is part of the idempotency keys sent to the payment provider.
    pub cluster: String,
    /// The id that the cluster has now. After a restore, `cluster` stays that of the original one.
    pub present_cluster: String,
    /// `None` unless the cluster was restored or recovered.
    pub old_shop: Option<Arc<dyn OldShop>>,
    /// The identity providers whose tokens are accepted.
    pub issuers: Vec<Issuer>,
    /// Keys of queue tokens, newest first: the first signs, all verify.
    pub queue_keys: Vec<QueueKey>,
    /// Keys of tickets, newest first: the first signs, all are published.
    pub ticket_keys: Vec<TicketKey>,
    /// Keys of pseudonyms, codes and encrypted personal data.
    pub people: Arc<PeopleSecrets>,
    /// Ed25519 seed of the key that signs the tokens of sessions below cluster version 5.
    pub session_key: [u8; 32],
    /// HMAC key of the tokens of sessions.
    pub session_mac_key: [u8; 32],
    /// Key of the hashes that stand for cards.
    pub instrument_key: [u8; 32],
    /// Key of the tokens with which phones ask for the changes of tickets in Apple Wallet.
    pub wallet_key: [u8; 32],
    /// Key of the hashes that bind an `Idempotency-Key` to its request.
    pub idempotency_key: [u8; 32],
    /// Key from which the secrets of outgoing webhooks are derived.
    pub webhook_key: [u8; 32],
    pub webhook_destinations: Destinations,
    pub archive: ArchivePolicy,
    pub wallets: Arc<WalletKeys>,
    pub shop: Shop,
    /// Identity providers at which people can sign in, and whose tokens are accepted.
    pub providers: Vec<Arc<oidc::Provider>>,
    pub limits: Limits,
    pub client_limits: ClientLimits,
    pub challenge: ChallengeMode,
    pub challenge_key: [u8; 32],
    /// Recognizes people, instead of proof of work.
    pub human_check: Option<Arc<dyn HumanCheck>>,
    /// Origins of web pages that may use the API from a browser, as in `https://tickets.example`.
    pub allowed_origins: Vec<HeaderValue>,
    /// Whether buyers' listener serves the metrics.
    pub public_metrics: bool,
    /// `None` without a mail server.
    pub mail_limits: Option<mail::MailLimits>,
    /// Providers and universities, whose addresses belong to unrelated people.
    pub mail_domains: Arc<MailDomains>,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct ArchivePolicy {
    /// Days after an event's end; 0 for never. `None`: 90 in new clusters, and never in others.
    pub after_days: Option<u64>,
    /// Whether a mail server is configured. Without one, mails stay due for ever.
    pub delivers_mail: bool,
}

/// The shop as people see it in mails.
#[derive(Clone, Debug)]
pub struct Shop {
    pub name: String,
    /// Address of the shop's pages without a slash at the end, as in `https://tickets.example`.
    pub public_url: Option<String>,
    pub domains: Arc<Domains>,
    /// Whether mails leave the cluster, or are shown to developers.
    pub sends_mail: bool,
    pub legal: Arc<Legal>,
}

impl Shop {
    /// The beginning of links for the buyers of a house: its domain, or else `public_url`. The house can read such a
    /// link, so it must not grant anything at another house.
    pub fn url_of(&self, house: u128) -> Option<&str> {
        let own = self.domains.of_house(HouseId(house));
        own.map(|domain| domain.url.as_str()).or(self.public_url.as_deref())
    }
}

/// An identity provider with its key.
#[derive(Clone)]
pub struct Issuer {
    /// The `iss` that its tokens must have.
    pub name: String,
    /// The `kid` that its tokens must have if they have one; `None` accepts all.
    pub key_id: Option<String>,
    pub key: IssuerKey,
}

/// The key fixes the algorithm: a token's `alg` must agree with it.
#[derive(Clone)]
pub enum IssuerKey {
    /// A shared secret (HS256), at least 32 bytes.
    Hs256(Vec<u8>),
    /// A public key (EdDSA over Ed25519).
    EdDsa([u8; 32]),
}

#[derive(Clone)]
pub struct QueueKey {
    /// Written into every token; unique among the keys.
    pub key_id: u8,
    pub secret: [u8; 32],
}

#[derive(Clone)]
pub struct TicketKey {
    /// Written into every ticket; unique among the keys.
    pub key_id: String,
    /// Ed25519 seed.
    pub seed: [u8; 32],
}

#[derive(Clone, Debug)]
pub struct Limits {
    /// Requests that run at the same time, without the provider's notices. Browsing is shed at 50 % of it, polling at
    /// 70 %, joining at 85 %, holds at 100 %; payments never.
    pub requests_max: usize,
    /// Notices of the payment provider that are handled at the same time. They have their own limit, because any client
    /// can send half of one: its signature can only be checked when the whole body has arrived.
    pub webhooks_max: usize,
    /// Buyers that wait for the next batch of joins, per event.
    pub joins_waiting_max: usize,
    /// Open streams of seat changes, and streams and long polls of the feed, of one house. All houses can have a
    /// seventh more.
    pub streams_max: usize,
    /// Background tasks, which continue after a request is answered.
    pub tasks_max: usize,
    /// How long a change may take.
    pub deadline: Duration,
    /// How long `pay` waits for the outcome before it answers `processing`.
    pub pay_wait: Duration,
    /// Pause between two reads of the feed for outgoing webhooks. Their progress is committed after five such pauses.
    pub webhook_scan_pause: Duration,
    /// How long the receiver of an outgoing webhook may take.
    pub webhook_deadline: Duration,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            requests_max: 16_384,
            webhooks_max: 4_096,
            joins_waiting_max: 100_000,
            streams_max: 20_000,
            tasks_max: 16_384,
            deadline: Duration::from_secs(5),
            pay_wait: Duration::from_secs(10),
            webhook_scan_pause: Duration::from_millis(200),
            webhook_deadline: ATTEMPT_DEADLINE,
        }
    }
}

/// Concurrency limits per client address. See [`crate::clients`].
#[derive(Clone, Debug)]
pub struct ClientLimits {
    /// Proxies that report the addresses of their clients. `None` trusts loopback.
    pub trusted_proxies: Option<Vec<AddressBlock>>,
    /// Connections, or running requests behind a proxy.
    pub connections_max: usize,
    pub streams_max: usize,
    /// Sign-in codes that it may request within ten minutes.
    pub codes_max: u32,
    /// Unverified addresses that may join waiting rooms from one network at once. The budget is full again after a day.
    pub unverified_joins_max: u32,
    /// Reading requests per second of one person who has signed in. Joins and holds cost 20 times as much.
    pub person_per_s: u32,
    /// The same for each subject of tokens that a program of the operator has signed. The default is that of a
    /// development node.
    pub program_per_s: u32,
    /// The same for all requests without a sign-in from one network.
    pub network_per_s: u32,
}

impl Default for ClientLimits {
    fn default() -> Self {
        Self {
            trusted_proxies: None,
            connections_max: 2_000,
            streams_max: 500,
            codes_max: 1_000,
            unverified_joins_max: 1_000,
            person_per_s: 20,
            program_per_s: 5_000,
            network_per_s: 500,
        }
    }
}

/// Name of the issuer that [`ApiConfig::from_secret`] configures.
pub const OWN_ISSUER: &str = "usher";

impl ApiConfig {
    /// Derives all keys from one secret of the cluster (HMAC-SHA256 with a label per key), so that operators
    /// have to protect one secret only.
    pub fn from_secret(cluster: &str, secret: &[u8], dev: bool) -> Self {
        let key = |label: &str| -> [u8; 32] {
            let mut mac = Hmac::<Sha256>::new_from_slice(secret).expect("HMAC takes keys of any length");
            for part in [cluster, "\0", label] {
                mac.update(part.as_bytes());
            }
            mac.finalize().into_bytes().into()
        };
        let issuer = Issuer {
            name: OWN_ISSUER.to_owned(),
            key_id: None,
            key: IssuerKey::Hs256(key("identity").to_vec()),
        };
        Self {
            dev,
            cluster: cluster.to_owned(),
            present_cluster: cluster.to_owned(),
            old_shop: None,
            issuers: vec![issuer],
            queue_keys: vec![QueueKey {
                key_id: 1,
                secret: key("queue/1"),
            }],
            ticket_keys: vec![TicketKey {
                key_id: "t1".to_owned(),
                seed: key("tickets/1"),
            }],
            people: Arc::new(PeopleSecrets::new(key)),
            session_key: key("sessions/1"),
            session_mac_key: key("sessions/2"),
            instrument_key: key("instruments/1"),
            wallet_key: key("wallets/1"),
            idempotency_key: key("idempotency/1"),
            webhook_key: key("webhooks/1"),
            webhook_destinations: Destinations::default(),
            archive: ArchivePolicy::default(),
            wallets: Arc::default(),
            shop: Shop {
                name: "Usher".to_owned(),
                public_url: None,
                domains: Arc::default(),
                sends_mail: dev,
                legal: Arc::default(),
            },
            providers: Vec::new(),
            mail_limits: None,
            mail_domains: Arc::default(),
            limits: Limits::default(),
            client_limits: ClientLimits::default(),
            challenge: ChallengeMode::default(),
            challenge_key: key("challenges/1"),
            human_check: None,
            allowed_origins: Vec::new(),
            public_metrics: dev,
        }
    }
}

/// When joining a waiting room takes proof of work (`sale::queue`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChallengeMode {
    /// While many people join at once.
    #[default]
    Auto,
    Always,
    Off,
    /// Always, and the first attempt succeeds: for measurements of what checking costs.
    Trivial,
}
