//! `cargo xtask check`: the quick loop while working on a package.

use crate::{sim, test};

/// The simulator has no pages and starts no command, and the others only compute.
const NOT_SIMULATED: [&str; 7] = [
    "charts",
    "ticket-files",
    "web",
    "web-back-office",
    "export",
    "workload",
    "usher",
];

#[derive(clap::Args)]
pub struct Args {
    /// The packages that were changed, for example `web`.
    #[arg(required = true)]
    packages: Vec<String>,
    /// Add their long tests.
    #[arg(long)]
    long: bool,
    /// Number of simulator seeds, if the simulator runs one of the packages.
    #[arg(long, default_value_t = test::QUICK_SEEDS)]
    seeds: u64,
}

/// Lints everything that depends on the packages, and runs their tests and the unit tests of what depends on them.
pub fn run(args: &Args) -> Result<(), String> {
    test::lint()?;
    let tests = args.packages.iter().map(|name| {
        let own = match name.as_str() {
            // These have their integration tests in another package.
            "web-back-office" => "web",
            name if name.starts_with("services-") => "api",
            name => name,
        };
        format!("package({own}) or (rdeps({name}) and kind(lib))")
    });
    test::tests(args.long, &tests.collect::<Vec<_>>().join(" or "))?;
    let is_simulated = |name: &String| !NOT_SIMULATED.contains(&name.as_str());
    if args.seeds > 0 && args.packages.iter().any(is_simulated) {
        sim::build(args.seeds)?;
        sim::sweep(1, args.seeds, |_| true)?;
    }
    Ok(())
}
