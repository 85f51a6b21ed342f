//! Positions in the feeds of all groups.

use std::fmt;

use base::Context;
use ledger::ShardId;
use sha2::{Digest, Sha256};

/// Fingerprint of the cluster that has numbered the facts. A restored cluster gives the same numbers to other facts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClusterMark {
    /// Of the cluster in which the data began. A restore keeps it.
    pub origin: u32,
    /// Of the present cluster.
    pub present: u32,
}

impl ClusterMark {
    pub fn of(context: &Context) -> Self {
        let mark = |cluster: &str| {
            let hash = Sha256::digest(cluster);
            u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]])
        };
        Self {
            origin: mark(&context.config.cluster),
            present: mark(&context.config.present_cluster),
        }
    }

    /// Whether the data began in another cluster.
    pub fn is_restored(self) -> bool {
        self.origin != self.present
    }

    /// The id of a fact. It is the same on every node, and is not used again after a restore.
    pub fn fact_id(self, group: ShardId, number: u64) -> String {
        format!("{self}-{}-{number}", group.0)
    }
}

impl fmt::Display for ClusterMark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:08x}{:08x}", self.origin, self.present)
    }
}

/// The number of the next fact of each group. Written as the cluster's mark and the numbers, separated by `_`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cursor {
    pub cluster: ClusterMark,
    /// By group, beginning with the system group.
    pub next: Vec<u64>,
}

impl Cursor {
    /// Before the oldest fact that this node can serve.
    pub fn oldest(context: &Context) -> Self {
        Self::at(context, |group| context.backend.feed_range(group).start)
    }

    /// Behind the newest fact that this node has applied.
    pub fn newest(context: &Context) -> Self {
        Self::at(context, |group| context.backend.feed_range(group).end)
    }

    pub(super) fn at(context: &Context, next: impl Fn(ShardId) -> u64) -> Self {
        let shards = context.backend.router().map_or(0, |router| router.count());
        Self {
            cluster: ClusterMark::of(context),
            next: (0..=shards).map(ShardId).map(next).collect(),
        }
    }

    /// The next fact of a group. A group that the cursor does not know is read from its beginning.
    pub fn next_of(&self, group: ShardId) -> u64 {
        self.next.get(usize::from(group.0)).copied().unwrap_or(1)
    }

    /// Moves the cursor behind a fact.
    pub fn pass(&mut self, group: ShardId, number: u64) {
        let group = usize::from(group.0);
        if self.next.len() <= group {
            self.next.resize(group + 1, 1);
        }
        self.next[group] = number.saturating_add(1);
    }

    /// Number of the facts that this node has applied after the cursor, of all houses.
    pub fn behind(&self, context: &Context) -> u64 {
        self.distance_to(&Self::newest(context))
    }

    /// Number of the facts between this cursor and a later one.
    pub fn distance_to(&self, later: &Self) -> u64 {
        let ends = (0..=u16::MAX).map(ShardId).zip(&later.next);
        ends.map(|(group, end)| end.saturating_sub(self.next_of(group))).sum()
    }

    pub fn parse(text: &str) -> Option<Self> {
        let (mark, numbers) = text.split_once('_')?;
        let mark = u64::from_str_radix(mark, 16).ok()?;
        let numbers = numbers.split('_').map(|number| number.parse().ok());
        let numbers = numbers.map(|number| number.filter(|number| *number > 0));
        let cursor = Self {
            cluster: ClusterMark {
                origin: (mark >> 32) as u32,
                present: mark as u32,
            },
            next: numbers.collect::<Option<_>>()?,
        };
        // Refuses signs, leading zeros and other spellings.
        (cursor.to_string() == text).then_some(cursor)
    }
}

impl fmt::Display for Cursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.cluster)?;
        self.next.iter().try_for_each(|next| write!(f, "_{next}"))
    }
}
