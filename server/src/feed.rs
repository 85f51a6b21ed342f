//! Decoding of a group's feed into the facts that the application reads.

use catalogue::feed::{FeedError, FeedLine, decode_facts};
use ledger::{ShardId, Timestamp};
use raft_node::feed::{self, Feed};

/// Implements [`Backend::read_feed`](catalogue::backend::Backend::read_feed).
pub async fn read(feed: &Feed, group: ShardId, from: u64, limit: usize) -> Result<Vec<FeedLine>, FeedError> {
    let entries = feed.read(from, limit).await.map_err(|error| match error {
        feed::FeedError::Gone { first } => FeedError::Gone { first },
        feed::FeedError::Unavailable => FeedError::Unavailable,
    })?;
    let mut lines = Vec::new();
    for entry in entries {
        let facts = match decode_facts(group, &entry.bytes) {
            Ok(facts) if facts.len() == entry.count as usize => facts,
            decoded => {
                let (error, index) = (decoded.err(), entry.index);
                tracing::error!(%group, index, ?error, "this release cannot decode facts of the feed");
                return Err(FeedError::Unavailable);
            }
        };
        let numbered = (entry.first..).zip(facts);
        let wanted = numbered.filter(|(number, _)| *number >= from);
        lines.extend(wanted.map(|(number, fact)| FeedLine {
            number,
            index: entry.index,
            at: Timestamp(entry.at_ms),
            fact,
        }));
    }
    lines.truncate(limit);
    Ok(lines)
}
