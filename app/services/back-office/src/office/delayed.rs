//! New codes and emails for orders with delayed delivery, also after a change of the event's times.
//!
//! The time of delivery follows from the event. The time in a decision only schedules the email with the tickets.

use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use catalogue::backend::{SYSTEM, read_people};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{EventId, OrderId};
use people::PeopleCommand;
use sale::orders::answers_kept_until;
use sale::tickets::delivery::{delivered_later, delivery_time};

use super::new_codes::{renew, send_to_all, send_to_holders};
use crate::lists::source;

/// Replaces the codes of an order whose tickets are withheld, and tells their holders when the new ones arrive.
pub(crate) async fn recall(context: &Context, record: &EventRecord, order: &Order) -> Result<(), Problem> {
    context.catch_up_event(&record.plan).await?;
    for ticket in order.tickets() {
        renew(context, ticket).await?;
    }
    send_to_all(context, order).await
}

/// Moves the emails with delayed tickets after a change of the event's times. A repetition continues.
pub(crate) async fn reschedule(context: &Context, event: EventId) -> Result<(), Problem> {
    context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
    let record = context.event(event)?;
    let mut orders = source::orders(context, &record)?;
    read_people(&*context.backend, |people, _| {
        orders.retain(|id| people.order_review(*id).is_some_and(|it| it.delivery.is_some()));
    });
    for id in orders {
        if let Some(order) = paid(context, id)? {
            reschedule_order(context, &record, &order).await?;
        }
    }
    Ok(())
}

/// Follows the buyer's email at the scheduled time: emails the other holders, or schedules it again if the event was
/// postponed.
pub(super) async fn finish(context: &Context, id: OrderId) -> Result<(), Problem> {
    let Some(order) = paid(context, id)? else {
        return Ok(());
    };
    let record = context.event(order.event)?;
    match delivered_later(context, id, &record) {
        Some(_) => reschedule_order(context, &record, &order).await,
        None => send_to_holders(context, &order).await,
    }
}

fn paid(context: &Context, id: OrderId) -> Result<Option<Order>, Problem> {
    let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
    Ok(order.filter(|order| order.phase() == OrderPhase::Paid))
}

async fn reschedule_order(context: &Context, record: &EventRecord, order: &Order) -> Result<(), Problem> {
    let review = read_people(&*context.backend, |people, _| people.order_review(order.id));
    let times = review.and_then(|it| it.delivery).zip(delivery_time(record));
    let Some((scheduled, at)) = times.filter(|(scheduled, at)| scheduled != at) else {
        return Ok(());
    };
    let now = context.backend.now();
    match (scheduled <= now, at <= now) {
        (true, false) => recall(context, record, order).await?,
        (false, true) => send_to_all(context, order).await?,
        _ => {}
    }
    let command = PeopleCommand::ReviewOrder {
        person: order.buyer,
        order: order.id,
        delivery: Some(at),
        until: answers_kept_until(record, now),
    };
    context.store_for(order.event, None, command).await.map(drop)
}
