//! The `usher` program for process tests: `usher start` has the additional option `--disk`, which runs the node on a
//! disk that loses unsynced writes when the process is killed. All other commands are those of `usher`.

use std::process::ExitCode;

#[cfg(madsim)]
fn main() -> ExitCode {
    ExitCode::from(2)
}

#[cfg(not(madsim))]
fn main() -> ExitCode {
    sim_tests::real::node_program::main()
}
