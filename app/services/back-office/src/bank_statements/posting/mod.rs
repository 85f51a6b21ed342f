//! The ledger's side of a debit: suspensions, chargebacks and payouts. The id of the entry names the first two.
//!
//! An order may be archived. A command then restores its event.

mod credit;

use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use catalogue::text;
use ledger::command::{OfficeRefund, PayOut, RecordDispute, RecordSuspension, RefundScope};
use ledger::journal::{OrderMoney, PostingKind, Totals, unsigned};
use ledger::office::OfficeWay;
use ledger::payments::{AttemptKey, DisputeStatus, SuspensionCause, TRANSFER_REVERSED};
use ledger::{BuyerId, Command, Ledger, Money, OrderId, Rejection, Timestamp};
use sale::orders::origin::{Loss, carried_money};
use sale::outflows::{Outflow, exempt};
use sale::payment_notices::carry_losses;

use super::records::{Entry, Record};

/// The money of a paid order.
pub struct Paid {
    pub is_transfer: bool,
    /// Of its own payment, in minor units.
    pub price: Money,
    currency: [u8; 3],
    pub money: OrderMoney,
    /// The entries that were posted as its reversals.
    pub reversals: Vec<u128>,
    /// Request id and amount of each payout by transfer that was not cancelled.
    pub payouts: Vec<(u64, Money)>,
}

impl Paid {
    pub fn has_currency(&self, currency: &str) -> bool {
        self.currency == currency.as_bytes()
    }

    /// Whether the payout by transfer with this id stands.
    pub fn has_payout(&self, request: u64) -> bool {
        self.payouts.iter().any(|it| it.0 == request)
    }
}

pub fn unfinished() -> Problem {
    Problem::new(Code::OUTCOME_UNKNOWN, "a debit is not finished; repeat the request")
}

/// A context that shows the order.
pub async fn locate(live: &Context, order: OrderId) -> Result<Context, Problem> {
    Ok(live.for_order(order).await?.unwrap_or_else(|| live.clone()))
}

/// `None` for an order that is not paid.
pub async fn paid(live: &Context, id: OrderId) -> Result<Option<Paid>, Problem> {
    locate(live, id).await?.read(id.home(), |ledger, _| {
        let order = ledger.order(id).filter(|it| it.was_paid())?;
        let attempt = order.attempts;
        let till = ledger.attempt(id, attempt)?.till();
        let (price, currency) = ledger.original_price(AttemptKey { order: id, attempt })?;
        let postings = ledger.postings(order);
        let payouts = postings.iter().filter(|it| {
            let way = it.credit.till().map(|till| till.way);
            let is_cancelled = postings
                .iter()
                .any(|other| other.is_reversal && (other.request, other.flow()) == (it.request, it.flow()));
            it.kind == PostingKind::Payout && way == Some(OfficeWay::Transfer) && !is_cancelled
        });
        let disputes = ledger.disputes_of(id).iter();
        Some(Paid {
            is_transfer: till.is_some_and(|it| it.way == OfficeWay::Transfer),
            price,
            currency,
            money: Totals::of(postings.iter()).money(),
            reversals: disputes.filter_map(|it| text::parse_id(it.id.as_str())).collect(),
            payouts: payouts.map(|it| (it.request, it.amount)).collect(),
        })
    })
}

/// Entry and amount of the reversals that an order still bears.
pub fn charged_back(ledger: &Ledger, order: OrderId) -> Vec<(u128, Money)> {
    let disputes = ledger.disputes_of(order).iter();
    let open = disputes.filter(|it| it.status == DisputeStatus::ChargedBack && it.reason.as_str() == TRANSFER_REVERSED);
    open.filter_map(|it| Some((text::parse_id(it.id.as_str())?, it.amount)))
        .collect()
}

/// Returns a rejection that a repetition would get too. Afterwards the local replica has the result.
pub async fn propose(context: &Context, order: OrderId, command: Command) -> Result<Option<Rejection>, Problem> {
    use Rejection::*;
    let (home, deadline) = (order.home(), context.config.limits.deadline);
    let outcome = context.backend.propose(home, command, deadline).await?.outcome;
    context.live().backend.catch_up(home, deadline).await?;
    match outcome.err() {
        Some(Overloaded | RefundsMax | EventSealed | OrderMayBeArchived | OrderInPayment | VersionOld) => {
            Err(unfinished())
        }
        rejection => Ok(rejection),
    }
}

fn refused(why: Rejection) -> Problem {
    Problem::new(Code::PAYMENT_DISPUTED, format!("the debit cannot be recorded: {why}"))
}

fn suspension(order: OrderId, entry: u128, is_open: bool, at: Timestamp, amount: Money) -> Command {
    Command::RecordSuspension(Box::new(RecordSuspension {
        order,
        id: text::id(entry),
        cause: SuspensionCause::BankDebit,
        is_open,
        amount,
        reason: String::new(),
        reported_at: at,
    }))
}

/// `None` for an order that is not paid. Else, whether the entry's suspension is open, with its time and amount, if it
/// has one.
type Known = Option<Option<(bool, (Timestamp, Money))>>;

fn known_suspension(context: &Context, order: OrderId, entry: u128) -> Result<Known, Problem> {
    context.read(order.home(), |ledger, _| {
        ledger.order(order).filter(|it| it.was_paid())?;
        let known = ledger.suspension(order, &text::id(entry));
        Some(known.map(|it| (it.is_open, (it.reported_at, it.amount))))
    })
}

async fn report(context: &Context, order: OrderId, command: Command) -> Result<(), Problem> {
    match propose(context, order, command).await? {
        // A concurrent request was faster.
        None | Some(Rejection::PaymentStale) => Ok(()),
        Some(why) => Err(refused(why)),
    }
}

/// Suspends a paid order. The report has the earliest time, so it has no effect after the end of the suspension.
pub async fn suspend(live: &Context, order: OrderId, entry: &Record<Entry>) -> Result<(), Problem> {
    let context = locate(live, order).await?;
    if known_suspension(&context, order, entry.id)? != Some(None) {
        return Ok(());
    }
    let first = suspension(order, entry.id, true, Timestamp(0), Money(entry.content.rest));
    report(&context, order, first).await
}

/// Ends a suspension, or resumes one.
pub async fn set_suspended(live: &Context, order: OrderId, entry: u128, is_open: bool) -> Result<(), Problem> {
    let context = locate(live, order).await?;
    let (at, amount) = match known_suspension(&context, order, entry)? {
        None => return Ok(()),
        Some(Some((was_open, _))) if was_open == is_open => return Ok(()),
        Some(Some((_, (at, amount)))) => (at.plus_ms(1), amount),
        Some(None) => (Timestamp(1), Money::ZERO),
    };
    report(&context, order, suspension(order, entry, is_open, at, amount)).await
}

/// The entries that have ever suspended an order.
pub async fn debits_of(live: &Context, order: OrderId) -> Result<Vec<u128>, Problem> {
    locate(live, order).await?.read(order.home(), |ledger, _| {
        let all = ledger.suspensions_of(order).iter();
        let debits = all.filter(|it| it.cause == SuspensionCause::BankDebit);
        debits.filter_map(|it| text::parse_id(it.id.as_str())).collect()
    })
}

/// Records a reversal, passes it on to the order's exchanges, and withdraws the credit that its money had become.
/// Unless a transfer has paid the order, it is posted to the till of `clerk`.
pub async fn charge_back(
    live: &Context,
    order: OrderId,
    entry: u128,
    amount: Money,
    clerk: BuyerId,
) -> Result<(), Problem> {
    let is_transfer = paid(live, order).await?.is_some_and(|it| it.is_transfer);
    let till = (!is_transfer).then_some(clerk);
    record_dispute(live, order, entry, DisputeStatus::ChargedBack, amount, till).await?;
    Box::pin(credit::withdraw(live, order, entry, clerk)).await
}

/// Records that the money of a reversal has arrived again.
pub async fn undo_chargeback(live: &Context, order: OrderId, entry: u128, clerk: BuyerId) -> Result<(), Problem> {
    record_dispute(live, order, entry, DisputeStatus::Won, Money::ZERO, None).await?;
    Box::pin(credit::owe_withdrawn(live, order, entry, clerk)).await
}

async fn record_dispute(
    live: &Context,
    order: OrderId,
    entry: u128,
    status: DisputeStatus,
    amount: Money,
    transfer_clerk: Option<BuyerId>,
) -> Result<(), Problem> {
    let (id, context) = (text::id(entry), locate(live, order).await?);
    // The number of the payment and of the earlier reports, and the till, unless the ledger has this state or the later
    // one.
    let due = |context: &Context| {
        context.read(order.home(), |ledger, _| {
            let known = ledger.dispute(order, &id);
            let is_recorded = known.is_some_and(|it| [status, DisputeStatus::Won].contains(&it.status));
            let attempt = ledger.order(order).map_or(0, |it| it.attempts);
            (!is_recorded).then_some((
                attempt,
                known.map_or(0, |it| it.reports),
                known.map_or(transfer_clerk, |it| it.transfer_clerk),
            ))
        })
    };
    if let Some((attempt, earlier_reports, transfer_clerk)) = due(&context)? {
        let report = RecordDispute {
            order,
            attempt,
            opened_s: None,
            id: id.clone(),
            status,
            amount,
            reason: TRANSFER_REVERSED.to_owned(),
            earlier_reports,
            carried: Box::pin(carried_money(&context, order, Loss::Dispute)).await?,
            transfer_clerk,
        };
        if let Some(why) = propose(&context, order, Command::RecordDispute(Box::new(report))).await?
            && due(&locate(live, order).await?)?.is_some()
        {
            return Err(refused(why));
        }
    }
    Box::pin(carry_losses(&locate(live, order).await?, order)).await
}

/// Reverses the payout of a transfer that was never sent. Repeating it changes nothing.
pub async fn cancel_payout(live: &Context, order: OrderId, request: u64) -> Result<(), Problem> {
    let command = Command::CancelPayout { order, request };
    let rejection = propose(&locate(live, order).await?, order, command).await?;
    rejection.map_or(Ok(()), |why| Err(rejections::problem(why)))
}

/// The command for a payout that the bank has already made.
pub fn recorded_payout(payout: PayOut) -> Command {
    let outflow = Outflow::Payout {
        payout,
        despite_dispute: true,
    };
    exempt(outflow).into_command()
}

/// The command for a refund that follows from the bank's records.
pub fn recorded_refund(refund: OfficeRefund) -> Command {
    exempt(Outflow::Refund(refund)).into_command()
}

/// Records a refund by hand in the clerk's till: the payout of `debts`, and a refund of `amount` beyond them. If that
/// is all the money of the valid tickets, they become void. Returns the ledger's refusal, if the order has changed
/// since the decision.
pub async fn pay_out(
    live: &Context,
    order: OrderId,
    debts: Money,
    amount: Money,
    clerk: BuyerId,
    request: u64,
) -> Result<Option<Problem>, Problem> {
    let payout = recorded_payout(PayOut {
        order,
        clerk,
        request,
        amount: debts,
        way: Some(OfficeWay::Transfer),
    });
    let refund = |number: u64, scope| OfficeRefund {
        order,
        clerk,
        request: request + number,
        scope,
        pay_out: true,
        frozen: Money::ZERO,
    };
    let (tickets, fee) = (Vec::new(), Money::ZERO);
    let of_tickets = refund(1, RefundScope::Tickets { tickets, fee });
    let voiding = locate(live, order).await?.read(order.home(), |ledger, _| {
        let postings = if ledger.order(order)?.is_paid() {
            Totals::of(&ledger.preview_refund(&of_tickets).ok()?)
        } else {
            // A repetition finds what the first call has posted.
            ledger.postings_of_request(order, of_tickets.request)
        };
        let value = unsigned(postings.net(PostingKind::Refund));
        Some(value).filter(|it| it.is_positive() && *it <= amount)
    })?;
    let amount = amount - voiding.unwrap_or_default();
    let rest = refund(1 + u64::from(voiding.is_some()), RefundScope::Amount { amount });
    let commands = [
        (debts, payout),
        (voiding.unwrap_or_default(), recorded_refund(of_tickets)),
        (amount, recorded_refund(rest)),
    ];
    for (amount, command) in commands {
        if amount.is_positive()
            && let Some(why) = propose(&locate(live, order).await?, order, command).await?
        {
            return Ok(Some(rejections::problem(why).coded(Code::PRICE_CHANGED)));
        }
    }
    Ok(None)
}
