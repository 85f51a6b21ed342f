//! `POST /api/v1/events/{id}/reseating`: other seats for everybody who has one of the named seats, because the stage has changed or a
//! row is broken.
//!
//! This only proposes. Each order is then moved on its own (`super::moves`), so nobody is between two seats, and whoever has no new
//! seat yet is found again by the same request (ADR 0066).

mod placing;
mod sitting;

use std::collections::BTreeSet;

use axum::extract::State;
use catalogue::EventRecord;
use catalogue::text;
use cluster::route::only_shard;
use ledger::{BuyerId, OrderId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::placing::{Placed, Room};
use self::sitting::{Kept, Order, Sitting};
use crate::auth::{Caller, Task};
use crate::events::event_in_path;
use crate::extract::{Json, PathText};
use crate::halls::Places;
use crate::mails::order_name;
use crate::office::Contact;
use crate::office::{SEATS_BYTES_MAX, check_seats_count, order_contact};
use crate::orders::seat_id;
use crate::problem::{Code, Problem};
use crate::reserve::named_seat;
use crate::state::AppState;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReseatingRequest {
    /// Seats that are no longer used. None of them is proposed to anybody.
    #[schema(min_items = 1, max_items = 5000)]
    seats: Vec<String>,
}

#[derive(Serialize, ToSchema)]
pub struct ReseatingView {
    /// Paid orders with tickets for these seats, in the order of the seats.
    orders: Vec<ReseatedOrder>,
    /// Reservations of the box office that nobody has paid yet. They stay where they are: free them, and reserve other seats.
    reservations: Vec<KeptOrder>,
    /// Seats that people are paying for online. They become free, or have to be asked for again in some minutes.
    #[schema(minimum = 0, maximum = 5000)]
    unpaid: usize,
}

#[derive(Serialize, ToSchema)]
struct KeptOrder {
    order_id: String,
    number: String,
    /// As in `orders`.
    name: Option<String>,
    /// Those of the named seats that it has.
    seats: Vec<String>,
}

#[derive(Serialize, ToSchema)]
struct ReseatedOrder {
    order_id: String,
    /// The order's name for people, as in mails and on tickets.
    number: String,
    /// The buyer's name, or else the address; null without an account, or if the caller may not find people.
    name: Option<String>,
    /// The tickets for the named seats, and no others.
    tickets: Vec<ReseatedTicket>,
    /// Whether all new seats are side by side.
    together: bool,
    /// Why there is no proposal, as a refusal of the move would say: `NOT_ENOUGH_SEATS` or `TICKET_USED`.
    error: Option<&'static str>,
}

#[derive(Serialize, ToSchema)]
struct ReseatedTicket {
    ticket_id: String,
    /// The present seat.
    from: String,
    /// The proposed one, for `seat_id` of `POST /api/v1/organizer/orders/{id}/move`. Null without a proposal.
    to: Option<String>,
}

/// Proposes other seats for everybody who has one of these: at the same price or a higher one, side by side, and wheelchair places for
/// those who have one. Changes nothing.
#[utoipa::path(post, path = "/api/v1/events/{id}/reseating", tag = "orders", params(("id" = String, Path)),
    request_body = ReseatingRequest,
    responses((status = 200, body = ReseatingView), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn propose(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
    Json(request): Json<ReseatingRequest, SEATS_BYTES_MAX>,
) -> Result<axum::Json<ReseatingView>, Problem> {
    let record = state.event(event_in_path(&path)?)?;
    state.require(&caller, Task::Orders, &record)?;
    let Some(shard) = only_shard(&record.plan) else {
        let detail = "the event is spread over several shards (`spread`, or above 100,000 places)";
        return Err(Problem::new(Code::OFFICE_NOT_POSSIBLE, detail));
    };
    if request.seats.is_empty() {
        return Err(Problem::field("seats", "at least one seat"));
    }
    check_seats_count("seats", &request.seats)?;
    let mut unused = BTreeSet::new();
    for (number, id) in request.seats.iter().enumerate() {
        let seat = named_seat(&record, id).ok_or_else(|| {
            let problem = Problem::new(Code::SEAT_UNKNOWN, "no such seat");
            problem.at(format!("seats[{number}]"))
        })?;
        unused.insert(seat);
    }
    // Whoever was moved through another node a moment ago must not be moved again.
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(shard, deadline).await?;
    let has_names = state.rights(&caller).may(Task::People, &record);
    let owned = state.clone();
    let propose = move || -> Result<ReseatingView, Problem> {
        let places = Places::of(&owned, &record);
        let Sitting {
            free,
            orders,
            kept,
            unpaid,
        } = Sitting::read(&owned, &places, shard, &unused)?;
        let chairs: Vec<_> = orders.iter().map(Order::chairs).collect();
        let placed = Room::new(free).place(&chairs);
        let name = |order: OrderId, buyer: BuyerId| {
            let contact = order_contact(&owned, buyer, order).filter(|_| has_names);
            let name = contact.map(Contact::called);
            // Whoever has left no address can have a name on the ticket.
            name.or_else(|| {
                let answers = owned.answers(buyer, order).ok().filter(|_| has_names);
                answers.and_then(|answers| answers.any_name(&record))
            })
        };
        let view = |(order, placed): (&Order, Option<Placed>)| {
            ReseatedOrder::of(&record, order, placed, name(order.id, order.buyer))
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
    let proposed = state.calculations.run(None, propose).await?;
    proposed.map(axum::Json)
}

impl ReseatedOrder {
    fn of(
        record: &EventRecord,
        order: &Order,
        placed: Option<Placed>,
        name: Option<String>,
    ) -> Self {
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
        Self {
            order_id: text::id(order.id.0),
            number: order_name(order.id),
            name,
            tickets: tickets.collect(),
            together: placed.as_ref().is_some_and(|placed| placed.is_together),
            error,
        }
    }
}
