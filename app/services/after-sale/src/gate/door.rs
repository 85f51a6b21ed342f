//! Scope of a scanner's request: one event and one door.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use api_types::gate::DoorQuery;
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::identity::Caller;
use catalogue::{EventRecord, text};
use ledger::limits::DOOR_NAME_BYTES_MAX;
use ledger::scan::{DoorNo, Period};
use ledger::{EventId, Ledger, ShardId};

use super::door_rules::is_door_name;
use super::terms::Terms;

pub struct Door {
    pub event: Arc<EventRecord>,
    pub name: String,
}

impl Door {
    /// Also records the contact of a scanner.
    ///
    /// # Errors
    /// `EVENT_UNKNOWN`, or `FORBIDDEN` for the keys of other events.
    pub fn of(context: &Context, caller: &Caller, query: &DoorQuery) -> Result<Self, Problem> {
        let named = match &query.event_id {
            Some(id) => text::parse_event(id),
            None => caller.event,
        };
        let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id");
        let event = context.event(named.ok_or_else(unknown)?)?;
        context.require(caller, Task::Doors, &event)?;
        let key = caller.key.and_then(|key| context.backend.api_key(key));
        if let Some((id, record)) = caller.key.zip(key.as_ref()) {
            super::contact::record(context, id, record);
        }
        let name = query.door.clone().or(key.map(|key| key.name));
        let name = name.unwrap_or_else(|| caller.role.name().to_owned());
        check_name(&name)?;
        Ok(Self { event, name })
    }
}

/// # Errors
/// The name is empty, too long, or not printable.
pub(super) fn check_name(name: &str) -> Result<(), Problem> {
    if is_door_name(name) {
        Ok(())
    } else {
        let detail = format!("1 to {DOOR_NAME_BYTES_MAX} bytes of printable text");
        Err(Problem::field("door", detail))
    }
}

/// The shards that have seats of an event.
pub(super) fn shards(event: &EventRecord) -> BTreeSet<ShardId> {
    let sections = event.plan.sections.iter();
    sections.map(|section| section.shard).collect()
}

/// Names of an event's doors. Shards number them independently.
#[derive(Default)]
pub struct DoorNames(HashMap<ShardId, Vec<String>>);

impl DoorNames {
    pub fn add(&mut self, shard: ShardId, ledger: &Ledger, event: EventId) {
        let doors = ledger.doors().of(event).map(|doors| &doors.doors[..]);
        let names = doors.unwrap_or_default().iter();
        let names = names.map(|door| door.name.as_str().to_owned());
        self.0.insert(shard, names.collect());
    }

    pub fn get(&self, shard: ShardId, door: DoorNo) -> Option<&str> {
        let name = self.0.get(&shard)?.get(usize::from(door.0));
        name.map(String::as_str)
    }
}

/// How many people have passed the doors of an event.
#[derive(Clone, Debug, Default)]
pub(super) struct Passed {
    /// At an event with days: on the current one.
    pub people_in: u32,
    /// By door.
    pub doors: std::collections::BTreeMap<String, ledger::gate::Door>,
    /// Entries by minute since the Unix epoch.
    pub entries: std::collections::BTreeMap<u32, u32>,
}

impl Passed {
    pub fn read(context: &Context, event: &EventRecord) -> Result<Self, Problem> {
        Self::during(context, event, Terms::of(event).period_at(context.backend.now()))
    }

    /// With the people of the day that has this period.
    pub fn during(context: &Context, event: &EventRecord, period: Option<Period>) -> Result<Self, Problem> {
        let mut passed = Self::default();
        for shard in shards(event) {
            context.read(shard, |ledger: &Ledger, _| {
                let Some(doors) = ledger.doors().of(event.plan.event) else {
                    return;
                };
                passed.people_in += period.map_or_else(|| doors.people_in(), |it| doors.people_in_during(it));
                for door in &doors.doors {
                    let sum = passed.doors.entry(door.name.as_str().to_owned());
                    let sum = sum.or_default();
                    sum.entered += door.entered;
                    sum.left += door.left;
                    sum.clashes += door.clashes;
                }
                for (minute, people) in &doors.entries {
                    *passed.entries.entry(*minute).or_default() += people;
                }
            })?;
        }
        Ok(passed)
    }
}
