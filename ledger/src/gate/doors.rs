//! The doors of each event, and how many people have passed them.

use std::collections::BTreeMap;

use crate::ids::EventId;
use crate::limits::DOORS_PER_EVENT_MAX;
use crate::scan::{DoorNo, Movement, RecordedScan};
use crate::text::Text;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Door {
    pub name: Text,
    /// Clashes included: these people are inside as well.
    pub entered: u32,
    pub left: u32,
    pub clashes: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct EventDoors {
    pub doors: Vec<Door>,
    /// Entries by minute since the Unix epoch.
    pub entries: BTreeMap<u32, u32>,
}

impl EventDoors {
    pub fn people_in(&self) -> u32 {
        let inside = |door: &Door| i64::from(door.entered) - i64::from(door.left);
        let inside: i64 = self.doors.iter().map(inside).sum();
        u32::try_from(inside).unwrap_or(0)
    }

    pub fn door(&self, number: DoorNo) -> Option<&Door> {
        self.doors.get(usize::from(number.0))
    }

    /// `None` if the event has too many doors.
    fn number_of(&mut self, name: &Text) -> Option<DoorNo> {
        let known = self.doors.iter().position(|door| door.name == *name);
        let at = known.unwrap_or(self.doors.len());
        if at >= probes::limit(DOORS_PER_EVENT_MAX, 3) {
            return None;
        }
        if known.is_none() {
            let name = name.clone();
            self.doors.push(Door {
                name,
                ..Door::default()
            });
        }
        Some(DoorNo(at as u8))
    }

    /// Adds a scan to the counts, or removes it when it is undone.
    fn count(&mut self, scan: &RecordedScan) {
        let change = |count: &mut u32| match scan.is_undone {
            false => *count += 1,
            true => *count -= 1,
        };
        let door = &mut self.doors[usize::from(scan.door.0)];
        match scan.movement {
            Movement::Exit => return change(&mut door.left),
            Movement::Entry => {}
            Movement::Clash => change(&mut door.clashes),
        }
        change(&mut door.entered);
        let minute = scan.at_s / 60;
        let entries = self.entries.entry(minute).or_default();
        change(entries);
        if *entries == 0 {
            self.entries.remove(&minute);
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct DoorTable(BTreeMap<EventId, EventDoors>);

impl DoorTable {
    pub fn of(&self, event: EventId) -> Option<&EventDoors> {
        self.0.get(&event)
    }

    pub fn iter(&self) -> impl Iterator<Item = (EventId, &EventDoors)> + '_ {
        let Self(events) = self;
        events.iter().map(|(event, doors)| (*event, doors))
    }

    /// The number of a door, which is added if it is new. `None` if the event has too many.
    pub(super) fn number_of(&mut self, event: EventId, name: &Text) -> Option<DoorNo> {
        self.0.entry(event).or_default().number_of(name)
    }

    pub(crate) fn count(&mut self, event: EventId, scan: &RecordedScan) {
        if let Some(doors) = self.0.get_mut(&event) {
            doors.count(scan);
        }
    }

    pub(crate) fn restore(&mut self, event: EventId, doors: EventDoors) {
        self.0.insert(event, doors);
    }

    /// Whether an event has this door.
    pub(crate) fn has(&self, event: EventId, door: DoorNo) -> bool {
        let doors = self.of(event).map_or(0, |doors| doors.doors.len());
        usize::from(door.0) < doors
    }

    pub(crate) fn forget_event(&mut self, event: EventId) {
        self.0.remove(&event);
    }
}
