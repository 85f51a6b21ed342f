//! A member's current house and event, for the navigation of the back office.
//!
//! It reads only the local replica of the system group, so it never waits. It grants nothing: each route checks rights
//! itself.

use api_types::houses::HouseView;
use base::Context;
use base::archive::AnyEvent;
use base::auth::{ChosenHouse, Rights, Task};
use base::identity::Caller;
use catalogue::backend::read_catalogue;
use catalogue::{Catalogue, DocumentId, EventRecord};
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
    /// Whether the shop is closed after a restore.
    pub is_closed: bool,
    /// Whether it is closed, and the caller is one of its admins.
    pub may_resume: bool,
    /// Whether the backups can be moved on a page, and the caller is one of the shop's admins.
    pub may_move_backups: bool,
    /// Whether the event's house, or else the current one, has test keys.
    pub is_test_mode: bool,
}

pub struct CurrentEvent {
    pub id: EventId,
    pub name: String,
    pub starts_at: Option<Timestamp>,
    /// The beginning of its last day, if it has several.
    pub last_day_at: Option<Timestamp>,
    /// IANA name; empty if the event has none.
    pub time_zone: String,
    /// The caller's rights at the event, whose house need not be the current one.
    pub tasks: Vec<Task>,
    /// Whether it has numbered seats. False for an archived event.
    pub has_seats: bool,
    pub is_archived: bool,
    /// This and the following are `None` for an archived event.
    pub picture: Option<DocumentId>,
    pub slug: Option<String>,
    pub tour: Option<CurrentTour>,
}

/// The nights of the event's tour that the caller may see.
pub struct CurrentTour {
    pub nights: usize,
    /// The earliest and the latest start, each with the name of its time zone.
    pub period: Option<[(Timestamp, String); 2]>,
}

impl Workspace {
    /// `None` for a caller without a house.
    pub fn read(context: &Context, caller: &Caller, chosen: ChosenHouse, event: Option<EventId>) -> Option<Self> {
        let rights = context.rights(caller);
        let houses = || rights.houses().iter().map(|(house, _)| *house);
        let house = houses().find(|house| chosen.0 == Some(*house));
        let house = house.or_else(|| houses().next());
        // Operators are no members.
        let house = house.or_else(|| rights.house(chosen, Task::Figures).ok())?;
        let event = event.and_then(|event| context.any_event(event));
        let is_closed = read_catalogue(&*context.backend, Catalogue::is_closed);
        Some(Self {
            is_closed,
            is_test_mode: context.is_test_mode(Some(event.as_ref().map_or(house, |it| HouseId(it.organizer())))),
            may_resume: is_closed && context.is_shop_admin(caller),
            may_move_backups: context.backup_places.get().is_some() && context.is_shop_admin(caller),
            house: house_view(context, &rights, house),
            member: contact(context, caller.person).map(Contact::called),
            event: event.and_then(|event| CurrentEvent::of(context, &rights, &event)),
        })
    }
}

impl CurrentEvent {
    fn of(context: &Context, rights: &Rights, event: &AnyEvent) -> Option<Self> {
        let may = |task: &Task| rights.may_at(*task, event.id(), HouseId(event.organizer()));
        let sections = match event {
            AnyEvent::Live(record) => &record.plan.sections[..],
            AnyEvent::Archived(_) => &[],
        };
        let mut layouts = sections.iter().map(|section| &section.layout);
        let record = event.live_record();
        let later_days = record.and_then(|it| it.details.days.get(1..));
        may(&Task::Figures).then(|| Self {
            id: event.id(),
            name: event.name().to_owned(),
            starts_at: event.starts_at(),
            last_day_at: later_days.and_then(|days| Some(days.last()?.starts_at)),
            time_zone: event.time_zone().to_owned(),
            tasks: Task::ALL.into_iter().filter(may).collect(),
            has_seats: layouts.any(|layout| matches!(layout, Layout::Seated(_))),
            is_archived: matches!(event, AnyEvent::Archived(_)),
            picture: record.and_then(|it| it.details.picture),
            slug: record.and_then(|it| it.details.slug().map(str::to_owned)),
            tour: record.and_then(|it| CurrentTour::of(context, rights, it)),
        })
    }
}

impl CurrentTour {
    fn of(context: &Context, rights: &Rights, night: &EventRecord) -> Option<Self> {
        let tour = night.plan.rules.tour.as_ref()?.id;
        let nights: Vec<_> = read_catalogue(&*context.backend, |catalogue| {
            let nights = catalogue.tour(tour).filter(|it| !it.plan.is_phase());
            let visible = nights.filter(|it| rights.may(Task::Figures, it));
            visible.cloned().collect()
        });
        let starts = nights.iter().filter_map(|it| {
            let details = &it.details;
            Some((details.starts_at?, details.time_zone.clone()))
        });
        Some(Self {
            nights: nights.len(),
            period: starts.clone().min().zip(starts.max()).map(Into::into),
        })
    }
}
