//! Progress of an event's refunds, and the refunds that have failed.

use std::collections::BTreeSet;

use api_types::events::{FailedRefundView, RefundsAnswer};
use api_types::problem::Problem;
use ledger::outcome::OrderPhase;

use crate::Context;
use crate::auth::{Caller, Task};

/// Failed refunds in one answer.
const FAILED_MAX: usize = 200;

/// Counts the event's orders by the state of their refund.
pub async fn refunds(
    context: &Context,
    caller: Caller,
    event_id: &str,
) -> Result<RefundsAnswer, Problem> {
    let event = super::parse_event_id(event_id)?;
    let record = context.event_to_change(event).await?;
    context.require(&caller, Task::Figures, &record)?;
    let mut answer = RefundsAnswer::default();
    let mut paid_by = BTreeSet::new();
    for shard in context.router()?.shards() {
        context.ensure_current(shard).await?;
        let orders = context.read(shard, |ledger, _| {
            let paused = ledger.paused_refunds(event);
            let (failed, waiting): (Vec<_>, Vec<_>) =
                paused.partition(|(_, attempt)| attempt.has_refund_failed());
            answer.waiting += waiting.len() as u64;
            answer.failed += failed.len() as u64;
            let left = FAILED_MAX.saturating_sub(answer.failures.len());
            let failed = failed.into_iter().filter_map(FailedRefundView::of);
            answer.failures.extend(failed.take(left));
            ledger.orders_of(event)
        })?;
        answer.paid_amount = answer.paid_amount.saturating_add(orders.paid_amount);
        paid_by.extend(orders.paid_by);
        for (phase, count) in orders.phases {
            *match phase {
                OrderPhase::Paid => &mut answer.paid,
                OrderPhase::Refunding => &mut answer.refunding,
                OrderPhase::Refunded => &mut answer.refunded,
                _ => &mut answer.open,
            } += count;
        }
    }
    answer.paid_by = paid_by.len() as u64;
    if context.rights(&caller).may(Task::People, &record) {
        answer.ended_reservations = context.ended_reservations(&record)?;
    }
    Ok(answer)
}
