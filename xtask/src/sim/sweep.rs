//! `cargo xtask sim sweep`: runs many seeds and counts the faults that were injected, the successful calls of each
//! route and the rare branches that were taken.

use std::collections::BTreeMap;
use std::io::IsTerminal;

use super::process::{Report, commit, on_all_cores, simulate};
use crate::run::now;

/// Number of seeds within which every route of the public API has to answer with a status 2xx.
pub const ROUTE_SEEDS: u64 = 100;
/// Routes that need the read model, which simulated nodes do not have. Any answer counts for them.
const NEED_READ_MODEL: [&str; 2] = ["orders_list", "tickets_list"];
/// Routes of a shop that was restored from a backup. No simulated run continues from one.
const NEED_RESTORE: [&str; 3] = ["restore_show", "restore_decide", "restore_resume"];
/// Routes of a shop of `usher serve`. Simulated nodes have no directory of a shop, and take no scheduled backups.
const NEED_SERVE: [&str; 2] = ["backup_place_show", "backup_place_change"];
/// Number of seeds within which every marked branch has to be reached.
const LONG_SWEEP: u64 = 1_000;

#[derive(Default)]
struct Sum {
    /// Number of seeds that were asked for. The time limit can leave out some of them.
    planned: u64,
    seeds: u64,
    /// Number of seeds after which every route had succeeded.
    routes_succeeded_after: Option<u64>,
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
        if !self.routes.is_empty() && self.routes_without_success().is_empty() {
            self.routes_succeeded_after.get_or_insert(self.seeds);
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

    /// Each with its unsuccessful answers.
    fn routes_without_success(&self) -> Vec<String> {
        let routes = never(&self.routes).filter_map(|route| {
            let statuses = self.statuses(route);
            if NEED_RESTORE.contains(&route) || NEED_SERVE.contains(&route) {
                None
            } else if statuses.is_empty() {
                Some(format!("{route} (no answer)"))
            } else if NEED_READ_MODEL.contains(&route) {
                None
            } else {
                Some(format!("{route} ({statuses})"))
            }
        });
        routes.collect()
    }

    /// Whether the sweep has to show a success of every route, and has not yet.
    fn lacks_routes(&self) -> bool {
        self.planned >= ROUTE_SEEDS && self.routes_succeeded_after.is_none()
    }

    /// A sweep that was planned too short to show something is not at fault. One that its time limit has cut still
    /// checks the routes.
    fn gaps(&self) -> Result<(), String> {
        if self.lacks_routes() {
            let routes = match self.seeds {
                0 => "any route".to_owned(),
                _ => self.routes_without_success().join(", "),
            };
            return Err(format!(
                "none of {} seeds has called with success: {routes}",
                self.seeds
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
/// was injected and each marked branch was reached. `may_start` is asked before each seed, with the seed and with
/// whether the sweep would fail for a route without success if it ended now.
pub fn run(from: u64, seeds: u64, may_start: impl Fn(u64, bool) -> bool + Sync) -> Result<(), String> {
    let started = now();
    let mut sum = Sum {
        planned: seeds,
        ..Sum::default()
    };
    let progress = std::io::stderr().is_terminal();
    let commit = commit();
    let add = |sum: &mut Sum, seed, report: Report| {
        sum.add(seed, &report);
        if !report.held {
            let broken = report.broken().join(", ");
            println!("seed {seed} FAILED at commit {commit}: {broken}\n{}", report.text);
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
    let wanted = |seed, sum: &Sum| seed < from + seeds && may_start(seed, sum.lacks_routes());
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
    if let Some(seeds) = sum.routes_succeeded_after {
        println!("every route had succeeded after {seeds} seeds");
    } else if seeds < ROUTE_SEEDS {
        println!("with fewer than {ROUTE_SEEDS} seeds, a route without success is no failure");
    }
    if (sum.seeds + 1..=seeds).contains(&LONG_SWEEP) {
        println!("with fewer than {LONG_SWEEP} seeds, a mark that is not reached is no failure");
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
        let counts = |rows: &[(&str, u64)]| rows.iter().map(|(name, count)| (name.to_string(), *count)).collect();
        let sum = Sum {
            planned: ROUTE_SEEDS,
            seeds: ROUTE_SEEDS,
            routes: counts(&[("feed", 0), ("order_print", 0), ("orders_list", 0), ("reserve", 9)]),
            refusals: counts(&[("order_print 409", 3), ("orders_list 503", 2), ("reserve 409", 1)]),
            ..Sum::default()
        };
        let expected = "none of 100 seeds has called with success: feed (no answer), order_print (3 x 409)";
        assert_eq!(sum.gaps(), Err(expected.to_owned()));
    }

    #[test]
    fn a_sweep_that_its_time_limit_has_cut_still_requires_every_route() {
        let report = |text: &str| Report {
            text: text.to_owned(),
            held: true,
        };
        let mut sum = Sum {
            planned: ROUTE_SEEDS,
            ..Sum::default()
        };
        assert!(sum.gaps().is_err(), "no seed has run");
        sum.add(1, &report("route 0 feed\nroute 9 reserve\n"));
        let expected = "none of 1 seeds has called with success: feed (no answer)";
        assert_eq!(sum.gaps(), Err(expected.to_owned()));
        sum.add(2, &report("route 1 feed\nroute 0 reserve\n"));
        assert_eq!((sum.gaps(), sum.routes_succeeded_after), (Ok(()), Some(2)));
    }
}
