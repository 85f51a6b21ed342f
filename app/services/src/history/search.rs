//! Search for the changes of one ticket in the feed of its shard, which is ordered by time.
//!
//! How many there are is known from the ledger, so most searches end after a few thousand lines: people pass tickets on and come in late.

use std::sync::Arc;

use ledger::change::Change;
use ledger::{ShardId, Timestamp};

use super::{FeedLine, History, HistoryError};
use crate::Context;

const LINES_PER_STEP: u64 = 10_000;

/// Everything that happens at a sale of some 100,000 seats.
const LINES_MAX: u64 = 1_000_000;

/// What is searched for.
pub(crate) struct Wanted<F> {
    pub shard: ShardId,
    /// Nothing that is wanted is older.
    pub since: Timestamp,
    /// Number of changes after which the search ends.
    pub count: usize,
    pub is_wanted: F,
}

/// The wanted changes, oldest first. `None` if this node has no read model now, or too many long requests wait.
pub(crate) async fn find_changes<F>(context: &Context, wanted: Wanted<F>) -> Option<Vec<FeedLine>>
where
    F: Fn(&Change) -> bool + Send + 'static,
{
    if wanted.count == 0 {
        return Some(Vec::new());
    }
    let history: Arc<dyn History> = context.history.get().cloned()?;
    let search = move || search(&*history, &wanted);
    let found = context.calculations.run(None, search).await;
    found.ok()?.ok()
}

fn search<F: Fn(&Change) -> bool>(
    history: &dyn History,
    wanted: &Wanted<F>,
) -> Result<Vec<FeedLine>, HistoryError> {
    let page = history.feed(wanted.shard, 1, 1)?;
    let first = page.first.max(page.end.saturating_sub(LINES_MAX));
    let mut to = page.end;
    let mut found = Vec::new();
    while to > first && found.len() < wanted.count {
        let from = first.max(to.saturating_sub(LINES_PER_STEP));
        let lines = history
            .feed(wanted.shard, from, (to - from) as usize)?
            .lines;
        let is_old = lines.first().is_none_or(|line| line.at < wanted.since);
        let lines = lines.into_iter().rev().filter(|line| line.number < to);
        found.extend(lines.filter(|line| (wanted.is_wanted)(&line.change)));
        if is_old {
            break;
        }
        to = from;
    }
    found.truncate(wanted.count);
    found.reverse();
    Ok(found)
}

#[cfg(test)]
mod tests {
    use ledger::seats::Ticket;
    use ledger::{BuyerId, EventId, OrderId, TicketId};

    use super::*;
    use crate::history::{FeedPage, Listing, OrderLine, PageRequest};

    /// A feed of 25,000 changes, one each ms, the first of which are not kept any more.
    struct LongFeed;

    const FIRST: u64 = 2_000;
    const END: u64 = 25_000;

    impl History for LongFeed {
        fn orders_of(
            &self,
            _: BuyerId,
            _: PageRequest<OrderId>,
        ) -> Result<Listing<OrderLine>, HistoryError> {
            Err(HistoryError::NotReady)
        }

        fn tickets_of(
            &self,
            _: BuyerId,
            _: PageRequest<TicketId>,
        ) -> Result<Listing<Ticket>, HistoryError> {
            Err(HistoryError::NotReady)
        }

        fn feed(&self, _: ShardId, from: u64, limit: usize) -> Result<FeedPage, HistoryError> {
            let numbers = from.max(FIRST)..END;
            let line = |number| FeedLine {
                number,
                index: number,
                at: Timestamp(number),
                change: Change::RulesChanged {
                    event: EventId(1),
                    version: number,
                },
            };
            Ok(FeedPage {
                first: FIRST,
                end: END,
                rebuilt: false,
                lines: numbers.take(limit).map(line).collect(),
            })
        }
    }

    #[test]
    fn a_search_goes_back_until_it_has_everything() {
        let find = |since, count, wanted: &[u64]| {
            let is_wanted = |change: &Change| match change {
                Change::RulesChanged { version, .. } => wanted.contains(version),
                _ => false,
            };
            let wanted = Wanted {
                shard: ShardId(1),
                since: Timestamp(since),
                count,
                is_wanted,
            };
            let found = search(&LongFeed, &wanted).expect("the feed is ready");
            found.iter().map(|line| line.number).collect::<Vec<_>>()
        };
        let all = [FIRST, 4_999, 5_000, 14_999, 15_000, END - 1];
        assert_eq!(find(0, 10, &all), all);
        assert_eq!(find(0, 2, &all), [15_000, END - 1], "the newest ones");
        assert_eq!(find(20_000, 10, &all), [15_000, END - 1]);
        assert_eq!(find(0, 1, &[FIRST - 1]), [0; 0], "it is gone");
    }
}
