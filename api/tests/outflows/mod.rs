//! Goal: for a purchase and its exchanges, with any order, delay or repetition of webhooks, and restores at any point:
//!
//! 1. Usher pays no money or credit beyond what is due, less what has gone back or is on its way. It voids no ticket unasked unless its
//!    money has gone back.
//! 2. At rest, everything due has reached the buyer or is a listed debt, and the books equal the provider's.
//!
//! Method: sequences of steps by people, the provider and an operator run against the real gateways, payment worker, services and
//! ledgers, with the stand-ins for Stripe and Adyen. People use the HTTP API. What is due and what has gone back follows from the
//! stand-ins' books and the test's own counts.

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

use self::search::{SEQUENCE, Search, run};
use self::steps::{
    ALL, DELAYS, EXPIRY, FAILURES, Method, PEOPLE, RESTORES, Sequence, Step, WEBHOOKS,
};

fn variable<T: serde::de::DeserializeOwned>(name: &str) -> Option<T> {
    let text = std::env::var(name).ok()?;
    Some(serde_json::from_str(&text).unwrap_or_else(|error| panic!("{name}: {error}")))
}

/// Checks random sequences of these steps, `count` by default. Returns the steps that have happened.
fn check_seeds(count: u64, methods: &[Method], groups: &[&[Step]]) -> Vec<Step> {
    let first = variable("OUTFLOW_SEED").unwrap_or(0);
    let seeds = first..first + variable("OUTFLOW_SEQUENCES").unwrap_or(count);
    let mut search = Search::default();
    let check = |seed| {
        let sequence = Sequence::random(seed, methods, groups);
        search.check(&sequence, &format!("seed {seed}")).taken
    };
    let taken = seeds.flat_map(check).collect();
    search.assert_no_violation();
    taken
}

/// The quick part, without the steps that violate an invariant: refunds in a dashboard, disputes, expired keys at Adyen, and restores
/// after a transfer or a failed refund. Each kind of step has to happen, so that refusals alone cannot keep the invariants.
#[test]
fn requests_delays_and_failures_keep_both_invariants() {
    let parts: [(Method, &[&[Step]]); 5] = [
        (
            Method::Stripe,
            &[PEOPLE, DELAYS, EXPIRY, WEBHOOKS, FAILURES],
        ),
        (
            Method::Stripe,
            &[PEOPLE, DELAYS, EXPIRY, WEBHOOKS, RESTORES],
        ),
        (Method::Adyen, &[PEOPLE, DELAYS, WEBHOOKS, FAILURES]),
        (Method::Adyen, &[PEOPLE, DELAYS, WEBHOOKS, RESTORES]),
        (Method::Transfer, &[PEOPLE, DELAYS]),
    ];
    let taken = parts.map(|(method, groups)| check_seeds(15, &[method], groups));
    let taken = Vec::from_iter(taken.iter().flatten().map(discriminant));
    for step in parts.iter().flat_map(|(_, groups)| groups.concat()) {
        assert!(taken.contains(&discriminant(&step)), "never: {step:?}");
    }
}

#[test]
fn a_seed_repeats_its_run() {
    let sequence = Sequence::random(1, &[Method::Stripe], ALL);
    let [first, second] = [(); 2].map(|()| run(&sequence));
    assert!(!first.taken.is_empty());
    assert_eq!(first.trace, second.trace);
}

#[test]
#[ignore = "refunds in a dashboard, disputes, expired keys and restores still violate the invariants"]
fn random_sequences_keep_both_invariants() {
    if let Some(sequence) = variable(SEQUENCE) {
        let run = run(&sequence);
        assert_eq!(run.result, Ok(()), "\n{}", run.trace.join("\n"));
    } else {
        check_seeds(500, &[Method::Stripe, Method::Adyen, Method::Transfer], ALL);
    }
}

fn check_short_sequences(method: Method) {
    let mut search = Search::default();
    search.enumerate(method, variable("OUTFLOW_STEPS").unwrap_or(4));
    search.assert_no_violation();
}

#[test]
#[ignore = "refunds in the dashboard, disputes and restores still violate the invariants"]
fn short_sequences_at_stripe_keep_both_invariants() {
    check_short_sequences(Method::Stripe);
}

#[test]
#[ignore = "refunds in the Customer Area, disputes and expired keys still violate the invariants"]
fn short_sequences_at_adyen_keep_both_invariants() {
    check_short_sequences(Method::Adyen);
}

#[test]
#[ignore = "restores still violate the invariants"]
fn short_sequences_with_a_transfer_keep_both_invariants() {
    check_short_sequences(Method::Transfer);
}
