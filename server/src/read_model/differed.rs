//! Removal of the lines that a replica has added before it was found to differ, and was rebuilt (ADR 0118).
//!
//! The group's feed is then followed again from its beginning. Histories keep the lines whose facts the feed no longer
//! has, because nothing could replace them.

use catalogue::backend::SYSTEM;
use ledger::{OrderId, ShardId, TicketId};

use super::keys;
use super::progress::Progress;
use super::store::{Store, StoreError};

/// Keys read between two pauses.
const STEP_KEYS: usize = 100;

/// Whether the lines from before the difference at `checkpoint` were removed already.
pub fn is_handled(store: &Store, group: ShardId, checkpoint: u64) -> Result<bool, StoreError> {
    let handled = store.db.get(keys::differed(group))?;
    Ok(handled.is_some_and(|bytes| keys::last_u64(&bytes) == Some(checkpoint)))
}

/// Removes the group's lines, except those of histories before fact `first`, and its progress. Returns false if `pause`
/// has aborted it by returning true.
pub fn remove_lines(
    store: &Store,
    group: ShardId,
    checkpoint: u64,
    first: u64,
    mut pause: impl FnMut() -> bool,
) -> Result<bool, StoreError> {
    let mut batch = sled::Batch::default();
    Progress::default().put(&mut batch, group);
    store.db.apply_batch(batch)?;
    let is_in_feed = |key: &[u8]| keys::last_u64(key).is_some_and(|number| number >= first);
    for (count, key) in (1_usize..).zip(store.db.iter().keys()) {
        let key = key?;
        let id = keys::last_u128(&key);
        let is_doubtful = match key.first().copied() {
            Some(keys::ORDERS) => id.is_some_and(|id| OrderId(id).home() == group),
            Some(keys::TICKETS) => id.is_some_and(|id| TicketId(id).shard() == group),
            Some(keys::CHANGES) => keys::shard_of_change(&key) == Some(group) && is_in_feed(&key),
            Some(keys::AUDIT_RECORDS) => group == SYSTEM && is_in_feed(&key),
            // Marks of restored events. Their lines are added again where they are missing.
            Some(keys::RESTORED) => true,
            _ => false,
        };
        if is_doubtful {
            store.db.remove(key)?;
        }
        if count.is_multiple_of(STEP_KEYS) && pause() {
            return Ok(false);
        }
    }
    store.db.insert(keys::differed(group), &checkpoint.to_be_bytes())?;
    Ok(true)
}
