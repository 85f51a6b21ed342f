//! `cargo xtask hosts`: faults of a production cluster on separate hosts, behind the proxies in `deploy/`.

use std::path::PathBuf;
use std::process::Command;

use crate::run::{cargo, check, root, target};

#[derive(clap::Args)]
pub struct Args {
    /// Names of scenarios. Default: all.
    #[arg(value_name = "SCENARIO")]
    scenarios: Vec<String>,
    /// The program to test. Default: a release build of this checkout.
    #[arg(long)]
    program: Option<PathBuf>,
    /// Add three shard nodes and two fronts to the three core nodes, and scenarios for each role.
    #[arg(long)]
    roles: bool,
    /// Only list the scenarios.
    #[arg(long)]
    list: bool,
    /// Number of scenarios that run at once, each on its own cluster.
    #[arg(long, default_value_t = 1)]
    jobs: u32,
    /// Purchases per second, from 1 to 30.
    #[arg(long, default_value_t = 4)]
    rate: u32,
}

pub fn run(args: &Args) -> Result<(), String> {
    if args.list {
        return check(rig(args, "--list"));
    }
    // Before the build, which takes minutes.
    check(rig(args, "--check"))?;
    let mut scenarios = rig(args, "--program");
    if let Some(program) = &args.program {
        scenarios.arg(program);
    } else {
        check(cargo(&["build", "--locked", "--release", "--bin=usher"]))?;
        scenarios.arg(target().join("release/usher"));
    }
    scenarios.arg("--logs").arg(target().join("hosts"));
    check(scenarios)
}

/// The command line of `sim-tests/hosts/rig/`, which ends with `flag`.
fn rig(args: &Args, flag: &str) -> Command {
    let mut command = Command::new("python3");
    command
        .env("PYTHONPATH", root().join("sim-tests/hosts"))
        .args(["-B", "-m", "rig"])
        .args(&args.scenarios)
        .args(args.roles.then_some("--roles"))
        .arg(format!("--jobs={}", args.jobs))
        .arg(format!("--rate={}", args.rate))
        .arg(flag);
    command
}
