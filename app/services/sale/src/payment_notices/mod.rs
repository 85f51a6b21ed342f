//! Notices that the payment provider sends through its webhook.
//!
//! The provider's own signature is checked, and a notice is at most five minutes old. It is acknowledged only after its
//! content is in the log, so that the provider repeats it otherwise. Repeated and reordered notices change
//! nothing, because the ledger ignores results that it has already recorded. Disputes and the sum of refunds can return
//! to an earlier state, so `disputes.rs` and `refunds.rs` ask the provider for the present one.
//!
//! Most notices repeat the answer of a call that the payment worker is about to record. They wait briefly
//! for that entry instead of adding one of their own.
//!
//! A notice about an archived order is handled in the context of its archive, which restores the event only if the notice changes it.

mod carried_losses;
mod dashboard_refunds;
mod disputes;
mod location;
mod refunds;

use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::text;
use http::HeaderMap;
use ledger::payments::{AttemptKey, PaymentResult, PaymentStep};
use ledger::{Command, OrderId, Outcome, Rejection};
use payments::{AttemptName, Notice, NoticeRequest, PaymentNotice, PaymentOrigin, attempt_of_key};

use location::Location;

pub use carried_losses::carry_losses;
pub use disputes::recorded_dispute;
pub use refunds::{current_sum, report_unpaid_credit};

/// How long the payment worker has to record the answer of its own call.
const WORKER_RECORDS_WITHIN: Duration = Duration::from_millis(50);

const SEND_AGAIN: &str = "not recorded; send it again";

const REFERENCE_BYTES_MAX: usize = ledger::limits::PROVIDER_REFERENCE_BYTES_MAX;

/// Verifies a notice of the payment provider and records its content.
///
/// # Errors
/// `WEBHOOK_INVALID` for a wrong signature or content. After any other error the provider has to send it again.
pub async fn receive(context: &Context, headers: &HeaderMap, body: &[u8]) -> Result<(), Problem> {
    let notice = context.gateway.read_notice(NoticeRequest {
        headers,
        body,
        now: context.backend.now(),
    });
    let notice = notice.map_err(|error| {
        let problem = Problem::new(Code::WEBHOOK_INVALID, error.reason);
        match error.field {
            Some(field) => problem.at(field),
            None => problem,
        }
    })?;
    match notice {
        Notice::Payment(notice) => record_payment(context, &notice).await?,
        Notice::RefundFailed(failed) => refunds::fail(context, failed).await?,
        Notice::DashboardRefundFailed(failed) => dashboard_refunds::fail(context, failed).await?,
        Notice::Dispute(notice) => disputes::follow(context, notice).await?,
        Notice::Alarm { about, what } => {
            context.metrics.payments.count_alarm();
            tracing::error!(payment = about, what, "the payment provider reports");
        }
        Notice::Irrelevant => {}
    }
    Ok(())
}

async fn record_payment(context: &Context, notice: &PaymentNotice) -> Result<(), Problem> {
    if notice.payment.reference.len() > REFERENCE_BYTES_MAX {
        return Err(invalid("reference"));
    }
    let named = PaymentRef::find(context, &notice.order, &notice.key, notice.attempt).await?;
    let location = Location::find(context, named.order).await?;
    follow_payment(&location, &named, notice).await?;
    location.confirm()
}

async fn follow_payment(
    location: &Location,
    named: &PaymentRef,
    notice: &PaymentNotice,
) -> Result<(), Problem> {
    let context = &location.context;
    check_price(context, named, notice)?;
    if disputes::follow_bounce(context, named, &notice.payment).await?
        || refunds::follow(context, named, notice).await?
    {
        return carry_losses(context, named.order).await;
    }
    let known = context.read(named.order.home(), |ledger, _| {
        Some(ledger.attempt(named.order, named.attempt)?.state)
    })?;
    // `None` while the payment is not decided.
    let Some((step, result)) = notice.payment.cause_for(known) else {
        return Ok(());
    };
    if is_recorded_soon(context, named, step, &result).await? {
        return Ok(());
    }
    let (order, attempt, opened_s) = (named.order, named.attempt, named.opened_s);
    let command = match location.searched_drops() {
        Some(drops) => Command::RecordLatePayment {
            order,
            step,
            attempt,
            opened_s,
            result,
            drops,
        },
        None => Command::RecordPayment {
            order,
            step,
            attempt,
            opened_s,
            result,
        },
    };
    // A rejected result was recorded before or is stale.
    let (Ok(_) | Err(_)) = propose(context, order, command).await?;
    Ok(())
}

/// The payment that a notice is about.
struct PaymentRef {
    order: OrderId,
    attempt: u8,
    /// `None` if the notice does not state it.
    opened_s: Option<u32>,
}

impl PaymentRef {
    /// `attempt` is only used if it does not follow from `key`.
    async fn find(
        context: &Context,
        order: &str,
        key: &str,
        attempt: Option<u8>,
    ) -> Result<Self, Problem> {
        let order = text::parse_order(order).ok_or_else(|| invalid("order"))?;
        if !context.has_shard(order.home()).await? {
            let detail = "no order of this cluster";
            return Err(Problem::new(Code::WEBHOOK_INVALID, detail).at("order"));
        }
        let named = attempt_of_key(&context.config.cluster, order, key);
        let (attempt, opened_s) = match named {
            Some(AttemptName { number, opened_s }) => (number, Some(opened_s)),
            None => (attempt.ok_or_else(|| invalid("attempt"))?, None),
        };
        Ok(Self {
            order,
            attempt,
            opened_s,
        })
    }

    /// The payment with the provider's id `reference`; `None` if another program or another cluster has made it.
    async fn look_up(
        context: &Context,
        reference: &str,
        stated: Option<PaymentOrigin>,
    ) -> Result<Option<Self>, Problem> {
        let origin = match stated {
            Some(origin) => Some(origin),
            None => context
                .gateway
                .origin_of(reference)
                .await
                .map_err(|why| not_looked_up(context, reference, &why))?,
        };
        let Some(origin) = origin else {
            return Ok(None);
        };
        match Self::find(context, &origin.order, &origin.key, None).await {
            Err(problem) if problem.code() == Code::WEBHOOK_INVALID => Ok(None),
            found => found.map(Some),
        }
    }

    fn key(&self) -> AttemptKey {
        AttemptKey {
            order: self.order,
            attempt: self.attempt,
        }
    }
}

fn send_again() -> Problem {
    Problem::new(Code::NOT_READY, SEND_AGAIN).retry_after_s(1)
}

/// Raises the alarm, because a key without the permission to read it fails until the provider stops repeating the notice.
fn not_looked_up(context: &Context, payment: &str, why: &str) -> Problem {
    context.metrics.payments.count_alarm();
    tracing::error!(payment, why, "a reported payment cannot be looked up");
    send_again()
}

fn invalid(field: &'static str) -> Problem {
    Problem::new(Code::WEBHOOK_INVALID, "not understood").at(field)
}

/// Refunds do not change the price that the provider states.
fn check_price(
    context: &Context,
    named: &PaymentRef,
    notice: &PaymentNotice,
) -> Result<(), Problem> {
    let Some((amount, currency)) = &notice.price else {
        return Ok(());
    };
    let order = named.order;
    let known = context.read(order.home(), |ledger, _| ledger.original_price(named.key()))?;
    // A payment that no order accounts for has no amount.
    if let Some(known) = known
        && known.0 > 0
        && (known.0 != *amount || known.1 != currency.as_bytes())
    {
        context.metrics.payments.count_alarm();
        tracing::error!(%order, amount, currency, "the provider reports another price");
        let detail = "the order has another amount or currency";
        return Err(Problem::new(Code::WEBHOOK_INVALID, detail).at("amount"));
    }
    Ok(())
}

/// Puts the content of a notice into the log. Most rejections are answers as well: it was recorded before, is stale, or is
/// about an order that has been forgotten, and a repetition would change nothing.
///
/// # Errors
/// It may not be in the log, and has to be sent again.
async fn propose(context: &Context, order: OrderId, command: Command) -> Result<Outcome, Problem> {
    let deadline = context.config.limits.deadline;
    let committed = context
        .backend
        .propose(order.home(), command, deadline)
        .await;
    match committed.map(|committed| committed.outcome) {
        Ok(Err(Rejection::Overloaded | Rejection::RefundsMax)) => {
            Err(Problem::new(Code::OVERLOADED, SEND_AGAIN))
        }
        Ok(Err(Rejection::EventSealed | Rejection::OrderMayBeArchived)) => Err(send_again()),
        Ok(Err(rejection)) => {
            // The leader may have dropped the order's event. `Location::confirm` sees that in a current replica.
            let live = context.live();
            live.backend.catch_up(order.home(), deadline).await?;
            Ok(Err(rejection))
        }
        Ok(outcome) => Ok(outcome),
        Err(_) => Err(Problem::new(Code::NO_LEADER, SEND_AGAIN).retry_after_s(1)),
    }
}

/// Whether the local replica contains the result already or after [`WORKER_RECORDS_WITHIN`].
async fn is_recorded_soon(
    context: &Context,
    named: &PaymentRef,
    step: PaymentStep,
    result: &PaymentResult,
) -> Result<bool, Problem> {
    let is_recorded = || {
        context.read(named.order.home(), |ledger, _| {
            ledger.is_payment_recorded(named.order, step, named.attempt, named.opened_s, result)
        })
    };
    if is_recorded()? {
        return Ok(true);
    }
    let repeats_an_answer = matches!(step, PaymentStep::Authorize | PaymentStep::Capture)
        && matches!(result, PaymentResult::Done { .. });
    if repeats_an_answer {
        tokio::time::sleep(WORKER_RECORDS_WITHIN).await;
    }
    Ok(repeats_an_answer && is_recorded()?)
}
