//! Actions of buyers who pay, of the payment provider, and of the mail worker.

use ledger::mail::MailResult;
use ledger::outcome::OrderPhase;
use ledger::payment::{ActionUrl, PaymentDue, PaymentResult, PaymentStep};
use ledger::payments::{Attempt, AttemptKey};
use ledger::*;

use super::{Action, World, events};

pub const ACTIONS: &[(usize, Action)] = &[
    (3, |world| {
        let order = world.order(OrderPhase::Held)?;
        pay(world, order.id)
    }),
    (4, |world| {
        let order = world.order(OrderPhase::Held)?;
        start(world, order.id)
    }),
    (8, answer_due),
    (2, report),
    (1, report_unclaimed),
    (3, act_at_bank),
    (1, |world| {
        let order = world.order(OrderPhase::Paid)?.id;
        world.attempt(order.home(), Command::StartRefund { order })
    }),
    (2, return_in_dashboard),
    (2, settle_refunds),
    (1, |world| {
        let order = world.order(OrderPhase::Paid)?.id;
        world.attempt(order.home(), Command::SendTickets { order })
    }),
    (1, record_mails),
];

/// Pays a held order without any fault.
pub fn pay(world: &mut World, id: OrderId) -> Option<()> {
    start(world, id)?;
    let is_cash = world.rng.one_in(4);
    for step in [PaymentStep::Authorize, PaymentStep::Capture] {
        events::deliver_all(world);
        let is_wanted = |order, of, _| (order, of) == (id, step);
        if let Some(due) = world.ledger(id.home()).payments_due_of(1, is_wanted).pop() {
            let reference = match is_cash {
                true => "office:cash:1".to_owned(),
                false => reference(id, due.attempt),
            };
            answer(world, &due, PaymentResult::Done { reference });
        }
    }
    Some(())
}

fn start(world: &mut World, id: OrderId) -> Option<()> {
    let order = world.ledger(id.home()).order(id)?.clone();
    let command = Command::StartPayment {
        order: id,
        buyer: world.mostly(order.buyer),
        method: "pm".to_owned(),
        instrument: world.one_of(&[None, Some(Instrument(1)), Some(Instrument(2))]),
        price: Some(order.amount() + u64::from(world.rng.one_in(20))),
    };
    world.attempt(id.home(), command)
}

fn reference(order: OrderId, attempt: u8) -> String {
    format!("{:x}-{attempt}", order.0 as u32)
}

fn result(world: &mut World, order: OrderId, attempt: u8) -> PaymentResult {
    let reference = reference(order, attempt);
    match world.rng.below(10) {
        0..3 => PaymentResult::Refused {
            reason: "refusé".repeat(world.one_of(&[1, 20])),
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

pub fn answer(world: &mut World, due: &PaymentDue, result: PaymentResult) -> Option<()> {
    let (order, attempt, opened_s) = (due.order, due.attempt, due.opened_s);
    let command = match due.step {
        PaymentStep::Refund => Command::RecordRefund {
            order,
            attempt,
            opened_s,
            failures: due.failures,
            result,
        },
        step => Command::RecordPayment {
            order,
            step,
            attempt,
            opened_s: Some(opened_s),
            result,
        },
    };
    world.attempt(order.home(), command)
}

fn answer_due(world: &mut World) -> Option<()> {
    let shard = world.shard();
    let all = world.ledger(shard).payments_due(50);
    let due = world.rng.pick(all)?;
    let result = result(world, due.order, due.attempt);
    answer(world, &due, result)
}

/// A payment attempt in any state, usually of the preferred order.
pub fn any_attempt(world: &mut World) -> Option<(AttemptKey, Attempt)> {
    let focus = world.focus.filter(|_| !world.rng.one_in(3));
    let shard = focus.map_or(world.shard(), OrderId::home);
    let all = world.ledger(shard).attempts_after(None, 1_000).into_iter();
    let all = all.filter(|(key, _)| focus.is_none_or(|focus| key.order == focus));
    let all = all.map(|(key, attempt)| (key, attempt.clone())).collect();
    world.rng.pick(all)
}

/// A webhook about any step of any payment, whatever the ledger waits for.
fn report(world: &mut World) -> Option<()> {
    // Earlier versions end a paid order if a payment that was declined before succeeds late.
    if !world.has_version(version::NEWEST) {
        return None;
    }
    let (AttemptKey { order, attempt }, known) = any_attempt(world)?;
    use PaymentStep::{Authorize, Cancel, Capture, Refund};
    let (step, result) = (
        world.one_of(&[Authorize, Capture, Cancel, Refund]),
        result(world, order, attempt),
    );
    let opened_s = known.opened_s.seconds();
    let command = match step == Refund && world.rng.one_in(2) {
        true => Command::RecordRefund {
            order,
            attempt,
            opened_s,
            failures: known.rare.refund().map_or(0, |refund| refund.failures),
            result,
        },
        false => Command::RecordPayment {
            order,
            step,
            attempt,
            opened_s: world.one_of(&[Some(opened_s), None]),
            result,
        },
    };
    world.attempt(order.home(), command)
}

/// A success that no payment attempt accounts for.
fn report_unclaimed(world: &mut World) -> Option<()> {
    let order = world.order(OrderPhase::Paid)?.id;
    let reference = format!("other-{}", world.rng.below(8));
    let command = Command::RecordPayment {
        order,
        step: PaymentStep::Capture,
        attempt: 1,
        opened_s: Some(1),
        result: PaymentResult::Done { reference },
    };
    world.attempt(order.home(), command)
}

fn act_at_bank(world: &mut World) -> Option<()> {
    let waiting = world.order(OrderPhase::AwaitingBuyer)?;
    let (order, buyer) = (waiting.id, world.mostly(waiting.buyer));
    let command = match world.rng.one_in(2) {
        true => Command::AbandonPayment { order, buyer },
        false => Command::ResumePayment {
            order,
            buyer,
            proof: "proof".to_owned(),
        },
    };
    world.attempt(order.home(), command)
}

fn return_in_dashboard(world: &mut World) -> Option<()> {
    let order = world.order(OrderPhase::Paid)?;
    let money = world.ledger(order.id.home()).money_of(&order);
    let more = world.one_of(&[0, 1, 1, 1, 7, 7, 700, money.paid / 2, money.paid]);
    let command = Command::RecordReturned {
        order: order.id,
        attempt: order.attempts,
        opened_s: Some(order.opened_s.seconds()),
        total: money.returned + more,
        failures: world.ledger(order.id.home()).refund_failures(order.id),
        carried: Vec::new(),
    };
    world.attempt(order.id.home(), command)
}

fn settle_refunds(world: &mut World) -> Option<()> {
    let order = any_attempt(world)?.0.order;
    world.attempt(order.home(), Command::SettleRefunds { order })
}

fn record_mails(world: &mut World) -> Option<()> {
    let (shard, is_sent) = (world.shard(), !world.rng.one_in(3));
    let due = world.ledger(shard).mails_due();
    let due = due.map(|(order, reason)| MailResult {
        order: order.id,
        reason,
        number: order.mail_number,
        is_sent,
    });
    let mut results: Vec<MailResult> = due.collect();
    results.sort_unstable_by_key(|result| result.order);
    let results = world.some_of(results);
    world.attempt(shard, Command::RecordMails { results })
}
