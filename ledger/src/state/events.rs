//! The tables of events and waiting rooms.

use super::Ledger;
use super::table::{Parts, Restored, Scope, Table, chunks};
use crate::clock::Rewind;
use crate::due::Due;
use crate::events::{EventState, Sale, valid_sections};
use crate::ids::EventId;
use crate::part::{EventPart, PART_ENTRIES_MAX, Part, RestoreError};
use crate::queue::{RosterPart, SavedWaitingRoom, WaitingRoom};

pub(super) const EVENTS: Table = Table {
    save: |ledger| save_events(ledger, ledger.events.values()),
    digest: |ledger, digest| {
        let events = ledger.events.values().map(|state| {
            let EventState { plan, waiting_room_due } = state;
            (plan, waiting_room_due)
        });
        digest.put_all("events", events);
    },
    scope: Scope::Archived {
        slice: |ledger, slice| save_events(ledger, ledger.event(slice.event).into_iter()),
        drop: |ledger, slice| {
            let state = ledger.events.remove(&slice.event);
            if let Some(at) = state.and_then(|it| it.waiting_room_due) {
                ledger.due.clear(at, Due::WaitingRoom(slice.event));
            }
        },
    },
    close: None,
    dry_run: None,
    rewind: None,
    repair: None,
};

fn save_events<'a>(ledger: &'a Ledger, events: impl Iterator<Item = &'a EventState> + Send + 'a) -> Parts<'a> {
    Box::new(events.filter_map(|state| {
        Some(Part::Event(Box::new(EventPart {
            plan: state.plan.clone(),
            seats: ledger.seats.save_event(state.plan.event)?,
            waiting_room_due: state.waiting_room_due,
        })))
    }))
}

/// Restores an event from a snapshot, except for the saved values of its seats, which [`Ledger::restore_saved_events`]
/// restores last.
pub(super) fn restore_event(ledger: &mut Ledger, part: Box<EventPart>) -> Restored {
    let EventPart {
        plan,
        waiting_room_due,
        seats: _,
    } = *part;
    let event = plan.event;
    if !valid_sections(&plan, crate::version::NEWEST) {
        return Err(RestoreError::Event { event });
    }
    ledger.seats.install(&plan, ledger.shard);
    ledger.tours.add(&plan);
    ledger.orders.index_buyers(event, plan.has_areas());
    let is_cancelled = plan.rules.sale == Sale::Cancelled;
    ledger.orders.set_cancelled(event, is_cancelled);
    if let Some(at) = waiting_room_due {
        ledger.due.set(at, Due::WaitingRoom(event));
    }
    let state = EventState { plan, waiting_room_due };
    ledger.events.insert(event, state);
    Ok(())
}

pub(super) const REMOVED: Table = Table {
    save: |ledger| chunks(ledger.removed_events.iter().copied(), Part::RemovedEvents),
    digest: |ledger, digest| digest.put_all("removed events", &ledger.removed_events),
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: None,
    repair: None,
};

pub(super) fn restore_removed(ledger: &mut Ledger, events: Vec<EventId>) -> Restored {
    ledger.removed_events.extend(events);
    Ok(())
}

pub(super) const WAITING_ROOMS: Table = Table {
    save: |ledger| save_rooms(ledger.waiting_rooms.values()),
    digest: |ledger, digest| {
        digest.put_table("rooms", ledger.waiting_rooms.len());
        for room in ledger.waiting_rooms.values() {
            room.digest(digest);
        }
    },
    scope: Scope::Archived {
        slice: |ledger, slice| save_rooms(ledger.waiting_room(slice.event).into_iter()),
        drop: |ledger, slice| drop(ledger.waiting_rooms.remove(&slice.event)),
    },
    close: None,
    dry_run: None,
    rewind: Some(rewind_rooms),
    repair: None,
};

fn save_rooms<'a>(rooms: impl Iterator<Item = &'a WaitingRoom> + Clone + Send + 'a) -> Parts<'a> {
    let save = |room: &WaitingRoom| Part::WaitingRoom(Box::new(room.save()));
    let rosters = rooms.clone().flat_map(|it| it.roster_parts(PART_ENTRIES_MAX));
    Box::new(rooms.map(save).chain(rosters.map(Part::Roster)))
}

fn rewind_rooms(ledger: &mut Ledger, rewind: Rewind) {
    let events = ledger.waiting_rooms.keys().copied();
    let open = events.filter(|event| !ledger.archive.is_sealed(*event));
    for event in open.collect::<Vec<_>>() {
        if let Some(room) = ledger.waiting_rooms.get_mut(&event) {
            room.rewind(rewind);
        }
        ledger.schedule_waiting_room(event, rewind.to);
    }
}

pub(super) fn restore_waiting_room(ledger: &mut Ledger, saved: Box<SavedWaitingRoom>) -> Restored {
    let event = saved.event;
    let state = ledger.events.get(&event);
    let plan = &state.ok_or(RestoreError::WaitingRoom { event })?.plan;
    let room = WaitingRoom::restore(plan, *saved);
    ledger.waiting_rooms.insert(event, room);
    Ok(())
}

pub(super) fn restore_roster(ledger: &mut Ledger, part: RosterPart) -> Restored {
    let event = part.event;
    let room = ledger.waiting_rooms.get_mut(&event);
    let room = room.filter(|room| room.joined() == part.first);
    room.ok_or(RestoreError::WaitingRoom { event })?.restore_people(&part);
    Ok(())
}
