//! Attendee search at the door, for visitors without a ticket at hand.

use api_types::gate::{DoorQuery, FoundTicket, FoundTickets, SearchQuery};
use api_types::problem::Problem;
use base::Context;
use base::identity::Caller;
use base::keys::code::ShortCode;
use base::keys::one_time::CodeKey;
use catalogue::text;
use ledger::scan::Period;
use sale::tickets::shown_code::code_key;

use super::door::Door;
use super::expected::expected;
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
    let code_key = code_key(context, &event);
    let today = Terms::of(&event).period_at(context.backend.now());
    let (found, more) = wanted.select(&expected[..], |expected| &expected.terms);
    let tickets = found
        .into_iter()
        .map(|it| view(it, code_key, today))
        .collect();
    Ok(FoundTickets { tickets, more })
}

fn view(expected: &Expected, code_key: Option<CodeKey>, today: Option<Period>) -> FoundTicket {
    // With rotating codes, the steward admits people with the digits of a printed ticket.
    let short = ShortCode::parse(&expected.code).filter(|_| expected.order.is_some());
    let code = match code_key.zip(short) {
        Some((key, short)) => format!("{}-{}", expected.code, key.secret(short).printed()),
        None => expected.code.clone(),
    };
    let came = expected.came(today);
    FoundTicket {
        name: expected.name.clone(),
        buyer: expected.buyer.clone(),
        seat: expected.seat.clone(),
        section: expected.section.clone(),
        ticket_type: expected.ticket_type.clone(),
        code,
        first_at: came.as_ref().map(|it| text::time(it.at)),
        has_left: came.as_ref().is_some_and(|it| it.has_left),
        first_door: came.map(|it| it.door),
    }
}
