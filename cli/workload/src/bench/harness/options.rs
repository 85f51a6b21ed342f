//! Command-line options that several benchmarks have.

use std::path::PathBuf;
use std::time::Duration;

use super::Error;

#[derive(Clone, Debug, Default, clap::Args)]
pub struct Program {
    /// Another build of `usher` for the nodes, of this release or the previous one, to compare the two.
    #[arg(long, value_name = "FILE")]
    pub program: Option<PathBuf>,
}

/// The value of `--seconds`.
pub fn positive(seconds: f64) -> Result<Duration, Error> {
    let time = Duration::try_from_secs_f64(seconds).unwrap_or_default();
    if time.is_zero() {
        Err(Error::NotPositive("seconds"))
    } else {
        Ok(time)
    }
}

/// The values of a list option whose default is all of them.
pub fn all_if_empty<T: clap::ValueEnum>(chosen: &[T]) -> &[T] {
    match chosen {
        [] => T::value_variants(),
        chosen => chosen,
    }
}
