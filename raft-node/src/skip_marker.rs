//! The log entry with which an operator makes all replicas skip the entry at which they have halted
//! (ADR 0077).
//!
//! A marker at index M that names entry N voids the commands of all entries from N to M. None of them was
//! acknowledged, because no replica has applied N. Membership changes between them stay valid.
//!
//! Persisted as an entry with one command: [`PREFIX`], and N as a big-endian 64-bit word. No Protobuf message
//! begins with a zero byte, so no state machine has such a command.

use std::ops::RangeInclusive;

use bytes::Bytes;

use crate::storage::{EntryId, codec};
use crate::types::{Batch, Payload};

const PREFIX: &[u8] = b"\0skip from ";

/// The command of the marker that names entry `first`.
pub(crate) fn command(first: u64) -> Bytes {
    [PREFIX, &first.to_be_bytes()[..]].concat().into()
}

/// The entry that a marker names; `None` if the batch is no marker.
pub(crate) fn named_entry(batch: &Batch) -> Option<u64> {
    let [command] = &batch.commands[..] else {
        return None;
    };
    let word = command.strip_prefix(PREFIX)?.try_into().ok()?;
    Some(u64::from_be_bytes(word))
}

/// The commands of an encoded entry; `None` for entries of consensus itself. An entry that cannot be decoded
/// is reported where it is applied.
pub(crate) fn batch(payload: &Bytes) -> Option<Batch> {
    match codec::decode_payload(payload.clone()) {
        Ok(Payload::Normal(batch)) => Some(batch),
        _ => None,
    }
}

/// The ranges that the markers among these entries void, each including its marker.
pub(crate) fn ranges(entries: &[(EntryId, Bytes)]) -> Vec<RangeInclusive<u64>> {
    let range = |(id, payload): &(EntryId, Bytes)| Some(named_entry(&batch(payload)?)?..=id.index);
    entries.iter().filter_map(range).collect()
}

/// Replaces the voided entries by blank ones, so that backups and offline tools replay an ordinary log.
pub(crate) fn blank_out(entries: &mut [(EntryId, Bytes)], skipped: &[RangeInclusive<u64>]) {
    for (id, payload) in entries {
        if skipped.iter().any(|range| range.contains(&id.index)) && batch(payload).is_some() {
            *payload = codec::encode_payload(&Payload::Blank);
        }
    }
}
