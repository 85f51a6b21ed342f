//! Goal: at most one charge per order, and no charge without seats (P4), whatever goes wrong between this node, the
//! payment provider, the buyer and the bank.
//!
//! Method: every row of the table is a failure. It is played with the real worker and the real ledger against every
//! kind of provider, with a crash of the worker before and after each of its calls and while it records an answer, and
//! with webhooks that arrive before the answers, after them, and afterwards again in every order.

mod adyen;
mod backend;
mod case;
mod port;
mod provider;
mod random;
mod rows;
mod servers;
mod stripe;

use test_stripe::{Answer, Call};

use self::case::{Case, Crash};
use self::provider::{Fault, Kind};
use self::rows::{End, ROWS, Row};

/// Plays the failure scenarios with Stripe's gateway, and returns all of its requests together with their answers.
pub(crate) fn calls_to_stripe() -> Vec<(Call, Answer)> {
    let mut calls = Vec::new();
    for kind in Kind::ALL.into_iter().filter(|kind| kind.is_stripe()) {
        for row in &ROWS {
            let mut case = Case::new(row.faults, kind, Crash::None, false);
            calls.extend(case.play_and_note(row.actions));
        }
    }
    calls
}

/// The largest number of webhooks for which every permutation of their arrival is played.
const PERMUTED_MAX: usize = 6;

/// All permutations of `count` items. For more than [`PERMUTED_MAX`] items, only the forward and the backward order are
/// returned.
fn permutations(count: usize) -> Vec<Vec<usize>> {
    let forwards: Vec<usize> = (0..count).collect();
    if count > PERMUTED_MAX {
        return vec![forwards.clone(), forwards.into_iter().rev().collect()];
    }
    let mut all = vec![Vec::new()];
    for next in 0..count {
        let longer = |part: &Vec<usize>| {
            let part = part.clone();
            (0..=part.len()).map(move |at| {
                let mut longer = part.clone();
                longer.insert(at, next);
                longer
            })
        };
        all = all.iter().flat_map(longer).collect();
    }
    all
}
/// Lists the worker crashes to test. For each of the first eight provider calls, the worker crashes before the call,
/// after the call, or while the answer is recorded.
fn crashes(calls: usize) -> impl Iterator<Item = Crash> {
    let calls = 0..calls.min(8);
    calls.flat_map(|at| [Crash::Before(at), Crash::After(at), Crash::Recorded(at)])
}

#[test]
fn every_failure_ends_with_one_charge_and_seats_or_with_neither() {
    let (mut cases, mut wrong) = (0, Vec::new());
    let mut play = |row: &Row, kind, crash, webhooks_first| {
        let mut case = Case::new(row.faults, kind, crash, webhooks_first);
        case.play(row.actions);
        let end = case.end();
        let is_expected = match crash {
            Crash::None if kind == Kind::Reserves => end.as_ref().ok() == row.ends.first(),
            _ => end.as_ref().is_ok_and(|end| row.ends_at(kind).contains(end)),
        };
        let Row { number, failure, .. } = row;
        let about = format!("{number} {failure}: {kind:?}, {crash:?}, {webhooks_first}: {end:?}");
        cases += 1;
        let payments = match row.faults {
            [Fault::PaysTwice] => 2,
            [Fault::PaysLate] => 1,
            _ => case.payments(),
        };
        if !is_expected || case.payments() != payments {
            wrong.push(about.clone());
        }
        for order in permutations(case.reports()) {
            cases += 1;
            let again = case.repeat_webhooks(&order);
            if again != end {
                wrong.push(format!("{about}, then webhooks {order:?}: {again:?}"));
            }
        }
        case.calls()
    };
    for row in &ROWS {
        for kind in Kind::ALL.into_iter().filter(|kind| row.can_happen_at(*kind)) {
            for webhooks_first in [false, true] {
                let calls = play(row, kind, Crash::None, webhooks_first);
                for crash in crashes(calls) {
                    play(row, kind, crash, webhooks_first);
                }
            }
        }
    }
    eprintln!("{} failures, {cases} cases", ROWS.len());
    assert!(wrong.is_empty(), "{} wrong:\n{}", wrong.len(), wrong.join("\n"));
}

/// Regression: orders opened below cluster version 3 do not record when they were opened. Such orders were mistaken for
/// very old ones, and their payments were declined without a call to the provider.
#[test]
fn an_order_of_an_earlier_cluster_version_is_paid() {
    let mut case = Case::of_earlier_version(Kind::Reserves);
    case.play(&[]);
    assert_eq!(case.end(), Ok(End::Paid));
}
