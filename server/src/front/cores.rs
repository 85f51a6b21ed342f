//! A front's table of core nodes. It polls each of them twice a second for its state and for the cluster's nodes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};
use std::time::Duration;

use catalogue::{Catalogue, SettingDigest, version};
use futures::stream::{FuturesUnordered, StreamExt};
use prost::Message;
use proto::v1;
use proto::v1::front_query::Kind;
use proto::wire::Wire;
use raft_node::front::FrontClient;
use raft_node::platform::Clock;

use super::views::Views;
use super::wire;
use crate::membership::directory;
use crate::readiness::STALENESS_MS_MAX;
use crate::shared_settings::differences_of_front;

const INTERVAL: Duration = Duration::from_millis(500);
/// The interval while no core node is ready, as after the start.
const SHORT_INTERVAL: Duration = Duration::from_millis(100);
const TIMEOUT: Duration = Duration::from_secs(2);
const LINK_WAIT: Duration = Duration::from_millis(10);
const LINK_WAITS_MAX: u32 = 100;
/// A smaller difference between the own clock and the cluster's is ignored.
const CLOCK_OFFSET_MS_MAX: u64 = 1_000;

/// In the order of preference.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CoreState {
    Ready,
    /// It answers, but load balancers would not use it. `is_stale`: its catalogue may be outdated.
    NotReady {
        is_stale: bool,
    },
    /// With the reason.
    Unusable(String),
}

pub(super) struct Cores {
    client: FrontClient,
    clock: Arc<dyn Clock>,
    views: Arc<Views>,
    key_fingerprint: Vec<u8>,
    /// Hashes of this front's shared settings.
    digests: Vec<SettingDigest>,
    known: RwLock<Known>,
    clock_offset_ms: AtomicI64,
    has_disk_space: AtomicBool,
}

struct Known {
    /// The configured peers, and from the first answer on the cluster's core nodes.
    states: BTreeMap<u64, CoreState>,
    /// Of the answer that the directory comes from.
    system_index: u64,
    leaders: BTreeMap<u32, u64>,
    /// Hashes of each node's shared settings, from its latest answer.
    digests: BTreeMap<u64, Vec<SettingDigest>>,
}

fn not_asked() -> CoreState {
    CoreState::Unusable("it has not answered yet".to_owned())
}

impl Cores {
    pub(super) fn new(
        client: FrontClient,
        clock: Arc<dyn Clock>,
        views: Arc<Views>,
        key_fingerprint: Vec<u8>,
        digests: Vec<SettingDigest>,
        peers: impl Iterator<Item = u64>,
    ) -> Self {
        Self {
            client,
            clock,
            views,
            key_fingerprint,
            digests,
            known: RwLock::new(Known {
                states: peers.map(|node| (node, not_asked())).collect(),
                system_index: 0,
                leaders: BTreeMap::new(),
                digests: BTreeMap::new(),
            }),
            clock_offset_ms: AtomicI64::new(0),
            has_disk_space: AtomicBool::new(true),
        }
    }

    pub(super) fn states(&self) -> BTreeMap<u64, CoreState> {
        self.known().states.clone()
    }

    /// The warnings about shared settings in which this front differs from core nodes.
    pub(super) fn differences(&self) -> Vec<String> {
        let known = self.known();
        let mut present = known.digests.clone();
        present.retain(|node, _| known.states.contains_key(node));
        differences_of_front(&self.digests, &present)
    }

    /// The usable nodes, the ready ones first. `affinity` decides between equal ones.
    pub(super) fn in_order(&self, affinity: u64) -> Vec<u64> {
        let known = self.known();
        let usable = known.states.iter();
        let usable = usable.filter(|(_, state)| !matches!(state, CoreState::Unusable(_)));
        let mut usable: Vec<_> = usable.map(|(node, state)| (state, *node)).collect();
        usable.sort_unstable();
        for equal in usable.chunk_by_mut(|one, next| one.0 == next.0) {
            equal.rotate_left((affinity % equal.len() as u64) as usize);
        }
        usable.into_iter().map(|(_, node)| node).collect()
    }

    /// Whether a core node with a fresh catalogue answers.
    pub(super) fn has_current(&self) -> bool {
        let is_current = |state: &CoreState| *state <= CoreState::NotReady { is_stale: false };
        self.known().states.values().any(is_current)
    }

    /// Why [`Self::has_current`] is false, node by node.
    pub(super) fn why_unusable(&self) -> String {
        let known = self.known();
        let reasons = known.states.iter().filter_map(|(node, state)| state.problem(*node));
        reasons.collect::<Vec<_>>().join("; ")
    }

    /// By the own clock, or by the cluster's if that is far from it.
    pub(super) fn now_ms(&self) -> u64 {
        let offset_ms = self.clock_offset_ms.load(Ordering::Relaxed);
        self.clock.now_ms().saturating_add_signed(offset_ms)
    }

    pub(super) fn has_disk_space(&self) -> bool {
        self.has_disk_space.load(Ordering::Relaxed)
    }

    /// Runs until it is dropped. A node that does not answer delays no other.
    pub(super) async fn run(self: Arc<Self>) {
        let (mut asking, mut asked) = (FuturesUnordered::new(), BTreeSet::new());
        loop {
            for node in self.states().into_keys() {
                if asked.insert(node) {
                    asking.push(self.ask(node));
                }
            }
            // There always is a node: the settings name one, and so does every catalogue.
            let Some(node) = asking.next().await else {
                return;
            };
            asked.remove(&node);
        }
    }

    /// Asks a node, and waits until it is due again.
    async fn ask(&self, node: u64) -> u64 {
        // A link takes a moment after the start.
        for _ in 0..LINK_WAITS_MAX {
            if self.client.is_connected(node) || self.known().states.get(&node) != Some(&not_asked()) {
                break;
            }
            tokio::time::sleep(LINK_WAIT).await;
        }
        let state = self.state_of(node).await.unwrap_or_else(CoreState::Unusable);
        if let Some(known) = self.write().states.get_mut(&node) {
            let is_news = *known != state;
            match state.problem(node).filter(|_| is_news) {
                Some(problem) => tracing::warn!("{problem}"),
                None if is_news => tracing::info!(node, "the core node is ready"),
                None => {}
            }
            *known = state;
        }
        let interval = if self.has_current() { INTERVAL } else { SHORT_INTERVAL };
        tokio::time::sleep(interval).await;
        node
    }

    async fn state_of(&self, node: u64) -> Result<CoreState, String> {
        let kind = Some(Kind::Status(v1::Empty {}));
        let asked_ms = self.clock.now_ms();
        let answer = self.client.query(node, wire::bytes(&v1::FrontQuery { kind }), TIMEOUT);
        let answer = tokio::select! {
            biased;
            answer = answer => answer.map_err(|error| error.to_string())?,
            () = self.client.silenced(node) => return Err("it does not answer".to_owned()),
        };
        let mut status = v1::CoreStatus::decode(answer).map_err(|error| error.to_string())?;
        if status.key_fingerprint != self.key_fingerprint {
            return Err("it has another `secret` or `lineage` than this front".to_owned());
        }
        let digests = Wire::decode(std::mem::take(&mut status.settings), "settings");
        let digests: Vec<SettingDigest> = digests.map_err(|error| error.to_string())?;
        self.write().digests.insert(node, digests);
        let cluster = wire::decode_excerpt(std::mem::take(&mut status.cluster));
        let cluster = cluster.map_err(|error| format!("upgrade this front: {error}"))?;
        match cluster.version() {
            _ if cluster.router().is_none() => return Err("it is not initialized".to_owned()),
            ..version::PREVIOUS => return Err("its data is not raised yet".to_owned()),
            version if version > version::NEWEST => return Err("upgrade this front".to_owned()),
            _ => {}
        }
        let system = status.system.unwrap_or_default();
        let is_stale = system.age_ms > STALENESS_MS_MAX;
        if !is_stale {
            self.set_clock(status.now_ms, asked_ms);
            self.has_disk_space.store(status.has_disk_space, Ordering::Relaxed);
            self.adopt(cluster, system.index, &status.leaders);
        }
        Ok(if status.is_ready {
            CoreState::Ready
        } else {
            CoreState::NotReady { is_stale }
        })
    }

    /// The core node has read its clock between `asked_ms` and now.
    fn set_clock(&self, core_ms: u64, asked_ms: u64) {
        let nearest_ms = core_ms.max(asked_ms).min(self.clock.now_ms());
        let offset_ms = if core_ms.abs_diff(nearest_ms) > CLOCK_OFFSET_MS_MAX {
            core_ms.wrapping_sub(nearest_ms) as i64
        } else {
            0
        };
        self.clock_offset_ms.store(offset_ms, Ordering::Relaxed);
    }

    fn adopt(&self, cluster: Catalogue, system_index: u64, leaders: &[v1::GroupLeader]) {
        let mut known = self.write();
        for &v1::GroupLeader { group, node } in leaders {
            if known.leaders.insert(group, node) != Some(node) {
                self.client.set_leader(group, node);
            }
        }
        let registry = cluster.registry();
        let cores: BTreeSet<u64> = registry.core_nodes().collect();
        if system_index <= known.system_index || cores.is_empty() {
            return;
        }
        known.system_index = system_index;
        known.states.retain(|node, _| cores.contains(node));
        for node in cores {
            known.states.entry(node).or_insert_with(not_asked);
        }
        self.client.set_directory(directory(registry));
        self.views.adopt_cluster(cluster);
    }

    // No operation leaves the state half changed.
    fn known(&self) -> RwLockReadGuard<'_, Known> {
        self.known.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> std::sync::RwLockWriteGuard<'_, Known> {
        self.known.write().unwrap_or_else(PoisonError::into_inner)
    }
}

impl CoreState {
    /// For operators; `None` if the node is ready.
    pub(super) fn problem(&self, node: u64) -> Option<String> {
        let problem = match self {
            Self::Ready => return None,
            Self::NotReady { is_stale: false } => "it is not ready",
            Self::NotReady { is_stale: true } => "its catalogue may be outdated",
            Self::Unusable(reason) => reason.trim_start_matches(&format!("node {node}: ")),
        };
        Some(format!("core node {node}: {problem}"))
    }
}
