//! The errors of the public API, one enum per operation.
//!
//! "Outcome unknown" has a variant of its own and is never reported as a failure: only the caller can repeat
//! a command safely, because it chose the ids in it.

use crate::config::ConfigError;
use crate::machine::RestoreError;
use crate::storage::StorageError;
use crate::watch;

/// Why a node did not start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    #[error("configuration: {0}")]
    Config(#[from] ConfigError),
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// The state machines passed to the node are not those of the configured groups.
    #[error("group {group} has no state machine, or a state machine has no group")]
    Machines { group: u32 },
    #[error("group {group}: {source}")]
    Restore { group: u32, source: RestoreError },
    /// openraft refused the configuration or the stored state.
    #[error("group {group}: {reason}")]
    Group { group: u32, reason: String },
    #[error("cannot listen on {address}: {source}")]
    Listen {
        address: std::net::SocketAddr,
        source: std::io::Error,
    },
}

impl StartError {
    /// Whether the stored data is this node's own and is damaged, so that the node has to be replaced.
    #[must_use]
    pub fn is_damage(&self) -> bool {
        let is_misplaced = matches!(
            self,
            Self::Storage(
                StorageError::ForeignDirectory { .. }
                    | StorageError::NewerCluster { .. }
                    | StorageError::UnsupportedVersion { .. }
            )
        );
        self.refuses_data() && !is_misplaced
    }

    /// Whether the stored data cannot be trusted or read by this release, so that a restart does not help.
    #[must_use]
    pub fn refuses_data(&self) -> bool {
        match self {
            Self::Storage(error) => matches!(
                error,
                StorageError::Damaged { .. }
                    | StorageError::ForeignDirectory { .. }
                    | StorageError::MissingEntries { .. }
                    | StorageError::MissingLog { .. }
                    | StorageError::MissingSegment { .. }
                    | StorageError::MissingSnapshot { .. }
                    | StorageError::NewerCluster { .. }
                    | StorageError::UnsupportedVersion { .. }
            ),
            Self::Restore { .. } => true,
            // openraft found that the log and the snapshot contradict each other.
            Self::Group { reason, .. } => reason.contains("is corrupted"),
            _ => false,
        }
    }
}

/// Why a running node has not opened replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OpenError {
    /// The replica is open, or was closed a moment ago and its files are still in use.
    #[error("the replica of group {group} is in use")]
    InUse { group: u32 },
    /// The node is stopping, or has failed because the replica's data cannot be trusted.
    #[error("stopped")]
    Stopped,
}

/// Why a running node cannot go on; its process should exit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// `None` when the whole node is affected.
    pub group: Option<u32>,
    pub reason: String,
    /// Part of the node makes no progress, so that an orderly shutdown might never end.
    pub stuck: bool,
    /// See [`StartError::refuses_data`]. A running node opens the replicas of added and moved shards.
    pub refuses_data: bool,
}

impl Failure {
    pub(crate) fn new(group: Option<u32>, reason: String) -> Self {
        Self {
            group,
            reason,
            stuck: false,
            refuses_data: false,
        }
    }

    pub(crate) fn report(self, failed: &watch::Sender<Option<Self>>) {
        tracing::error!(group = self.group, reason = self.reason, "this node should exit");
        failed.publish(Some(self));
    }
}

/// Why a command has no outcome.
///
/// After every variant but [`ProposeError::OutcomeUnknown`] the command is certainly *not applied* and never
/// will be.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// Not applied: no leader was found before the deadline.
    #[error("no leader")]
    NoLeader,
    /// Not applied: the queue of the leader, or of the link to it, is full.
    #[error("overloaded")]
    Overloaded,
    /// Not applied: the deadline passed while the command was queued.
    #[error("expired before it was proposed")]
    Expired,
    /// The command may have been applied, or may still be: the deadline passed, the connection to the leader
    /// broke, or the leadership changed after it was proposed. Repeat the command with the same ids to learn
    /// its outcome.
    #[error("outcome unknown")]
    OutcomeUnknown,
    /// Not applied: the command exceeds [`crate::NodeConfig::command_bytes_max`].
    #[error("command of {bytes} bytes; at most {max}")]
    TooLarge {
        /// 0 when another node refused the command.
        bytes: usize,
        max: usize,
    },
    /// Not applied: this node has no replica of the group, or is stopping.
    #[error("stopped")]
    Stopped,
    /// Not applied: the leader's disk is almost full, and no other voter can lead.
    #[error("the disk is full")]
    DiskFull,
    /// Not applied: this node's replica has halted at an entry that made its state machine panic.
    #[error("the group has halted")]
    Halted,
}

/// Why a linearizable read was not possible. A read can always be repeated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    /// No leader confirmed its leadership with a quorum before the deadline.
    #[error("no leader")]
    NoLeader,
    /// This replica did not apply the required entries before the deadline.
    #[error("this replica lags behind")]
    Lagging,
    /// This node has no replica of the group, or is stopping.
    #[error("stopped")]
    Stopped,
    /// This node's replica has halted, and others may have gone on.
    #[error("the group has halted")]
    Halted,
}

/// Why a cluster was not initialized.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InitializeError {
    /// Every group has voters already. Nothing was changed.
    #[error("already initialized")]
    AlreadyInitialized,
    /// Half of the configured members or more did not answer. No group was created.
    #[error("nodes {nodes:?} do not answer: start a majority of `peers`, better all of them, then try again")]
    MembersUnreachable { nodes: Vec<u64> },
    /// This node is empty, and its cluster has data. No group was created.
    #[error(
        "this node's data directory is empty, but its cluster exists already. Initializing it again would lose that cluster's \
         data. Check that this node's disk is mounted, and run `usher cluster status` at a node that has data"
    )]
    ClusterExists,
    /// Other groups may have been initialized. Repeating the call completes the initialization.
    #[error("group {group}: {reason}")]
    Group { group: u32, reason: String },
}

/// Why a membership change or a leadership transfer has no result.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AdminError {
    /// Nothing was changed: no leader was found before the deadline.
    #[error("no leader")]
    NoLeader,
    /// The leader did not start the change, or its replica has stopped. Holds the reason.
    #[error("{0}")]
    Refused(String),
    /// The change may have happened, or may still happen. Read the group's description before deciding what
    /// to do.
    #[error("outcome unknown")]
    OutcomeUnknown,
    /// Nothing was changed: this node has no replica of the group, or is stopping.
    #[error("stopped")]
    Stopped,
}
