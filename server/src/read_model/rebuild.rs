//! Content from a group's state, for facts that the feed does not have: all orders and tickets of a ledger, or the records of the
//! audit log. Lines that the database has are overwritten or stay.

use catalogue::AuditLog;
use ledger::{Ledger, ShardId};

use super::store::{Store, StoreError};
use super::{codec, histories, keys};
use crate::machines::Replicas;

/// Keys written in one batch, between two pauses.
const BATCH_KEYS_MAX: usize = 500;

pub struct Rebuild {
    /// Number of the last fact that the state includes.
    pub last: u64,
    puts: Vec<(Vec<u8>, Vec<u8>)>,
}

impl Rebuild {
    /// Collects the content from a copy of the state: that takes several times as long as copying.
    pub fn of(replicas: &Replicas, group: ShardId) -> Self {
        match replicas.ledgers.get(&group) {
            Some(ledger) => Self::from_ledger(&ledger.copy().0),
            None => {
                let catalogue = &replicas.catalogue;
                Self::from_audit_log(
                    &catalogue.read(|catalogue, _, _| catalogue.audit_log().clone()),
                )
            }
        }
    }

    fn from_ledger(ledger: &Ledger) -> Self {
        let mut puts = Vec::new();
        for closed in ledger.closed_orders() {
            let line = codec::order_line(closed.event, closed.closed_at, Some(closed.why));
            puts.push((keys::order_of(closed.buyer, closed.id), line));
        }
        for order in ledger.orders() {
            // If only its second is known, then the end of it: programs may have seen the exact time, and get no earlier one.
            let at = order.opened_at().min(order.ordered_at().plus_ms(999));
            let line = codec::order_line(order.event, at, None);
            puts.push((keys::order_of(order.buyer, order.id), line));
        }
        for ticket in ledger.tickets().sorted() {
            puts.push((
                keys::ticket_of(ticket.buyer, ticket.id),
                codec::ticket(&ticket),
            ));
        }
        let last = ledger.feed_sequence();
        Self { last, puts }
    }

    fn from_audit_log(log: &AuditLog) -> Self {
        Self {
            last: log.next_number() - 1,
            puts: log.records().flat_map(histories::audit_pairs).collect(),
        }
    }

    /// Returns whether everything is written. `pause` is called between batches; if it returns true, the rebuild is aborted.
    pub fn write(
        &self,
        store: &Store,
        mut pause: impl FnMut() -> bool,
    ) -> Result<bool, StoreError> {
        for puts in self.puts.chunks(BATCH_KEYS_MAX) {
            let mut batch = sled::Batch::default();
            for (key, value) in puts {
                batch.insert(&key[..], &value[..]);
            }
            store.db.apply_batch(batch)?;
            if pause() {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
