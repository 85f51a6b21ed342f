//! Other seats for sold tickets: `moves` within an event, an `exchange` for another date, and the reseating of all
//! tickets in seats that are no longer used.
//!
//! [`propose`] changes nothing. [`apply`] moves each order on its own, so every ticket always has a seat, and the next
//! proposal finds the orders that have not moved yet (ADR 0060).

pub mod apply;
mod exchange;
pub mod moves;
mod new_seats;
pub(crate) mod placing;
mod sitting;

use std::collections::BTreeSet;

use api_types::after_sale::{KeptOrder, ReseatedOrder, ReseatedTicket, ReseatingRequest, ReseatingView};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::halls::Places;
use base::halls::seat_ids::seat_id;
use base::identity::Caller;
use catalogue::{EventRecord, text};
use ledger::{BuyerId, OrderId};
use sale::orders::answers::stored::answers_of;
use sale::orders::contact::{Contact, order_contact};
use sale::reserve::named_seat;
use sale::tickets::words::order_name;

use crate::events::blocking::check_seats_count;
use placing::{Placed, Room};
use sitting::{Kept, Order, Seat, Sitting};

/// Proposes other seats for all holders of these seats: at the same price or a higher one, side by side, and wheelchair
/// places for those who have one.
pub async fn propose(
    context: &Context,
    caller: Caller,
    event_id: &str,
    request: ReseatingRequest,
) -> Result<ReseatingView, Problem> {
    let record = context.event(parse_event_id(event_id)?)?;
    context.require(&caller, Task::Orders, &record)?;

    let unused = unused_seats(&record, &request.seats)?;
    // An order that was just moved through another node must not be proposed again.
    context.catch_up_event(&record.plan).await?;
    let has_names = context.rights(&caller).may(Task::People, &record);
    let owned = context.clone();
    let propose = move || -> Result<ReseatingView, Problem> {
        let places = Places::of(&owned, &record)?;
        let Sitting {
            free,
            orders,
            kept,
            unpaid,
        } = Sitting::read(&owned, &places, &unused)?;
        let chairs: Vec<_> = orders.iter().map(Order::chairs).collect();
        let placed = Room::new(free).place(&chairs);
        let name = |order: OrderId, buyer: BuyerId| {
            let contact = order_contact(&owned, buyer, order).filter(|_| has_names);
            let name = contact.map(Contact::called);
            // A customer without an email address can still have a name on the ticket.
            name.or_else(|| {
                let answers = answers_of(&owned, buyer, order).ok().filter(|_| has_names);
                answers.and_then(|answers| answers.any_name(&record))
            })
        };
        let view = |(order, placed): (&Order, Option<Placed>)| {
            reseated_order(&record, order, placed, name(order.id, order.buyer))
        };
        let reservation = |kept: &Kept| KeptOrder {
            order_id: text::id(kept.id.0),
            number: order_name(kept.id),
            name: name(kept.id, kept.buyer),
            seats: kept
                .seats
                .iter()
                .filter_map(|(section, seat)| seat_id(&record, *section, *seat))
                .collect(),
        };
        Ok(ReseatingView {
            orders: orders.iter().zip(placed).map(view).collect(),
            reservations: kept.iter().map(reservation).collect(),
            unpaid,
        })
    };
    context.calculations.run(None, propose).await?
}

/// Reads the field `seats` of a request.
fn unused_seats(record: &EventRecord, ids: &[String]) -> Result<BTreeSet<Seat>, Problem> {
    if ids.is_empty() {
        return Err(Problem::field("seats", "at least one seat"));
    }
    check_seats_count("seats", ids)?;
    let seat = |(number, id): (usize, &String)| {
        let unknown = || Problem::new(Code::SEAT_UNKNOWN, "no such seat").at(format!("seats[{number}]"));
        named_seat(record, id).ok_or_else(unknown)
    };
    ids.iter().enumerate().map(seat).collect()
}

fn reseated_order(record: &EventRecord, order: &Order, placed: Option<Placed>, name: Option<String>) -> ReseatedOrder {
    let placed = placed.filter(|_| !order.is_used);
    let error = match (order.is_used, &placed) {
        (true, _) => Some(Code::TICKET_USED.error),
        (false, None) => Some(Code::NOT_ENOUGH_SEATS.error),
        (false, Some(_)) => None,
    };
    let id = |chair: &placing::Chair| seat_id(record, chair.section, chair.seat);
    let tickets = order.tickets.iter().enumerate();
    let tickets = tickets.map(|(number, (ticket, chair))| {
        let to = placed.as_ref().and_then(|placed| placed.chairs.get(number));
        ReseatedTicket {
            ticket_id: text::id(ticket.0),
            from: id(chair).unwrap_or_default(),
            to: to.and_then(id),
        }
    });
    ReseatedOrder {
        order_id: text::id(order.id.0),
        number: order_name(order.id),
        name,
        tickets: tickets.collect(),
        together: placed.as_ref().is_some_and(|placed| placed.is_together),
        error: error.map(Into::into),
    }
}
