//! CPU time of the parts of `cargo xtask test`, beside recorded figures.
//!
//! Hosts differ in speed, and a shared one varies by a factor of two within an hour. A part's time is therefore divided
//! by that of a fixed calculation, which is sampled while the part runs. The ratios are printed, and never fail a run.
//!
//! A commit that changes a ratio by more than a tenth records it again, from `.ci/run` with an empty cache.

use std::collections::BTreeMap;
use std::fmt;
use std::hint::black_box;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::Duration;

use nix::time::{ClockId, clock_gettime};

use super::cpu_time::children_s;

/// The fixed calculation has so many rounds, and a sample is one of them.
const ROUNDS: f64 = 20.0;
const SAMPLE_INTERVAL: Duration = Duration::from_secs(10);

#[derive(Clone, Copy)]
pub enum Part {
    Build,
    FirstTier,
    LongBuild,
    Regressions,
    LongTier,
    Seeds,
}

impl Part {
    /// The part's name, and its recorded ratio. Builds are recorded with an empty cache. A commit that changes a ratio
    /// by more than a tenth records the new one here.
    fn recorded(self) -> (&'static str, f64) {
        match self {
            Self::Build => ("build of the program and the tests", 6_500.0),
            Self::FirstTier => ("first tier", 1_490.0),
            Self::LongBuild => ("build of the simulator and examples", 1_680.0),
            Self::Regressions => ("equal traces and regressions", 480.0),
            Self::LongTier => ("long tier", 4_950.0),
            Self::Seeds => ("seeds (recorded: 100)", 3_610.0),
        }
    }
}

struct Cost {
    part: Part,
    cpu_s: f64,
    /// CPU time of the fixed calculation while the part ran.
    calculation_s: f64,
}

/// The parts that have run. Displays as a table.
#[derive(Default)]
pub struct Costs(Vec<Cost>);

impl Costs {
    /// Runs `work`, and records the CPU time of the processes that it starts, also if it fails.
    pub fn measure(&mut self, part: Part, work: impl FnOnce() -> Result<(), String>) -> Result<(), String> {
        let before_s = children_s()?;
        let (result, calculation_s) = std::thread::scope(|scope| {
            let (running, ended) = mpsc::channel();
            let sampler = scope.spawn(move || sample_until(&ended));
            let result = work();
            drop(running);
            (result, sampler.join().expect("the sampler does not panic"))
        });
        self.0.push(Cost {
            part,
            cpu_s: children_s()? - before_s,
            calculation_s: calculation_s?,
        });
        result
    }
}

impl fmt::Display for Costs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{:36}{:>8}{:>8}{:>10}", "", "CPU s", "ratio", "recorded")?;
        for cost in &self.0 {
            let (name, recorded) = cost.part.recorded();
            let (cpu_s, ratio) = (cost.cpu_s, cost.cpu_s / cost.calculation_s);
            writeln!(f, "{name:36}{cpu_s:8.0}{ratio:8.0}{recorded:10.0}")?;
        }
        writeln!(
            f,
            "ratio: CPU time divided by that of a fixed calculation. Builds are recorded with an empty cache"
        )
    }
}

/// The mean CPU time of the fixed calculation, from samples that are taken until the channel is closed.
fn sample_until(ended: &Receiver<()>) -> Result<f64, String> {
    let mut samples = 0.0;
    loop {
        black_box(round());
        samples += 1.0;
        if ended.recv_timeout(SAMPLE_INTERVAL) != Err(RecvTimeoutError::Timeout) {
            let spent = clock_gettime(ClockId::CLOCK_THREAD_CPUTIME_ID);
            let spent = spent.map_err(|error| format!("clock_gettime: {error}"))?;
            return Ok(Duration::from(spent).as_secs_f64() / samples * ROUNDS);
        }
    }
}

/// Allocates, compares and follows pointers, as the compiler and the tests do. A change invalidates the recorded
/// figures.
fn round() -> usize {
    let keys = (0..10_000_u64).map(|number| number.wrapping_mul(0x9e37_79b9_7f4a_7c15));
    let mut texts = BTreeMap::new();
    for key in keys {
        texts.insert(key.to_string(), key);
    }
    texts.len()
}

#[cfg(test)]
mod tests {
    use super::{Cost, Costs, Part};

    #[test]
    fn a_host_that_is_twice_as_slow_gives_the_same_ratio() {
        let row = |cpu_s, calculation_s| {
            let costs = Costs(vec![Cost {
                part: Part::FirstTier,
                cpu_s,
                calculation_s,
            }]);
            let table = costs.to_string();
            let words = table.lines().nth(1).expect("a row").split_whitespace();
            words.take(4).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(row(300.0, 0.75), "first tier 300 400");
        assert_eq!(row(600.0, 1.5), "first tier 600 400");
    }
}
