//! The only task that writes the log. It takes everything that is queued, writes it at once, syncs once, and
//! completes all requests in order. Maintenance runs between batches (see [`super::compaction`] and
//! [`super::spares`]).

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use bytes::{Bytes, BytesMut};
use futures::channel::mpsc;
use futures::future::{Either, select};
use futures::{FutureExt, StreamExt};

use super::batch::{Batch, Extent, Inspection, Request, Write};
use super::counters::WalCounters;
use super::create::NewSegment;
use super::group_wal::SharedLogs;
use super::record::{EntryId, FRAME_BYTES, Location, Record};
use super::recover::{OpenSegment, Recovered};
use super::segment_index::SegmentIndex;
use super::spares::SpareSegments;
use super::{locked, segment};
use crate::platform::Disk;
use crate::storage::StorageOptions;
use crate::storage::disk_space::{DiskSpace, SpaceLevel};
use crate::storage::error::{StorageError, attempt};
use crate::storage::identity::Identity;

pub(super) struct Writer {
    pub(super) disk: Arc<dyn Disk>,
    identity: Identity,
    segment_bytes: usize,
    pub(super) segments_before_rewrite: usize,
    disk_space: Arc<DiskSpace>,
    counters: Arc<WalCounters>,
    /// The logs that readers use: the source of copied entries and of commit marks.
    pub(super) logs: SharedLogs,
    pub(super) index: SegmentIndex,
    pub(super) spares: SpareSegments,
    pub(super) open: OpenSegment,
    /// Offset in the open segment up to which it is durable.
    pub(super) synced: u32,
    /// Encoded records that follow `open.written`.
    buffer: BytesMut,
    /// Whether a segment was begun since the last compaction.
    pub(super) segment_begun: bool,
    /// The newest segment that was to be replaced. Neither its file nor an older one becomes a spare.
    pub(super) damaged: Option<u64>,
}

/// The largest unit that a disk loses at once.
const SECTOR_BYTES: usize = 4_096;

/// What the writer does next.
enum Next {
    /// `None` when no sender is left.
    Request(Option<Request>),
    PrepareSpare,
}

/// The error that stopped the log. It is reported to every later request.
struct Failure {
    kind: io::ErrorKind,
    message: String,
}

impl Writer {
    /// Continues the recovered log, in a new segment if the last one is sealed or there is none.
    pub(super) async fn start(
        disk: Arc<dyn Disk>,
        identity: Identity,
        options: &StorageOptions,
        disk_space: Arc<DiskSpace>,
        recovered: Recovered,
        logs: SharedLogs,
        counters: Arc<WalCounters>,
    ) -> Result<Self, StorageError> {
        let segment_bytes = options.segment_bytes;
        let mut index = SegmentIndex::new(&recovered);
        let mut spares = SpareSegments::open(disk.clone(), disk_space.clone(), segment_bytes, recovered.spares).await?;
        let open = match recovered.open {
            Some(open) => open,
            None => {
                let last = recovered.segments.last();
                let sequence = last.map_or(1, |(sequence, _)| sequence + 1);
                let segment = NewSegment {
                    identity,
                    sequence,
                    segment_bytes,
                    groups: &index.groups,
                    first_record_bytes: 0,
                };
                let spare = spares.take();
                let created = disk_space.retry_while_full(|| segment.create(&*disk, spare));
                let open = attempt("begin", &segment::path(sequence), created).await?;
                index.add_segment(sequence, open.size);
                open
            }
        };
        let mut writer = Self {
            disk,
            identity,
            segment_bytes,
            segments_before_rewrite: options.segments_before_rewrite,
            disk_space,
            counters,
            logs,
            index,
            spares,
            synced: open.written,
            open,
            buffer: BytesMut::new(),
            segment_begun: false,
            damaged: None,
        };
        // Recovery has synced everything that it found.
        attempt("write", segment::DIRECTORY, writer.write_sync_mark()).await?;
        writer.delete_dead_segments().await;
        writer.spares.prepare(writer.next_segment()).await;
        Ok(writer)
    }

    /// Serves requests until one of them is [`Request::Stop`] or all senders are dropped. Drops `lock`, the
    /// directory's lock, at the very end.
    pub(super) async fn run(mut self, mut queue: mpsc::UnboundedReceiver<Request>, lock: Box<dyn Send + Sync>) {
        let mut failure: Option<Failure> = None;
        let mut stop = None;
        while stop.is_none() {
            let first = match self.next(&mut queue).await {
                Next::Request(Some(first)) => first,
                Next::Request(None) => break,
                Next::PrepareSpare => {
                    match failure {
                        None => self.spares.prepare_step(self.next_segment()).await,
                        Some(_) => self.spares.abandon(),
                    }
                    continue;
                }
            };
            let mut batch = Batch::collect(first, &mut queue);
            stop = batch.stop;
            let count = batch.writes.len() as u64;
            let completions = batch.writes.iter_mut().map(|write| write.done.take());
            let completions: Vec<_> = completions.collect();
            if failure.is_none()
                && let Err(error) = self.write_batch(batch.writes).await
            {
                failure = Some(Failure::log(&error));
            }
            for done in completions.into_iter().flatten() {
                done(match &failure {
                    None => Ok(()),
                    Some(failure) => Err(failure.to_error()),
                });
            }
            self.counters.completed.fetch_add(count, Ordering::Relaxed);
            if let Some(Inspection { damaged, answer }) = batch.inspection {
                // Sending fails when the waiting call was cancelled.
                let _ = answer.send(self.inspect(damaged, &mut failure).await);
            }
            if failure.is_none()
                && let Err(error) = self.maintain().await
            {
                failure = Some(Failure::log(&error));
            }
        }
        if failure.is_none()
            && let Err(error) = self.write_last_commit_marks().await
        {
            // Everything that was acknowledged is durable already.
            tracing::warn!(%error, "the last commit marks of the log are not durable");
        }
        queue.close();
        while let Ok(request) = queue.try_recv() {
            request.fail_closed();
        }
        drop(self);
        drop(lock);
        if let Some(stop) = stop {
            // Sending fails when the closing call was cancelled; the log is closed all the same.
            let _ = stop.send(());
        }
    }

    /// The next request. While a spare segment is to be prepared, the queue is only polled; while there is no
    /// space for one, it is tried again after every check of the disk.
    async fn next(&self, queue: &mut mpsc::UnboundedReceiver<Request>) -> Next {
        if self.spares.is_unfinished() {
            return match queue.next().now_or_never() {
                Some(request) => Next::Request(request),
                None => Next::PrepareSpare,
            };
        }
        if !self.disk_space.spare_segment_missing() {
            return Next::Request(queue.next().await);
        }
        let next_check = std::pin::pin!(self.disk_space.next_check());
        match select(queue.next(), next_check).await {
            Either::Left((request, _)) => Next::Request(request),
            Either::Right(_) => Next::PrepareSpare,
        }
    }

    /// Answers an [`Inspection`]. A failed step of a replacement is a failed write like any other.
    async fn inspect(&mut self, damaged: Option<u64>, failure: &mut Option<Failure>) -> io::Result<Extent> {
        if let Some(sequence) = damaged.filter(|_| failure.is_none()) {
            // The remaining space is for votes and for the entries of started orders.
            if self.disk_space.level() != SpaceLevel::Ample {
                let reason = "the disk lacks space for a copy of the log";
                return Err(io::Error::new(io::ErrorKind::StorageFull, reason));
            }
            if let Err(error) = self.compact_towards(sequence).await {
                *failure = Some(Failure::log(&error));
            }
        }
        if let Some(failure) = failure {
            // Not with the kind of the cause, which could be taken for damage.
            return Err(io::Error::other(failure.message.clone()));
        }
        let open = self.open.sequence;
        Ok(Extent {
            oldest: self.index.segments.keys().next().copied().unwrap_or(open),
            open,
            synced: self.synced,
        })
    }

    /// Does what can wait until a batch is complete.
    ///
    /// # Errors
    /// A failed compaction is a failed write like any other. Failures to delete a segment or to prepare a
    /// spare only cost disk space and are logged.
    async fn maintain(&mut self) -> io::Result<()> {
        self.delete_dead_segments().await;
        if std::mem::take(&mut self.segment_begun) {
            self.compact().await?;
            // Compaction may itself have begun a segment, which is no reason for another one.
            self.segment_begun = false;
        }
        self.spares.prepare_step(self.next_segment()).await;
        Ok(())
    }

    async fn write_last_commit_marks(&mut self) -> io::Result<()> {
        let marks: Vec<_> = locked(&self.logs)
            .iter()
            .map(|(group, log)| (*group, log.committed()))
            .collect();
        for (group, committed) in marks {
            if let Some(committed) = committed {
                self.put_commit_mark(group, committed).await?;
            }
        }
        let unsynced = !self.buffer.is_empty() || self.synced != self.open.written;
        self.flush(unsynced).await
    }

    async fn write_batch(&mut self, writes: Vec<Write>) -> io::Result<()> {
        let durable = writes.iter().any(|write| write.durable);
        // Of several marks of a group only the last one is written.
        let mut marks = BTreeMap::new();
        for write in writes {
            for record in write.records {
                self.put(write.group, record).await?;
            }
            marks.extend(write.committed.map(|committed| (write.group, committed)));
        }
        for (group, committed) in marks {
            self.put_commit_mark(group, committed).await?;
        }
        self.flush(durable).await
    }

    /// Records how far a group has committed, unless that is known or this log does not reach so far: a
    /// quorum of other nodes may have entries that this node has yet to write.
    async fn put_commit_mark(&mut self, group: u32, committed: EntryId) -> io::Result<()> {
        let Some(written) = self.index.groups.get(&group) else {
            return Ok(());
        };
        let covered = written.last.is_some_and(|last| last.index >= committed.index);
        if written.committed == Some(committed) || !covered {
            return Ok(());
        }
        self.put(group, Record::Committed(Some(committed))).await
    }

    /// Appends a record to the buffer. Begins a new segment when it does not fit into the open one.
    pub(super) async fn put(&mut self, group: u32, record: Record) -> io::Result<()> {
        let size = record.size();
        // Space for the seal is always left.
        if self.open.written as usize + self.buffer.len() + size + FRAME_BYTES > self.open.size as usize {
            self.begin_segment(size).await?;
        }
        record.encode(group, self.location(), self.synced, &mut self.buffer);
        self.counters.records.fetch_add(1, Ordering::Relaxed);
        self.index.apply(self.open.sequence, group, &record)
    }

    /// Where the next record goes.
    fn location(&self) -> Location {
        let buffered = u32::try_from(self.buffer.len()).expect("the buffer is smaller than the segment");
        Location {
            segment: self.open.sequence,
            offset: self.open.written + buffered,
        }
    }

    fn next_segment(&self) -> u64 {
        self.open.sequence + 1
    }

    /// Writes the buffer. With `durable`, also syncs the segment: then everything written so far is durable
    /// on return.
    pub(super) async fn flush(&mut self, durable: bool) -> io::Result<()> {
        if !self.buffer.is_empty() {
            let bytes = self.buffer.split().freeze();
            let count = u32::try_from(bytes.len()).expect("the buffer is smaller than the segment");
            self.write(bytes).await?;
            self.open.written += count;
            self.counters.bytes.fetch_add(u64::from(count), Ordering::Relaxed);
        }
        if !durable || self.synced == self.open.written {
            return Ok(());
        }
        self.open.file.sync().await?;
        self.counters.syncs.fetch_add(1, Ordering::Relaxed);
        self.synced = self.open.written;
        self.write_sync_mark().await
    }

    /// Writes at the end of the open segment. Repeating a write that found no space is safe: no sync has
    /// covered these bytes yet.
    async fn write(&self, bytes: Bytes) -> io::Result<()> {
        let offset = u64::from(self.open.written);
        let write = || self.open.file.write_at(offset, bytes.clone());
        self.disk_space.retry_while_full(write).await
    }

    /// Notes after the last record that everything before is durable. Without this mark, recovery could not
    /// tell damage in the last batch from a torn write. A copy is in the next sector, because a disk that
    /// loses the last sector of the batch may lose the mark with it. The marks are not synced, and the next
    /// records overwrite them.
    async fn write_sync_mark(&mut self) -> io::Result<()> {
        let Location { segment, offset } = self.location();
        let (start, frame) = (offset as usize, FRAME_BYTES);
        let copy = start.next_multiple_of(SECTOR_BYTES).max(start + frame);
        let mut marks = BytesMut::with_capacity(SECTOR_BYTES + 2 * frame);
        for mark in [start, copy] {
            if mark + frame > self.open.size as usize {
                break;
            }
            marks.resize(mark - start, 0);
            let offset = u32::try_from(mark).expect("a segment is smaller than 4 GiB");
            let location = Location { segment, offset };
            Record::Synced.encode(0, location, self.synced, &mut marks);
        }
        if marks.is_empty() {
            Ok(())
        } else {
            self.write(marks.freeze()).await
        }
    }

    /// Seals and syncs the open segment, then begins the next one, in which a record of `first_record_bytes`
    /// fits.
    pub(super) async fn begin_segment(&mut self, first_record_bytes: usize) -> io::Result<()> {
        Record::Sealed.encode(0, self.location(), self.synced, &mut self.buffer);
        self.flush(true).await?;
        let sequence = self.next_segment();
        if self.spares.is_unfinished() {
            // It bears the number of this very segment, so it must be complete before that number is used.
            self.spares.prepare(sequence).await;
        }
        let spare = self.spares.take();
        let segment = NewSegment {
            identity: self.identity,
            sequence,
            segment_bytes: self.segment_bytes,
            groups: &self.index.groups,
            first_record_bytes,
        };
        let create = || segment.create(&*self.disk, spare);
        self.open = self.disk_space.retry_while_full(create).await?;
        self.counters.syncs.fetch_add(1, Ordering::Relaxed);
        self.index.add_segment(sequence, self.open.size);
        self.synced = self.open.written;
        self.segment_begun = true;
        Ok(())
    }
}

impl Failure {
    fn log(error: &io::Error) -> Self {
        tracing::error!(%error, "the log cannot be written; this node acknowledges nothing until it is restarted");
        Self {
            kind: error.kind(),
            message: format!("the log cannot be written: {error}"),
        }
    }

    fn to_error(&self) -> io::Error {
        io::Error::new(self.kind, self.message.clone())
    }
}
