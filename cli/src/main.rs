//! The `usher` binary.

use std::process::ExitCode;

/// A node allocates for every request and every response, on all its threads. glibc's allocator took a sixth
/// of its CPU time, this one a third of that.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    cli::main()
}
