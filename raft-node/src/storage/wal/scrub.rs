//! Verification of the segments of a running log, and replacement of damaged ones (ADR 0097).
//!
//! A segment is never changed in place. All needed entries are in memory, so a damaged segment is compacted like an
//! old one, together with those before it: the entries are copied to the end of the log and synced, and then the file
//! is deleted. Votes and bounds are in the head of every later segment. If the open segment is damaged, the next one
//! is begun first.
//!
//! Safety (P3): the steps are those of [`super::compaction`]. A crash between them leaves the damaged file, which
//! recovery refuses as it would have without a repair, or a complete log.

use std::io;
use std::ops::RangeInclusive;
use std::sync::Arc;

use bytes::Bytes;
use futures::channel::{mpsc, oneshot};

use super::batch::{Extent, Inspection, Request};
use super::closed;
use super::record::{Location, Parsed, Record, parse};
use super::segment::{self, HEADER_BYTES, Header, Name};
use crate::platform::Disk;
use crate::storage::identity::Identity;
use crate::storage::read_back::{damage, read_back};

/// Steps after which the oldest segment must be gone. The first may leave entries whose truncation or purge is queued.
const STEPS_PER_SEGMENT_MAX: u32 = 3;

/// The segment files of an open log. Its methods block their thread while they read.
#[derive(Clone)]
pub struct LogFiles {
    pub(super) disk: Arc<dyn Disk>,
    pub(super) identity: Identity,
    pub(super) requests: mpsc::UnboundedSender<Request>,
}

impl LogFiles {
    /// Paths of the segments, oldest first.
    pub async fn list(&self) -> io::Result<Vec<String>> {
        let extent = self.inspect(None).await?;
        Ok(extent.segments().map(segment::path).collect())
    }

    /// Reads all durable records of a segment. Returns the size of the file; 0 if it is no longer part of the log.
    ///
    /// # Errors
    /// `InvalidData` if the file is damaged, `NotFound` if it is missing.
    pub async fn verify(&self, path: &str) -> io::Result<u64> {
        let sequence = sequence_of(path)?;
        let extent = self.inspect(None).await?;
        let synced = (sequence == extent.open).then_some(extent.synced);
        let verified = read_back(&*self.disk, path).await.and_then(|contents| {
            self.verify_contents(sequence, &contents, synced)?;
            Ok(contents.len() as u64)
        });
        // The writer may have deleted or reused the file before or during the read.
        if verified.is_err() && !self.inspect(None).await?.segments().contains(&sequence) {
            return Ok(0);
        }
        verified
    }

    /// Returns when the log no longer has this segment, durably. Appends wait for the copy of one segment at a time.
    ///
    /// # Errors
    /// The disk lacks space for the copies, a file cannot be deleted, or the log has failed.
    pub async fn replace(&self, path: &str) -> io::Result<()> {
        let sequence = sequence_of(path)?;
        let (mut oldest, mut steps) = (0, 0);
        while steps < STEPS_PER_SEGMENT_MAX {
            let extent = self.inspect(Some(sequence)).await?;
            if extent.oldest > sequence {
                return Ok(());
            }
            steps = if extent.oldest > oldest { 1 } else { steps + 1 };
            oldest = extent.oldest;
        }
        let path = segment::path(oldest);
        Err(io::Error::other(format!("{path} cannot be deleted")))
    }

    /// Copies the needed entries to new files and deletes the others, so that no file has a purged entry. Errors are
    /// those of [`Self::replace`].
    pub async fn replace_all(&self) -> io::Result<()> {
        let open = self.inspect(None).await?.open;
        self.replace(&segment::path(open)).await
    }

    /// Checks the records up to the seal, or up to `synced` in the open segment. What follows may be in flux.
    fn verify_contents(&self, sequence: u64, contents: &Bytes, synced: Option<u32>) -> io::Result<()> {
        let header = Header::decode(&segment::path(sequence), contents).ok();
        if header.is_none_or(|it| (it.sequence, it.identity) != (sequence, self.identity)) {
            return Err(damage("the header is wrong"));
        }
        let mut offset = HEADER_BYTES as u32;
        while synced.is_none_or(|synced| offset < synced) {
            let segment = sequence;
            match parse(contents, Location { segment, offset }) {
                Parsed::Valid {
                    record: Record::Sealed, ..
                } => break,
                Parsed::Valid { bytes, .. } => offset += bytes as u32,
                _ => return Err(damage(format!("no valid record is at offset {offset}"))),
            }
        }
        Ok(())
    }

    async fn inspect(&self, damaged: Option<u64>) -> io::Result<Extent> {
        let (answer, answered) = oneshot::channel();
        let request = Request::Inspect(Inspection { damaged, answer });
        self.requests.unbounded_send(request).map_err(|_| closed())?;
        answered.await.unwrap_or_else(|_| Err(closed()))
    }
}

impl Extent {
    fn segments(self) -> RangeInclusive<u64> {
        self.oldest..=self.open
    }
}

fn sequence_of(path: &str) -> io::Result<u64> {
    match path.rsplit('/').next().and_then(segment::parse_name) {
        Some(Name::Segment(sequence)) => Ok(sequence),
        _ => Err(io::ErrorKind::InvalidInput.into()),
    }
}
