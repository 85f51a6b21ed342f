//! Goal: the same refunds, reported in any order and with repetitions, give the same books, and these are the
//! provider's.
//!
//! Method: a seed builds an order with claims in random states, and refunds of Usher and in the dashboard, of which
//! some fail. Copies of the ledger get a report about every state of every refund, each copy in another order. No
//! report may void tickets, because that cannot be undone.

use ledger::journal::{Account, Totals};
use ledger::payments::{RefundError, RefundStatus, ReportedRefund};
use ledger::*;
use test_ledger::commands::own_refund;
use test_ledger::names::order;
use test_ledger::{Rng, World};

use crate::script::Story;

const SEEDS: u64 = 400;
const ORDERS_PER_SEED: usize = 5;
const PRICE: u64 = 250;

const PURCHASE: [&str; 3] = [
    "section 1 seated 1 10 50",
    "event hold 60s returns-for-credit 0",
    "buy o1 ann s0:0,1,2,3,4",
];
/// Each is taken by half of the seeds.
const STEPS: [&str; 6] = [
    "refund-tickets o1 0",
    "abandon-refund o1 64",
    "pay-out o1 2 50",
    "clerk o1 2 amount 20",
    "return o1 1 for 0 credit 50",
    "clerk o1 2 tickets 2 fee 5",
];

#[derive(Debug, PartialEq, Eq)]
struct Books {
    provider: i128,
    /// Claims and credit. Credit that a refund has replaced comes back as a debt if that refund fails.
    due: i128,
    fees: i128,
    advance: Money,
    excess: Money,
    refunds: Vec<(String, RefundStatus)>,
}

fn books_of(world: &World) -> Books {
    let (ledger, id) = (&world.shards[0], order("o1"));
    let known = ledger.order(id).expect("a paid order");
    let totals = Totals::of(&*ledger.postings(known));
    let due = [Account::PendingRefunds, Account::Owed, Account::Credit];
    let refunds = ledger.refunds_of(id);
    let mut refunds = Vec::from_iter(refunds.iter().map(|it| (it.id.as_str().into(), it.status)));
    refunds.sort();
    Books {
        provider: totals.balance(Account::Provider),
        due: due.map(|it| -totals.balance(it)).iter().sum(),
        fees: -totals.balance(Account::Fees),
        advance: ledger.refunded_in_advance(known),
        excess: ledger.excess_refunds(id),
        refunds,
    }
}

/// The reports about all refunds, and the sum of those that do not fail.
fn reports(ledger: &Ledger, rng: &Rng) -> (Vec<ReportedRefund>, u64) {
    let sent = ledger.payments_due(10).into_iter().filter(|_| !rng.one_in(3));
    let own = sent.map(|due| own_refund(&due, &due.attempt.to_string(), RefundStatus::Pending));
    let in_dashboard = (0..rng.below(4)).map(|number| {
        let amount = Money(rng.one_of(&[5, 20, 45, 50, 70, 120]));
        ReportedRefund::new(format!("d{number}"), amount, RefundStatus::Pending)
    });
    let (mut reports, mut refunded) = (Vec::new(), 0);
    for pending in own.chain(in_dashboard) {
        let status = RefundStatus::Succeeded;
        reports.push(ReportedRefund {
            status,
            ..pending.clone()
        });
        if rng.one_in(3) {
            let (reason, is_final) = ("declined".into(), rng.one_in(2));
            reports.push(ReportedRefund {
                status: RefundStatus::Failed,
                failure: Some(RefundError { reason, is_final }),
                ..pending.clone()
            });
        } else {
            refunded += pending.amount.0;
        }
        reports.push(pending);
    }
    (reports, refunded)
}

fn run(seed: u64) -> Result<(), String> {
    let (rng, mut story) = (Rng::new(seed), Story::default());
    let steps = Vec::from_iter(STEPS.into_iter().filter(|_| rng.one_in(2)));
    // Without the refund of a ticket, there is no claim to abandon.
    let steps = Vec::from_iter(steps.iter().skip_while(|it| **it == STEPS[1]));
    for line in PURCHASE.iter().chain(steps.iter().copied()) {
        story.run(line);
    }
    let (reports, refunded) = reports(&story.world.shards[0], &rng);
    let mut first = None;
    for _ in 0..ORDERS_PER_SEED {
        let repeated = reports.iter().filter(|_| rng.one_in(3));
        let mut shuffled = Vec::from_iter(reports.iter().chain(repeated));
        shuffled.sort_by_cached_key(|_| rng.next());
        let mut world = story.world.clone();
        let mut send = |rows: &[&ReportedRefund]| {
            let rows = rows.iter().copied().cloned().collect();
            let report = Box::new(story.refund_report("o1", rows));
            world.apply(ShardId(1), &Command::RecordRefunds(report))
        };
        for batch in shuffled.chunks(1 + rng.below(3)) {
            let outcome = send(batch);
            assert!(matches!(outcome, Ok(_) | Err(Rejection::PaymentStale)));
        }
        let is_stale = send(&shuffled) == Err(Rejection::PaymentStale);
        let books = books_of(&world);
        let sequence = Vec::from_iter(shuffled.iter().map(|it| (&it.id, it.amount, it.status)));
        let is_providers = books.provider == i128::from(PRICE) - i128::from(refunded);
        if !is_stale || !is_providers || first.as_ref().is_some_and(|it| *it != books) {
            return Err(format!(
                "seed {seed}: {steps:?}, then {sequence:?}\nrepetition is stale: {is_stale}\n{books:?}\nfirst: {first:?}"
            ));
        }
        first = Some(books);
    }
    Ok(())
}

#[test]
fn refunds_in_any_order_and_with_repetitions_give_the_same_books() {
    let failures = Vec::from_iter((0..SEEDS).filter_map(|seed| run(seed).err()).take(5));
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
#[cfg(debug_assertions)]
fn planted_bugs_that_depend_on_the_order_of_reports_are_detected() {
    use probes::Bug;
    let bugs = [Bug::FailedRefundCounts, Bug::ReplacementNotMatched];
    test_ledger::seeds::assert_detected(&bugs, SEEDS, |seed| run(seed).is_err());
}

/// A restore can lose a claim, and the provider still knows its key.
#[test]
fn a_claim_that_is_made_again_has_another_idempotency_key() {
    let mut story = Story::default();
    for line in PURCHASE {
        story.run(line);
    }
    let key_with = |entropy| {
        let (mut world, order) = (story.world.clone(), order("o1"));
        let stamp = Stamp { at: world.now, entropy };
        let refunded = world.apply_at(order.home(), stamp, &Command::StartRefund { order });
        refunded.expect("a paid order");
        world.shards[0].payments_due(1)[0].request
    };
    assert_eq!(key_with([1; 32]), key_with([1; 32]));
    assert_ne!(key_with([1; 32]), key_with([2; 32]));
}
