//! History entries that only the read model has.
//!
//! Its feed is ordered by time and not by order, so only the changes that follow the reservation are searched. That is everything at a
//! small event, and the first moments of a large sale. A node whose read model is being built shows the history without them.

use ledger::change::Change;
use ledger::orders::Order;
use ledger::{ShardId, Timestamp};

use super::entry::Entries;
use crate::Context;
use crate::history::query::query;
use crate::history::{FeedLine, History, HistoryError};

const LINES_MAX: usize = 5_000;

#[derive(Default)]
pub struct Changes {
    pub paid_at: Option<Timestamp>,
    renewed_at: Vec<Timestamp>,
    passed_on_at: Vec<Timestamp>,
}

pub async fn of(context: &Context, order: &Order) -> Changes {
    let order = order.clone();
    let found = query(context, move |history| since_opened(history, &order)).await;
    let mut changes = Changes::default();
    for line in found.unwrap_or_default() {
        match line.change {
            Change::OrderPaid { .. } => changes.paid_at = Some(line.at),
            Change::TicketRenewed { .. } => changes.renewed_at.push(line.at),
            Change::TicketPassedOn { .. } => changes.passed_on_at.push(line.at),
            _ => {}
        }
    }
    changes
}

pub fn add(changes: &Changes, entries: &mut Entries) {
    for at in &changes.renewed_at {
        entries.add(*at, "ticket_renewed", |_| ());
    }
    for at in &changes.passed_on_at {
        entries.add(*at, "ticket_passed_on", |_| ());
    }
}

/// The changes of an order among those of its home shard that follow the reservation.
fn since_opened(history: &dyn History, order: &Order) -> Result<Vec<FeedLine>, HistoryError> {
    let shard = order.id.home();
    let first = first_since(history, shard, order.ordered_at())?;
    let lines = history.feed(shard, first, LINES_MAX)?.lines.into_iter();
    let is_wanted = |line: &FeedLine| match &line.change {
        Change::TicketRenewed { ticket, .. } | Change::TicketPassedOn { ticket, .. } => {
            order.place_of(*ticket).is_some()
        }
        change => change.order().is_some_and(|known| known.order == order.id),
    };
    Ok(lines.filter(is_wanted).collect())
}

/// Number of the first change that is not older than `at`.
fn first_since(history: &dyn History, shard: ShardId, at: Timestamp) -> Result<u64, HistoryError> {
    let page = history.feed(shard, 1, 1)?;
    let (mut from, mut to) = (page.first, page.end);
    while from < to {
        let middle = from + (to - from) / 2;
        let page = history.feed(shard, middle, 1)?;
        match page.lines.first() {
            Some(line) if line.at < at => from = middle + 1,
            _ => to = middle,
        }
    }
    Ok(from)
}
