//! `usher bench`: runs a benchmark of `workload::bench` in a temporary directory, and ends it if its cluster stalls.

use std::process::ExitCode;
use std::time::Duration;

use workload::bench::{Command, Error};
use workload::local_cluster::stall;

use crate::CliError;

/// Measures the performance of a cluster.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    #[command(subcommand)]
    pub command: Command,
    /// End with an error when a cluster that the benchmark has started is stalled for this time.
    #[arg(long, global = true, default_value_t = 30, value_name = "SECONDS", value_parser = clap::value_parser!(u16).range(1..))]
    pub stall_seconds: u16,
}

/// The directory is kept after an error.
pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let dir = tempfile::Builder::new().prefix("usher-bench-").tempdir();
    let dir = dir.map_err(|error| CliError::Failed(format!("cannot use a temporary directory: {error}")))?;
    // The instructions for the watch's requests would be counted. Its one node gets one request at a time, each with a
    // deadline.
    let is_watched = !matches!(args.command, Command::Counts(_));
    let limit = Duration::from_secs(args.stall_seconds.into());
    let result = tokio::select! {
        biased;
        stalled = stall::watch(dir.path(), limit), if is_watched => Err(stalled.into()),
        result = args.command.run(dir.path()) => result,
    };
    let Err(error) = result else {
        return Ok(ExitCode::SUCCESS);
    };
    let is_empty = dir.path().read_dir().is_ok_and(|mut files| files.next().is_none());
    if is_empty || matches!(error, Error::NotPositive(_)) {
        return Err(CliError::Failed(error.to_string()));
    }
    let dir = dir.keep();
    Err(CliError::Failed(format!(
        "{error}\nThe nodes' logs and data are in {}",
        dir.display()
    )))
}
