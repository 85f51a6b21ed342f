//! This node's health and the last report of each peer: free disk space, clock offset, links, stuck groups.
//!
//! Health decides which nodes should not lead, which time a leader stamps, and what operators are alerted to.
//!
//! A peer's clock is stored as an offset from this node's *monotonic* clock. So it stays known when this node's
//! wall clock jumps, and when the peer fails: a leader that has just died still counts in the election after it.

mod agreed_time;
mod clocks;
mod connectivity;
mod fitness;
mod stuck;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicU32, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, Weak};
use std::time::Duration;

pub(crate) use self::agreed_time::Readings;
use self::agreed_time::{Reading, Standing};
pub use self::clocks::PeerClock;
pub use self::connectivity::{Connectivity, LinkProblem, MemberLink};
pub use self::fitness::{Service, Unfit};
pub use self::stuck::{Cause, Stuck};
pub(crate) use self::stuck::{Detector, Progress};
use crate::config::NodeConfig;
use crate::platform::Clock;
use crate::storage::{DiskSpace, SpaceLevel};
use crate::transport::link::{Link, LinkState};
use crate::transport::peer::HealthReport;
use crate::transport::wire::KnownRole;

/// A peer's report is ignored once it is older than this.
const REPORT_AGE_MAX: Duration = Duration::from_secs(5);
/// Value of [`Health::agreed_offset_ms`] while no other clock can correct this node's.
const NO_OFFSET: i64 = i64::MIN;
const POISONED: &str = "nothing panics with this lock";

/// The last report of a peer.
#[derive(Debug)]
struct PeerHealth {
    received: Duration,
    /// The offset of its wall clock from this node's monotonic clock.
    clock: PeerClock,
    level: SpaceLevel,
    standing: Standing,
    report: HealthReport,
    /// The offset of its clock was logged.
    offset_logged: bool,
}

impl PeerHealth {
    fn is_recent(&self, now: Duration) -> bool {
        now.saturating_sub(self.received) <= REPORT_AGE_MAX
    }

    /// Its clock at a monotonic time of this node.
    fn reading(&self, now: Duration) -> Reading {
        Reading {
            at_ms: millis(now).saturating_add_signed(self.clock.ahead_ms),
            // Plus 2, because both clocks of this node are rounded down once more.
            error_ms: self.clock.error_ms + 2,
            standing: self.standing,
        }
    }

    /// The offset of its clock from this node's wall clock, which shows `own_ms` at the monotonic time `now`.
    fn offset(&self, now: Duration, own_ms: u64) -> PeerClock {
        let reading = self.reading(now);
        PeerClock {
            ahead_ms: difference_ms(reading.at_ms, own_ms),
            error_ms: reading.error_ms,
        }
    }
}

fn millis(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

/// `at_ms - from_ms`, saturating.
pub(crate) fn difference_ms(at_ms: u64, from_ms: u64) -> i64 {
    let distance = i64::try_from(at_ms.abs_diff(from_ms)).unwrap_or(i64::MAX);
    if at_ms >= from_ms { distance } else { -distance }
}

/// The health of this node, and what is known of its peers'.
pub struct Health {
    pub(crate) config: Arc<NodeConfig>,
    clock: Arc<dyn Clock>,
    disk_space: Arc<DiskSpace>,
    peers: Mutex<BTreeMap<u64, PeerHealth>>,
    /// The voters of all groups, at the last comparison of the clocks.
    voters: Mutex<BTreeSet<u64>>,
    clock_is_far: AtomicBool,
    /// The agreed time minus the monotonic time, at the last comparison.
    agreed_offset_ms: AtomicI64,
    stopping: AtomicBool,
    /// See [`crate::Node::set_idle`].
    pub(crate) is_idle: AtomicBool,
    stuck: Mutex<Vec<Stuck>>,
    /// The links to the members, as of the last exchange.
    links: Mutex<BTreeMap<u64, Weak<Link>>>,
    connectivity: Mutex<Arc<Connectivity>>,
    /// Bits of [`Service`].
    unreachable_services: AtomicU32,
}

impl Health {
    pub(crate) fn new(config: Arc<NodeConfig>, clock: Arc<dyn Clock>, disk_space: Arc<DiskSpace>) -> Arc<Self> {
        Arc::new(Self {
            config,
            clock,
            disk_space,
            peers: Mutex::default(),
            voters: Mutex::default(),
            clock_is_far: AtomicBool::new(false),
            agreed_offset_ms: AtomicI64::new(NO_OFFSET),
            stopping: AtomicBool::new(false),
            is_idle: AtomicBool::new(false),
            stuck: Mutex::default(),
            links: Mutex::default(),
            connectivity: Mutex::default(),
            unreachable_services: AtomicU32::new(0),
        })
    }

    /// The free space on this node's disk.
    pub fn disk_space(&self) -> &DiskSpace {
        &self.disk_space
    }

    /// Clock offsets of the peers that reported recently, by node.
    pub fn clocks(&self) -> BTreeMap<u64, PeerClock> {
        let (now, own_ms) = (self.now(), self.clock.now_ms());
        let peers = self.peers();
        let recent = peers.iter().filter(|(_, peer)| peer.is_recent(now));
        let offsets = recent.map(|(node, peer)| (*node, peer.offset(now, own_ms)));
        offsets.collect()
    }

    /// The present time in ms since the Unix epoch: by this node's wall clock, or by the voters' clocks while
    /// it is far from them.
    pub fn now_ms(&self) -> u64 {
        let own_ms = self.clock.now_ms();
        let offset_ms = self.agreed_offset_ms.load(Ordering::Relaxed);
        if offset_ms == NO_OFFSET {
            return own_ms;
        }
        let agreed_ms = millis(self.now()).saturating_add_signed(offset_ms);
        if own_ms.abs_diff(agreed_ms) > self.config.clock_offset_max_ms {
            agreed_ms
        } else {
            own_ms
        }
    }

    /// The clocks of this node and of `voters`, as last measured. Only the own clock if the check of clocks is
    /// disabled.
    pub(crate) fn readings(&self, voters: &BTreeSet<u64>) -> Readings {
        let peers = self.peers();
        let now = self.now();
        let others = self.compared_with(voters);
        let known = others.clone().filter_map(|node| peers.get(&node));
        let limit_ms = self.config.clock_offset_max_ms;
        Readings {
            own_ms: self.clock.now_ms(),
            peers: known.map(|peer| peer.reading(now)).collect(),
            voters: others.count() + 1,
            limit_ms,
            tolerance_ms: self.config.clock_offset_warn_ms.min(limit_ms),
        }
    }

    /// Whether the clocks of a majority of `voters` were measured recently. This node's counts.
    pub(crate) fn knows_clocks(&self, voters: &BTreeSet<u64>) -> bool {
        let now = self.now();
        let peers = self.peers();
        let others = self.compared_with(voters);
        let is_recent = |node: &u64| peers.get(node).is_some_and(|peer| peer.is_recent(now));
        2 * (others.clone().filter(is_recent).count() + 1) > others.count() + 1
    }

    /// Those of `voters` with whose clocks this node's is compared.
    fn compared_with(&self, voters: &BTreeSet<u64>) -> impl Iterator<Item = u64> + Clone {
        let (own, is_enabled) = (self.config.node_id, self.config.clock_offset_max_ms > 0);
        let voters = voters.iter().copied();
        voters.filter(move |node| is_enabled && *node != own)
    }

    /// Whether this node's clock is far from those of most voters.
    pub fn clock_is_far(&self) -> bool {
        self.clock_is_far.load(Ordering::Relaxed)
    }

    /// Groups, or the log, that have work and make no progress.
    pub fn stuck(&self) -> Vec<Stuck> {
        self.stuck.lock().expect(POISONED).clone()
    }

    /// Replaces the list of what is stuck; returns the previous one.
    pub(crate) fn set_stuck(&self, stuck: Vec<Stuck>) -> Vec<Stuck> {
        std::mem::replace(&mut *self.stuck.lock().expect(POISONED), stuck)
    }

    /// Whether this node lacks disk space for new demand, or a peer has last reported that.
    pub(crate) fn is_any_disk_full(&self) -> bool {
        self.disk_space.level() > SpaceLevel::Ample || self.peers().values().any(|it| it.level > SpaceLevel::Ample)
    }

    /// Whether all of `nodes` have disk space for new demand. A peer without a recent report counts as having
    /// it.
    pub(crate) fn have_disk_space(&self, mut nodes: impl Iterator<Item = u64>) -> bool {
        let now = self.now();
        let peers = self.peers();
        let lacks = |node| {
            let peer = peers.get(&node).filter(|peer| peer.is_recent(now));
            peer.is_some_and(|peer| peer.level > SpaceLevel::Ample)
        };
        nodes.all(|node| {
            if node == self.config.node_id {
                self.disk_space.level() == SpaceLevel::Ample
            } else {
                !lacks(node)
            }
        })
    }

    /// This node's report. `role` is the role of the receiver, in the view of this node.
    pub(crate) fn report(&self, role: KnownRole) -> HealthReport {
        // Judged anew, so that a clock that has just jumped is not reported as confirmed.
        let clocks = self.readings(&self.voters.lock().expect(POISONED));
        let standing = clocks.standing();
        HealthReport {
            part: role as u32,
            now_ms: clocks.own_ms,
            node: self.config.node_id,
            clock_is_far: standing == Standing::Wrong,
            clock_is_confirmed: standing == Standing::Confirmed && clocks.voters > 1,
            reaches: self.members_with(|link| link == LinkState::Up),
            misses: self.members_with(|link| matches!(link, LinkState::Down(_))),
            ..self.condition()
        }
    }

    /// From now on this node reports that it is stopping; returns false when it did before.
    pub(crate) fn begin_stopping(&self) -> bool {
        !self.stopping.swap(true, Ordering::Relaxed)
    }

    /// Records a peer's answer to a request sent at `asked`.
    pub(crate) fn record(&self, node: u64, asked: Duration, report: HealthReport) {
        let now = self.now();
        let measured = PeerClock::measured(now.saturating_sub(asked), millis(now), report.now_ms);
        let mut peers = self.peers();
        let known = peers.get(&node).filter(|peer| peer.is_recent(now));
        let peer = PeerHealth {
            received: now,
            clock: known.map_or(measured, |peer| peer.clock.or_newer(measured)),
            level: fitness::space_level(&report),
            standing: match (report.clock_is_far, report.clock_is_confirmed) {
                (true, _) => Standing::Wrong,
                (false, true) => Standing::Confirmed,
                (false, false) => Standing::Undecided,
            },
            report,
            offset_logged: known.is_some_and(|peer| peer.offset_logged),
        };
        peers.insert(node, peer);
    }

    /// Records that a peer announced its stop, so that this node transfers no leadership to it. An
    /// announcement has no round trip that would bound the clock offset, so the rest of the last report
    /// stays.
    pub(crate) fn record_stop(&self, node: u64) {
        if let Some(peer) = self.peers().get_mut(&node) {
            peer.report.leaving = true;
        }
    }

    /// Compares this node's clock with those of the voters of all groups, and logs what has changed.
    pub(crate) fn compare_clocks(&self, voters: BTreeSet<u64>) {
        let clocks = self.readings(&voters);
        *self.voters.lock().expect(POISONED) = voters;
        let standing = clocks.standing();
        let agreed_ms = match standing {
            Standing::Confirmed if clocks.voters > 1 => Some(clocks.own_ms),
            Standing::Confirmed | Standing::Undecided => None,
            Standing::Wrong => Some(clocks.agreed_ms(0)),
        };
        let offset_ms = agreed_ms.map_or(NO_OFFSET, |at| difference_ms(at, millis(self.now())));
        self.agreed_offset_ms.store(offset_ms, Ordering::Relaxed);
        let far = standing == Standing::Wrong;
        if self.clock_is_far.swap(far, Ordering::Relaxed) != far {
            let peers = clocks.peers.iter();
            let ahead_ms = peers.map(|peer| difference_ms(clocks.own_ms, peer.at_ms));
            let ahead_ms: Vec<i64> = ahead_ms.collect();
            if far {
                tracing::error!(
                    ?ahead_ms,
                    "this node's clock is far from its peers' clocks; it is not ready, and transfers its leaderships"
                );
            } else {
                tracing::info!("this node's clock agrees with its peers' clocks again");
            }
        }
        self.log_offsets();
    }

    /// Logs once when a peer's clock begins to differ, and once when it agrees again.
    fn log_offsets(&self) {
        let limit = self.config.clock_offset_warn_ms;
        let (now, own_ms) = (self.now(), self.clock.now_ms());
        let mut peers = self.peers();
        for (node, peer) in peers.iter_mut().filter(|(_, peer)| peer.is_recent(now)) {
            let offset = peer.offset(now, own_ms);
            let far = offset.is_further_than(limit);
            if far != peer.offset_logged {
                peer.offset_logged = far;
                let ahead_ms = offset.ahead_ms;
                if far {
                    tracing::warn!(peer = node, ahead_ms, "a peer's clock differs");
                } else {
                    tracing::info!(peer = node, ahead_ms, "a peer's clock agrees again");
                }
            }
        }
    }

    /// Monotonic time.
    pub(crate) fn now(&self) -> Duration {
        self.clock.monotonic()
    }

    fn peers(&self) -> MutexGuard<'_, BTreeMap<u64, PeerHealth>> {
        self.peers.lock().expect(POISONED)
    }
}
