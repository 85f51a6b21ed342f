//! The records of the log: layout, checksum and kinds.
//!
//! ```text
//!  0        4       8      9      12      16            20     24     24+length, padded to 8
//!  ├ length ┼ crc32 ┼ kind ┼ zero ┼ group ┼ synced_upto ┼ zero ┼ body ┤
//! ```
//! The checksum includes the segment's number and the offset. So a record that an earlier use of the file
//! left behind, or that the disk wrote to a wrong place, is not valid.
//!
//! `synced_upto` is the offset up to which the segment was durable when the record was written. It
//! distinguishes damage from a torn write. Let a record at offset X be unreadable and a later one valid. If
//! the later one has `synced_upto > X`, the record at X was durable, and the disk has damaged it. Otherwise
//! both belong to a write that no sync has covered, of which a power cut may have kept any part.

use bytes::{Buf, BufMut, Bytes, BytesMut};
use probes::planted;
use prost::Message;

/// Length of a record without its body.
pub(crate) const FRAME_BYTES: usize = 24;
/// Records begin at multiples of this offset.
pub(crate) const ALIGN_BYTES: usize = 8;
/// Length of the term and index before an entry's payload.
const ENTRY_ID_BYTES: usize = 16;

/// Identifies a log entry by the term of its leader and its index in the group's log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Message)]
pub(crate) struct EntryId {
    // Persisted: never reuse a tag.
    #[prost(uint64, tag = "1")]
    pub(crate) term: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) index: u64,
}

/// This node's vote in an election.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Message)]
pub(crate) struct Vote {
    // Persisted: never reuse a tag.
    #[prost(uint64, tag = "1")]
    pub(crate) term: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) node: u64,
    /// Whether a quorum has granted the vote, so that `node` leads the term.
    #[prost(bool, tag = "3")]
    pub(crate) committed: bool,
}

/// Everything about a group's log except its entries. Written at the head of each segment.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Message)]
pub(crate) struct Checkpoint {
    // Persisted: never reuse a tag.
    #[prost(message, optional, tag = "1")]
    pub(crate) vote: Option<Vote>,
    #[prost(message, optional, tag = "2")]
    pub(crate) purged: Option<EntryId>,
    #[prost(message, optional, tag = "3")]
    pub(crate) committed: Option<EntryId>,
    /// Index of the first entry; of the next one to come when there are none.
    #[prost(uint64, tag = "4")]
    pub(crate) first: u64,
    #[prost(message, optional, tag = "5")]
    pub(crate) last: Option<EntryId>,
}

/// A position in a log; `None` is its beginning.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Message)]
struct Bound {
    // Persisted: never reuse a tag.
    #[prost(message, optional, tag = "1")]
    id: Option<EntryId>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Record {
    /// Appends an entry.
    Entry {
        id: EntryId,
        payload: Bytes,
    },
    /// A copy of an existing entry, so that its old segment can be deleted.
    Rewrite {
        id: EntryId,
        payload: Bytes,
    },
    Vote(Vote),
    /// Removes all entries after this one.
    Truncate(Option<EntryId>),
    /// Removes all entries up to this one. A durable snapshot contains them.
    Purge(EntryId),
    /// Up to here the group was known to have committed.
    Committed(Option<EntryId>),
    /// The group's log at the beginning of this segment.
    Checkpoint(Checkpoint),
    /// Everything before this record is durable. Overwritten by the next record.
    Synced,
    /// The last record of a full segment.
    Sealed,
}

// Persisted: never reuse a number. Unwritten space reads as 0.
const ENTRY: u8 = 1;
const VOTE: u8 = 2;
const TRUNCATE: u8 = 3;
const PURGE: u8 = 4;
const COMMITTED: u8 = 5;
const CHECKPOINT: u8 = 6;
const SYNCED: u8 = 7;
const SEALED: u8 = 8;
const REWRITE: u8 = 9;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Location {
    /// Sequence number of the segment.
    pub(crate) segment: u64,
    pub(crate) offset: u32,
}

/// The result of reading at a location.
#[derive(Debug)]
pub(crate) enum Parsed {
    /// A complete record with a matching checksum.
    Valid {
        group: u32,
        synced_upto: u32,
        record: Record,
        /// Size in the segment, with padding.
        bytes: usize,
    },
    Unwritten,
    /// Bytes that are no record of this location: torn, left over or damaged.
    Invalid,
    /// A complete record that this release cannot decode.
    Unknown {
        group: u32,
        kind: u8,
    },
}

/// Size of an entry's record in a segment.
pub(crate) fn entry_size(payload_bytes: usize) -> usize {
    (FRAME_BYTES + ENTRY_ID_BYTES + payload_bytes).next_multiple_of(ALIGN_BYTES)
}

impl Record {
    /// Size in a segment, with padding.
    pub(crate) fn size(&self) -> usize {
        (FRAME_BYTES + self.body_size()).next_multiple_of(ALIGN_BYTES)
    }

    fn body_size(&self) -> usize {
        match self {
            Self::Entry { payload, .. } | Self::Rewrite { payload, .. } => ENTRY_ID_BYTES + payload.len(),
            Self::Vote(vote) => vote.encoded_len(),
            Self::Truncate(id) | Self::Committed(id) => Bound { id: *id }.encoded_len(),
            Self::Purge(id) => id.encoded_len(),
            Self::Checkpoint(checkpoint) => checkpoint.encoded_len(),
            Self::Synced | Self::Sealed => 0,
        }
    }

    fn kind(&self) -> u8 {
        match self {
            Self::Entry { .. } => ENTRY,
            Self::Rewrite { .. } => REWRITE,
            Self::Vote(_) => VOTE,
            Self::Truncate(_) => TRUNCATE,
            Self::Purge(_) => PURGE,
            Self::Committed(_) => COMMITTED,
            Self::Checkpoint(_) => CHECKPOINT,
            Self::Synced => SYNCED,
            Self::Sealed => SEALED,
        }
    }

    /// Appends the encoded record to `out`. It is valid only at `location`.
    pub(crate) fn encode(&self, group: u32, location: Location, synced_upto: u32, out: &mut BytesMut) {
        const GROWS: &str = "a `BytesMut` grows as needed";
        let start = out.len();
        out.reserve(self.size());
        out.put_u32_le(u32::try_from(self.body_size()).expect("the writer refuses entries that no segment can hold"));
        out.put_u32_le(0);
        out.put_u8(self.kind());
        out.put_bytes(0, 3);
        out.put_u32_le(group);
        out.put_u32_le(synced_upto);
        out.put_u32_le(0);
        match self {
            Self::Entry { id, payload } | Self::Rewrite { id, payload } => {
                out.put_u64_le(id.term);
                out.put_u64_le(id.index);
                out.put_slice(payload);
            }
            Self::Vote(vote) => vote.encode(out).expect(GROWS),
            Self::Truncate(id) | Self::Committed(id) => Bound { id: *id }.encode(out).expect(GROWS),
            Self::Purge(id) => id.encode(out).expect(GROWS),
            Self::Checkpoint(checkpoint) => checkpoint.encode(out).expect(GROWS),
            Self::Synced | Self::Sealed => {}
        }
        let sum = checksum(location, &out[start..start + 4], &out[start + 8..]);
        out[start + 4..start + 8].copy_from_slice(&sum.to_le_bytes());
        out.put_bytes(0, self.size() - (out.len() - start));
    }

    fn decode(kind: u8, mut body: Bytes) -> Option<Self> {
        Some(match kind {
            ENTRY | REWRITE => {
                if body.len() < ENTRY_ID_BYTES {
                    return None;
                }
                let id = EntryId {
                    term: body.get_u64_le(),
                    index: body.get_u64_le(),
                };
                if kind == ENTRY {
                    Self::Entry { id, payload: body }
                } else {
                    Self::Rewrite { id, payload: body }
                }
            }
            VOTE => Self::Vote(Vote::decode(body).ok()?),
            TRUNCATE => Self::Truncate(Bound::decode(body).ok()?.id),
            PURGE => Self::Purge(EntryId::decode(body).ok()?),
            COMMITTED => Self::Committed(Bound::decode(body).ok()?.id),
            CHECKPOINT => Self::Checkpoint(Checkpoint::decode(body).ok()?),
            SYNCED => Self::Synced,
            SEALED => Self::Sealed,
            _ => return None,
        })
    }
}

/// Reads the record at `location`. `segment` is the whole contents of the file.
pub(crate) fn parse(segment: &Bytes, location: Location) -> Parsed {
    let start = location.offset as usize;
    let Some(frame) = segment.get(start..start + FRAME_BYTES) else {
        return Parsed::Unwritten;
    };
    if frame.iter().all(|byte| *byte == 0) {
        return Parsed::Unwritten;
    }
    let word = |at: usize| u32::from_le_bytes([frame[at], frame[at + 1], frame[at + 2], frame[at + 3]]);
    let end = (start + FRAME_BYTES).saturating_add(word(0) as usize);
    let kind = frame[8];
    if kind == 0 || end > segment.len() {
        return Parsed::Invalid;
    }
    if checksum(location, &frame[..4], &segment[start + 8..end]) != word(4) && !planted!(ChecksumIgnored) {
        return Parsed::Invalid;
    }
    let (group, synced_upto) = (word(12), word(16));
    match Record::decode(kind, segment.slice(start + FRAME_BYTES..end)) {
        Some(record) => Parsed::Valid {
            group,
            synced_upto,
            bytes: (end - start).next_multiple_of(ALIGN_BYTES),
            record,
        },
        None => Parsed::Unknown { group, kind },
    }
}

/// The group that an unreadable record seems to belong to, for error messages only.
pub(crate) fn group_hint(segment: &Bytes, offset: usize) -> Option<u32> {
    let frame = segment.get(offset..offset + FRAME_BYTES)?;
    let plausible = (1..=REWRITE).contains(&frame[8]) && frame[9..12] == [0; 3];
    plausible.then(|| u32::from_le_bytes([frame[12], frame[13], frame[14], frame[15]]))
}

fn checksum(location: Location, length: &[u8], rest: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&location.segment.to_le_bytes());
    hasher.update(&location.offset.to_le_bytes());
    hasher.update(length);
    hasher.update(rest);
    hasher.finalize()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_is_valid_only_at_its_location_and_without_any_flipped_bit() {
        let id = EntryId { term: 3, index: 7 };
        let records = [
            Record::Entry {
                id,
                payload: Bytes::from_static(b"seat"),
            },
            Record::Vote(Vote {
                term: 3,
                node: 1,
                committed: true,
            }),
            Record::Truncate(None),
            Record::Truncate(Some(id)),
            Record::Purge(id),
            Record::Committed(Some(id)),
            Record::Checkpoint(Checkpoint {
                first: 4,
                last: Some(id),
                ..Checkpoint::default()
            }),
            Record::Synced,
            Record::Sealed,
        ];
        for written in records {
            let location = |segment| Location { segment, offset: 8 };
            let mut out = BytesMut::zeroed(8);
            written.encode(5, location(9), 4, &mut out);
            assert_eq!(out.len(), 8 + written.size());
            let whole = out.clone().freeze();
            match parse(&whole, location(9)) {
                Parsed::Valid {
                    group: 5,
                    synced_upto: 4,
                    record,
                    bytes,
                } => {
                    assert_eq!((&record, bytes), (&written, written.size()));
                }
                other => panic!("{written:?} read as {other:?}"),
            }
            assert!(
                matches!(parse(&whole, location(10)), Parsed::Invalid),
                "left over from an earlier use of the file"
            );
            let body_end = 8 + FRAME_BYTES + written.body_size();
            for bit in 8 * 8..body_end * 8 {
                let mut flipped = out.clone();
                flipped[bit / 8] ^= 1 << (bit % 8);
                let flipped = parse(&flipped.freeze(), location(9));
                assert!(
                    !matches!(flipped, Parsed::Valid { .. }),
                    "{written:?} with bit {bit} flipped read as {flipped:?}"
                );
            }
        }
    }
}
