//! Actions of a provider that reports refunds by their ids, which the ledger accepts from cluster version 8 on.

use ledger::command::RecordRefunds;
use ledger::orders::Order;
use ledger::payments::{Claim, ClaimTry, PaymentStep, Purpose};
use ledger::payments::{RefundError, RefundStatus, ReportedRefund};
use ledger::*;

use super::money;
use crate::commands::own_refund;
use crate::{Action, Scenario, World};

pub const ACTIONS: &[(usize, Action)] = &[(3, answer_call), (4, report)];

fn status(world: &World) -> RefundStatus {
    use RefundStatus::{Failed, Pending, Succeeded, Unknown};
    world
        .rng
        .weighted(&[(1, Unknown), (2, Pending), (4, Succeeded), (3, Failed)])
}

fn failure(world: &World) -> Option<RefundError> {
    (!world.rng.one_in(3)).then(|| RefundError {
        reason: "refusé".repeat(world.rng.one_of(&[1, 20])),
        is_final: world.rng.one_in(2),
    })
}

/// The refund that a pending call has made, sometimes of less money.
fn answer_call(world: &mut dyn Scenario) -> Option<()> {
    let calls = world.shards.iter();
    let calls = calls.flat_map(|it| it.payments_due_of(50, |_, step, _| step == PaymentStep::Refund));
    let due = world.rng.pick(calls)?;
    let order = world.shard(due.order.home()).order(due.order)?.clone();
    let (status, amount) = (status(world), due.amount.0);
    let id = match status {
        RefundStatus::Unknown => String::new(),
        _ => format!("{}-{}", due.attempt, due.failures),
    };
    let refund = ReportedRefund {
        amount: Money(world.rng.weighted(&[(6, amount), (1, amount / 2), (1, 0)])),
        failure: failure(world),
        ..own_refund(&due, &id, status)
    };
    send(world, &order, vec![refund])
}

/// New states of known refunds, refunds in the dashboard, and refunds whose claims a restore has lost.
fn report(world: &mut dyn Scenario) -> Option<()> {
    let order = world.order_where(&Order::was_paid)?;
    let rows = (0..world.rng.one_of(&[0, 1, 1, 1, 2, 6])).map(|_| any_refund(world, &order));
    let rows = rows.collect();
    send(world, &order, rows)
}

pub(super) fn refund_in_dashboard(world: &mut dyn Scenario, order: &Order, amount: Money) -> Option<()> {
    let id = format!("{:x}", world.rng.next());
    let refund = ReportedRefund::new(id, amount, RefundStatus::Succeeded);
    send(world, order, vec![refund])
}

fn any_refund(world: &World, order: &Order) -> ReportedRefund {
    let (rng, home) = (&world.rng, world.shard(order.id.home()));
    let paid = home.money_of(order).paid.0;
    let amount = rng.one_of(&[0, 1, 7, 700, paid / 2, paid, world.amount()]);
    let mut refund = ReportedRefund {
        repetitions: u8::from(rng.one_in(8)),
        failure: failure(world),
        is_counted: rng.one_in(8),
        at: rng.one_in(2).then_some(Timestamp(world.now.0 / 2)),
        ..ReportedRefund::new(rng.below(20).to_string(), Money(amount), status(world))
    };
    let known = home.refunds_of(order.id);
    if let Some(known) = rng.pick(known.iter()).filter(|_| rng.one_in(2)) {
        (refund.id, refund.amount, refund.call) = (known.id.as_str().into(), known.amount, known.claim);
    } else if rng.one_in(3) {
        use Purpose::{Cancellation, Credit, Fee, Goodwill, Tickets, Unstated};
        refund.request = Some(rng.below(4) as u64);
        refund.call = Some(ClaimTry {
            attempt: rng.one_of(&[1, 64, 65]),
            failures: rng.one_of(&[0, 0, 1, u8::MAX]),
        });
        refund.claim = Some(Claim {
            purpose: rng.one_of(&[Unstated, Tickets, Tickets, Cancellation, Goodwill, Credit, Fee]),
            places: PlaceMask(rng.one_of(&[0, 1, 6, u64::MAX])),
            fee: Money(rng.one_of(&[0, 0, world.amount()])),
        });
    }
    refund
}

fn send(world: &mut dyn Scenario, order: &Order, refunds: Vec<ReportedRefund>) -> Option<()> {
    let home = world.shard(order.id.home());
    if home.version() < version::REFUND_FACTS {
        return None;
    }
    let report = RecordRefunds {
        order: order.id,
        payment: home.attempt(order.id, order.attempts)?.reference.clone(),
        refunds,
        is_complete: world.rng.one_in(4),
        may_void: world.rng.one_in(2),
        carried: money::carried(world, order),
    };
    world.attempt(order.id.home(), Command::RecordRefunds(Box::new(report)))
}
