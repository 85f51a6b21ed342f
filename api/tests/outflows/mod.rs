//! Goal: for a purchase and its exchanges, with any order, delay or repetition of webhooks, and restores at any point:
//!
//! 1. Usher pays no money or credit beyond what is due, less what has gone back or is on its way. It voids no ticket
//!    unasked unless its money has gone back.
//! 2. At rest, everything due has reached the buyer or is a listed debt, and the books equal the provider's.
//!
//! Method: sequences of steps by people, the provider and an operator run against the real gateways, payment worker,
//! services and ledgers, with the stand-ins for Stripe and Adyen. People use the HTTP API. What is due and what has
//! gone back follows from the stand-ins' books and the test's own counts.
//!
//! `outflows::random` runs 200 seeds, or `OUTFLOW_SEQUENCES` from `OUTFLOW_SEED` on. `outflows::short` is ignored by
//! default: it runs all sequences of four steps with every order of webhooks, which takes hours, or minutes with
//! `OUTFLOW_STEPS=3`. Both print each violation with its shrunk steps, and a command that repeats it and shows the
//! amounts after each step.

mod adyen;
mod bank;
mod client;
mod node;
mod oracle;
mod people;
mod provider;
mod purchase;
mod search;
mod steps;
mod stripe;
mod webhooks;
mod world;

use std::mem::discriminant;

use probes::Bug;
use test_ledger::seeds::{assert_detected, bugs_of};

use self::search::{SEQUENCE, Search, run};
use self::steps::{ALL, DASHBOARD, DELAYS, FAILURES, Method, PEOPLE, Sequence, Step, WEBHOOKS};

const METHODS: &[Method] = &[Method::Stripe, Method::Adyen, Method::Transfer];

fn variable<T: serde::de::DeserializeOwned>(name: &str) -> Option<T> {
    let text = std::env::var(name).ok()?;
    Some(serde_json::from_str(&text).unwrap_or_else(|error| panic!("{name}: {error}")))
}

/// Each kind of step has to happen, so that refusals alone cannot keep the invariants. `OUTFLOW_SEQUENCES` and
/// `OUTFLOW_SEED` set the number of sequences and the first seed.
#[test]
fn random_sequences_keep_both_invariants() {
    if let Some(sequence) = variable(SEQUENCE) {
        let run = run(&sequence);
        return assert_eq!(run.result, Ok(()), "\n{}", run.trace.join("\n"));
    }
    let first = variable("OUTFLOW_SEED").unwrap_or(0);
    let seeds = first..first + variable("OUTFLOW_SEQUENCES").unwrap_or(200);
    let mut search = Search::default();
    let check = |seed| {
        let sequence = Sequence::random(seed, METHODS, ALL);
        search.check(&sequence, &format!("seed {seed}")).taken
    };
    let taken = Vec::from_iter(seeds.flat_map(check).map(|it| discriminant(&it)));
    search.assert_no_violation();
    for step in ALL.concat() {
        assert!(taken.contains(&discriminant(&step)), "never: {step:?}");
    }
}

/// Sequences that long searches have found.
#[test]
fn late_and_lost_webhooks_of_adyen_keep_both_invariants() {
    use Step::{
        Backup, Cancel, Dashboard, Dispute, ExchangeDown, ExpireKeys, FailRefund, Restore, Webhook, WinDispute,
    };
    let stories: [&[Step]; 4] = [
        &[Dispute, WinDispute, Webhook(1), ExpireKeys],
        &[
            Dashboard(5_000),
            Dashboard(5_000),
            ExpireKeys,
            FailRefund(1),
            Webhook(2),
            Restore,
        ],
        &[Dashboard(2_000), Cancel(0), Backup, Webhook(1), Restore],
        &[Dispute, ExchangeDown(0), Backup, Webhook(0), Webhook(0), Restore],
    ];
    for steps in stories {
        let (method, steps) = (Method::Adyen, steps.to_vec());
        let sequence = Sequence { method, steps };
        assert_eq!(run(&sequence).result, Ok(()), "{sequence:?}");
    }
}

/// The refund in the dashboard covers all or a part of a claim whose own call Adyen has carried out without an answer.
#[test]
fn outflows_wait_for_an_unanswered_call_that_another_refund_has_crossed() {
    use Step::{Dashboard, ExchangeDown, ExpireKeys, FailRefund, LoseAnswer, PayOut, Refund, Return, Webhook};
    for (amount, first, rest) in [
        (5_000, Refund(0), vec![Return(1)]),
        (2_000, Refund(0), vec![Return(1)]),
        (5_000, ExchangeDown(0), vec![Refund(1)]),
        (5_000, Refund(0), vec![FailRefund(1), Webhook(1), PayOut]),
        (5_000, Refund(0), vec![ExpireKeys, Return(1)]),
        (5_000, ExchangeDown(0), vec![ExpireKeys, Refund(1), PayOut]),
        (2_000, Refund(0), vec![Refund(1), ExpireKeys, PayOut]),
    ] {
        let crossed = [Dashboard(amount), LoseAnswer, first, Webhook(0)];
        let (method, steps) = (Method::Adyen, [&crossed[..], &rest].concat());
        let run = run(&Sequence { method, steps });
        assert_eq!(run.result, Ok(()), "\n{}", run.trace.join("\n"));
        assert!(run.taken.starts_with(&crossed), "{:?}", run.taken);
    }
}

#[test]
fn earlier_credit_can_be_spent_while_a_crossed_call_waits_for_its_webhook() {
    use Step::{Dashboard, LoseAnswer, Refund, Return, SpendCredit, Webhook};
    let story = [
        Return(1),
        Dashboard(5_000),
        LoseAnswer,
        Refund(0),
        Webhook(0),
        SpendCredit,
    ];
    let (method, steps) = (Method::Adyen, story.to_vec());
    let run = run(&Sequence { method, steps });
    assert_eq!(run.result, Ok(()), "\n{}", run.trace.join("\n"));
    assert_eq!(run.taken, story);
}

/// The crossed call has not reached Adyen, so no webhook ends the hold. The next claim has to be listed at rest.
#[test]
fn a_claim_behind_a_crossed_call_without_a_webhook_becomes_a_debt() {
    use Step::{Dashboard, Outage, Refund, Webhook};
    let steps = vec![Outage, Refund(0), Dashboard(5_000), Webhook(0), Refund(1)];
    let method = Method::Adyen;
    let run = run(&Sequence { method, steps });
    assert_eq!(run.result, Ok(()), "\n{}", run.trace.join("\n"));
}

#[test]
fn a_dashboard_refund_takes_valid_tickets_before_the_spent_credit_of_an_exchange() {
    use Step::{Dashboard, ExchangeDown, Refund, Return, SpendCredit, Wait, Webhook};
    let spent = [ExchangeDown(0), Wait, Return(0), SpendCredit];
    let refunded = [Dashboard(5_000), Webhook(0), Webhook(0), Wait, Refund(1)];
    for method in [Method::Stripe, Method::Adyen] {
        let steps = [&spent[..], &refunded].concat();
        let run = run(&Sequence { method, steps });
        assert_eq!(run.result, Ok(()), "\n{}", run.trace.join("\n"));
        assert!(run.taken.starts_with(&spent), "{:?}", run.taken);
    }
}

/// A random sequence with many refunds in the dashboard, and many failures.
fn eventful(seed: u64) -> Sequence {
    let groups = [PEOPLE, DELAYS, WEBHOOKS, DASHBOARD, DASHBOARD, FAILURES, FAILURES];
    Sequence::random(seed, &[Method::Stripe], &groups)
}

/// One sequence for each bug, which keeps both invariants without it.
#[test]
fn planted_bugs_violate_an_invariant() {
    use Step::{Dashboard, FailRefund, Refund, Return, SpendCredit, Webhook};
    let stories: [(Bug, &[Step]); 6] = [
        (Bug::RefundWithoutCheck, &[Dashboard(2_000), Refund(0)]),
        (Bug::UnsentClaimNotCovered, &[Dashboard(2_000), Refund(0)]),
        (
            Bug::ReplacementNotMatched,
            &[Refund(0), Dashboard(2_000), Webhook(1), FailRefund(1)],
        ),
        (Bug::FailedRefundCounts, &[Dashboard(2_000), Webhook(0), FailRefund(0)]),
        (Bug::PartialRefundVoids, &eventful(1_081).steps),
        (
            Bug::CreditOutlivesRefund,
            &[Return(0), Dashboard(5_000), Webhook(0), SpendCredit],
        ),
    ];
    assert_eq!(stories.map(|(bug, _)| bug), *bugs_of("outflows"));
    for (bug, steps) in stories {
        let (method, steps) = (Method::Stripe, steps.to_vec());
        let sequence = Sequence { method, steps };
        assert_eq!(run(&sequence).result, Ok(()), "{sequence:?}");
        // A planted bug lasts as long as its thread.
        let planted = || {
            probes::plant(bug);
            run(&sequence).result
        };
        let result = std::thread::scope(|scope| scope.spawn(planted).join());
        assert!(result.expect("no panic").is_err(), "{bug:?}");
    }
}

#[test]
#[ignore = "takes minutes"]
fn a_random_search_finds_the_planted_bugs() {
    assert_detected(&bugs_of("outflows"), 2_000, |seed| {
        let is_found = run(&eventful(seed)).result.is_err();
        is_found.then(|| eprintln!("found by seed {seed}")).is_some()
    });
}

#[test]
fn a_seed_repeats_its_run() {
    let sequence = Sequence::random(1, &[Method::Stripe], ALL);
    let [first, second] = [(); 2].map(|()| run(&sequence));
    assert!(!first.taken.is_empty());
    assert_eq!(first.trace, second.trace);
}

/// `OUTFLOW_BRANCHES=[40,80]` checks only the branches from 40 to 79, whose numbers the output shows.
fn check_short_sequences(method: Method) {
    let mut search = Search::default();
    let branches = variable("OUTFLOW_BRANCHES").unwrap_or(0..usize::MAX);
    search.enumerate(method, variable("OUTFLOW_STEPS").unwrap_or(4), &branches);
    search.assert_no_violation();
}

#[test]
#[ignore = "takes many minutes; OUTFLOW_STEPS sets the length"]
fn short_sequences_at_stripe_keep_both_invariants() {
    check_short_sequences(Method::Stripe);
}

#[test]
#[ignore = "takes many minutes; OUTFLOW_STEPS sets the length"]
fn short_sequences_at_adyen_keep_both_invariants() {
    check_short_sequences(Method::Adyen);
}

#[test]
#[ignore = "takes many minutes; OUTFLOW_STEPS sets the length"]
fn short_sequences_with_a_transfer_keep_both_invariants() {
    check_short_sequences(Method::Transfer);
}
