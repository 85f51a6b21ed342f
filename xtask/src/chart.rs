//! `cargo xtask chart`: test of the Helm chart with a real Kubernetes control plane (`sim-tests/hosts/chart/`).

use std::path::PathBuf;
use std::process::Command;

use crate::dist;
use crate::files::{at, empty_folder};
use crate::run::{check, root, target};

/// Programs and their Debian packages.
const PROGRAMS: [(&str, &str); 7] = [
    ("python3", "python3"),
    ("ip", "iproute2"),
    ("openssl", "openssl"),
    ("socat", "socat"),
    ("curl", "curl"),
    ("jq", "jq"),
    ("git", "git"),
];

#[derive(clap::Args)]
pub struct Args {
    /// Takes this program instead of building one.
    #[arg(long, value_name = "FILE")]
    binary: Option<PathBuf>,
}

pub fn run(args: &Args) -> Result<(), String> {
    for (name, package) in PROGRAMS {
        test_programs::debian(name, package).ok_or_else(|| format!("{name} is missing"))?;
    }
    let postgres = test_programs::postgres().ok_or("PostgreSQL is missing")?;
    let program = match &args.binary {
        Some(binary) => binary.canonicalize().map_err(at(binary))?,
        None => dist::plain_build("dev")?,
    };
    let folder = target().join("chart");
    empty_folder(&folder)?;
    let mut test = Command::new("python3");
    test.current_dir(root().join("sim-tests/hosts"));
    test.args(["-B", "-m", "chart"]).args([program, postgres, folder]);
    check(test)
}
