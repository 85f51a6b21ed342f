//! `usher verify`: verifies the promises for running nodes or for the data directories of stopped nodes.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use ops::address::{parse_address, resolve};
use ops::admin_client::admin_endpoint;
use ops::verify::offline;
use ops::verify::online::{self, fetch};

use super::print_line;

/// Verifies that no promise was broken: no seat sold twice, no acknowledged order lost, no wrong charge.
///
/// Data directories of stopped nodes: replays each log from the newest snapshot, checks every entry, and
/// compares the nodes. Names the last entry of each log, because nothing after it is judged. Addresses of
/// running nodes: compares the states of all their replicas. Promises that the given input cannot judge are
/// named with the reason.
///
/// Exit codes: 0 no violation was found; 1 a promise or an invariant of a ledger was broken.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    /// Data directories of stopped nodes of one cluster, or admin listeners of running nodes (http://HOST:PORT
    /// or HOST:PORT).
    #[arg(required = true, value_name = "DIR|URL")]
    pub targets: Vec<String>,
    /// URL of the sandbox payment provider, to compare its payments with the orders. Repeat it for each account.
    #[arg(long, value_name = "URL", value_parser = parse_address)]
    pub provider: Vec<SocketAddr>,
    /// How long to wait until all replicas of each group were seen at the same log entry, and how long a
    /// finding must last that a running sale can cause for a moment. Only for running nodes.
    #[arg(long, default_value_t = 20, value_name = "SECONDS")]
    pub patience: u64,
}

/// Why the verification has no result.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Fetch(#[from] fetch::Error),
    #[error("{dir}: {source}")]
    Directory { dir: PathBuf, source: offline::Error },
}

pub async fn run(args: Args) -> Result<ExitCode, Error> {
    let (mut nodes, mut dirs, mut is_broken) = (Vec::new(), Vec::new(), false);
    for target in &args.targets {
        match resolve(target) {
            Ok((address, host)) => nodes.push(admin_endpoint(address, host)),
            Err(_) => dirs.push(PathBuf::from(target)),
        }
    }
    if !dirs.is_empty() {
        let payments = fetch::payments_of_all(&args.provider).await?;
        let report = offline::verify(&dirs, payments.as_deref()).await;
        let report = report.map_err(|(dir, source)| Error::Directory { dir, source: *source })?;
        report.lines().iter().for_each(|line| print_line(line));
        is_broken |= report.verdicts.is_broken();
    }
    if !nodes.is_empty() {
        let patience = Duration::from_secs(args.patience);
        let report = online::verify_nodes(&nodes, args.provider, patience).await?;
        report.lines().iter().for_each(|line| print_line(line));
        let plural = if report.nodes_compared == 1 { "" } else { "s" };
        print_line(&format!(
            "{} groups have equal replicas on {} node{plural}; {} orders are paid",
            report.groups_agreed, report.nodes_compared, report.orders_paid
        ));
        is_broken |= report.is_broken();
    }
    Ok(if !is_broken {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}
