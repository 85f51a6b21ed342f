//! Payouts, reversals and suspensions that a shard has lost.
//!
//! A payout is recorded again under its id. If its refund is lost too, that amount is refunded first, so a later refund
//! of the same tickets owes only the rest. An outflow that the ledger cannot take is listed as a debit, which suspends
//! the order.

use api_types::bank::{BankNoticeKind, BankParty};
use api_types::problem::Problem;
use ledger::command::{OfficeRefund, PayOut, RefundScope};
use ledger::journal::{PostingKind, Totals};
use ledger::office::OfficeWay;
use ledger::{Money, OrderId};

use super::traces::{Outflow, OutflowKind, Trace};
use super::{money, report};
use crate::bank_statements::booking::{Standing, standing};
use crate::bank_statements::posting::{self, Paid};
use crate::bank_statements::records::{Books, Entry, Record};
use crate::bank_statements::{debits, notices};

pub(super) async fn compare(books: &Books, order: OrderId, trace: Trace) -> Result<(), Problem> {
    for request in trace.cancelled {
        let paid = posting::paid(&books.context, order).await?;
        if paid.is_some_and(|it| it.has_payout(request)) {
            Box::pin(posting::cancel_payout(&books.context, order, request)).await?;
            report(
                books,
                order,
                "had lost the cancellation of a payout, which is recorded again",
            )
            .await?;
        }
    }
    let recorded = Box::pin(record(books, order, trace.outflows)).await;
    // Also after a failure, because a payout ends the suspensions.
    for entry in &trace.open_debits {
        posting::suspend(&books.context, order, entry).await?;
    }
    Box::pin(debits::follow_decisions(books, order)).await?;
    recorded
}

async fn record(books: &Books, order: OrderId, mut outflows: Vec<Outflow>) -> Result<(), Problem> {
    let context = &books.context;
    outflows.retain(|it| !books.has(it.settlement_id(books, order)));
    outflows.sort_by_key(|it| (it.at, it.source));
    let Some(paid) = posting::paid(context, order).await? else {
        let is_sold = context.read(order.home(), |ledger, _| {
            ledger.order(order).is_some_and(|it| !it.was_paid() && it.is_sold())
        })?;
        // The copy has ended in the middle of the booking, which the shard is completing.
        if is_sold && standing(context, order)?.0 == Standing::PaidByTransfer {
            return Err(posting::unfinished());
        }
        for outflow in &outflows {
            list_as_debit(books, order, outflow, Money(outflow.amount.amount)).await?;
        }
        return Ok(());
    };
    // A refund by hand of an order that was paid otherwise is a chargeback.
    let (reversals, payouts): (Vec<_>, Vec<_>) = outflows.iter().partition(|it| match it.kind {
        OutflowKind::Filed { .. } => false,
        OutflowKind::ByHand { beyond_debts, .. } => beyond_debts.is_positive() && !paid.is_transfer,
        OutflowKind::Reversal => true,
    });
    // The ledger refuses refunds during a chargeback, so the end of one comes before the payouts, and its beginning
    // after them.
    undo_chargebacks(books, order).await?;
    let (mut missing, mut unrecorded) = (missing_payouts(&paid, &payouts), Vec::new());
    // The part of a refund by hand that a surcharge has paid is no payout by transfer.
    context.read(order.home(), |ledger, _| {
        missing.retain(|(outflow, _)| match outflow.kind {
            OutflowKind::ByHand { refund, .. } => {
                let posted = ledger.postings_of_request(order, refund);
                posted.net(PostingKind::Refund) == 0
            }
            OutflowKind::Filed { .. } | OutflowKind::Reversal => true,
        })
    })?;
    for (outflow, amount) in missing {
        if !Box::pin(pay_out(books, order, outflow, amount)).await? {
            unrecorded.push((outflow, amount));
        }
    }
    for outflow in reversals {
        Box::pin(charge_back(books, order, &paid, outflow)).await?;
    }
    undo_chargebacks(books, order).await?;
    for (outflow, amount) in unrecorded {
        list_as_debit(books, order, outflow, amount).await?;
    }
    Ok(())
}

/// The payouts that an order lacks, with the missing minor units. A refund by hand can stand for payouts that clerks
/// had recorded under ids of their own, so these are compared by their sum.
fn missing_payouts<'a>(paid: &Paid, outflows: &[&'a Outflow]) -> Vec<(&'a Outflow, Money)> {
    let is_filed = |request: u64| {
        let kind = OutflowKind::Filed { request };
        outflows.iter().any(|it| it.kind == kind)
    };
    let by_hand = paid.payouts.iter().filter(|it| !is_filed(it.0));
    let (mut by_hand, mut missing) = (by_hand.map(|it| it.1).sum::<Money>(), Vec::new());
    for &outflow in outflows {
        let amount = Money(outflow.amount.amount);
        let recorded = match outflow.kind {
            OutflowKind::Filed { request } if paid.has_payout(request) => amount,
            OutflowKind::Filed { .. } => Money::ZERO,
            OutflowKind::ByHand { .. } | OutflowKind::Reversal => {
                let part = by_hand.min(amount);
                by_hand -= part;
                part
            }
        };
        if recorded < amount {
            missing.push((outflow, amount - recorded));
        }
    }
    missing
}

/// Records the payout of `amount`. Returns `false` if the ledger cannot take it. The order's debits no longer suspend
/// it afterwards.
async fn pay_out(books: &Books, order: OrderId, outflow: &Outflow, amount: Money) -> Result<bool, Problem> {
    let (live, clerk) = (&books.context, outflow.clerk);
    let rollbacks = live.backend.restores().len();
    let new_id = |what: &str| books.hash(&format!("{what} {} {rollbacks}", outflow.source));
    let (request, beyond_debts) = match outflow.kind {
        OutflowKind::Filed { request } => (request, Money::ZERO),
        OutflowKind::ByHand { beyond_debts, .. } => (new_id("payout"), beyond_debts),
        OutflowKind::Reversal => return Ok(false),
    };
    for debit in posting::debits_of(live, order).await? {
        posting::set_suspended(live, order, debit, false).await?;
    }
    let paid = posting::paid(live, order).await?;
    let Some(refunded) = paid.and_then(|it| amount.checked_sub(it.money.owed)) else {
        return Ok(false);
    };
    let context = posting::locate(live, order).await?;
    if refunded.is_positive() {
        let refund = OfficeRefund {
            order,
            clerk,
            request: new_id("refund"),
            scope: RefundScope::Amount { amount: refunded },
            pay_out: false,
            frozen: Money::ZERO,
        };
        // No part of it may go to a payment provider, which would return the money a second time.
        let postings = context.read(order.home(), |ledger, _| ledger.preview_refund(&refund))?;
        if !postings.is_ok_and(|it| Totals::of(&it).money().owed == refunded) {
            return Ok(false);
        }
        if refunded > beyond_debts {
            let kind = BankNoticeKind::RefundLost;
            let notice = notices::about(books, kind, order, outflow.source, None, outflow.amount.clone());
            notices::add(books, notice).await?;
        }
        let command = posting::recorded_refund(refund);
        if posting::propose(&context, order, command).await?.is_some() {
            return Ok(false);
        }
    }
    let command = posting::recorded_payout(PayOut {
        order,
        clerk,
        request,
        amount,
        way: Some(OfficeWay::Transfer),
    });
    if posting::propose(&context, order, command).await?.is_some() {
        return Ok(false);
    }
    let text = if refunded > beyond_debts {
        "which is recorded again; tickets that its refund had voided are valid"
    } else {
        "which is recorded again"
    };
    let text = format!("had lost its payout of {}, {text}", money(&outflow.amount));
    report(books, order, &text).await.map(|()| true)
}

/// Records a reversal. A known one is repeated too, because the orders of exchanges and the buyer's credit can be in
/// the lost shard.
async fn charge_back(books: &Books, order: OrderId, paid: &Paid, outflow: &Outflow) -> Result<(), Problem> {
    let (entry, amount) = (outflow.source, Money(outflow.amount.amount));
    let is_known = paid.reversals.contains(&entry);
    if is_known && books.claim(order)?.content.restored.contains(&entry) {
        return Ok(());
    }
    match posting::charge_back(&books.context, order, entry, amount, outflow.clerk).await {
        Ok(()) if !is_known => {
            let amount = money(&outflow.amount);
            let text = format!("had lost its reversal of {amount}, which is recorded again");
            report(books, order, &text).await
        }
        Err(problem) if !is_known && problem.code().is_final() => list_as_debit(books, order, outflow, amount).await,
        result => result,
    }
}

/// Ends the chargebacks whose money a later payment has brought back.
async fn undo_chargebacks(books: &Books, order: OrderId) -> Result<(), Problem> {
    let (context, claim) = (&books.context, books.claim(order)?.content);
    let borne = context.read(order.home(), |ledger, _| posting::charged_back(ledger, order))?;
    for (entry, _) in borne.into_iter().filter(|it| claim.restored.contains(&it.0)) {
        posting::undo_chargeback(context, order, entry, books.clerk(claim.clerk)).await?;
        let text = "had lost the payment that has undone a reversal, which is booked again";
        report(books, order, text).await?;
    }
    Ok(())
}

/// Lists `amount` of an outflow as a new debit of the order. Until a clerk has decided about it, nothing is paid out
/// for the order.
async fn list_as_debit(books: &Books, order: OrderId, outflow: &Outflow, amount: Money) -> Result<(), Problem> {
    let mut claim = books.claim(order)?;
    let content = Entry {
        is_marked: outflow.kind == OutflowKind::Reversal,
        ..Entry::relisted(outflow.at, amount, &outflow.amount.currency)
    };
    let id = outflow.settlement_id(books, order);
    let mut entry = Record::new(id, content, BankParty::default());
    entry.follow(order, &claim);
    claim.content.expect_debit();
    let text = format!(
        "has lost a payout or reversal of {}, which is listed for a clerk",
        money(&outflow.amount)
    );
    report(books, order, &text).await?;
    let records = vec![books.next(&mut entry), books.next(&mut claim)];
    books.save(None, records).await?;
    books.catch_up().await
}
