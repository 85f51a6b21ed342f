//! P12: every replica's feed equals, fact for fact, what the replay of the committed log yields.
//!
//! A replica never lacks the facts of an entry that it has applied itself, not even right after a power failure. It
//! fetches the others. So a feed begins later only behind a fact that no member has applied: all that did were
//! replaced.
//!
//! Mechanism: segments are synced before a snapshot, and gaps are fetched (ADR 0091).

use catalogue::feed::{FeedLine, decode_facts};
use ledger::{ShardId, Timestamp};

use super::RunRecord;
use crate::feed_watch::ReplicaFeed;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let name = |replica: &ReplicaFeed| format!("group {} on node {}", replica.group, replica.node + 1);
    let mut wrong = Vec::new();
    for replica in &record.feeds.at_start {
        let found = lost_own_fact(replica, record.facts_of(ShardId(replica.group)));
        wrong.extend(found.map(|found| format!("{} at its start: {found}", name(replica))));
    }
    for replicas in &record.feeds.settled {
        for replica in replicas {
            let expected = record.facts_of(ShardId(replica.group));
            let found = lost_own_fact(replica, expected)
                .or_else(|| unfetched_fact(replica, replicas))
                .or_else(|| difference(replica, expected));
            wrong.extend(found.map(|found| format!("{}: {found}", name(replica))));
        }
    }
    wrong
}

fn lacks(replica: &ReplicaFeed, number: u64) -> bool {
    replica.gaps.iter().any(|gap| gap.contains(&number))
}

fn lost_own_fact(replica: &ReplicaFeed, expected: &[FeedLine]) -> Option<String> {
    let is_own = |line: &FeedLine| replica.applied.own.iter().any(|own| own.contains(&line.index));
    let lost = expected
        .iter()
        .find(|line| lacks(replica, line.number) && is_own(line))?;
    let (number, index) = (lost.number, lost.index);
    Some(format!(
        "it lacks fact {number}, although it has applied entry {index} itself"
    ))
}

/// Gaps are filled from the newest fact backwards, and facts before a lost one are not fetched.
fn unfetched_fact(replica: &ReplicaFeed, all: &[ReplicaFeed]) -> Option<String> {
    let number = replica.gaps.first()?.end - 1;
    let mut peers = all.iter().filter(|peer| peer.group == replica.group);
    match peers.find(|peer| number < peer.end && !lacks(peer, number)) {
        Some(peer) => Some(format!("it has not fetched fact {number} from node {}", peer.node + 1)),
        None => (replica.missing > 0).then(|| format!("it waits for fact {number}, which no member has")),
    }
}

fn difference(replica: &ReplicaFeed, expected: &[FeedLine]) -> Option<String> {
    let applied = replica.applied.last;
    let expected = &expected[..expected.partition_point(|line| line.index <= applied)];
    let (end, count) = (replica.end, expected.len() as u64);
    if end != count + 1 {
        return Some(format!(
            "its next fact is {end}, and the log has {count} up to entry {applied}"
        ));
    }
    let mut expected = expected.iter().filter(|line| !lacks(replica, line.number));
    for entry in &replica.facts {
        let facts = match decode_facts(ShardId(replica.group), &entry.bytes) {
            Ok(facts) if facts.len() == entry.count as usize => facts,
            other => return Some(format!("the facts of entry {} are {other:?}", entry.index)),
        };
        for (number, fact) in (entry.first..).zip(facts) {
            let line = FeedLine {
                number,
                index: entry.index,
                at: Timestamp(entry.at_ms),
                fact,
            };
            let logged = expected.next();
            if logged != Some(&line) {
                return Some(format!("it has {line:?}, and the log {logged:?}"));
            }
        }
    }
    expected
        .next()
        .map(|line| format!("fact {} cannot be read", line.number))
}

#[cfg(test)]
mod tests {
    use ledger::Change;
    use raft_node::feed::Facts;

    use super::*;
    use crate::checker::example::{order, with_opened_orders};
    use crate::feed_watch::AppliedEntries;

    fn opened(number: u64) -> Vec<Change> {
        let order = order(1, number.into());
        vec![Change::OrderOpened { order }]
    }

    /// Entries 1 to 3 have one fact each. The replica has applied them from `first` on, and has their facts.
    fn replica(first: u64) -> ReplicaFeed {
        let facts = |number| Facts {
            first: number,
            count: 1,
            index: number,
            at_ms: 10,
            bytes: proto::facts::encode(&opened(number)),
        };
        ReplicaFeed {
            group: 1,
            applied: AppliedEntries {
                last: 3,
                own: std::iter::once(first..4).collect(),
            },
            gaps: (first > 1).then_some(1..first).into_iter().collect(),
            end: 4,
            facts: (first..4).map(facts).collect(),
            ..ReplicaFeed::default()
        }
    }

    fn found(at_start: Vec<ReplicaFeed>, settled: Vec<ReplicaFeed>) -> usize {
        let mut record = with_opened_orders(3);
        (record.feeds.at_start, record.feeds.settled) = (at_start, vec![settled]);
        check(&record).len()
    }

    #[test]
    fn a_replica_has_exactly_the_facts_of_the_log() {
        let changed = |change: fn(&mut ReplicaFeed)| {
            let mut changed = replica(1);
            change(&mut changed);
            found(Vec::new(), vec![replica(1), changed])
        };
        assert_eq!(changed(|_| {}), 0);
        assert_eq!(changed(|replica| replica.end = 3), 1);
        assert_eq!(changed(|replica| replica.facts.truncate(2)), 1);
        assert_eq!(changed(|replica| replica.facts[1].at_ms = 11), 1);
        assert_eq!(
            changed(|replica| replica.facts[1].bytes = proto::facts::encode(&opened(9))),
            1
        );
    }

    #[test]
    fn only_facts_that_no_member_has_applied_may_be_lost() {
        assert_eq!(found(vec![replica(3)], vec![replica(2), replica(2)]), 0);
        assert_eq!(found(Vec::new(), vec![replica(2), replica(3)]), 1, "not fetched");
        let (mut forgetful, mut waiting) = (replica(2), replica(2));
        (forgetful.applied, waiting.missing) = (replica(1).applied, 1);
        assert_eq!(found(vec![forgetful.clone()], vec![replica(1)]), 1, "fetched later");
        assert_eq!(found(Vec::new(), vec![forgetful]), 1, "lost everywhere");
        assert_eq!(found(Vec::new(), vec![waiting]), 1, "never given up");
    }
}
