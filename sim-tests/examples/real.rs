//! Process tests: real nodes, disks and sockets. Exit code 0 if all promises held, 1 if one was violated, 2 if
//! the run could not be judged.
#![allow(clippy::print_stdout, reason = "a report is this program's output")]

use std::process::ExitCode;

#[cfg(madsim)]
fn main() -> ExitCode {
    println!("real processes need a build without --cfg madsim: cargo xtask real");
    ExitCode::from(2)
}

#[cfg(not(madsim))]
fn main() -> ExitCode {
    sim_tests::real::command::main()
}
