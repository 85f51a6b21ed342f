//! The sandbox payment provider: a separate process that charges nothing, and that injects the faults of real
//! providers on request.
//!
//! Calls are idempotent by key: a stored answer is replayed, including a stored failure, and status 409 is
//! returned while a call with the same key is in progress. Signed webhooks report every change, possibly
//! twice or out of order. The ledger survives restarts of the provider and of the cluster, and the
//! verification of a sale compares it with the sold seats (promise P4). The module `payments` contains the
//! state and does no I/O.

mod bank;
mod faults;
mod journal;
mod payments;
mod routes;
mod webhooks;

use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime};

pub use faults::Faults;
use hyper_util::rt::TokioIo;
use journal::Journal;
use payments::Payments;
use tokio::net::TcpListener;
use webhooks::Webhooks;

use crate::random::Rng;

#[derive(Clone, Debug)]
pub struct Options {
    /// Port 0 selects a free one.
    pub listen: SocketAddr,
    /// Webhook URLs of one merchant, as `http://IP:PORT/PATH`. Each event is delivered to one of them.
    pub webhooks: Vec<String>,
    /// The key that signs webhooks.
    pub secret: String,
    /// The ledger file. `None` keeps payments in memory only.
    pub ledger: Option<PathBuf>,
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("cannot listen on {address}: {source}")]
    Listen { address: SocketAddr, source: io::Error },
    #[error("cannot use the ledger {path}: {source}")]
    Ledger { path: PathBuf, source: io::Error },
    /// A line other than the last one cannot be parsed. Lines are numbered from 1.
    #[error("the ledger {path} is damaged at line {line}")]
    Damaged { path: PathBuf, line: usize },
    #[error("cannot send webhooks to {url:?}: it is not of the form http://IP:PORT/PATH")]
    Webhook { url: String },
}

/// Returns the provider's time, in milliseconds since the Unix epoch.
pub type Now = Arc<dyn Fn() -> u64 + Send + Sync>;

/// State that all requests share.
struct Shared {
    now: Now,
    address: SocketAddr,
    payments: Mutex<Payments>,
    journal: Mutex<Option<Journal>>,
    faults: Mutex<Faults>,
    rng: Mutex<Rng>,
    webhooks: Webhooks,
}

impl Shared {
    /// The page at which the buyer confirms a payment.
    fn bank_url(&self, payment: &str) -> String {
        format!("http://{}/bank/{payment}", self.address)
    }
}

/// Locks a mutex, also after a panic: no panic can occur while its value is inconsistent.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

pub struct Provider {
    listener: TcpListener,
    address: SocketAddr,
    shared: Arc<Shared>,
}

impl Provider {
    /// Restores the ledger and starts to listen. [`serve`](Self::serve) then answers requests.
    pub async fn bind(options: Options) -> Result<Self, Error> {
        Self::bind_with_clock(options, Arc::new(now_ms)).await
    }

    /// Like [`Self::bind`], for nodes whose clock is not that of this machine. They refuse webhooks that are signed at
    /// another time.
    pub async fn bind_with_clock(options: Options, now: Now) -> Result<Self, Error> {
        let (journal, payments) = match &options.ledger {
            Some(path) => {
                let (journal, payments) = Journal::open(path)?;
                (Some(journal), payments)
            }
            None => (None, Payments::default()),
        };
        let webhooks = Webhooks::start(&options.webhooks, options.secret.clone(), &now)?;
        let listen = |source| Error::Listen {
            address: options.listen,
            source,
        };
        let listener = TcpListener::bind(options.listen).await.map_err(listen)?;
        let address = listener.local_addr().map_err(listen)?;
        let shared = Shared {
            now,
            address,
            payments: Mutex::new(payments),
            journal: Mutex::new(journal),
            faults: Mutex::new(Faults::default()),
            rng: Mutex::new(Rng::from_entropy()),
            webhooks,
        };
        Ok(Self {
            listener,
            address,
            shared: Arc::new(shared),
        })
    }

    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Answers requests until the returned future is dropped.
    pub async fn serve(self) {
        loop {
            let Ok((stream, _)) = self.listener.accept().await else {
                // The process may have run out of file descriptors, which is temporary.
                tokio::time::sleep(Duration::from_millis(50)).await;
                continue;
            };
            let shared = self.shared.clone();
            tokio::spawn(async move {
                // If this fails, answers are only slower.
                let _ = stream.set_nodelay(true);
                let service = hyper::service::service_fn(move |request| {
                    let shared = shared.clone();
                    async move { routes::answer(shared, request).await }
                });
                // This fails if the connection breaks, also on purpose to lose an answer.
                let _ = hyper::server::conn::http1::Builder::new()
                    .serve_connection(TokioIo::new(stream), service)
                    .await;
            });
        }
    }
}

/// Milliseconds since the Unix epoch.
fn now_ms() -> u64 {
    let since = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}
