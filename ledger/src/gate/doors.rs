//! The doors of each event, and how many people have passed them. Scans of extras are not counted.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use crate::ids::{EventId, Timestamp};
use crate::limits::DOORS_PER_EVENT_MAX;
use crate::scan::{DoorNo, Movement, Period, RecordedScan};
use crate::text::Text;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Door {
    pub name: Text,
    /// Number of entries through this door. It includes clashes: people whom an offline scanner let in although their
    /// ticket should have been refused.
    pub entered: u32,
    pub left: u32,
    pub clashes: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventDoors {
    pub doors: Vec<Door>,
    /// Entries by minute since the Unix epoch.
    pub entries: BTreeMap<u32, u32>,
    /// Exits by minute since the Unix epoch, to count the people of one day. Recorded only for events with areas.
    pub exits: BTreeMap<u32, u32>,
}

impl Hash for EventDoors {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self { doors, entries, exits } = self;
        (doors, entries).hash(state);
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if !exits.is_empty() {
            exits.hash(state);
        }
    }
}

impl EventDoors {
    pub fn people_in(&self) -> u32 {
        let inside = |door: &Door| i64::from(door.entered) - i64::from(door.left);
        let inside: i64 = self.doors.iter().map(inside).sum();
        u32::try_from(inside).unwrap_or(0)
    }

    /// The net number of people who came in during `period`: entries minus exits, but at least 0. Scans are counted per
    /// minute, and a minute is included if it begins within `period`.
    pub fn people_in_during(&self, period: Period) -> u32 {
        let sum = |by_minute: &BTreeMap<u32, u32>| {
            let is_within = |minute: u32| period.contains(Timestamp(u64::from(minute) * 60_000));
            let within = by_minute.iter().filter(|(minute, _)| is_within(**minute));
            within.map(|(_, people)| people).sum::<u32>()
        };
        sum(&self.entries).saturating_sub(sum(&self.exits))
    }

    pub fn door(&self, number: DoorNo) -> Option<&Door> {
        self.doors.get(usize::from(number.0))
    }

    /// The number of the door with this name, which is added if it is new. `None` if the event has too many doors.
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

    /// Adds a scan to its door's counts and to the counts per minute. If the scan is marked as undone, it is subtracted
    /// instead.
    fn count(&mut self, scan: &RecordedScan, has_areas: bool) {
        // An exit can be from before the event had areas.
        let change = |count: &mut u32| {
            if !scan.is_undone {
                *count += 1;
            } else {
                *count = count.saturating_sub(1);
            }
        };
        let door = &mut self.doors[usize::from(scan.door.0)];
        if scan.movement == Movement::Clash {
            change(&mut door.clashes);
        }
        let by_minute = if scan.movement == Movement::Exit {
            change(&mut door.left);
            if !has_areas {
                return;
            }
            &mut self.exits
        } else {
            change(&mut door.entered);
            &mut self.entries
        };
        let minute = scan.at_s / 60;
        let people = by_minute.entry(minute).or_default();
        change(people);
        if *people == 0 {
            by_minute.remove(&minute);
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

    /// Returns the number of the event's door with this name. An unknown door is added first. Returns `None` if the
    /// door is unknown and the event already has the maximum number of doors.
    pub(super) fn number_of(&mut self, event: EventId, name: &Text) -> Option<DoorNo> {
        self.0.entry(event).or_default().number_of(name)
    }

    pub(crate) fn count(&mut self, event: EventId, scan: &RecordedScan, has_areas: bool) {
        if let Some(doors) = self.0.get_mut(&event) {
            doors.count(scan, has_areas);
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
