//! Certificates by ACME (RFC 8555) for a node without a proxy.
//!
//! Each host of the settings has a task that obtains and renews its certificate, so a host that fails delays no other.
//! Requests only read what these tasks publish: no visitor can cause an order.
//!
//! The state is in local files, because the setup needs a certificate before a cluster exists, and private keys stay
//! out of backups. Several nodes are refused: a challenge could reach the wrong one, and all would share one rate
//! limit. An order is stored as a failure before it begins, so pauses outlast crashes. The node never waits for a
//! certificate. There is only HTTP-01, so port 80 must be open and there are no wildcards. Without renewal information
//! (ARI), a revoked certificate stays in use until its renewal, or until its file is deleted.
//!
//! | module | contents |
//! |---|---|
//! | `keeper` | the task of one host |
//! | `schedule` | when to order, and the pauses after failures |
//! | `order`, `client` | one order, and its HTTP requests |
//! | `failure` | causes and remedies |
//! | `hosts` | the state of each host, and the choice of a certificate by SNI |
//! | `plain_http` | HTTP-01 challenges, and the redirect to HTTPS |
//! | `unknown_host` | the refusal of other host names |
//! | `store`, `certificate` | the files |

mod certificate;
mod client;
mod failure;
mod hosts;
mod keeper;
mod order;
mod plain_http;
mod schedule;
mod store;
mod unknown_host;

use std::path::PathBuf;
use std::sync::Arc;

use futures::FutureExt;
use futures::future::BoxFuture;
use raft_node::platform::Platform;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;

pub use self::failure::Failure;
pub(crate) use self::failure::utc;
use self::hosts::Hosts;
use self::keeper::Keeper;
use self::order::Authority;
pub use self::schedule::Validity;
pub use self::store::FileError;
use self::store::Store;
use crate::config::{AcmeSettings, Config, ConfigError};
use crate::http_server::{ListenError, PublicTls, RouterListener};
use crate::routes::Guard;

/// Concurrent orders for houses' domains. The shop's own host does not wait for them.
const HOUSE_ORDERS_MAX: usize = 4;

/// Why [`Acme::start`] or [`status`] failed. A failed order is a [`Failure`] instead.
#[derive(Debug, thiserror::Error)]
pub enum AcmeError {
    #[error(transparent)]
    Config(#[from] ConfigError),
    #[error(transparent)]
    Listen(#[from] ListenError),
    #[error(transparent)]
    File(#[from] FileError),
}

/// Keeps the certificates of some hosts, and serves the listener for plain HTTP, until it is stopped or dropped.
pub struct Acme {
    hosts: Arc<Hosts>,
    store: Store,
    keepers: JoinSet<()>,
    turns_of_houses: Arc<Semaphore>,
    listener: RouterListener,
}

impl Acme {
    /// Loads the stored certificates of the origins `urls`, of which the shop's is the first, and orders missing ones
    /// in the background. The others wait for [`Self::order_for_houses_after`].
    ///
    /// # Errors
    /// The settings or the address for plain HTTP cannot be used. Nothing has been ordered or written then.
    pub async fn start(settings: &AcmeSettings, urls: &[String]) -> Result<Self, AcmeError> {
        let hosts = Arc::new(Hosts::new(urls)?);
        let store = Store::new(settings);
        let authority = Arc::new(Authority::new(settings, store.clone())?);
        let router = plain_http::router(hosts.clone());
        let listener = RouterListener::open(settings.http, None, router).await?;
        let turns_of_houses = Arc::new(Semaphore::new(0));
        let mut keepers = JoinSet::new();
        for host in hosts.iter() {
            let turns = if Arc::ptr_eq(host, hosts.shop()) {
                Arc::new(Semaphore::new(1))
            } else {
                turns_of_houses.clone()
            };
            let keeper = Keeper::load(host.clone(), store.clone(), authority.clone());
            keepers.spawn(keeper.run(turns));
        }
        Ok(Self {
            hosts,
            store,
            keepers,
            turns_of_houses,
            listener,
        })
    }

    /// Orders the certificates of houses' domains once the shop is open. A closed shop needs only its own, for its
    /// doors and admins.
    pub(crate) fn order_for_houses_after(&mut self, opened: BoxFuture<'static, ()>) {
        let turns = self.turns_of_houses.clone();
        let granted = opened.map(move |()| turns.add_permits(HOUSE_ORDERS_MAX));
        self.keepers.spawn(granted);
    }

    /// Returns when the shop's host has a certificate that has not expired. Until then, it calls `report` once for each
    /// failure.
    pub async fn shop_certificate(&self, mut report: impl FnMut(&Failure) + Send) {
        let mut changes = self.hosts.shop().state.receiver();
        let mut reported = None;
        loop {
            let is_ready = |state: &hosts::State| {
                let certificate = state.certificate.as_ref();
                certificate.is_some_and(|it| now_s() < it.validity.until_s)
            };
            let state = changes.eventually(|it| is_ready(it) || it.failure != reported);
            let state = state.await;
            if is_ready(&state) {
                return;
            }
            reported = state.failure;
            reported.iter().for_each(&mut report);
        }
    }

    /// TLS with the newest certificate of each host.
    pub fn tls(&self) -> Arc<PublicTls> {
        Arc::new(PublicTls::new(self.hosts.clone()))
    }

    /// Refuses requests over HTTPS for other host names.
    pub(crate) fn host_guard(&self) -> Guard {
        let hosts = self.hosts.clone();
        Arc::new(move |request| unknown_host::is_refused(&hosts, request).then(unknown_host::refusal))
    }

    /// A function that returns the present state of each host.
    pub(crate) fn statuses(&self) -> impl Fn() -> Vec<HostStatus> + Clone + Send + Sync + use<> {
        let (hosts, store) = (self.hosts.clone(), self.store.clone());
        move || {
            let of_host = |host: &Arc<hosts::Host>| HostStatus {
                host: host.name.clone(),
                file: store.certificate_file(&host.name),
                validity: host.certificate().map(|it| it.validity),
                failure: host.state.borrow().failure.clone(),
            };
            hosts.iter().map(of_host).collect()
        }
    }

    /// Aborts orders in progress, and releases the address for plain HTTP.
    pub async fn stop(mut self) {
        self.keepers.shutdown().await;
        self.listener.close().await.finish().await;
    }
}

/// The certificate of one host, and the failure to renew it.
#[derive(Clone, Debug)]
pub struct HostStatus {
    pub host: String,
    /// The file with key and certificate, which may not exist yet.
    pub file: PathBuf,
    /// `None` without a certificate.
    pub validity: Option<Validity>,
    /// The last failure since the last success. An order in progress counts as one.
    pub failure: Option<Failure>,
}

/// Reads the stored state of each host, beginning with the shop's. It is empty without `[acme]`.
///
/// # Errors
/// A file exists and cannot be used.
pub fn status(config: &Config) -> Result<Vec<HostStatus>, AcmeError> {
    let Some(settings) = &config.acme else {
        return Ok(Vec::new());
    };
    let (hosts, store) = (Hosts::new(&config.shop_origins())?, Store::new(settings));
    let of_host = |host: &Arc<hosts::Host>| {
        Ok(HostStatus {
            host: host.name.clone(),
            file: store.certificate_file(&host.name),
            validity: store.certificate(&host.name)?.map(|it| it.validity),
            failure: store.failure(&host.name)?,
        })
    };
    hosts.iter().map(of_host).collect()
}

/// Opens the files that the settings name, without a request or a change.
pub(crate) fn check_settings(settings: &AcmeSettings) -> Result<(), ConfigError> {
    Authority::new(settings, Store::new(settings)).map(drop)
}

/// Seconds since the Unix epoch. Certificates are valid by the machine's clock, not by the cluster's.
fn now_s() -> u64 {
    Platform::os_clock().now_ms() / 1_000
}
