//! `cargo xtask check`: the narrow loop while working on a package.

use crate::runner::{Selection, Tier, lint};
use crate::shared_build::Packages;
use crate::{sim, test};

/// The simulator has no pages and starts no command, and the others only compute.
const NOT_SIMULATED: [&str; 8] = [
    "charts",
    "ticket-files",
    "web",
    "web-back-office",
    "export",
    "workload",
    "usher",
    "xtask",
];
/// Number of tests whose CPU time is printed.
const LARGEST: usize = 3;

#[derive(clap::Args)]
pub struct Args {
    /// The package that was changed, for example `services-sale`. Separate several with commas.
    package: String,
    /// Runs only the tests whose names contain this text, for example `refunds::`.
    filter: Option<String>,
    /// Add the package's tests of the long tier.
    #[arg(long)]
    long: bool,
    /// Also lint everything, run the tests of dependent packages, and run seeds if the simulator contains the package.
    #[arg(long)]
    all: bool,
    /// Number of simulator seeds with --all.
    #[arg(long, requires = "all", default_value_t = test::SEEDS_MIN)]
    seeds: u64,
    /// Further options of `cargo nextest run`, such as `--no-capture` or `--run-ignored=only`.
    #[arg(last = true)]
    nextest: Vec<String>,
}

/// The package whose test programs contain the tests of `package`.
fn tested_in(package: &str) -> &str {
    match package {
        "export" => "usher",
        "web-back-office" => "web",
        "services-base" | "services-sale" | "services-after-sale" | "services-back-office" => "api",
        _ => package,
    }
}

/// Builds and lints the test programs of the packages with what they depend on, and runs their tests.
pub fn run(args: &Args) -> Result<(), String> {
    let changed: Vec<&str> = args.package.split(',').collect();
    let tested: Vec<&str> = changed.iter().map(|name| tested_in(name)).collect();
    let (packages, targets) = if args.all {
        (Packages::All, &["--tests", "--examples", "--bench=*"][..])
    } else {
        (Packages::Only(&tested), &["--tests"][..])
    };
    lint(packages, targets)?;
    let filterset = changed.iter().map(|name| format!("rdeps(={name})"));
    let arguments = args.filter.iter().chain(&args.nextest);
    let selection = Selection {
        packages,
        tier: if args.long { Tier::Both } else { Tier::First },
        filterset: &filterset.collect::<Vec<_>>().join(" or "),
        arguments: &arguments.map(String::as_str).collect::<Vec<_>>(),
    };
    selection.run(LARGEST, None)?;
    let is_simulated = |name: &&str| !NOT_SIMULATED.contains(name);
    if args.all && args.seeds > 0 && changed.iter().any(is_simulated) {
        sim::build(args.seeds)?;
        sim::sweep(1, args.seeds, |_, _| true)?;
    }
    Ok(())
}
