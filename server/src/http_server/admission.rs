//! Admission control of a listener: limits on concurrent connections, and the handling of those above a limit.
//!
//! A connection above a limit is accepted as well, because it may be a health probe's: without an answer, a load
//! balancer would take a node with many clients for a dead one. It is served one request, and anything but a probe is
//! refused. Only the newest of these connections stay open, so that they take few of the process's open files, and a
//! client that does not use them cannot keep a probe out.

use std::collections::VecDeque;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use api::AppState;
use api::clients::limit::Slot;
use api_types::problem::Code;
use api_types::problem::Problem;
use base::metrics::Kind;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::AbortHandle;

use super::connection::Terms;
use super::head_budget::HeadBudget;
use crate::routes::Routes;

/// See [`Terms::head_timeout`].
const HEAD_TIMEOUT: Duration = Duration::from_secs(10);
/// The same for proxies. They keep idle connections, and a request on one that is being closed here would fail. nginx
/// and AWS keep them for one minute, Caddy for two and Google for ten.
const PROXY_TIMEOUT: Duration = Duration::from_secs(660);
/// The same for connections above a limit.
const PROBE_TIMEOUT: Duration = Duration::from_secs(2);
/// Connections above a limit that are open at the same time.
const REFUSED_OPEN_MAX: usize = 64;

pub(super) struct Admission {
    free: Arc<Semaphore>,
    api: AppState,
    /// Whether each client address has a limit as well.
    limits_clients: bool,
    served: Terms,
    node_is_full: Terms,
    client_is_full: Terms,
    /// Connections above a limit, oldest first.
    refused: VecDeque<AbortHandle>,
}

/// The connection counts until this is dropped.
pub(super) struct Admitted {
    _node: OwnedSemaphorePermit,
    _client: Option<Slot>,
}

impl Admission {
    /// Admits this number of connections to `routes`.
    pub(super) fn new(routes: Routes, api: AppState, connections_max: usize, limits_clients: bool) -> Self {
        let heads = HeadBudget::for_connections(connections_max);
        let refused = |problem| Terms {
            routes: api::refusing_router(api.clone(), problem).into(),
            head_timeout: PROBE_TIMEOUT,
            keep_alive: false,
            heads: heads.clone(),
        };
        let detail = "this node has too many connections; try again shortly";
        Self {
            free: Arc::new(Semaphore::new(connections_max)),
            limits_clients,
            served: Terms {
                routes,
                head_timeout: HEAD_TIMEOUT,
                keep_alive: true,
                heads: heads.clone(),
            },
            node_is_full: refused(Problem::new(Code::OVERLOADED, detail)),
            client_is_full: refused(api::clients::limit::Exceeded.into()),
            refused: VecDeque::new(),
            api,
        }
    }

    /// How a new connection is served. Without [`Admitted`] it is above a limit, and has to be passed to
    /// [`Self::limit_refused`].
    pub(super) fn admit(&self, peer: IpAddr) -> (Terms, Option<Admitted>) {
        let client = if self.limits_clients {
            self.api.clients.open_connection(peer)
        } else {
            Ok(None)
        };
        let Ok(client) = client else {
            return (self.client_is_full.clone(), None);
        };
        match self.free.clone().try_acquire_owned() {
            Ok(node) => {
                let admitted = Admitted {
                    _node: node,
                    _client: client,
                };
                let mut terms = self.served.clone();
                if self.api.clients.is_listed_proxy(peer) {
                    terms.head_timeout = PROXY_TIMEOUT;
                }
                (terms, Some(admitted))
            }
            Err(_) => {
                let kind = "connection";
                self.api.metrics.shed.get_or_create(&Kind { kind }).inc();
                (self.node_is_full.clone(), None)
            }
        }
    }

    /// Closes the oldest connection above a limit if there are too many.
    pub(super) fn limit_refused(&mut self, connection: AbortHandle) {
        self.refused.push_back(connection);
        if self.refused.len() > REFUSED_OPEN_MAX
            && let Some(oldest) = self.refused.pop_front()
        {
            oldest.abort();
        }
    }
}
