//! Sealing (freezing an event for archiving) and unsealing. The deadlines of a sealed event are removed from the
//! shard's deadline index, and are put back when the event is unsealed or restored.

use super::mark::{ArchiveMark, MarkState};
use crate::due::Due;
use crate::ids::{EventId, Timestamp};
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// The progress of archiving an event in this shard; `None` if there was no attempt.
    pub fn archive_mark(&self, event: EventId) -> Option<ArchiveMark> {
        self.archive.mark(event)
    }

    /// The archiving progress of each event that this shard has ever tried to archive, sorted by event. Entries are
    /// never removed, so the list only grows.
    pub fn archive_marks(&self) -> impl Iterator<Item = (EventId, ArchiveMark)> + '_ {
        self.archive.marks()
    }

    /// The events that are frozen for archiving, sorted by id, each with the number of its archiving attempt.
    pub fn sealed_events(&self) -> impl Iterator<Item = (EventId, u64)> + '_ {
        let events = self.archive.sealed().iter();
        events.filter_map(|event| Some((*event, self.archive.mark(*event)?.seal)))
    }

    /// How often this shard has removed an event that was archived. The number never decreases.
    pub fn drops(&self) -> u64 {
        self.archive.drops
    }

    /// The progress of archiving an event in this shard; `None` if archiving was never attempted. Fails with
    /// `VersionOld` if the cluster version does not support archiving yet.
    pub(super) fn checked_mark(&self, event: EventId) -> Result<Option<ArchiveMark>, Rejection> {
        if self.version >= version::ARCHIVE {
            Ok(self.archive.mark(event))
        } else {
            Err(Rejection::VersionOld)
        }
    }

    /// Handles [`Command::SealEvent`](crate::Command::SealEvent): freezes an event without unfinished work, so that it
    /// can be archived.
    pub(crate) fn seal_event(&mut self, event: EventId, seal: u64, ignores_mail: bool) -> Outcome {
        let state = MarkState::Sealed;
        let sealed = ArchiveMark { seal, state };
        match self.checked_mark(event)? {
            Some(mark) if mark == sealed => return Ok(Acceptance::EventSealed),
            Some(mark) if seal <= mark.seal || mark.state == MarkState::Dropped => {
                return Err(Rejection::SealStale);
            }
            Some(_) | None => {}
        }
        if !self.events.contains_key(&event) {
            return Err(Rejection::EventUnknown);
        }
        if self.seal_obstacle(event, ignores_mail).is_some() {
            return Err(Rejection::EventInUse);
        }
        self.archive.set_mark(event, sealed);
        self.suspend_deadlines(event);
        Ok(Acceptance::EventSealed)
    }

    /// Handles [`Command::UnsealEvent`](crate::Command::UnsealEvent): ends an attempt to archive an event, so that it
    /// can change again.
    pub(crate) fn unseal_event(&mut self, event: EventId, seal: u64) -> Outcome {
        let mark = self.checked_mark(event)?;
        if mark.is_some_and(|mark| seal < mark.seal || mark.state == MarkState::Dropped) {
            return Err(Rejection::SealStale);
        }
        self.open_event(event, seal);
        Ok(Acceptance::EventUnsealed)
    }

    /// Ends the attempt to archive an event. The event can change again, and its suspended deadlines are scheduled
    /// again.
    pub(super) fn open_event(&mut self, event: EventId, seal: u64) {
        if self.archive.is_sealed(event) {
            for (at, due) in self.deadlines_of(event) {
                self.due.set(at, due);
            }
        }
        let state = MarkState::Open;
        self.archive.set_mark(event, ArchiveMark { seal, state });
    }

    pub(crate) fn suspend_deadlines(&mut self, event: EventId) {
        for (at, due) in self.deadlines_of(event) {
            self.due.clear(at, due);
        }
    }

    /// The deadlines of an event that are suspended while the event is sealed (frozen for archiving). They are the next
    /// step of its waiting room, its next report of remaining tickets, and the ends of its resale listings.
    pub(crate) fn deadlines_of(&self, event: EventId) -> Vec<(Timestamp, Due)> {
        let room = self.events.get(&event).and_then(|it| it.waiting_room_due);
        let room = room.map(|at| (at, Due::WaitingRoom(event)));
        let stock = self.seats.stock_due(event);
        let stock = stock.map(|at| (at, Due::Stock(event)));
        let sections = self.seats.sections(event);
        let listed = sections.flat_map(|section| self.seats.tickets_on_sale(section.key()));
        let resales = listed.filter_map(|ticket| {
            let resale = self.tickets().ownership(ticket.id).resale?;
            Some((resale.until, Due::Resale(ticket.id)))
        });
        room.into_iter().chain(stock).chain(resales).collect()
    }
}
