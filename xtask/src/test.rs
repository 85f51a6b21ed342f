//! `cargo xtask test`: both tiers of the tests (ADR 0131), ordered so that failures show early.

use crate::run::{cargo, check, target, time_limit};
use crate::runner::{Costs, Part, Selection, Tier, lint};
use crate::shared_build::Packages;
use crate::sim;

/// With so many seeds, every route has to succeed in the simulator.
const LONG_SEEDS: u64 = sim::ROUTE_SEEDS;
/// The time limit never leaves out one of the first seeds.
pub const SEEDS_MIN: u64 = 20;
/// Seeds continue for so long after the time limit while a route has not succeeded. Then the sweep fails, and names the
/// routes.
const ROUTES_GRACE_MINUTES: u64 = 6;
/// Number of tests whose CPU time is printed after each tier.
const LARGEST: usize = 30;

#[derive(clap::Args)]
pub struct Args {
    /// Add the long tier: the simulator, browsers, other outside programs and most tests with real nodes. CI runs this.
    #[arg(long)]
    long: bool,
    /// Number of simulator seeds. Default: none, and 100 with --long.
    #[arg(long)]
    seeds: Option<u64>,
    /// After the whole command has run for this many minutes, no seed beyond the first 20 is started. While a route has
    /// not succeeded, they get 6 more. CI ends after 90.
    #[arg(long, default_value_t = 80)]
    minutes: u64,
}

/// Stops at the first part that fails, and prints the CPU time of the parts that have run.
pub fn run(args: &Args) -> Result<(), String> {
    check(cargo(&["fmt", "--all", "--check"]))?;
    let mut costs = Costs::default();
    let result = run_parts(args, &mut costs);
    print!("{costs}");
    result
}

/// The seeds come last, because a slow machine can leave out some of them, but no test.
fn run_parts(args: &Args, costs: &mut Costs) -> Result<(), String> {
    let has_time = time_limit(Some(args.minutes));
    let has_grace = time_limit(Some(args.minutes.saturating_add(ROUTES_GRACE_MINUTES)));
    let seeds = args.seeds.unwrap_or(if args.long { LONG_SEEDS } else { 0 });
    let run_tier = |tier, times| Selection::all(tier).run(LARGEST, Some(&target().join(times)));
    costs.measure(Part::Build, || lint(Packages::All, &["--tests"]))?;
    costs.measure(Part::FirstTier, || run_tier(Tier::First, "cpu-times"))?;
    if !args.long && seeds == 0 {
        return Ok(());
    }
    costs.measure(Part::LongBuild, || {
        // `--all-targets` would also compile the libraries without unit tests a second time, despite their
        // `test = false`. The examples of `sim-tests` only call its library, which they would compile once more.
        lint(Packages::Except("sim-tests"), &["--examples", "--bench=*"])?;
        sim::build(seeds)
    })?;
    costs.measure(Part::Regressions, sim::test)?;
    if args.long {
        costs.measure(Part::LongTier, || run_tier(Tier::Long, "cpu-times-long"))?;
    }
    costs.measure(Part::Seeds, || {
        sim::sweep(1, seeds, |seed, lacks_routes| {
            seed <= SEEDS_MIN || has_time() || (lacks_routes && has_grace())
        })
    })
}
