//! Valid tickets with their holders, for the attendee list and the search at doors.

use std::sync::Arc;

use api_types::problem::Problem;
use base::Context;
use base::collation::Collation;
use base::halls::Places;
use catalogue::EventRecord;
use sale::tickets::words::order_name;

use super::known_tickets::{EventCopy, Opener, shared_list};
use super::list_cache::{Expected, TicketLists, Use};
use super::matching::SearchTerms;
use super::terms::{Terms, is_donation, is_extra};

/// The valid tickets by last name, at most a few seconds old.
pub async fn expected(
    context: &Context,
    lists: &TicketLists,
    event: &EventRecord,
) -> Result<Arc<Vec<Expected>>, Problem> {
    shared_list(&lists.expected, context, event, make).await
}

fn make(context: &Context, places: &Places<'_>, mut copy: EventCopy) -> Result<Vec<Expected>, Problem> {
    let mut opener = Opener::new(context, places);
    let mut expected = Vec::new();
    let rules = Terms::of(places.record());
    for known in copy.tickets().filter(|known| !known.is_void) {
        let area = rules.area(known.section(places.record()));
        if area.is_some_and(is_donation) {
            continue;
        }
        let Some(opened) = opener.open(&known)? else {
            continue;
        };
        let holder = opened.holder;
        let order = known.order();
        let uses = rules.uses(&known.scans).map(|(state, first)| Use {
            at: first.at(),
            door: copy
                .doors
                .get(known.id.shard(), first.door)
                .unwrap_or_default()
                .to_owned(),
            has_left: state == "left",
        });
        let name_of_order = order.map(order_name);
        let buyer = opened.buyer_name.filter(|buyer| Some(buyer) != holder.name.as_ref());
        let names = [&holder.name, &buyer, &opened.email, &name_of_order];
        let terms = SearchTerms::new(&names, [&holder.section, &holder.seat]);
        expected.push(Expected {
            ticket: known.id,
            revision: known.revision,
            order,
            section_number: known.section_number(),
            terms,
            buyer,
            name: holder.name.or(opened.email),
            seat: holder.seat,
            section: holder.section,
            ticket_type: holder.ticket_type,
            code: opened.code,
            is_extra: area.is_some_and(is_extra),
            days: area.map(|it| it.days.clone()).unwrap_or_default(),
            uses: uses.collect(),
        });
    }
    let collation = Collation::default();
    expected.sort_by_cached_key(|expected| {
        let place = [&expected.section, &expected.seat];
        let place = place.map(|text| collation.key(text.as_deref().unwrap_or_default()));
        (collation.name_key(expected.name.as_deref()), place)
    });
    Ok(expected)
}
