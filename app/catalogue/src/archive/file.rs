//! The file of an archived event.
//!
//! ```text
//!  ├ magic, version ┼ frame: record, seal, parts per shard ┼ frame: keys ┼ frame: holdings ┼ frame: part … ┤
//! ```
//!
//! A frame consists of length, CRC-32 and bytes. The parts of a shard are a snapshot of a ledger that has only this
//! event, its *slice*. The record, the keys and the holdings of one person can be read without the rest.

use std::future::ready;
use std::ops::Range;

use bytes::{Buf, BufMut, Bytes, BytesMut};
use ledger::snapshot::Part;
use ledger::{BuyerId, Ledger, ShardId};
use prost::Message;
use proto::v1;
use proto::wire::Wire;

use super::{ArchiveKey, ArchivedEvent, Holdings, holdings};
use crate::EventRecord;
use crate::blobs::{BlobError, BlobId, BlobKey, BlobStore};

// Persisted.
const PRELUDE: &[u8; 12] = b"USHERARC\x01\0\0\0";
const FRAME_HEADER_BYTES: usize = 8;
const HOLDINGS_FRAME: usize = 2;

/// The contents of a file.
pub struct EventFile {
    pub record: EventRecord,
    pub seal: u64,
    /// One for each shard that the cluster had, beginning with shard 1. Those of shards without the event are empty.
    pub slices: Vec<Ledger>,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileError {
    #[error(transparent)]
    Blob(#[from] BlobError),
    /// The file is damaged, or was written by a newer release.
    #[error("the file of an archived event cannot be read: {0}")]
    Format(String),
}

pub(super) fn malformed(reason: impl ToString) -> FileError {
    FileError::Format(reason.to_string())
}

impl EventFile {
    pub fn slice(&self, shard: ShardId) -> Option<&Ledger> {
        self.slices.get(usize::from(shard.0).checked_sub(1)?)
    }

    /// The file of an event, from [`Ledger::event_parts`] of every shard.
    ///
    /// # Errors
    /// The parts contradict each other.
    pub fn encode(record: &EventRecord, seal: u64, shards: Vec<Vec<Part>>) -> Result<Bytes, FileError> {
        let slices = shards.iter().cloned().map(Ledger::from_parts);
        let slices = slices.collect::<Result<Vec<_>, _>>().map_err(malformed)?;
        let keys = ArchiveKey::all_of(&slices);
        let holdings = holdings::encode(&slices);
        drop(slices);
        let shards: Vec<Vec<Bytes>> = shards.into_iter().map(proto::archive::encode).collect();
        let header = v1::ArchiveHeader {
            record: Some(record.encode()),
            seal,
            parts: shards.iter().map(|parts| parts.len() as u32).collect(),
        };
        let keys: Vec<u8> = keys.iter().flat_map(|key| key.0.to_le_bytes()).collect();
        let mut file = BytesMut::from(&PRELUDE[..]);
        put_frame(&mut file, &header.encode_to_vec());
        put_frame(&mut file, &keys);
        put_frame(&mut file, &holdings);
        for part in shards.into_iter().flatten() {
            put_frame(&mut file, &part);
        }
        Ok(file.freeze())
    }

    /// Decodes a file. This takes about as long as restoring its orders from a snapshot.
    pub fn decode(mut file: Bytes) -> Result<Self, FileError> {
        if !file.starts_with(PRELUDE) {
            return Err(malformed("it has an unknown format"));
        }
        file.advance(PRELUDE.len());
        let (record, seal, counts) = decode_header(take_frame(&mut file)?)?;
        for _keys_and_holdings in 0..2 {
            take_frame(&mut file)?;
        }
        let mut slices = Vec::new();
        for (shard, count) in (1..=u16::MAX).map(ShardId).zip(counts) {
            let parts = (0..count).map(|_| take_frame(&mut file));
            let parts = parts.collect::<Result<Vec<_>, _>>()?;
            slices.push(proto::archive::decode(shard, &parts).map_err(malformed)?);
        }
        if !file.is_empty() {
            return Err(malformed("it continues after its last part"));
        }
        Ok(Self { record, seal, slices })
    }
}

/// The record of an archived event, without reading its orders.
pub async fn read_record(blobs: &dyn BlobStore, file: BlobId) -> Result<EventRecord, FileError> {
    Ok(decode_header(read_frame(blobs, file, 0).await?)?.0)
}

/// [`ArchiveKey::all_of`] an archived event, without reading its orders.
pub async fn read_keys(blobs: &dyn BlobStore, file: BlobId) -> Result<Vec<ArchiveKey>, FileError> {
    let frame = read_frame(blobs, file, 1).await?;
    let (keys, _) = frame.as_chunks::<8>();
    let keys = keys.iter().map(|key| ArchiveKey(u64::from_le_bytes(*key)));
    Ok(keys.collect())
}

/// What a person has of an archived event, without reading what others have.
pub async fn read_holdings(
    blobs: &dyn BlobStore,
    archived: &ArchivedEvent,
    person: BuyerId,
) -> Result<Holdings, FileError> {
    let (key, event) = (BlobKey::archive(archived.contents.file), archived.event);
    if let Some(frame) = locate_frame(blobs, key, HOLDINGS_FRAME).await? {
        let body = frame.start + FRAME_HEADER_BYTES as u64;
        let read = |part: Range<u64>| blobs.read_range(key, body + part.start..body + part.end);
        match holdings::find(read, event, person).await {
            Err(FileError::Format(_)) => {}
            found => return found,
        }
    }
    let body = verified_frame(blobs, key, HOLDINGS_FRAME).await?;
    let inside = |offset: u64| offset.min(body.len() as u64) as usize;
    let read = |part: Range<u64>| ready(Ok(body.slice(inside(part.start)..inside(part.end))));
    holdings::find(read, event, person).await
}

/// Reads one frame. If its checksum is wrong, the store verifies and repairs the whole file.
async fn read_frame(blobs: &dyn BlobStore, file: BlobId, number: usize) -> Result<Bytes, FileError> {
    let key = BlobKey::archive(file);
    if let Some(range) = locate_frame(blobs, key, number).await?
        && let Ok(frame) = take_frame(&mut blobs.read_range(key, range).await?)
    {
        return Ok(frame);
    }
    verified_frame(blobs, key, number).await
}

/// Where a frame is, by lengths that are not verified; `None` if the file is certainly damaged.
async fn locate_frame(blobs: &dyn BlobStore, key: BlobKey, number: usize) -> Result<Option<Range<u64>>, BlobError> {
    let mut range = 0..PRELUDE.len() as u64;
    let mut is_plausible = blobs.read_range(key, range.clone()).await? == PRELUDE[..];
    for _ in 0..=number {
        let body = range.end + FRAME_HEADER_BYTES as u64;
        let length = blobs.read_range(key, range.end..body).await?.try_get_u32_le();
        is_plausible &= length.is_ok();
        range = range.end..body + u64::from(length.unwrap_or(0));
    }
    Ok(is_plausible.then_some(range))
}

async fn verified_frame(blobs: &dyn BlobStore, key: BlobKey, number: usize) -> Result<Bytes, FileError> {
    let mut whole = blobs.read(key).await?;
    if !whole.starts_with(PRELUDE) {
        return Err(malformed("it has an unknown format"));
    }
    whole.advance(PRELUDE.len());
    for _ in 0..number {
        take_frame(&mut whole)?;
    }
    take_frame(&mut whole)
}

fn decode_header(frame: Bytes) -> Result<(EventRecord, u64, Vec<u32>), FileError> {
    let header = v1::ArchiveHeader::decode(frame).map_err(malformed)?;
    let record = Wire::decode(header.record, "record").map_err(malformed)?;
    Ok((record, header.seal, header.parts))
}

pub(super) fn put_frame(file: &mut BytesMut, bytes: &[u8]) {
    let length = u32::try_from(bytes.len()).expect("parts are small, and keys take 8 bytes each");
    file.put_u32_le(length);
    file.put_u32_le(checksum(bytes));
    file.put_slice(bytes);
}

pub(super) fn take_frame(rest: &mut Bytes) -> Result<Bytes, FileError> {
    let length = rest.try_get_u32_le().map_err(malformed)? as usize;
    let expected = rest.try_get_u32_le().map_err(malformed)?;
    if length > rest.len() || checksum(&rest[..length]) != expected {
        return Err(malformed("a checksum does not match"));
    }
    Ok(rest.split_to(length))
}

/// Includes the length, so that zeros are no empty frame.
fn checksum(bytes: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&(bytes.len() as u64).to_le_bytes());
    hasher.update(bytes);
    hasher.finalize()
}
