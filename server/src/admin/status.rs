//! `GET /admin/status`: this node's replicas and health.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_types::alarms::ShopProblem;
use axum::Json;
use axum::extract::State;
use base::SaleContext;
use base::alarms::Severity;
use locale::Language;
use raft_node::Health;
use raft_node::health::PeerClock;
use serde::{Deserialize, Serialize};

use super::Admin;
use crate::config::{Config, Role};

/// Response of `GET /admin/status`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StatusView {
    /// 0 for a front.
    pub node_id: u64,
    pub role: Role,
    pub cluster_id: uuid::Uuid,
    /// Release of the program.
    pub version: String,
    /// Address for buyers.
    pub http: std::net::SocketAddr,
    /// Every group of which the node has a replica.
    pub groups: Vec<GroupView>,
    pub health: HealthView,
    /// A hash of the payment providers and keys with which the node has started. Absent for a front.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment_keys: Option<String>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct HealthView {
    /// Free disk space: `ample`, `short` or `scarce`.
    pub room: String,
    /// Free space on the disk of the data directory; absent where the system does not report it.
    pub disk_free_bytes: Option<u64>,
    /// Number of writes that wait for disk space.
    pub writes_waiting: u64,
    /// Clocks of the other nodes, by node id.
    pub clocks: BTreeMap<u64, ClockView>,
    /// Whether this node's clock is far from most of the others.
    pub clock_is_far: bool,
    /// What has pending work and makes no progress.
    pub stuck: Vec<String>,
    /// Whether this node lacks links in both directions with a majority.
    #[serde(default)]
    pub is_cut_off: bool,
    /// This node's groups of which half of the voters or more are down or empty.
    #[serde(default)]
    pub groups_without_majority: Vec<u32>,
    /// Whether this node serves nothing until its data is raised to the previous release's cluster version.
    #[serde(default)]
    pub awaits_raise: bool,
    /// The causes of `problems`, without those of risks.
    pub warnings: Vec<String>,
    /// This node's problems, the most urgent first. Absent before 0.7.0.
    #[serde(default)]
    pub problems: Vec<ShopProblem>,
}

/// Another node's clock, compared with this node's.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct ClockView {
    /// Negative if it is behind.
    pub ahead_ms: i64,
    /// Largest possible error of `ahead_ms`.
    pub error_ms: u64,
}

/// This node's replica of a group.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct GroupView {
    /// 0 is the system group; the others are shards.
    pub group: u32,
    /// `leader`, `follower`, `candidate`, `learner` or `stopped`.
    pub role: String,
    pub term: u64,
    pub leader: Option<u64>,
    /// Index of the last log entry.
    pub last_log: u64,
    pub committed: u64,
    pub applied: u64,
    /// Index of the last entry in the newest snapshot.
    pub snapshot: u64,
    pub voters: Vec<u64>,
    /// Index of the first entry that is not applied, after a panic or a difference; absent while the replica applies
    /// entries.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub halted_at: Option<u64>,
}

pub(super) async fn status(State(admin): State<Arc<Admin>>) -> Json<StatusView> {
    Json(StatusView::of(&admin))
}

impl StatusView {
    pub(super) fn of(admin: &Admin) -> Self {
        let groups = admin.node.status();
        let lost = admin.node.lost_majorities();
        let health = HealthView {
            groups_without_majority: lost.iter().map(|lost| lost.group).collect(),
            awaits_raise: admin.raise.pending().is_some(),
            ..health(admin.node.health(), &admin.context)
        };
        let groups = groups.into_iter().map(|group| GroupView {
            group: group.group,
            role: format!("{:?}", group.role).to_lowercase(),
            term: group.term,
            leader: group.leader,
            last_log: group.last_log_index,
            committed: group.committed,
            applied: group.applied,
            snapshot: group.snapshot_index,
            voters: group.voters.into_iter().collect(),
            halted_at: group.halt.map(|halt| halt.index),
        });
        Self {
            payment_keys: Some(admin.payment_keys.clone()),
            ..Self::new(&admin.config, groups.collect(), health)
        }
    }

    pub(crate) fn new(config: &Config, groups: Vec<GroupView>, health: HealthView) -> Self {
        Self {
            node_id: config.node_id,
            role: config.role,
            cluster_id: config.cluster_id,
            version: env!("CARGO_PKG_VERSION").to_owned(),
            http: config.http,
            groups,
            health,
            payment_keys: None,
        }
    }
}

impl HealthView {
    /// A view with only the node's problems.
    pub(crate) fn of_problems(context: &SaleContext) -> Self {
        let alarms = context.node_alarms();
        let broken = alarms.iter().filter(|it| it.episode.kind.severity() != Severity::Risk);
        let causes = broken.flat_map(|it| &it.causes);
        let view = |alarm| after_sale::alarms::view(alarm, Language::EN);
        Self {
            warnings: causes.map(|cause| cause.text.clone()).collect(),
            problems: alarms.iter().map(view).collect(),
            ..Self::default()
        }
    }
}

fn health(health: &Health, context: &SaleContext) -> HealthView {
    let disk_space = health.disk_space();
    let clocks = health.clocks().into_iter().map(|(peer, clock)| {
        let PeerClock { ahead_ms, error_ms } = clock;
        (peer, ClockView { ahead_ms, error_ms })
    });
    HealthView {
        room: format!("{:?}", disk_space.level()).to_lowercase(),
        disk_free_bytes: disk_space.capacity().map(|space| space.free),
        writes_waiting: disk_space.waiting_writes() as u64,
        clocks: clocks.collect(),
        clock_is_far: health.clock_is_far(),
        is_cut_off: health.connectivity().is_cut_off,
        stuck: health.stuck().iter().map(ToString::to_string).collect(),
        ..HealthView::of_problems(context)
    }
}
