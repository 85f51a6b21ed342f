//! Actions of clerks who refund and pay out, and of banks that take money back.

use ledger::command::*;
use ledger::exchanges::CarriedLoss;
use ledger::office::OfficeWay;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::{DisputeStatus, Doubt, SuspensionCause};
use ledger::{Money, OrderId, PlaceMask, Timestamp};

use super::{payments, tickets};
use crate::{Action, Scenario, World};

pub const ACTIONS: &[(usize, Action)] = &[
    (4, refund),
    (2, |world| {
        let order = payments::any_attempt(world)?.0.order;
        pay_out(world, order)
    }),
    (2, cancel_payout),
    (2, abandon_refund),
    (2, dispute),
    (2, suspend),
    (1, record_refund_call),
    (3, carry_loss),
    (1, |world| {
        let order = world.order_where(&|it| it.credit().is_some())?.id;
        let amount = world.rng.one_of(&[0, 0, 1, 300, u64::MAX]);
        world.attempt(
            order.home(),
            Command::ClaimCredit {
                order,
                amount: Money(amount),
            },
        )
    }),
    (1, reissue),
    (1, lower_price),
    (2, decide),
    (1, refund_exchange),
];

/// The id of a clerk's request. Unusual ones are often those of earlier requests.
fn request(world: &World) -> u64 {
    if world.mix.has_unusual_values {
        1 + world.rng.below(20) as u64
    } else {
        world.rng.next() | 1
    }
}

pub fn refund(world: &mut dyn Scenario) -> Option<()> {
    let (order, tickets) = match world.some_tickets() {
        Some((first, tickets)) => (first.order, tickets),
        None => (world.order_where(&Order::was_paid)?.id, Vec::new()),
    };
    let amount = world.amount();
    let scope = match world.rng.below(6) {
        0 | 1 => RefundScope::Amount { amount: Money(amount) },
        2 => RefundScope::Credit { amount: Money(amount) },
        3 => RefundScope::WithdrawCredit { amount: Money(amount) },
        _ => RefundScope::Tickets {
            tickets,
            fee: Money(world.rng.one_of(&[0, amount])),
        },
    };
    let refund = OfficeRefund {
        order,
        clerk: world.buyer(),
        request: request(world),
        scope,
        pay_out: world.rng.one_in(2),
        frozen: Money(world.rng.one_of(&[0, 0, 0, 0, 300, u64::MAX])),
    };
    world.attempt(order.home(), Command::OfficeRefund(Box::new(refund)))
}

/// Pays what the order owes, even if that is nothing.
pub fn pay_out(world: &mut dyn Scenario, order: OrderId) -> Option<()> {
    let home = world.shard(order.home());
    let owed = home.money_of(home.order(order)?).owed;
    let payout = PayOut {
        order,
        clerk: world.buyer(),
        request: request(world),
        amount: owed + Money(u64::from(world.is_unusual(20))),
        way: world.is_unusual(2).then_some(OfficeWay::Cash),
    };
    world.attempt(order.home(), Command::PayOut(Box::new(payout)))
}

/// Pays an order's debts by transfer and cancels that payout, or sends the id of another request.
fn cancel_payout(world: &mut dyn Scenario) -> Option<()> {
    let shard = payments::any_attempt(world)?.0.order.home();
    let home = world.shard(shard);
    let mut orders = home.orders();
    orders.sort_by_key(|it| home.debts_of(it).iter().all(|debt| debt.way.is_none()));
    let (order, amount) = orders.first().map(|it| (it.id, home.money_of(it).owed))?;
    let request = request(world);
    if amount.is_positive() {
        let payout = PayOut {
            order,
            clerk: world.buyer(),
            request,
            amount,
            way: Some(OfficeWay::Transfer),
        };
        world.attempt(order.home(), Command::PayOut(Box::new(payout)));
    }
    world.attempt(order.home(), Command::CancelPayout { order, request })
}

fn abandon_refund(world: &mut dyn Scenario) -> Option<()> {
    let (key, known) = payments::any_attempt(world)?;
    let command = Command::AbandonRefund {
        order: key.order,
        attempt: key.attempt,
        opened_s: known.opened_s.seconds(),
        failures: known.rare.refund().map_or(0, |refund| refund.failures),
        reason: "too old".to_owned(),
    };
    world.attempt(key.order.home(), command)
}

fn dispute(world: &mut dyn Scenario) -> Option<()> {
    use DisputeStatus::{Bounced, ChargedBack, Won};
    let phase = world.rng.one_of(&[OrderPhase::Paid, OrderPhase::Refunding]);
    let order = world.order(phase)?;
    let id = world.rng.one_of(&[0, 0, 0, 1, 2, 3, 4, 5, 6, 7, 8]).to_string();
    let known = world.shard(order.id.home()).dispute(order.id, &id);
    let reports = known.map_or(0, |known| known.reports);
    let report = RecordDispute {
        order: order.id,
        attempt: order.attempts,
        opened_s: Some(order.opened_s.seconds()),
        id,
        earlier_reports: world.rng.one_of(&[reports, reports, reports, 0]),
        status: world.rng.one_of(&[ChargedBack, ChargedBack, Won, Won, Won, Bounced]),
        amount: Money(world.rng.one_of(&[0, 1, 700, u64::MAX])),
        reason: "refusé".repeat(world.rng.one_of(&[1, 20])),
        carried: carried(world, &order),
        transfer_clerk: world.rng.one_in(6).then(|| world.buyer()),
    };
    world.attempt(order.id.home(), Command::RecordDispute(Box::new(report)))
}

/// Mostly ends an open suspension, so that few orders are suspended at a time.
fn suspend(world: &mut dyn Scenario) -> Option<()> {
    use SuspensionCause::{BankDebit, CaptureFailed, RefundFailed};
    let is_suspended = |it: &&Order| world.shard(it.id.home()).is_suspended(it.id);
    let suspended = world.orders().find(is_suspended).map(|it| it.id);
    let order = match suspended {
        Some(order) => order,
        None => world.order_where(&Order::was_paid)?.id,
    };
    let id = world.rng.one_of(&[0, 0, 0, 1]).to_string();
    let known = world.shard(order.home()).suspension(order, &id);
    let latest = known.map_or(0, |known| known.reported_at.0);
    let report = RecordSuspension {
        order,
        id,
        cause: world.rng.one_of(&[CaptureFailed, RefundFailed, BankDebit]),
        is_open: suspended.is_none() != world.rng.one_in(5),
        amount: Money(world.amount()),
        reason: "refusé".repeat(world.rng.one_of(&[1, 20])),
        reported_at: Timestamp(latest + world.rng.one_of(&[0, 1, 1, 1])),
    };
    world.attempt(order.home(), Command::RecordSuspension(Box::new(report)))
}

fn record_refund_call(world: &mut dyn Scenario) -> Option<()> {
    let (key, known) = payments::any_attempt(world)?;
    let call = RefundCall {
        id: world.rng.below(4).to_string(),
        attempt: key.attempt,
        failures: known.rare.refund().map_or(0, |refund| refund.failures),
        paid: world.rng.one_of(&[None, Some(Money::ZERO), Some(Money(7))]),
    };
    let order = key.order;
    world.attempt(order.home(), Command::RecordRefundCall { order, call })
}

/// Any statement about an order's exchanges: it only divides a loss.
pub(super) fn carried(world: &World, order: &Order) -> Vec<CarriedMoney> {
    let state = |link: &ledger::exchanges::ExchangeLink| {
        let [owed, held, credited] = [(); 3].map(|()| world.rng.one_of(&[0, 1, 700, u64::MAX]));
        let has_advance = world.rng.one_in(2);
        CarriedMoney {
            order: link.order,
            owed: Money(owed),
            held: Money(held),
            credited: Money(credited),
            withdrawn: Money(credited / 2),
            has_advance,
        }
    };
    order.later_exchanges().map(state).collect()
}

/// Mostly what the old order states, and otherwise any loss.
fn carry_loss(world: &mut dyn Scenario) -> Option<()> {
    let is_exchanged = |order: &&Order| order.exchanged_from().is_some();
    if !world.orders().any(|order| is_exchanged(&order)) {
        tickets::exchange(world);
    }
    let orders = world.orders().filter(is_exchanged);
    let order = &world.rng.pick(orders)?.clone();
    let link = order.exchanged_from()?;
    let old = world.shard(link.order.home()).order(link.order);
    let stated = old.and_then(|old| Some(old.later_exchanges().find(|it| it.order == order.id)?.loss));
    let amounts = world.rng.one_of(&[&[0, 0, 1][..], &[0, 0, 0, 1, 300, 700, u64::MAX]]);
    let [charged_back, failed, refunded, cancelled] = [(); 4].map(|()| world.rng.one_of(amounts));
    let any = CarriedLoss {
        charged_back: Money(charged_back),
        failed: Money(failed),
        refunded: Money(refunded),
        cancelled: Money(cancelled),
        voids_tickets: world.rng.one_in(8),
    };
    let report = CarryLoss {
        order: order.id,
        earlier: link.loss,
        loss: stated.filter(|it| *it != link.loss).unwrap_or(any),
        reason: "refusé".repeat(world.rng.one_of(&[1, 20])),
        carried: carried(world, order),
    };
    world.attempt(order.id.home(), Command::CarryLoss(Box::new(report)))
}

fn lower_price(world: &mut dyn Scenario) -> Option<()> {
    if !world.has_version(ledger::version::REFUND_FACTS) {
        return None;
    }
    let held = world.order(OrderPhase::Held)?;
    let (order, price) = (held.id, held.amount());
    let from = price + Money(u64::from(world.is_unusual(10)));
    let to = Money(
        world
            .rng
            .one_of(&[0, 1, price.0 / 3, price.0.saturating_sub(1), price.0]),
    );
    world.attempt(order.home(), Command::LowerPrice { order, from, to })
}

fn refund_exchange(world: &mut dyn Scenario) -> Option<()> {
    if !world.has_version(ledger::version::REFUND_FACTS) {
        return None;
    }
    let old = world.order_where(&|it| it.later_exchanges().next().is_some())?;
    let command = Command::RefundExchange {
        order: old.id,
        new: world.rng.pick(old.later_exchanges())?.order,
        amount: Money(world.rng.one_of(&[0, 1, 300, u64::MAX])),
        request: request(world),
    };
    world.attempt(old.id.home(), command)
}

/// Asks about an order as after a restore, or answers.
fn decide(world: &mut dyn Scenario) -> Option<()> {
    if !world.has_version(ledger::version::REFUND_FACTS) {
        return None;
    }
    let known = world.order_where(&Order::was_paid)?;
    let (order, valid) = (known.id, known.valid_places());
    let doubt = world.rng.one_of(&Doubt::ALL);
    if !world.is_unusual(10) {
        let report = doubt.report(order, Money(1), Timestamp(world.rng.one_of(&[0, 1, 2])));
        world.attempt(order.home(), Command::RecordSuspension(Box::new(report)));
    }
    let first = PlaceMask(valid.0 & valid.0.wrapping_neg());
    let command = match doubt {
        Doubt::Refund => Command::DecideRefund {
            order,
            places: world.rng.one_of(&[PlaceMask::NONE, first, valid, PlaceMask::ALL]),
        },
        Doubt::Debt => Command::DecideDebt {
            order,
            is_paid: world.rng.one_in(2),
        },
    };
    world.attempt(order.home(), command)
}

fn reissue(world: &mut dyn Scenario) -> Option<()> {
    let known = world.order(OrderPhase::Paid)?;
    let recipient = known.invoice()?.recipient() + world.rng.one_of(&[0, 1, 1, 2]);
    let order = known.id;
    world.attempt(order.home(), Command::ReissueInvoices { order, recipient })
}
