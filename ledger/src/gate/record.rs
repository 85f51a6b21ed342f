//! Recording of ticket scans, with the decisions of `decide.rs`.

use super::decide::{Effect, Question, decide};
use crate::change::Change;
use crate::limits::{DOOR_NAME_BYTES_MAX, SCANS_PER_COMMAND_MAX};
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::scan::*;
use crate::seats::TicketState;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Handles [`Command::RecordScans`](crate::Command::RecordScans): decides and records a door's scans, and returns
    /// the result of each.
    pub(crate) fn record_scans(&mut self, command: &RecordScans) -> Outcome {
        if !self.events.contains_key(&command.event) {
            return Err(Rejection::EventUnknown);
        }
        let name = command.door.as_str();
        if name.len() > DOOR_NAME_BYTES_MAX || command.scans.len() > SCANS_PER_COMMAND_MAX {
            return Err(Rejection::TextTooLong);
        }
        let door = self.doors.number_of(command.event, &command.door);
        let door = door.ok_or(Rejection::DoorsMax)?;
        let scans = command.scans.iter();
        let results = scans.map(|scan| self.record_scan(command, door, scan));
        Ok(Acceptance::ScansRecorded {
            results: results.collect(),
        })
    }

    fn record_scan(&mut self, command: &RecordScans, door: DoorNo, scan: &Scan) -> ScanResult {
        let (event, id) = (command.event, scan.ticket);
        let sold = self.tickets().get(id);
        let sold = sold.filter(|ticket| ticket.section.event == event);
        let (refusal, before) = match (&sold, self.imported.get(event, id)) {
            (Some(ticket), _) => {
                let revision = self.tickets.revision(id);
                let refusal = match ticket.state {
                    TicketState::Void => Some(ScanResult::Void),
                    TicketState::Valid if scan.revision > revision => return ScanResult::Unknown,
                    TicketState::Valid if scan.revision < revision => Some(ScanResult::Renewed),
                    TicketState::Valid => None,
                };
                (refusal, self.tickets().scans(ticket))
            }
            (None, Some(known)) => {
                let refusal = known.ticket.is_void.then_some(ScanResult::Void);
                (refusal, known.scans.clone())
            }
            (None, None) => return ScanResult::Unknown,
        };
        let period = scan.period.filter(|_| self.version >= version::AREAS);
        let at = period.map_or(scan.at, |period| period.nearest(scan.at));
        let is_extra = sold.as_ref().is_some_and(|it| self.is_extra(it.section));
        let question = Question {
            id: scan.id,
            action: scan.action,
            is_offline: scan.is_offline,
            re_entry: command.re_entry,
            period,
        };
        let doors = self.doors.of(command.event);
        let doors = doors.map_or(&[][..], |doors| &doors.doors);
        let describe = |entry: &RecordedScan| FirstEntry {
            door: doors[usize::from(entry.door.0)].name.clone(),
            at: entry.at(),
        };
        let (result, effect) = decide(&question, refusal, &before, describe);
        let recorded = |id, movement, is_undone| RecordedScan {
            id,
            door,
            at_s: u32::try_from(at.0 / 1_000).unwrap_or(u32::MAX),
            movement,
            is_undone,
        };
        let scan = match effect {
            Effect::Nothing => return result,
            Effect::Preclude(id) => recorded(id, Movement::Entry, true),
            Effect::Undo(known) => RecordedScan {
                is_undone: true,
                ..known
            },
            Effect::Record(movement) => {
                if movement == Movement::Clash {
                    probes::reached(probes::Mark::TicketUsedTwice);
                }
                recorded(scan.id, movement, false)
            }
        };
        match sold {
            None => self.imported.record_scan(event, id, scan),
            Some(ticket) => {
                let leg = self.seats.leg_of_ticket(&ticket);
                match effect {
                    Effect::Undo(_) => self.tickets.replace_scan(&ticket, leg, scan),
                    _ => self.tickets.record_scan(&ticket, leg, scan),
                }
                if effect == Effect::Record(Movement::Entry) {
                    self.on_ticket_admitted(id);
                }
            }
        }
        // A precluded scan has admitted no visitor.
        if !matches!(effect, Effect::Preclude(_)) {
            if !is_extra {
                let has_areas = self.events.get(&event).is_some_and(|it| it.plan.has_areas());
                self.doors.count(event, &scan, has_areas);
            }
            self.record_change(Change::TicketScanned {
                event,
                ticket: id,
                scan,
            });
        } else if self.version >= version::BOOKINGS {
            self.record_change(Change::ScanPrecluded {
                event,
                ticket: id,
                scan,
            });
        }
        result
    }

    /// The doors of an event that have reported scans of this shard's tickets.
    pub fn doors(&self) -> &super::DoorTable {
        &self.doors
    }
}
