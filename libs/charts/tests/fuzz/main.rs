//! Goal: whatever a plan contains, its import ends with a hall within the limits or with a short refusal, and never
//! panics.
//! Method: valid plans are changed at random, with the seed of each case. An allocator counts.
//!
//! `USHER_FUZZ_SECONDS=600` tries new seeds for so many seconds in each format, best in a release build.

mod json;
mod promises;
mod table;
mod values;

use std::cell::Cell;
use std::fmt::Debug;
use std::sync::{Mutex, PoisonError};

use charts::formats::{Format, export, import};
use charts::halls::Example;
use charts::{CHART_BYTES_MAX, Hall};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed, TestRunner};

use promises::check;

/// The allocator counts for all threads, so one format is tried at a time.
static MEASURED: Mutex<()> = Mutex::new(());
const TOWN_HALL: &str = include_str!("../plans/town-hall.pretix.json");

/// Plans in one format that are valid before they are changed.
fn plans(format: Format, examples: &[Example]) -> Vec<String> {
    let (small, _) = import(Format::Csv, "row,number\nA,1\nA,2\nB,1\n", "Library").expect("valid");
    let examples = examples.iter().map(|example| example.chart());
    let exported = examples.chain([small]).map(|chart| {
        let hall = Hall::new(&chart).expect("a valid plan");
        export(format, &chart, &hall).text
    });
    let town_hall = (format == Format::Pretix).then(|| TOWN_HALL.to_owned());
    exported.chain(town_hall).collect()
}

/// Changes plans as often as the time allows.
fn fuzz<C: Debug>(format: Format, changes: impl Strategy<Value = C>, changed: impl Fn(&str, &C, usize) -> String) {
    let _one = MEASURED.lock().unwrap_or_else(PoisonError::into_inner);
    let (halls, refusals) = (Cell::new(0), Cell::new(0));
    let run = |seed: u64, cases: u32, plans: &[String], bytes_max: usize| {
        let config = Config {
            cases,
            rng_seed: RngSeed::Fixed(seed),
            failure_persistence: None,
            max_shrink_iters: 200,
            ..Config::default()
        };
        let case = (prop::sample::select(plans.to_vec()), &changes);
        let result = TestRunner::new(config).run(&case, |(plan, change)| {
            let text = changed(&plan, &change, bytes_max);
            if text.len() <= bytes_max {
                let counted = match check(format, &text) {
                    Ok(()) => &halls,
                    Err(_) => &refusals,
                };
                counted.set(counted.get() + 1);
            }
            Ok(())
        });
        result.unwrap_or_else(|error| panic!("{format:?}, seed {seed}: {error:.2000}"));
    };
    run(0, 60, &plans(format, &[Example::Club]), 1 << 17);
    assert!(
        halls.get() > 0 && refusals.get() > 0,
        "the changes are too small, or too large"
    );
    let seconds = std::env::var("USHER_FUZZ_SECONDS").ok();
    if let Some(seconds) = seconds.and_then(|seconds| seconds.parse().ok()) {
        let plans = plans(format, &[Example::Club, Example::Theatre]);
        let seeds = (1..).take_while(values::within(seconds));
        seeds.for_each(|seed| run(seed, 5, &plans, CHART_BYTES_MAX));
        eprintln!("{format:?}: {} halls, {} refusals", halls.get(), refusals.get());
    }
}

#[test]
fn changed_plans_of_our_own() {
    fuzz(Format::Usher, json::changes(), json::changed);
}

#[test]
fn changed_plans_of_pretix() {
    fuzz(Format::Pretix, json::changes(), json::changed);
}

#[test]
fn changed_tables() {
    fuzz(Format::Csv, table::changes(), table::TABLE.changed());
}

#[test]
fn changed_drawings() {
    fuzz(Format::Svg, table::changes(), table::DRAWING.changed());
}
