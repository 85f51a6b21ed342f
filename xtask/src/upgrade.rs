//! `cargo xtask upgrade`: rolling upgrades from released programs to this one, there and back, while a cluster sells.

use std::process::Command;

use crate::revision::{BUILD, program};
use crate::run::{cargo, check, root, target};

#[derive(clap::Args)]
pub struct Args {
    /// Git revisions to start with, separated by commas. Default: every released one.
    #[arg(long, value_delimiter = ',', value_name = "COMMIT")]
    from: Vec<String>,
    /// Upgrades from each of them.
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
    let from = match args.from.is_empty() {
        true => released()?,
        false => args.from.clone(),
    };
    check(cargo(&BUILD))?;
    for tag in &from {
        let older = program(tag)?;
        for run in 1..=args.runs {
            println!("from {tag}, run {run} of {}", args.runs);
            let mut demo = Command::new(target().join("release/usher"));
            demo.current_dir(root()).arg("demo");
            demo.arg("--upgrade-from").arg(&older);
            demo.arg("--seats").arg(args.seats.to_string());
            demo.arg("--buyers").arg(args.buyers.to_string());
            demo.args(["--hold-seconds", HOLD_SECONDS]);
            demo.args(["--shard-nodes", "3", "--fronts", "2"]);
            check(demo)?;
        }
    }
    Ok(())
}

/// The commits of all releases: `cli/releases/VERSION-COMMIT`.
fn released() -> Result<Vec<String>, String> {
    let folder = root().join("cli/releases");
    let failed = |error| format!("{}: {error}", folder.display());
    let mut commits = Vec::new();
    for entry in std::fs::read_dir(&folder).map_err(failed)? {
        let name = entry.map_err(failed)?.file_name();
        let commit = name.to_str().and_then(|name| name.rsplit_once('-'));
        commits.extend(commit.map(|(_, commit)| commit.to_owned()));
    }
    commits.sort_unstable();
    Ok(commits)
}
