//! The ticket types of a new order. A reservation holds all places with the ordinary type, and a second request changes that.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{SeatView, TicketTypesRequest};
use api_types::reserve::ReserveAnswer;

use super::choice::Choice;
use super::{SeatsRequest, companions};
use crate::shop::{Caller, Refusal};

impl SeatsRequest<'_> {
    /// Sets the types of the choice. `with_companions` also gives the tickets beside wheelchair places the type for companions, which
    /// people would otherwise have to know about. Returns the refusal if the chosen types are not possible.
    pub(super) async fn choose_types(
        &self,
        caller: &Caller,
        event: &EventView,
        choice: &Choice,
        order: &ReserveAnswer,
        with_companions: bool,
    ) -> Result<Option<Refusal>, Refusal> {
        let Some(ordinary) = event.ticket_types.first() else {
            return Ok(None);
        };
        let tickets = order.seats.iter();
        let tickets = tickets.flat_map(|it| std::iter::repeat_n(it, it.ticket_count().into()));
        let tickets: Vec<&SeatView> = tickets.collect();
        let automatic = companions::types(&event.ticket_types, &order.seats);
        let automatic = automatic.filter(|_| with_companions);
        let mut types = automatic.unwrap_or_else(|| vec![&*ordinary.name; tickets.len()]);
        for (at, ticket) in tickets.iter().enumerate() {
            let place = |it: &SeatView| it.seat_id().unwrap_or(it.section()).to_owned();
            let chosen = place(ticket);
            // Further types take the last places of a section.
            let later = tickets[at + 1..]
                .iter()
                .filter(|it| place(it) == chosen)
                .count();
            let mut numbers = choice
                .types_of(&chosen)
                .flat_map(|(it, count)| std::iter::repeat_n(it, count.into()));
            if let Some(known) = numbers.nth(later).and_then(|it| event.ticket_types.get(it)) {
                types[at] = &known.name;
            }
        }
        let held = tickets
            .iter()
            .map(|it| it.ticket_type().unwrap_or(&ordinary.name));
        // Without a field for a seat's type, an order that stays keeps the one from its checkout.
        let is_chosen = |at: usize| tickets[at].seat_id().is_none() || types[at] != ordinary.name;
        let mut changes = held.enumerate().filter(|(at, name)| *name != types[*at]);
        if !changes.any(|(at, _)| is_chosen(at)) {
            return Ok(None);
        }
        let types = types.into_iter().map(str::to_owned).collect();
        let call = calls::order_ticket_types(&order.order_id, &TicketTypesRequest { types });
        match caller.send(call).await {
            Ok(_) => Ok(None),
            Err(refusal) if choice.types.is_empty() => {
                // The seats are held, and the order's page asks for the types as well.
                tracing::info!(error = %refusal.error, "the ticket types of a new order were not set");
                Ok(None)
            }
            Err(refusal) if refusal.is_final() => Ok(Some(refusal)),
            Err(refusal) => Err(refusal),
        }
    }
}
