//! An HTTP/1.1 listener with limits and a graceful end.
//!
//! It replaces `axum::serve`, which limits neither the number of connections nor the time that a client may take, and
//! cannot use the tokio of the simulator.
//!
//! | module | contents |
//! |---|---|
//! | `admission` | limits of the number of connections |
//! | `bind` | the listening socket |
//! | `connection` | the requests of one connection |
//! | `head_budget` | the memory for large heads and handshakes |
//! | `idle_timer` | the time limit between two requests |
//! | `public_tls` | TLS for buyers |
//! | `certificate_files` | the certificate of `[https]` |
//! | `client_stream` | time limits for writing to a client and for closing its connection |
//! | `threads` | the threads of the public listener |
//! | `router_listener` | a small listener that needs no node |

mod admission;
mod bind;
mod certificate_files;
mod client_stream;
mod connection;
mod head_budget;
mod idle_timer;
mod public_tls;
mod router_listener;
mod threads;

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use api::AppState;
use raft_node::platform::tls::{Tls, accept};
use raft_node::watch::Receiver;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

use self::admission::Admission;
pub use self::bind::ListenError;
pub(super) use self::bind::bind;
pub(super) use self::certificate_files::CertificateFiles;
use self::connection::{Terms, serve};
pub use self::public_tls::PublicTls;
pub(super) use self::public_tls::crypto_provider;
pub use self::router_listener::{PendingRequests, RouterListener};
pub(super) use self::threads::HttpThreads;
use super::process_limits::open_files_max;
use super::routes::Routes;
use super::tls::authorize;

const ADMIN_CONNECTIONS_MAX: usize = 1_000;
/// Limits how long a stopping node waits for pending requests.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(10);
/// Pause after a failed `accept`.
const ACCEPT_RETRY_PAUSE: Duration = Duration::from_millis(50);

pub(super) struct HttpServer {
    listener: TcpListener,
    kind: Kind,
}

pub(super) enum Kind {
    /// For buyers and organizers, encrypted with `Some`. The connections of each client address are limited.
    Public {
        tls: Option<Arc<PublicTls>>,
        connections_max: usize,
    },
    /// For operators, who must present a certificate with `Some`.
    Admin(Option<AdminTls>),
}

/// TLS with client certificates that carry an operator's role.
#[derive(Clone)]
pub(super) struct AdminTls {
    pub(super) tls: Arc<Tls>,
    /// Roles are valid in this cluster only.
    pub(super) cluster: u128,
}

impl HttpServer {
    pub(super) fn new(listener: TcpListener, kind: Kind) -> Self {
        Self { listener, kind }
    }

    /// Serves `routes` until `stop` is true, then finishes pending requests.
    pub(super) async fn run(self, routes: Routes, api: AppState, mut stop: Receiver<bool>) {
        let kind = Arc::new(self.kind);
        let mut admission = match &*kind {
            Kind::Public { connections_max, .. } => Admission::new(routes, api, *connections_max, true),
            Kind::Admin(_) => {
                let max = ADMIN_CONNECTIONS_MAX.min(open_files_max() / 20);
                Admission::new(routes, api, max, false)
            }
        };
        let mut connections = JoinSet::new();
        loop {
            tokio::select! {
                biased;
                _ = stop.until(|stop| *stop) => break,
                accepted = self.listener.accept() => match accepted {
                    Ok((stream, peer)) => {
                        let (terms, admitted) = admission.admit(peer.ip());
                        let (kind, stop) = (kind.clone(), stop.clone());
                        let is_refused = admitted.is_none();
                        let connection = connections.spawn(async move {
                            let _admitted = admitted;
                            // Responses are small: Nagle's algorithm would only delay them.
                            let _ = stream.set_nodelay(true);
                            let peer = peer.ip();
                            match &*kind {
                                Kind::Public { tls: None, .. } | Kind::Admin(None) => {
                                    serve(stream, peer, terms, stop).await;
                                }
                                Kind::Public { tls: Some(tls), .. } => {
                                    if let Some(secured) = tls.accept(stream, &terms.heads).await {
                                        serve(secured, peer, terms, stop).await;
                                    }
                                }
                                Kind::Admin(Some(tls)) => {
                                    serve_operator(stream, peer, tls, terms, stop).await;
                                }
                            }
                        });
                        if is_refused {
                            admission.limit_refused(connection);
                        }
                    }
                    Err(error) => {
                        // Usually there are no file descriptors left, until a connection ends.
                        tracing::warn!(%error, "accept failed");
                        tokio::time::sleep(ACCEPT_RETRY_PAUSE).await;
                    }
                }
            }
            while connections.try_join_next().is_some() {}
        }
        drop(self.listener);
        drain(connections).await;
    }
}

async fn drain(mut connections: JoinSet<()>) {
    let all_done = async { while connections.join_next().await.is_some() {} };
    if tokio::time::timeout(DRAIN_TIMEOUT, all_done).await.is_err() {
        tracing::warn!("some requests did not finish in time and were aborted");
    }
}

async fn serve_operator(stream: TcpStream, peer: IpAddr, tls: &AdminTls, terms: Terms, stop: Receiver<bool>) {
    match accept(&tls.tls, stream).await {
        Ok(secured) => {
            let certificate = secured.client_certificate();
            let routes = authorize(&terms.routes.router, tls.cluster, certificate).into();
            serve(secured, peer, Terms { routes, ..terms }, stop).await;
        }
        Err(error) => tracing::warn!(%error, "TLS handshake failed at the operators' listener"),
    }
}
