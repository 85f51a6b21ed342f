//! `cargo xtask sim`: runs the simulator. Each seed has a process of its own, because tokio and futures seed
//! hidden random number generators from process-wide counters.

mod planted;
mod process;
mod regressions;
mod shrink;
mod steps;
mod sweep;
mod trace;

use std::path::PathBuf;

use crate::run::{check, time_limit};
use process::{commit, sim, simulate};

pub use process::build;
pub use sweep::{ROUTE_SEEDS, run as sweep};

#[derive(clap::Args)]
pub struct Args {
    /// Runs this seed and prints its report.
    #[arg(long)]
    seed: Option<u64>,
    #[command(subcommand)]
    what: Option<What>,
}

#[derive(clap::Subcommand)]
enum What {
    /// Runs seeds 1 to N in parallel, one process each.
    Sweep {
        /// Number of seeds.
        #[arg(default_value_t = 100)]
        seeds: u64,
        /// Number of seeds, as an option.
        #[arg(long = "seeds", value_name = "SEEDS")]
        named: Option<u64>,
        /// The first seed.
        #[arg(long, default_value_t = 1)]
        from: u64,
        /// Starts no further seed after this many minutes. A sweep of 100 seeds or more still fails if a route has not
        /// succeeded.
        #[arg(long)]
        minutes: Option<u64>,
    },
    /// Runs a plan from a file, as written by `sim plan`.
    Replay {
        /// The plan's file.
        plan: PathBuf,
        /// Uses another entropy than the plan's own.
        #[arg(long)]
        entropy: Option<u64>,
    },
    /// Prints the plan of a seed, which can be edited and replayed.
    Plan {
        /// The seed.
        seed: u64,
    },
    /// Plants every known bug until a checker catches it.
    Planted(planted::Args),
    /// Orders across shards, each with a crash of a leader between two of its steps. Runs seeds until
    /// `--orders` orders were hit, and prints a table of the steps.
    Steps(steps::Args),
    /// Runs each of N seeds in two processes and compares their logs line by line.
    Meta(trace::Args),
    /// Reduces a failing plan while the same property fails, and writes it to `sim-tests/regressions/`.
    Shrink(shrink::Args),
    /// Runs all plans in `sim-tests/regressions/`.
    Regressions,
}

impl Args {
    /// Number of runs of `sweep` and `planted`, which decides the build profile; 1 for all other commands.
    fn runs(&self) -> u64 {
        match &self.what {
            Some(What::Sweep { seeds, named, .. }) => named.unwrap_or(*seeds),
            Some(What::Planted(args)) => args.runs(),
            _ => 1,
        }
    }
}

pub fn run(args: &Args) -> Result<(), String> {
    build(args.runs())?;
    match (&args.what, args.seed) {
        (
            Some(What::Sweep {
                seeds,
                named,
                from,
                minutes,
            }),
            _,
        ) => {
            let has_time = time_limit(*minutes);
            sweep(*from, named.unwrap_or(*seeds), |_, _| has_time())
        }
        (Some(What::Replay { plan, entropy }), _) => {
            let plan = std::path::absolute(plan).map_err(|error| error.to_string())?;
            let mut command = sim(&["replay", "--plan"]);
            command.arg(plan);
            if let Some(entropy) = entropy {
                command.args(["--entropy", &entropy.to_string()]);
            }
            check(command)
        }
        (Some(What::Plan { seed }), _) => check(sim(&["plan", "--seed", &seed.to_string()])),
        (Some(What::Planted(args)), _) => planted::run(args),
        (Some(What::Steps(args)), _) => steps::run(args),
        (Some(What::Meta(args)), _) => trace::run(args),
        (Some(What::Shrink(args)), _) => shrink::run(args),
        (Some(What::Regressions), _) => regressions::run(),
        (None, seed) => {
            println!("commit {}", commit());
            check(simulate("run", seed.unwrap_or(1)))
        }
    }
}

/// The simulator's part of `cargo xtask test --long`, without the sweep: equal traces, and all regressions.
pub fn test() -> Result<(), String> {
    trace::compare(1, 2, "debug")?;
    regressions::run()
}
