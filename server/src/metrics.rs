//! The metrics of a node's parts: consensus, log, links, health, ledgers, feeds, read model. The API's own counters
//! are in `app/services/base/src/metrics.rs`.
//!
//! Values are read from the parts at every scrape. Label `group`: 0 is the system group, the others are
//! shards.

mod archive;
mod blobs;
mod caps;
mod feeds;
mod ledgers;
mod problems;
mod reachability;
mod reconciliation;
mod scrub;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use catalogue::backend::Backend;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::ConstCounter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::{ConstGauge, Gauge};
use prometheus_client::registry::{Registry, Unit};
use raft_node::storage::{SpaceLevel, WalCounters};
use raft_node::transport::traffic::Traffic;
use raft_node::{GroupStatus, Halt, Health, Node};

pub(crate) use self::archive::archive_metrics;
pub(crate) use self::blobs::blob_metrics;
pub use self::caps::CapMetrics;
use self::feeds::feed_metrics;
use self::ledgers::{LedgerStatus, ledger_metrics};
pub(crate) use self::problems::problem_metrics;
use self::reachability::reachability_metrics;
pub use self::scrub::scrub_metrics;
use super::backup_violations::BackupViolations;
use super::machines::Replicas;
use crate::read_model::ReadModel;

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct GroupLabel {
    group: u32,
}

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct PeerLabel {
    peer: u64,
}

/// Name, help and value of a gauge.
type GaugeOf<T> = (&'static str, &'static str, fn(&T) -> i64);

const GROUP_GAUGES: [GaugeOf<GroupStatus>; 14] = [
    (
        "leads",
        "1 if this node leads the group and a majority answers it, else 0",
        |group| group.leads_majority.into(),
    ),
    (
        "stopped",
        "1 if the group's consensus has failed on this node; the process exits",
        |group| group.stopped.is_some().into(),
    ),
    (
        "halted_entry",
        "Index of the entry that panicked and at which this node's replica has halted; 0 while it applies entries",
        |group| gauge(group.halt.as_ref().and_then(Halt::panicked_at).unwrap_or(0)),
    ),
    (
        "equal_entry",
        "Index of the last entry at which a check found this node's replica equal to the majority; 0 if none has since the start",
        |group| gauge(group.equal_at),
    ),
    (
        "differing_entry",
        "Index of the entry at which a check found that this node's replica differs; 0 once it is rebuilt and the evidence is removed",
        |group| gauge(group.differed_at.unwrap_or(0)),
    ),
    (
        "quarantined",
        "1 while this node's replica does not serve because its state differs, else 0",
        |group| group.halt.iter().any(|halt| halt.quarantine.is_some()).into(),
    ),
    (
        "leader",
        "Node id of the leader known to this node; 0 if none is known",
        |group| gauge(group.leader.unwrap_or(0)),
    ),
    ("term", "Newest term known to this node", |group| gauge(group.term)),
    (
        "last_log_index",
        "Index of the last entry in this node's log",
        |group| gauge(group.last_log_index),
    ),
    (
        "committed_index",
        "Index of the last entry that this node knows to be committed",
        |group| gauge(group.committed),
    ),
    (
        "applied_index",
        "Index of the last entry applied on this node",
        |group| gauge(group.applied),
    ),
    (
        "snapshot_index",
        "Index of the last entry in this node's newest snapshot",
        |group| gauge(group.snapshot_index),
    ),
    ("voters", "Number of replicas with a vote", |group| {
        gauge(group.voters.len() as u64)
    }),
    ("learners", "Number of replicas without a vote", |group| {
        gauge(group.learners.len() as u64)
    }),
];

/// The parts of a node whose metrics are read.
pub struct NodeMetrics {
    pub node: Arc<Node>,
    pub backend: Arc<dyn Backend>,
    pub replicas: Arc<Replicas>,
    pub read_model: Option<Arc<ReadModel>>,
    pub violations: Arc<BackupViolations>,
}

impl NodeMetrics {
    /// Registers the current values.
    pub fn register(&self, registry: &mut Registry) {
        let groups = self.node.status();
        let ages = groups
            .iter()
            .map(|group| (group.group, self.node.staleness_ms(group.group)));
        consensus(&groups, &ages.collect(), registry);
        log(self.node.wal(), registry);
        links(self.node.traffic(), registry);
        health(&HealthStatus::of(self.node.health(), &groups), registry);
        let reaches = |service| self.node.health().reaches(service);
        reachability_metrics(&self.node.health().connectivity(), reaches, registry);
        let clocks = groups.iter().map(|group| group.group);
        let clocks = clocks.filter_map(|group| Some((group, self.node.clock_ahead_ms(group)?)));
        group_clocks(&clocks.collect(), registry);
        let feeds = groups.iter().map(|group| group.group);
        let feeds = feeds.filter_map(|group| Some((group, self.node.feed(group)?.status())));
        feed_metrics(&feeds.collect(), registry);
        let now = self.backend.now();
        let ledgers = self.replicas.ledgers.iter().map(|(shard, ledger)| {
            let status = ledger.read(|ledger, _, _| LedgerStatus::of(ledger, now));
            (shard, status)
        });
        ledger_metrics(&ledgers.collect(), registry);
        backup_violations(self.violations.by_shard(), registry);
        self.replicas
            .catalogue
            .read(|it, _, _| reconciliation::register(it, registry));
        if let Some(read_model) = &self.read_model {
            read_model_metrics(read_model.is_complete(), registry);
        }
    }
}

pub(crate) fn role(role: crate::config::Role, registry: &mut Registry) {
    let family = Family::<Vec<(&str, &str)>, Gauge>::default();
    family.get_or_create(&vec![("role", role.name())]).set(1);
    registry.register("usher_node_role", "1 for the role of this node", family);
}

fn consensus(groups: &[GroupStatus], ages_ms: &BTreeMap<u32, u64>, registry: &mut Registry) {
    let raft = registry.sub_registry_with_prefix("usher_raft");
    for (name, help, value) in GROUP_GAUGES {
        let family = Family::<GroupLabel, Gauge>::default();
        for status in groups {
            let group = status.group;
            family.get_or_create(&GroupLabel { group }).set(value(status));
        }
        raft.register(name, help, family);
    }
    let ages = Family::<GroupLabel, Gauge<f64, AtomicU64>>::default();
    for (&group, &ms) in ages_ms.iter().filter(|(_, ms)| **ms < u64::MAX) {
        let seconds = ms as f64 / 1_000.0;
        ages.get_or_create(&GroupLabel { group }).set(seconds);
    }
    let help = "Greatest possible age of this node's replica; absent while it is unknown";
    raft.register_with_unit("age", help, Unit::Seconds, ages);
}

fn group_clocks(ahead_ms: &BTreeMap<u32, i64>, registry: &mut Registry) {
    let ahead = Family::<GroupLabel, Gauge<f64, AtomicU64>>::default();
    for (&group, &ms) in ahead_ms {
        let seconds = ms as f64 / 1_000.0;
        ahead.get_or_create(&GroupLabel { group }).set(seconds);
    }
    let help = "Time by which a group's clock is ahead of the nodes' clocks; negative only on its leader";
    registry.register_with_unit("usher_ledger_clock_ahead", help, Unit::Seconds, ahead);
}

fn log(wal: &WalCounters, registry: &mut Registry) {
    let registry = registry.sub_registry_with_prefix("usher_wal");
    let counter = |value: u64| ConstCounter::new(value);
    registry.register("syncs", "Syncs of the write-ahead log", counter(wal.syncs()));
    let help = "Records written to the write-ahead log";
    registry.register("records", help, counter(wal.records()));
    let help = "Bytes written to the write-ahead log";
    registry.register_with_unit("written", help, Unit::Bytes, counter(wal.bytes()));
}

pub(crate) fn links(sent: &Traffic, registry: &mut Registry) {
    let registry = registry.sub_registry_with_prefix("usher_links");
    let counter = |value: u64| ConstCounter::new(value);
    let help = "Messages sent to other nodes; each carries one or more frames";
    registry.register("messages", help, counter(sent.messages()));
    let help = "Frames (requests and responses) sent to other nodes";
    registry.register("frames", help, counter(sent.frames()));
    let help = "Payload of the frames sent to other nodes, without framing and snapshots";
    registry.register_with_unit("payload", help, Unit::Bytes, counter(sent.payload_bytes()));
}

#[derive(Default)]
struct HealthStatus {
    space: SpaceLevel,
    /// `None` where the system does not report it.
    free_bytes: Option<u64>,
    waiting_writes: u64,
    clock_is_far: bool,
    clock_offsets_ms: BTreeMap<u64, i64>,
    /// Whether each group is stuck.
    groups: BTreeMap<u32, bool>,
    log_is_stuck: bool,
}

impl HealthStatus {
    fn of(health: &Health, groups: &[GroupStatus]) -> Self {
        let disk_space = health.disk_space();
        let stuck = health.stuck();
        let is_stuck = |group| stuck.iter().any(|stuck| stuck.group == group);
        let clocks = health.clocks().into_iter();
        let groups = groups.iter().map(|group| group.group);
        Self {
            space: disk_space.level(),
            free_bytes: disk_space.capacity().map(|space| space.free),
            waiting_writes: disk_space.waiting_writes() as u64,
            clock_is_far: health.clock_is_far(),
            clock_offsets_ms: clocks.map(|(peer, clock)| (peer, clock.ahead_ms)).collect(),
            groups: groups.map(|group| (group, is_stuck(Some(group)))).collect(),
            log_is_stuck: is_stuck(None),
        }
    }
}

fn health(status: &HealthStatus, registry: &mut Registry) {
    let disk = registry.sub_registry_with_prefix("usher_disk");
    let level = match status.space {
        SpaceLevel::Ample => 0,
        SpaceLevel::Short => 1,
        SpaceLevel::Scarce => 2,
    };
    let help = "Lack of free disk space: 0 none, 1 new orders are refused, 2 all proposals of clients are refused";
    disk.register("shortage", help, ConstGauge::new(level));
    let help = "Writes that wait for free disk space";
    disk.register("waiting", help, ConstGauge::new(gauge(status.waiting_writes)));
    if let Some(free) = status.free_bytes {
        let help = "Free space on the disk of the data directory; absent where the system does not report it";
        disk.register_with_unit("free", help, Unit::Bytes, ConstGauge::new(gauge(free)));
    }
    let clock = registry.sub_registry_with_prefix("usher_clock");
    let offsets = Family::<PeerLabel, Gauge<f64, AtomicU64>>::default();
    for (&peer, &ms) in &status.clock_offsets_ms {
        let seconds = ms as f64 / 1_000.0;
        offsets.get_or_create(&PeerLabel { peer }).set(seconds);
    }
    let help = "Time by which a peer's clock is ahead of this node's; absent while the peer does not answer";
    clock.register_with_unit("offset", help, Unit::Seconds, offsets);
    let help = "1 while this node's clock is far from most voters' clocks; it is then not ready, and leads only groups that no other node can lead";
    clock.register("wrong", help, ConstGauge::new(i64::from(status.clock_is_far)));
    let stuck = Family::<GroupLabel, Gauge>::default();
    for (&group, &is_stuck) in &status.groups {
        stuck.get_or_create(&GroupLabel { group }).set(is_stuck.into());
    }
    let help = "1 while the group has pending work on this node and makes no progress";
    registry.register("usher_group_stuck", help, stuck);
    let help = "1 while the write-ahead log completes no writes although there is disk space";
    let stuck = ConstGauge::new(i64::from(status.log_is_stuck));
    registry.register("usher_log_stuck", help, stuck);
}

fn read_model_metrics(complete: bool, registry: &mut Registry) {
    let registry = registry.sub_registry_with_prefix("usher_read_model");
    let help = "1 while the buyers' lists include every change of the feed";
    registry.register("complete", help, ConstGauge::new(i64::from(complete)));
}

#[derive(Clone, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct ViolationLabel {
    shard: u16,
    invariant: String,
}

fn backup_violations(by_shard: BTreeMap<u16, String>, registry: &mut Registry) {
    let family = Family::<ViolationLabel, Gauge>::default();
    for (shard, invariant) in by_shard {
        let label = ViolationLabel { shard, invariant };
        family.get_or_create(&label).set(1);
    }
    let help = "1 for each invariant that did not hold in the latest backup since this node started";
    registry.register("usher_backup_violation", help, family);
}

/// Whether this machine cannot verify the public servers that its settings name.
#[cfg(not(madsim))]
pub fn authorities(are_missing: bool, registry: &mut Registry) {
    let help = "1 if this machine has no certificates of authorities although its settings need them";
    let value = ConstGauge::new(i64::from(are_missing));
    registry.register("usher_authorities_missing", help, value);
}

#[cfg(not(madsim))]
#[derive(Clone, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct FileLabel {
    file: String,
}

#[cfg(not(madsim))]
pub fn certificates(expiry: &[raft_node::platform::tls::Expiry], registry: &mut Registry) {
    let registry = registry.sub_registry_with_prefix("usher_certificate");
    let family = Family::<FileLabel, Gauge>::default();
    for expiry in expiry {
        let file = expiry.path.display().to_string();
        family.get_or_create(&FileLabel { file }).set(gauge(expiry.at_s));
    }
    let help = "Earliest expiry of the certificates in a file, in seconds since 1970";
    registry.register_with_unit("expires", help, Unit::Seconds, family);
}

fn gauge(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::time::Duration;

    use base::metrics::{Answer, Kind, Metrics};
    use ledger::{Ledger, ShardId, Timestamp};

    use super::*;

    /// A scrape that contains every metric.
    fn everything() -> String {
        let metrics = Metrics::new();
        let (route, status, kind) = ("reserve", 201, "reserve");
        let took = Duration::from_millis(3);
        metrics.record_answer(&Default::default(), Answer { route, status }, took);
        metrics.refusals.get_or_create(&Kind { kind }).inc();
        metrics.keys_refused.get_or_create(&Kind { kind }).inc();
        metrics.archive_jobs.get_or_create(&Kind { kind }).inc();
        metrics.webhook_attempts.get_or_create(&Kind { kind }).inc();
        metrics.webhooks.get_or_create(&Kind { kind }).set(1);
        metrics.shed.get_or_create(&Kind { kind }).inc();
        metrics.sign_ins.get_or_create(&Kind { kind }).inc();
        metrics.payments.count_call("capture", "done");
        metrics.mails.count("sent");
        let due = mail::DueMetrics {
            metrics: &metrics.mails,
            group: 1,
            lane: mail::Lane::Codes,
        };
        due.set(Some((1, [1; _])));
        metrics.add(|registry| {
            authorities(true, registry);
            crate::shared_settings::register_metric(1, registry);
            crate::version::register_metric(true, registry);
            role(crate::config::Role::Front, registry);
            crate::front::figures::FrontFigures::default().register(registry);
            backup_violations([(1, "an invariant".to_owned())].into(), registry);
            let group = GroupStatus {
                group: 1,
                term: 2,
                leader: Some(3),
                role: raft_node::Role::Follower,
                leads_majority: false,
                last_log_index: 9,
                log_bytes: 900,
                committed: 8,
                applied: 7,
                snapshot_index: 0,
                voters: [1, 2, 3].into(),
                learners: BTreeSet::new(),
                digest: None,
                stopped: None,
                halt: None,
                equal_at: 5,
                differed_at: None,
            };
            consensus(&[group], &[(1, 1_500)].into(), registry);
            group_clocks(&[(1, 86_400_000)].into(), registry);
            log(&WalCounters::default(), registry);
            links(&Traffic::default(), registry);
            let status = HealthStatus {
                space: SpaceLevel::Short,
                free_bytes: Some(1 << 20),
                clock_offsets_ms: [(2, -1_500)].into(),
                groups: [(1, true)].into(),
                ..HealthStatus::default()
            };
            health(&status, registry);
            let mut connectivity = raft_node::health::Connectivity::default();
            connectivity.members.entry(2).or_default();
            reachability_metrics(&connectivity, |_| true, registry);
            let status = LedgerStatus::of(&Ledger::new(ShardId(1)), Timestamp(0));
            ledger_metrics(&[(ShardId(1), status)].into(), registry);
            reconciliation::register(&catalogue::Catalogue::default(), registry);
            crate::backup_status::BackupStatus::default().register(300, registry);
            caps::cap_metrics(&[people::caps::Cap::new("events", 1, 2)], registry);
            read_model_metrics(true, registry);
            problem_metrics(&[], registry);
            let feed = raft_node::feed::FeedStatus {
                first: 1,
                end: 90,
                missing: 40,
                bytes: 4_000,
                damaged: 2,
            };
            feed_metrics(&[(1, feed)].into(), registry);
            let scrub = raft_node::scrub::ScrubStatus {
                kind: raft_node::scrub::Kind::Log,
                progress: Default::default(),
                is_running: false,
                overdue_ms: 0,
                totals: Default::default(),
            };
            scrub_metrics(&[scrub], registry);
            archive_metrics(2, 1, registry);
            let usage = |_| raft_node::blobs::BlobUsage { files: 1, bytes: 2 };
            blobs::register(usage, 0, &Default::default(), registry);
            let path = "certs/node-1.pem".into();
            let at_s = 1_900_000_000;
            certificates(&[raft_node::platform::tls::Expiry { path, at_s }], registry);
        });
        metrics.render()
    }

    #[test]
    fn metrics_have_the_labels_group_shard_peer_and_file() {
        let text = everything();
        assert!(text.contains("usher_raft_term{group=\"1\"} 2\n"), "{text}");
        assert!(text.contains("usher_raft_leads{group=\"1\"} 0\n"));
        assert!(text.contains("usher_raft_age_seconds{group=\"1\"} 1.5\n"));
        assert!(text.contains("usher_ledger_places{shard=\"1\",state=\"sold\"} 0\n"));
        assert!(text.contains("usher_read_model_complete 1\n"));
        assert!(text.contains("usher_feed_missing_facts{group=\"1\"} 40\n"));
        assert!(text.contains("usher_feed_damaged_segments_total{group=\"1\"} 2\n"));
        assert!(text.contains("usher_disk_shortage 1\n"));
        assert!(text.contains("usher_clock_offset_seconds{peer=\"2\"} -1.5\n"));
        assert!(text.contains("usher_ledger_clock_ahead_seconds{group=\"1\"} 86400"));
        assert!(text.contains("usher_group_stuck{group=\"1\"} 1\n"));
        let expires = "usher_certificate_expires_seconds{file=\"certs/node-1.pem\"} 1900000000\n";
        assert!(text.contains(expires), "{text}");
    }

    #[test]
    fn every_metric_in_dashboards_and_alerts_exists() {
        let text = everything();
        let known: BTreeSet<&str> = text
            .lines()
            .filter(|line| !line.starts_with('#'))
            .filter_map(|line| line.split([' ', '{']).next())
            .collect();
        let deploy = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../deploy");
        for file in ["grafana/usher.json", "prometheus/alerts.yml"] {
            let used = std::fs::read_to_string(deploy.join(file)).expect("it is in deploy/");
            let words = used.split(|at: char| !at.is_ascii_alphanumeric() && at != '_');
            let names: BTreeSet<&str> = words.filter(|word| word.starts_with("usher_")).collect();
            assert!(names.len() > 8, "{file}: {names:?}");
            let exporter = include_str!("../../cli/export/src/metrics.rs");
            let is_of_node = |name: &&str| !exporter.contains(&format!("\"{name}\""));
            for name in names.into_iter().filter(is_of_node) {
                assert!(known.contains(name), "{file}: there is no {name}\n{text}");
            }
        }
    }
}
