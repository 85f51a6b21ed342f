//! The changes of an order or a ticket. The index lags, so its lines are completed with the newest facts, or with the
//! catalogue's audit log.

use base::Context;
use base::context::query::query;
use base::read_model::subject_of;
use catalogue::feed::{FeedError, FeedLine};
use ledger::{Change, ShardId, Timestamp};

/// Facts behind the index that a request reads. If the index lags more, these are the newest ones.
const UNINDEXED_FACTS_MAX: u64 = 5_000;
/// Facts that are decoded at once.
const STEP_FACTS: u64 = 1_000;

#[derive(Default)]
pub struct Changes {
    /// Oldest first.
    pub lines: Vec<(Timestamp, Change)>,
    /// False if this node has no read model now, or has facts still to index.
    pub is_complete: bool,
}

/// The changes of some orders and tickets in one shard.
pub async fn changes(context: &Context, shard: ShardId, subjects: Vec<u128>) -> Changes {
    let wanted = subjects.clone();
    let Ok(indexed) = query(context, move |history| history.changes(shard, &wanted)).await else {
        return Changes::default();
    };
    let mut lines = indexed.lines;
    let newest = add_newest(context, shard, indexed.next, &subjects, &mut lines);
    let newest = tokio::time::timeout(context.config.limits.deadline, newest).await;
    lines.sort_by_key(|line| line.number);
    lines.dedup_by_key(|line| line.number);
    let changes = lines.iter().filter_map(|line| Some((line.at, line.change()?.clone())));
    Changes {
        lines: changes.collect(),
        is_complete: !indexed.has_gaps && matches!(newest, Ok(Ok(true))),
    }
}

/// Adds the changes of `subjects` from number `next` on. Returns whether all of those facts were read.
async fn add_newest(
    context: &Context,
    shard: ShardId,
    next: u64,
    subjects: &[u128],
    lines: &mut Vec<FeedLine>,
) -> Result<bool, FeedError> {
    let end = context.backend.feed_range(shard).end;
    let first = next.max(end.saturating_sub(UNINDEXED_FACTS_MAX));
    let is_wanted = |line: &FeedLine| {
        let subject = line.change().and_then(subject_of);
        subject.is_some_and(|subject| subjects.contains(&subject))
    };
    let mut from = first;
    while from < end {
        let limit = STEP_FACTS.min(end - from) as usize;
        let read = context.backend.read_feed(shard, from, limit).await?;
        from = read.last().ok_or(FeedError::Unavailable)?.number + 1;
        lines.extend(read.into_iter().filter(is_wanted));
    }
    Ok(first == next)
}
