//! Progress of an event's refunds, and the refunds that have failed.

use std::collections::BTreeSet;

use api_types::events::{FailedRefundView, RefundsAnswer};
use api_types::problem::Problem;
use base::Context;
use base::auth::Task;
use base::identity::Caller;
use ledger::outcome::OrderPhase;
use ledger::payments::{Attempt, AttemptKey};
use ledger::{Ledger, Money, OrderId};
use sale::orders::every::orders_of_event;

use super::unfunded_refunds::refunds_to_repeat;
use crate::office::cancelled::ended_reservations;

/// Failed refunds in one answer.
const FAILED_MAX: usize = 200;

/// Orders with debts that are read under one lock.
const DEBTS_PER_READ_MAX: usize = 500;

/// Counts the event's orders by the state of their refund.
pub async fn refunds(context: &Context, caller: Caller, event_id: &str) -> Result<RefundsAnswer, Problem> {
    let event = base::events::parse_event_id(event_id)?;
    let record = context.event_to_change(event).await?;
    context.require(&caller, Task::Figures, &record)?;
    let mut answer = RefundsAnswer::default();
    let (mut paid_by, mut paid_amount) = (BTreeSet::new(), Money::ZERO);
    for shard in context.router()?.shards() {
        context.ensure_current(shard).await?;
        let debtors: Vec<OrderId> = context.read(shard, |ledger, _| {
            for (key, attempt) in ledger.paused_refunds(event) {
                if attempt.has_refund_failed() {
                    add_failure(&mut answer, key, attempt);
                } else {
                    answer.waiting += 1;
                }
            }
            let owed = ledger.totals(event).map_or(Money::ZERO, |it| it.money().owed);
            answer.owed_amount = answer.owed_amount.saturating_add(owed.0);
            paid_amount = paid_amount.saturating_add(ledger.refundable(event));
            ledger.orders_with_debts(event).collect()
        })?;
        answer.owed += debtors.len() as u64;
        for part in debtors.chunks(DEBTS_PER_READ_MAX) {
            context.read(shard, |ledger, _| add_abandoned(&mut answer, ledger, part))?;
        }
        orders_of_event(context, shard, event, |order| {
            *match order.phase() {
                OrderPhase::Paid => {
                    paid_by.insert(order.buyer);
                    &mut answer.paid
                }
                OrderPhase::Refunding => &mut answer.refunding,
                OrderPhase::Refunded => &mut answer.refunded,
                _ => &mut answer.open,
            } += 1;
        })?;
    }
    answer.paid_by = paid_by.len() as u64;
    let rights = context.rights(&caller);
    if rights.may(Task::Revenue, &record) {
        answer.paid_amount = Some(paid_amount.0);
    } else {
        (answer.owed_amount, answer.failures) = (0, Vec::new());
    }
    if rights.may(Task::People, &record) {
        answer.ended_reservations = ended_reservations(context, &record)?;
    }
    Ok(answer)
}

fn add_failure(answer: &mut RefundsAnswer, key: AttemptKey, attempt: &Attempt) {
    answer.failed += 1;
    if answer.failures.len() < FAILED_MAX {
        answer.failures.extend(FailedRefundView::of(key, attempt));
    }
}

/// Adds the failed refunds of these orders that have become debts.
fn add_abandoned(answer: &mut RefundsAnswer, ledger: &Ledger, orders: &[OrderId]) {
    let orders = orders.iter().filter_map(|id| ledger.order(*id));
    let unfunded = orders
        .clone()
        .filter(|order| !refunds_to_repeat(ledger, order).is_empty());
    answer.unfunded += unfunded.count() as u64;
    for debt in orders.flat_map(|order| ledger.debts_of(order)) {
        if let Some(attempt) = ledger.attempt(debt.key.order, debt.key.attempt)
            && attempt.rare.refund().is_some_and(|it| it.failures > 0)
        {
            add_failure(answer, debt.key, attempt);
        }
    }
}
