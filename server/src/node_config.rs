//! Options of consensus and storage: from the node's settings, changed by what tests install.

use std::sync::Arc;

use cluster::plan::Step;
use raft_node::NodeConfig;
use raft_node::entry_observer::EntryObserver;
use raft_node::link_faults::LinkFaults;
use raft_node::machine::Machine;
use raft_node::platform::tls::Tls;
use raft_node::scrub::ScrubOptions;
use raft_node::storage::StorageOptions;

use super::config::Config;

const HOUR_MS: u64 = 3_600_000;
const DAY_MS: u64 = 24 * HOUR_MS;

/// Changes options that have no setting.
pub type Tune = Arc<dyn Fn(&mut NodeConfig, &mut StorageOptions) + Send + Sync>;

/// Replaces the state machine of a group.
pub type WrapMachine = Arc<dyn Fn(u32, Box<dyn Machine>) -> Box<dyn Machine> + Send + Sync>;

/// Called before the placement reconciler carries out a step.
pub type StepObserver = Arc<dyn Fn(&Step) + Send + Sync>;

/// What tests install into a node: observers, faults, and options that have no setting. Production installs
/// nothing.
#[derive(Clone, Default)]
pub struct Instruments {
    /// Faults of the links to other nodes.
    pub faults: Option<Arc<dyn LinkFaults>>,
    /// Receives every entry that this node proposes and applies.
    pub entry_observer: Option<Arc<dyn EntryObserver>>,
    /// Called last, on the complete options.
    pub tune: Option<Tune>,
    /// Newest cluster version that this node supports, to imitate an older release. `None`: that of this
    /// release.
    pub supports: Option<u16>,
    /// Called with the state machine of every group, to imitate what an older release reads.
    pub machines: Option<WrapMachine>,
    pub step_observer: Option<StepObserver>,
}

/// The options for a node with replicas of `groups`. With `peer_tls`, links to other nodes are mutual TLS.
pub(super) fn node_config(
    config: &Config,
    groups: Vec<u32>,
    supports: u16,
    peer_tls: Option<Arc<Tls>>,
    instruments: Instruments,
) -> (NodeConfig, StorageOptions) {
    let cluster_id = config.cluster_id.as_u128();
    let peers = config.peer_map();
    let mut node_config = NodeConfig::new(cluster_id, config.node_id, config.peer, peers, groups);
    node_config.release = env!("CARGO_PKG_VERSION").to_owned();
    node_config.supports = supports.into();
    node_config.tls = peer_tls;
    #[cfg(not(madsim))]
    {
        node_config.admits_only_own_user = config.admits_only_own_user();
    }
    node_config.claims_id = config.claims_id();
    // Until the replica keeper has read the catalogue.
    node_config.has_all_groups = false;
    node_config.heartbeat_ms = config.raft.heartbeat_ms;
    node_config.election_min_ms = config.raft.election_min_ms;
    node_config.election_max_ms = config.raft.election_max_ms;
    node_config.snapshot_every_entries = config.raft.snapshot_every_entries;
    node_config.keep_log_entries = config.raft.snapshot_every_entries / 4;
    node_config.check_every_ms = u64::from(config.raft.check_every_s) * 1_000;
    node_config.keep_free_bytes = config.health.keep_free_mib << 20;
    node_config.clock_offset_warn_ms = config.health.clock_warn_ms;
    node_config.clock_offset_max_ms = config.health.clock_lead_max_ms;
    node_config.stuck_after_ms = config.health.stuck_after_s * 1_000;
    node_config.feed.keep_ms = config.feed.keep_days * DAY_MS;
    node_config.feed.bytes_max = config.feed.max_mib << 20;
    // Its facts are the audit log, and few.
    node_config.feed.permanent_groups = vec![cluster::SYSTEM_GROUP];
    node_config.faults = instruments.faults;
    node_config.entry_observer = instruments.entry_observer;
    let mut storage = StorageOptions::default();
    if let Some(tune) = instruments.tune {
        tune(&mut node_config, &mut storage);
    }
    (node_config, storage)
}

pub(super) fn scrub_options(config: &Config) -> ScrubOptions {
    ScrubOptions {
        bytes_per_s: config.scrub.mib_per_s << 20,
        state_interval_ms: config.scrub.state_every_hours * HOUR_MS,
        history_interval_ms: config.scrub.history_every_days * DAY_MS,
    }
}
