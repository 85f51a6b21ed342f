//! The feed of one shard, addressed by the numbers of its changes. [`crate::feed`] reads all shards with one cursor.

use std::ops::Range;

use api_types::history::{FeedQuery, FeedView};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::identity::{Caller, Role};
use base::read_model::parse_limit;
use catalogue::feed::{FeedError, FeedLine};
use ledger::{EventId, ShardId};

use crate::feed::{ReadError, Renderer};

/// Consecutive changes of a shard.
pub struct ShardPage {
    pub shard: ShardId,
    /// The numbers that this node can serve.
    pub kept: Range<u64>,
    /// The number after the last line.
    pub next: u64,
    pub lines: Vec<FeedLine>,
    /// Whether the reader may not learn the codes of imported tickets from their ids.
    hides_imported_ids: bool,
}

impl ShardPage {
    /// At most `limit` changes from number `from` on, or from the oldest kept one if that is later.
    ///
    /// # Errors
    /// `NOT_READY` if this node cannot read the first of them now.
    pub async fn read(context: &Context, shard: ShardId, from: u64, limit: usize) -> Result<Self, Problem> {
        let mut kept = context.backend.feed_range(shard);
        let mut next = from.max(kept.start).min(kept.end);
        let mut lines: Vec<FeedLine> = Vec::new();
        while next < kept.end && lines.len() < limit {
            let left = usize::try_from(kept.end - next).unwrap_or(usize::MAX);
            let count = left.min(limit - lines.len());
            let read = context.backend.read_feed(shard, next, count);
            match tokio::time::timeout(context.config.limits.deadline, read).await {
                Ok(Ok(read)) if !read.is_empty() => {
                    next += read.len() as u64;
                    lines.extend(read);
                }
                _ if !lines.is_empty() => break,
                // They have expired since the range was read.
                Ok(Err(FeedError::Gone { first })) if first > next => {
                    (kept, next) = (first..kept.end.max(first), first);
                }
                _ => return Err(ReadError::Unavailable.into()),
            }
        }
        Ok(Self {
            shard,
            kept,
            next,
            lines,
            hides_imported_ids: false,
        })
    }

    /// With the changes of `only`, or of all events.
    pub async fn view(&self, context: &Context, shards: u16, only: Option<EventId>) -> Result<FeedView, Problem> {
        let (mut renderer, mut facts) = (Renderer::new(context), Vec::new());
        for line in &self.lines {
            if only.is_none() || line.change().map(|change| change.event()) == only {
                facts.extend(if self.hides_imported_ids {
                    renderer.keyed_view(self.shard, line).await?
                } else {
                    renderer.line_view(self.shard, line).await?
                });
            }
        }
        Ok(FeedView {
            shard: self.shard.0,
            shards,
            first: self.kept.start,
            end: self.kept.end,
            rebuilt: self.kept.start > 1,
            next: self.next,
            facts,
        })
    }
}

/// The changes of an event in one shard, for the people who run the event.
pub async fn feed(context: &Context, caller: Caller, event_id: &str, params: FeedQuery) -> Result<FeedView, Problem> {
    let event = parse_event_id(event_id)?;
    let record = context.event(event)?;
    context.require(&caller, Task::Orders, &record)?;
    let exists = context.has_shard(ShardId(params.shard)).await?;
    let shards = context.router()?.count();
    if !exists {
        return Err(Problem::new(Code::QUERY_INVALID, format!("1 to {shards}")).at("shard"));
    }
    let (shard, limit) = (ShardId(params.shard), parse_limit(params.limit)?);
    let from = params.from.unwrap_or(1);
    let mut page = ShardPage::read(context, shard, from, limit).await?;
    let first = page.kept.start;
    // A new reader begins at 1, and so has missed nothing.
    if (2..first).contains(&from) {
        let detail = "this node does not keep these changes; load the present state again, then continue from the member `first`";
        return Err(Problem::new(Code::FEED_GONE, detail).with("first", first));
    }
    page.hides_imported_ids = caller.role == Role::ReadOnly || !context.rights(&caller).may(Task::People, &record);
    page.view(context, shards, Some(event)).await
}
