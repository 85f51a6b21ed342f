//! `cargo xtask sim meta`: proves that a seed determines its run (P10). Two processes run the same seed at log
//! level TRACE, and their logs have to be equal. The first different line shows where nondeterminism entered.
//!
//! Lines are compared as they arrive, and only the last few are kept, because a run can log gigabytes.

use std::io::{BufRead, BufReader};
use std::process::{Child, ChildStdout, Command, Stdio};

use super::process::simulate;

/// Lines shown before the first difference.
const CONTEXT: usize = 8;
/// Longer lines are truncated.
const SHOWN: usize = 400;

#[derive(clap::Args)]
pub struct Args {
    /// Number of seeds. A third as many runs of `sim steps` are compared as well.
    #[arg(long, default_value_t = 3)]
    seeds: u64,
    /// The first seed.
    #[arg(long, default_value_t = 1)]
    from: u64,
    /// Log filter of both processes, in the format of RUST_LOG.
    #[arg(long, default_value = "trace")]
    level: String,
}

pub fn run(args: &Args) -> Result<(), String> {
    compare(args.from, args.seeds, &args.level)
}

pub fn compare(from: u64, seeds: u64, level: &str) -> Result<(), String> {
    let until = |count| from..from + count;
    let steps = until(seeds.div_ceil(3)).map(|seed| ("steps", seed));
    for (kind, seed) in until(seeds).map(|seed| ("run", seed)).chain(steps) {
        let lines = one(kind, seed, level)?;
        println!("{kind} {seed}: two processes, one run ({lines} lines of {level})");
    }
    Ok(())
}

/// Runs one seed in two processes. Returns the number of equal lines.
fn one(kind: &str, seed: u64, level: &str) -> Result<u64, String> {
    let [mut left, mut right] = [talk(kind, seed, level)?, talk(kind, seed, level)?];
    // Their memory is used again, because there are millions of lines.
    let mut last = vec![Vec::new(); CONTEXT + 1];
    let mut yours = Vec::new();
    let mut lines = 0;
    let differ = loop {
        let mine = &mut last[lines % (CONTEXT + 1)];
        left.line(mine)?;
        right.line(&mut yours)?;
        if *mine != yours || mine.is_empty() {
            break *mine != yours;
        }
        lines += 1;
    };
    // After a difference, the rest of the output is not read.
    let held = left.end(differ) & right.end(differ);
    if differ {
        let line = |number: usize| shown(&last[number % (CONTEXT + 1)]);
        let before = lines.saturating_sub(CONTEXT)..lines;
        let context: String = before.map(|at| format!("  {}\n", line(at))).collect();
        return Err(format!(
            "{kind} {seed} is not one run: line {} differs\n{context}< {}\n> {}",
            lines + 1,
            line(lines),
            shown(&yours)
        ));
    }
    if held {
        Ok(lines as u64)
    } else {
        Err(format!("{kind} {seed} is one run, and a broken one"))
    }
}

fn shown(line: &[u8]) -> String {
    if line.is_empty() {
        return "(the end)".to_owned();
    }
    let line = String::from_utf8_lossy(line);
    line.trim_end().chars().take(SHOWN).collect()
}

/// A process whose output is read line by line.
struct Talk {
    child: Child,
    said: BufReader<ChildStdout>,
}

fn talk(kind: &str, seed: u64, level: &str) -> Result<Talk, String> {
    let mut command: Command = simulate(kind, seed);
    let mut child = command
        .env("RUST_LOG", level)
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .map_err(|error| format!("the simulator did not start: {error}"))?;
    let said = BufReader::with_capacity(1 << 16, child.stdout.take().expect("it was piped"));
    Ok(Talk { child, said })
}

impl Talk {
    /// Reads the next line; it is empty at the end. The line with the process's CPU time is skipped, because it is not
    /// part of the run.
    fn line(&mut self, line: &mut Vec<u8>) -> Result<(), String> {
        loop {
            line.clear();
            let read = self.said.read_until(b'\n', line);
            read.map_err(|error| format!("a simulator's output: {error}"))?;
            if !line.starts_with(b"cpu ") {
                return Ok(());
            }
        }
    }

    /// Waits for the process to end, or kills it if `now` is set. Returns whether all properties held.
    fn end(mut self, now: bool) -> bool {
        if now {
            // The process may have ended already.
            let _ = self.child.kill();
        }
        self.child.wait().is_ok_and(|status| status.success())
    }
}
