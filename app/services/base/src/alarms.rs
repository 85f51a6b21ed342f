//! The list of the shop's problems, and the handle through which a node's parts report theirs.
//!
//! A source either reports each result of its check, or registers a function that reads state which the node has
//! anyway. Readers get the result from `SaleContext::own_alarms` or `SaleContext::shop_alarms`, and check nothing
//! themselves.
//!
//! A kind has a fixed severity, effect and remedy. A source adds only the cause, in English, because it quotes systems
//! and providers. A check that could not run is an entry too. Readers combine their node's list with the others'
//! reports in the catalogue, so they work while the log takes no entries. The last report of a node that is down stays
//! listed until it returns or is removed. A new kind is a row in `app/catalogue/src/alarm_kind.rs`, and needs a cluster
//! version.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use catalogue::alarms::Episode;
pub use catalogue::alarms::{Alarm, AlarmKind, Severity};
use ledger::Timestamp;

type Check = Arc<dyn Fn() -> Vec<Alarm> + Send + Sync>;

/// This node's alarms. Clones share them.
///
/// A `subject` tells the things of one kind apart, such as domains or payment accounts. It is empty if there is only
/// one.
#[derive(Clone, Default)]
pub struct Alarms(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    /// `None` outside a node, where the catalogue has no report of this process.
    node: Option<u64>,
    raised: BTreeMap<(AlarmKind, String), Alarm>,
    unchecked: BTreeMap<(AlarmKind, String), Alarm>,
    checks: Vec<Check>,
    /// When each present kind was first read. It stands in for the recorded beginning while the log takes no report.
    first_seen: BTreeMap<AlarmKind, Timestamp>,
}

impl Alarms {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn set_node(&self, node: u64) {
        self.state().node = Some(node);
    }

    /// Records the result of a check that has run. A cause begins the problem or replaces its cause, and `None` ends
    /// it.
    pub fn report(&self, kind: AlarmKind, subject: &str, cause: Option<String>) {
        let (mut state, key) = (self.state(), (kind, subject.to_owned()));
        state.unchecked.remove(&key);
        match cause {
            Some(cause) => state.raised.insert(key, Alarm::new(kind, cause)),
            None => state.raised.remove(&key),
        };
    }

    /// Records that a check could not run. That is listed until its next [`Self::report`], and a problem that it has
    /// found stays.
    pub fn report_unchecked(&self, kind: AlarmKind, subject: &str, why: &str) {
        let (key, alarm) = ((kind, subject.to_owned()), Alarm::unchecked(kind, why));
        self.state().unchecked.insert(key, alarm);
    }

    /// Adds a function that every reader of the list calls. It has to be fast, and must not own a context, which would
    /// never be freed.
    pub fn add_check(&self, check: impl Fn() -> Vec<Alarm> + Send + Sync + 'static) {
        self.state().checks.push(Arc::new(check));
    }

    /// What the sources have found. Readers use `SaleContext::own_alarms`.
    pub fn found(&self) -> Vec<Alarm> {
        let checks = self.state().checks.clone();
        let mut alarms: Vec<Alarm> = checks.iter().flat_map(|check| check()).collect();
        let state = self.state();
        let reported = state.raised.values().chain(state.unchecked.values());
        alarms.extend(reported.cloned());
        alarms
    }

    /// Records when each kind of `present` was first read, and forgets the other kinds.
    pub(crate) fn record_seen(&self, present: &[Alarm], now: Timestamp) {
        let mut state = self.state();
        let since = |kind| state.first_seen.get(&kind).copied().unwrap_or(now);
        let first_seen = present.iter().map(|it| (it.kind, since(it.kind))).collect();
        state.first_seen = first_seen;
    }

    pub(crate) fn first_seen(&self) -> BTreeMap<AlarmKind, Timestamp> {
        self.state().first_seen.clone()
    }

    pub(crate) fn node(&self) -> Option<u64> {
        self.state().node
    }
}

/// One kind of problem with all its causes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedAlarm {
    pub episode: Episode,
    pub causes: Vec<Cause>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// The first node that reports this text; `None` in a shop with one node.
    pub node: Option<u64>,
    pub text: String,
}
