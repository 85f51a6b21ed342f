//! `usher cluster members`: all nodes, and the progress of changes.

use std::process::ExitCode;

use crate::{CliError, print_line};
use ops::admin_client::AdminClient;
use server::admin::{BlockedView, MembersView};

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    pub admin: String,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

/// Exit code 1 while a change is in progress or blocked.
pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let members = fetch(&AdminClient::new(&args.admin)?).await?;
    if args.json {
        print_line(&serde_json::to_string(&members).expect("members are plain data"));
    } else {
        print_members(&members);
    }
    Ok(if members.settled {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

/// The members, as this node knows them.
pub async fn fetch(client: &AdminClient) -> Result<MembersView, CliError> {
    Ok(client.get_json("/admin/members").await?)
}

pub fn print_members(members: &MembersView) {
    print_line(&format!(
        "members (placement {}, {} voters per group, as reported by node {})",
        members.placement, members.replicas, members.node_id
    ));
    print_line("   node  state     zone        replicas  votes  leads      lag  last seen  role   peer");
    for node in &members.nodes {
        let last_seen = node.heard_ms.map_or("never".to_owned(), |ms| format!("{ms} ms"));
        print_line(&format!(
            "  {:>5}  {:<8}  {:<10}  {:>8}  {:>5}  {:>5}  {:>7}  {:<9}  {:<5}  {}",
            node.id,
            node.state,
            if node.zone.is_empty() { "-" } else { &node.zone },
            node.replicas,
            node.votes,
            node.leads,
            node.lag,
            last_seen,
            node.role.name(),
            node.peer
        ));
    }
    if !members.gone.is_empty() {
        print_line(&format!("  removed nodes: {:?}", members.gone));
    }
    if let Some(did) = members.did.as_ref().filter(|_| !members.settled) {
        print_line(&format!("  last step: {did}"));
    }
    if let Some(failed) = &members.failed {
        print_line(&format!("  last failure: {failed}"));
    }
    print_steps(&members.steps);
    print_blocked(&members.blocked);
    if members.outside {
        print_line(
            "  this node has not joined yet or was removed, so this list may be outdated: ask another node (--admin)",
        );
    } else if members.settled {
        print_line("  all changes are done");
    }
}

pub fn print_steps(steps: &[String]) {
    for (number, step) in (1..).zip(steps) {
        print_line(&format!("  {number:>4}. {step}"));
    }
}

pub fn print_blocked(blocked: &[BlockedView]) {
    for blocked in blocked {
        print_line(&format!("  waiting: {}; {}", blocked.reason, blocked.remedy));
    }
}
