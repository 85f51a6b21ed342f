//! `GET /api/v1/orders` and `GET /api/v1/tickets`: the caller's orders and tickets from the read model.

use std::collections::BTreeSet;

use axum::Json;
use axum::extract::State;
use ledger::outcome::OrderPhase;
use ledger::seats::TicketState;
use ledger::{OrderId, TicketId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::query::query;
use super::{OrderLine, PageRequest, parse_limit};
use crate::auth::Caller;
use crate::extract::Query;
use crate::halls::{PlaceView, Places};
use crate::orders::{seat_id, status};
use crate::problem::{Code, Problem};
use crate::state::AppState;
use crate::tickets::{PASSED_ON, ticket_status};
use catalogue::text;
use cluster::route::Router;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListQuery {
    after: Option<String>,
    limit: Option<usize>,
}

impl ListQuery {
    fn page<Id>(&self, parse: fn(&str) -> Option<Id>) -> Result<PageRequest<Id>, Problem> {
        let after = self.after.as_deref().map(|after| {
            let invalid = || Problem::new(Code::QUERY_INVALID, "an id from this list").at("after");
            parse(after).ok_or_else(invalid)
        });
        Ok(PageRequest {
            after: after.transpose()?,
            // One line more than the page has shows whether another page follows.
            limit: parse_limit(self.limit)? + 1,
        })
    }
}

/// Shortens the answer to a request for one line more than the page has. Returns the cursor of the next page.
fn end_page<T>(lines: &mut Vec<T>, limit: usize, id: impl Fn(&T) -> u128) -> Option<String> {
    let more = lines.len() == limit;
    lines.truncate(limit - 1);
    lines.last().filter(|_| more).map(|last| text::id(id(last)))
}

#[derive(Serialize, ToSchema)]
pub struct OrderSummary {
    order_id: String,
    event_id: String,
    /// The same values as `status` of an order.
    status: &'static str,
    /// When the order was opened, or ended.
    at: String,
}

#[derive(Serialize, ToSchema)]
pub struct OrderList {
    /// Ordered by id.
    orders: Vec<OrderSummary>,
    /// The value of `after` for the next page; null on the last one.
    next: Option<String>,
    /// `false` while this node catches up: older orders may be missing, and a status may be old. The newest orders may
    /// always be missing.
    complete: bool,
}

#[derive(Serialize, ToSchema)]
pub struct TicketSummary {
    ticket_id: String,
    order_id: String,
    event_id: String,
    section: String,
    /// Null in a standing section.
    seat_id: Option<String>,
    /// Null in a standing section.
    place: Option<PlaceView>,
    /// `valid`, `void`, or `passed_on` if it belongs to somebody else now.
    status: &'static str,
    /// What can be typed at the door instead of scanning the code. It changes when the ticket gets a new code, and is empty for one that
    /// was passed on, or that the holder gets later. Where codes change on phones, digits follow it (`changing_code` of the ticket).
    short_code: String,
    /// When the holder gets the code. Absent if they have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    delivered_at: Option<String>,
}

#[derive(Serialize, ToSchema)]
pub struct TicketList {
    /// Ordered by id.
    tickets: Vec<TicketSummary>,
    /// The value of `after` for the next page; null on the last one.
    next: Option<String>,
    /// `false` while this node catches up: older tickets may be missing, and a status may be old. The newest tickets may
    /// always be missing.
    complete: bool,
}

/// The caller's orders.
#[utoipa::path(get, path = "/api/v1/orders", tag = "orders",
    params(("after" = Option<String>, Query, pattern = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$"), ("limit" = Option<u16>, Query, minimum = 1, maximum = 1000)),
    responses((status = 200, body = OrderList), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn orders(
    State(state): State<AppState>,
    caller: Caller,
    Query(params): Query<ListQuery>,
) -> Result<Json<OrderList>, Problem> {
    let buyer = caller.require_buyer()?;
    let page = params.page(text::parse_order)?;
    let mut listing = query(&state, move |history| history.orders_of(buyer, page)).await?;
    let next = end_page(&mut listing.lines, page.limit, |line| line.order.0);
    let summary = |line: &OrderLine| {
        let phase = match line.closed {
            Some(why) => OrderPhase::Closed(why),
            None => current_phase(&state, line.order)?,
        };
        Some(OrderSummary {
            order_id: text::id(line.order.0),
            event_id: text::id(line.event.0),
            status: status(phase),
            at: text::time(line.at),
        })
    };
    let orders = listing.lines.iter().filter_map(summary).collect();
    Ok(Json(OrderList {
        orders,
        next,
        complete: listing.complete && is_current(&state),
    }))
}

/// The caller's tickets, also those that others have passed on to them.
#[utoipa::path(get, path = "/api/v1/tickets", tag = "tickets",
    params(("after" = Option<String>, Query, pattern = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$"), ("limit" = Option<u16>, Query, minimum = 1, maximum = 1000)),
    responses((status = 200, body = TicketList), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn tickets(
    State(state): State<AppState>,
    caller: Caller,
    Query(params): Query<ListQuery>,
) -> Result<Json<TicketList>, Problem> {
    let buyer = caller.require_buyer()?;
    let page = params.page(text::parse_ticket)?;
    let mut listing = query(&state, move |history| history.tickets_of(buyer, page)).await?;
    let received = state.handed_to(buyer)?.into_iter();
    let received = received
        .map(|(ticket, _)| ticket)
        .filter(|ticket| ticket.buyer == buyer && page.after.is_none_or(|after| ticket.id > after));
    let own = listing.lines.iter().map(|ticket| ticket.id);
    let own: BTreeSet<TicketId> = own.collect();
    listing
        .lines
        .extend(received.filter(|ticket| !own.contains(&ticket.id)));
    listing.lines.sort_unstable_by_key(|ticket| ticket.id);
    listing.lines.truncate(page.limit);
    let next = end_page(&mut listing.lines, page.limit, |ticket| ticket.id.0);
    let tickets = listing.lines.iter().filter_map(|ticket| {
        let record = state.event(ticket.section.event).ok()?;
        let section = ticket.section.section;
        let known = state.read(ticket.id.shard(), |ledger, _| {
            let tickets = ledger.tickets();
            (tickets.revision(ticket.id), tickets.get(ticket.id))
        });
        let (revision, known) = known.unwrap_or_default();
        let is_own = known.is_none_or(|known| known.buyer == buyer);
        // The read model follows a moment after a return.
        let state_now = known.map_or(ticket.state, |known| known.state);
        let later = state.delivered_later(ticket.order, &record);
        Some(TicketSummary {
            ticket_id: text::id(ticket.id.0),
            order_id: text::id(ticket.order.0),
            event_id: text::id(ticket.section.event.0),
            section: record.section_name(section).to_owned(),
            seat_id: ticket.seat.and_then(|seat| seat_id(&record, section, seat)),
            place: ticket
                .seat
                .map(|seat| Places::of(&state, &record).seat(section, seat)),
            status: match is_own || state_now == TicketState::Void {
                true => ticket_status(state_now),
                false => PASSED_ON,
            },
            delivered_at: later.filter(|_| is_own).map(text::time),
            short_code: match is_own && later.is_none() {
                true => state.code_forms(&record, ticket.id).short(revision).text(),
                false => String::new(),
            },
        })
    });
    Ok(Json(TicketList {
        tickets: tickets.collect(),
        next,
        complete: listing.complete && is_current(&state),
    }))
}

/// Whether all local replicas can be shown to buyers as the current state.
fn is_current(state: &AppState) -> bool {
    let mut shards = state.router().into_iter().flat_map(Router::shards);
    shards.all(|shard| state.is_current(shard).unwrap_or(false))
}

/// The phase of an order in its home shard; `None` when the ledger has removed it.
fn current_phase(state: &AppState, order: OrderId) -> Option<OrderPhase> {
    let phase = state.read(order.home(), |ledger, _| {
        let open = ledger.order(order).map(|order| order.phase());
        let closed = || ledger.closed_order(order);
        open.or_else(|| closed().map(|order| OrderPhase::Closed(order.why)))
    });
    phase.ok().flatten()
}
