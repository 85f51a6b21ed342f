//! The job that voids test orders once their house or their account has live keys, or their house has no provider any
//! more.
//!
//! The ledger records a refund of all test money that is left, as after a refund in the provider's dashboard. That
//! voids the tickets, frees their seats, withdraws credit, closes debts, follows exchanges, and writes reversing
//! postings and corrections. No provider is called. A chargeback is first recorded as won, so that its money is
//! refunded too. Money that a till has taken for such an order becomes a debt.
//!
//! A pass keeps no state. Whatever it leaves undone is found by the next one, also on another leader.

use std::collections::BTreeSet;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use catalogue::AccountMode;
use catalogue::backend::read_catalogue;
use futures::future::BoxFuture;
use ledger::command::{OfficeRefund, RefundScope};
use ledger::orders::Order;
use ledger::payments::{RecordRefunds, RefundStatus, ReportedRefund};
use ledger::{BuyerId, EventId, Ledger, Money, OrderId, version};
use payments::Checkout;
use people::HouseId;

use super::find::{Source, TestOrder, find, with_unpaid_credit};
use crate::checkout::credit::gather_granted;
use crate::orders::credit_balances::balance;
use crate::orders::origin::{ORIGINS_MAX, read_order};
use crate::outflows::{self, Outflow};
use crate::payment_notices::{record_refunds, reverse_test_chargebacks};

/// Stands in for a provider's id of the refund.
const REFUND_ID: &str = "test-mode-ended";
const PAUSE: Duration = Duration::from_millis(500);
/// The most pauses between two passes while the accounts stay the same. A repair of a shard can bring a test order
/// back.
const PAUSES_MAX: u32 = 120;

/// Runs a pass whenever the payment accounts have changed, and now and then, until it is dropped.
pub fn run_voiding(context: &Context) -> BoxFuture<'_, ()> {
    Box::pin(async move {
        // The node can use its accounts a moment after the log has recorded them.
        let accounts = || {
            let recorded = read_catalogue(&*context.backend, |it| it.payment_accounts().clone());
            (recorded, context.accounts.iter().count())
        };
        let mut pauses = 1;
        loop {
            let known = accounts();
            pauses = match void_after_going_live(context).await {
                Ok(()) => PAUSES_MAX,
                Err(problem) => {
                    tracing::info!(why = problem.detail(), "test orders cannot be voided yet");
                    (pauses * 2).min(PAUSES_MAX)
                }
            };
            for _ in 0..pauses {
                tokio::time::sleep(PAUSE).await;
                if accounts() != known {
                    pauses = 1;
                    break;
                }
            }
        }
    })
}

/// One pass.
///
/// # Errors
/// Some orders may be left, and the pass has to be repeated.
pub fn void_after_going_live(context: &Context) -> BoxFuture<'_, Result<(), Problem>> {
    Box::pin(async move {
        let mut live_accounts = context.accounts.iter().collect::<Vec<_>>();
        live_accounts.retain(|it| it.gateway.mode() == AccountMode::Live);
        let lacks_provider = (context.accounts.iter()).any(|it| it.gateway.checkout() == Checkout::Unavailable);
        let may_be_live = lacks_provider || !live_accounts.is_empty();
        if !may_be_live || context.backend.version() < version::TEST_PAYMENTS {
            return Ok(());
        }
        if read_catalogue(&*context.backend, |it| it.is_closed()) {
            return Err(Problem::new(Code::SHOP_CLOSED, "the shop is closed"));
        }
        let deadline = context.config.limits.deadline;
        let shards = Vec::from_iter(context.router()?.shards());
        for shard in shards {
            context.backend.catch_up(shard, deadline).await?;
        }
        let has_gone_live = |order: &TestOrder| {
            let house = context.any_event(order.event).map(|it| HouseId(it.organizer()));
            let mut names = live_accounts.iter().map(|it| &it.name);
            house.is_some_and(|it| context.mode_of_house(Some(it)) == AccountMode::Live || context.lacks_provider(it.0))
                || names.any(|name| order.account.as_ref() == Some(name))
        };
        let (mut failed, mut result) = (BTreeSet::new(), Ok(()));
        for order in find(context, has_gone_live).await? {
            // The sequence matters only among the orders of one buyer.
            if failed.contains(&order.buyer) {
                continue;
            }
            match Box::pin(void(context, &order)).await {
                Ok(()) => {
                    tracing::info!(order = %order.id, "a test order is void, because the shop is live")
                }
                Err(problem) => {
                    tracing::warn!(order = %order.id, why = problem.detail(), "a test order is not void yet");
                    failed.insert(order.buyer);
                    result = Err(problem);
                }
            }
        }
        let live = context.live();
        for (order, account, unpaid) in with_unpaid_credit(&live)? {
            let amount = unpaid.min(balance(&live, account)?);
            if amount.is_positive() && has_gone_live(&order) {
                let withdrawn = Box::pin(withdraw_credit(&live, order.id, amount)).await;
                result = result.and(withdrawn);
            }
        }
        result
    })
}

async fn void(context: &Context, order: &TestOrder) -> Result<(), Problem> {
    if order.source != Source::Credit {
        reverse_payment(context, order.event, order.id).await?;
    }
    // The tickets outlast the refund if they were paid with credit, or if no money is left to refund.
    if read_order(context, order.event, order.id, |_, it| it.is_paid()).await? != Some(true) {
        return Ok(());
    }
    let scope = RefundScope::Tickets {
        tickets: Vec::new(),
        fee: Money::ZERO,
    };
    refund(context, order.id, scope).await
}

/// Withdraws test credit that has returned to the balance after its money was reversed.
async fn withdraw_credit(live: &Context, order: OrderId, amount: Money) -> Result<(), Problem> {
    gather_granted(live, order).await?;
    refund(live, order, RefundScope::WithdrawCredit { amount }).await
}

async fn refund(context: &Context, order: OrderId, scope: RefundScope) -> Result<(), Problem> {
    let refund = OfficeRefund {
        order,
        clerk: BuyerId(0),
        request: (context.random_id() as u64).max(1),
        scope,
        pay_out: false,
        frozen: Money::ZERO,
    };
    let located = context.for_order(order).await?;
    let located = located.as_ref().unwrap_or(context);
    let cleared = outflows::check(located, order, Outflow::Refund(refund)).await?;
    let (home, deadline) = (order.home(), context.config.limits.deadline);
    let committed = located.backend.propose(home, cleared.into_command(), deadline);
    committed.await?.outcome.map(drop).map_err(rejections::problem)
}

/// Refunds the test payment behind an order, which can belong to an earlier order of its exchanges.
async fn reverse_payment(context: &Context, mut event: EventId, mut id: OrderId) -> Result<(), Problem> {
    for _ in 0..=ORIGINS_MAX {
        let is_charged_back = |ledger: &Ledger, it: &Order| !ledger.test_chargebacks(it).is_empty();
        if read_order(context, event, id, is_charged_back).await? == Some(true) {
            reverse_test_chargebacks(context, id).await?;
        }
        let read = |ledger: &Ledger, it: &Order| (it.was_paid(), it.exchanged_from(), reversal(ledger, it));
        match read_order(context, event, id, read).await? {
            Some((false, ..)) => {
                return Err(Problem::new(Code::NOT_READY, "it is still being paid"));
            }
            Some((_, _, Some(report))) => return record_refunds(context, report).await,
            Some((_, Some(origin), None)) => (event, id) = (origin.event, origin.order),
            Some((_, None, None)) | None => break,
        }
    }
    Ok(())
}

/// The report that completes the pending refunds of a test payment, and refunds the rest. `None` without such a
/// payment.
fn reversal(ledger: &Ledger, order: &Order) -> Option<RecordRefunds> {
    let payment = ledger
        .online_payment(order.id)
        .filter(|_| ledger.is_test_order(order))?;
    let known = ledger.refunds_of(order.id);
    let pending = known.iter().filter(|it| it.status == RefundStatus::Pending);
    let mut refunds = Vec::from_iter(pending.map(|it| ReportedRefund {
        repetitions: it.repetitions,
        ..ReportedRefund::new(it.id.as_str(), it.amount, RefundStatus::Succeeded)
    }));
    let rest = ledger.test_money(order);
    // An account that still has test keys can report a failed refund afterwards, so there can be several.
    let id = format!("{REFUND_ID}-{}", known.len() + 1);
    refunds.extend(
        rest.is_positive()
            .then(|| ReportedRefund::new(id, rest, RefundStatus::Succeeded)),
    );
    Some(RecordRefunds {
        order: order.id,
        payment: payment.clone(),
        refunds,
        is_complete: false,
        may_void: true,
        carried: Vec::new(),
    })
}
