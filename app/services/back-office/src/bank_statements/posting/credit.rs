//! Store credit whose money a reversal has taken back.
//!
//! The ledger leaves credit alone after a chargeback, because a dispute can be won. A reversal is final, so the credit
//! is withdrawn as a clerk would do it. In the journal, the withdrawn amount is retained, and so balances the
//! chargeback.

use api_types::problem::Problem;
use base::Context;
use ledger::command::{OfficeRefund, RefundScope};
use ledger::journal::{PostingKind, Totals, unsigned};
use ledger::orders::Order;
use ledger::{BuyerId, Command, EventId, Ledger, Money, OrderId, Rejection};
use sale::checkout::credit::gather_granted;
use sale::orders::frozen_credit::frozen;
use sale::payment_notices::carry_losses;

use super::{locate, propose, recorded_refund, unfinished};

/// The credit of one order. Amounts are minor units.
struct Granted {
    order: OrderId,
    event: EventId,
    amount: Money,
    /// The order's income, and the credit that has paid for its void tickets. Negative if a bank has taken more than it
    /// had.
    cover: i128,
    /// What this reversal has withdrawn.
    withdrawn: Money,
    is_disputed: bool,
}

impl Granted {
    fn of(ledger: &Ledger, order: &Order, entry: u128) -> Self {
        let (amount, spent) = order
            .credit()
            .map_or((Money::ZERO, Money::ZERO), |it| (it.granted, it.spent));
        let spent = spent.saturating_sub(order.credit_of(order.valid_places(), 0));
        let posted = ledger.postings_of_request(order.id, withdrawal_id(entry));
        Self {
            order: order.id,
            event: order.event,
            amount,
            cover: Totals::of(ledger.postings(order).iter()).income() + spent.signed(),
            withdrawn: unsigned(-posted.net(PostingKind::CreditGranted)),
            is_disputed: ledger.is_disputed(order.id),
        }
    }
}

/// The id by which the ledger recognizes a repeated withdrawal. The next number is that of the debt which replaces it.
fn withdrawal_id(entry: u128) -> u64 {
    (entry as u64 >> 1).max(1)
}

/// The credit of an order, and of the orders to which exchanges have carried its money.
async fn granted_from(live: &Context, first: OrderId, entry: u128) -> Result<Vec<Granted>, Problem> {
    let (mut due, mut all) = (vec![first], Vec::new());
    while let Some(id) = due.pop() {
        let deadline = live.config.limits.deadline;
        live.backend.catch_up(id.home(), deadline).await?;
        let found = locate(live, id).await?.read(id.home(), |ledger, _| {
            let order = ledger.order(id)?;
            let later = Vec::from_iter(order.later_exchanges().map(|it| it.order));
            Some((Granted::of(ledger, order, entry), later))
        })?;
        if let Some((granted, later)) = found {
            all.push(granted);
            due.extend(later);
        }
    }
    Ok(all)
}

fn refund(order: OrderId, clerk: BuyerId, request: u64, scope: RefundScope, frozen: Money) -> Command {
    recorded_refund(OfficeRefund {
        order,
        clerk,
        request,
        scope,
        pay_out: false,
        frozen,
    })
}

/// Withdraws the credit that has no money any more, as far as the buyer has not spent it. Repeating it changes nothing.
pub(super) async fn withdraw(live: &Context, first: OrderId, entry: u128, clerk: BuyerId) -> Result<(), Problem> {
    let mut all = granted_from(live, first, entry).await?;
    // The ledger counts a withdrawal against the reversal only in an order that bears a part of it.
    all.sort_by_key(|it| !it.is_disputed);
    // A chargeback takes the money of valid tickets first, so any income that is left with unpaid credit belongs to no
    // ticket.
    let cover = unsigned(all.iter().map(|it| it.cover).sum());
    let mut unpaid = all.iter().map(|it| it.amount).sum::<Money>().saturating_sub(cover);
    for granted in all
        .iter()
        .filter(|it| it.amount.is_positive() && it.withdrawn.is_zero())
    {
        if unpaid.is_zero() {
            break;
        }
        let order = granted.order;
        // Only the shard has both the order and the balance.
        let context = locate(live, order).await?;
        context.leave_archive(granted.event).await?;
        gather_granted(&context, order).await?;
        let account = context.read(order.home(), |ledger, _| ledger.granted_to(ledger.order(order)?))?;
        let Some(account) = account else { continue };
        // Withdrawn credit becomes a debt if the money arrives again, so it must not be another order's frozen credit.
        let kept = Box::pin(frozen(live, account, Some((granted.event, order)))).await?;
        let balance = live.read(order.home(), |ledger, _| ledger.balances().of(account))?;
        let amount = unpaid.min(granted.amount).min(balance.saturating_sub(kept));
        if amount.is_zero() {
            continue;
        }
        let scope = RefundScope::WithdrawCredit { amount };
        match propose(live, order, refund(order, clerk, withdrawal_id(entry), scope, kept)).await? {
            None => unpaid -= amount,
            // The buyer or a concurrent request was faster.
            Some(Rejection::AmountTooHigh { .. } | Rejection::OrderExistsWithDifferentContent) => {
                return Err(unfinished());
            }
            Some(why) => {
                tracing::error!(%order, amount = amount.0, %why, "the ledger refuses to withdraw credit")
            }
        }
    }
    if unpaid.is_positive() {
        tracing::warn!(order = %first, amount = unpaid.0, "the buyer has used credit whose transfer was reversed");
    }
    // The withdrawn credit covers a part of the loss, which another order or spent credit may have borne so far.
    Box::pin(carry_losses(&locate(live, first).await?, first)).await
}

/// After the money of a reversal has arrived again, records the credit that it has withdrawn as a debt. Repeating it
/// changes nothing.
pub(super) async fn owe_withdrawn(live: &Context, first: OrderId, entry: u128, clerk: BuyerId) -> Result<(), Problem> {
    let all = granted_from(live, first, entry).await?;
    for granted in all.iter().filter(|it| it.withdrawn.is_positive()) {
        let (order, amount) = (granted.order, granted.withdrawn);
        let scope = RefundScope::Amount { amount };
        let command = refund(order, clerk, withdrawal_id(entry) + 1, scope, Money::ZERO);
        // Another debit of the order can prevent it. That must not keep the payment from being booked.
        if let Some(why) = propose(&locate(live, order).await?, order, command).await? {
            live.metrics.payments.count_alarm();
            tracing::error!(%order, amount = amount.0, %why, "withdrawn credit is paid again; refund this amount");
        }
    }
    Ok(())
}
