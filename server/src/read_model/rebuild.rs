//! Rebuilds a shard's part of the model from its ledger, after changes were lost: all orders and
//! tickets. The earlier history is lost; the feed starts again after the ledger's last
//! change.

use ledger::{Ledger, ShardId};

use super::codec::{self, FeedRange};
use super::keys;
use super::store::{Store, StoreError};

/// Keys written or removed in one batch, between two pauses.
const BATCH_KEYS_MAX: usize = 500;

/// The new content of a shard's part of the model.
pub struct Rebuild {
    shard: ShardId,
    range: FeedRange,
    puts: Vec<(Vec<u8>, Vec<u8>)>,
}

impl Rebuild {
    /// Collects the content from a ledger. Pass a copy: it takes several times as long as copying the ledger.
    pub fn from_ledger(ledger: &Ledger, index: u64) -> Self {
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
        let range = FeedRange {
            index,
            first: last + 1,
            last,
        };
        Self {
            shard: ledger.shard(),
            range,
            puts,
        }
    }

    /// Replaces the shard's part of the model. `pause` is called between batches; if it returns true, the
    /// rebuild is aborted and `None` returned.
    pub fn write(
        self,
        store: &Store,
        mut pause: impl FnMut() -> bool,
    ) -> Result<Option<FeedRange>, StoreError> {
        // Until the range is written again, the shard's part counts as not built.
        store.db.remove(keys::feed_range(self.shard))?;
        while remove_batch(store, &keys::chunks(self.shard))? {
            if pause() {
                return Ok(None);
            }
        }
        for puts in self.puts.chunks(BATCH_KEYS_MAX) {
            let mut batch = sled::Batch::default();
            for (key, value) in puts {
                batch.insert(&key[..], &value[..]);
            }
            store.db.apply_batch(batch)?;
            if pause() {
                return Ok(None);
            }
        }
        let mut batch = sled::Batch::default();
        batch.insert(keys::listed(self.shard), &self.range.last.to_be_bytes());
        batch.insert(keys::feed_range(self.shard), self.range.encode());
        store.db.apply_batch(batch)?;
        Ok(Some(self.range))
    }
}

/// Removes some keys with a prefix. Returns false if there were none.
fn remove_batch(store: &Store, prefix: &[u8]) -> Result<bool, StoreError> {
    let mut batch = sled::Batch::default();
    let mut removed = 0;
    for key in store.db.scan_prefix(prefix).keys().take(BATCH_KEYS_MAX) {
        batch.remove(key?);
        removed += 1;
    }
    store.db.apply_batch(batch)?;
    Ok(removed > 0)
}
