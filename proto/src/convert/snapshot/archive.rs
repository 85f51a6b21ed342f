//! Marks of archived events, and the pieces in which an event is restored.

use ledger::EventId;
use ledger::archive::{ArchiveMark, MarkState, RestoreEvent};

use crate::{messages, numbers, patterns};

numbers! {
    MarkState { Open = 1, Sealed = 2, Dropped = 3 }
}

messages! {
    RestoreEvent = EventPiece { event, seal, number, count, parts as encoded_parts }
}

patterns! {
    (EventId, ArchiveMark): (event, ArchiveMark { seal, state }) = SavedArchiveMark { event, seal, state }
}

/// Parts as bytes, because the schema of snapshots imports that of commands.
mod encoded_parts {
    use ledger::snapshot::Part;
    use prost::Message as _;

    use crate::error::DecodeError;
    use crate::v1::SnapshotPart;
    use crate::v1::snapshot_part::Kind;
    use crate::wire::Wire;

    pub fn encode(parts: &[Part]) -> Vec<Vec<u8>> {
        let encode = |part: &Part| {
            let kind = part.encode();
            SnapshotPart { number: 0, kind }.encode_to_vec()
        };
        parts.iter().map(encode).collect()
    }

    pub fn decode(wire: Vec<Vec<u8>>, field: &'static str) -> Result<Vec<Part>, DecodeError> {
        let decode = |bytes: Vec<u8>| match SnapshotPart::decode(&bytes[..])?.kind {
            // Pieces within pieces could be nested until the stack overflows.
            Some(Kind::StagedPiece(_)) => Err(DecodeError::Range(field)),
            kind => Part::decode(kind, field),
        };
        wire.into_iter().map(decode).collect()
    }
}
