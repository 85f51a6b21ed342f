//! The number of things that each client has at the same time, and its limit.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::address_block::AddressBlock;
use base::metrics::{Kind, Metrics};
use tokio::time::Instant;

/// One line in the log at most in this time, whatever the number of refused clients.
const LOG_INTERVAL: Duration = Duration::from_secs(60);

pub(crate) struct Limit {
    /// What is limited, in the log and as label of the metric.
    kind: &'static str,
    max: usize,
    metrics: Metrics,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// Clients that have none are absent.
    counts: BTreeMap<AddressBlock, usize>,
    logged: Option<Instant>,
}

/// The client has reached its limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exceeded;

impl From<Exceeded> for Problem {
    fn from(_: Exceeded) -> Self {
        let detail = "this address has too many connections, requests or event streams at the same time";
        Self::new(Code::CLIENT_LIMIT_EXCEEDED, detail).retry_after_s(1)
    }
}

/// Counts one connection, request or stream of a client until it is dropped.
pub struct Slot {
    limit: Arc<Limit>,
    client: AddressBlock,
}

impl Limit {
    pub(crate) fn new(kind: &'static str, max: usize, metrics: &Metrics) -> Self {
        Self {
            kind,
            max,
            metrics: metrics.clone(),
            state: Mutex::default(),
        }
    }

    pub(crate) fn take(self: &Arc<Self>, client: AddressBlock) -> Result<Slot, Exceeded> {
        let mut state = self.state();
        let count = state.counts.entry(client).or_default();
        if *count >= self.max {
            self.report(&mut state, client);
            return Err(Exceeded);
        }
        *count += 1;
        Ok(Slot {
            limit: self.clone(),
            client,
        })
    }

    fn report(&self, state: &mut State, client: AddressBlock) {
        let kind = self.kind;
        let exceeded = &self.metrics.client_limit_exceeded;
        exceeded.get_or_create(&Kind { kind }).inc();
        let now = Instant::now();
        if state.logged.is_some_and(|at| now.duration_since(at) < LOG_INTERVAL) {
            return;
        }
        state.logged = Some(now);
        let (client, max) = (client.to_string(), self.max);
        tracing::warn!(
            client,
            max,
            "a client address has too many {kind}; further ones are refused"
        );
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut state = self.limit.state();
        if let Some(count) = state.counts.get_mut(&self.client) {
            *count -= 1;
            if *count == 0 {
                state.counts.remove(&self.client);
            }
        }
    }
}
