//! Valid tickets with their holders, for the attendee list and the search at doors.

use std::sync::Arc;

use api_types::problem::Problem;
use catalogue::EventRecord;
use charts::formats::words;

use super::known_tickets::{EventCopy, Opener, shared_list};
use super::list_cache::{Expected, TicketLists};
use crate::Context;
use crate::halls::Places;
use crate::mails::order_name;
use crate::tickets::scans::use_of;

/// The valid tickets by last name, at most a few seconds old.
pub async fn expected(
    context: &Context,
    lists: &TicketLists,
    event: &EventRecord,
) -> Result<Arc<Vec<Expected>>, Problem> {
    shared_list(&lists.expected, context, event, make).await
}

fn make(
    context: &Context,
    places: &Places<'_>,
    mut copy: EventCopy,
) -> Result<Vec<Expected>, Problem> {
    let mut opener = Opener::new(context, places);
    let mut expected = Vec::new();
    for known in copy.tickets().filter(|known| !known.is_void) {
        let Some(opened) = opener.open(&known)? else {
            continue;
        };
        let holder = opened.holder;
        let order = known.order();
        let used = use_of(&known.scans);
        let came = used.map(|(_, first)| {
            let door = copy.doors.get(known.id.shard(), first.door);
            (first.at(), door.unwrap_or_default().to_owned())
        });
        let name_of_order = order.map(order_name);
        let found_by = [&holder.name, &opened.email, &name_of_order];
        let found_by = found_by.into_iter().flatten();
        expected.push(Expected {
            ticket: known.id,
            order,
            words: found_by.flat_map(|text| words(text)).collect(),
            name: holder.name.or(opened.email),
            seat: holder.seat,
            section: holder.section,
            ticket_type: holder.ticket_type,
            code: opened.code,
            came,
            has_left: used.is_some_and(|(state, _)| state == "left"),
        });
    }
    expected.sort_by_cached_key(|expected| {
        let name = last_name_first(expected.name.as_deref());
        (name, expected.section.clone(), expected.seat.clone())
    });
    Ok(expected)
}

/// People are looked up by their last name. Tickets without a name are at the end.
pub(crate) fn last_name_first(name: Option<&str>) -> (bool, String) {
    let name = name.unwrap_or_default().to_lowercase();
    let key = match name.rsplit_once(' ') {
        Some((first, last)) if !name.contains(',') => format!("{last} {first}"),
        _ => name,
    };
    (key.is_empty(), key)
}
