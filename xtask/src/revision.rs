//! Programs of other revisions, built in git worktrees below the target directory.

use std::path::PathBuf;
use std::process::Command;

use crate::run::{cargo, check, root, target};

/// Builds the program of this release and of earlier ones, whatever their crates are called.
pub const BUILD: [&str; 5] = ["build", "--locked", "--release", "--bin", "usher"];

/// The program of a revision. It is built once and kept.
pub fn program(revision: &str) -> Result<PathBuf, String> {
    let commit = git_output(&["rev-parse", "--short=12", &format!("{revision}^{{commit}}")]);
    let commit = commit.ok_or_else(|| format!("{revision} is no commit of this repository"))?;
    let place = target().join("previous");
    let kept = place.join(format!("usher-{commit}"));
    if kept.exists() {
        return Ok(kept);
    }
    // All revisions share their compiled dependencies. Cargo tells their own crates apart only by the times of files,
    // so each build needs a new checkout.
    let source = place.join("source");
    if source.exists() {
        std::fs::remove_dir_all(&source).map_err(|error| format!("{}: {error}", source.display()))?;
    }
    let mut worktree = git(&["worktree", "add", "--force", "--detach"]);
    worktree.arg(&source).arg(&commit);
    check(worktree)?;
    let built = place.join("target");
    let mut build = cargo(&BUILD);
    build.current_dir(&source).env("CARGO_TARGET_DIR", &built);
    check(build)?;
    std::fs::rename(built.join("release/usher"), &kept).map_err(|error| format!("{}: {error}", kept.display()))?;
    Ok(kept)
}

/// The first line that git prints; `None` if git fails or prints nothing.
pub fn git_output(words: &[&str]) -> Option<String> {
    let told = git(words).output().ok()?;
    let text = String::from_utf8_lossy(&told.stdout);
    let line = text.lines().next()?.trim().to_owned();
    (told.status.success() && !line.is_empty()).then_some(line)
}

fn git(words: &[&str]) -> Command {
    let mut git = Command::new("git");
    git.current_dir(root()).args(words);
    git
}
