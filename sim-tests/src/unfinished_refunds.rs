//! The commands with which organizers end refunds after the faults, so that a run does not have to wait for them.

use ledger::command::PayOut;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::{RecordSuspension, Suspension, SuspensionCause};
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
