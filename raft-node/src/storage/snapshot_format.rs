//! The format of snapshot files, written and read one part at a time.
//!
//! ```text
//!  ├ magic, version ┼ frame HEADER: cluster, group, meta ┼ frame PART … ┼ frame END: number of parts ┤
//! ```
//! A frame consists of tag, length, checksum and bytes. The checksum includes the frame's number, so that
//! missing, repeated and exchanged frames are noticed.

use std::io;
use std::sync::Arc;

use bytes::{Buf, BufMut, Bytes, BytesMut};
use prost::Message;

use super::codec;
use super::error::{StorageError, attempt};
use super::identity::Identity;
use crate::machine::{Machine, RestoreError};
use crate::platform::block_on;
use crate::platform::disk::File;
use crate::types::{Snapshot, SnapshotMeta};

// Persisted: never reuse a number.
const MAGIC: &[u8; 8] = b"USHERSNP";
const VERSION: u32 = 1;
const HEADER: u8 = 1;
const PART: u8 = 2;
const END: u8 = 3;
/// Length of a frame's tag, length and checksum.
const FRAME_HEADER_BYTES: usize = 1 + 8 + 4;
const END_FRAME_BYTES: usize = FRAME_HEADER_BYTES + 8;
/// Files are written and read in blocks of about this size.
const BLOCK_BYTES: usize = 1 << 20;
/// A file is synced after so many bytes, because one large sync would delay those of the log.
const UNSYNCED_BYTES_MAX: u64 = 4 << 20;
/// A longer frame is verified before memory is allocated for it, because its length may be damaged.
const UNVERIFIED_BYTES_MAX: u64 = 8 << 20;

#[derive(Clone, PartialEq, Message)]
struct HeaderRecord {
    // Persisted: never reuse a tag.
    #[prost(bytes = "bytes", tag = "1")]
    cluster: Bytes,
    #[prost(uint32, tag = "2")]
    group: u32,
    #[prost(bytes = "bytes", tag = "3")]
    meta: Bytes,
}

/// Decodes the snapshot file of any node of `cluster`, verifying all checksums.
pub(crate) fn read_snapshot(cluster: u128, group: u32, file: Bytes) -> Result<Snapshot, StorageError> {
    let frames = FrameReader {
        path: "the snapshot".to_owned(),
        group,
        file: None,
        file_bytes: file.len() as u64,
        offset: 0,
        buffer: file,
        number: 0,
    };
    // The node does not matter: snapshots do not contain it.
    let identity = Identity { cluster, node: 0 };
    block_on(async { SnapshotReader::begin(frames, identity).await?.load().await })
}

/// Writes a snapshot into an empty file.
pub(super) struct SnapshotWriter {
    file: Arc<dyn File>,
    buffer: BytesMut,
    written: u64,
    synced: u64,
    /// Number of the next frame.
    number: u64,
}

impl SnapshotWriter {
    pub(super) fn new(file: Arc<dyn File>, identity: Identity, group: u32, meta: &SnapshotMeta) -> Self {
        let mut writer = Self {
            file,
            buffer: BytesMut::new(),
            written: 0,
            synced: 0,
            number: 0,
        };
        writer.buffer.put_slice(MAGIC);
        writer.buffer.put_u32_le(VERSION);
        let header = HeaderRecord {
            cluster: Bytes::copy_from_slice(&identity.cluster.to_le_bytes()),
            group,
            meta: codec::encode_snapshot_meta(meta),
        };
        writer.put_frame(HEADER, &header.encode_to_vec());
        writer
    }

    pub(super) async fn add(&mut self, part: &[u8]) -> io::Result<()> {
        self.put_frame(PART, part);
        if self.buffer.len() >= BLOCK_BYTES {
            self.write_buffer().await?;
        }
        if self.written - self.synced >= UNSYNCED_BYTES_MAX {
            self.file.sync().await?;
            self.synced = self.written;
        }
        Ok(())
    }

    /// Completes and syncs the file. Returns its length.
    pub(super) async fn finish(mut self) -> io::Result<u64> {
        let parts = self.number - 1;
        self.put_frame(END, &parts.to_le_bytes());
        self.write_buffer().await?;
        self.file.sync().await?;
        Ok(self.written)
    }

    fn put_frame(&mut self, tag: u8, bytes: &[u8]) {
        self.buffer.put_slice(&frame_header(self.number, tag, bytes));
        self.buffer.put_slice(bytes);
        self.number += 1;
    }

    async fn write_buffer(&mut self) -> io::Result<()> {
        let (offset, block) = (self.written, self.buffer.split().freeze());
        self.written += block.len() as u64;
        self.file.write_at(offset, block).await
    }
}

/// Reads a snapshot file, and verifies each part before it returns it.
pub(crate) struct SnapshotReader {
    pub(crate) meta: SnapshotMeta,
    frames: FrameReader,
    has_ended: bool,
}

impl SnapshotReader {
    /// Reads and verifies the header. `path` is used in errors only.
    pub(super) async fn open(
        file: Arc<dyn File>,
        path: String,
        identity: Identity,
        group: u32,
    ) -> Result<Self, StorageError> {
        let frames = FrameReader {
            file_bytes: attempt("measure", &path, file.len()).await?,
            path,
            group,
            file: Some(file),
            offset: 0,
            buffer: Bytes::new(),
            number: 0,
        };
        Self::begin(frames, identity).await
    }

    async fn begin(mut frames: FrameReader, identity: Identity) -> Result<Self, StorageError> {
        let mut prelude = frames.take(12).await?;
        if prelude.split_to(8) != MAGIC[..] {
            return Err(frames.damaged(0, "it does not begin like a snapshot"));
        }
        let version = prelude.get_u32_le();
        if version > VERSION {
            return Err(StorageError::UnsupportedVersion {
                path: frames.path,
                found: version,
                supported: VERSION,
            });
        }
        if version != VERSION {
            return Err(frames.damaged(8, "its format version never existed"));
        }
        let (tag, bytes) = frames.next().await?;
        let damaged = |reason: &str| frames.damaged(12, reason);
        let header = HeaderRecord::decode(bytes).ok().filter(|_| tag == HEADER);
        let header = header.ok_or_else(|| damaged("its header cannot be read"))?;
        let cluster = header.cluster.as_ref().try_into().map(u128::from_le_bytes);
        let cluster = cluster.map_err(|_| damaged("its header names no cluster"))?;
        // Only the cluster is checked: an operator may have restored the file from another node.
        let node = identity.node;
        identity.check(Identity { cluster, node }, &frames.path)?;
        if header.group != frames.group {
            return Err(damaged("its header and its file name contain different groups"));
        }
        let meta = codec::decode_snapshot_meta(header.meta)
            .map_err(|error| damaged(&format!("its metadata cannot be read: {error}")))?;
        Ok(Self {
            meta,
            frames,
            has_ended: false,
        })
    }

    pub(crate) fn file_bytes(&self) -> u64 {
        self.frames.file_bytes
    }

    /// The number of parts according to the end of the file.
    pub(crate) async fn count_parts(&self) -> Result<u64, StorageError> {
        let offset = self.file_bytes().saturating_sub(END_FRAME_BYTES as u64);
        let end = self.frames.read(offset, END_FRAME_BYTES).await?;
        let (header, bytes) = end.split_at(FRAME_HEADER_BYTES);
        let count = end.slice(FRAME_HEADER_BYTES..).get_u64_le();
        if *header != frame_header(count.wrapping_add(1), END, bytes) {
            return Err(self.frames.damaged(offset, MISPLACED_END));
        }
        Ok(count)
    }

    /// The next part; `None` after the last one of a complete file.
    pub(crate) async fn next_part(&mut self) -> Result<Option<Bytes>, StorageError> {
        if self.has_ended {
            return Ok(None);
        }
        let (offset, parts) = (self.frames.offset, self.frames.number - 1);
        let (tag, bytes) = self.frames.next().await?;
        let is_last = self.frames.offset == self.frames.file_bytes;
        match tag {
            PART => Ok(Some(bytes)),
            END if is_last && bytes.as_ref() == parts.to_le_bytes() => {
                self.has_ended = true;
                Ok(None)
            }
            _ => Err(self.frames.damaged(offset, MISPLACED_END)),
        }
    }

    /// Verifies the rest of the file.
    pub(super) async fn verify(&mut self) -> Result<(), StorageError> {
        while self.next_part().await?.is_some() {}
        Ok(())
    }

    /// Reads all parts into memory.
    pub(super) async fn load(mut self) -> Result<Snapshot, StorageError> {
        let mut parts = Vec::new();
        while let Some(part) = self.next_part().await? {
            parts.push(part);
        }
        Ok(Snapshot {
            meta: self.meta,
            snapshot: parts,
        })
    }

    /// Replaces a machine's state with the file's. Blocks the thread.
    ///
    /// # Errors
    /// The outer error concerns the file, and the inner one the contents of an intact part.
    pub(crate) fn restore(mut self, machine: &mut dyn Machine) -> Result<Result<(), RestoreError>, StorageError> {
        let mut unreadable = None;
        let restored = machine.restore_from(&mut (0..).map_while(|part| {
            if unreadable.is_some() {
                return None;
            }
            let next = block_on(self.next_part()).map_err(|error| {
                let reason = error.to_string();
                unreadable = Some(error);
                RestoreError { part, reason }
            });
            next.transpose()
        }));
        match unreadable {
            Some(error) => Err(error),
            None if restored.is_ok() => block_on(self.verify()).map(Ok),
            None => Ok(restored),
        }
    }
}

const MISPLACED_END: &str = "its end is not where it should be";
const CUT_OFF: &str = "it is cut off, or a length is damaged";
const WRONG_CHECKSUM: &str = "a checksum does not match";

/// Reads the frames of a snapshot file.
struct FrameReader {
    path: String,
    group: u32,
    /// `None` if `buffer` has the whole file.
    file: Option<Arc<dyn File>>,
    file_bytes: u64,
    /// Position of `buffer` in the file.
    offset: u64,
    buffer: Bytes,
    /// Number of the next frame.
    number: u64,
}

impl FrameReader {
    async fn next(&mut self) -> Result<(u8, Bytes), StorageError> {
        let start = self.offset;
        let header = self.take(FRAME_HEADER_BYTES).await?;
        let mut fields = &header[..];
        let (tag, length, sum) = (fields.get_u8(), fields.get_u64_le(), fields.get_u32_le());
        if length > self.file_bytes - self.offset {
            return Err(self.damaged(start, CUT_OFF));
        }
        if length > UNVERIFIED_BYTES_MAX.max(self.buffer.len() as u64) {
            let (mut hasher, end) = (hasher(self.number, tag, length), self.offset + length);
            for at in (self.offset..end).step_by(BLOCK_BYTES) {
                let count = (end - at).min(BLOCK_BYTES as u64);
                hasher.update(&self.read(at, count as usize).await?);
            }
            if hasher.finalize() != sum {
                return Err(self.damaged(start, WRONG_CHECKSUM));
            }
        }
        let bytes = self.take(length as usize).await?;
        if header[..] != frame_header(self.number, tag, &bytes) {
            return Err(self.damaged(start, WRONG_CHECKSUM));
        }
        self.number += 1;
        Ok((tag, bytes))
    }

    /// The next `count` bytes.
    async fn take(&mut self, count: usize) -> Result<Bytes, StorageError> {
        if self.buffer.len() < count {
            let from = self.offset + self.buffer.len() as u64;
            // The header is read alone, because some callers need nothing else.
            let block = if self.number == 0 { 0 } else { BLOCK_BYTES };
            let ahead = (self.file_bytes - from).min(block as u64) as usize;
            let more = self.read(from, ahead.max(count - self.buffer.len())).await?;
            self.buffer = [&self.buffer[..], &more[..]].concat().into();
        }
        self.offset += count as u64;
        Ok(self.buffer.split_to(count))
    }

    /// Exactly `count` bytes of the file.
    async fn read(&self, offset: u64, count: usize) -> Result<Bytes, StorageError> {
        let bytes = match &self.file {
            Some(file) if offset + count as u64 <= self.file_bytes => {
                attempt("read", &self.path, file.read_at(offset, count)).await?
            }
            _ => Bytes::new(),
        };
        if bytes.len() < count {
            return Err(self.damaged(offset, CUT_OFF));
        }
        Ok(bytes)
    }

    fn damaged(&self, offset: u64, reason: &str) -> StorageError {
        StorageError::damaged(&self.path, offset as usize, Some(self.group), reason)
    }
}

fn frame_header(number: u64, tag: u8, bytes: &[u8]) -> [u8; FRAME_HEADER_BYTES] {
    let mut hasher = hasher(number, tag, bytes.len() as u64);
    hasher.update(bytes);
    let mut header = [0; FRAME_HEADER_BYTES];
    let mut fields = &mut header[..];
    fields.put_u8(tag);
    fields.put_u64_le(bytes.len() as u64);
    fields.put_u32_le(hasher.finalize());
    header
}

/// The checksum of a frame before its bytes.
fn hasher(number: u64, tag: u8, length: u64) -> crc32fast::Hasher {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&number.to_le_bytes());
    hasher.update(&length.to_le_bytes());
    hasher.update(&[tag]);
    hasher
}
