//! Actions of buyers who pay, of the payment provider, and of the mail worker.

use ledger::mail::MailResult;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::{ActionUrl, PaymentDue, PaymentResult, PaymentStep};
use ledger::payments::{Attempt, AttemptKey, DEFAULT_ACCOUNT, PaymentRef};
use ledger::*;

use super::{refunds, tickets};
use crate::commands::{self, CASH};
use crate::{Action, Scenario, World};

pub const ACTIONS: &[(usize, Action)] = &[
    (3, |world| {
        let order = world.order(OrderPhase::Held)?;
        pay(world, order.id)
    }),
    (4, start_by_card),
    (8, answer_due),
    (2, report),
    (1, report_unclaimed),
    (2, pay_on_hosted_page),
    (3, act_at_bank),
    (1, refund_order),
    (2, return_in_dashboard),
    (1, report_single_refund),
    (2, settle_refunds),
    (1, |world| {
        let order = world.order(OrderPhase::Paid)?.id;
        world.attempt(order.home(), Command::SendTickets { order })
    }),
    (1, record_mails),
];

/// Pays a held order without any fault.
pub fn pay(world: &mut dyn Scenario, id: OrderId) -> Option<()> {
    start(world, id, "card")?;
    let is_cash = world.rng.one_in(4);
    for step in [PaymentStep::Authorize, PaymentStep::Capture] {
        world.relay_all();
        let is_wanted = |order, of, _| (order, of) == (id, step);
        if let Some(due) = world.shard(id.home()).payments_due_of(1, is_wanted).pop() {
            let reference = if is_cash {
                CASH.into()
            } else {
                reference(id, due.attempt)
            };
            answer(world, &due, PaymentResult::Done { reference });
        }
    }
    Some(())
}

pub fn start(world: &mut dyn Scenario, id: OrderId, method: &str) -> Option<()> {
    let order = world.shard(id.home()).order(id)?;
    let price = order.amount() + Money(u64::from(world.is_unusual(20)));
    let cards = [(1, None), (3, Some(1)), (1, Some(2))];
    let command = Command::StartPayment {
        order: id,
        buyer: world.mostly(order.buyer),
        method: method.to_owned(),
        instrument: world.rng.weighted(&cards).map(Instrument),
        price: (!world.rng.one_in(4)).then_some(price),
    };
    world.attempt(id.home(), command)
}

pub fn start_by_card(world: &mut dyn Scenario) -> Option<()> {
    let order = world.order(OrderPhase::Held)?;
    start(world, order.id, "card")
}

pub fn refund_order(world: &mut dyn Scenario) -> Option<()> {
    let order = world.order(OrderPhase::Paid)?.id;
    world.attempt(order.home(), Command::StartRefund { order })
}

fn reference(order: OrderId, attempt: u8) -> PaymentRef {
    format!("{:x}-{attempt}", order.0 as u32).into()
}

fn result(world: &World, order: OrderId, attempt: u8) -> PaymentResult {
    let reference = reference(order, attempt);
    match world.rng.below(10) {
        0..3 => PaymentResult::Refused {
            reason: "refusé".repeat(world.rng.one_of(&[1, 20])),
        },
        3 => PaymentResult::Unknown,
        4 => PaymentResult::Accepted { reference },
        5 | 6 => PaymentResult::BuyerMustAct {
            reference,
            action: ActionUrl("https://bank.example".to_owned()),
        },
        _ => PaymentResult::Done { reference },
    }
}

pub fn answer(world: &mut dyn Scenario, due: &PaymentDue, result: PaymentResult) -> Option<()> {
    world.attempt(due.order.home(), commands::answer(due, result))
}

fn answer_due(world: &mut dyn Scenario) -> Option<()> {
    let due = world.due_call()?;
    let result = result(world, due.order, due.attempt);
    answer(world, &due, result)
}

/// A payment attempt in any state, usually of the preferred order.
pub fn any_attempt(world: &World) -> Option<(AttemptKey, Attempt)> {
    let focus = world.focus.get().filter(|_| !world.rng.one_in(3));
    let shard = focus.map_or(world.any_shard(), OrderId::home);
    let all = world.shard(shard).attempts_after(None, 1_000).into_iter();
    let all = all.filter(|(key, _)| focus.is_none_or(|focus| key.order == focus));
    world.rng.pick(all).map(|(key, it)| (key, it.clone()))
}

/// A webhook about any step of any payment, whatever the ledger waits for.
fn report(world: &mut dyn Scenario) -> Option<()> {
    // Earlier versions end a paid order if a payment that was declined before succeeds late.
    if !world.has_version(version::NEWEST) {
        return None;
    }
    let (AttemptKey { order, attempt }, known) = any_attempt(world)?;
    use PaymentStep::{Authorize, Cancel, Capture, Refund};
    let (step, result) = (
        world.rng.one_of(&[Authorize, Capture, Cancel, Refund]),
        result(world, order, attempt),
    );
    let opened_s = known.opened_s.seconds();
    let command = if step == Refund && world.rng.one_in(2) {
        Command::RecordRefund {
            order,
            attempt,
            opened_s,
            failures: known.rare.refund().map_or(0, |refund| refund.failures),
            result,
        }
    } else {
        Command::RecordPayment {
            order,
            step,
            attempt,
            opened_s: world.rng.one_of(&[Some(opened_s), None]),
            result,
        }
    };
    world.attempt(order.home(), command)
}

/// Successes that no payment attempt accounts for, sometimes more than an order can record.
fn report_unclaimed(world: &mut dyn Scenario) -> Option<()> {
    let order = world.order(OrderPhase::Paid)?.id;
    (0..world.rng.one_of(&[1, 1, 6])).try_for_each(|_| {
        let reference = format!("other-{}", world.rng.below(8)).into();
        let command = Command::RecordPayment {
            order,
            step: PaymentStep::Capture,
            attempt: 1,
            opened_s: Some(1),
            result: PaymentResult::Done { reference },
        };
        world.attempt(order.home(), command)
    })
}

/// The payment has a provisional reference first. Successes then arrive in any order, also of other payments and
/// accounts.
fn pay_on_hosted_page(world: &mut dyn Scenario) -> Option<()> {
    let id = world.order(OrderPhase::Held)?.id;
    if !world.has_version(version::PAYMENT_ACCOUNTS) {
        return None;
    }
    let account = world.rng.one_of(&[DEFAULT_ACCOUNT, "b"]);
    start(world, id, &PaymentRef::new(account, "hosted"))?;
    world.relay_all();
    let is_wanted = |order, step, _| (order, step) == (id, PaymentStep::Authorize);
    let mut due = world.shard(id.home()).payments_due_of(1, is_wanted).pop()?;
    let opened = PaymentResult::BuyerMustAct {
        reference: PaymentRef::new(account, "~page"),
        action: ActionUrl("https://provider.example".to_owned()),
    };
    answer(world, &due, opened);
    let own = PaymentRef::new(account, &reference(id, due.attempt));
    let others = [PaymentRef::new(account, "second"), PaymentRef::new("c", "first")];
    for _ in 0..world.rng.below(4) {
        due.step = world.rng.one_of(&[PaymentStep::Authorize, PaymentStep::Capture]);
        let other = others.get(world.rng.below(8));
        let reference = other.unwrap_or(&own).clone();
        answer(world, &due, PaymentResult::Done { reference });
    }
    Some(())
}

/// One refund in the dashboard. Its report can be a repetition.
fn report_single_refund(world: &mut dyn Scenario) -> Option<()> {
    let order = world.order(OrderPhase::Paid)?;
    let home = world.shard(order.id.home());
    let paid = home.money_of(&order).paid;
    let command = Command::RecordReturned {
        order: order.id,
        attempt: order.attempts,
        opened_s: Some(order.opened_s.seconds()),
        total: Money(world.rng.one_of(&[0, 1, 7, 700, paid.0, u64::MAX])),
        failures: home.refund_failures(order.id),
        carried: Vec::new(),
        report: 1 + world.rng.below(4) as u64,
    };
    world.attempt(order.id.home(), command)
}

fn act_at_bank(world: &mut dyn Scenario) -> Option<()> {
    let waiting = world.order(OrderPhase::AwaitingBuyer)?;
    let (order, buyer) = (waiting.id, world.mostly(waiting.buyer));
    let command = if world.rng.one_in(2) {
        Command::AbandonPayment { order, buyer }
    } else {
        Command::ResumePayment {
            order,
            buyer,
            proof: "proof".to_owned(),
        }
    };
    world.attempt(order.home(), command)
}

/// Sometimes so often that an order has no payment number left for a further return or a move.
fn return_in_dashboard(world: &mut dyn Scenario) -> Option<()> {
    let order = world.order(OrderPhase::Paid)?;
    if world.rng.one_in(4) {
        (0..5).for_each(|_| _ = record_returned(world, &order, 1));
        world.focus.set(Some(order.id));
        return tickets::move_tickets(world);
    }
    let paid = world.shard(order.id.home()).money_of(&order).paid;
    let more = world.rng.one_of(&[0, 1, 1, 1, 7, 7, 700, paid.0 / 2, paid.0]);
    record_returned(world, &order, more)
}

fn record_returned(world: &mut dyn Scenario, order: &Order, more: u64) -> Option<()> {
    let home = world.shard(order.id.home());
    let money = home.money_of(home.order(order.id)?);
    if home.version() >= version::REFUND_FACTS {
        return refunds::refund_in_dashboard(world, order, Money(more));
    }
    let command = Command::RecordReturned {
        order: order.id,
        attempt: order.attempts,
        opened_s: Some(order.opened_s.seconds()),
        total: money.returned + Money(more),
        failures: world.shard(order.id.home()).refund_failures(order.id),
        carried: Vec::new(),
        report: 0,
    };
    world.attempt(order.id.home(), command)
}

fn settle_refunds(world: &mut dyn Scenario) -> Option<()> {
    let order = any_attempt(world)?.0.order;
    world.attempt(order.home(), Command::SettleRefunds { order })
}

fn record_mails(world: &mut dyn Scenario) -> Option<()> {
    let (shard, is_sent) = (world.any_shard(), !world.rng.one_in(3));
    let due = world.shard(shard).mails_due();
    let due = due.map(|(order, reason)| MailResult {
        order: order.id,
        reason,
        number: order.mail_number,
        is_sent,
    });
    let mut results: Vec<MailResult> = due.collect();
    results.sort_unstable_by_key(|result| result.order);
    let results = world.rng.some_of(results);
    world.attempt(shard, Command::RecordMails { results })
}
