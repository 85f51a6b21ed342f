//! Verification of a feed's files for the [scrubber](crate::scrub). The methods block their thread while they read.

use std::io;

use super::Feed;
use super::files::first_path;
use super::index::Cleanup;
use super::segment::SegmentName;
use crate::storage::read_back::is_damage;

/// Whether a replica has the facts of a segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Presence {
    Present,
    /// Peers are being asked for them.
    Missing,
    Lost,
}

impl Feed {
    /// Paths of the durable segments, oldest first.
    pub(crate) fn segment_paths(&self) -> Vec<String> {
        let index = self.index();
        let names = index.durable_segments();
        names.map(|name| name.path(self.0.group)).collect()
    }

    /// The state of the facts that a path names; `None` if it is no segment of this group.
    pub(crate) fn presence(&self, path: &str) -> Option<Presence> {
        let (name, index) = (self.segment_at(path)?, self.index());
        let mut gaps = index.gaps().into_iter();
        Some(match gaps.find(|gap| gap.start < name.end && name.first < gap.end) {
            None => Presence::Present,
            Some(gap) if index.is_lost(&gap) => Presence::Lost,
            Some(_) => Presence::Missing,
        })
    }

    /// Reads a segment from the disk. Returns its size; 0 if it is no longer part of the feed.
    ///
    /// # Errors
    /// `InvalidData` or `NotFound` if it is damaged or missing. It is a gap from then on, which peers fill.
    pub(crate) async fn verify_segment(&self, path: &str) -> io::Result<u64> {
        let name = self.segment_at(path).ok_or(io::ErrorKind::InvalidInput)?;
        if !self.index().is_durable(name) {
            return Ok(0);
        }
        match self.0.files.verify(self.0.group, name).await {
            Ok(()) => Ok(name.bytes),
            Err(error) if !is_damage(&error) => Err(error),
            Err(error) if self.discard(name) => Err(error),
            // It has just expired, or a reader has found the damage first.
            Err(_) => Ok(0),
        }
    }

    /// Path of the record of the first kept fact.
    pub(crate) fn first_path(&self) -> String {
        first_path(self.0.group)
    }

    /// Returns the size of that record, which need not exist.
    ///
    /// # Errors
    /// `InvalidData` if it is damaged.
    pub(crate) async fn verify_first(&self) -> io::Result<u64> {
        self.0.files.verify_first(self.0.group).await
    }

    pub(crate) async fn rewrite_first(&self) -> io::Result<()> {
        let _writing = self.0.writing.lock().await;
        let cleanup = Cleanup {
            first: Some(self.range().start),
            ..Cleanup::default()
        };
        self.0.files.clean_up(self.0.group, cleanup).await
    }

    fn segment_at(&self, path: &str) -> Option<SegmentName> {
        SegmentName::parse(path.rsplit('/').next()?, self.0.group)
    }
}
