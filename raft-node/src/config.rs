//! The settings of a node. An invalid value is refused at start, with the name of its field.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;

use openraft::{Config, SnapshotPolicy, StepDownPolicy};

use crate::entry_observer::EntryObserver;
use crate::link_faults::LinkFaults;
use crate::platform::tls::Tls;

/// Settings of one node.
#[derive(Clone)]
pub struct NodeConfig {
    /// Drawn at random when the cluster is created. Frames, logs and snapshots of another cluster are
    /// refused.
    pub cluster_id: u128,
    /// Never 0, and never given to another node again.
    pub node_id: u64,
    /// Address for the connections of peers.
    pub listen: SocketAddr,
    /// The members, including this node, each with the `host:port` at which the others reach it.
    pub peers: BTreeMap<u64, String>,
    /// The groups of which this node has a replica for as long as it runs. It can open others.
    pub groups: Vec<u32>,
    /// Whether this node has a replica of every group. Only then does it tell a node with an empty disk that it has no
    /// vote. Default true.
    pub has_all_groups: bool,
    /// Whether the application obtains an unused id when this node is empty and its cluster exists (see
    /// [`crate::Client::entrance`]). Otherwise the node ends if its id votes. Default false.
    pub claims_id: bool,
    /// Interval of a leader's heartbeats, in ms. Default 250: two of them may be lost without an election,
    /// and idle groups cost little.
    pub heartbeat_ms: u64,
    /// Shortest election timeout, in ms. Default 1,000: far above a slow fsync.
    pub election_min_ms: u64,
    /// Longest election timeout, in ms. Default 2,000: the wider the range, the rarer a split vote.
    pub election_max_ms: u64,
    /// Number of entries between two snapshots. Default 20,000: it limits the replay after a restart. A large
    /// snapshot is kept until the log has outgrown it, but at most five times as long.
    pub snapshot_every_entries: u64,
    /// Entries kept in the log after a snapshot, so that a replica that was down briefly needs no snapshot.
    /// Default 5,000; at most `snapshot_every_entries`.
    pub keep_log_entries: u64,
    /// Payload bytes of a group's log, which is in memory, above which a snapshot is built and the log is purged
    /// to a quarter. Default 64 MiB. With a smaller snapshot, the limit is the snapshot's size, or 16 MiB.
    pub log_bytes_max: u64,
    /// Time without progress after which the transfer of a snapshot fails. Default 60,000.
    pub snapshot_timeout_ms: u64,
    /// Time after which an unanswered append is sent again. Default 2,000: above the slowest fsync of a disk
    /// that works.
    pub append_timeout_ms: u64,
    /// Commands in one group's queue; further ones are refused as `Overloaded`. Default 8,192.
    pub queue_commands_max: usize,
    /// Bytes of the commands in one group's queue. Default 16 MiB.
    pub queue_bytes_max: usize,
    /// Commands in one log entry. Default 1,024.
    pub batch_commands_max: usize,
    /// Bytes of the commands in one log entry. Default 1 MiB; a single command may reach `command_bytes_max`.
    pub batch_bytes_max: usize,
    /// Bytes of one command; larger ones are refused as `TooLarge`. Default 1 MiB.
    pub command_bytes_max: usize,
    /// Largest number of expected commands for all of which a leader delays an entry by a moment; 1 disables the
    /// delay. Default 24: waiting for all of a larger crowd would leave cores idle.
    pub batch_window_commands_max: usize,
    /// Entries that a leader may have in flight on a slow network. Default 8.
    pub proposals_in_flight: usize,
    /// Shortest time between two entries that overlap. One entry is in flight while commits can be faster than
    /// twice this. Default 4, which is more than a round trip between zones; with 0, entries overlap on any network.
    pub proposal_spacing_ms: u64,
    /// Frames queued for one peer; further ones are refused. Default 8,192.
    pub link_frames_max: usize,
    /// Entries in one append. Default 64; large appends are also split by bytes.
    pub append_entries_max: u64,
    /// The newest version of the state machines' commands that this program supports. It is reported to other
    /// nodes, and compared with the version that the data directory requires. Default 1.
    pub supports: u32,
    /// The program's release, reported to other nodes. Default empty.
    pub release: String,
    /// Disk space that should stay free, but at most 2 % of the disk. With less, the node transfers its
    /// leaderships and refuses new demand; with less than a quarter of it, it proposes no clients' commands.
    /// Default 512 MiB: several snapshots of a large sale.
    pub keep_free_bytes: u64,
    /// Offset of a peer's clock from which on a warning is logged. Default 500; holds last minutes.
    pub clock_offset_warn_ms: u64,
    /// A node whose clock differs by more than this from those of most voters is wrong: it goes by their
    /// time, and transfers its leaderships. Default 5,000; with 0, every node trusts its own clock.
    pub clock_offset_max_ms: u64,
    /// Time without progress after which a group that has work is reported as stuck. If only this process can
    /// be the cause, the node ends after four times as long. Default 30,000; 0 disables the watchdog.
    pub stuck_after_ms: u64,
    /// Time between two comparisons of a group's replicas. It is longer while hashing would take more than 1 % of the
    /// time. Default 300,000; 0 disables periodic checks.
    pub check_every_ms: u64,
    /// Size and retention of the groups' feeds.
    pub feed: crate::feed::FeedOptions,
    /// Certificates for mutual TLS between nodes. Default none: the node then trusts every process whose
    /// connection it accepts.
    pub tls: Option<Arc<Tls>>,
    /// Without `tls`, accepts only processes of this machine that run as this one's user or as root. Default false.
    pub admits_only_own_user: bool,
    /// Faults of the links to other nodes, for tests.
    pub faults: Option<Arc<dyn LinkFaults>>,
    /// Receives the entries that this node proposes and applies, for tests.
    pub entry_observer: Option<Arc<dyn EntryObserver>>,
}

/// An invalid setting.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {reason}")]
pub struct ConfigError {
    pub field: &'static str,
    pub reason: String,
}

impl NodeConfig {
    /// Settings with the defaults for everything else.
    #[must_use]
    pub fn new(
        cluster_id: u128,
        node_id: u64,
        listen: SocketAddr,
        peers: BTreeMap<u64, String>,
        groups: Vec<u32>,
    ) -> Self {
        Self {
            cluster_id,
            node_id,
            listen,
            peers,
            groups,
            has_all_groups: true,
            claims_id: false,
            heartbeat_ms: 250,
            election_min_ms: 1_000,
            election_max_ms: 2_000,
            snapshot_every_entries: 20_000,
            keep_log_entries: 5_000,
            log_bytes_max: 64 << 20,
            snapshot_timeout_ms: 60_000,
            append_timeout_ms: 2_000,
            queue_commands_max: 8_192,
            queue_bytes_max: 16 << 20,
            batch_commands_max: 1_024,
            batch_bytes_max: 1 << 20,
            command_bytes_max: 1 << 20,
            batch_window_commands_max: 24,
            proposals_in_flight: 8,
            proposal_spacing_ms: 4,
            link_frames_max: 8_192,
            append_entries_max: 64,
            supports: 1,
            release: String::new(),
            keep_free_bytes: 512 << 20,
            clock_offset_warn_ms: 500,
            clock_offset_max_ms: 5_000,
            stuck_after_ms: 30_000,
            check_every_ms: 300_000,
            feed: crate::feed::FeedOptions::default(),
            tls: None,
            admits_only_own_user: false,
            faults: None,
            entry_observer: None,
        }
    }

    /// Checks all fields and their combinations.
    ///
    /// # Errors
    /// Names the first invalid field.
    pub fn validate(&self) -> Result<(), ConfigError> {
        let positive: [(&'static str, u64); 15] = [
            ("node_id", self.node_id),
            ("heartbeat_ms", self.heartbeat_ms),
            ("election_min_ms", self.election_min_ms),
            ("snapshot_every_entries", self.snapshot_every_entries),
            ("log_bytes_max", self.log_bytes_max),
            ("snapshot_timeout_ms", self.snapshot_timeout_ms),
            ("append_timeout_ms", self.append_timeout_ms),
            ("queue_commands_max", self.queue_commands_max as u64),
            ("queue_bytes_max", self.queue_bytes_max as u64),
            ("batch_commands_max", self.batch_commands_max as u64),
            ("batch_bytes_max", self.batch_bytes_max as u64),
            ("batch_window_commands_max", self.batch_window_commands_max as u64),
            ("proposals_in_flight", self.proposals_in_flight as u64),
            ("link_frames_max", self.link_frames_max as u64),
            ("append_entries_max", self.append_entries_max),
        ];
        for (field, value) in positive {
            require(value > 0, field, || "must not be 0".into())?;
        }
        require(self.peers.contains_key(&self.node_id), "peers", || {
            format!("does not name this node, {}", self.node_id)
        })?;
        require(!self.peers.contains_key(&0), "peers", || "0 is not a node id".into())?;
        for (node, address) in &self.peers {
            let usable = address
                .rsplit_once(':')
                .is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok());
            require(usable, "peers", || format!("node {node}: `{address}` is not host:port"))?;
        }
        require(!self.groups.is_empty(), "groups", || "is empty".into())?;
        let mut groups = self.groups.clone();
        groups.sort_unstable();
        groups.dedup();
        require(groups.len() == self.groups.len(), "groups", || {
            "names a group twice".into()
        })?;
        require(self.election_min_ms >= 2 * self.heartbeat_ms, "election_min_ms", || {
            "must be at least twice heartbeat_ms".into()
        })?;
        require(self.election_max_ms > self.election_min_ms, "election_max_ms", || {
            "must be greater than election_min_ms".into()
        })?;
        require(
            self.keep_log_entries <= self.snapshot_every_entries,
            "keep_log_entries",
            || "must not be greater than snapshot_every_entries".into(),
        )?;
        require(
            (1..=MESSAGE_BYTES_MAX / 2).contains(&self.command_bytes_max),
            "command_bytes_max",
            || format!("must be between 1 and {}", MESSAGE_BYTES_MAX / 2),
        )?;
        require(self.batch_bytes_max <= MESSAGE_BYTES_MAX / 2, "batch_bytes_max", || {
            format!("must be at most {}", MESSAGE_BYTES_MAX / 2)
        })?;
        require(
            self.queue_bytes_max >= self.command_bytes_max,
            "queue_bytes_max",
            || "must be at least command_bytes_max".into(),
        )
    }

    /// The configuration of openraft. Nothing that matters is left to its defaults.
    pub(crate) fn raft(&self) -> Config {
        Config {
            cluster_name: format!("{:032x}", self.cluster_id),
            heartbeat_interval: self.heartbeat_ms,
            election_timeout_min: self.election_min_ms,
            election_timeout_max: self.election_max_ms,
            // Heartbeats are small, and the link sends them together. Suppressing them would save little.
            heartbeat_min_interval: Some(0),
            // openraft only passes it to the network, which limits the time without progress instead.
            install_snapshot_timeout: self.snapshot_timeout_ms,
            max_payload_entries: self.append_entries_max,
            max_append_entries: Some(4_096),
            // The lag at which a new learner counts as caught up, for callers that wait for it.
            replication_lag_threshold: self.snapshot_every_entries + self.keep_log_entries + 1_000,
            // See `log_limit`.
            snapshot_policy: SnapshotPolicy::Never,
            max_in_snapshot_log_to_keep: self.keep_log_entries,
            purge_batch_size: 1,
            api_channel_size: Some(4_096),
            api_batch_capacity: Some(256),
            api_batch_linger_ms: Some(0),
            notification_channel_size: Some(4_096),
            state_machine_channel_size: Some(1_024),
            removed_leader_step_down: StepDownPolicy::After(self.heartbeat_ms),
            // Without it, voters cannot elect a leader while the old one still reaches some of them, but no
            // quorum (see openraft #2080). The lease is election_timeout_max.
            quorum_loss_probe_interval: Some(3 * self.election_max_ms),
            enable_pre_vote: Some(true),
            backoff: Some("50ms 100ms 200ms ..1000ms".into()),
            // A restarted leader would start an election without a pre-vote, and depose its successor.
            enable_leader_restore: Some(false),
            allow_log_reversion: Some(false),
            ..Config::default()
        }
    }
}

/// Size limit of a message between nodes. Both ends refuse larger ones.
pub const MESSAGE_BYTES_MAX: usize = 16 << 20;

fn require(holds: bool, field: &'static str, reason: impl FnOnce() -> String) -> Result<(), ConfigError> {
    if holds {
        return Ok(());
    }
    Err(ConfigError {
        field,
        reason: reason(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn valid() -> NodeConfig {
        let peers = BTreeMap::from([(1, "127.0.0.1:1".to_owned())]);
        let listen = "127.0.0.1:1".parse().unwrap();
        NodeConfig::new(7, 1, listen, peers, vec![0, 1])
    }

    #[test]
    fn the_defaults_are_valid_also_for_openraft() {
        valid().validate().unwrap();
        valid().raft().validate().unwrap();
    }

    #[test]
    fn an_invalid_value_is_refused_with_the_name_of_its_field() {
        type Change = fn(&mut NodeConfig);
        let cases: [(&str, Change); 9] = [
            ("node_id", |c| c.node_id = 0),
            ("peers", |c| c.node_id = 9),
            ("peers", |c| {
                c.peers.insert(2, "nowhere".into());
            }),
            ("groups", |c| c.groups.clear()),
            ("groups", |c| c.groups.push(1)),
            ("election_min_ms", |c| c.election_min_ms = 499),
            ("election_max_ms", |c| c.election_max_ms = 1_000),
            ("keep_log_entries", |c| c.keep_log_entries = 20_001),
            ("command_bytes_max", |c| c.command_bytes_max = 0),
        ];
        for (field, change) in cases {
            let mut config = valid();
            change(&mut config);
            assert_eq!(config.validate().unwrap_err().field, field);
        }
        let mut at_the_limit = valid();
        at_the_limit.election_min_ms = 500;
        at_the_limit.keep_log_entries = 20_000;
        at_the_limit.validate().unwrap();
    }
}
