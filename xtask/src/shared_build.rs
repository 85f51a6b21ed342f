//! The one build from which the program, the lints and the tests come (ADR 0131).
//!
//! Cargo compiles a crate again if its features or the compiler's wrapper differ. So all commands get the features of
//! the whole workspace, with the dependencies of its tests.

use std::os::unix::process::CommandExt;
use std::process::Command;

use crate::run::{cargo, check, said, target};

/// The compiler with clippy's lints. `cargo clippy` would check all dependencies once more.
const CLIPPY: &str = "clippy-driver";

/// The packages whose targets a command builds.
#[derive(Clone, Copy)]
pub enum Packages<'a> {
    All,
    Except(&'a str),
    Only(&'a [&'a str]),
}

#[derive(clap::Args)]
pub struct Args {
    /// The arguments of `usher`, for example `dev` or `demo --chaos`.
    #[arg(required = true, trailing_var_arg = true, allow_hyphen_values = true)]
    arguments: Vec<String>,
}

/// Builds `usher`, and replaces this process with it, so that it gets the signals and sets the exit code.
pub fn run(args: &Args) -> Result<(), String> {
    let mut build = shared_cargo(&["build"], Packages::All);
    // Only an example or a test makes cargo add the features that tests need. This is the smallest one.
    build.args(["--bin=usher", "--example=xtask"]);
    check(build)?;
    let program = target().join("debug/usher");
    let error = Command::new(&program).args(&args.arguments).exec();
    Err(format!("{}: {error}", program.display()))
}

/// A command of cargo for this build. Without clippy, it uses the plain compiler.
pub fn shared_cargo(words: &[&str], packages: Packages<'_>) -> Command {
    let mut command = cargo(words);
    command.arg("--locked");
    match packages {
        Packages::All => command.arg("--workspace"),
        Packages::Except(name) => command.args(["--workspace", "--exclude", name]),
        Packages::Only(names) => command
            .arg("--package=shared-features")
            .args(names.iter().map(|name| format!("--package={name}"))),
    };
    if require_clippy().is_ok() {
        command.env("RUSTC_WORKSPACE_WRAPPER", CLIPPY);
    }
    command
}

/// # Errors
/// If clippy is not installed, as in rustup's minimal profile.
pub fn require_clippy() -> Result<(), String> {
    match said(Command::new(CLIPPY).arg("--version")) {
        Ok(_) => Ok(()),
        Err(error) => Err(format!("the lints need clippy (rustup component add clippy): {error}")),
    }
}
