//! `usher init`: initializes a new cluster.

use std::process::ExitCode;
use std::time::Duration;

use tokio::time::Instant;

use super::cluster::members;
use super::{CliError, print_line};
use ops::admin_client::{AdminClient, AdminError};
use server::admin::GroupPlacementView;

/// How long a node may take until it listens.
const START_TIMEOUT: Duration = Duration::from_secs(10);
/// How long the other founders may take until they answer.
const FOUNDERS_TIMEOUT: Duration = Duration::from_mins(2);
/// How long a new cluster may take until its members are registered.
const REGISTRATION_TIMEOUT: Duration = Duration::from_secs(30);
const RETRY_INTERVAL: Duration = Duration::from_millis(200);

/// Initializes a new cluster, once.
///
/// The command is sent to one node of the configuration, and waits up to two minutes for all others. That node
/// leads all groups at first, then the leaders are spread evenly over all nodes. Repeating the command is harmless: an
/// initialized cluster stays as it is.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
    /// Do not spread the leaders. `usher cluster rebalance` can do it later.
    #[arg(long)]
    pub keep_leaders: bool,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.admin)?;
    let answer = initialize(&client).await?;
    print_line(&format!("initialized: {answer}"));
    if !args.keep_leaders {
        spread_leaders(&client).await;
    }
    Ok(ExitCode::SUCCESS)
}

/// Waits for a node that was started just before, and for the other founders.
async fn initialize(client: &AdminClient) -> Result<String, AdminError> {
    let (started, mut printed) = (Instant::now(), String::new());
    loop {
        match client.post("/admin/init", "{}").await {
            Err(AdminError::Unreachable { .. }) if started.elapsed() < START_TIMEOUT => {}
            Err(AdminError::Refused { reason, .. })
                if reason.ends_with("(NOT_READY)") && started.elapsed() < FOUNDERS_TIMEOUT =>
            {
                if reason != printed {
                    eprintln!("waiting: {reason}");
                    printed = reason;
                }
            }
            answer => return answer,
        }
        tokio::time::sleep(RETRY_INTERVAL).await;
    }
}

/// Prints a failure, but does not return it: the cluster is initialized and works all the same.
async fn spread_leaders(client: &AdminClient) {
    let deadline = Instant::now() + REGISTRATION_TIMEOUT;
    loop {
        match try_spread_leaders(client).await {
            Ok(true) => {
                print_line("the leaders are being spread over all nodes (see usher cluster watch)");
            }
            Ok(false) => {}
            Err(_) if Instant::now() < deadline => {
                tokio::time::sleep(RETRY_INTERVAL).await;
                continue;
            }
            Err(error) => print_line(&format!(
                "the leaders could not be spread ({error}). Run usher cluster rebalance later"
            )),
        }
        return;
    }
}

/// Returns false, and changes nothing, if the cluster has one node, or if its placement was changed before.
async fn try_spread_leaders(client: &AdminClient) -> Result<bool, CliError> {
    let members = members::fetch(client).await?;
    let has_leader_preference = |group: &GroupPlacementView| group.wanted_leader.is_some();
    match members.placement {
        0 => Err(CliError::Failed("its members are not registered yet".to_owned())),
        1 if members.nodes.len() > 1 && !members.groups.iter().any(has_leader_preference) => {
            client.post("/admin/rebalance", "{}").await?;
            Ok(true)
        }
        _ => Ok(false),
    }
}
