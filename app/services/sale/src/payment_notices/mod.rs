//! Handling of the notices that the payment provider sends through its webhook.
//!
//! Each notice must have the provider's signature, and must come from the account at which its payment was made. A
//! notice is acknowledged only after its content is in the log; otherwise the provider sends it again. Repeated and
//! reordered notices change nothing, because the ledger ignores results that it has already recorded. Disputes and
//! refunds can return to an earlier state, so `disputes.rs` and `reading.rs` ask the provider for the current state.
//!
//! Some providers offer no lookup and only send events, which `events.rs` turns into notices. An event that cannot be
//! recorded yet is stored and then acknowledged (`inbox.rs`).
//!
//! Most notices report a result that the payment worker has also received and is about to record. The handler waits
//! briefly for the worker's log entry instead of adding a second entry.
//!
//! A notice about an archived order is checked against the archive. The archived event is restored only if the notice
//! changes it.

mod carried_losses;
mod disputes;
mod doubtful_failures;
mod events;
mod inbox;
mod location;
mod reading;
mod signatures;
mod suspensions;

use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::text;
use http::HeaderMap;
use ledger::payments::{AttemptKey, PaymentRef, PaymentResult, PaymentStep, RecordRefunds};
use ledger::{Command, Money, OrderId, Outcome, Rejection};
use payments::{
    Account, AttemptName, Notice, NoticeRequest, PaymentNotice, PaymentOrigin, ProviderState, ResultNotice,
    attempt_of_key, step_name,
};

use location::Location;

pub use carried_losses::{carry_losses, claim_spent_credit};
pub use disputes::{current_dispute, recorded_dispute};
pub use doubtful_failures::{Doubt, DoubtWorker, decide_doubtful_failures};
pub use inbox::InboxWorker;
pub(crate) use reading::reverse_test_chargebacks;
pub use reading::{read_listed_payment, read_payment, record_refunds, report_unpaid_credit};
pub use suspensions::end_expired_suspensions;

/// How long a webhook's handler waits for the payment worker to record the same result, before it proposes the result
/// itself.
const WORKER_RECORDS_WITHIN: Duration = Duration::from_millis(50);

const SEND_AGAIN: &str = "not recorded; send it again";

const REFERENCE_BYTES_MAX: usize = ledger::limits::PROVIDER_REFERENCE_BYTES_MAX;

/// Verifies a notice of the payment provider and records its content.
///
/// # Errors
/// `WEBHOOK_INVALID` for a wrong signature or content. After any other error the provider has to send it again.
pub async fn receive(context: &Context, account: &Account, headers: &HeaderMap, body: &[u8]) -> Result<(), Problem> {
    let notices = account.gateway.read_notices(NoticeRequest {
        headers,
        body,
        now: context.backend.now(),
    });
    match &notices {
        Ok(notices) if !notices.is_empty() => {
            let signatures = &context.metrics.payments.signatures;
            signatures.record_valid(&account.name);
        }
        Err(error) if error.is_unsigned => signatures::record_refusal(context, account, error),
        // A body without items needs no signature.
        Ok(_) | Err(_) => {}
    }
    let notices = notices.map_err(|error| {
        let problem = Problem::new(Code::WEBHOOK_INVALID, error.reason);
        match error.field {
            Some(field) => problem.at(field),
            None => problem,
        }
    })?;
    // The whole webhook comes again after a failure, and a later item can be the one that an earlier one waits for.
    let mut outcome = Ok(());
    let deadline = tokio::time::Instant::now() + inbox::APPLY_WITHIN;
    for notice in notices {
        let followed = match notice {
            Notice::Event(event) => Box::pin(inbox::apply_or_store(context, account, &event, deadline)).await,
            notice => Box::pin(follow(context, account, notice)).await,
        };
        outcome = outcome.and(followed);
    }
    outcome
}

/// Raises the alarm and returns `true` if `problem` means that a correctly signed webhook is invalid. The caller then
/// has to acknowledge the webhook, because a repetition cannot help.
fn alarm_if_unrecordable(context: &Context, account: &Account, problem: &Problem) -> bool {
    let is_invalid = problem.code() == Code::WEBHOOK_INVALID;
    if is_invalid {
        context.metrics.payments.count_alarm();
        tracing::error!(account = account.name, ?problem, "a signed webhook cannot be recorded");
    }
    is_invalid
}

async fn follow(context: &Context, account: &Account, notice: Notice) -> Result<(), Problem> {
    match notice {
        Notice::Payment(notice) => record_payment(context, account, &notice).await?,
        // Only a webhook contains events, and `receive` resolves them.
        Notice::Event(_) => return Err(invalid("event")),
        Notice::Suspension(notice) => suspensions::follow(context, notice).await?,
        Notice::Result(notice) => record_result(context, &notice).await?,
        Notice::Refund(notice) => {
            let report = RecordRefunds {
                order: notice.order,
                payment: notice.reference,
                refunds: vec![notice.refund],
                is_complete: false,
                may_void: notice.may_void,
                carried: Vec::new(),
            };
            record_refunds(context, report).await?;
        }
        Notice::Changed { reference, origin } => {
            Box::pin(reading::follow_change(context, account, &reference, origin)).await?;
        }
        Notice::Dispute(notice) => disputes::follow(context, account, notice).await?,
        Notice::Alarm { about, what } => {
            context.metrics.payments.count_alarm();
            tracing::error!(payment = about, what, "the payment provider reports");
        }
        Notice::Irrelevant => {}
    }
    Ok(())
}

/// Records the result of an authorization, capture or refund that the payment provider had accepted earlier and has now
/// finished.
///
/// The provider's notice can reveal that one payment attempt was paid twice, even at two different payment accounts.
/// The ledger then refunds the second payment: a buyer who has paid €50 twice gets €50 back.
///
/// # Errors
/// `WEBHOOK_INVALID` for wrong content. After any other error the notice has to be sent again.
pub async fn record_result(context: &Context, notice: &ResultNotice) -> Result<(), Problem> {
    let named = NamedAttempt::find(context, &notice.order, &notice.key, None).await?;
    let location = Location::find(context, named.order).await?;
    let (context, order) = (&location.context, named.order);
    check_price(context, &named, notice.price.as_ref())?;
    if notice.failure.is_some() || notice.step == PaymentStep::Refund {
        // Only a current replica can tell whether a failure or a refund is about the attempt's payment.
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(order.home(), deadline).await?;
    }
    let name = AttemptName {
        number: named.attempt,
        opened_s: named.opened_s.unwrap_or_default(),
    };
    let drops = location.searched_drops();
    let command = context.read(order.home(), |it, _| notice.command(it, order, name, drops))?;
    if let Some(command) = command {
        // A rejected result was recorded before or is stale.
        let (Ok(_) | Err(_)) = propose(context, order, command).await?;
    }
    if let Some(reason) = &notice.failure {
        context.metrics.payments.count_alarm();
        let step = step_name(notice.step);
        tracing::error!(%order, step, reason, "the provider has not carried out an accepted call");
    }
    location.confirm()
}

async fn record_payment(context: &Context, account: &Account, notice: &PaymentNotice) -> Result<(), Problem> {
    if notice.payment.reference.len() > REFERENCE_BYTES_MAX {
        return Err(invalid("reference"));
    }
    let named = NamedAttempt::find(context, &notice.order, &notice.key, notice.attempt).await?;
    let location = Location::find(context, named.order).await?;
    named.check_account(&location.context, account).await?;
    follow_payment(&location, account, &named, notice).await?;
    location.confirm()
}

async fn follow_payment(
    location: &Location,
    account: &Account,
    named: &NamedAttempt,
    notice: &PaymentNotice,
) -> Result<(), Problem> {
    let context = &location.context;
    check_price(context, named, notice.price.as_ref())?;
    if disputes::follow_bounce(context, named, &notice.payment).await? {
        return carry_losses(context, named.order).await;
    }
    let (reference, refunded) = (&notice.payment.reference, notice.refunded);
    if (notice.payment.state == ProviderState::Refunded || refunded.is_some_and(Money::is_positive))
        && reading::follow_sum(context, account, named.order, reference, refunded).await?
    {
        return Ok(());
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
struct NamedAttempt {
    order: OrderId,
    attempt: u8,
    /// When the order was opened, in seconds. `None` if the idempotency key in the payment provider's notice does not
    /// contain that time.
    opened_s: Option<u32>,
}

impl NamedAttempt {
    /// Identifies the payment attempt that a provider's notice is about, from the notice's order id and idempotency
    /// key. The attempt's number is normally derived from `key`; `attempt` is the fallback.
    async fn find(context: &Context, order: &str, key: &str, attempt: Option<u8>) -> Result<Self, Problem> {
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

    /// Identifies the order and the attempt of the payment with the provider's id `reference`; `None` if another
    /// program or another cluster has made the payment.
    async fn look_up(
        context: &Context,
        account: &Account,
        reference: &str,
        stated: Option<PaymentOrigin>,
    ) -> Result<Option<Self>, Problem> {
        let origin = match stated {
            Some(origin) => Some(origin),
            None => account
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

    /// Checks that a provider's notice comes from the account at which the payment was made. An organizer knows the
    /// webhook secret of its own account, and could otherwise forge notices about payments at other accounts.
    ///
    /// # Errors
    /// `WEBHOOK_INVALID` if the payment was made at another account.
    async fn check_account(&self, context: &Context, account: &Account) -> Result<(), Problem> {
        if !context.accounts.has_named() {
            return Ok(());
        }
        let (home, own) = (self.order.home(), PaymentRef::new(&account.name, ""));
        if context.read(home, |it, _| it.attempt(self.order, self.attempt).is_none())? {
            let deadline = context.config.limits.deadline;
            context.backend.catch_up(home, deadline).await?;
        }
        if context.read(home, |it, _| it.is_other_payment(self.key(), &own))? {
            let detail = "the payment was made at another account";
            Err(Problem::new(Code::WEBHOOK_INVALID, detail).at("order"))
        } else {
            Ok(())
        }
    }

    /// Whether the provider's payment id `reference` differs from the id that the ledger has recorded for this payment
    /// attempt. That happens when a buyer pays twice on the provider's hosted page. The check is made only for
    /// providers that offer no lookup of payments; for all others the result is `false`.
    fn is_other_payment(&self, context: &Context, account: &Account, reference: &PaymentRef) -> Result<bool, Problem> {
        context.read(self.order.home(), |ledger, _| {
            !account.gateway.terms().can_look_up && ledger.is_other_payment(self.key(), reference)
        })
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

/// Raises the alarm because a payment could not be looked up at the provider. Returns the error that makes the provider
/// send its notice again. The alarm is needed because the cause can be permanent, such as an API key without the
/// required permission.
fn not_looked_up(context: &Context, payment: &str, why: &str) -> Problem {
    context.metrics.payments.count_alarm();
    tracing::error!(payment, why, "a reported payment cannot be looked up");
    send_again()
}

fn invalid(field: &'static str) -> Problem {
    Problem::new(Code::WEBHOOK_INVALID, "not understood").at(field)
}

/// Checks that the price in a notice is the payment's original price, and raises the alarm if it is not. Refunds do not
/// change that price: after a refund of 30 EUR, the notice of a payment of 100 still has to state 100.
fn check_price(context: &Context, named: &NamedAttempt, price: Option<&(Money, String)>) -> Result<(), Problem> {
    let Some((amount, currency)) = price else {
        return Ok(());
    };
    let order = named.order;
    let known = context.read(order.home(), |ledger, _| ledger.original_price(named.key()))?;
    // A payment that no order accounts for has no amount.
    if let Some(known) = known
        && known.0.is_positive()
        && (known.0 != *amount || known.1 != currency.as_bytes())
    {
        context.metrics.payments.count_alarm();
        tracing::error!(%order, amount = amount.0, currency, "the provider reports another price");
        let detail = "the order has another amount or currency";
        return Err(Problem::new(Code::WEBHOOK_INVALID, detail).at("amount"));
    }
    Ok(())
}

/// Proposes the command that records a provider's notice, and returns the ledger's outcome. Most rejections are
/// returned as outcomes, not as errors: the notice is a duplicate, is stale or concerns a deleted order, so a
/// repetition would change nothing.
///
/// # Errors
/// The content may not be in the log, and the notice has to be sent again.
async fn propose(context: &Context, order: OrderId, command: Command) -> Result<Outcome, Problem> {
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(order.home(), command, deadline).await;
    match committed.map(|committed| committed.outcome) {
        Ok(Err(Rejection::Overloaded | Rejection::RefundsMax)) => Err(Problem::new(Code::OVERLOADED, SEND_AGAIN)),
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

/// Whether the local replica already has the payment result that a notice reports. For a successful authorization or
/// capture, it waits [`WORKER_RECORDS_WITHIN`] and looks again, because the payment worker usually records the same
/// result.
async fn is_recorded_soon(
    context: &Context,
    named: &NamedAttempt,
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
    let repeats_an_answer =
        matches!(step, PaymentStep::Authorize | PaymentStep::Capture) && matches!(result, PaymentResult::Done { .. });
    if repeats_an_answer {
        tokio::time::sleep(WORKER_RECORDS_WITHIN).await;
    }
    Ok(repeats_an_answer && is_recorded()?)
}
