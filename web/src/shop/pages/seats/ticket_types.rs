//! The ticket types of a new order: those that its reservation names, those of companions, and those of the earlier
//! attempt.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{OrderView, SeatView, TicketTypesRequest};
use api_types::reserve::{ReserveAnswer, ReserveRequest, TicketTypeWant};
use sale::orders::answers::replaced::pair_tickets;

use super::choice::Choice;
use super::companions;
use crate::shop::Caller;
use crate::shop::pages::entries::{Entries, is_extra};

/// The further ticket types of a choice, for the places that `is_meant` selects.
pub(super) fn wants(event: &EventView, choice: &Choice, is_meant: impl Fn(&String) -> bool) -> Vec<TicketTypeWant> {
    let types = choice.types.iter().filter(|((place, _), _)| is_meant(place));
    let wants = types.filter_map(|((place, number), count)| {
        Some(TicketTypeWant {
            place: place.clone(),
            ticket_type: event.ticket_types.get(*number)?.name.clone(),
            count: *count,
        })
    });
    wants.collect()
}

/// Completes the types of a reservation that replaces `earlier`. Standing places get the chosen types, also the
/// ordinary one. The page has no field for the type of a seat, so seats that all stay keep the types from their
/// checkout.
pub(super) fn continue_order(wanted: &mut ReserveRequest, event: &EventView, earlier: &OrderView) {
    let held = Choice::of_order(event, earlier);
    if held.types.is_empty() || wanted.best_available.is_some() {
        return;
    }
    let seats_stay = held.seats.iter().all(|id| wanted.seat_ids.contains(id));
    let types = wanted.ticket_types.get_or_insert_default();
    let kept = wants(event, &held, |place| {
        seats_stay && held.seats.contains(place) && types.iter().all(|it| it.place != *place)
    });
    types.extend(kept);
}

/// Sets the types for which the form had no field. Tickets beside wheelchair places get the type for companions, which
/// buyers would otherwise have to know about, and the others the types of the `earlier` attempt. Returns the earlier
/// types that were not possible.
pub(super) async fn complete(
    caller: &Caller,
    event: &EventView,
    order: &mut ReserveAnswer,
    earlier: Option<&Entries>,
    is_search: bool,
) -> Vec<String> {
    let Some(ordinary) = event.ticket_types.first().map(|it| &*it.name) else {
        return Vec::new();
    };
    let seats = order.seats.clone();
    let mut tickets: Vec<&SeatView> = Vec::new();
    for seat in &seats {
        tickets.extend(std::iter::repeat_n(seat, seat.ticket_count().into()));
    }
    let held = Vec::from_iter(tickets.iter().map(|it| it.ticket_type().unwrap_or(ordinary)));
    let mut types = held.clone();
    let companions = companions::types(&event.ticket_types, &seats).unwrap_or_default();
    for (kind, proposed) in types.iter_mut().zip(companions) {
        if *kind == ordinary {
            *kind = proposed;
        }
    }
    let mut wanted = earlier.map_or(Vec::new(), |it| carried(event, it, &tickets, is_search));
    wanted.retain(|(_, name)| !name.is_empty() && *name != ordinary);
    for &(at, name) in &wanted {
        if types[at] == ordinary && is_on_sale(event, tickets[at], name) {
            types[at] = name;
        }
    }
    if types != held {
        let request = TicketTypesRequest {
            types: types.iter().map(|it| (*it).to_owned()).collect(),
        };
        let call = calls::order_ticket_types(&order.order_id, &request);
        match caller.send(call).await {
            Ok(changed) => order.seats = changed.seats,
            // The seats are held, and the order's page asks for the types as well.
            Err(refusal) => {
                tracing::info!(error = %refusal.error, "the ticket types of a new order were not set");
                types = held;
            }
        }
    }
    let mut missing = Vec::new();
    for (_, name) in wanted {
        match types.iter().position(|it| *it == name) {
            Some(at) => types[at] = ordinary,
            None => missing.push(name.to_owned()),
        }
    }
    missing
}

/// The earlier type for each of the new `tickets` whose type the buyer could not choose, by its index. A seat that
/// stays keeps its type.
fn carried<'a>(
    event: &EventView,
    earlier: &'a Entries,
    tickets: &[&SeatView],
    is_search: bool,
) -> Vec<(usize, &'a str)> {
    let section = |place: &str| event.sections.iter().find(|it| it.name == place);
    let lacks_field = |place: &str| {
        let has_field = section(place).is_some_and(|it| it.area.is_some() || !event.has_seats());
        !is_extra(event, place) && (is_search || !has_field)
    };
    let old = earlier.tickets();
    let old_places = Vec::from_iter(old.iter().map(|it| it.0));
    let new_places = Vec::from_iter(tickets.iter().map(|it| it.seat_id().unwrap_or(it.section())));
    let pairs = pair_tickets(&old_places, &new_places, |old, new| {
        (lacks_field(old) && lacks_field(new)).then_some(usize::from(old != new))
    });
    Vec::from_iter(pairs.into_iter().map(|(from, to)| (to, old[from].1)))
}

/// Whether a buyer can choose a type for a seat. That of companions follows from the seats instead.
fn is_on_sale(event: &EventView, seat: &SeatView, name: &str) -> bool {
    let section = event.sections.iter().find(|it| it.name == seat.section());
    let mut types = event.ticket_types.iter();
    types.any(|it| it.name == name && !it.retired && !it.companion)
        && section.is_some_and(|it| it.excluded_types.iter().all(|it| it != name))
}
