//! `usher cluster watch`, and waiting for the end of a change (`--wait`).

use std::process::ExitCode;
use std::time::Duration;

use tokio::time::Instant;

use super::members;
use crate::{CliError, print_line};
use ops::admin_client::{AdminClient, AdminError};
use server::admin::MembersView;

const POLL_INTERVAL: Duration = Duration::from_millis(500);
const LISTENS_WITHIN: Duration = Duration::from_secs(10);
const JOINS_WITHIN: Duration = Duration::from_secs(60);

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
    /// Continue when all changes are done, until Ctrl-C.
    #[arg(long)]
    pub forever: bool,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.admin)?;
    let mut last = String::new();
    loop {
        let members = fetch_when_started(&client).await?;
        // Without the columns that change all the time.
        let progress = format!("{:?} {:?} {:?}", members.nodes.len(), members.steps, members.blocked);
        if progress != last {
            members::print_members(&members);
            last = progress;
        }
        if members.settled && !args.forever {
            return Ok(ExitCode::SUCCESS);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Waits for a node that is starting, or whose cluster is being formed.
async fn fetch_when_started(client: &AdminClient) -> Result<MembersView, AdminError> {
    let started = Instant::now();
    loop {
        match client.get_json("/admin/members").await {
            Err(AdminError::Unreachable { .. }) if started.elapsed() < LISTENS_WITHIN => {}
            Err(AdminError::Refused { reason, .. })
                if reason.ends_with("(NOT_INITIALIZED)") && started.elapsed() < JOINS_WITHIN => {}
            answer => return answer,
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Waits until all changes are done, and prints the current step unless `quiet`. `removed`: the node whose
/// removal is awaited.
pub async fn await_completion(
    client: &AdminClient,
    timeout: Duration,
    removed: Option<u64>,
    quiet: bool,
) -> Result<(), CliError> {
    let deadline = Instant::now() + timeout;
    let mut last = String::new();
    loop {
        let current = match members::fetch(client).await {
            // The removed node itself was asked. It receives no updates after its removal.
            Ok(members) if members.outside && removed == Some(members.node_id) => return Ok(()),
            Ok(members) if members.settled && !members.outside => return Ok(()),
            Ok(members) => {
                let step = members.steps.first().cloned();
                let blocked = members.blocked.first();
                let blocked = blocked.map(|blocked| format!("{}; {}", blocked.reason, blocked.remedy));
                step.or(blocked)
                    .unwrap_or_else(|| "the members are being registered".to_owned())
            }
            // The node may be restarting, or may just have been removed.
            Err(error) => error.to_string(),
        };
        if current != last && !quiet {
            print_line(&format!("  {current}"));
        }
        last = current;
        if Instant::now() >= deadline {
            return Err(CliError::Failed(format!(
                "not done after {} s, and still in progress: {last}",
                timeout.as_secs()
            )));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
