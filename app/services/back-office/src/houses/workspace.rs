//! A member's current house and event, for the navigation of the back office (ADR 0115).
//!
//! It reads only the local replica of the system group, so it never waits. It grants nothing: each route checks rights itself.

use api_types::houses::HouseView;
use base::Context;
use base::archive::AnyEvent;
use base::auth::{ChosenHouse, Rights, Task};
use base::identity::Caller;
use ledger::events::Layout;
use ledger::{EventId, Timestamp};
use people::HouseId;
use sale::orders::contact::{Contact, contact};

use super::own::house_view;

pub struct Workspace {
    pub house: HouseView,
    /// The caller's name, or else their email address. `None` without an account.
    pub member: Option<String>,
    /// `None` if the caller may not see the event.
    pub event: Option<CurrentEvent>,
}

pub struct CurrentEvent {
    pub id: EventId,
    pub name: String,
    pub starts_at: Option<Timestamp>,
    /// IANA name; empty if the event has none.
    pub time_zone: String,
    /// The caller's rights at the event, whose house need not be the current one.
    pub tasks: Vec<Task>,
    /// Whether it has numbered seats. False for an archived event.
    pub has_seats: bool,
    pub is_archived: bool,
}

impl Workspace {
    /// `None` for a caller without a house.
    pub fn read(
        context: &Context,
        caller: &Caller,
        chosen: ChosenHouse,
        event: Option<EventId>,
    ) -> Option<Self> {
        let rights = context.rights(caller);
        let houses = || rights.houses().iter().map(|(house, _)| *house);
        let house = houses().find(|house| chosen.0 == Some(*house));
        let house = house.or_else(|| houses().next());
        // Operators are no members.
        let house = house.or_else(|| rights.house(chosen, Task::Figures).ok())?;
        let event = event.and_then(|event| context.any_event(event));
        Some(Self {
            house: house_view(context, &rights, house),
            member: contact(context, caller.person).map(Contact::called),
            event: event.and_then(|event| CurrentEvent::of(&rights, &event)),
        })
    }
}

impl CurrentEvent {
    fn of(rights: &Rights, event: &AnyEvent) -> Option<Self> {
        let may = |task: &Task| rights.may_at(*task, event.id(), HouseId(event.organizer()));
        let sections = match event {
            AnyEvent::Live(record) => &record.plan.sections[..],
            AnyEvent::Archived(_) => &[],
        };
        let mut layouts = sections.iter().map(|section| &section.layout);
        may(&Task::Figures).then(|| Self {
            id: event.id(),
            name: event.name().to_owned(),
            starts_at: event.starts_at(),
            time_zone: event.time_zone().to_owned(),
            tasks: Task::ALL.into_iter().filter(may).collect(),
            has_seats: layouts.any(|layout| matches!(layout, Layout::Seated(_))),
            is_archived: matches!(event, AnyEvent::Archived(_)),
        })
    }
}
