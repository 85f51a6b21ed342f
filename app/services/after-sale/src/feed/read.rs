//! Reading the feeds of all groups from a cursor on. Facts of one group keep their order, and groups are merged by
//! time.

use std::collections::{BTreeSet, VecDeque};

use base::Context;
use base::archive::AnyEvent;
use catalogue::backend::SYSTEM;
use catalogue::feed::{FeedError, FeedLine};
use ledger::{Change, EventId, ShardId};

use super::cursor::{ClusterMark, Cursor};

/// Facts that are read from one group at a time.
const CHUNK_FACTS: usize = 500;

#[derive(Clone, Copy, Debug)]
pub struct ReadLimits {
    /// Wanted facts.
    pub facts: usize,
    /// All facts, wanted or not. It bounds the work of a call.
    pub scanned: usize,
}

#[derive(Clone, Debug)]
pub struct Batch {
    /// The wanted facts, each with its group.
    pub lines: Vec<(ShardId, FeedLine)>,
    /// Behind all facts that were scanned.
    pub cursor: Cursor,
    /// Whether this node has applied further facts, wanted or not.
    pub has_more: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    #[error("the cursor belongs to another cluster")]
    Foreign,
    #[error("the cursor lies behind the end of the feed")]
    Ahead,
    /// `resume` is where the feed of the restored cluster begins.
    #[error("the cluster was restored from a backup after the cursor was issued")]
    Rewound { resume: Cursor },
    /// `resume` skips the facts that are gone.
    #[error("facts after the cursor are no longer kept")]
    Gone { resume: Cursor },
    /// Another node may answer.
    #[error("this node cannot read the feed now")]
    Unavailable,
}

/// The part of one group's feed that remains to be scanned.
struct Source {
    group: ShardId,
    /// Where its feed ended when the call began.
    end: u64,
    lines: VecDeque<FeedLine>,
    is_unavailable: bool,
}

/// The facts after `from` that `is_wanted` accepts. A group that this node cannot read now does not delay the others.
///
/// The local catalogue has the event of every fact that `is_wanted` sees, unless the event was deleted.
pub async fn read(
    context: &Context,
    from: &Cursor,
    limits: ReadLimits,
    mut is_wanted: impl FnMut(ShardId, &FeedLine) -> bool + Send,
) -> Result<Batch, ReadError> {
    let ends = check(context, from).await?;
    let mut cursor = Cursor::at(context, |group| from.next_of(group));
    let source = |(group, end)| Source {
        group: ShardId(group),
        end,
        lines: VecDeque::new(),
        is_unavailable: false,
    };
    let mut sources: Vec<Source> = (0..=u16::MAX).zip(ends.next).map(source).collect();
    let (mut lines, mut scanned) = (Vec::new(), 0);
    let mut has_caught_up = None;
    while lines.len() < limits.facts && scanned < limits.scanned {
        sources.retain(|source| cursor.next_of(source.group) < source.end);
        for source in &mut sources {
            if source.lines.is_empty() && !source.is_unavailable {
                source.refill(context, from, &cursor).await?;
                source.wait_for_catalogue(context, &mut has_caught_up).await?;
            }
        }
        let fronts = sources.iter_mut();
        let fronts = fronts.filter_map(|source| Some((source.lines.front()?.at, source)));
        let oldest = fronts.min_by_key(|(at, _)| *at);
        let oldest = oldest.and_then(|(_, source)| Some((source.group, source.lines.pop_front()?)));
        let Some((group, line)) = oldest else {
            break;
        };
        cursor.pass(group, line.number);
        scanned += 1;
        if is_wanted(group, &line) {
            lines.push((group, line));
        }
    }
    probes::planted!(CursorPassesReadAhead => for source in &sources {
        source.lines.iter().for_each(|line| cursor.pass(source.group, line.number));
    });
    let is_left = |source: &Source| cursor.next_of(source.group) < source.end;
    let has_more = sources.iter().any(is_left);
    if has_more && scanned == 0 {
        return Err(ReadError::Unavailable);
    }
    Ok(Batch {
        lines,
        cursor,
        has_more,
    })
}

/// # Errors
/// The cursor is from another cluster, or from before a restore.
pub fn check_cluster(context: &Context, cursor: &Cursor) -> Result<(), ReadError> {
    let own = ClusterMark::of(context);
    if cursor.cluster.origin != own.origin {
        return Err(ReadError::Foreign);
    }
    if cursor.cluster != own {
        let resume = Cursor::oldest(context);
        return Err(ReadError::Rewound { resume });
    }
    Ok(())
}

/// Checks that the cursor is a position in this cluster's feed, and returns the end of the feed.
async fn check(context: &Context, cursor: &Cursor) -> Result<Cursor, ReadError> {
    context.backend.router().ok_or(ReadError::Unavailable)?;
    check_cluster(context, cursor)?;
    let last = u16::try_from(cursor.next.len().saturating_sub(1));
    let last = ShardId(last.map_err(|_| ReadError::Ahead)?);
    let exists = context.has_shard(last).await;
    if last != SYSTEM && !exists.map_err(|_| ReadError::Unavailable)? {
        return Err(ReadError::Ahead);
    }
    let newest = Cursor::newest(context);
    // The cursor may come from a node that was further.
    for (group, end) in (0..=u16::MAX).map(ShardId).zip(&newest.next) {
        if cursor.next_of(group) > *end {
            let caught_up = context.backend.catch_up(group, context.config.limits.deadline);
            caught_up.await.map_err(|_| ReadError::Unavailable)?;
            if cursor.next_of(group) > context.backend.feed_range(group).end {
                return Err(ReadError::Ahead);
            }
        }
    }
    Ok(newest)
}

impl Source {
    /// `from` is where the call began, and `cursor` where it is now.
    async fn refill(&mut self, context: &Context, from: &Cursor, cursor: &Cursor) -> Result<(), ReadError> {
        let next = cursor.next_of(self.group);
        let count = usize::try_from(self.end - next).unwrap_or(usize::MAX);
        let lines = context.backend.read_feed(self.group, next, count.min(CHUNK_FACTS));
        match tokio::time::timeout(context.config.limits.deadline, lines).await {
            Ok(Ok(lines)) => self.lines = lines.into(),
            // Otherwise the caller first gets the facts before the gap.
            Ok(Err(FeedError::Gone { first })) if cursor.next_of(self.group) == from.next_of(self.group) => {
                let mut resume = Cursor::at(context, |group| from.next_of(group));
                resume.pass(self.group, first.saturating_sub(1));
                return Err(skip_other_gaps(context, resume).await);
            }
            Ok(Err(_)) | Err(_) => {}
        }
        self.is_unavailable = self.lines.is_empty();
        // Facts in memory are read without waiting, and other requests need the thread.
        tokio::task::yield_now().await;
        Ok(())
    }

    /// Lets the catalogue catch up if it lacks an event of the lines, or else stops before that event. One attempt
    /// serves a whole call, whose facts were all applied before it; `has_caught_up` is its result.
    async fn wait_for_catalogue(
        &mut self,
        context: &Context,
        has_caught_up: &mut Option<bool>,
    ) -> Result<(), ReadError> {
        let mut seen = BTreeSet::new();
        let mut first_unknown = None;
        for (at, line) in self.lines.iter().enumerate() {
            if let Some(event) = line.change().map(Change::event)
                && seen.insert(event)
                && catalogue_lags(context, self.group, event)?
            {
                first_unknown = Some(at);
                break;
            }
        }
        let Some(first_unknown) = first_unknown else {
            return Ok(());
        };
        if has_caught_up.is_none() {
            let caught_up = context.backend.catch_up(SYSTEM, context.config.limits.deadline);
            *has_caught_up = Some(caught_up.await.is_ok());
        }
        if *has_caught_up == Some(false) {
            self.lines.truncate(first_unknown);
            self.is_unavailable = true;
        }
        Ok(())
    }
}

/// Whether the local catalogue lacks an event, or has an older version of it than the shard.
fn catalogue_lags(context: &Context, shard: ShardId, event: EventId) -> Result<bool, ReadError> {
    let installed = context
        .read(shard, |ledger, _| Some(ledger.event(event)?.plan.version))
        .map_err(|_| ReadError::Unavailable)?;
    Ok(match context.any_event_or_phase(event) {
        Some(AnyEvent::Live(known)) => installed > Some(known.plan.version),
        // A shard that has it may have restored it.
        Some(AnyEvent::Archived(_)) => installed.is_some(),
        None => true,
    })
}

/// Moves a cursor past the facts that are gone in all groups, so that the reader is told only once.
async fn skip_other_gaps(context: &Context, mut resume: Cursor) -> ReadError {
    for group in (0..resume.next.len() as u16).map(ShardId) {
        let lines = context.backend.read_feed(group, resume.next_of(group), 1);
        let lines = tokio::time::timeout(context.config.limits.deadline, lines).await;
        if let Ok(Err(FeedError::Gone { first })) = lines {
            resume.pass(group, first.saturating_sub(1));
        }
    }
    ReadError::Gone { resume }
}
