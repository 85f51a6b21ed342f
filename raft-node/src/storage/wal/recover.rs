//! Recovery: reads and replays all segments in order, removes a torn write at the end, and refuses every log
//! that no crash can have left behind.
//!
//! | found | meaning | action |
//! |---|---|---|
//! | an invalid record in the last segment, no valid one after it | a torn write | zeroed and synced |
//! | an invalid record, then valid ones of the same unsynced write | a torn, reordered write | zeroed and synced |
//! | an invalid record, then one written when the first was durable | damage | refused |
//! | an invalid record in an earlier segment | damage: it was sealed and synced before the next was named | refused |
//! | a missing segment, or entries that a checkpoint lists and no segment contains | lost files | refused |
//!
//! Everything that was recovered is durable when [`recover`] returns, also what the previous process had not
//! synced.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use probes::planted;

use super::record::{self, ALIGN_BYTES, EntryId, FRAME_BYTES, Location, Parsed, Record, group_hint, parse};
use super::segment::{self, HEADER_BYTES, Header, Name, ZERO_CHUNK_BYTES};
use crate::platform::Disk;
use crate::platform::disk::File;
use crate::storage::error::{StorageError, attempt};
use crate::storage::file::read_whole;
use crate::storage::group_log::GroupLog;
use crate::storage::identity::Identity;

#[derive(Clone, Debug)]
pub(crate) struct RecoveredEntry {
    /// Sequence number of the segment that contains it.
    pub(crate) segment: u64,
    pub(crate) term: u64,
    pub(crate) payload: Bytes,
}

impl RecoveredEntry {
    pub(crate) fn record_bytes(&self) -> u64 {
        record::entry_size(self.payload.len()) as u64
    }
}

/// The last segment of the log, to which records are appended.
pub(crate) struct OpenSegment {
    pub(crate) file: Arc<dyn File>,
    pub(crate) sequence: u64,
    pub(crate) size: u32,
    /// Offset of the next record.
    pub(crate) written: u32,
}

pub(crate) struct Recovered {
    pub(crate) groups: BTreeMap<u32, GroupLog<RecoveredEntry>>,
    /// Sequence and size of each segment, oldest first.
    pub(crate) segments: Vec<(u64, u64)>,
    /// `None` when there is no segment, or the last one is sealed.
    pub(crate) open: Option<OpenSegment>,
    /// Numbers in the names of the spare files.
    pub(crate) spares: Vec<u64>,
}

/// Entries that a checkpoint lists and no record has contained yet are `None`.
type Replay = BTreeMap<u32, GroupLog<Option<RecoveredEntry>>>;

/// Reads the log, which must belong to `identity`. The result is empty when the directory has no segments.
pub(crate) async fn recover(disk: &dyn Disk, identity: Identity) -> Result<Recovered, StorageError> {
    let names = attempt("list", segment::DIRECTORY, disk.list(segment::DIRECTORY)).await?;
    if !names.is_empty() {
        // If the previous process was killed before it synced the directory, a power cut could still undo its
        // renames.
        attempt("sync", segment::DIRECTORY, disk.sync_dir(segment::DIRECTORY)).await?;
    }
    let (mut sequences, mut spares) = (Vec::new(), Vec::new());
    for name in &names {
        match segment::parse_name(name) {
            Some(Name::Segment(number)) => sequences.push(number),
            Some(Name::Spare(number)) => spares.push(number),
            None => {}
        }
    }
    for pair in sequences.windows(2) {
        if pair[1] != pair[0] + 1 {
            return Err(StorageError::MissingSegment {
                path: segment::path(pair[0] + 1),
            });
        }
    }

    let mut replay = Replay::new();
    let mut segments = Vec::with_capacity(sequences.len());
    let mut open = None;
    for (at, sequence) in sequences.iter().copied().enumerate() {
        let path = segment::path(sequence);
        let is_last = at + 1 == sequences.len();
        let contents = read_whole(disk, &path)
            .await?
            .ok_or_else(|| StorageError::MissingSegment { path: path.clone() })?;
        let header = Header::decode(&path, &contents)?;
        identity.check(header.identity, &path)?;
        if header.sequence != sequence {
            return Err(StorageError::damaged(
                &path,
                0,
                None,
                format!("its header belongs to segment {:016x}", header.sequence),
            ));
        }
        segments.push((sequence, header.size));
        let end = replay_segment(&mut replay, &path, &contents, &header, at == 0)?;
        match end {
            // The previous process may have been killed before it synced the seal.
            SegmentEnd::Sealed if is_last => {
                let file = attempt("open", &path, disk.open(&path, false)).await?;
                rewrite_durably(&*file, &path, contents).await?;
            }
            SegmentEnd::Sealed => {}
            SegmentEnd::Open(offset) if is_last => open = Some(reopen(disk, &path, &contents, &header, offset).await?),
            SegmentEnd::Open(offset) => {
                let group = group_hint(&contents, offset);
                return Err(StorageError::damaged(
                    &path,
                    offset,
                    group,
                    "a record cannot be read, and a later segment exists",
                ));
            }
        }
    }
    let groups = check_complete(replay)?;
    Ok(Recovered {
        groups,
        segments,
        open,
        spares,
    })
}

/// How the valid records of a segment end.
enum SegmentEnd {
    /// With a seal.
    Sealed,
    /// At this offset, and nothing after it was ever durable.
    Open(usize),
}

fn replay_segment(
    replay: &mut Replay,
    path: &str,
    contents: &Bytes,
    header: &Header,
    is_first: bool,
) -> Result<SegmentEnd, StorageError> {
    let mut offset = HEADER_BYTES;
    loop {
        match parse(contents, location(header, offset)) {
            Parsed::Valid {
                record: Record::Sealed, ..
            } => return Ok(SegmentEnd::Sealed),
            Parsed::Valid {
                group, record, bytes, ..
            } => {
                apply(replay, group, record, header.sequence, is_first)
                    .map_err(|reason| StorageError::damaged(path, offset, Some(group), reason))?;
                offset += bytes;
            }
            Parsed::Unknown { group, kind } => {
                let reason = format!("a record of kind {kind} is intact, but this release cannot decode it");
                return Err(StorageError::damaged(path, offset, Some(group), reason));
            }
            Parsed::Unwritten | Parsed::Invalid => break,
        }
    }
    if offset < header.head_bytes as usize {
        return Err(StorageError::damaged(
            path,
            offset,
            group_hint(contents, offset),
            "a checkpoint cannot be read",
        ));
    }
    let (mut later, end) = (offset + ALIGN_BYTES, end_of_data(contents));
    while later < end && later + FRAME_BYTES <= contents.len() {
        if let Parsed::Valid { synced_upto, .. } = parse(contents, location(header, later))
            && synced_upto as usize > offset
        {
            let reason = format!("a record cannot be read, and one at offset {later} was written after it was durable");
            return Err(StorageError::damaged(
                path,
                offset,
                group_hint(contents, offset),
                reason,
            ));
        }
        later += ALIGN_BYTES;
    }
    Ok(SegmentEnd::Open(offset))
}

/// The offset behind the last byte that is not zero. Most of an open segment is zeros, so they are compared in blocks.
fn end_of_data(contents: &[u8]) -> usize {
    static ZEROS: [u8; 4_096] = [0; 4_096];
    let mut rest = contents;
    while let Some(before) = rest.strip_suffix(&ZEROS) {
        rest = before;
    }
    rest.iter().rposition(|byte| *byte != 0).map_or(0, |at| at + 1)
}

fn location(header: &Header, offset: usize) -> Location {
    Location {
        segment: header.sequence,
        offset: u32::try_from(offset).expect("a segment is smaller than 4 GiB"),
    }
}

/// Replays one record. The error explains why no writer can have produced it.
fn apply(replay: &mut Replay, group: u32, record: Record, segment: u64, is_first: bool) -> Result<(), String> {
    if let Record::Checkpoint(checkpoint) = &record {
        return match replay.get(&group) {
            None if is_first => {
                replay.insert(group, GroupLog::from_checkpoint(checkpoint, || None));
                Ok(())
            }
            Some(log) if log.checkpoint() == *checkpoint => Ok(()),
            _ => Err("its checkpoint disagrees with the segments before it".to_owned()),
        };
    }
    let log = replay.entry(group).or_default();
    // Copied: a slice would keep the whole segment in memory.
    let recovered = |id: EntryId, payload: &Bytes| {
        Some(RecoveredEntry {
            segment,
            term: id.term,
            payload: Bytes::copy_from_slice(payload),
        })
    };
    match record {
        Record::Entry { id, payload } => log
            .append(id, recovered(id, &payload))
            .map_err(|error| error.to_string())?,
        Record::Rewrite { id, payload } => {
            let existing = log
                .get_mut(id.index)
                .ok_or_else(|| format!("entry {} is copied, but not in the log", id.index))?;
            if existing.as_ref().is_some_and(|existing| existing.term != id.term) {
                return Err(format!("entry {} is copied with another term", id.index));
            }
            *existing = recovered(id, &payload);
        }
        Record::Vote(vote) => log.vote = Some(vote),
        Record::Truncate(after) => drop(log.truncate_after(after)),
        Record::Purge(upto) => drop(log.purge(upto)),
        Record::Committed(id) => log.committed = id,
        Record::Checkpoint(_) | Record::Synced | Record::Sealed => {}
    }
    Ok(())
}

/// Prepares the last segment for further records after `offset`. The rest is zeroed, so that no part of a
/// torn write can reappear after a later record.
async fn reopen(
    disk: &dyn Disk,
    path: &str,
    contents: &Bytes,
    header: &Header,
    offset: usize,
) -> Result<OpenSegment, StorageError> {
    let file = attempt("open", path, disk.open(path, false)).await?;
    if (contents.len() as u64) < header.size {
        attempt("extend", path, file.set_len(header.size)).await?;
    }
    let is_torn = end_of_data(contents) > offset;
    if is_torn && !planted!(TornTailKept) {
        probes::reached(probes::Mark::TornTailCut);
        tracing::debug!(path, offset, "removing a torn write at the end of the log");
        let mut start = offset;
        while start < contents.len() {
            let count = ZERO_CHUNK_BYTES.min(contents.len() - start);
            if contents[start..start + count].iter().any(|byte| *byte != 0) {
                let zeros = Bytes::from(vec![0; count]);
                let written = file.write_at(start as u64, zeros);
                attempt("zero the tail of", path, written).await?;
            }
            start += count;
        }
    }
    // Remains do harm only if a later record ends exactly where one of them begins, which crashes rarely bring about.
    if cfg!(debug_assertions) && is_torn {
        let now = read_whole(disk, path).await?.unwrap_or_default();
        let is_clean = now.iter().skip(offset).all(|byte| *byte == 0);
        assert!(is_clean, "only zeros follow the last record of the log");
    }
    let valid = contents.slice(..offset.min(contents.len()));
    rewrite_durably(&*file, path, valid).await?;
    let size = u32::try_from(header.size).expect("a segment is smaller than 4 GiB");
    let written = u32::try_from(offset).expect("a segment is smaller than 4 GiB");
    Ok(OpenSegment {
        file,
        sequence: header.sequence,
        size,
        written,
    })
}

/// Makes what was read durable. A sync alone is not enough: if the previous process stopped because of a
/// failed sync, the kernel may hold pages that differ from the disk and are marked clean, and no sync writes
/// those.
async fn rewrite_durably(file: &dyn File, path: &str, contents: Bytes) -> Result<(), StorageError> {
    attempt("write", path, file.write_at(0, contents)).await?;
    attempt("sync", path, file.sync()).await
}

/// Checks that every entry that a checkpoint listed was found in a segment, truncated or purged.
fn check_complete(replay: Replay) -> Result<BTreeMap<u32, GroupLog<RecoveredEntry>>, StorageError> {
    let mut groups = BTreeMap::new();
    for (group, log) in replay {
        if let Some((index, _)) = log.items().find(|(_, item)| item.is_none()) {
            return Err(StorageError::MissingEntries { group, index });
        }
        groups.insert(
            group,
            log.map(|item| item.clone().expect("missing entries were refused above")),
        );
    }
    Ok(groups)
}
