//! Deleting segments that contain no needed entry, and copying the last needed entries out of old segments,
//! so that one idle group cannot keep the segments of a busy node alive.

use std::io;

use super::record::{EntryId, Record};
use super::segment_index::SegmentUsage;
use super::writer::Writer;
use super::{locked, segment};

/// Number of segments that are compacted between two batches at most.
const SEGMENTS_AT_ONCE: usize = 3;

impl Writer {
    /// Deletes the oldest segments as long as no entry in them is needed. Each deletion is durable before the
    /// next one: a gap in the sequence would look like a lost file, and the contents of a spare may change
    /// only after its old name is gone.
    pub(super) async fn delete_dead_segments(&mut self) {
        if self.synced != self.open.written {
            // The purge that made a segment dead may not be durable yet.
            return;
        }
        while let Some((sequence, usage)) = self.index.segments.first_key_value() {
            let (sequence, usage) = (*sequence, *usage);
            if usage.live > 0 || sequence == self.open.sequence {
                return;
            }
            if let Err(error) = self.delete_segment(sequence, usage).await {
                tracing::warn!(%error, segment = sequence, "cannot delete a log segment");
                return;
            }
            self.index.segments.remove(&sequence);
        }
    }

    /// Deletes a segment, or turns it into a spare.
    async fn delete_segment(&mut self, sequence: u64, usage: SegmentUsage) -> io::Result<()> {
        let path = segment::path(sequence);
        let is_replaced = self.damaged.is_some_and(|last| sequence <= last);
        let reuse = self.spares.accepts(usage.size) && !is_replaced;
        if reuse {
            let spare = segment::spare_path(sequence);
            self.disk.rename(&path, &spare).await?;
        } else if let Err(error) = self.disk.remove(&path).await
            && error.kind() != io::ErrorKind::NotFound
        {
            return Err(error);
        }
        self.disk.sync_dir(segment::DIRECTORY).await?;
        if reuse {
            self.spares.add(sequence);
        }
        Ok(())
    }

    /// Compacts the oldest segments while the log is long and more than half of it is dead. Only a few at a
    /// time, because requests may be waiting. Two half-dead segments are copied into one, so that compacting
    /// more than two for each new segment keeps the log from growing.
    pub(super) async fn compact(&mut self) -> io::Result<()> {
        for _ in 0..SEGMENTS_AT_ONCE {
            let segments = &self.index.segments;
            let size: u64 = segments.values().map(|usage| usage.size).sum();
            let live: u64 = segments.values().map(|usage| usage.live).sum();
            if segments.len() <= self.segments_before_rewrite || live * 2 >= size {
                return Ok(());
            }
            self.rewrite_oldest_segment().await?;
            self.delete_dead_segments().await;
        }
        Ok(())
    }

    /// Compacts the oldest segment, unless the `damaged` one is deleted already (see [`super::scrub`]).
    pub(super) async fn compact_towards(&mut self, damaged: u64) -> io::Result<()> {
        if !self.index.segments.contains_key(&damaged) {
            return Ok(());
        }
        self.damaged = self.damaged.max(Some(damaged));
        if damaged == self.open.sequence {
            self.spares.discard_ready().await;
            self.begin_segment(0).await?;
        }
        self.rewrite_oldest_segment().await?;
        // Even without copies: no segment is deleted while a purge is not durable.
        self.flush(true).await?;
        self.delete_dead_segments().await;
        Ok(())
    }

    /// Copies the needed entries of the oldest segment to the end of the log, durably.
    async fn rewrite_oldest_segment(&mut self) -> io::Result<()> {
        let Some(oldest) = self.index.segments.keys().next().copied() else {
            return Ok(());
        };
        let mut copies = Vec::new();
        for (group, written) in &self.index.groups {
            let Some(memory) = locked(&self.logs).get(group).cloned() else {
                continue;
            };
            for (index, stored) in written.items().filter(|(_, entry)| entry.segment == oldest) {
                // If the entry was truncated or purged in memory, that record is queued and will free the
                // segment.
                let entry = memory.entry(index);
                let Some(entry) = entry.filter(|entry| entry.term == stored.term) else {
                    continue;
                };
                let term = entry.term;
                let copy = Record::Rewrite {
                    id: EntryId { term, index },
                    payload: entry.payload,
                };
                copies.push((*group, copy));
            }
        }
        if copies.is_empty() {
            return Ok(());
        }
        for (group, record) in copies {
            self.put(group, record).await?;
        }
        self.flush(true).await
    }
}
