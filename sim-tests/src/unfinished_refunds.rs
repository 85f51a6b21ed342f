//! The commands with which organizers end refunds after the faults, so that a run does not have to wait for them.

use ledger::command::PayOut;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::{
    AttemptKey, ClaimTry, PaymentDue, PaymentKind, PaymentStep, RecordRefunds, RecordSuspension, RefundError,
    RefundStatus, ReportedRefund, Suspension, SuspensionCause,
};
use ledger::{BuyerId, Command, Ledger, Money, OrderId};

const CLERK: BuyerId = BuyerId(1);

/// Requests for refunds that pause, and payouts for orders that stay `refunding` until a clerk has paid. Before that, a
/// clerk releases the orders for which a debit on a bank statement still needs a decision.
pub fn commands(ledger: &Ledger) -> Vec<Command> {
    let events = ledger.events();
    let paused = events.flat_map(|event| ledger.paused_refunds(event.plan.event));
    let paused = paused.filter_map(|(key, _)| ledger.order(key.order));
    let orders = ledger.orders().into_iter();
    let refunding = orders.filter(|order| order.phase() == OrderPhase::Refunding);
    let payouts = refunding.filter_map(|order| pay_out(ledger, order));
    let debits = ledger
        .open_suspensions()
        .filter(|(_, it)| it.cause == SuspensionCause::BankDebit);
    let releases = debits.map(|(order, suspension)| release(order, suspension));
    releases.chain(paused.map(refund_again)).chain(payouts).collect()
}

/// What the payment worker records after a day for the claims that wait behind a crossed call: they become debts. The
/// wait lasts that long if the call never reached Adyen, or if its webhook does not name it (ADR 0152).
pub fn after_a_day(ledger: &Ledger) -> Vec<Command> {
    let waits = |order, step, attempt| {
        let is_claim = step == PaymentStep::Refund && PaymentKind::of(attempt) != PaymentKind::Unclaimed;
        is_claim && ledger.crossed_call(order).is_some()
    };
    let waiting = ledger.payments_due_of(usize::MAX, waits);
    waiting.iter().map(|due| give_up(ledger, due)).collect()
}

fn give_up(ledger: &Ledger, due: &PaymentDue) -> Command {
    let (order, attempt, failures) = (due.order, due.attempt, due.failures);
    let sent = ledger.refund_of_claim(AttemptKey { order, attempt });
    let refund = ReportedRefund {
        call: Some(ClaimTry { attempt, failures }),
        request: Some(due.request),
        failure: Some(RefundError {
            reason: "no result for days".to_owned(),
            is_final: true,
        }),
        ..ReportedRefund::new("", sent.map_or(Money::ZERO, |_| due.amount), RefundStatus::Unknown)
    };
    Command::RecordRefunds(Box::new(RecordRefunds {
        order,
        payment: due.reference.clone(),
        refunds: vec![refund],
        is_complete: false,
        may_void: false,
        carried: Vec::new(),
    }))
}

fn release(order: OrderId, suspension: &Suspension) -> Command {
    Command::RecordSuspension(Box::new(RecordSuspension {
        order,
        id: suspension.id.as_str().to_owned(),
        cause: suspension.cause,
        is_open: false,
        amount: suspension.amount,
        reason: String::new(),
        reported_at: suspension.reported_at,
    }))
}

fn refund_again(order: &Order) -> Command {
    let of_leg = |leg: usize| {
        let tickets = order.leg_tickets(leg);
        let returned = order.returned_seats(leg).ordinals();
        returned.filter_map(move |ordinal| tickets.get(usize::from(ordinal)).copied())
    };
    match order.phase() {
        OrderPhase::Paid => Command::RefundTickets {
            order: order.id,
            tickets: (0..order.legs.len()).flat_map(of_leg).collect(),
        },
        _ => Command::StartRefund { order: order.id },
    }
}

fn pay_out(ledger: &Ledger, order: &Order) -> Option<Command> {
    let payout = PayOut {
        order: order.id,
        clerk: CLERK,
        request: ledger.applied(),
        amount: ledger.debts_of(order).iter().map(|debt| debt.amount).sum(),
        way: None,
    };
    (payout.amount > Money::ZERO).then(|| Command::PayOut(Box::new(payout)))
}
