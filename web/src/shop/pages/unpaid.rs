//! Reminders of a buyer's other unpaid reservations. Each order is paid separately, which is easy to overlook.

use api_types::client::calls;
use api_types::orders::{OrderState, OrderView};

use super::LONGEST_PAGE;
use super::order::held_until;
use crate::shop::event_facts::EventFacts;
use crate::shop::format::Time;
use crate::shop::{Refusal, Visitor};

/// Bounds the API calls of one page.
const ORDERS_MAX: usize = 3;

pub struct Unpaid {
    pub order_id: String,
    pub event: EventFacts,
    pub until: Time,
}

/// The reservations other than `current`. A failure is only logged, because a reminder must not prevent a payment.
pub async fn others(visitor: &Visitor, current: &OrderView) -> Vec<Unpaid> {
    load(visitor, current).await.unwrap_or_else(|refusal| {
        tracing::info!(error = %refusal.error, "other unpaid reservations could not be read");
        Vec::new()
    })
}

async fn load(visitor: &Visitor, current: &OrderView) -> Result<Vec<Unpaid>, Refusal> {
    let caller = visitor.caller();
    let mut listed = caller.send(calls::orders_list().query(&LONGEST_PAGE)).await?.orders;
    listed.retain(|order| order.state() == OrderState::Pending && order.order_id != current.order_id);
    listed.truncate(ORDERS_MAX);
    let mut unpaid = Vec::new();
    for summary in listed {
        // The list can lag behind the order.
        let order = caller.send(calls::order_show(&summary.order_id)).await?;
        let until = held_until(&order);
        if order.state() == OrderState::Pending && until > visitor.shop.now() {
            let event = caller.send(calls::event_show(&order.event_id)).await?;
            unpaid.push(Unpaid {
                order_id: summary.order_id,
                event: EventFacts::of(visitor.language, &event),
                until: Time::of_hold(visitor.language, until, visitor.shop.now()),
            });
        }
    }
    Ok(unpaid)
}
