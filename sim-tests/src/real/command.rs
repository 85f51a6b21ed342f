//! The command line and the report of the program `real`.
#![allow(clippy::print_stdout, reason = "a report is this program's output")]

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;

use super::machine::Setup;
use super::run::{Options, Verdict, run};

/// Kills real nodes during a sale and checks the result.
#[derive(Parser)]
#[command(name = "real")]
struct Args {
    /// Rounds in which one or two nodes are killed with SIGKILL.
    #[arg(long, default_value_t = 30)]
    kills: u64,
    /// Rounds in which all nodes are killed and lose unsynced writes.
    #[arg(long, default_value_t = 6)]
    power_cuts: u64,
    /// Seed of the fault schedule.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// The program `usher-on-test-disk`. Default: the one in this program's directory.
    #[arg(long, value_name = "FILE")]
    usher: Option<PathBuf>,
    /// Directory of the nodes' data; removed after a successful run.
    #[arg(long, value_name = "DIR")]
    dir: PathBuf,
    /// Use disks that report syncs without syncing. Such a run has to fail.
    #[arg(long)]
    lying_disks: bool,
}

pub fn main() -> ExitCode {
    let args = Args::parse();
    let beside = || {
        std::env::current_exe()
            .ok()?
            .parent()?
            .join("usher-on-test-disk")
            .into()
    };
    let Some(program) = args.usher.clone().or_else(beside) else {
        println!("usher-on-test-disk was not found; use --usher FILE");
        return ExitCode::from(2);
    };
    let dir = args.dir.join(format!("seed-{}", args.seed));
    // Data of an earlier run; it may not exist.
    let _ = std::fs::remove_dir_all(&dir);
    let options = Options {
        seed: args.seed,
        kills: args.kills,
        power_cuts: args.power_cuts,
        setup: Setup {
            program,
            dir: dir.clone(),
            lying_disks: args.lying_disks,
        },
    };
    let runtime = match tokio::runtime::Runtime::new() {
        Ok(runtime) => runtime,
        Err(error) => {
            println!("no runtime: {error}");
            return ExitCode::from(2);
        }
    };
    let began = tokio::time::Instant::now();
    let say = |line: &str| println!("{:>7.1} s  {line}", began.elapsed().as_secs_f64());
    match runtime.block_on(run(&options, &say)) {
        Ok(verdict) => report(&options, &verdict),
        Err(error) => {
            println!("no verdict: {error}\neverything is left in {}", dir.display());
            ExitCode::from(2)
        }
    }
}

fn report(options: &Options, verdict: &Verdict) -> ExitCode {
    for (fault, count) in &verdict.faults {
        println!("fault {count} {fault}");
    }
    for violation in &verdict.violations {
        println!("BROKEN {}: {}", violation.property, violation.found);
    }
    let [held, paid, back] = verdict.successes;
    let totals = match verdict.totals {
        Some((orders, seats)) => format!("{orders} orders paid, {seats} seats sold"),
        None => "orders and seats were not counted".to_owned(),
    };
    println!(
        "seed {}: {} rounds in {:.0} s, {} sales; acknowledged: {held} held, {paid} paid, {back} cancelled; \
         {} requests of any kind without an answer; {totals}; {} promises broken",
        options.seed,
        verdict.rounds,
        verdict.took.as_secs_f64(),
        verdict.sales,
        verdict.unknown,
        verdict.violations.len()
    );
    let dir = &options.setup.dir;
    if verdict.violations.is_empty() {
        // The result does not depend on the clean-up.
        let _ = std::fs::remove_dir_all(dir);
        return ExitCode::SUCCESS;
    }
    println!(
        "data and logs of the nodes: {}\nrepeat with: cargo xtask real --seed {} --kills {} --power-cuts {}",
        dir.display(),
        options.seed,
        options.kills,
        options.power_cuts
    );
    ExitCode::FAILURE
}
