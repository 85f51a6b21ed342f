//! The tables of seats, tickets and doors.

use probes::planted;

use super::Ledger;
use super::table::{Parts, Restored, Scope, Slice, Table, add_all, chunks, later};
use crate::gate::{EventDoors, ImportedRecord};
use crate::ids::{EventId, HoldGeneration};
use crate::part::{Part, RestoreError};
use crate::seats::{Leg, OldCodes, SavedEndedLeg, Ticket, TicketRecord};
use crate::shard_generation;

/// The table of seats and legs, and of the tickets as they were sold. Later changes of tickets, such as scans, are in
/// the table [`TICKETS`].
pub(super) const SEATS: Table = Table {
    save: |ledger| {
        let legs = chunks(ledger.seats.legs(), Part::Legs);
        let ended = chunks(later(|| ledger.seats.ended()), Part::Ended);
        let tickets = chunks(later(|| ledger.tickets().sorted()), Part::Tickets);
        Box::new(legs.chain(ended).chain(tickets))
    },
    digest: |ledger, digest| {
        ledger.seats.digest(digest);
        ledger.tickets().digest(digest);
    },
    scope: Scope::Archived {
        slice: |ledger, slice| {
            let mut legs: Vec<Leg> = ledger.seats.legs_of(slice.event).collect();
            legs.sort_unstable_by_key(|leg| leg.key);
            let tickets = ledger.tickets().sorted_of(slice.event);
            Box::new(chunks(legs, Part::Legs).chain(chunks(tickets, Part::Tickets)))
        },
        drop: |ledger, slice| ledger.seats.remove_event(slice.event, &mut ledger.due),
    },
    close: None,
    dry_run: None,
    rewind: Some(|ledger, rewind| {
        let sealed = ledger.archive.sealed();
        ledger.seats.rewind(rewind, sealed, &mut ledger.due);
    }),
    repair: Some(renumber_seats),
};

fn renumber_seats(ledger: &mut Ledger, generation: u8) {
    let (seats, base) = (&mut ledger.seats, shard_generation::base(generation));
    let (_, hold_ms_longest) = seats.marks();
    seats.restore_marks(HoldGeneration(base), hold_ms_longest);
    for event in seats.event_ids() {
        if let Some(mut saved) = seats.save_event(event) {
            saved.revisions.fill(base);
            seats.restore_event(&saved, &mut ledger.due);
        }
    }
}

pub(super) fn restore_legs(ledger: &mut Ledger, legs: Vec<Leg>) -> Restored {
    legs.iter().try_for_each(|leg| {
        let restored = ledger.seats.restore_leg(leg, &mut ledger.due);
        restored.map_err(|why| RestoreError::Leg { leg: leg.key, why })
    })
}

pub(super) fn restore_ended(ledger: &mut Ledger, legs: Vec<SavedEndedLeg>) -> Restored {
    add_all(legs, |leg| ledger.seats.restore_ended(leg))
}

pub(super) fn restore_tickets(ledger: &mut Ledger, tickets: Vec<Ticket>) -> Restored {
    add_all(tickets, |ticket| {
        let leg = ledger.seats.leg_of_ticket(&ticket);
        ledger.tickets.restore(ticket, leg);
    })
}

pub(super) const DOORS: Table = Table {
    save: |ledger| {
        let events = ledger.doors.iter();
        chunks(events.map(|(event, it)| (event, it.clone())), Part::Doors)
    },
    digest: |ledger, digest| digest.put_unless_empty("doors", ledger.doors.iter()),
    scope: Scope::Archived {
        slice: |ledger, slice| {
            let doors = ledger.doors.of(slice.event);
            chunks(doors.map(|it| (slice.event, it.clone())), Part::Doors)
        },
        drop: |ledger, slice| ledger.doors.forget_event(slice.event),
    },
    close: None,
    dry_run: None,
    rewind: None,
    repair: None,
};

pub(super) fn restore_doors(ledger: &mut Ledger, events: Vec<(EventId, EventDoors)>) -> Restored {
    add_all(events, |(event, doors)| ledger.doors.restore(event, doors))
}

pub(super) const TICKETS: Table = Table {
    save: |ledger| {
        let records = chunks(ledger.tickets().records(), Part::TicketRecords);
        let old_codes = ledger.tickets.old_codes.pieces();
        Box::new(records.chain(old_codes.into_iter().map(Part::OldCodes)))
    },
    digest: |ledger, digest| {
        digest.put_unless_empty("ticket records", ledger.tickets().records());
        let old_codes = Some(&ledger.tickets.old_codes).filter(|it| !it.is_empty());
        digest.put_unless_empty("old codes", old_codes);
    },
    scope: Scope::Archived {
        slice: slice_tickets,
        drop: |ledger, slice| {
            // A removed event leaves its void tickets behind, as it does on replicas of earlier releases.
            if !ledger.has_removed(slice.event) {
                let (tickets, due) = (&mut ledger.tickets, &mut ledger.due);
                ledger.seats.forget_sales(slice.event, tickets, due);
            }
        },
    },
    close: None,
    dry_run: None,
    rewind: None,
    repair: None,
};

fn slice_tickets<'a>(ledger: &'a Ledger, slice: &'a Slice) -> Parts<'a> {
    let legs: Vec<Leg> = ledger.seats.legs_of(slice.event).collect();
    let mut tickets = ledger.tickets().sorted_of(slice.event);
    let old_codes = ledger.tickets.old_codes.part(&legs, &tickets).pieces();
    planted!(SliceForgetsTicketRecords => tickets.clear());
    let records = tickets.into_iter().filter_map(|it| ledger.tickets().record_of(&it));
    let old_codes = old_codes.into_iter().map(Part::OldCodes);
    Box::new(chunks(records, Part::TicketRecords).chain(old_codes))
}

pub(super) fn restore_records(ledger: &mut Ledger, records: Vec<TicketRecord>) -> Restored {
    records.into_iter().try_for_each(|record| {
        let ticket = record.ticket;
        restore_record(ledger, record).ok_or(RestoreError::Ticket { ticket })
    })
}

/// Restores the revision, ownership and scans of a ticket. `None` if the ticket or a door does not exist.
fn restore_record(ledger: &mut Ledger, record: TicketRecord) -> Option<()> {
    let ticket = ledger.tickets().get(record.ticket)?;
    let event = ticket.section.event;
    let leg = ledger.seats.leg_of_ticket(&ticket);
    if record.revision > 0 {
        ledger.tickets.set_revision(ticket.id, record.revision);
    }
    let own = record.ownership();
    ledger.tickets.set_ownership(ticket.id, own, &mut ledger.due);
    let mut scans = record.scans.iter();
    if !scans.all(|scan| ledger.doors.has(event, scan.door)) {
        return None;
    }
    ledger.tickets.restore_scans(&ticket, leg, &record.scans);
    Some(())
}

pub(super) fn restore_old_codes(ledger: &mut Ledger, piece: OldCodes) -> Restored {
    ledger.tickets.old_codes.restore(piece);
    Ok(())
}

pub(super) const IMPORTED: Table = Table {
    save: |ledger| chunks(ledger.imported.iter().cloned(), Part::ImportedTickets),
    digest: |ledger, digest| digest.put_unless_empty("imported tickets", ledger.imported.iter()),
    scope: Scope::Archived {
        slice: |ledger, slice| {
            let records = ledger.imported.of_event(slice.event);
            chunks(records.cloned(), Part::ImportedTickets)
        },
        drop: |ledger, slice| ledger.imported.forget_event(slice.event),
    },
    close: None,
    dry_run: None,
    rewind: None,
    repair: None,
};

pub(super) fn restore_imported(ledger: &mut Ledger, records: Vec<ImportedRecord>) -> Restored {
    for record in records {
        let ticket = record.ticket.id;
        let mut scans = record.scans.iter();
        if !scans.all(|scan| ledger.doors.has(record.event, scan.door)) {
            return Err(RestoreError::Ticket { ticket });
        }
        ledger.imported.put(record);
    }
    Ok(())
}
