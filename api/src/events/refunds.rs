//! `GET /api/v1/events/{id}/refunds`: how far the refunds of an event are, and which of them have failed.

use std::collections::BTreeSet;

use axum::extract::State;
use catalogue::text;
use ledger::outcome::OrderPhase;
use ledger::payments::{Attempt, AttemptKey};
use serde::Serialize;
use utoipa::ToSchema;

use crate::auth::{Caller, Task};
use crate::extract::PathText;
use crate::office::cancelled::EndedReservation;
use crate::problem::Problem;
use crate::state::AppState;

/// Failed refunds in one answer.
const FAILED_MAX: usize = 200;

/// Orders of an event that were paid, by what has become of them. Refunded orders are counted as long as the cluster keeps
/// them.
#[derive(Default, Serialize, ToSchema)]
pub struct RefundsAnswer {
    /// Paid, and not refunded.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub paid: u64,
    /// People who have a paid order.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub paid_by: u64,
    /// Price of the paid tickets that were not returned, in minor units of the event's currency. A cancellation returns it.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub paid_amount: u64,
    /// The money is on its way to the buyer.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub refunding: u64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub refunded: u64,
    /// Orders that are neither paid nor over.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub open: u64,
    /// Refunds that the payment provider has accepted and carries out later, for example when your account there has money.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub waiting: u64,
    /// Refunds that have failed. Their orders are counted above as well.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub failed: u64,
    /// The failed refunds, at most 200.
    pub failures: Vec<FailedRefundView>,
    /// Unpaid reservations of the box office that the cancellation has ended, at most 1,000. Absent without any, and for callers who may
    /// not see customers.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub ended_reservations: Vec<EndedReservation>,
}

/// A refund whose money has not reached the buyer, for example because their card was closed. It is tried again at `next_try`, or
/// at once if the order is refunded again. If you return the money in another way, say so with `paid_otherwise`
/// (`POST /api/v1/orders/{id}/refund`), so that the buyer does not get it twice.
#[derive(Serialize, ToSchema)]
pub struct FailedRefundView {
    pub order_id: String,
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    /// The payment provider's reason.
    pub reason: String,
    /// How often the refund has failed.
    #[schema(minimum = 1, maximum = 255)]
    pub failures: u8,
    pub next_try: String,
}

impl FailedRefundView {
    fn of((key, attempt): (AttemptKey, &Attempt)) -> Option<Self> {
        let refund = attempt.rare.refund()?;
        Some(Self {
            order_id: text::id(key.order.0),
            amount: attempt.amount,
            currency: attempt.currency.iter().copied().map(char::from).collect(),
            reason: refund.reason.as_str().to_owned(),
            failures: refund.failures,
            next_try: text::time(refund.next),
        })
    }
}

/// Counts the event's orders by the state of their refund.
#[utoipa::path(get, path = "/api/v1/events/{id}/refunds", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = RefundsAnswer), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn refunds(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
) -> Result<axum::Json<RefundsAnswer>, Problem> {
    let event = super::event_in_path(&path)?;
    let record = state.event_to_change(event).await?;
    state.require(&caller, Task::Figures, &record)?;
    let mut answer = RefundsAnswer::default();
    let mut paid_by = BTreeSet::new();
    for shard in state.router()?.shards() {
        state.ensure_current(shard).await?;
        let orders = state.read(shard, |ledger, _| {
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
    if state.rights(&caller).may(Task::People, &record) {
        answer.ended_reservations = state.ended_reservations(&record)?;
    }
    Ok(axum::Json(answer))
}
