//! Beginning a new segment.
//!
//! The order of steps protects the log: a spare has durably lost its old name before its contents change, and
//! a segment has durable contents before it gets its name. So every file with a segment's name is complete.

use std::collections::BTreeMap;
use std::io;

use bytes::BytesMut;

use super::record::{ALIGN_BYTES, FRAME_BYTES, Location, Record};
use super::recover::OpenSegment;
use super::segment::{self, BLOCK_BYTES, HEADER_BYTES, Header};
use super::segment_index::StoredEntry;
use super::spares::create_zeroed;
use crate::platform::Disk;
use crate::storage::group_log::GroupLog;
use crate::storage::identity::Identity;

pub(super) struct NewSegment<'a> {
    pub(super) identity: Identity,
    pub(super) sequence: u64,
    /// The usual size. The segment is larger when its checkpoints and first record need it.
    pub(super) segment_bytes: usize,
    pub(super) groups: &'a BTreeMap<u32, GroupLog<StoredEntry>>,
    /// Size of the first record that has to fit.
    pub(super) first_record_bytes: usize,
}

impl NewSegment<'_> {
    /// Creates the segment, from a spare if there is one. It is durable on return.
    pub(super) async fn create(&self, disk: &dyn Disk, spare: Option<u64>) -> io::Result<OpenSegment> {
        let sequence = self.sequence;
        let mut head = self.encode_checkpoints()?;
        // After the first record, a seal and a sync mark must still fit.
        let needed = head.len() + self.first_record_bytes + 2 * FRAME_BYTES;
        let size = self.segment_bytes.max(needed.next_multiple_of(BLOCK_BYTES));
        let too_large = |_| {
            io::Error::new(
                io::ErrorKind::InvalidInput,
                "an entry is larger than a log segment can be",
            )
        };
        let size = u32::try_from(size).map_err(too_large)?;
        let head_bytes = u32::try_from(head.len()).map_err(too_large)?;
        let header = Header {
            sequence,
            identity: self.identity,
            size: u64::from(size),
            head_bytes,
        };
        head[..HEADER_BYTES].copy_from_slice(&header.encode());

        let number = spare.unwrap_or(sequence);
        let opened = match spare {
            Some(_) if size as usize == self.segment_bytes => {
                match disk.open(&segment::spare_path(number), false).await {
                    Err(error) if error.kind() == io::ErrorKind::NotFound => None,
                    opened => Some(opened?),
                }
            }
            _ => None,
        };
        let file = match opened {
            Some(file) => file,
            // There is no spare, it was deleted, or it has the wrong size and is overwritten.
            None => create_zeroed(disk, number, size as usize).await?,
        };
        file.write_at(0, head.freeze()).await?;
        file.sync().await?;
        disk.rename(&segment::spare_path(number), &segment::path(sequence))
            .await?;
        disk.sync_dir(segment::DIRECTORY).await?;
        Ok(OpenSegment {
            file,
            sequence,
            size,
            written: head_bytes,
        })
    }

    /// Space for the header, followed by a checkpoint of each group.
    fn encode_checkpoints(&self) -> io::Result<BytesMut> {
        let mut head = BytesMut::zeroed(HEADER_BYTES);
        for (group, log) in self.groups {
            let offset = u32::try_from(head.len()).map_err(|_| io::Error::from(io::ErrorKind::FileTooLarge))?;
            let location = Location {
                segment: self.sequence,
                offset,
            };
            Record::Checkpoint(log.checkpoint()).encode(*group, location, 0, &mut head);
        }
        debug_assert_eq!(head.len() % ALIGN_BYTES, 0, "records are padded");
        Ok(head)
    }
}
