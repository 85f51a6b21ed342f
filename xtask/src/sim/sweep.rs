//! `cargo xtask sim sweep`: runs many seeds and counts the faults that were injected, the successful calls of each route and the rare
//! branches that were taken.

use std::collections::BTreeMap;
use std::io::IsTerminal;

use super::process::{Report, commit, on_all_cores, simulate};
use crate::run::now;

/// Number of seeds within which every route of the public API has to answer with a status 2xx.
const SHORT_SWEEP: u64 = 100;
/// Routes that need the read model, which simulated nodes do not have. Any answer counts for them.
const NEED_READ_MODEL: [&str; 2] = ["orders_list", "tickets_list"];
/// Number of seeds within which every marked branch has to be reached.
const LONG_SWEEP: u64 = 1_000;

#[derive(Default)]
struct Sum {
    seeds: u64,
    failed: Vec<u64>,
    simulated_s: f64,
    cpu_s: f64,
    faults: BTreeMap<String, u64>,
    routes: BTreeMap<String, u64>,
    /// Unsuccessful answers, by `route status`.
    refusals: BTreeMap<String, u64>,
    marks: BTreeMap<String, u64>,
    /// Killed leaders, by step.
    crashes: BTreeMap<String, u64>,
}

impl Sum {
    fn add(&mut self, seed: u64, report: &Report) {
        self.seeds += 1;
        if !report.held {
            self.failed.push(seed);
        }
        self.simulated_s += report.simulated_s();
        self.cpu_s += report.cpu_s();
        for line in report.text.lines() {
            if let ["crash", step, _, _, count] = line.split(' ').collect::<Vec<_>>()[..] {
                *self.crashes.entry(step.to_owned()).or_default() += count.parse().unwrap_or(0);
            }
        }
        for (word, sums) in [
            ("fault", &mut self.faults),
            ("route", &mut self.routes),
            ("refusal", &mut self.refusals),
            ("mark", &mut self.marks),
        ] {
            for (name, count) in report.counts(word) {
                *sums.entry(name.to_owned()).or_default() += count;
            }
        }
    }

    fn print(&self) {
        let number = |row: &str| row.split(' ').next().and_then(|n| n.parse::<u64>().ok());
        let mut faults: Vec<_> = self.faults.iter().collect();
        faults.sort_by_key(|(row, _)| number(row));
        for (row, count) in faults {
            println!("fault {count:>9}  {row}");
        }
        for (route, count) in &self.routes {
            println!("route {count:>9}  {route}");
        }
        for (step, count) in &self.crashes {
            println!("crash {count:>9}  {step}");
        }
        for (mark, count) in &self.marks {
            println!("mark  {count:>9}  {mark}");
        }
    }

    /// What these seeds were too few to show is not a fault.
    fn gaps(&self) -> Result<(), String> {
        let routes = never(&self.routes).filter_map(|route| {
            let statuses = self.statuses(route);
            match statuses.is_empty() {
                true => Some(format!("{route} (no answer)")),
                false if NEED_READ_MODEL.contains(&route) => None,
                false => Some(format!("{route} ({statuses})")),
            }
        });
        let routes: Vec<_> = routes.collect();
        if self.seeds >= SHORT_SWEEP && !routes.is_empty() {
            return Err(format!(
                "no seed has called with success: {}",
                routes.join(", ")
            ));
        }
        let marks: Vec<_> = never(&self.marks).collect();
        if self.seeds >= LONG_SWEEP && !marks.is_empty() {
            return Err(format!("no seed has reached: {}", marks.join(", ")));
        }
        Ok(())
    }

    /// The unsuccessful answers of a route, such as `3 x 409, 1 x 503`.
    fn statuses(&self, route: &str) -> String {
        let statuses = self.refusals.iter().filter_map(|(key, count)| {
            let (name, status) = key.split_once(' ')?;
            (name == route).then(|| format!("{count} x {status}"))
        });
        statuses.collect::<Vec<_>>().join(", ")
    }
}

fn never(counts: &BTreeMap<String, u64>) -> impl Iterator<Item = &str> {
    let never = counts.iter().filter(|(_, count)| **count == 0);
    never.map(|(name, _)| name.as_str())
}

/// Runs seeds in parallel. Prints every failed seed with the command that repeats it, and how often each fault
/// was injected and each marked branch was reached. `has_time` is asked before each seed.
pub fn run(from: u64, seeds: u64, has_time: impl Fn(u64) -> bool + Sync) -> Result<(), String> {
    let started = now();
    let mut sum = Sum::default();
    let progress = std::io::stderr().is_terminal();
    let commit = commit();
    let add = |sum: &mut Sum, seed, report: Report| {
        sum.add(seed, &report);
        if !report.held {
            let broken = report.broken().join(", ");
            println!(
                "seed {seed} FAILED at commit {commit}: {broken}\n{}",
                report.text
            );
        }
        if progress {
            let minutes = started.elapsed().as_secs_f64() / 60.0;
            eprint!(
                "\r{} of {seeds} seeds, {:.0} a minute, {:.1} h simulated, {} failed ",
                sum.seeds,
                sum.seeds as f64 / minutes,
                sum.simulated_s / 3_600.0,
                sum.failed.len()
            );
        }
    };
    let wanted = |seed, _: &Sum| seed < from + seeds && has_time(seed);
    on_all_cores(from, &mut sum, wanted, |seed| simulate("run", seed), add)?;
    if progress {
        eprintln!();
    }
    sum.print();
    println!(
        "simulator: {} passed, {} failed, {:.1} seeds a minute, {:.2} h simulated, {:.0} of them an hour of CPU",
        sum.seeds - sum.failed.len() as u64,
        sum.failed.len(),
        sum.seeds as f64 * 60.0 / started.elapsed().as_secs_f64(),
        sum.simulated_s / 3_600.0,
        sum.simulated_s / sum.cpu_s.max(0.001)
    );
    if sum.seeds < seeds {
        println!("the time limit has left out {} seeds", seeds - sum.seeds);
    }
    if sum.seeds < SHORT_SWEEP {
        println!("with fewer than {SHORT_SWEEP} seeds, a route without success is no failure");
    }
    if let Some(seed) = sum.failed.first() {
        return Err(format!("repeat one with: cargo xtask sim --seed {seed}"));
    }
    sum.gaps()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_route_that_is_only_refused_fails_the_sweep_with_its_statuses() {
        let counts = |rows: &[(&str, u64)]| {
            rows.iter()
                .map(|(name, count)| (name.to_string(), *count))
                .collect()
        };
        let sum = Sum {
            seeds: SHORT_SWEEP,
            routes: counts(&[
                ("feed", 0),
                ("order_print", 0),
                ("orders_list", 0),
                ("reserve", 9),
            ]),
            refusals: counts(&[
                ("order_print 409", 3),
                ("orders_list 503", 2),
                ("reserve 409", 1),
            ]),
            ..Sum::default()
        };
        let expected = "no seed has called with success: feed (no answer), order_print (3 x 409)";
        assert_eq!(sum.gaps(), Err(expected.to_owned()));
    }
}
