//! Validation of the events to which a member is limited. Results are as in [`people::Member::events`].
//!
//! A request with an empty list is refused, because its sender may have meant no event rather than all.

use std::collections::BTreeSet;

use api_types::houses::{InvitationRequest, MemberChange};
use api_types::problem::Problem;
use base::Context;
use catalogue::backend::read_people;
use catalogue::text;
use ledger::{BuyerId, EventId};
use people::limits::EVENTS_PER_MEMBER_MAX;
use people::{HouseId, HouseRole};

pub(super) fn of_invitation(
    context: &Context,
    house: HouseId,
    role: HouseRole,
    request: &InvitationRequest,
) -> Result<Vec<EventId>, Problem> {
    match &request.events {
        Some(ids) => parse(ids, role, |event| is_of_house(context, event, house)),
        None => Ok(Vec::new()),
    }
}

pub(super) fn of_change(
    context: &Context,
    house: HouseId,
    person: BuyerId,
    role: HouseRole,
    request: &MemberChange,
) -> Result<Vec<EventId>, Problem> {
    let present = read_people(&*context.backend, |people, _| {
        people.member_events(house, person).unwrap_or_default().to_vec()
    });
    match &request.events {
        Some(_) if request.all_events => Err(Problem::field("events", "not with all_events")),
        // One of the present events may have been deleted.
        Some(ids) => parse(ids, role, |event| {
            present.contains(&event) || is_of_house(context, event, house)
        }),
        None if request.all_events || role == HouseRole::Everything => Ok(Vec::new()),
        None => Ok(present),
    }
}

fn is_of_house(context: &Context, event: EventId, house: HouseId) -> bool {
    let known = context.any_event(event);
    known.is_some_and(|event| event.organizer() == house.0)
}

fn parse(ids: &[String], role: HouseRole, is_known: impl Fn(EventId) -> bool) -> Result<Vec<EventId>, Problem> {
    if role == HouseRole::Everything {
        return Err(Problem::field("events", "not with the role everything"));
    }
    if !(1..=EVENTS_PER_MEMBER_MAX).contains(&ids.len()) {
        let detail = format!("1 to {EVENTS_PER_MEMBER_MAX} events");
        return Err(Problem::field("events", detail));
    }
    let mut events = BTreeSet::new();
    for (at, id) in ids.iter().enumerate() {
        let unknown = || Problem::field(format!("events[{at}]"), "no event of this house");
        let event = text::parse_event(id).filter(|event| is_known(*event));
        events.insert(event.ok_or_else(unknown)?);
    }
    Ok(events.into_iter().collect())
}
