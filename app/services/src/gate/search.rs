//! Attendee search at the door, for visitors without a ticket at hand.

use api_types::gate::{DoorQuery, FoundTicket, FoundTickets, SearchQuery};
use api_types::problem::Problem;
use catalogue::text;
use charts::formats::words;

use super::door::Door;
use super::expected::expected;
use super::list_cache::{Expected, TicketLists};
use crate::Context;
use crate::auth::Caller;
use crate::tickets::code::ShortCode;

/// Fewer letters would show many people whom the steward does not look for.
const LETTERS_MIN: usize = 3;

const TICKETS_MAX: usize = 20;

/// Valid tickets by the beginnings of words in the buyer's name, e-mail address or order.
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
    let wanted = words(&query.text);
    if wanted
        .iter()
        .map(|word| word.chars().count())
        .sum::<usize>()
        < LETTERS_MIN
    {
        let detail = format!("at least {LETTERS_MIN} letters");
        return Err(Problem::field("text", detail));
    }
    let expected = expected(context, lists, &event).await?;
    let fits = |expected: &&Expected| {
        let begins = |wanted: &String| {
            let mut words = expected.words.iter();
            words.any(|word| word.starts_with(wanted.as_str()))
        };
        wanted.iter().all(begins)
    };
    let code_key = context.code_key(&event);
    // If codes change, the steward lets people in with the digits of paper.
    let code = |expected: &Expected| {
        let short = ShortCode::parse(&expected.code).filter(|_| expected.order.is_some());
        match code_key.zip(short) {
            Some((key, short)) => format!("{}-{}", expected.code, key.secret(short).printed()),
            None => expected.code.clone(),
        }
    };
    let mut found = expected.iter().filter(fits);
    let tickets = found
        .by_ref()
        .take(TICKETS_MAX)
        .map(|expected| FoundTicket {
            name: expected.name.clone(),
            seat: expected.seat.clone(),
            section: expected.section.clone(),
            ticket_type: expected.ticket_type.clone(),
            code: code(expected),
            first_at: expected.came.as_ref().map(|(at, _)| text::time(*at)),
            first_door: expected.came.as_ref().map(|(_, door)| door.clone()),
            has_left: expected.has_left,
        });
    Ok(FoundTickets {
        tickets: tickets.collect(),
        more: found.next().is_some(),
    })
}
