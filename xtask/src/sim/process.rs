//! Builds the simulator and runs it, one process per run.
//!
//! It is built with `--cfg madsim`, with debug assertions and without the pages, and only its hot code is optimized.
//! From 2,000 runs on, everything is optimized, also at link time, which shortens each run but takes several times as
//! long to build.

use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, OnceLock, mpsc};
use std::time::Duration;

use crate::run::{check, root, target};
use crate::shared_build::{Packages, shared_cargo};

/// From this number of runs on, the optimised profile saves more time than its build costs.
const MANY_RUNS: u64 = 2_000;

/// Set by the first build; a process uses one profile.
static PROFILE: OnceLock<&str> = OnceLock::new();

/// Differences from the tests' build, as settings of packages in the profile `dev`. None may concern a crate that both
/// builds share.
const SETTINGS: [&str; 13] = [
    // A run spends half of its time in these. In the other crates it spends less than their optimization would cost.
    "raft-node.opt-level=2",
    "server.opt-level=1",
    "server.codegen-units=16",
    "test-disks.opt-level=1",
    // `sim meta` formats millions of lines.
    "test-log.opt-level=2",
    "test-log.debug-assertions=false",
    "tracing-subscriber.opt-level=2",
    "nu-ansi-term.opt-level=2",
    "sharded-slab.opt-level=2",
    "thread_local.opt-level=2",
    // openraft checks some of its state again on every read, which raft-node's tests keep and a run cannot afford.
    "validit.debug-assertions=false",
    // Cargo recognizes a crate by its settings and its dependencies. These keep the simulated tokio and tonic, and all
    // their dependents, apart from the real ones.
    "madsim-tokio.codegen-units=15",
    "madsim-tonic.codegen-units=15",
];

/// Builds the simulator with a profile that suits the number of runs. In `dev`, it shares all crates that do not use
/// tokio with the tests' build.
pub fn build(runs: u64) -> Result<(), String> {
    let profile = PROFILE.get_or_init(|| match runs {
        MANY_RUNS.. => "sweep",
        _ => "dev",
    });
    let mut build = shared_cargo(&["build", "--example=sim"], Packages::All);
    build.args(["--profile", profile]);
    build.env("RUSTC_WRAPPER", root().join("xtask/src/sim/rustc.sh"));
    if *profile == "dev" {
        for setting in SETTINGS {
            build.args(["--config", &format!("profile.dev.package.{setting}")]);
        }
    } else {
        // Unlike clippy, the plain compiler also optimizes its intermediate representation.
        build.env_remove("RUSTC_WORKSPACE_WRAPPER");
    }
    check(build)?;
    let folder = if *profile == "dev" { "debug" } else { profile };
    let built = target().join(folder).join("examples/sim");
    // The tests' build puts another program in its place.
    std::fs::copy(&built, program(profile))
        .map(|_| ())
        .map_err(|error| format!("{}: {error}", built.display()))
}

fn program(profile: &str) -> PathBuf {
    target().join(format!("simulator-{profile}"))
}

/// The simulator with these arguments.
pub fn sim(words: &[&str]) -> Command {
    let profile = PROFILE.get().expect("it was built first");
    let mut command = Command::new(program(profile));
    command.args(words).env("RUST_BACKTRACE", "0").current_dir(root());
    command
}

/// One run. `kind` is `run` or `steps`.
pub fn simulate(kind: &str, seed: u64) -> Command {
    sim(&[kind, "--seed", &seed.to_string()])
}

/// The abbreviated commit, with a mark if the working tree has been changed.
pub fn commit() -> String {
    let git = |words: &[&str]| {
        let done = Command::new("git").args(words).current_dir(root()).output();
        let done = done.ok().filter(|done| done.status.success())?;
        Some(String::from_utf8_lossy(&done.stdout).trim().to_owned())
    };
    let Some(head) = git(&["rev-parse", "--short", "HEAD"]) else {
        return "unknown".to_owned();
    };
    match git(&["status", "--porcelain", "--untracked-files=no"]) {
        Some(changes) if changes.is_empty() => head,
        _ => format!("{head}, and changes since"),
    }
}

/// Longer than any run that makes progress.
const RUN_MAX: Duration = Duration::from_secs(300);

/// Kills a process after `limit`, unless the returned sender is dropped before.
fn end_after(limit: Duration, process: u32) -> mpsc::Sender<()> {
    let (watch, dropped) = mpsc::channel();
    #[expect(
        clippy::disallowed_methods,
        reason = "waits for a process that simulates, outside of all of them"
    )]
    std::thread::spawn(move || {
        if dropped.recv_timeout(limit) == Err(mpsc::RecvTimeoutError::Timeout) {
            // The process may have ended in the meantime.
            let _ = Command::new("kill").args(["-9", &process.to_string()]).status();
        }
    });
    watch
}

/// The result of one run.
pub struct Report {
    /// Everything that the run printed.
    pub text: String,
    /// All properties held.
    pub held: bool,
}

impl Report {
    /// Runs a command to its end. A panic is part of the text.
    pub fn of(mut command: Command) -> Result<Self, String> {
        let child = command
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .map_err(|error| format!("the simulator did not start: {error}"))?;
        let watch = end_after(RUN_MAX, child.id());
        let done = child
            .wait_with_output()
            .map_err(|error| format!("the simulator did not end: {error}"))?;
        drop(watch);
        let held = done.status.success();
        let mut text = String::from_utf8_lossy(&done.stdout).into_owned();
        if !held {
            text.push_str(&String::from_utf8_lossy(&done.stderr));
        }
        Ok(Self { text, held })
    }

    /// The rest of every line that begins with `word`.
    pub fn lines<'a>(&'a self, word: &'a str) -> impl Iterator<Item = &'a str> {
        self.text
            .lines()
            .filter_map(move |line| line.strip_prefix(word)?.strip_prefix(' '))
    }

    /// Lines such as `fault 3 a frame is lost`: a count and what it counts.
    pub fn counts<'a>(&'a self, word: &'a str) -> impl Iterator<Item = (&'a str, u64)> {
        self.lines(word).filter_map(|line| {
            let (count, name) = line.split_once(' ')?;
            Some((name, count.parse().ok()?))
        })
    }

    /// Names of the violated properties; `panic` if the run panicked before the checks.
    pub fn broken(&self) -> Vec<&str> {
        if self.held {
            return Vec::new();
        }
        let said: Vec<&str> = self.lines("BROKEN").filter_map(|line| line.split(':').next()).collect();
        if said.is_empty() { vec!["panic"] } else { said }
    }

    pub fn cpu_s(&self) -> f64 {
        let word = self.lines("cpu").next();
        word.and_then(|line| line.split(' ').next()?.parse().ok())
            .unwrap_or(0.0)
    }

    pub fn simulated_s(&self) -> f64 {
        let word = self.lines("simulated").next();
        word.and_then(|line| line.split(' ').next()?.parse().ok())
            .unwrap_or(0.0)
    }
}

/// Runs seeds from `from` on in parallel, one process each, while `wanted` is true, and adds each report to the
/// sum.
pub fn on_all_cores<S: Send>(
    from: u64,
    sum: &mut S,
    wanted: impl Fn(u64, &S) -> bool + Sync,
    command: impl Fn(u64) -> Command + Sync,
    add: impl Fn(&mut S, u64, Report) + Sync,
) -> Result<(), String> {
    let next = AtomicU64::new(from);
    let sum = Mutex::new(sum);
    let locked = || sum.lock().expect("no worker panics holding it");
    let work = || loop {
        let seed = next.fetch_add(1, Ordering::Relaxed);
        if !wanted(seed, &locked()) {
            return Ok(());
        }
        let report = Report::of(command(seed))?;
        add(&mut locked(), seed, report);
    };
    let workers = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        let workers: Vec<_> = (0..workers).map(|_| scope.spawn(work)).collect();
        workers
            .into_iter()
            .try_for_each(|worker| worker.join().expect("a worker does not panic"))
    })
}
