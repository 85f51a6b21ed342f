//! Single tests that a command runs with its own variables, such as the recording of a release.

use std::ffi::OsString;
use std::process::Stdio;

use super::folder::{RunFolder, SKIPPED};
use crate::run::follow;
use crate::shared_build::{Packages, shared_cargo};

/// Runs the tests with these full `names` in the build of `cargo xtask test`, and shows their output. `target` is
/// cargo's option for the programs that contain them.
///
/// # Errors
/// If one of them fails, does not exist, or lacks a program that it needs.
pub fn named_tests(target: &str, names: &[&str], variables: &[(&str, OsString)]) -> Result<(), String> {
    let folder = RunFolder::create()?;
    let mut run = shared_cargo(&["test", target], Packages::All);
    run.args(["--", "--nocapture", "--exact"])
        .args(names)
        .envs(variables.iter().cloned())
        .env(test_programs::SKIPPED_FILE, folder.file(SKIPPED));
    let mut passed = 0;
    let status = follow(run.stdout(Stdio::piped()), |line| {
        println!("{line}");
        passed += passed_tests(line).unwrap_or(0);
    })?;
    if !status.success() {
        return Err(format!("cargo test ended with {status}"));
    }
    let lacking = folder.read(SKIPPED)?;
    if !lacking.is_empty() {
        return Err(lacking.trim_end().to_owned());
    }
    if passed == names.len() {
        Ok(())
    } else {
        Err(format!("{passed} tests ran instead of {names:?}"))
    }
}

/// The number in a line such as `test result: ok. 2 passed; 0 failed`.
fn passed_tests(line: &str) -> Option<usize> {
    let counts = line.strip_prefix("test result: ok. ")?;
    counts.split_once(" passed")?.0.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::passed_tests;

    #[test]
    fn only_the_result_line_counts_passed_tests() {
        let line = "test result: ok. 2 passed; 0 failed; 0 ignored; 0 measured; 7 filtered out";
        assert_eq!(passed_tests(line), Some(2));
        assert_eq!(passed_tests("test a_seat_is_sold_once ... ok"), None);
    }
}
