//! `POST /api/v1/orders/{id}/ticket-types`: the buyer, or the box office for them, says for whom each seat of a held order is.

use axum::extract::State;
use ledger::command::Command;
use ledger::outcome::LegSeats;
use ledger::version;
use serde::Deserialize;
use utoipa::ToSchema;

use super::companions::Party;
use super::find::{self, FoundOrder};
use super::view::OrderView;
use crate::auth::{Caller, Role, Task};
use crate::extract::{Json, PathText};
use crate::halls::Places;
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TicketTypesRequest {
    /// The name of a ticket type for each seat, in the order of the order's seats. Each place in a standing section counts as
    /// a seat.
    #[schema(min_items = 1, max_items = 64)]
    pub types: Vec<String>,
}

/// Sets the ticket type of each seat, and with it the price. Possible until the payment begins. Organizers do it for orders of the box
/// office.
#[utoipa::path(post, path = "/api/v1/orders/{id}/ticket-types", tag = "orders", params(("id" = String, Path)),
    request_body = TicketTypesRequest,
    responses((status = 200, body = OrderView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn set(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<TicketTypesRequest>,
) -> Result<axum::Json<OrderView>, Problem> {
    let is_buyer = caller.role == Role::Buyer;
    let found = match is_buyer {
        true => find::find_own_held(&state, &id, caller.require_buyer()?).await?,
        false => {
            find::find_visible(&state, &id, &caller, Task::Orders, true)
                .await?
                .0
        }
    };
    let order = found.id();
    let FoundOrder::Open(held) = &found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    if !is_buyer && !held.is_by_office() {
        let detail = "only the buyer chooses the ticket types of an order that they have made";
        return Err(Problem::new(Code::FORBIDDEN, detail));
    }
    let buyer = held.buyer;
    state.require_version(order.home(), version::TICKET_TYPES)?;
    let record = state.event(held.event)?;
    let known = &record.details.ticket_types;
    let mut types = Vec::with_capacity(request.types.len());
    for (number, name) in request.types.iter().enumerate() {
        let found = known.iter().position(|known| known.name == *name);
        let unknown = || {
            Problem::field(
                format!("types[{number}]"),
                "the event has no such ticket type",
            )
        };
        types.push(found.ok_or_else(unknown)? as u8);
    }
    let legs = held.held_legs();
    let seats: usize = legs.iter().map(|leg| usize::from(leg.seats.count())).sum();
    if types.len() != seats {
        return Err(Problem::field(
            "types",
            format!("{seats} names, one for each seat"),
        ));
    }
    // The seats of a held order never change, so this can be decided here.
    let seats = legs.iter().flat_map(|leg| {
        (0..usize::from(leg.seats.count())).map(move |ordinal| match &leg.seats {
            LegSeats::Numbered(seats) => (leg.section, seats.as_slice().get(ordinal).copied()),
            LegSeats::Standing(_) => (leg.section, None),
        })
    });
    let mut party = Party::default();
    for (seat, ticket_type) in seats.zip(&types) {
        party.add(&record, seat, *ticket_type);
    }
    if party.unaccompanied() > 0 {
        let detail =
            "one companion's ticket for each wheelchair place and its own ticket in the same order";
        return Err(Problem::field("types", detail));
    }
    let command = Command::SetTicketTypes {
        order,
        buyer,
        types,
    };
    let deadline = state.config.limits.deadline;
    let committed = state
        .backend
        .propose(order.home(), command, deadline)
        .await?;
    committed.outcome.map_err(rejections::problem)?;
    let (found, _) = find::find_visible(&state, &id, &caller, Task::Orders, true).await?;
    Ok(axum::Json(OrderView::of(
        &Places::of(&state, &record),
        &found,
        true,
    )))
}
