//! `POST /api/v1/events/{id}/review`: what becomes of orders that somebody has looked at. Refunding is `POST /api/v1/orders/{id}/refund`.

use axum::extract::State;
use catalogue::EventRecord;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use ledger::command::Command;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{Timestamp, version};
use people::PeopleCommand;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::scores::ORDERS_PER_GROUP_MAX;
use crate::auth::{AuditContext, Caller, Task};
use crate::delivery::delivery_time;
use crate::events::event_in_path;
use crate::extract::{Json, PathText};
use crate::orders::{FoundOrder, answers_kept_until, find_visible, unknown_order};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ReviewDecision {
    /// The buyers get the tickets shortly before the doors open.
    Later,
    /// The buyers get the tickets as usual, and the orders are not listed any more.
    Release,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReviewRequest {
    /// Ids of paid orders of this event.
    #[schema(min_items = 1, max_items = 64)]
    orders: Vec<String>,
    decision: ReviewDecision,
}

#[derive(Serialize, ToSchema)]
pub struct ReviewAnswer {
    /// When the tickets come; null if the buyers have them.
    delivered_at: Option<String>,
}

/// Delivers the tickets of orders later, or releases the orders. Both can be changed until the tickets have come.
#[utoipa::path(post, path = "/api/v1/events/{id}/review", tag = "review", params(("id" = String, Path)),
    request_body = ReviewRequest,
    responses((status = 200, body = ReviewAnswer), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn decide(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    path: PathText,
    Json(request): Json<ReviewRequest>,
) -> Result<axum::Json<ReviewAnswer>, Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    state.require(&caller, Task::People, &record)?;
    if !(1..=ORDERS_PER_GROUP_MAX).contains(&request.orders.len()) {
        let detail = format!("1 to {ORDERS_PER_GROUP_MAX} orders");
        return Err(Problem::field("orders", detail));
    }
    let delivery = match request.decision {
        ReviewDecision::Release => None,
        ReviewDecision::Later => {
            let at = delivery_time(&record).filter(|at| *at > state.backend.now());
            let too_late = "the event has no date, or begins too soon to hold anything back";
            Some(at.ok_or_else(|| Problem::field("decision", too_late))?)
        }
    };
    let mut orders = Vec::with_capacity(request.orders.len());
    for (number, id) in request.orders.iter().enumerate() {
        let order = find_order(&state, &caller, &record, id).await;
        orders.push(order.map_err(|problem| problem.at(format!("orders[{number}]")))?);
    }
    // Otherwise the decision of a moment ago could be repeated, with another mail to the buyer.
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(SYSTEM, deadline).await?;
    for order in orders {
        record_decision(&state, &audit, &record, &order, delivery).await?;
    }
    let delivered_at = delivery.map(text::time);
    Ok(axum::Json(ReviewAnswer { delivered_at }))
}

async fn find_order(
    state: &AppState,
    caller: &Caller,
    record: &EventRecord,
    id: &str,
) -> Result<Box<Order>, Problem> {
    let (found, _) = find_visible(state, id, caller, Task::People, true).await?;
    match found {
        found if found.event() != record.plan.event => Err(unknown_order()),
        FoundOrder::Open(order) if order.phase() == OrderPhase::Paid => Ok(order),
        _ => Err(Problem::new(
            Code::NOT_PAID,
            "the order has no valid tickets",
        )),
    }
}

async fn record_decision(
    state: &AppState,
    audit: &AuditContext,
    record: &EventRecord,
    order: &Order,
    delivery: Option<Timestamp>,
) -> Result<(), Problem> {
    let id = order.id;
    let known = read_people(&*state.backend, |people, _| people.order_review(id));
    if known.is_some_and(|known| known.delivery == delivery) {
        return Ok(());
    }
    let is_held_back = state.delivered_later(id, record).is_some();
    let action = match delivery {
        Some(_) => "order.deliver_later",
        None => "order.release",
    };
    let command = PeopleCommand::ReviewOrder {
        person: order.buyer,
        order: id,
        delivery,
        until: answers_kept_until(record, state.backend.now()),
    };
    let entry = audit.entry(state, action, text::id(id.0));
    let deadline = state.config.limits.deadline;
    let changed = state.backend.propose_people(Some(entry), command, deadline);
    let refused = |why| rejections::people(why, state.backend.now());
    changed.await?.outcome.map_err(refused)?;
    if delivery.is_some() || !is_held_back {
        return Ok(());
    }
    // The tickets go out now.
    state.require_version(id.home(), version::ORDERS_MAILED)?;
    let command = Command::SendTickets { order: id };
    let committed = state.backend.propose(id.home(), command, deadline).await?;
    let sent = committed.outcome.map_err(rejections::problem);
    sent.map(drop)
}
