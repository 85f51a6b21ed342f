//! Instructions and allocations of a process that runs under valgrind's callgrind.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::Counts;
use crate::bench::harness::Error;

/// The functions through which Rust code allocates with mimalloc.
const ALLOCATING: [&str; 8] = [
    "mi_wmalloc_small",
    "mi_wzalloc_small",
    "mi_malloc",
    "mi_zalloc",
    "mi_realloc",
    "mi_malloc_aligned",
    "mi_zalloc_aligned",
    "mi_realloc_aligned",
];

/// The command that runs a program and writes its profiles into `dir`.
pub(super) fn command(dir: &Path) -> Vec<OsString> {
    let mut output = OsString::from("--callgrind-out-file=");
    output.push(dir.join("callgrind"));
    let words = [
        "valgrind",
        "--tool=callgrind",
        "--instr-atstart=no",
        "--compress-strings=no",
    ];
    words.into_iter().map(Into::into).chain([output]).collect()
}

/// # Errors
/// Valgrind cannot be started.
pub(super) fn check_installed() -> Result<(), Error> {
    let version = Command::new("valgrind").arg("--version").output();
    version.map(drop).map_err(not_installed)
}

fn not_installed(error: std::io::Error) -> Error {
    Error::Failed(format!("this benchmark needs valgrind: {error}"))
}

pub(super) fn failed(reason: impl std::fmt::Display) -> Error {
    Error::Failed(format!("callgrind: {reason}"))
}

/// A process that was started with [`command`].
pub(super) struct Callgrind {
    pid: u32,
    dir: PathBuf,
    dumps: u32,
}

impl Callgrind {
    /// Starts to count.
    pub(super) fn attach(pid: u32, dir: &Path) -> Result<Self, Error> {
        let (dir, dumps) = (dir.to_owned(), 0);
        let process = Self { pid, dir, dumps };
        process.send(&["instrumentation", "on"])?;
        Ok(process)
    }

    /// The counts since the previous call.
    pub(super) fn take(&mut self) -> Result<Counts, Error> {
        self.send(&["dump"])?;
        self.dumps += 1;
        let path = self.dir.join(format!("callgrind.{}", self.dumps));
        let failed = |reason: String| failed(format!("{}: {reason}", path.display()));
        let profile = std::fs::read_to_string(&path).map_err(|error| failed(error.to_string()))?;
        parse(&profile).ok_or_else(|| failed("it has no total".to_owned()))
    }

    fn send(&self, words: &[&str]) -> Result<(), Error> {
        let mut command = Command::new("vgdb");
        command.arg(format!("--pid={}", self.pid)).args(words);
        let done = command.output().map_err(not_installed)?;
        let errors = || failed(String::from_utf8_lossy(&done.stderr));
        done.status.success().then_some(()).ok_or_else(errors)
    }
}

/// Reads a profile in the Callgrind format, in which a line `calls=` follows the line `cfn=` that names the called
/// function.
fn parse(profile: &str) -> Option<Counts> {
    let (mut instructions, mut allocations, mut called) = (None, 0.0, "");
    let first_number = |text: &str| text.split_whitespace().next()?.parse::<f64>().ok();
    for line in profile.lines() {
        if let Some(name) = line.strip_prefix("cfn=") {
            called = name;
        } else if let Some(calls) = line.strip_prefix("calls=") {
            if ALLOCATING.contains(&called) {
                allocations += first_number(calls)?;
            }
        } else if let Some(total) = line.strip_prefix("totals:") {
            instructions = first_number(total);
        }
    }
    instructions.map(|instructions| Counts {
        instructions,
        allocations,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_calls_of_the_allocator_count_as_allocations() {
        let calls = "fn=reserve\n0 12\ncfn=mi_wmalloc_small\ncalls=7 0 \n0 210\ncfn=mi_free\ncalls=5 0 \n0 60\n\
                     fn=grow\ncfn=mi_realloc_aligned\ncalls=2 0 \n0 90\n";
        let counts = parse(&format!("{calls}\ntotals: 372\n")).expect("a profile");
        assert_eq!((counts.instructions, counts.allocations), (372.0, 9.0));
        assert!(parse(calls).is_none(), "an incomplete file");
    }
}
