//! Decisions on reviewed orders: delayed delivery or release. Refunds use the ordinary refund route.

use api_types::problem::{Code, Problem};
use api_types::review::{ReviewAnswer, ReviewDecision, ReviewRequest};
use base::Context;
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{EventRecord, text};
use ledger::Timestamp;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use people::PeopleCommand;
use sale::orders::{FoundOrder, answers_kept_until, find_visible, unknown_order};
use sale::tickets::delivery::{delayed_by_review, delivery_time};

use super::scores::ORDERS_PER_GROUP_MAX;
use crate::office::delayed::recall;
use crate::office::new_codes::send_to_all;

/// How long after the delivery a delay is kept whose codes have not all been replaced. Any other decision is kept much
/// longer.
const UNFINISHED_KEPT_MS: u64 = 90 * 24 * 3_600_000;

/// Delivers the tickets of orders later, or releases the orders.
pub async fn decide(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: ReviewRequest,
) -> Result<ReviewAnswer, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(&caller, Task::People, &record)?;
    if !(1..=ORDERS_PER_GROUP_MAX).contains(&request.orders.len()) {
        let detail = format!("1 to {ORDERS_PER_GROUP_MAX} orders");
        return Err(Problem::field("orders", detail));
    }
    let delivery = match request.decision {
        ReviewDecision::Release => None,
        ReviewDecision::Later => {
            let at = delivery_time(&record).filter(|at| *at > context.backend.now());
            let too_late = "the event has no date, or begins too soon to hold anything back";
            Some(at.ok_or_else(|| Problem::field("decision", too_late))?)
        }
    };
    let mut orders = Vec::with_capacity(request.orders.len());
    for (number, id) in request.orders.iter().enumerate() {
        let order = find_order(context, &caller, &record, id).await;
        orders.push(order.map_err(|problem| problem.at(format!("orders[{number}]")))?);
    }
    // Otherwise the decision of a moment ago could be repeated, with another mail to the buyer.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    for order in orders {
        record_decision(context, &audit, &record, &order, delivery).await?;
    }
    let delivered_at = delivery.map(text::time);
    Ok(ReviewAnswer { delivered_at })
}

async fn find_order(context: &Context, caller: &Caller, record: &EventRecord, id: &str) -> Result<Box<Order>, Problem> {
    let (found, _) = find_visible(context, id, caller, Task::People, true).await?;
    match found {
        found if found.event() != record.plan.event => Err(unknown_order()),
        FoundOrder::Open(order) if order.phase() == OrderPhase::Paid => Ok(order),
        _ => Err(Problem::new(Code::NOT_PAID, "the order has no valid tickets")),
    }
}

async fn record_decision(
    context: &Context,
    audit: &AuditContext,
    record: &EventRecord,
    order: &Order,
    delivery: Option<Timestamp>,
) -> Result<(), Problem> {
    let id = order.id;
    let known = read_people(&*context.backend, |people, _| people.order_review(id));
    let is_held_back = delayed_by_review(context, id, record).is_some();
    let is_stored = known.is_some_and(|it| it.delivery == delivery);
    let command = |until: Timestamp| PeopleCommand::ReviewOrder {
        person: order.buyer,
        order: id,
        delivery,
        until,
    };
    let until = answers_kept_until(record, context.backend.now());
    // A delay is stored with this end until the codes are replaced. So a repetition finishes an interrupted request,
    // and leaves a finished one alone.
    let unfinished = delivery.map(|at| at.plus_ms(UNFINISHED_KEPT_MS));
    if is_stored && delivery.is_some() && known.map(|it| it.until) != unfinished {
        return Ok(());
    }
    if !is_stored {
        let action = match delivery {
            Some(_) => "order.deliver_later",
            None => "order.release",
        };
        let entry = audit.entry(context, action, text::id(id.0));
        context
            .store_for(order.event, Some(entry), command(unfinished.unwrap_or(until)))
            .await?;
    }
    if delivery.is_some() {
        // After the decision, which hides the new codes.
        Box::pin(recall(context, record, order)).await?;
        context.store_for(order.event, None, command(until)).await?;
    } else if is_held_back {
        Box::pin(send_to_all(context, order)).await?;
    }
    Ok(())
}
