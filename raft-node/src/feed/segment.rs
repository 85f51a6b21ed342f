//! Names and contents of the feed's files. Peers send facts in the same format. Numbers are big-endian.
//!
//! | part | bytes |
//! |---|---|
//! | header | `USHFEED1`, cluster (16), group (4), number of the first fact (8) |
//! | each entry | number of facts (4), log index (8), time in ms (8), length (4), facts |
//! | trailer | CRC-32 of everything before it (4) |

use bytes::{Buf, BufMut, Bytes};

use super::Facts;

pub(super) const DIRECTORY: &str = "feed";

const MAGIC: &[u8; 8] = b"USHFEED1";
const HEADER_BYTES: usize = 36;
const ENTRY_HEADER_BYTES: usize = 24;
const TRAILER_BYTES: usize = 4;

/// What the name of a segment's file states, so that a start reads no file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct SegmentName {
    pub(super) first: u64,
    /// Number of the fact that follows.
    pub(super) end: u64,
    /// Time of its last fact.
    pub(super) newest_ms: u64,
    pub(super) bytes: u64,
}

impl SegmentName {
    /// `None` if there are no entries, or if they are not consecutive.
    pub(super) fn of(entries: &[Facts]) -> Option<Self> {
        let (first, last) = (entries.first()?.first, entries.last()?);
        let follows = |next, facts: &Facts| (facts.first == next && facts.count > 0).then(|| facts.end());
        Some(Self {
            first,
            end: entries.iter().try_fold(first, follows)?,
            newest_ms: last.at_ms,
            bytes: encoded_bytes(entries) as u64,
        })
    }

    pub(super) fn path(self, group: u32) -> String {
        let Self {
            first,
            end,
            newest_ms,
            bytes,
        } = self;
        format!("{DIRECTORY}/{group:08x}-{first:016x}-{end:016x}-{newest_ms:x}-{bytes:x}.seg")
    }

    /// The segment of `group` that a file has this name for.
    pub(super) fn parse(file: &str, group: u32) -> Option<Self> {
        let parts = file.strip_suffix(".seg")?.split('-');
        let numbers = parts.map(|part| u64::from_str_radix(part, 16).ok());
        let [_, first, end, newest_ms, bytes] = numbers.collect::<Option<Vec<_>>>()?[..] else {
            return None;
        };
        let name = Self {
            first,
            end,
            newest_ms,
            bytes,
        };
        let is_own = name.path(group) == format!("{DIRECTORY}/{file}");
        (is_own && (1..end).contains(&first)).then_some(name)
    }
}

fn encoded_bytes(entries: &[Facts]) -> usize {
    let sizes = entries.iter().map(|facts| ENTRY_HEADER_BYTES + facts.bytes.len());
    HEADER_BYTES + sizes.sum::<usize>() + TRAILER_BYTES
}

/// Encodes consecutive entries.
pub(super) fn encode(cluster: u128, group: u32, entries: &[Facts]) -> Bytes {
    let mut out = Vec::with_capacity(encoded_bytes(entries));
    out.put_slice(MAGIC);
    out.put_u128(cluster);
    out.put_u32(group);
    out.put_u64(entries.first().map_or(0, |facts| facts.first));
    for facts in entries {
        out.put_u32(facts.count);
        out.put_u64(facts.index);
        out.put_u64(facts.at_ms);
        out.put_u32(facts.bytes.len() as u32);
        out.put_slice(&facts.bytes);
    }
    let checksum = crc32fast::hash(&out);
    out.put_u32(checksum);
    out.into()
}

/// `None` if the bytes are damaged, or belong to another cluster or group.
pub(super) fn decode(cluster: u128, group: u32, mut bytes: Bytes) -> Option<Vec<Facts>> {
    let length = bytes.len().checked_sub(TRAILER_BYTES);
    let mut body = bytes.split_to(length.filter(|length| *length >= HEADER_BYTES)?);
    let is_intact = bytes.get_u32() == crc32fast::hash(&body)
        && body.split_to(MAGIC.len()) == MAGIC[..]
        && body.get_u128() == cluster
        && body.get_u32() == group;
    let mut first = is_intact.then(|| body.get_u64())?;
    let mut entries = Vec::new();
    while body.len() >= ENTRY_HEADER_BYTES {
        let (count, index, at_ms) = (body.get_u32(), body.get_u64(), body.get_u64());
        let length = body.get_u32() as usize;
        entries.push(Facts {
            first,
            count,
            index,
            at_ms,
            bytes: (count > 0 && length <= body.len()).then(|| body.split_to(length))?,
        });
        first = first.checked_add(count.into())?;
    }
    body.is_empty().then_some(entries)
}
