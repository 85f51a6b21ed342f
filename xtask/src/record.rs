//! `cargo xtask record`: writes the folder of a release, `cli/releases/VERSION-COMMIT`, with which the tests compare
//! all later programs (`cli/tests/releases`, ADR 0015). It becomes the previous release, the only one whose interfaces
//! are kept.

use std::fs;
use std::path::PathBuf;

use crate::files::at;
use crate::revision::{git_output, program};
use crate::run::root;
use crate::runner::named_tests;

/// Each writes a part of the folder if the variables are set.
const TESTS: [&str; 3] = [
    "releases::a_release_can_be_recorded_and_offers_what_the_previous_one_has_offered",
    "releases::a_killed_cluster_can_be_recorded",
    "releases::a_node_that_is_killed_in_an_upgrade_can_be_recorded",
];
const RELEASES: &str = "cli/releases";
const INTERFACES: &str = "interfaces";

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
    let folder = root().join(RELEASES).join(format!("{version}-{commit}"));
    if folder.exists() {
        return Err(format!("{} exists", folder.display()));
    }
    let program = match &args.program {
        Some(program) => program
            .canonicalize()
            .map_err(|error| format!("{}: {error}", program.display()))?,
        None => program(&commit)?,
    };
    let previous = previous_release()?;
    // The tests must not find an unfinished folder among the releases.
    let unfinished = root().join("out/recording");
    if unfinished.exists() {
        fs::remove_dir_all(&unfinished).map_err(at(&unfinished))?;
    }
    let variables = [
        ("RECORD_PROGRAM", program.into_os_string()),
        ("RECORD_TO", unfinished.clone().into_os_string()),
    ];
    named_tests("--test=nodes", &TESTS, &variables)?;
    fs::rename(&unfinished, &folder).map_err(at(&unfinished))?;
    let replaced = root().join(RELEASES).join(&previous).join(INTERFACES);
    fs::remove_dir_all(&replaced).map_err(at(&replaced))?;
    println!("Recorded {version}-{commit}, and deleted the interfaces of {previous}.");
    println!("Delete the entries about those interfaces from {RELEASES}/intended.toml.");
    Ok(())
}

/// `VERSION-COMMIT` of the release that was recorded last.
pub fn previous_release() -> Result<String, String> {
    let releases = root().join(RELEASES);
    for entry in fs::read_dir(&releases).map_err(at(&releases))? {
        let entry = entry.map_err(at(&releases))?;
        if entry.path().join(INTERFACES).is_dir() {
            return Ok(entry.file_name().display().to_string());
        }
    }
    Err(format!("no release in {RELEASES} has {INTERFACES}"))
}

/// `0.2` for a commit with version 0.2.0.
fn version(commit: &str) -> Option<String> {
    let manifest = git_output(&["grep", "-h", "--max-count=1", "^version = ", commit, "--", "Cargo.toml"])?;
    let version = manifest.split('"').nth(1)?;
    let (release, _) = version.rsplit_once('.')?;
    Some(release.to_owned())
}
