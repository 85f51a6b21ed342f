//! Content from a group's state, for facts that the feed does not have: all orders and tickets of a ledger, or the
//! records of the audit log. Lines that the database has are overwritten or stay, except those that a repair of the
//! shard has lost. Buyers' lists read archived events from their files.

use catalogue::AuditLog;
use catalogue::archive::listed_at;
use ledger::{Ledger, OrderId, ShardId, TicketId, shard_generation};

use super::store::{Store, StoreError};
use super::{codec, histories, holds, keys};
use crate::machines::Replicas;

/// Keys written in one batch, between two pauses.
const BATCH_KEYS_MAX: usize = 100;

/// A copy of a state. Its lines are made while they are written.
pub enum Rebuild {
    Ledger(Box<Ledger>),
    AuditLog(Box<AuditLog>),
}

impl Rebuild {
    pub fn of(replicas: &Replicas, group: ShardId) -> Self {
        match replicas.ledgers.get(group) {
            Some(ledger) => Self::Ledger(Box::new(ledger.copy().0)),
            None => {
                let log = replicas.catalogue.read(|it, _, _| it.audit_log().clone());
                Self::AuditLog(Box::new(log))
            }
        }
    }

    /// Number of the last fact that the state includes.
    pub fn last(&self) -> u64 {
        match self {
            Self::Ledger(ledger) => ledger.feed_sequence(),
            Self::AuditLog(log) => log.next_number() - 1,
        }
    }

    /// Writes into a database whose lists include the facts up to number `listed`. Returns whether everything is
    /// written. `pause` is called between batches; if it returns true, the rebuild is aborted.
    pub fn write(&self, store: &Store, listed: u64, mut pause: impl FnMut() -> bool) -> Result<bool, StoreError> {
        match self {
            Self::Ledger(ledger) => {
                let is_repaired = shard_generation::of(listed) < ledger.generation();
                if is_repaired && !remove_unknown(store, ledger, &mut pause)? {
                    return Ok(false);
                }
                let is_written = write(store, lines_of(ledger), Existing::Replace, pause)?;
                store.holds.refill(ledger);
                Ok(is_written)
            }
            Self::AuditLog(log) => {
                let lines = log.records().flat_map(histories::audit_pairs);
                write(store, lines, Existing::Replace, pause)
            }
        }
    }
}

/// Removes the shard's orders and tickets from the lists unless its ledger has them. No fact reports that a repair has
/// lost them. Returns as [`Rebuild::write`] does.
fn remove_unknown(store: &Store, ledger: &Ledger, mut pause: impl FnMut() -> bool) -> Result<bool, StoreError> {
    let lacks_order =
        |id: OrderId| id.home() == ledger.shard() && ledger.order(id).is_none() && ledger.closed_order(id).is_none();
    let lacks_ticket = |id: TicketId| id.shard() == ledger.shard() && ledger.tickets().get(id).is_none();
    for list in [keys::ORDERS, keys::TICKETS] {
        for (count, key) in (1_usize..).zip(store.db.scan_prefix([list]).keys()) {
            let key = key?;
            let id = keys::last_u128(&key).ok_or(StoreError::Damaged("a line of a list"))?;
            let is_unknown = if list == keys::ORDERS {
                lacks_order(OrderId(id))
            } else {
                lacks_ticket(TicketId(id))
            };
            if is_unknown {
                store.db.remove(key)?;
            }
            if count.is_multiple_of(BATCH_KEYS_MAX) && pause() {
                return Ok(false);
            }
        }
    }
    Ok(true)
}

/// The keys and values of a ledger in the buyers' lists. A closed order does not show whether it was a short hold, so
/// all are included.
pub fn lines_of(ledger: &Ledger) -> impl Iterator<Item = (Vec<u8>, Vec<u8>)> {
    let closed = std::iter::once(ledger).flat_map(Ledger::closed_orders).map(|closed| {
        let line = codec::order_line(closed.event, closed.closed_at, Some(closed.why));
        (keys::order_of(closed.buyer, closed.id), line)
    });
    let orders = std::iter::once(ledger)
        .flat_map(Ledger::orders)
        .filter(move |order| order.is_sold() || holds::are_stored(ledger))
        .map(|order| {
            let line = codec::order_line(order.event, listed_at(order), None);
            (keys::order_of(order.buyer, order.id), line)
        });
    let tickets = std::iter::once(ledger).flat_map(|ledger| ledger.tickets().sorted());
    let tickets = tickets.map(|it| (keys::ticket_of(it.buyer, it.id), codec::ticket(&it)));
    closed.chain(orders).chain(tickets)
}

/// What happens to a line that the database has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Existing {
    Replace,
    Keep,
}

/// As [`Rebuild::write`].
pub fn write(
    store: &Store,
    lines: impl Iterator<Item = (Vec<u8>, Vec<u8>)>,
    existing: Existing,
    mut pause: impl FnMut() -> bool,
) -> Result<bool, StoreError> {
    let mut lines = lines.peekable();
    while lines.peek().is_some() {
        let mut batch = sled::Batch::default();
        for (key, value) in lines.by_ref().take(BATCH_KEYS_MAX) {
            if existing == Existing::Replace || !store.db.contains_key(&key)? {
                batch.insert(key, value);
            }
        }
        store.db.apply_batch(batch)?;
        if pause() {
            return Ok(false);
        }
    }
    Ok(true)
}
