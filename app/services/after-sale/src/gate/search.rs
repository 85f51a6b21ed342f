//! Attendee search at the door, for visitors without a ticket at hand.

use api_types::gate::{DoorQuery, FoundTicket, FoundTickets, SearchQuery};
use api_types::problem::Problem;
use base::Context;
use base::identity::Caller;
use catalogue::text;
use ledger::scan::Period;

use super::door::Door;
use super::expected::expected;
use super::handle::Handles;
use super::list_cache::{Expected, TicketLists};
use super::matching::SearchText;
use super::terms::Terms;

/// Valid tickets by the holder's or buyer's name, email address, order number or seat.
pub async fn find(
    context: &Context,
    lists: &TicketLists,
    caller: Caller,
    query: SearchQuery,
) -> Result<FoundTickets, Problem> {
    let door = DoorQuery {
        event_id: query.event_id,
        door: query.door,
    };
    let event = Door::of(context, &caller, &door)?.event;
    let wanted = SearchText::parse(&query.text)?;
    let expected = expected(context, lists, &event).await?;
    let handles = Handles::of(context, &caller, event.plan.event);
    let today = Terms::of(&event).period_at(context.backend.now());
    let (found, more) = wanted.select(&expected[..], |expected| &expected.terms);
    let tickets = found.into_iter().map(|it| view(it, &handles, today)).collect();
    Ok(FoundTickets { tickets, more })
}

fn view(expected: &Expected, handles: &Handles, today: Option<Period>) -> FoundTicket {
    let came = expected.came(today);
    FoundTicket {
        name: expected.name.clone(),
        buyer: expected.buyer.clone(),
        seat: expected.seat.clone(),
        section: expected.section.clone(),
        ticket_type: expected.ticket_type.clone(),
        code: handles.issue(expected),
        first_at: came.as_ref().map(|it| text::time(it.at)),
        has_left: came.as_ref().is_some_and(|it| it.has_left),
        first_door: came.map(|it| it.door),
    }
}
