//! Runs of seeds: their number, the report of a failure, and the search for planted bugs.

use std::panic::{AssertUnwindSafe, catch_unwind};

use crate::{Scenario, World};

/// Number of commands that the report of a failure shows.
const REPORTED_MAX: usize = 1_000;

/// The number in an environment variable.
pub fn variable(name: &str) -> Option<u64> {
    let value = std::env::var(name).ok()?;
    let number = value.parse();
    Some(number.unwrap_or_else(|_| panic!("{name} must be a number, and is {value:?}")))
}

/// Returns the scenario after `play`.
///
/// # Errors
/// The latest commands and the seed, if `play` panics.
pub fn run<S: Scenario>(seed: u64, mut scenario: S, play: fn(&mut S)) -> Result<S, String> {
    if catch_unwind(AssertUnwindSafe(|| play(&mut scenario))).is_ok() {
        return Ok(scenario);
    }
    Err(report(seed, scenario.world()))
}

/// The latest commands of a seed that has failed.
pub fn report(seed: u64, world: &World) -> String {
    let log = world.entries();
    let latest = log[log.len().saturating_sub(REPORTED_MAX)..].iter();
    let lines =
        latest.map(|(shard, stamp, command, outcome)| format!("{} {shard}: {command:?} -> {outcome:?}\n", stamp.at.0));
    let lines: String = lines.collect();
    format!("{lines}Seed {seed} has failed; the reason stands above the commands.")
}

/// # Panics
/// With one of the bugs planted, none of the first `seeds` seeds fails.
pub fn assert_detected(bugs: &[probes::Bug], seeds: u64, fails: fn(u64) -> bool) {
    assert!(!bugs.is_empty(), "no bug to plant");
    for bug in bugs {
        let search = || {
            probes::plant(*bug);
            (0..seeds).any(fails)
        };
        let is_found = std::thread::scope(|scope| scope.spawn(search).join());
        assert!(is_found.expect("no panic"), "{bug:?} went unnoticed");
    }
}

/// The planted bugs of an area.
pub fn bugs_of(area: &str) -> Vec<probes::Bug> {
    let all = probes::Bug::ALL.iter().copied();
    all.filter(|bug| bug.area() == area).collect()
}
