//! The developers' commands. An example, because `cargo install --git URL` finds the one program of the repository only
//! if no other package has one.

use std::process::ExitCode;

fn main() -> ExitCode {
    xtask::main()
}
