//! Commands that move an event into the archive and back.

use ledger::{EventId, Timestamp};

use crate::EventRecord;
use crate::archived_event::Contents;

/// All have the acceptance [`ArchiveUpdated`](crate::CatalogueAcceptance::ArchiveUpdated).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ArchiveCommand {
    /// Gives a live event a new seal, unless it has one or is archived. It cannot be changed from now on.
    Begin { event: EventId },
    /// Ends an attempt that has failed.
    Cancel { event: EventId, seal: u64 },
    /// Replaces the event by its summary. The proposer has seen the seal in every shard, and has stored the file.
    Record {
        event: EventId,
        seal: u64,
        contents: Box<Contents>,
    },
    BeginRestore {
        event: EventId,
        seal: u64,
        /// For money that has moved at the provider, which is recorded whatever the caps say.
        ignores_caps: bool,
    },
    /// Makes the event live. The proposer has restored it in every shard.
    FinishRestore {
        seal: u64,
        record: Box<EventRecord>,
        at: Timestamp,
    },
}
