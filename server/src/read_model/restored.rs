//! Lines of events that have returned from the archive.
//!
//! A restore has no facts. A database that was built while the event was archived would never get its orders and
//! tickets.

use ledger::archive::MarkState;
use ledger::snapshot::Part;
use ledger::{EventId, Ledger, ShardId};

use super::pacer::Pacer;
use super::rebuild::{Existing, lines_of, write};
use super::store::{Slot, Store, StoreError};
use super::{codec, keys};
use crate::machines::Replicas;
use crate::shared_state::SharedState;

/// An event with more sold seats or orders in a shard is read from a copy of the ledger. Reading one under the lock
/// takes over ten times as long as copying it, but a copy includes the shard's other events.
const UNDER_LOCK_MAX: u32 = 10_000;

/// It lives as long as one open database.
#[derive(Default)]
pub struct Restored {
    /// The archive's generation and the drops of all shards when the database last had all restored events.
    complete_at: Option<(u64, u64)>,
}

impl Restored {
    /// Adds what is missing. Returns whether the database has all restored events.
    pub fn update(&mut self, slot: &Slot, replicas: &Replicas, pacer: &mut Pacer) -> bool {
        let catalogue = &replicas.catalogue;
        let drops = replicas.ledgers.values();
        let drops = drops.map(|ledger| ledger.read(|it, _, _| it.drops())).sum();
        let now = Some((catalogue.read(|it, _, _| it.archive().generation()), drops));
        if self.complete_at == now {
            return true;
        }
        let events: Vec<EventId> = catalogue.read(|it, _, _| it.archive().restored().collect());
        for event in events {
            let shards = catalogue.read(|it, _, _| it.shards_of(event));
            for shard in shards.unwrap_or_default() {
                let Some(ledger) = replicas.ledgers.get(shard) else {
                    return false;
                };
                if slot.with(|store| add(store, shard, &ledger, event, pacer)) != Some(true) {
                    return false;
                }
            }
        }
        self.complete_at = now;
        true
    }
}

/// Returns `false` if the replica does not have the event yet, or the writer is to stop.
fn add(
    store: &Store,
    shard: ShardId,
    ledger: &SharedState<Ledger>,
    event: EventId,
    pacer: &mut Pacer,
) -> Result<bool, StoreError> {
    let mark = ledger.read(|it, _, _| it.archive_mark(event));
    let Some(mark) = mark.filter(|mark| mark.state != MarkState::Dropped) else {
        return Ok(false);
    };
    let key = keys::restored(shard, event);
    let value = codec::numbers([mark.seal, u64::from(mark.state == MarkState::Open)]);
    if store.db.get(&key)?.is_some_and(|known| known[..] == value[..]) {
        return Ok(true);
    }
    let Some(parts) = parts_of(ledger, event) else {
        return Ok(false);
    };
    let slice = Ledger::from_parts(parts).map_err(|_| StoreError::Damaged("a restored event"))?;
    let pause = || !pacer.has_time() && pacer.pause();
    let is_written = write(store, lines_of(&slice), Existing::Keep, pause)?;
    if is_written {
        store.db.insert(key, value)?;
    }
    Ok(is_written)
}

fn parts_of(ledger: &SharedState<Ledger>, event: EventId) -> Option<Vec<Part>> {
    let is_large = ledger.read(|it, _, _| {
        it.counts(event).sold > UNDER_LOCK_MAX || it.orders_of(event).nth(UNDER_LOCK_MAX as usize).is_some()
    });
    if is_large {
        ledger.copy().0.event_parts(event)
    } else {
        ledger.read(|it, _, _| it.event_parts(event))
    }
}
