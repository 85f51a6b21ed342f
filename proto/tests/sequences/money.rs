//! Actions of clerks who refund and pay out, and of banks that take money back.

use ledger::command::*;
use ledger::exchanges::CarriedLoss;
use ledger::office::OfficeWay;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::DisputeStatus;

use super::{Action, World, payments, tickets};

pub const ACTIONS: &[(usize, Action)] = &[
    (4, refund),
    (2, pay_out),
    (2, abandon_refund),
    (2, dispute),
    (3, carry_loss),
    (1, reissue),
];

/// Now and then the id of an earlier request.
fn request(world: &mut World) -> u64 {
    1 + world.rng.below(20) as u64
}

fn refund(world: &mut World) -> Option<()> {
    let (order, tickets) = tickets::tickets(world)?;
    let amount = world.one_of(&[0, 1, 1, 7, 700, u64::MAX]);
    let scope = match world.rng.below(5) {
        0 | 1 => RefundScope::Amount { amount },
        2 => RefundScope::Credit { amount },
        3 => RefundScope::WithdrawCredit { amount },
        _ => RefundScope::Tickets {
            tickets,
            fee: amount,
        },
    };
    let refund = OfficeRefund {
        order,
        clerk: world.buyer(),
        request: request(world),
        scope,
        pay_out: world.rng.one_in(2),
    };
    world.attempt(order.home(), Command::OfficeRefund(Box::new(refund)))
}

fn pay_out(world: &mut World) -> Option<()> {
    let order = payments::any_attempt(world)?.0.order;
    let home = world.ledger(order.home());
    let owed = home.money_of(home.order(order)?).owed;
    let payout = PayOut {
        order,
        clerk: world.buyer(),
        request: request(world),
        amount: owed + u64::from(world.rng.one_in(20)),
        way: world.one_of(&[None, Some(OfficeWay::Cash)]),
    };
    world.attempt(order.home(), Command::PayOut(Box::new(payout)))
}

fn abandon_refund(world: &mut World) -> Option<()> {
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

fn dispute(world: &mut World) -> Option<()> {
    use DisputeStatus::{Bounced, ChargedBack, Won};
    let phase = world.one_of(&[OrderPhase::Paid, OrderPhase::Refunding]);
    let order = world.order(phase)?;
    let id = world.one_of(&[0, 0, 0, 1, 2, 3, 4, 5, 6, 7, 8]).to_string();
    let known = world
        .ledgers()
        .into_iter()
        .find_map(|it| it.dispute(order.id, &id));
    let reports = known.map_or(0, |known| known.reports);
    let report = RecordDispute {
        order: order.id,
        attempt: order.attempts,
        opened_s: Some(order.opened_s.seconds()),
        id,
        earlier_reports: world.one_of(&[reports, reports, reports, 0]),
        status: world.one_of(&[ChargedBack, ChargedBack, Won, Won, Won, Bounced]),
        amount: world.one_of(&[0, 1, 700, u64::MAX]),
        reason: "refusé".repeat(world.one_of(&[1, 20])),
        carried: carried(world, &order),
    };
    world.attempt(order.id.home(), Command::RecordDispute(Box::new(report)))
}

/// Any statement about an order's exchanges: it only divides a loss.
fn carried(world: &mut World, order: &Order) -> Vec<CarriedMoney> {
    let state = |link: &ledger::exchanges::ExchangeLink| {
        let [owed, held, credited] = [(); 3].map(|()| world.one_of(&[0, 1, 700, u64::MAX]));
        let has_advance = world.rng.one_in(2);
        CarriedMoney {
            order: link.order,
            owed,
            held,
            credited,
            has_advance,
        }
    };
    order.later_exchanges().map(state).collect()
}

/// Mostly what the old order states, and otherwise any loss.
fn carry_loss(world: &mut World) -> Option<()> {
    let ledgers = world.ledgers();
    let orders = ledgers.iter().flat_map(|it| it.orders());
    let orders: Vec<Order> = orders
        .filter(|it| it.exchanged_from().is_some())
        .cloned()
        .collect();
    let order = orders.get(world.rng.below(orders.len().max(1)))?;
    let link = order.exchanged_from()?;
    let old = world.ledger(link.order.home()).order(link.order);
    let stated =
        old.and_then(|old| Some(old.later_exchanges().find(|it| it.order == order.id)?.loss));
    let [charged_back, failed, refunded, cancelled] =
        [(); 4].map(|()| world.one_of(&[0, 0, 0, 1, 300, 700, u64::MAX]));
    let any = CarriedLoss {
        charged_back,
        failed,
        refunded,
        cancelled,
        voids_tickets: world.rng.one_in(8),
    };
    let report = CarryLoss {
        order: order.id,
        earlier: link.loss,
        loss: stated.filter(|it| *it != link.loss).unwrap_or(any),
        reason: "refusé".repeat(world.one_of(&[1, 20])),
        carried: carried(world, order),
    };
    world.attempt(order.id.home(), Command::CarryLoss(Box::new(report)))
}

fn reissue(world: &mut World) -> Option<()> {
    let known = world.order(OrderPhase::Paid)?;
    let recipient = known.invoice()?.recipient() + world.one_of(&[0, 1, 1, 2]);
    let order = known.id;
    world.attempt(order.home(), Command::ReissueInvoices { order, recipient })
}
