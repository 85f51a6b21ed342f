//! `cargo xtask record`: writes the folder of a release, `cli/releases/VERSION-COMMIT`, with which the tests compare all later
//! programs (`cli/tests/releases`, ADR 0039).

use std::path::PathBuf;

use crate::revision::{git_output, program};
use crate::run::root;
use crate::runner::named_tests;

/// Records a release if these variables are set.
const TEST: &str = "releases::a_release_can_be_recorded_and_offers_what_all_others_have_offered";

#[derive(clap::Args)]
pub struct Args {
    /// Git revision of the release.
    #[arg(default_value = "HEAD")]
    revision: String,
    /// The program of that revision. By default it is built.
    #[arg(long)]
    program: Option<PathBuf>,
}

pub fn run(args: &Args) -> Result<(), String> {
    let unknown = || format!("git does not know {}", args.revision);
    let commit = git_output(&["rev-parse", "--short=7", &args.revision]).ok_or_else(unknown)?;
    let version = version(&commit).ok_or_else(|| format!("{commit} has no version"))?;
    let folder = root()
        .join("cli/releases")
        .join(format!("{version}-{commit}"));
    if folder.exists() {
        let folder = folder.display();
        return Err(format!(
            "{folder} exists. Delete it to record the release again"
        ));
    }
    let program = match &args.program {
        Some(program) => program
            .canonicalize()
            .map_err(|error| format!("{}: {error}", program.display()))?,
        None => program(&commit)?,
    };
    let variables = [
        ("RECORD_PROGRAM", program.into_os_string()),
        ("RECORD_TO", folder.clone().into_os_string()),
    ];
    named_tests("--test=nodes", &[TEST], &variables)?;
    match folder.join("answers.jsonl").is_file() {
        true => Ok(()),
        false => Err(format!(
            "the test {TEST} did not write {}",
            folder.display()
        )),
    }
}

/// `0.2` for a commit with version 0.2.0.
fn version(commit: &str) -> Option<String> {
    let manifest = git_output(&[
        "grep",
        "-h",
        "--max-count=1",
        "^version = ",
        commit,
        "--",
        "Cargo.toml",
    ])?;
    let version = manifest.split('"').nth(1)?;
    let (release, _) = version.rsplit_once('.')?;
    Some(release.to_owned())
}
