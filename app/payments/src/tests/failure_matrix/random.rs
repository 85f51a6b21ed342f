//! Property test that pays orders under random sequences of failures. If a check fails, the test prints the shortest
//! sequence that reproduces the problem.

use std::cell::Cell;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

use super::case::{Case, Crash};
use super::provider::{Fault, Kind};
use super::rows::{Action, End};

const ORDERS: u32 = 4_000;

const FAULTS: [Fault; 15] = [
    Fault::None,
    Fault::Lost,
    Fault::AnswerLost,
    Fault::Error,
    Fault::ErrorDone,
    Fault::Conflict,
    Fault::Declined,
    Fault::Confirmed,
    Fault::Unconfirmed,
    Fault::Abandoned,
    Fault::Undecided,
    Fault::PaysTwice,
    Fault::PaysLate,
    Fault::CrashBefore,
    Fault::CrashAfter,
];

const ACTIONS: [Action; 9] = [
    Action::Pay,
    Action::ComeBack,
    Action::Abandon,
    Action::Refund,
    Action::RefundOneTicket,
    Action::CancelEvent,
    Action::ClockJumps,
    Action::DayOff,
    Action::TwoWorkers,
];

/// To run this test with a million orders, use `PAYMENT_ORDERS=1000000 cargo test --release -p payments random`.
#[test]
fn random_failures_leave_one_charge_and_seats_or_neither() {
    let orders =
        std::env::var("PAYMENT_ORDERS").map_or(ORDERS, |orders| orders.parse().expect("PAYMENT_ORDERS is a number"));
    let config = Config {
        cases: orders,
        failure_persistence: None,
        ..Config::default()
    };
    let seed = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let mut runner = TestRunner::new_with_rng(config, seed);
    let crash = (0..8_usize).prop_map(Crash::Recorded);
    let failures = (
        vec(select(&FAULTS[..]), 0..12),
        vec((0..20_u64, select(&ACTIONS[..])), 0..6),
        select(&Kind::ALL[..]),
        prop_oneof![Just(Crash::None), crash],
        any::<bool>(),
        any::<u64>(),
    );
    let ends = [End::Paid, End::PartlyRefunded, End::Refunded, End::Over];
    let counts = ends.map(|end| (end, Cell::new(0)));
    let run = |(faults, actions, kind, crash, webhooks_first, lost_reports): (Vec<_>, Vec<_>, _, _, _, _)| {
        let mut case = Case::new(&faults, kind, crash, webhooks_first);
        case.lose_reports(lost_reports);
        case.play(&actions);
        let end = case.end().map_err(TestCaseError::fail)?;
        for (_, count) in counts.iter().filter(|(known, _)| *known == end) {
            count.update(|count| count + 1);
        }
        Ok(())
    };
    runner.run(&failures, run).unwrap_or_else(|error| panic!("{error}"));
    let counts = counts.map(|(end, count)| format!("{end:?} {}", count.get()));
    eprintln!("{orders} orders: {}", counts.join(", "));
}
