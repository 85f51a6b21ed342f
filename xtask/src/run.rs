//! Running other programs.

use std::io::{BufRead, BufReader, Read};
use std::path::PathBuf;
use std::process::{Command, ExitStatus};
use std::time::{Duration, Instant};

/// The workspace's root directory. `cargo run` names it, because checkouts in several folders can share the compiled
/// program.
pub fn root() -> PathBuf {
    let manifest = std::env::var_os("CARGO_MANIFEST_DIR");
    let manifest = manifest.unwrap_or_else(|| env!("CARGO_MANIFEST_DIR").into());
    PathBuf::from(manifest).join("..")
}

/// Cargo's target directory.
pub fn target() -> PathBuf {
    let elsewhere = std::env::var_os("CARGO_TARGET_DIR");
    root().join(elsewhere.unwrap_or_else(|| "target".into()))
}

#[expect(
    clippy::disallowed_methods,
    reason = "times the processes that simulate, from outside of all of them"
)]
pub fn now() -> Instant {
    Instant::now()
}

/// Starts a time limit. The returned function says whether time is left.
pub fn time_limit(minutes: Option<u64>) -> impl Fn() -> bool {
    let (started, limit) = (now(), minutes.map_or(Duration::MAX, Duration::from_mins));
    move || started.elapsed() < limit
}

/// `cargo` with these arguments, in the workspace's root directory.
pub fn cargo(words: &[&str]) -> Command {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let mut command = Command::new(cargo);
    command.args(words).current_dir(root());
    // They describe this program. `ring`, and with it most of the workspace, would be built again if they differed from
    // those of a `cargo test` without xtask.
    for (name, _) in std::env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
            command.env_remove(&name);
        }
    }
    command
}

/// Runs a command to its end.
///
/// # Errors
/// The command line and its exit status, if it fails.
pub fn check(mut command: Command) -> Result<(), String> {
    // Not to the standard output: `sim plan` writes a file there.
    eprintln!("+ {}", words(&command));
    let status = command
        .status()
        .map_err(|error| format!("{}: {error}", words(&command)))?;
    if status.success() {
        Ok(())
    } else {
        Err(format!("{} ended with {status}", words(&command)))
    }
}

/// Runs cargo to its end, and calls `each` with every line of the output that is piped.
pub fn follow(cargo: &mut Command, mut each: impl FnMut(&str)) -> Result<ExitStatus, String> {
    let failed = |error| format!("cargo: {error}");
    let mut child = cargo.spawn().map_err(failed)?;
    let output: Box<dyn Read> = match (child.stdout.take(), child.stderr.take()) {
        (Some(output), _) => Box::new(output),
        (None, errors) => Box::new(errors.expect("one of them is piped")),
    };
    for line in BufReader::new(output).lines() {
        each(&line.map_err(failed)?);
    }
    child.wait().map_err(failed)
}

/// A command's standard output.
///
/// # Errors
/// Its standard error, if it fails.
pub fn said(command: &mut Command) -> Result<String, String> {
    let program = command.get_program().to_string_lossy().into_owned();
    let done = command.output().map_err(|error| format!("{program}: {error}"))?;
    if done.status.success() {
        Ok(String::from_utf8_lossy(&done.stdout).into_owned())
    } else {
        Err(format!("{program}: {}", String::from_utf8_lossy(&done.stderr)))
    }
}

/// Runs a command to its end without showing its output.
///
/// # Errors
/// Its standard error, if it fails.
pub fn check_quietly(command: &mut Command) -> Result<(), String> {
    said(command).map(|_| ())
}

fn words(command: &Command) -> String {
    let args = command.get_args().map(|word| word.to_string_lossy().into_owned());
    std::iter::once(command.get_program().to_string_lossy().into_owned())
        .chain(args)
        .collect::<Vec<_>>()
        .join(" ")
}
