//! `usher cluster check` compares the replicas of each group, and `usher cluster trust-replica` resumes one without a
//! majority.

use std::process::ExitCode;

use ops::admin_client::{AdminClient, AdminError};
use server::admin::{CheckRequest, CheckView, FindingView, StatusView, TrustRequest};

use crate::{CliError, print_line};

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Only this group: 0 is the system group, shards are from 1 on.
    #[arg(long)]
    group: Option<u32>,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    admin: String,
    /// Print a JSON array with one element for each group.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, clap::Args)]
pub struct Trust {
    /// Number of the group: 0 is the system group, shards are from 1 on.
    #[arg(long)]
    group: u32,
    /// Id of the voter whose state is right.
    #[arg(long, value_name = "ID")]
    node: u64,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    admin: String,
}

/// Checks one group after the other, so that each node copies one state at a time.
pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.admin)?;
    let status: StatusView = client.get_json("/admin/status").await?;
    let mut groups: Vec<u32> = status.groups.iter().map(|it| it.group).collect();
    // A node that is no core node refuses the first request, and says why.
    if args.group.is_some() || groups.is_empty() {
        groups = vec![args.group.unwrap_or(0)];
    }
    let (mut results, mut are_equal) = (Vec::new(), true);
    for group in groups {
        let (text, json) = match compare(&client, group).await {
            Ok(view) => {
                are_equal &= is_equal(&view);
                (describe(&view), serde_json::json!(view))
            }
            Err(AdminError::Refused { reason, .. }) if reason.ends_with("(NOT_CHECKED)") => {
                are_equal = false;
                let json = serde_json::json!({"group": group, "error": reason});
                (format!("group {group}: not checked: {reason}"), json)
            }
            Err(error) => return Err(error.into()),
        };
        if args.json {
            results.push(json);
        } else {
            print_line(&text);
        }
    }
    if args.json {
        print_line(&serde_json::json!(results).to_string());
    }
    Ok(if are_equal {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

/// Has the replicas of a group compare their states.
pub(crate) async fn compare(client: &AdminClient, group: u32) -> Result<CheckView, AdminError> {
    let request = serde_json::to_string(&CheckRequest { group });
    let request = request.expect("a request is plain data");
    client.parse(&client.post("/admin/check", &request).await?)
}

pub(crate) fn is_equal(view: &CheckView) -> bool {
    let mut replicas = view.replicas.iter();
    replicas.all(|replica| replica.finding == FindingView::Equal)
}

pub(crate) fn describe(view: &CheckView) -> String {
    let (group, entry) = (view.group, view.entry);
    match (is_equal(view), view.replicas.len()) {
        (true, 1) => return format!("group {group}: its only replica has nothing to compare with"),
        (true, count) => {
            return format!("group {group}: {count} replicas are equal at entry {entry}");
        }
        (false, _) => {}
    }
    let mut text = format!("group {group}, at entry {entry}:");
    for replica in &view.replicas {
        let finding = match replica.finding {
            FindingView::Equal => "equal to the majority",
            FindingView::Differs => "DIFFERS from the majority, and is rebuilt from it",
            FindingView::NoMajority => "DIFFERS from another replica, and no majority is equal",
            FindingView::NotCompared => "not compared: too few voters of its release have a digest",
            FindingView::NoDigest => "not compared: it is behind or has halted",
            FindingView::NoAnswer => "not compared: it does not answer",
        };
        let role = if replica.is_voter { "voter" } else { "learner" };
        let (node, digest) = (replica.node, replica.digest.as_deref().unwrap_or("-"));
        text += &format!("\n  node {node:<4} {role:<7}  {digest:<16.16}  {finding}");
    }
    text
}

pub async fn trust(Trust { group, node, admin }: Trust) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&admin)?;
    let request = serde_json::to_string(&TrustRequest { group, node });
    let request = request.expect("a request is plain data");
    client.post("/admin/trust-replica", &request).await?;
    print_line(&format!(
        "group {group} goes on with the state of node {node}, which the other replicas copy"
    ));
    Ok(ExitCode::SUCCESS)
}
