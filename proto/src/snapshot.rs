//! Saves a ledger shard as a snapshot and restores it.
//!
//! A snapshot is a list of parts of limited size, each one protobuf message. Every part contains its index,
//! and the first one the number of parts, so that missing, swapped and additional parts are refused. Damage
//! within a part is detected by the checksums of storage and transport. Without them, a damaged part is
//! refused or restores a different ledger, but it never causes a panic.

use bytes::Bytes;
use ledger::snapshot::{Part, RestoreError};
use ledger::{Ledger, ShardId};
use prost::Message as _;

use crate::convert::snapshot::encode_part;
use crate::error::DecodeError;
use crate::v1;
use crate::wire::Wire;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SnapshotError {
    #[error(transparent)]
    Decode(#[from] DecodeError),
    #[error(transparent)]
    Parts(#[from] RestoreError),
    #[error("the snapshot is of shard {found}")]
    WrongShard { found: ShardId },
    #[error("the snapshot has {found} parts instead of {expected}")]
    Count {
        /// The number in the first part; 0 if there is no part.
        expected: usize,
        found: usize,
    },
    /// A part has the index of another one.
    #[error("the part has index {index}")]
    PartIndex { index: u32 },
}

/// Encodes a ledger as the parts of a snapshot.
pub fn save(ledger: &Ledger) -> Vec<Bytes> {
    // The first part contains the number of parts, so it is encoded last.
    let mut parts = ledger.parts();
    let head = parts.next().expect("the first part is the head");
    let mut encoded = vec![Bytes::new()];
    encoded.extend((1..).zip(parts).map(|(index, part)| encode(&part, index, 0)));
    encoded[0] = encode(&head, 0, encoded.len());
    encoded
}

/// The parts of [`save`], each encoded when it is requested. The ledger is walked twice, first to count them.
pub fn parts(ledger: &Ledger) -> impl Iterator<Item = Bytes> + Send + '_ {
    let count = ledger.parts().count();
    let parts = (0..).zip(ledger.parts());
    parts.map(move |(index, part)| encode(&part, index, count))
}

/// Only the head contains `count`.
fn encode(part: &Part, index: u32, count: usize) -> Bytes {
    let count = u32::try_from(count).expect("2^32 parts do not fit in memory");
    encode_part(part, index, count).encode_to_vec().into()
}

/// Restores a ledger from the parts that [`save`] wrote.
///
/// # Errors
/// The index of the first invalid part, and the reason.
pub fn restore(shard: ShardId, parts: &[Bytes]) -> Result<Ledger, (usize, SnapshotError)> {
    check_count(read_head(shard, parts.first())?, parts.len())?;
    restore_from(shard, parts.iter().cloned())
}

/// [`restore`] with only one part in memory at a time.
pub fn restore_from(shard: ShardId, parts: impl Iterator<Item = Bytes>) -> Result<Ledger, (usize, SnapshotError)> {
    let mut parts = parts.peekable();
    let expected = read_head(shard, parts.peek())?;
    // These variables record where and why decoding stopped.
    let mut at = 0;
    let mut undecodable = None;
    let decoded = parts.enumerate().map_while(|(index, bytes)| {
        at = index;
        decode(index, &bytes).map_err(|error| undecodable = Some(error)).ok()
    });
    let ledger = Ledger::from_parts(decoded);
    match (undecodable, ledger) {
        (Some(error), _) => Err((at, error)),
        (None, Err(error)) => Err((at, error.into())),
        (None, Ok(ledger)) => check_count(expected, at + 1).map(|()| ledger),
    }
}

/// Checks that the snapshot belongs to `shard`, and returns the number of its parts.
fn read_head(shard: ShardId, first: Option<&Bytes>) -> Result<usize, (usize, SnapshotError)> {
    let read = || {
        let (expected, found) = (0, 0);
        let first = first.ok_or(SnapshotError::Count { expected, found })?;
        let part = v1::SnapshotPart::decode(&first[..]).map_err(DecodeError::from)?;
        let Some(v1::snapshot_part::Kind::Head(head)) = &part.kind else {
            return Err(RestoreError::Head.into());
        };
        let count = head.parts as usize;
        let Part::Head(head) = Part::decode(part.kind, "part")? else {
            return Err(RestoreError::Head.into());
        };
        if head.shard != shard {
            return Err(SnapshotError::WrongShard { found: head.shard });
        }
        Ok(count)
    };
    read().map_err(|error| (0, error))
}

fn check_count(expected: usize, found: usize) -> Result<(), (usize, SnapshotError)> {
    if expected != found {
        return Err((0, SnapshotError::Count { expected, found }));
    }
    Ok(())
}

fn decode(index: usize, bytes: &[u8]) -> Result<Part, SnapshotError> {
    let part = v1::SnapshotPart::decode(bytes).map_err(DecodeError::from)?;
    if part.number as usize != index {
        return Err(SnapshotError::PartIndex { index: part.number });
    }
    Ok(Part::decode(part.kind, "part")?)
}
