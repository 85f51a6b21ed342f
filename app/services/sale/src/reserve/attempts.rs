//! Execution of a request to hold seats. The possible choices of seats are tried one after the other, until one of them
//! can be held.

use api_types::problem::Problem;
use base::auth::AuditContext;
use base::{Context, SaleContext};
use catalogue::{AuditEntry, EventRecord, text};
use ledger::command::{CloseReason, OfficeOrder, QueuePass, VoucherCode};
use ledger::{BuyerId, OrderId, Rejection, SourceId};
use tokio::time::Instant;

use super::open_order::{self, Failure, HeldOrder, NewOrder};
use super::plan::Plan;
use super::{Seed, refusal};

pub struct Attempts<'a> {
    pub context: &'a SaleContext,
    pub record: &'a EventRecord,
    pub seed: &'a Seed,
    pub buyer: BuyerId,
    /// The buyer's queue pass from the waiting room; `None` if the request needs none.
    pub pass: Option<QueuePass>,
    pub plan: &'a Plan,
    /// The unpaid order that the new one replaces, see [`NewOrder::instead_of`].
    pub instead_of: Option<OrderId>,
    pub voucher: Option<VoucherCode>,
    pub office: Option<OfficeOrder>,
    /// The clerk's request, for the audit log; `None` for a buyer's.
    pub audit: Option<(&'a Context, &'a AuditContext)>,
    pub source: SourceId,
    pub deadline: Instant,
}

/// An order whose seats are held.
pub struct Opened {
    pub id: OrderId,
    pub held: HeldOrder,
}

/// A failed hold request. No seat is held, unless `problem` is `OUTCOME_UNKNOWN`.
pub struct Refused {
    pub problem: Problem,
    /// The reason why the ledger has rejected the hold request. `None` if the request failed without being rejected by
    /// the ledger.
    pub why: Option<Rejection>,
}

impl Attempts<'_> {
    /// Writes the audit record of a clerk's attempt. It has the order's id, so a repetition adds no second one.
    pub async fn record_sale(&self, number: usize) -> Result<(), Problem> {
        let Some((context, audit)) = self.audit else {
            return Ok(());
        };
        let id = self.seed.order_id(number).0;
        let about = format!("{} for {}", text::id(self.record.plan.event.0), text::id(id));
        let entry = audit.entry(context, "office.reserve", about);
        Box::pin(context.add_audit_entry(AuditEntry { id, ..entry })).await
    }

    pub async fn run(&self) -> Result<Opened, Refused> {
        let mut left = 0;
        for (number, legs) in self.plan.attempts.iter().enumerate() {
            let recorded = self.record_sale(number).await;
            recorded.map_err(|problem| Refused { problem, why: None })?;
            let order = NewOrder {
                id: self.seed.order_id(number),
                event: self.record.plan.event,
                buyer: self.buyer,
                pass: self.pass,
                legs,
                instead_of: self.instead_of,
                voucher: self.voucher,
                office: self.office.as_ref(),
                source: self.source,
            };
            let mut opened = open_order::open_order(self.context, &order, self.seed.keyed, self.deadline).await;
            if let Err(Failure::Refused(Rejection::OrderExistsWithDifferentContent)) = opened {
                opened = Box::pin(open_again(self.context, &order, self.plan, self.deadline)).await;
            }
            match opened {
                Ok(held) => return Ok(Opened { id: order.id, held }),
                Err(Failure::Problem(problem)) => return Err(Refused { problem, why: None }),
                Err(Failure::Refused(why)) if self.plan.best_available && is_shard_full(why) => {
                    if let Rejection::NotEnoughSeats { left: here } = why {
                        left = here.max(left);
                    }
                }
                Err(Failure::Refused(why)) => {
                    return Err(Refused {
                        problem: refusal::refusal(self.context, self.record, &order, why),
                        why: Some(why),
                    });
                }
            }
        }
        let why = Rejection::NotEnoughSeats { left };
        Err(Refused {
            problem: refusal::problem_of(why, self.record),
            why: Some(why),
        })
    }
}

/// Finds the order that an earlier try of the same hold request has opened. That try may have chosen different
/// sections, because different seats were available then. So the function proposes the order again with each possible
/// choice of sections. The home shard accepts only the proposal that matches the existing order, so no second order is
/// opened.
async fn open_again(
    context: &SaleContext,
    order: &NewOrder<'_>,
    plan: &Plan,
    deadline: Instant,
) -> Result<HeldOrder, Failure> {
    for legs in plan.possible.iter().filter(|legs| *legs != order.legs) {
        let order = NewOrder { legs, ..*order };
        match open_order::open_order(context, &order, true, deadline).await {
            Err(Failure::Refused(Rejection::OrderExistsWithDifferentContent)) => {}
            answer => return answer,
        }
    }
    Err(Failure::Refused(Rejection::OrderExistsWithDifferentContent))
}

/// Whether a rejection means only that this shard could not supply the seats, so that the request may still succeed in
/// another shard.
fn is_shard_full(why: Rejection) -> bool {
    matches!(
        why,
        Rejection::NotEnoughSeats { .. }
            | Rejection::SeatNotAvailable { .. }
            | Rejection::LegEnded
            | Rejection::OrderClosed {
                why: CloseReason::Refused
            }
    )
}
