//! The format of log entries in a backup.
//!
//! ```text
//!  0       4       8      16      24             24 + length
//!  ├ length ┼ crc32 ┼ term  ┼ index ┼ payload ────┤      little-endian; the payload as the log has it
//! ```
//! Persisted in every backup. The checksum covers everything behind it.

use std::io::{self, Read};

use bytes::{Buf, BufMut, Bytes, BytesMut};
use openraft::EntryPayload;

use super::LogPosition;
use crate::config::MESSAGE_BYTES_MAX;
use crate::machine::Stamp;
use crate::storage::codec;
use crate::types::Batch;

const FRAME_BYTES: usize = 24;

/// A log entry with its encoded payload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogEntry {
    pub at: LogPosition,
    pub payload: Bytes,
}

/// Why bytes are not a log entry.
#[derive(Debug, thiserror::Error)]
pub enum EntryError {
    #[error("it is truncated inside an entry")]
    Truncated,
    #[error("the length of an entry, {0} bytes, is invalid")]
    Length(u32),
    #[error("the checksum of an entry does not match")]
    Checksum,
    /// The entry is intact, but this release cannot decode it.
    #[error("entry {index} cannot be decoded: {reason}")]
    Payload { index: u64, reason: String },
    #[error(transparent)]
    Io(#[from] io::Error),
}

impl LogEntry {
    /// An entry with one command that no leader proposed: a restore adds it to the log.
    #[must_use]
    pub fn with_command(at: LogPosition, stamp: Stamp, command: Bytes) -> Self {
        let batch = Batch::new(stamp, vec![command]);
        Self {
            at,
            payload: codec::encode_payload(&EntryPayload::Normal(batch)),
        }
    }

    /// Number of bytes that [`LogEntry::encode_to`] appends.
    #[must_use]
    pub fn encoded_len(&self) -> usize {
        FRAME_BYTES + self.payload.len()
    }

    pub fn encode_to(&self, out: &mut BytesMut) {
        let LogPosition { term, index } = self.at;
        let length = u32::try_from(self.payload.len()).expect("a payload is at most a message");
        out.put_u32_le(length);
        out.put_u32_le(checksum(term, index, &self.payload));
        out.put_u64_le(term);
        out.put_u64_le(index);
        out.put_slice(&self.payload);
    }

    /// Reads the next entry; `None` at the end of the input.
    pub fn read(from: &mut impl Read) -> Result<Option<Self>, EntryError> {
        let mut frame = [0; FRAME_BYTES];
        if !fill(from, &mut frame)? {
            return Ok(None);
        }
        let mut frame = &frame[..];
        let (length, sum) = (frame.get_u32_le(), frame.get_u32_le());
        let (term, index) = (frame.get_u64_le(), frame.get_u64_le());
        if length as usize > MESSAGE_BYTES_MAX {
            return Err(EntryError::Length(length));
        }
        let mut payload = vec![0; length as usize];
        if !fill(from, &mut payload)? && length > 0 {
            return Err(EntryError::Truncated);
        }
        if checksum(term, index, &payload) != sum {
            return Err(EntryError::Checksum);
        }
        Ok(Some(Self {
            at: LogPosition { term, index },
            payload: payload.into(),
        }))
    }

    /// Time of the entry's stamp, in ms since the Unix epoch; `None` for entries of consensus itself.
    pub fn stamped_ms(&self) -> Result<Option<u64>, EntryError> {
        match self.decode()? {
            EntryPayload::Normal(batch) => Ok(Some(batch.stamp.at_ms)),
            EntryPayload::Blank | EntryPayload::Membership(_) => Ok(None),
        }
    }

    pub(super) fn decode(&self) -> Result<crate::types::Payload, EntryError> {
        codec::decode_payload(self.payload.clone()).map_err(|error| EntryError::Payload {
            index: self.at.index,
            reason: error.to_string(),
        })
    }
}

fn checksum(term: u64, index: u64, payload: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&(payload.len() as u64).to_le_bytes());
    hasher.update(&term.to_le_bytes());
    hasher.update(&index.to_le_bytes());
    hasher.update(payload);
    hasher.finalize()
}

/// Fills `buffer`. Returns `false` when the input had ended already.
fn fill(from: &mut impl Read, buffer: &mut [u8]) -> Result<bool, EntryError> {
    let mut filled = 0;
    while filled < buffer.len() {
        match from.read(&mut buffer[filled..]) {
            Ok(0) if filled == 0 => return Ok(false),
            Ok(0) => return Err(EntryError::Truncated),
            Ok(count) => filled += count,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error.into()),
        }
    }
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn two_entries() -> BytesMut {
        let mut out = BytesMut::new();
        for (index, payload) in [(7, "payload"), (8, "")] {
            let entry = LogEntry {
                at: LogPosition { term: 3, index },
                payload: Bytes::from_static(payload.as_bytes()),
            };
            let before = out.len();
            entry.encode_to(&mut out);
            assert_eq!(out.len() - before, entry.encoded_len());
        }
        out
    }

    fn all(mut bytes: &[u8]) -> Result<Vec<u64>, EntryError> {
        let mut read = Vec::new();
        while let Some(entry) = LogEntry::read(&mut bytes)? {
            read.push(entry.at.index);
        }
        Ok(read)
    }

    #[test]
    fn entries_are_read_as_they_were_encoded_and_every_flipped_bit_is_detected() {
        let whole = two_entries();
        assert_eq!(all(&whole).unwrap(), [7, 8]);
        for at in 0..whole.len() * 8 {
            let mut damaged = whole.clone();
            damaged[at / 8] ^= 1 << (at % 8);
            assert!(all(&damaged).is_err(), "bit {at}");
        }
    }

    #[test]
    fn input_that_ends_inside_an_entry_is_an_error_and_between_entries_it_is_the_end() {
        let whole = two_entries();
        let first = FRAME_BYTES + 7;
        for length in 0..whole.len() {
            let read = all(&whole[..length]);
            match length {
                0 => assert_eq!(read.unwrap(), Vec::<u64>::new()),
                _ if length == first => assert_eq!(read.unwrap(), [7]),
                _ => assert!(matches!(read, Err(EntryError::Truncated)), "{length}"),
            }
        }
    }
}
