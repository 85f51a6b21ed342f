//! Programs that some tests need and that are not built here: proxies, browsers, generators of clients.
//!
//! As root on Debian they are installed. Elsewhere a test that lacks one names it, and is counted as skipped by
//! `cargo xtask test --long`. With `CI=true` a skipped test is a failure.
//!
//! ```no_run
//! # use test_programs::debian;
//! let Some(nginx) = debian("nginx", "nginx") else {
//!     return;
//! };
//! ```

mod install;

use std::fs::File;
use std::io::Write;
use std::path::PathBuf;

/// The environment variable with the file to which skipped tests are added, a line each. Set by `cargo xtask test`.
/// Nodes refuse unknown variables that begin with `USHER_`.
pub const SKIPPED_FILE: &str = "SKIPPED_TESTS";

/// The environment variable that is set while the first tier runs, whose tests must not need outside programs.
pub const FIRST_TIER: &str = "FIRST_TIER";

/// The program `name` from the Debian package `package`. `None`: it is missing, and the calling test is skipped.
pub fn debian(name: &str, package: &str) -> Option<PathBuf> {
    refuse_in_first_tier();
    // A package that another test is installing has its program on the path before it works.
    drop(install::lock("apt"));
    let found = install::on_path(name).or_else(|| {
        install::apt(package);
        install::on_path(name)
    });
    if found.is_none() {
        missing(&format!("needs {name} (Debian package {package})"));
    }
    found
}

/// The folder with PostgreSQL's programs, which Debian keeps out of the path. `None`: they are missing, and the calling
/// test is skipped.
pub fn postgres() -> Option<PathBuf> {
    refuse_in_first_tier();
    let found = install::postgres().or_else(|| {
        install::apt("postgresql");
        install::postgres()
    });
    if found.is_none() {
        missing("needs PostgreSQL (Debian package postgresql)");
    }
    found
}

/// The program `name` of Python packages, for example `schemathesis==4.1.0`, separated by spaces. They are installed
/// below the build directory. `None`: that was not possible, and the calling test is skipped.
pub fn python(name: &str, package: &str) -> Option<PathBuf> {
    refuse_in_first_tier();
    let found = install::python(name, package);
    found
        .map_err(|why| missing(&format!("needs {name} (Python package {package}): {why}")))
        .ok()
}

/// The program `name` of npm packages, for example `@redocly/cli@2.0.0`, separated by spaces. They are installed below
/// the build directory.
/// `None`: that was not possible, and the calling test is skipped.
pub fn npm(name: &str, package: &str) -> Option<PathBuf> {
    refuse_in_first_tier();
    let found = install::npm(name, package);
    found
        .map_err(|why| missing(&format!("needs {name} (npm package {package}): {why}")))
        .ok()
}

/// The folder `node_modules` with these npm packages, as for [`npm`]. `None`: they could not be installed, and the
/// calling test is skipped.
pub fn npm_packages(package: &str) -> Option<PathBuf> {
    refuse_in_first_tier();
    let found = install::npm_packages(package);
    found
        .map_err(|why| missing(&format!("needs npm packages ({package}): {why}")))
        .ok()
}

/// The program `name` of a crate, for example `cargo-deny@0.22.2`. It is built below the build directory, which takes
/// minutes. `None`: that was not possible, and the calling test is skipped.
pub fn cargo(name: &str, package: &str) -> Option<PathBuf> {
    refuse_in_first_tier();
    let found = install::cargo(name, package);
    found
        .map_err(|why| missing(&format!("needs {name} (crate {package}): {why}")))
        .ok()
}

fn refuse_in_first_tier() {
    assert!(
        std::env::var_os(FIRST_TIER).is_none(),
        "this test needs an outside program: leave it out of the first tier in .config/nextest.toml"
    );
}

/// A program is missing: fails with `CI=true`, and counts the calling test as skipped otherwise.
fn missing(reason: &str) {
    let is_ci = std::env::var("CI").as_deref() == Ok("true");
    assert!(!is_ci, "a test {reason}");
    skip(reason);
}

/// Counts the calling test as skipped, because the system does not permit what it needs. The caller has to return.
pub fn skip(reason: &str) {
    let thread = std::thread::current();
    let line = format!("{} was skipped: it {reason}", thread.name().unwrap_or("a test"));
    eprintln!("{line}");
    if let Some(path) = std::env::var_os(SKIPPED_FILE) {
        let file = File::options().create(true).append(true).open(path);
        let written = file.and_then(|mut file| writeln!(file, "{line}"));
        written.expect("the file of skipped tests can be written");
    }
}
