//! `cargo xtask sim steps`: crashes at every step of orders across shards, until enough orders have been hit and
//! checked, and a table of the steps.

use std::collections::BTreeMap;

use super::process::{Report, on_all_cores, simulate};
use crate::run::{check, now};

/// Further failures would tell nothing new.
const FAILURES_MAX: usize = 20;

#[derive(clap::Args)]
pub struct Args {
    /// Number of orders that have to be hit by a crash.
    #[arg(long, default_value_t = 10_000)]
    orders: u64,
    /// The first seed.
    #[arg(long, default_value_t = 1)]
    from: u64,
    /// Runs only this seed and prints its report.
    #[arg(long)]
    seed: Option<u64>,
}

#[derive(Default)]
struct Sum {
    seeds: u64,
    failed: Vec<u64>,
    crashes: u64,
    simulated_s: f64,
    /// By step: entries of the step's own leader appended and applied, then those of the other side's leader.
    steps: BTreeMap<String, [u64; 4]>,
    ended: BTreeMap<String, u64>,
}

impl Sum {
    fn judged(&self) -> u64 {
        self.ended.values().sum()
    }

    /// Adds the report of one run.
    fn add(&mut self, report: &str) {
        for line in report.lines() {
            let words: Vec<&str> = line.split_whitespace().collect();
            match words[..] {
                ["simulated", seconds, ..] => self.simulated_s += seconds.parse::<f64>().unwrap_or(0.0),
                ["crashes", count] => self.crashes += number(count),
                ["ended", fate, count] => {
                    *self.ended.entry(fate.to_owned()).or_default() += number(count);
                }
                ["crash", step, side, moment, count] => {
                    let column = 2 * usize::from(side == "OtherShard") + usize::from(moment == "Applied");
                    self.steps.entry(step.to_owned()).or_default()[column] += number(count);
                }
                _ => {}
            }
        }
    }

    fn print(&self) {
        println!(
            "{:<24} {:>9} {:>9} {:>9} {:>9} {:>7}",
            "leader dies at", "appended", "applied", "appended", "applied", "all"
        );
        println!("{:<24} {:>19} {:>19}", "", "the step's own", "the other side's");
        for (step, [a, b, c, d]) in &self.steps {
            println!("{step:<24} {a:>9} {b:>9} {c:>9} {d:>9} {:>7}", a + b + c + d);
        }
        let ended: Vec<_> = self
            .ended
            .iter()
            .map(|(fate, count)| format!("{count} {fate}"))
            .collect();
        println!("ended: {}", ended.join(", "));
    }
}

fn number(word: &str) -> u64 {
    word.parse().unwrap_or(0)
}

pub fn run(args: &Args) -> Result<(), String> {
    if let Some(seed) = args.seed {
        return check(simulate("steps", seed));
    }
    let started = now();
    let mut sum = Sum::default();
    // If every seed fails, no order is checked, and the command has to end nevertheless.
    let wanted = |_, sum: &Sum| sum.judged() < args.orders && sum.failed.len() < FAILURES_MAX;
    let add = |sum: &mut Sum, seed, report: Report| {
        sum.seeds += 1;
        if !report.held {
            println!("seed {seed} FAILED\n{}", report.text);
            sum.failed.push(seed);
            return;
        }
        sum.add(&report.text);
        println!("seed {seed}: {} orders so far", sum.judged());
    };
    let command = |seed| simulate("steps", seed);
    on_all_cores(args.from, &mut sum, wanted, command, add)?;
    sum.print();
    println!(
        "cross-section orders: {} with a crash of a leader between two steps, {} crashes, {} seeds, \
         {:.1} h simulated in {:.1} min: {} seeds broken",
        sum.judged(),
        sum.crashes,
        sum.seeds,
        sum.simulated_s / 3_600.0,
        started.elapsed().as_secs_f64() / 60.0,
        sum.failed.len()
    );
    match sum.failed.first() {
        None => Ok(()),
        Some(seed) => Err(format!("repeat one with: cargo xtask sim steps --seed {seed}")),
    }
}
