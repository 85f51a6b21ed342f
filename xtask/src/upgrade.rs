//! `cargo xtask upgrade`: rolling upgrades from the previous release to this program, there and back, while a cluster
//! sells.

use std::process::Command;

use crate::record::previous_release;
use crate::revision::{BUILD, program};
use crate::run::{cargo, check, root, target};

#[derive(clap::Args)]
pub struct Args {
    /// Number of upgrades.
    #[arg(long, default_value_t = 1)]
    runs: u32,
    /// Seats of the stadium.
    #[arg(long, default_value_t = 40_000)]
    seats: u32,
    /// Concurrent buyers.
    #[arg(long, default_value_t = 1_000)]
    buyers: u32,
}

/// Time that a buyer can wait for the next step of the upgrade before paying.
const HOLD_SECONDS: &str = "60";

pub fn run(args: &Args) -> Result<(), String> {
    let previous = previous_release()?;
    let (_, commit) = previous
        .rsplit_once('-')
        .ok_or_else(|| format!("{previous} names no commit"))?;
    check(cargo(&BUILD))?;
    let older = program(commit)?;
    for run in 1..=args.runs {
        println!("from {previous}, run {run} of {}", args.runs);
        let mut demo = Command::new(target().join("release/usher"));
        demo.current_dir(root()).arg("demo");
        demo.arg("--upgrade-from").arg(&older);
        demo.arg("--seats").arg(args.seats.to_string());
        demo.arg("--buyers").arg(args.buyers.to_string());
        demo.args(["--hold-seconds", HOLD_SECONDS]);
        demo.args(["--shard-nodes", "3", "--fronts", "2"]);
        check(demo)?;
    }
    Ok(())
}
