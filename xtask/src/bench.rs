//! `cargo xtask bench`: the benchmarks of `docs/internals/benchmarks.md`, with the released build profile.

use crate::run::{cargo, check};

pub fn run() -> Result<(), String> {
    check(cargo(&["bench", "--package", "ledger"]))?;
    check(cargo(&[
        "run",
        "--profile",
        "dist",
        "--package",
        "usher",
        "--",
        "bench",
        "local",
    ]))
}
