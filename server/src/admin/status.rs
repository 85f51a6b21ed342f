//! `GET /admin/status`: this node's replicas and health.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use raft_node::health::{PeerClock, Service};
use raft_node::storage::SpaceLevel;
use raft_node::{GroupStatus, Halt, Health, Quarantine};
use serde::{Deserialize, Serialize};

use super::clock::GROUP_CLOCK_OFFSET_MS_MAX;
use super::{Admin, member_warnings};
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
    /// All problems, in words.
    pub warnings: Vec<String>,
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
    /// Index of the first entry that is not applied, after a panic or a difference; absent while the replica applies entries.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub halted_at: Option<u64>,
}

pub(super) async fn status(State(admin): State<Arc<Admin>>) -> Json<StatusView> {
    Json(StatusView::of(&admin))
}

fn upgrade_warning(admin: &Admin) -> Option<String> {
    let version = admin.context.backend.version();
    (admin.shards() > 0 && version < catalogue::version::REFUND_FACTS).then(|| {
        format!(
            "the cluster is at version {version}: refunds and payouts of online payments wait for `usher cluster upgrade --finish`"
        )
    })
}

/// A warning for each ballot in this node's shards that waits for its organizer.
fn ballot_warnings(admin: &Admin) -> Vec<String> {
    let (now, mut warnings) = (admin.context.backend.now(), Vec::new());
    for (_, replica) in admin.replicas.ledgers.iter() {
        replica.read(|ledger, _, _| {
            warnings.extend(ledger.undecided_ballots(now).map(|ballot| {
                let id = catalogue::text::id(ballot.0);
                format!("ballot {id} may have lost its draw, and waits until its organizer decides under Sale phases")
            }));
        });
    }
    warnings
}

impl StatusView {
    pub(super) fn of(admin: &Admin) -> Self {
        let groups = admin.node.status();
        let mut health = health(admin.node.health(), admin.config.health.clock_warn_ms);
        let lost = admin.node.lost_majorities();
        health.groups_without_majority = lost.iter().map(|lost| lost.group).collect();
        let raise = admin.raise.pending();
        health.awaits_raise = raise.is_some();
        health
            .warnings
            .extend(raise.or_else(|| upgrade_warning(admin)));
        health.warnings.extend(member_warnings::of(admin, &lost));
        health
            .warnings
            .extend(groups.iter().filter_map(state_warning));
        health.warnings.extend(admin.backups.warning());
        health.warnings.extend(ballot_warnings(admin));
        let catalogue = &admin.replicas.catalogue;
        let differences = catalogue.read(|it, _, _| crate::shared_settings::differences(it));
        health.warnings.extend(differences);
        let violations = admin.violations.by_shard().into_iter();
        health.warnings.extend(violations.map(|(shard, invariant)| {
            format!("in the latest backup, shard {shard} violates the invariant \"{invariant}\"")
        }));
        health
            .warnings
            .extend(super::reconciliation::warnings(admin));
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
        for group in admin.node.groups() {
            let missing = admin
                .node
                .feed(group)
                .map_or(0, |feed| feed.status().missing);
            if missing > 0 {
                health.warnings.push(format!(
                    "the feed of group {group} is still fetching {missing} facts: keep the disks of the other nodes until then"
                ));
            }
            let ahead_ms = admin.node.clock_ahead_ms(group).unwrap_or_default();
            if ahead_ms.unsigned_abs() > GROUP_CLOCK_OFFSET_MS_MAX {
                health.warnings.push(format!(
                    "the clock of group {group} is off by {:+} s (usher cluster reset-clock)",
                    ahead_ms / 1_000
                ));
            }
        }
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

/// The warning about a replica that has halted or has differed.
fn state_warning(status: &GroupStatus) -> Option<String> {
    let (group, halt) = (status.group, status.halt.as_ref());
    if let Some(Halt {
        index,
        reason,
        quarantine: None,
        ..
    }) = halt
    {
        return Some(format!(
            "group {group} has halted at entry {index}: {reason}"
        ));
    }
    let index = status.differed_at?;
    Some(match halt.and_then(|halt| halt.quarantine) {
        Some(Quarantine::NoMajority) => format!(
            "group {group} has halted: its replicas differ at entry {index}, and no majority is equal. Start its other voters, or choose one (usher cluster trust-replica)"
        ),
        Some(Quarantine::Rebuilding) => format!(
            "this node's replica of group {group} differs from the majority at entry {index}, and is being rebuilt"
        ),
        None => format!(
            "this node's replica of group {group} differed at entry {index}, and serves again. Check this machine, then move evidence/{group:08x}-* out of the data directory"
        ),
    })
}

fn health(health: &Health, clock_warn_ms: u64) -> HealthView {
    let disk_space = health.disk_space();
    let clocks = health.clocks();
    let stuck: Vec<String> = health.stuck().iter().map(ToString::to_string).collect();
    let free = disk_space.capacity().map(|space| space.free);
    let level = format!("{:?}", disk_space.level()).to_lowercase();
    let mut warnings = stuck.clone();
    let connectivity = health.connectivity();
    if connectivity.is_cut_off {
        warnings.push("this node is cut off from the majority and cannot sell: check its network and firewall, or start the other nodes".to_owned());
    }
    for (service, command) in [
        (Service::Payments, "payments check"),
        (Service::Mail, "mail check"),
    ] {
        if !health.reaches(service) {
            warnings.push(format!(
                "this node cannot reach {service}: run `usher {command}` on its host"
            ));
        }
    }
    if disk_space.level() > SpaceLevel::Ample {
        let left = free.map_or(String::new(), |free| format!(", {} MB left", free >> 20));
        warnings.push(format!("free disk space is {level}{left}"));
    }
    for (peer, clock) in &clocks {
        if clock.is_further_than(clock_warn_ms) {
            let ahead_ms = clock.ahead_ms;
            warnings.push(format!(
                "the clock of node {peer} is {ahead_ms} ms ahead of this one's"
            ));
        }
    }
    if health.clock_is_far() {
        warnings.push("this node's clock is far from most others; it should not lead".to_owned());
    }
    let clocks = clocks.into_iter().map(|(peer, clock)| {
        let PeerClock { ahead_ms, error_ms } = clock;
        (peer, ClockView { ahead_ms, error_ms })
    });
    HealthView {
        awaits_raise: false,
        room: level,
        disk_free_bytes: free,
        writes_waiting: disk_space.waiting_writes() as u64,
        clocks: clocks.collect(),
        clock_is_far: health.clock_is_far(),
        is_cut_off: connectivity.is_cut_off,
        groups_without_majority: Vec::new(),
        stuck,
        warnings,
    }
}
