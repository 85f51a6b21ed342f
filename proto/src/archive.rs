//! Slices of archived events: all that one shard had of an event, in the format of a snapshot.
//!
//! Archive files keep slices for years, so every later release has to decode them.

use bytes::Bytes;
use ledger::archive::{CHECK_STEPS, RestoreEvent};
use ledger::snapshot::Part;
use ledger::{Command, EventId, Ledger, ShardId};
use prost::Message as _;

use crate::convert::snapshot::encode_part;
use crate::snapshot::{self, SnapshotError};

/// Encoded size of the parts of one command. Only a single part that cannot be split is larger, such as the plan of a
/// stadium.
const PIECE_BYTES: usize = 512 << 10;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("part {part} of the slice: {reason}")]
pub struct SliceError {
    pub part: usize,
    pub reason: SnapshotError,
}

/// Encodes [`Ledger::event_parts`].
pub fn encode(parts: Vec<Part>) -> Vec<Bytes> {
    let count = parts.len() as u32;
    let encode = |(index, part)| encode_part(&part, index, count).encode_to_vec().into();
    (0..).zip(parts).map(encode).collect()
}

/// A ledger with the event of a slice, for reading.
///
/// # Errors
/// The parts are damaged, incomplete, or of another shard.
pub fn decode(shard: ShardId, parts: &[Bytes]) -> Result<Ledger, SliceError> {
    snapshot::restore(shard, parts).map_err(|(part, reason)| SliceError { part, reason })
}

/// The commands that bring an event back to its shard, in order. Empty if `slice` does not have the event.
pub fn restore_commands(slice: &Ledger, event: EventId, seal: u64) -> Vec<Command> {
    let mut rest = slice.event_parts(event).unwrap_or_default();
    rest.reverse();
    let mut pieces: Vec<(usize, Vec<Part>)> = Vec::new();
    while let Some(mut part) = rest.pop() {
        let size = encode_part(&part, 0, 0).encoded_len();
        if size > PIECE_BYTES
            && let Some(second) = part.split_off_half()
        {
            rest.extend([second, part]);
            continue;
        }
        match pieces.last_mut() {
            Some((bytes, parts)) if *bytes + size <= PIECE_BYTES => {
                *bytes += size;
                parts.push(part);
            }
            _ => pieces.push((size, vec![part])),
        }
    }
    if pieces.len() > 1 {
        // Pieces without parts spread the shard's work: one for each step of its check, and one for the merge.
        pieces.resize(pieces.len() + CHECK_STEPS + 1, (0, Vec::new()));
    }
    let count = pieces.len() as u32;
    let command = |(number, (_, parts))| {
        Command::RestoreEvent(Box::new(RestoreEvent {
            event,
            seal,
            number,
            count,
            parts,
        }))
    };
    (0..).zip(pieces).map(command).collect()
}
