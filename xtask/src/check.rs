//! `cargo xtask check`: the quick loop while working on a package.

use crate::run::FEATURES;
use crate::{sim, test};

/// The simulator sends no request to the pages and starts no command, and the others only compute.
const NOT_SIMULATED: [&str; 8] = [
    "charts",
    "ticket-files",
    "web",
    "back-office",
    "ops",
    "export",
    "workload",
    "usher",
];

#[derive(clap::Args)]
pub struct Args {
    /// The packages that were changed, for example `web`.
    #[arg(required = true)]
    packages: Vec<String>,
    /// Number of simulator seeds, if the simulator runs one of the packages.
    #[arg(long, default_value_t = 20)]
    seeds: u64,
}

/// Lints everything that depends on the packages, and runs their tests and the unit tests of what depends on them.
pub fn run(args: &Args) -> Result<(), String> {
    let everything = ["--workspace", FEATURES];
    test::lint(&everything)?;
    let tests = args
        .packages
        .iter()
        .map(|name| format!("package({name}) or (rdeps({name}) and kind(lib))"));
    let tests = tests.collect::<Vec<_>>().join(" or ");
    test::tests(&[&everything[..], &["-E", &tests]].concat())?;
    let is_simulated = |name: &String| !NOT_SIMULATED.contains(&name.as_str());
    if args.seeds > 0 && args.packages.iter().any(is_simulated) {
        sim::build(args.seeds)?;
        sim::sweep(args.seeds)?;
    }
    Ok(())
}
