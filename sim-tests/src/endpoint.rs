//! The cluster as the workload uses it. The simulated world and a cluster of real processes both implement
//! [`Endpoint`], so they share buyers and checkers.

use std::future::Future;
use std::time::Duration;

use bytes::Bytes;
use http::{HeaderMap, Request};
use ledger::OrderId;

#[derive(Clone, Debug)]
pub struct Answer {
    pub status: u16,
    pub headers: HeaderMap,
    pub body: Bytes,
}

/// A cluster, seen from outside.
pub trait Endpoint: Send + Sync + 'static {
    /// Sends a request to the node that follows from `at` (any number). `None`: there was no answer, and the
    /// request may or may not have taken effect.
    fn exchange(&self, at: u64, request: Request<Bytes>) -> impl Future<Output = Option<Answer>> + Send;

    fn nodes(&self) -> u64;

    /// The `at` of a node that runs without reaching a majority, if that is known.
    fn cut_off(&self) -> Option<u64> {
        None
    }

    /// The `at` of the leader of an order's home shard, and the ledger's time there, if they are known.
    fn home_leader(&self, _order: OrderId) -> Option<(u64, u64)> {
        None
    }

    /// Keeps the leader of an order's home shard busy with commands that change nothing.
    fn keep_busy(&self, _order: OrderId, _for_ms: u64) -> impl Future<Output = ()> + Send {
        std::future::ready(())
    }

    /// Whether the cluster has more than one payment account.
    fn has_accounts(&self) -> bool {
        false
    }

    /// What a buyer brings back from a provider's hosted page, once it is paid.
    fn page_result(&self, _url: &str) -> Option<String> {
        None
    }

    /// The true wall clock, in ms since 1970.
    fn now_ms(&self) -> u64;

    /// Monotonic time since the beginning of the run.
    fn elapsed(&self) -> Duration;
}
