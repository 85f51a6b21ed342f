//! Names of scheduled backups. They carry all that scheduling and pruning need, so that neither reads thousands of
//! manifests.

use std::fmt;

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use uuid::Uuid;

const TIME_FORMAT: &str = "%Y%m%dT%H%M%SZ";

/// Start time, in whole seconds, and node of a backup. No two backups of a cluster have the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct BackupId {
    pub(super) at: Timestamp,
    pub(super) node: u64,
}

/// Persisted: `CLUSTER_TIME-nNODE_full`, or `CLUSTER_TIME-nNODE_after-TIME-nNODE` with the id of the chain's full
/// backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ScheduledName {
    pub(super) cluster: Uuid,
    pub(super) id: BackupId,
    /// The full backup of its chain.
    pub(super) chain: BackupId,
}

impl BackupId {
    fn parse(text: &str) -> Option<Self> {
        let (at, node) = text.split_once("-n")?;
        let at = DateTime::strptime(TIME_FORMAT, at).ok()?;
        Some(Self {
            at: Offset::UTC.to_timestamp(at).ok()?,
            node: node.parse().ok()?,
        })
    }
}

impl ScheduledName {
    /// `None` for every name that no node writes.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (cluster, rest) = text.split_once('_')?;
        let (id, kind) = rest.split_once('_')?;
        let name = Self {
            cluster: cluster.parse().ok()?,
            id: BackupId::parse(id)?,
            chain: BackupId::parse(kind.strip_prefix("after-").unwrap_or(id))?,
        };
        (name.to_string() == text).then_some(name)
    }

    pub(super) fn is_full(&self) -> bool {
        self.id == self.chain
    }
}

impl fmt::Display for BackupId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-n{}", self.at.strftime(TIME_FORMAT), self.node)
    }
}

impl fmt::Display for ScheduledName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}_{}_", self.cluster, self.id)?;
        if self.is_full() {
            f.write_str("full")
        } else {
            write!(f, "after-{}", self.chain)
        }
    }
}
