//! The unpaid orders in the buyers' lists, which are kept in memory.
//!
//! Most orders of a rush are abandoned within minutes, and storing them was nearly all of the writer's work. The
//! database gets an order when it is sold, or when it [ends](super::lists) after more than a short hold. After a start,
//! the ledgers supply the unpaid ones.

use std::collections::BTreeMap;
use std::ops::Bound::{Excluded, Included};
use std::sync::{Mutex, MutexGuard, PoisonError};

use base::read_model::{OrderLine, PageRequest};
use catalogue::archive::listed_at;
use ledger::{BuyerId, Ledger, OrderId};

/// Below this cluster version, a node can go back to a release that finds every order in the database.
const ONLY_IN_MEMORY_FROM: u16 = 8;

pub type Key = (BuyerId, OrderId);

/// New lines, and `None` for orders that were sold or have ended.
pub type Changes = BTreeMap<Key, Option<OrderLine>>;

/// Whether the database has to store this shard's unpaid orders too.
pub fn are_stored(ledger: &Ledger) -> bool {
    ledger.version() < ONLY_IN_MEMORY_FROM
}

#[derive(Default)]
pub struct Holds(Mutex<BTreeMap<Key, OrderLine>>);

impl Holds {
    /// Replaces a shard's lines with the unpaid orders of its ledger. Facts that the ledger includes may be applied
    /// again.
    pub fn refill(&self, ledger: &Ledger) {
        let unpaid = ledger.orders().into_iter().filter(|order| !order.is_sold());
        let unpaid = unpaid.map(|order| {
            let line = OrderLine {
                order: order.id,
                event: order.event,
                at: listed_at(order),
                closed: None,
            };
            ((order.buyer, order.id), line)
        });
        let mut lines = self.lines();
        lines.retain(|(_, order), _| order.home() != ledger.shard());
        lines.extend(unpaid);
    }

    pub fn apply(&self, changes: Changes) {
        let mut lines = self.lines();
        for (key, line) in changes {
            match line {
                Some(line) => lines.insert(key, line),
                None => lines.remove(&key),
            };
        }
    }

    pub fn get(&self, key: Key) -> Option<OrderLine> {
        self.lines().get(&key).copied()
    }

    pub fn of_buyer(&self, buyer: BuyerId, page: PageRequest<OrderId>) -> Vec<OrderLine> {
        let first = page
            .after
            .map_or(Included((buyer, OrderId(0))), |id| Excluded((buyer, id)));
        let lines = self.lines();
        let found = lines.range((first, Included((buyer, OrderId(u128::MAX)))));
        found.take(page.limit).map(|(_, line)| *line).collect()
    }

    // After a panic the database is given up, and these lines with it.
    fn lines(&self) -> MutexGuard<'_, BTreeMap<Key, OrderLine>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
