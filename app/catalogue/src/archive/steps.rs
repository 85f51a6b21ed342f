//! The steps of an event into the archive and back.

use std::sync::Arc;

use ledger::limits::{SEATS_PER_CLUSTER_MAX, SEATS_PER_ORGANIZER_MAX};
use ledger::{EventId, Timestamp};

use super::{ArchiveCommand, ArchiveStatus, ArchivedEvent, Contents};
use crate::events::{is_valid, numbered_seats};
use crate::{Catalogue, CatalogueAcceptance, CatalogueOutcome, CatalogueRejection, EventRecord};

/// Restored events may exceed each cap by this part of it, so that a full cluster can still refund an order.
const HEADROOM_PARTS: u64 = 4;

impl Catalogue {
    pub(crate) fn change_archive(&mut self, command: &ArchiveCommand) -> CatalogueOutcome {
        let seal = match command {
            ArchiveCommand::Begin { event } => self.begin_archive(*event)?,
            ArchiveCommand::Cancel { event, seal } => {
                if self.archive.sealing.get(event) == Some(seal) {
                    self.archive.sealing.remove(event);
                }
                *seal
            }
            ArchiveCommand::Record { event, seal, contents } => self.record_archive(*event, *seal, contents)?,
            ArchiveCommand::BeginRestore {
                event,
                seal,
                ignores_caps,
            } => self.begin_restore(*event, *seal, *ignores_caps)?,
            ArchiveCommand::FinishRestore { seal, record, at } => self.finish_restore(*seal, record, *at)?,
        };
        Ok(CatalogueAcceptance::ArchiveUpdated { seal })
    }

    /// Checks that an event's record can be changed.
    pub(crate) fn check_live(&self, event: EventId) -> Result<(), CatalogueRejection> {
        match self.archive.status(event) {
            ArchiveStatus::Live => Ok(()),
            ArchiveStatus::Archived => Err(CatalogueRejection::EventArchived),
            ArchiveStatus::Archiving | ArchiveStatus::Restoring => Err(CatalogueRejection::EventInTransit),
        }
    }

    fn begin_archive(&mut self, event: EventId) -> Result<u64, CatalogueRejection> {
        if self.archive.restoring.contains(&event) {
            return Err(CatalogueRejection::EventInTransit);
        }
        let archived = self.archive.event(event).map(|archived| archived.seal);
        if let Some(seal) = archived.or(self.archive.sealing.get(&event).copied()) {
            return Ok(seal);
        }
        if !self.events.contains_key(&event) {
            return Err(CatalogueRejection::EventUnknown);
        }
        // The file has the plan of the record in every slice.
        if !self.installed_everywhere(event) {
            return Err(CatalogueRejection::EventNotInstalled);
        }
        self.archive.last_seal += 1;
        self.archive.sealing.insert(event, self.archive.last_seal);
        Ok(self.archive.last_seal)
    }

    fn record_archive(&mut self, event: EventId, seal: u64, contents: &Contents) -> Result<u64, CatalogueRejection> {
        if self.archived_with(event, seal).is_ok() {
            return Ok(seal);
        }
        if self.archive.sealing.get(&event) != Some(&seal) {
            return Err(CatalogueRejection::SealStale);
        }
        let record = self.remove_event(event);
        let record = record.ok_or(CatalogueRejection::EventUnknown)?;
        let archive = &mut self.archive;
        archive.sealing.remove(&event);
        archive.insert(ArchivedEvent::new(&record, seal, contents.clone()));
        archive.generation += 1;
        self.recount_documents(record.details.documents());
        Ok(seal)
    }

    fn archived_with(&self, event: EventId, seal: u64) -> Result<Arc<ArchivedEvent>, CatalogueRejection> {
        let archived = self.archive.event(event).filter(|it| it.seal == seal);
        archived.cloned().ok_or(CatalogueRejection::SealStale)
    }

    fn begin_restore(&mut self, event: EventId, seal: u64, ignores_caps: bool) -> Result<u64, CatalogueRejection> {
        let archived = self.archived_with(event, seal)?;
        let has_begun = self.archive.restoring.contains(&event);
        if !has_begun && !ignores_caps && !self.has_room_to_restore(&archived) {
            return Err(CatalogueRejection::EventsMax);
        }
        self.archive.restoring.insert(event);
        Ok(seal)
    }

    fn has_room_to_restore(&self, archived: &ArchivedEvent) -> bool {
        let live = self.events().map(|record| {
            let sections = record.plan.sections.len() as u64;
            (record.organizer, numbered_seats(record), sections)
        });
        let returning = self.archive.restoring().map(Arc::as_ref).chain([archived]);
        let returning = returning.map(|it| (it.organizer, it.seats, u64::from(it.sections)));
        let (mut events, mut all_seats, mut own_seats, mut all_sections) = (0, 0, 0, 0);
        for (organizer, seats, sections) in live.chain(returning) {
            events += 1;
            all_seats += seats;
            own_seats += seats * u64::from(organizer == archived.organizer);
            all_sections += sections;
        }
        let fits = |used: u64, max: u64| used <= max + max / HEADROOM_PARTS;
        fits(events, self.capacity.events as u64)
            && fits(all_sections, self.capacity.sections as u64)
            && fits(all_seats, SEATS_PER_CLUSTER_MAX)
            && fits(own_seats, SEATS_PER_ORGANIZER_MAX)
    }

    fn finish_restore(&mut self, seal: u64, record: &EventRecord, at: Timestamp) -> Result<u64, CatalogueRejection> {
        let event = record.plan.event;
        let archived = self.archived_with(event, seal)?;
        if !self.archive.restoring.contains(&event) {
            return Err(CatalogueRejection::SealStale);
        }
        let router = self.router().ok_or(CatalogueRejection::NoShards)?;
        let summary = ArchivedEvent::new(record, seal, archived.contents.clone());
        if summary != *archived || !is_valid(record, router) {
            return Err(CatalogueRejection::EventInvalid);
        }
        self.archive.remove(&archived);
        self.recount_documents(record.details.documents());
        self.archive.generation += 1;
        self.archive.restored.insert(event, at);
        self.events.insert(event, Arc::new(record.clone()));
        self.relations.add(record);
        let installed = archived.contents.shards.iter().map(|it| (event, *it));
        self.installed.extend(installed.map(|key| (key, record.plan.version)));
        Ok(seal)
    }
}
