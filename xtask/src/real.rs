//! `cargo xtask real`: process tests. Real nodes are killed while buyers use them.

use std::process::Command;

use crate::run::{cargo, check, root, target};

#[derive(clap::Args)]
pub struct Args {
    /// Rounds in which one or two nodes are killed with SIGKILL.
    #[arg(long, default_value_t = 30)]
    kills: u64,
    /// Rounds in which all nodes are killed at once and lose unsynced writes.
    #[arg(long, default_value_t = 6)]
    power_cuts: u64,
    /// Seed of the fault schedule.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Use disks that report syncs without syncing. Such a run has to fail.
    #[arg(long)]
    lying_disks: bool,
}

pub fn run(args: &Args) -> Result<(), String> {
    check(cargo(&[
        "build",
        "--locked",
        "--release",
        "--package",
        "sim-tests",
        "--example=real",
        "--example=usher-on-test-disk",
    ]))?;
    let mut real = Command::new(target().join("release/examples/real"));
    real.current_dir(root()).arg("--dir").arg(target().join("real"));
    let numbers = [
        ("--kills", args.kills),
        ("--power-cuts", args.power_cuts),
        ("--seed", args.seed),
    ];
    for (name, number) in numbers {
        real.arg(name).arg(number.to_string());
    }
    if args.lying_disks {
        real.arg("--lying-disks");
    }
    check(real)
}
