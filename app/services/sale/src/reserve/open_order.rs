//! One attempt at a hold: opens the order in its home shard and holds its legs in the other shards.

use api_types::problem::{Code, Problem};
use base::SaleContext;
use base::rejections::unexpected_acceptance;
use catalogue::backend::BackendError;
use catalogue::text;
use futures::future::join_all;
use ledger::command::{CloseReason, Command, HoldLeg, LegWant, OfficeOrder, OpenOrder, QueuePass, VoucherCode};
use ledger::orders::Order;
use ledger::outcome::{Acceptance, HeldLeg};
use ledger::{BuyerId, EventId, LegKey, OrderId, Rejection, SourceId, Timestamp};
use tokio::time::Instant;

pub struct NewOrder<'a> {
    pub id: OrderId,
    pub event: EventId,
    pub buyer: BuyerId,
    /// The buyer's queue pass from the waiting room; `None` if the order needs none.
    pub pass: Option<QueuePass>,
    pub legs: &'a [LegWant],
    /// The unpaid order that the new order replaces. The log entry that opens the new order also ends the replaced one.
    pub instead_of: Option<OrderId>,
    pub voucher: Option<VoucherCode>,
    /// The terms of a box office order; `None` for an online order.
    pub office: Option<&'a OfficeOrder>,
    pub source: SourceId,
}

pub struct HeldOrder {
    pub until: Timestamp,
    pub legs: Vec<HeldLeg>,
}

impl HeldOrder {
    pub fn of(order: &Order) -> Self {
        Self {
            until: order.until,
            legs: order.held_legs(),
        }
    }
}

pub enum Failure {
    /// A ledger refused the order. No seat remains held.
    Refused(Rejection),
    /// The attempt failed without a decision of a ledger. The order may exist if the problem's code is
    /// [`Code::OUTCOME_UNKNOWN`].
    Problem(Problem),
}

/// Opens an order and holds all of its seats, or none.
///
/// If a shard does not answer before `deadline`, the order is normally cancelled. The exception is a request with an
/// `Idempotency-Key` (`keyed`): its order stays open, so that a retry can find and complete it.
pub(crate) async fn open_order(
    context: &SaleContext,
    order: &NewOrder<'_>,
    keyed: bool,
    deadline: Instant,
) -> Result<HeldOrder, Failure> {
    let command = Command::OpenOrder(Box::new(OpenOrder {
        order: order.id,
        event: order.event,
        buyer: order.buyer,
        pass: order.pass,
        legs: order.legs.to_vec(),
        instead_of: order.instead_of,
        voucher: order.voucher,
        office: order.office.cloned(),
        source: order.source,
    }));
    let left = deadline.saturating_duration_since(Instant::now());
    let opened = context.backend.propose(order.id.home(), command, left).await;
    let opened = opened.map_err(|error| {
        Failure::Problem(match error {
            BackendError::OutcomeUnknown => outcome_unknown(order.id),
            error => error.into(),
        })
    })?;
    let until = match opened.outcome {
        Ok(Acceptance::OrderHeld { until, legs }) => return Ok(HeldOrder { until, legs }),
        Ok(Acceptance::OrderOpened { until }) => until,
        Ok(Acceptance::OrderRefused(why)) | Err(why) => return Err(Failure::Refused(why)),
        Ok(_) => return Err(Failure::Problem(unexpected_acceptance())),
    };
    Box::pin(hold_legs(context, order, until, keyed, deadline)).await
}

/// Asks each shard to hold its part of the seats of an order that was just opened. If one shard refuses, the order is
/// closed.
async fn hold_legs(
    context: &SaleContext,
    order: &NewOrder<'_>,
    until: Timestamp,
    keyed: bool,
    deadline: Instant,
) -> Result<HeldOrder, Failure> {
    let holds = order.legs.iter().enumerate().map(|(number, leg)| {
        let hold = HoldLeg {
            leg: LegKey {
                order: order.id,
                leg: number as u8,
            },
            event: order.event,
            buyer: order.buyer,
            want: leg.want.clone(),
            until,
            phase: QueuePass::phase_of(order.pass),
        };
        let left = deadline.saturating_duration_since(Instant::now());
        context
            .backend
            .propose(leg.shard, Command::HoldLeg(Box::new(hold)), left)
    });
    let mut legs = Vec::with_capacity(order.legs.len());
    let (mut refused, mut failed) = (None, None);
    for answer in join_all(holds).await {
        match answer.map(|committed| committed.outcome) {
            Ok(Ok(Acceptance::LegHeld(held))) => legs.push(held),
            Ok(Ok(Acceptance::LegRefused(why)) | Err(why)) => refused = refused.or(Some(why)),
            Ok(Ok(_)) => return Err(Failure::Problem(unexpected_acceptance())),
            Err(error) => failed = Some(error),
        }
    }
    match (refused, failed) {
        (Some(why), _) => {
            probes::reached(probes::Mark::OrderCompensated);
            // Before the answer, so that the buyer's next attempt has the whole allowance.
            close_refused(context, order.id, order.buyer).await;
            Err(Failure::Refused(why))
        }
        (None, Some(error)) => {
            probes::reached(probes::Mark::HalfHeld);
            tracing::debug!(order = %order.id, %error, "a shard did not answer; the order may be incomplete");
            if !keyed {
                propose_in_background(context, order.id, close(order.id, order.buyer, CloseReason::Cancelled)).await;
            }
            Err(Failure::Problem(outcome_unknown(order.id)))
        }
        (None, None) => {
            // The outbox relay reports the held legs to the home shard as well, only later.
            let record_held = Command::RecordHeld {
                order: order.id,
                legs: legs.clone(),
            };
            propose_in_background(context, order.id, record_held).await;
            Ok(HeldOrder { until, legs })
        }
    }
}

fn close(order: OrderId, buyer: BuyerId, why: CloseReason) -> Command {
    Command::CloseOrder { order, buyer, why }
}

/// Closes an order and releases its seats, after one shard has refused its part of the order. If closing fails, the
/// home shard closes the order later, when it receives the refusal through the outbox.
pub(super) async fn close_refused(context: &SaleContext, order: OrderId, buyer: BuyerId) {
    let command = close(order, buyer, CloseReason::Refused);
    let deadline = context.config.limits.deadline;
    let closed = context.backend.propose(order.home(), command, deadline);
    if let Err(error) = closed.await {
        tracing::debug!(%order, %error, "left a refused order to the outbox relay");
    }
}

/// Proposes `command` to the order's home shard in a background task, so that the response to the buyer is not delayed.
/// If too many background tasks are running, the function waits for the proposal instead.
async fn propose_in_background(context: &SaleContext, order: OrderId, command: Command) {
    let owned = context.clone();
    let proposal = async move {
        let deadline = owned.config.limits.deadline;
        let proposed = owned.backend.propose(order.home(), command, deadline);
        if proposed.await.is_err() {
            owned.metrics.followups_lost.inc();
        }
    };
    if let Err(proposal) = context.tasks.spawn(proposal) {
        proposal.await;
    }
}

pub(crate) fn outcome_unknown(order: OrderId) -> Problem {
    let detail = "repeat with the same Idempotency-Key, or ask for the order";
    Problem::new(Code::OUTCOME_UNKNOWN, detail)
        .with("order_id", text::id(order.0))
        .retry_after_s(1)
}
