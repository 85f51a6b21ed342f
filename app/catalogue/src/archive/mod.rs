//! The archive: finished events that have left memory, and those on their way out or back (ADR 0094).
//!
//! ```text
//!          Begin             Record              BeginRestore
//!  Live ◄────────► Archiving ──────► Archived ───────────────► Restoring
//!    ▲     Cancel                                                  │
//!    └──────────────────────────── FinishRestore ──────────────────┘
//! ```
//!
//! Each attempt to archive an event has a new *seal* number. All later commands, to the catalogue and to the shards,
//! name it, so those that arrive late have no effect. The shards are brought in line by `services::archive`.

pub mod file;
mod holdings;
mod key;
mod steps;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use ledger::{EventId, Timestamp};

pub use self::holdings::{HeldOrder, HeldTicket, Holdings, listed_at};
pub use self::key::{ArchiveKey, Found};
pub use crate::archive_command::ArchiveCommand;
pub use crate::archived_event::{AccountSum, ArchivedEvent, Contents, Overview, TillSum};
use crate::blobs::BlobId;
use crate::{Catalogue, DocumentId};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArchiveStatus {
    Live,
    /// Readable in memory. Changes are refused until it is archived, or live again.
    Archiving,
    Archived,
    /// Readable from its file until it is live.
    Restoring,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Archive {
    /// Whether the cluster was initialized by a release that archives.
    pub(crate) is_default: bool,
    pub(crate) last_seal: u64,
    /// Number of times that an event was added to `events` or removed from it.
    pub(crate) generation: u64,
    /// Live events that are being archived, with their seals.
    pub(crate) sealing: BTreeMap<EventId, u64>,
    /// Those of `events` that are being restored.
    pub(crate) restoring: BTreeSet<EventId>,
    /// Live events that were archived before, with the time of their return.
    pub(crate) restored: BTreeMap<EventId, Timestamp>,
    events: BTreeMap<EventId, Arc<ArchivedEvent>>,
    /// Number of `events` that use a document, by document and house.
    document_uses: BTreeMap<(DocumentId, u128), u32>,
}

impl Archive {
    /// Whether finished events are archived although no period is set. Clusters of earlier releases wait for their
    /// operator.
    pub fn is_default(&self) -> bool {
        self.is_default
    }

    /// The newest seal; 0 if no event was ever sealed.
    pub fn last_seal(&self) -> u64 {
        self.last_seal
    }

    /// Changes whenever [`Self::events`] does.
    pub fn generation(&self) -> u64 {
        self.generation
    }

    /// An event that is archived or being restored.
    pub fn event(&self, event: EventId) -> Option<&Arc<ArchivedEvent>> {
        self.events.get(&event)
    }

    /// All events that are archived or being restored, by id. They grow with the cluster's history.
    pub fn events(&self) -> impl ExactSizeIterator<Item = &Arc<ArchivedEvent>> {
        self.events.values()
    }

    /// Those of [`Self::events`] from an id on.
    pub fn events_from(&self, first: EventId) -> impl Iterator<Item = &Arc<ArchivedEvent>> {
        self.events.range(first..).map(|(_, event)| event)
    }

    pub fn files(&self) -> impl Iterator<Item = BlobId> {
        self.events().map(|event| event.contents.file)
    }

    /// Events that are being archived, with their seals.
    pub fn sealing(&self) -> impl Iterator<Item = (EventId, u64)> {
        self.sealing.iter().map(|(event, seal)| (*event, *seal))
    }

    pub fn restoring(&self) -> impl Iterator<Item = &Arc<ArchivedEvent>> {
        self.restoring.iter().filter_map(|event| self.event(*event))
    }

    /// The live events that were archived before.
    pub fn restored(&self) -> impl Iterator<Item = EventId> {
        self.restored.keys().copied()
    }

    /// When a live event has returned from the archive; `None` if it never was there.
    pub fn restored_at(&self, event: EventId) -> Option<Timestamp> {
        self.restored.get(&event).copied()
    }

    /// `Live` for unknown events too.
    pub fn status(&self, event: EventId) -> ArchiveStatus {
        if self.restoring.contains(&event) {
            ArchiveStatus::Restoring
        } else if self.events.contains_key(&event) {
            ArchiveStatus::Archived
        } else if self.sealing.contains_key(&event) {
            ArchiveStatus::Archiving
        } else {
            ArchiveStatus::Live
        }
    }

    pub(crate) fn is_live(&self, event: EventId) -> bool {
        self.status(event) == ArchiveStatus::Live
    }

    /// Whether an archived event uses a hall plan or a picture.
    pub fn uses(&self, document: DocumentId) -> bool {
        self.users_of(document).next().is_some()
    }

    /// The houses whose archived events use a hall plan or a picture.
    pub fn users_of(&self, document: DocumentId) -> impl Iterator<Item = u128> {
        let uses = self.document_uses.range((document, 0)..=(document, u128::MAX));
        uses.map(|((_, house), _)| *house)
    }

    pub(crate) fn insert(&mut self, event: ArchivedEvent) {
        for document in &event.documents {
            let uses = self.document_uses.entry((*document, event.organizer));
            *uses.or_default() += 1;
        }
        self.events.insert(event.event, Arc::new(event));
    }

    fn remove(&mut self, event: &ArchivedEvent) {
        for document in &event.documents {
            let key = (*document, event.organizer);
            if let Some(uses @ 2..) = self.document_uses.remove(&key) {
                self.document_uses.insert(key, uses - 1);
            }
        }
        self.restoring.remove(&event.event);
        self.events.remove(&event.event);
    }
}

impl Catalogue {
    pub fn archive(&self) -> &Archive {
        &self.archive
    }

    pub(crate) fn archive_invariants(&self) -> [(&'static str, bool); 4] {
        let archive = &self.archive;
        let is_live = |event: &EventId| self.events.contains_key(event);
        let mut seals = archive.events().map(|event| event.seal);
        let mut documents = archive.document_uses.keys();
        [
            (
                "no archived event is live or deleted",
                (archive.events.keys()).all(|event| !is_live(event) && !self.is_deleted(*event)),
            ),
            (
                "only live events are sealed or restored, and only archived ones are being restored",
                archive.sealing.keys().all(is_live)
                    && archive.restored.keys().all(is_live)
                    && archive.restoring().count() == archive.restoring.len(),
            ),
            (
                "no seal is above the last one",
                seals.all(|seal| seal <= archive.last_seal)
                    && archive.sealing().all(|(_, seal)| seal <= archive.last_seal),
            ),
            (
                "the documents of every archived event exist",
                documents.all(|(document, _)| self.documents.contains(*document)),
            ),
        ]
    }
}
