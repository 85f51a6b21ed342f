//! Runs of cargo-nextest, which starts the tests of all programs side by side, each in its own process.

use std::ffi::OsString;
use std::path::Path;
use std::process::{Command, Stdio};

use super::cpu_time;
use super::folder::{RunFolder, SKIPPED};
use crate::files::at;
use crate::run::{follow, said};
use crate::shared_build::{Packages, shared_cargo};

/// Most tests of real nodes wait, for elections, deadlines and emails.
const TESTS_PER_CORE: usize = 4;

/// `.config/nextest.toml` defines the first tier. The long one is its complement, so no test can drop out of both.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tier {
    First,
    Long,
    Both,
}

/// The tests of one run.
pub struct Selection<'a> {
    /// The packages whose test programs are built.
    pub packages: Packages<'a>,
    pub tier: Tier,
    /// An expression in nextest's language of filters.
    pub filterset: &'a str,
    /// Further arguments of nextest: a text that the tests' names must contain, and options.
    pub arguments: &'a [&'a str],
}

impl Selection<'_> {
    /// All tests of a tier.
    pub fn all(tier: Tier) -> Self {
        Self {
            packages: Packages::All,
            tier,
            filterset: "all()",
            arguments: &[],
        }
    }

    /// Runs the tests. Prints their CPU time with that of the `largest` ones, and one line with their numbers. The
    /// times of all are written to `times_file`.
    ///
    /// # Errors
    /// If a test fails, or none is selected.
    pub fn run(&self, largest: usize, times_file: Option<&Path>) -> Result<(), String> {
        let folder = RunFolder::create()?;
        let mut run = self.command()?;
        run.args(["--config", &cpu_time::runner_setting(&folder)?])
            .env(test_programs::SKIPPED_FILE, folder.file(SKIPPED));
        let mut counts = None;
        let status = follow(run.stderr(Stdio::piped()), |line| {
            println!("{line}");
            counts = summary(line).or(counts);
        })?;
        let failed = || format!("cargo nextest ended with {status}");
        let [run, passed, left_out] = counts.ok_or_else(failed)?;
        if run == 0 {
            return Err(match self.tier {
                Tier::First => "no test of the first tier is selected; --long adds the others",
                Tier::Long | Tier::Both => "no test is selected",
            }
            .to_owned());
        }
        let times = folder.read(cpu_time::FILE)?;
        if let Some(file) = times_file {
            std::fs::write(file, &times).map_err(at(file))?;
        }
        print!("{}", cpu_time::table(&times, largest)?);
        // They count as passed.
        let lacking = folder.read(SKIPPED)?;
        print!("{lacking}");
        let lacking = lacking.lines().count() as u64;
        println!(
            "{} passed, {} failed, {lacking} skipped, {left_out} not selected",
            passed - lacking.min(passed),
            run - passed,
        );
        status.success().then_some(()).ok_or_else(failed)
    }

    fn command(&self) -> Result<Command, String> {
        let threads = std::thread::available_parallelism().map_or(2, usize::from) * TESTS_PER_CORE;
        let tier = match self.tier {
            Tier::First => "default()",
            Tier::Long => "not default()",
            Tier::Both => "all()",
        };
        let mut run = shared_cargo(&["nextest", "run", "--tests"], self.packages);
        run.args(["--profile=first", "--ignore-default-filter", "--filterset"])
            .arg(format!("({tier}) and ({})", self.filterset))
            .args(["--test-threads", &threads.to_string()])
            .args(self.arguments)
            .env("PATH", path_with_runner()?);
        if self.tier == Tier::First {
            run.env(test_programs::FIRST_TIER, "true");
        }
        Ok(run)
    }
}

/// The path on which cargo finds `cargo-nextest`, which runs the tests of all programs side by side. It is installed
/// below the build directory if it is missing.
fn path_with_runner() -> Result<OsString, String> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let is_installed = said(Command::new("cargo-nextest").arg("--version")).is_ok();
    if is_installed {
        return Ok(path);
    }
    let program = test_programs::cargo("cargo-nextest", "cargo-nextest@0.9.143");
    let program = program.ok_or("the tests need cargo-nextest: cargo install --locked cargo-nextest")?;
    let folders = std::env::split_paths(&path);
    let folders = program.parent().map(Into::into).into_iter().chain(folders);
    std::env::join_paths(folders).map_err(|error| error.to_string())
}

/// Run, passed and skipped tests of a line such as
/// `Summary [ 61.2s] 10 tests run: 8 passed (1 slow), 2 failed, 1 skipped`.
fn summary(line: &str) -> Option<[u64; 3]> {
    let (_, line) = line.trim_start().strip_prefix("Summary [")?.split_once("] ")?;
    let (run, counts) = line.split_once(" run: ")?;
    let number = |text: &str| text.split(['/', ' ']).next()?.parse().ok();
    let count = |name: &str| {
        let mut counts = counts.split(", ");
        let count = counts.find(|count| count.split(' ').nth(1) == Some(name));
        count.map_or(Some(0), number)
    };
    Some([number(run)?, count("passed")?, count("skipped")?])
}

#[cfg(test)]
mod tests {
    use super::summary;

    #[test]
    fn a_summary_line_is_counted_and_others_are_not() {
        let line = "     Summary [ 251.202s] 819 tests run: 815 passed (22 slow), 3 failed, 1 timed out, 2 skipped";
        assert_eq!(summary(line), Some([819, 815, 2]));
        let line = "     Summary [   0.013s] 1 test run: 1 passed, 0 skipped";
        assert_eq!(summary(line), Some([1, 1, 0]));
        let line = "     Summary [   2.013s] 3/9 tests run: 2 passed, 1 failed, 0 skipped";
        assert_eq!(summary(line), Some([3, 2, 0]));
        assert_eq!(summary("        PASS [   0.1s] a seat is sold once"), None);
    }
}
