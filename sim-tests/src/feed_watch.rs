//! Observation of the replicas' feeds, when their nodes start and in a settled cluster. `checker/feeds_agree.rs` judges
//! it.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard};

use ledger::ShardId;
use raft_node::Node;
use raft_node::feed::{Facts, Feed};

/// One replica's feed at one moment.
#[derive(Clone, Debug, Default)]
pub struct ReplicaFeed {
    /// Index of the node, from 0.
    pub node: usize,
    pub group: u16,
    pub applied: AppliedEntries,
    /// Numbers of the facts that it lacks, newest first.
    pub gaps: Vec<Range<u64>>,
    /// How many of them it is still trying to fetch.
    pub missing: u64,
    /// Number of its next fact.
    pub end: u64,
    /// All facts that it could read. Empty at a start.
    pub facts: Vec<Facts>,
}

/// The log entries that a replica's state contains.
#[derive(Clone, Debug, Default)]
pub struct AppliedEntries {
    /// Index of the last one.
    pub last: u64,
    /// Those that it has applied itself, oldest first. The others came in snapshots.
    pub own: Vec<Range<u64>>,
}

impl AppliedEntries {
    fn add(&mut self, index: u64) {
        self.last = index;
        match self.own.last_mut() {
            Some(own) if own.end == index => own.end += 1,
            _ => self.own.push(index..index + 1),
        }
    }

    fn restore(&mut self, index: u64) {
        self.last = index;
        self.own.retain_mut(|own| {
            own.end = own.end.min(index + 1);
            own.start < own.end
        });
    }
}

/// The observations of a run.
#[derive(Clone, Debug, Default)]
pub struct ObservedFeeds {
    pub at_start: Vec<ReplicaFeed>,
    /// All replicas, for each time that the cluster has settled.
    pub settled: Vec<Vec<ReplicaFeed>>,
}

#[derive(Default)]
pub struct FeedWatch(Mutex<Inner>);

#[derive(Default)]
struct Inner {
    /// By node and group.
    applied: BTreeMap<(usize, u32), AppliedEntries>,
    observed: ObservedFeeds,
}

impl FeedWatch {
    /// A replica has applied an entry.
    pub fn applied(&self, node: usize, group: u32, index: u64) {
        self.lock().applied.entry((node, group)).or_default().add(index);
    }

    /// A replica continues from a snapshot, or starts empty.
    pub fn restored(&self, node: usize, group: u32, index: u64) {
        self.lock().applied.entry((node, group)).or_default().restore(index);
    }

    /// Records the gaps of a node that has just started, before its peers can fill them.
    pub fn started(&self, number: usize, node: &Node) {
        let feeds = self.look(number, node);
        let feeds = feeds.into_iter().map(|(replica, _)| replica);
        self.lock().observed.at_start.extend(feeds);
    }

    /// Reads and records the whole feeds of all members of a settled cluster.
    pub async fn settled(&self, members: &[(usize, Arc<Node>)]) {
        let feeds = members.iter().flat_map(|(number, node)| self.look(*number, node));
        let feeds: Vec<_> = feeds.collect();
        let mut replicas = Vec::new();
        for (mut replica, feed) in feeds {
            replica.facts = read_all(&feed, &replica).await;
            replicas.push(replica);
        }
        self.lock().observed.settled.push(replicas);
    }

    pub fn observed(&self) -> ObservedFeeds {
        self.lock().observed.clone()
    }

    fn look(&self, number: usize, node: &Node) -> Vec<(ReplicaFeed, Feed)> {
        let inner = self.lock();
        let replica = |(group, feed): (ShardId, Feed)| {
            let applied = inner.applied.get(&(number, group.0.into()));
            let status = feed.status();
            let replica = ReplicaFeed {
                node: number,
                group: group.0,
                applied: applied.cloned().unwrap_or_default(),
                gaps: feed.gaps(),
                missing: status.missing,
                end: status.end,
                facts: Vec::new(),
            };
            (replica, feed)
        };
        feeds(node).map(replica).collect()
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.0.lock().expect("no holder of the lock panics")
    }
}

/// Whether no replica has anything left to fetch. One that has given up facts which another has asks for them again
/// later.
pub fn are_complete(members: &[(usize, Arc<Node>)]) -> bool {
    let mut gaps = BTreeMap::new();
    let mut all = members.iter().flat_map(|(_, node)| feeds(node));
    all.all(|(group, feed)| {
        feed.status().missing == 0 && *gaps.entry(group).or_insert_with(|| feed.gaps()) == feed.gaps()
    })
}

fn feeds(node: &Node) -> impl Iterator<Item = (ShardId, Feed)> {
    let groups = node.groups().into_iter();
    groups.filter_map(|group| Some((ShardId(group as u16), node.feed(group)?)))
}

/// The facts outside the replica's gaps, up to the first that cannot be read.
async fn read_all(feed: &Feed, replica: &ReplicaFeed) -> Vec<Facts> {
    let (mut all, mut next) = (Vec::new(), 1);
    while next < replica.end {
        if let Some(gap) = replica.gaps.iter().find(|gap| gap.contains(&next)) {
            next = gap.end;
            continue;
        }
        // The checker reports what is absent.
        let read = feed.read(next, (replica.end - next) as usize).await;
        let entries = read.unwrap_or_default();
        match entries.last() {
            Some(last) => next = last.end(),
            None => break,
        }
        all.extend(entries);
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replica_owns_what_it_has_applied_up_to_the_snapshot_from_which_it_starts() {
        let mut applied = AppliedEntries::default();
        (1..=4).for_each(|index| applied.add(index));
        applied.restore(9);
        (10..=14).for_each(|index| applied.add(index));
        applied.restore(11);
        assert_eq!((applied.last, applied.own), (11, vec![1..5, 10..12]));
    }
}
