//! Report of the verification of stopped nodes: the checked nodes and logs, and the findings.

use std::collections::BTreeMap;
use std::fmt;
use std::path::PathBuf;

use super::stopped_node::StoppedNode;
use crate::verify::report::VerificationReport;

#[derive(Debug)]
pub struct Report {
    pub nodes: Vec<CheckedNode>,
    /// Whether the nodes are a majority of the voters of every group.
    pub are_majority: bool,
    pub verdicts: VerificationReport,
}

/// One node's data directory.
#[derive(Clone, Debug)]
pub struct CheckedNode {
    pub dir: PathBuf,
    pub node: u64,
    pub logs: Vec<CheckedLog>,
    /// Number of changes that were checked.
    pub changes: u64,
    /// Holds that expired.
    pub expired_holds: usize,
    /// The longest time between a hold's deadline and its expiry, in ms of the log's clock.
    pub expiry_delay_ms_max: u64,
}

/// The entries of one group that were judged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CheckedLog {
    pub group: u32,
    /// Index of the last entry in the snapshot; 0 without one. Of the entries up to it only the resulting
    /// state was judged.
    pub snapshot: u64,
    /// Index of the last entry.
    pub last: u64,
    /// Time stamp of the last entry, in ms since the Unix epoch.
    pub last_at_ms: u64,
}

impl CheckedNode {
    pub(super) fn new(node: &StoppedNode) -> Self {
        let logs = node.logs.iter().map(|(&group, log)| CheckedLog {
            group,
            snapshot: log.snapshot,
            last: log.last.index,
            last_at_ms: log.last_at_ms,
        });
        Self {
            dir: node.dir.clone(),
            node: node.node,
            logs: logs.collect(),
            changes: 0,
            expired_holds: 0,
            expiry_delay_ms_max: 0,
        }
    }
}

impl Report {
    /// The report as text.
    pub fn lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for node in &self.nodes {
            lines.push(format!("{} (node {}):", node.dir.display(), node.node));
            for (group, (longest, other)) in self.longest_logs() {
                let log = node.logs.iter().find(|log| log.group == group);
                let mut line = match log {
                    Some(log) => format!("  group {group}: {log}"),
                    None => format!("  group {group}: no entries"),
                };
                let more = longest - log.map_or(0, |log| log.last);
                if more > 0 {
                    line.push_str(&format!("; node {other} has {more} more"));
                }
                lines.push(line);
            }
            lines.push(format!(
                "  {} changes; {} holds expired, at most {} ms after their deadline",
                node.changes, node.expired_holds, node.expiry_delay_ms_max
            ));
        }
        let (seats, orders) = (self.verdicts.seats_sold, self.verdicts.orders_paid);
        lines.push(format!("{seats} seats are sold, {orders} orders are paid"));
        lines.extend(self.verdicts.lines());
        lines.push(
            "Nothing after these entries was judged: a log that was cut off or zeroed looks like one that ends earlier."
                .to_owned(),
        );
        if !self.are_majority {
            lines.push(
                "These nodes are no majority of the voters: the directories of the others can have further entries."
                    .to_owned(),
            );
        }
        lines
    }

    /// For each group, the index of the last entry in any log, and the node that has it.
    fn longest_logs(&self) -> BTreeMap<u32, (u64, u64)> {
        let mut longest: BTreeMap<u32, (u64, u64)> = BTreeMap::new();
        for node in &self.nodes {
            for log in &node.logs {
                let known = longest.entry(log.group).or_default();
                *known = (*known).max((log.last, node.node));
            }
        }
        longest
    }
}

impl fmt::Display for CheckedLog {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let at = i64::try_from(self.last_at_ms).unwrap_or_default();
        let at = jiff::Timestamp::from_millisecond(at).unwrap_or_default();
        match self.snapshot {
            0 => write!(f, "judged up to entry {} of {at:.0}", self.last),
            snapshot => write!(
                f,
                "judged from the snapshot at {snapshot} up to entry {} of {at:.0}",
                self.last
            ),
        }
    }
}
