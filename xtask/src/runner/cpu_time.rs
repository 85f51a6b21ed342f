//! CPU time of each test, with its child processes.
//!
//! nextest starts every test through the hidden command `xtask cpu-time`, which appends a line to a file when the test
//! has ended. The kernel counts a process only for an ancestor that waits for it. On Linux, the command therefore
//! adopts the processes that a test kills without waiting, such as nodes and browsers.
//!
//! The time of a test that installs a program includes that. After each tier, the 30 largest tests are printed;
//! `target/cpu-times` and `target/cpu-times-long` have all.

use std::ffi::OsString;
use std::fs::File;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, exit};
use std::time::Duration;

use nix::errno::Errno;
use nix::sys::resource::{UsageWho, getrusage};
use nix::sys::time::TimeValLike;
use nix::sys::wait::{WaitPidFlag, WaitStatus, wait, waitpid};
use nix::unistd::Pid;

use super::folder::RunFolder;
use crate::files::at;
use crate::run::now;

/// Has a line for each test that has ended by itself: its CPU seconds, its package and its name.
pub(super) const FILE: &str = "cpu-times";

/// How long the processes of a test that has ended are waited for. Those that continue to run are not counted.
const ORPHANS_WAIT_MAX: Duration = Duration::from_secs(1);

#[derive(clap::Args)]
pub struct Args {
    /// The file to which the line is appended.
    file: PathBuf,
    /// The test program.
    program: PathBuf,
    /// Its arguments.
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    arguments: Vec<OsString>,
}

/// Cargo's setting by which tests append their times to a file in `folder`.
pub(super) fn runner_setting(folder: &RunFolder) -> Result<String, String> {
    // Not `current_exe`, whose file the build may have replaced. A link, because another build can do so while tests
    // are starting.
    let program = PathBuf::from(std::env::args_os().next().unwrap_or_default());
    let link = folder.file("xtask");
    let linked = std::fs::hard_link(&program, &link);
    linked
        .or_else(|_| std::fs::copy(&program, &link).map(drop))
        .map_err(at(&program))?;
    let words = [link, "cpu-time".into(), folder.file(FILE)];
    let words = words.each_ref().map(|word| word.to_string_lossy());
    // A JSON array of strings is valid TOML.
    Ok(format!("target.'cfg(all())'.runner={}", serde_json::json!(words)))
}

/// Runs a test program, and ends this process with its exit code, or with 128 plus the number of the signal that has
/// ended it.
pub fn run(args: &Args) -> Result<(), String> {
    #[cfg(target_os = "linux")]
    nix::sys::prctl::set_child_subreaper(true).map_err(|error| format!("prctl: {error}"))?;
    let child = Command::new(&args.program).args(&args.arguments).spawn();
    let child = child.map_err(at(&args.program))?.id();
    let code = wait_for(Pid::from_raw(child.cast_signed()));
    let code = code.map_err(|error| format!("wait: {error}"))?;
    // nextest also starts the program to list its tests.
    let mut rest = args.arguments.iter().skip_while(|word| *word != "--exact");
    if let Some(name) = rest.nth(1) {
        let package = std::env::var("CARGO_PKG_NAME").unwrap_or_default();
        let line = format!("{:.3} {package} {}\n", children_s()?, name.display());
        let file = File::options().create(true).append(true).open(&args.file);
        // One write, so that the lines of concurrent tests do not mix.
        let written = file.and_then(|mut file| file.write_all(line.as_bytes()));
        written.map_err(at(&args.file))?;
    }
    exit(code)
}

/// Waits for `test` and for adopted processes. Returns the exit code of `test`.
#[expect(clippy::disallowed_methods, reason = "waits for real processes")]
fn wait_for(test: Pid) -> Result<i32, Errno> {
    let code = loop {
        match wait()? {
            WaitStatus::Exited(pid, code) if pid == test => break code,
            WaitStatus::Signaled(pid, signal, _) if pid == test => {
                eprintln!("the test was ended by {signal:?}");
                break 128 + signal as i32;
            }
            _ => {}
        }
    };
    let ended = now();
    while ended.elapsed() < ORPHANS_WAIT_MAX {
        match waitpid(None, Some(WaitPidFlag::WNOHANG)) {
            Err(Errno::ECHILD) => break,
            Err(error) => return Err(error),
            Ok(WaitStatus::StillAlive) => std::thread::sleep(Duration::from_millis(10)),
            Ok(_) => {}
        }
    }
    Ok(code)
}

/// User and system time of all descendants that have ended and were waited for.
pub fn children_s() -> Result<f64, String> {
    let usage = getrusage(UsageWho::RUSAGE_CHILDREN);
    let usage = usage.map_err(|error| format!("getrusage: {error}"))?;
    Ok((usage.user_time() + usage.system_time()).num_microseconds() as f64 / 1e6)
}

/// The `largest` times in the text of [`FILE`], and the total of all.
pub(super) fn table(text: &str, largest: usize) -> Result<String, String> {
    let mut tests = Vec::new();
    for line in text.lines() {
        let parts = line.split_once(' ');
        let test = parts.and_then(|(seconds, name)| Some((seconds.parse::<f64>().ok()?, name)));
        tests.push(test.ok_or_else(|| format!("{line:?} does not begin with a time"))?);
    }
    tests.sort_by(|one, other| other.0.total_cmp(&one.0));
    let rows = tests.iter().take(largest);
    let rows = rows.map(|(seconds, name)| format!("{seconds:8.1} s  {name}\n"));
    let total: f64 = tests.iter().map(|(seconds, _)| seconds).sum();
    Ok(format!(
        "{}{total:8.1} s  of CPU time in all tests, with their child processes\n",
        rows.collect::<String>()
    ))
}

#[cfg(test)]
mod tests {
    use super::table;

    #[test]
    fn the_largest_tests_come_first_and_the_total_includes_the_others() {
        let times = "0.250 api small\n12.000 usher sale\n9.500 ledger rules\n0.250 api other\n";
        let expected = "    12.0 s  usher sale\n     9.5 s  ledger rules\n    22.0 s  of CPU time in all tests, with their child processes\n";
        assert_eq!(table(times, 2).as_deref(), Ok(expected));
        assert!(table("usher sale\n", 2).is_err());
    }
}
