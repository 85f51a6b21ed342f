//! Audit records that the state no longer has, from the feed of the system group.

use catalogue::AuditRecord;
use catalogue::backend::SYSTEM;
use catalogue::feed::FeedError;
use raft_node::feed::Feed;

/// The next records from number `from` on and before `end`: at most `limit`, and none only if no node has any of them.
///
/// # Errors
/// [`FeedError::Unavailable`]: this node is still fetching the first of them.
pub(crate) async fn read(feed: &Feed, mut from: u64, end: u64, limit: usize) -> Result<Vec<AuditRecord>, FeedError> {
    from = from.max(1);
    while from < end {
        match crate::feed::read(feed, SYSTEM, from, limit).await {
            Err(FeedError::Gone { first }) => from = first,
            lines => {
                let lines = lines?;
                let facts = lines.iter().filter_map(|line| line.audit());
                let records = facts.map(|fact| fact.record.clone());
                return Ok(records.filter(|record| record.number < end).collect());
            }
        }
    }
    Ok(Vec::new())
}
