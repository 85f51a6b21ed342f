//! `cargo xtask test`: both tiers of the tests (ADR 0131), ordered so that failures show early.

use std::ffi::OsString;
use std::io::{BufRead, BufReader, ErrorKind, Read};
use std::path::PathBuf;
use std::process::{Command, ExitStatus, Stdio};

use serde_json::Value;

use crate::run::{cargo, check, said, target, time_limit};
use crate::shared_build::{require_clippy, shared_cargo};
use crate::sim;

/// Most tests of real nodes wait, for elections, deadlines and mails.
const TESTS_PER_CORE: usize = 4;

/// Seeds of the simulator in the quick tier.
pub const QUICK_SEEDS: u64 = 20;
/// With so many seeds, every route has to succeed in the simulator.
const LONG_SEEDS: u64 = 100;

#[derive(clap::Args)]
pub struct Args {
    /// Add the long tests: hosts, page crawls, seasons, generated requests and more seeds. CI runs this.
    #[arg(long)]
    long: bool,
    /// Number of simulator seeds. Default: 20, and 100 with --long.
    #[arg(long)]
    seeds: Option<u64>,
    /// After the whole command has run for this many minutes, no seed beyond the first 20 is started. CI ends after 90.
    #[arg(long, default_value_t = 80)]
    minutes: u64,
}

/// Stops at the first part that fails. The seeds come last, because a slow machine can leave out some of them, but no test.
pub fn run(args: &Args) -> Result<(), String> {
    let has_time = time_limit(Some(args.minutes));
    let seeds = if args.long { LONG_SEEDS } else { QUICK_SEEDS };
    let seeds = args.seeds.unwrap_or(seeds);
    check(cargo(&["fmt", "--all", "--check"]))?;
    lint()?;
    sim::build(seeds)?;
    sim::test()?;
    tests(args.long, "all()")?;
    sim::sweep(1, seeds, |seed| seed <= QUICK_SEEDS || has_time())
}

/// Runs cargo to its end, and calls `each` with every line of the output that is piped.
fn follow(cargo: &mut Command, mut each: impl FnMut(&str)) -> Result<ExitStatus, String> {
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

/// Builds all tests, examples and benchmarks. A warning is a failure.
pub fn lint() -> Result<(), String> {
    require_clippy()?;
    let mut build = shared_cargo(&["test", "--no-run", "--message-format=json"]);
    // `--all-targets` would also compile the libraries without unit tests a second time, despite their `test = false`.
    build.args(["--tests", "--examples", "--bench=*"]);
    eprintln!("+ clippy, and the tests' build");
    let mut warnings = 0;
    let status = follow(build.stdout(Stdio::piped()), |line| {
        if let Some(text) = warning(line) {
            eprint!("{text}");
            warnings += 1;
        }
    })?;
    match status.success() && warnings == 0 {
        true => Ok(()),
        false => Err(format!("the build has {warnings} warnings and errors")),
    }
}

/// What the compiler reports in this line of `--message-format=json`.
fn warning(line: &str) -> Option<String> {
    let line: Value = serde_json::from_str(line).ok()?;
    let message = &line["message"];
    // The compiler's last line only counts its warnings.
    let is_count = message["level"] == "warning" && message["spans"] == Value::Array(Vec::new());
    let text = message["rendered"].as_str()?;
    (!is_count).then(|| text.to_owned())
}

/// Removes the file in which tests report that they lack a program, and returns its path.
fn reset_skipped_file() -> Result<PathBuf, String> {
    let skipped = target().join("skipped-tests");
    if let Err(error) = std::fs::remove_file(&skipped)
        && error.kind() != ErrorKind::NotFound
    {
        return Err(format!("{}: {error}", skipped.display()));
    }
    Ok(skipped)
}

/// Runs the tests that match nextest's `filter`, and prints one line with their total. `.config/nextest.toml` lists the long ones.
pub fn tests(with_long: bool, filter: &str) -> Result<(), String> {
    let skipped = reset_skipped_file()?;
    let threads = std::thread::available_parallelism().map_or(2, usize::from) * TESTS_PER_CORE;
    let mut run = shared_cargo(&["nextest", "run", "--tests", "--filterset", filter]);
    run.args((!with_long).then_some("--profile=quick"))
        .args(["--test-threads", &threads.to_string()])
        .env("PATH", path_with_runner()?)
        .env(test_programs::SKIPPED_FILE, &skipped);
    let mut counts = [0; 3];
    let status = follow(run.stderr(Stdio::piped()), |line| {
        println!("{line}");
        counts = summary(line).unwrap_or(counts);
    })?;
    let [run, passed, ignored] = counts;
    // They count as passed.
    let lacking = std::fs::read_to_string(&skipped).unwrap_or_default();
    print!("{lacking}");
    let lacking = lacking.lines().count() as u64;
    println!(
        "{} passed, {} failed, {} skipped",
        passed - lacking.min(passed),
        run - passed,
        ignored + lacking
    );
    if !with_long {
        println!("--long adds the long tests, which are counted as skipped");
    }
    match status.success() && passed > 0 {
        true => Ok(()),
        false => Err(format!("cargo nextest ended with {status}")),
    }
}

/// Runs the tests with these full `names` in the build of `cargo xtask test`, and shows their output. `target` is cargo's option
/// for the programs that contain them.
///
/// # Errors
/// If one of them fails, does not exist, or lacks a program that it needs.
pub fn named_tests(
    target: &str,
    names: &[&str],
    variables: &[(&str, OsString)],
) -> Result<(), String> {
    let skipped = reset_skipped_file()?;
    let mut run = shared_cargo(&["test", target]);
    run.args(["--", "--nocapture", "--exact"])
        .args(names)
        .envs(variables.iter().cloned())
        .env(test_programs::SKIPPED_FILE, &skipped);
    let mut passed = 0;
    let status = follow(run.stdout(Stdio::piped()), |line| {
        println!("{line}");
        passed += passed_tests(line).unwrap_or(0);
    })?;
    if !status.success() {
        return Err(format!("cargo test ended with {status}"));
    }
    if let Ok(lacking) = std::fs::read_to_string(&skipped) {
        return Err(lacking.trim_end().to_owned());
    }
    match passed == names.len() {
        true => Ok(()),
        false => Err(format!("{passed} tests ran instead of {names:?}")),
    }
}

/// The number in a line such as `test result: ok. 2 passed; 0 failed`.
fn passed_tests(line: &str) -> Option<usize> {
    let counts = line.strip_prefix("test result: ok. ")?;
    counts.split_once(" passed")?.0.parse().ok()
}

/// The path on which cargo finds `cargo-nextest`, which runs the tests of all programs side by side. It is installed below the
/// build directory if it is missing.
fn path_with_runner() -> Result<OsString, String> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let is_installed = said(Command::new("cargo-nextest").arg("--version")).is_ok();
    if is_installed {
        return Ok(path);
    }
    let program = test_programs::cargo("cargo-nextest", "cargo-nextest@0.9.143");
    let program =
        program.ok_or("the tests need cargo-nextest: cargo install --locked cargo-nextest")?;
    let folders = std::env::split_paths(&path);
    let folders = program.parent().map(Into::into).into_iter().chain(folders);
    std::env::join_paths(folders).map_err(|error| error.to_string())
}

/// Run, passed and skipped tests of a line such as `Summary [ 61.2s] 10 tests run: 8 passed (1 slow), 2 failed, 1 skipped`.
fn summary(line: &str) -> Option<[u64; 3]> {
    let (_, line) = line
        .trim_start()
        .strip_prefix("Summary [")?
        .split_once("] ")?;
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
    use super::{passed_tests, summary, warning};

    #[test]
    fn a_summary_line_is_counted_and_others_are_not() {
        let line = "     Summary [ 251.202s] 819 tests run: 815 passed (22 slow), 3 failed, 1 timed out, 2 skipped";
        assert_eq!(summary(line), Some([819, 815, 2]));
        let line = "     Summary [   0.013s] 1 test run: 1 passed, 0 skipped";
        assert_eq!(summary(line), Some([1, 1, 0]));
        let line = "     Summary [   2.013s] 3/9 tests run: 2 passed, 1 failed, 0 skipped";
        assert_eq!(summary(line), Some([3, 2, 0]));
        assert_eq!(summary("        PASS [   0.1s] a seat is sold once"), None);
        let line = "test result: ok. 2 passed; 0 failed; 0 ignored; 0 measured; 7 filtered out";
        assert_eq!(passed_tests(line), Some(2));
        assert_eq!(passed_tests("test a_seat_is_sold_once ... ok"), None);
    }

    #[test]
    fn warnings_and_errors_are_found_and_their_count_is_not_one_of_them() {
        let line = |level, spans| {
            format!(r#"{{"message":{{"level":"{level}","spans":{spans},"rendered":"unused"}}}}"#)
        };
        assert_eq!(warning(&line("warning", "[{}]")).as_deref(), Some("unused"));
        assert_eq!(warning(&line("error", "[]")).as_deref(), Some("unused"));
        assert_eq!(warning(&line("warning", "[]")), None);
        assert_eq!(
            warning(r#"{"reason":"build-finished","success":true}"#),
            None
        );
    }
}
