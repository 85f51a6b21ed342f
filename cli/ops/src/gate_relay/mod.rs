//! `usher gate-relay`: the doors of a venue without internet (P11).
//!
//! Phones reach the relay over the local network. It answers the same routes as a node
//! (`app/api-types/src/routes/gate.rs`), decides for all doors together, and writes every scan to its disk before it
//! answers. While the cluster can be reached, it delivers the scans and learns what has happened elsewhere.
//!
//! | module | contents |
//! |---|---|
//! | `book` | the tickets and what was done with them; decides about scans |
//! | `doors` | when each door is open, and for which seats |
//! | `clock` | the shop's time |
//! | `details` | opens the encrypted details of a scanned ticket |
//! | `journal` | the scans on disk |
//! | `upstream` | requests to the cluster |
//! | `status` | what the operator sees |
//! | `pairing` | keys of phones |
//! | `routes` | answers to phones |
//! | `listener` | TLS |

mod book;
mod clock;
mod details;
mod doors;
mod journal;
mod listener;
mod pairing;
mod routes;
mod status;
mod upstream;

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use tokio::net::TcpListener;

pub use self::book::{Book, ScanRequest};
pub use self::listener::certificate_for;
pub use self::pairing::Pairing;
use self::routes::Relay;
pub use self::status::{Connection, Status};
pub use self::upstream::Upstream;

/// Pause between two exchanges with the cluster.
const EXCHANGE_PAUSE: Duration = Duration::from_secs(3);

pub struct Options {
    /// For the event's tickets, the scans, and the relay's key.
    pub directory: PathBuf,
    pub listener: TcpListener,
    /// Certificate chain and key in PEM; `None` for plain HTTP, with which browsers refuse the camera.
    pub certificate: Option<(Vec<u8>, Vec<u8>)>,
    /// The shop's address.
    pub shop: String,
    /// Needed at the first start.
    pub setup_code: Option<String>,
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("{}: {source}", path.display())]
    File { path: PathBuf, source: io::Error },
    #[error("{} is damaged: {what}", path.display())]
    Damaged { path: PathBuf, what: String },
    #[error("the first start needs a setup code of the event, and a connection to the shop")]
    SetupCodeNeeded,
    #[error("{shop} refuses: {why}")]
    Refused { shop: String, why: String },
    #[error("{shop} cannot be reached: {why}")]
    Unreachable { shop: String, why: String },
    #[error("the certificate cannot be used: {0}")]
    Certificate(String),
}

/// A relay that has its event and tickets, from the cluster or from its disk.
pub struct GateRelay {
    relay: Arc<Relay>,
    listener: listener::Listener,
}

impl GateRelay {
    pub async fn open(options: Options) -> Result<Self, Error> {
        let listener = listener::Listener::new(options.listener, options.certificate)?;
        let upstream = Upstream::open(&options.directory, &options.shop, options.setup_code).await?;
        let relay = Relay::open(&options.directory, upstream).await?;
        Ok(Self {
            relay: Arc::new(relay),
            listener,
        })
    }

    /// The codes with which phones become scanners of these doors.
    pub fn setup_code(&self, door: &str) -> String {
        self.relay.pairing.setup_code(door)
    }

    /// A function that reads the current status, also during and after [`Self::serve`].
    pub fn status_reader(&self) -> impl Fn() -> Status + use<> {
        let relay = self.relay.clone();
        move || relay.status()
    }

    /// Serves phones until the future is dropped.
    pub async fn serve(self) -> io::Result<()> {
        let exchange = async {
            loop {
                self.relay.exchange().await;
                tokio::time::sleep(EXCHANGE_PAUSE).await;
            }
        };
        let serve = axum::serve(self.listener, routes::router(self.relay.clone()));
        tokio::select! {
            biased;
            served = serve => served,
            () = exchange => Ok(()),
        }
    }
}
