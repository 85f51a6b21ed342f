//! A run: one immutable file of the index, with the sorted keys of some archived events.
//!
//! ```text
//!  ├ block: 340 × (key, source) + CRC ┼ … ┼ sources: (event, file) ┼ first key of each block ┼ counts, CRC ┤
//! ```
//!
//! Only the trailer is in memory, so a look-up reads about one block.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};
use std::io;
use std::sync::Arc;

use bytes::{Buf, BufMut, Bytes, BytesMut};
use catalogue::archive::ArchiveKey;
use catalogue::blobs::BlobId;
use ledger::EventId;
use raft_node::platform::Disk;
use raft_node::platform::disk::File;

const BLOCK_ENTRIES: usize = 340;
pub(super) const ENTRY_BYTES: usize = 12;
const CRC_BYTES: usize = 4;
const BLOCK_BYTES: usize = BLOCK_ENTRIES * ENTRY_BYTES + CRC_BYTES;
const SOURCE_BYTES: u64 = 32;
/// Number of sources, number of entries, CRC.
const FOOTER_BYTES: u64 = 16;
const WRITE_BYTES: usize = 256 << 10;

/// An archived event and its file.
pub(super) type Source = (EventId, BlobId);
/// A key, and the position of its source in the run.
type Entry = (ArchiveKey, u32);

pub(super) struct Run {
    pub(super) path: String,
    pub(super) sources: Vec<Source>,
    pub(super) entries: u64,
    first_keys: Vec<ArchiveKey>,
    file: Arc<dyn File>,
}

fn damaged(path: &str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, format!("{path} is damaged"))
}

/// `number` is that of the block, so that misplaced blocks are noticed.
fn checksum(number: u64, bytes: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&number.to_le_bytes());
    hasher.update(bytes);
    hasher.finalize()
}

/// The bytes before a checksum, if it matches.
fn verified(mut bytes: Bytes, number: u64) -> Option<Bytes> {
    let mut expected = bytes.split_off(bytes.len().checked_sub(CRC_BYTES)?);
    (expected.get_u32_le() == checksum(number, &bytes)).then_some(bytes)
}

impl Run {
    /// Opens a file and verifies its trailer.
    pub(super) async fn open(disk: &dyn Disk, path: String) -> io::Result<Self> {
        let file = disk.open(&path, false).await?;
        let length = file.len().await?;
        let mut footer = file
            .read_at(length.saturating_sub(FOOTER_BYTES), FOOTER_BYTES as usize)
            .await?;
        let counts = footer.try_get_u32_le().ok().zip(footer.try_get_u64_le().ok());
        let (sources, entries) = counts
            .filter(|(_, entries)| *entries < length)
            .ok_or_else(|| damaged(&path))?;
        let blocks = entries.div_ceil(BLOCK_ENTRIES as u64);
        let begin = entries * ENTRY_BYTES as u64 + blocks * CRC_BYTES as u64;
        let trailer_bytes = u64::from(sources) * SOURCE_BYTES + blocks * 8 + FOOTER_BYTES;
        if begin + trailer_bytes != length {
            return Err(damaged(&path));
        }
        let trailer = file.read_at(begin, trailer_bytes as usize).await?;
        let trailer = Some(trailer).filter(|read| read.len() as u64 == trailer_bytes);
        let trailer = trailer.and_then(|trailer| verified(trailer, u64::MAX));
        let mut trailer = trailer.ok_or_else(|| damaged(&path))?;
        let source = |_| (EventId(trailer.get_u128_le()), BlobId(trailer.get_u128_le()));
        let sources = (0..sources).map(source).collect();
        let first_keys = (0..blocks).map(|_| ArchiveKey(trailer.get_u64_le()));
        Ok(Self {
            first_keys: first_keys.collect(),
            path,
            sources,
            entries,
            file,
        })
    }

    /// Writes the run of some events.
    pub(super) async fn create(
        disk: &dyn Disk,
        path: String,
        events: Vec<(Source, Vec<ArchiveKey>)>,
    ) -> io::Result<Self> {
        let (mut sources, mut entries) = (Vec::new(), Vec::new());
        for (position, (source, keys)) in (0..).zip(events) {
            sources.push(source);
            entries.extend(keys.into_iter().map(|key| (key, position)));
        }
        entries.sort_unstable();
        let mut writer = Writer::new(disk, &path).await?;
        for entry in entries {
            writer.push(entry).await?;
        }
        writer.finish(&sources).await?;
        Self::open(disk, path).await
    }

    /// Writes one run with the entries of several, without the sources that are not `wanted`.
    pub(super) async fn merge(
        disk: &dyn Disk,
        path: String,
        runs: &[Arc<Self>],
        wanted: &BTreeSet<Source>,
    ) -> io::Result<Self> {
        let mut sources = Vec::new();
        let mut seen = BTreeSet::new();
        // By run and old position. A source that two runs have after a crash is taken from the first.
        let mut positions = BTreeMap::new();
        for (number, run) in runs.iter().enumerate() {
            for (old, source) in (0u32..).zip(&run.sources) {
                if wanted.contains(source) && seen.insert(*source) {
                    positions.insert((number, old), sources.len() as u32);
                    sources.push(*source);
                }
            }
        }
        let mut cursors: Vec<Cursor<'_>> = runs.iter().map(|run| Cursor::new(run)).collect();
        let mut heads = BinaryHeap::new();
        for (number, cursor) in cursors.iter_mut().enumerate() {
            heads.extend(cursor.next().await?.map(|entry| Reverse((entry, number))));
        }
        let mut writer = Writer::new(disk, &path).await?;
        while let Some(Reverse(((key, old), number))) = heads.pop() {
            if let Some(position) = positions.get(&(number, old)) {
                writer.push((key, *position)).await?;
            }
            let next = cursors[number].next().await?;
            heads.extend(next.map(|entry| Reverse((entry, number))));
        }
        writer.finish(&sources).await?;
        Self::open(disk, path).await
    }

    /// The sources of sorted keys.
    pub(super) async fn find(&self, keys: &[ArchiveKey]) -> io::Result<Vec<(ArchiveKey, Source)>> {
        let mut found = Vec::new();
        let mut last: (Option<usize>, Vec<Entry>) = (None, Vec::new());
        for key in keys {
            let below = self.first_keys.partition_point(|first| first < key);
            let end = self.first_keys.partition_point(|first| first <= key);
            for number in below.saturating_sub(1)..end {
                if last.0 != Some(number) {
                    last = (Some(number), self.block(number).await?);
                }
                let from = last.1.partition_point(|(known, _)| known < key);
                for (_, position) in last.1[from..].iter().take_while(|it| it.0 == *key) {
                    let source = self.sources.get(*position as usize);
                    found.push((*key, *source.ok_or_else(|| damaged(&self.path))?));
                }
            }
        }
        Ok(found)
    }

    /// Reads the whole file back from the disk.
    pub(super) async fn verify(&self, disk: &dyn Disk) -> io::Result<()> {
        self.file.evict_cache();
        let stored = Self::open(disk, self.path.clone()).await?;
        for number in 0..stored.first_keys.len() {
            stored.block(number).await?;
        }
        Ok(())
    }

    async fn block(&self, number: usize) -> io::Result<Vec<Entry>> {
        let count = BLOCK_ENTRIES.min(self.entries as usize - number * BLOCK_ENTRIES);
        let offset = (number * BLOCK_BYTES) as u64;
        let bytes = self.file.read_at(offset, count * ENTRY_BYTES + CRC_BYTES);
        let bytes = verified(bytes.await?, number as u64);
        let bytes = bytes.filter(|bytes| bytes.len() == count * ENTRY_BYTES);
        let mut bytes = bytes.ok_or_else(|| damaged(&self.path))?;
        let entry = |_| (ArchiveKey(bytes.get_u64_le()), bytes.get_u32_le());
        Ok((0..count).map(entry).collect())
    }
}

struct Cursor<'a> {
    run: &'a Run,
    next_block: usize,
    entries: std::vec::IntoIter<Entry>,
}

impl<'a> Cursor<'a> {
    fn new(run: &'a Run) -> Self {
        Self {
            run,
            next_block: 0,
            entries: Vec::new().into_iter(),
        }
    }

    async fn next(&mut self) -> io::Result<Option<Entry>> {
        if self.entries.len() == 0 && self.next_block < self.run.first_keys.len() {
            self.entries = self.run.block(self.next_block).await?.into_iter();
            self.next_block += 1;
        }
        Ok(self.entries.next())
    }
}

/// Writes under the final name: a file that a crash has cut off has no valid trailer.
struct Writer {
    file: Arc<dyn File>,
    written: u64,
    buffer: BytesMut,
    entries: u64,
    /// Entries of the last block, which has no checksum yet.
    in_block: usize,
    first_keys: Vec<ArchiveKey>,
}

impl Writer {
    async fn new(disk: &dyn Disk, path: &str) -> io::Result<Self> {
        let file = disk.open(path, true).await?;
        file.set_len(0).await?;
        Ok(Self {
            file,
            written: 0,
            buffer: BytesMut::new(),
            entries: 0,
            in_block: 0,
            first_keys: Vec::new(),
        })
    }

    async fn push(&mut self, (key, position): Entry) -> io::Result<()> {
        if self.in_block == 0 {
            self.first_keys.push(key);
        }
        self.buffer.put_u64_le(key.0);
        self.buffer.put_u32_le(position);
        self.entries += 1;
        self.in_block += 1;
        if self.in_block == BLOCK_ENTRIES {
            self.end_block();
            if self.buffer.len() >= WRITE_BYTES {
                self.flush().await?;
            }
        }
        Ok(())
    }

    fn end_block(&mut self) {
        let block = &self.buffer[self.buffer.len() - self.in_block * ENTRY_BYTES..];
        let sum = checksum(self.first_keys.len() as u64 - 1, block);
        self.buffer.put_u32_le(sum);
        self.in_block = 0;
    }

    async fn flush(&mut self) -> io::Result<()> {
        let bytes = self.buffer.split().freeze();
        let offset = self.written;
        self.written += bytes.len() as u64;
        self.file.write_at(offset, bytes).await
    }

    async fn finish(mut self, sources: &[Source]) -> io::Result<()> {
        if self.in_block > 0 {
            self.end_block();
        }
        let mut trailer = BytesMut::new();
        for (event, file) in sources {
            trailer.put_u128_le(event.0);
            trailer.put_u128_le(file.0);
        }
        for key in &self.first_keys {
            trailer.put_u64_le(key.0);
        }
        trailer.put_u32_le(sources.len() as u32);
        trailer.put_u64_le(self.entries);
        self.buffer.put_slice(&trailer);
        self.buffer.put_u32_le(checksum(u64::MAX, &trailer));
        self.flush().await?;
        self.file.sync().await
    }
}

#[cfg(all(test, not(madsim)))]
mod tests {
    use raft_node::platform::Platform;

    use super::*;

    fn source(number: u64) -> Source {
        (EventId(number.into()), BlobId((number + 100).into()))
    }

    /// Event `n` has the multiples of `n` below 3,000.
    fn event(number: u64) -> (Source, Vec<ArchiveKey>) {
        let keys = (0..3_000).step_by(number as usize).map(ArchiveKey);
        (source(number), keys.collect())
    }

    /// Key 0 belongs to 400 events, so it spans two blocks.
    #[tokio::test]
    async fn merged_runs_find_every_key_of_the_wanted_events_and_notice_a_flipped_bit() {
        let directory = tempfile::tempdir().expect("a directory");
        let disk = Platform::os(directory.path()).expect("a platform").disk;
        let mut runs = Vec::new();
        for (name, numbers) in [("a", 1..200), ("b", 150..401), ("c", 0..0)] {
            let run = Run::create(&*disk, name.to_owned(), numbers.map(event).collect());
            runs.push(Arc::new(run.await.expect("it is written")));
        }
        let wanted: BTreeSet<Source> = (1..401).filter(|n| *n != 7).map(source).collect();
        let merged = Run::merge(&*disk, "d".to_owned(), &runs, &wanted).await;
        let merged = merged.expect("it is written");

        let keys: Vec<ArchiveKey> = (0..3_010).map(ArchiveKey).collect();
        let mut found = merged.find(&keys).await.expect("it is intact");
        found.sort_unstable();
        let events = (1..401).filter(|n| *n != 7).map(event);
        let pairs = events.flat_map(|(source, keys)| keys.into_iter().map(move |it| (it, source)));
        let mut expected: Vec<_> = pairs.collect();
        expected.sort_unstable();
        assert_eq!(found, expected);

        let length = merged.file.len().await.expect("a length");
        for offset in [0, 5_000, length - 700, length - 14, length - 6, length - 1] {
            let byte = merged.file.read_at(offset, 1).await.expect("a byte");
            let flipped = merged.file.write_at(offset, vec![byte[0] ^ 4].into());
            flipped.await.expect("it is written");
            assert!(merged.verify(&*disk).await.is_err(), "at {offset}");
            let repaired = merged.file.write_at(offset, byte);
            repaired.await.expect("it is written");
            merged.verify(&*disk).await.expect("it is intact");
        }
    }
}
