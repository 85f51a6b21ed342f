//! `usher debug`: collects information for a problem report.

pub(crate) mod bundle;
pub(crate) mod collect;

use std::process::ExitCode;

use super::CliError;

/// Collects information for a problem report.
#[derive(Debug, clap::Subcommand)]
pub enum Args {
    /// Writes status, metrics, settings and logs of all nodes to one file.
    Bundle(bundle::Args),
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    match args {
        Args::Bundle(args) => bundle::run(args).await,
    }
}
