//! The ticket types of a new order: those that its reservation names, and those of companions.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{OrderView, TicketTypesRequest};
use api_types::reserve::{ReserveAnswer, ReserveRequest, TicketTypeWant};

use super::choice::Choice;
use super::companions;
use crate::shop::Caller;

/// The further ticket types of a choice, for the places that `is_meant` selects.
pub(super) fn wants(
    event: &EventView,
    choice: &Choice,
    is_meant: impl Fn(&String) -> bool,
) -> Vec<TicketTypeWant> {
    let types = choice
        .types
        .iter()
        .filter(|((place, _), _)| is_meant(place));
    let wants = types.filter_map(|((place, number), count)| {
        Some(TicketTypeWant {
            place: place.clone(),
            ticket_type: event.ticket_types.get(*number)?.name.clone(),
            count: *count,
        })
    });
    wants.collect()
}

/// Completes the types of a reservation that replaces `earlier`. Standing places get the chosen types, also the ordinary one. The page
/// has no field for the type of a seat, so seats that all stay keep the types from their checkout.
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

/// Gives the ordinary tickets beside wheelchair places the type for companions, which buyers would otherwise have to know about.
pub(super) async fn add_companions(caller: &Caller, event: &EventView, order: &ReserveAnswer) {
    let Some(proposed) = companions::types(&event.ticket_types, &order.seats) else {
        return;
    };
    let ordinary = event.ticket_types.first().map_or("", |it| &it.name);
    let held = order.seats.iter().flat_map(|it| {
        std::iter::repeat_n(
            it.ticket_type().unwrap_or(ordinary),
            it.ticket_count().into(),
        )
    });
    let held: Vec<&str> = held.collect();
    let types = held.iter().zip(proposed);
    let types = types.map(|(held, proposed)| if *held == ordinary { proposed } else { *held });
    let types: Vec<String> = types.map(str::to_owned).collect();
    if types == held {
        return;
    }
    let call = calls::order_ticket_types(&order.order_id, &TicketTypesRequest { types });
    if let Err(refusal) = caller.send(call).await {
        // The seats are held, and the order's page asks for the types as well.
        tracing::info!(error = %refusal.error, "the companions' ticket types of a new order were not set");
    }
}
