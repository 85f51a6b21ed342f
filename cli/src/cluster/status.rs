//! `usher cluster status`: the replicas of each node, with their roles and log positions.

use std::process::ExitCode;

use super::members;
use crate::{CliError, print_line};
use ops::admin_client::AdminClient;
use server::admin::{GroupView, StatusView};
use server::config::Role;

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Admin listeners of the nodes to show: HOST:PORT,HOST:PORT,...
    #[arg(long, value_delimiter = ',', default_value = "127.0.0.1:8091")]
    admin: Vec<String>,
    /// Print a JSON array with one element for each node.
    #[arg(long)]
    json: bool,
}

/// Exit code 1 if one of the nodes knows no leader of one of its groups, or has halted one.
pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let Args { admin, json } = args;
    let mut nodes: Vec<StatusView> = Vec::new();
    for address in &admin {
        nodes.push(AdminClient::new(address)?.get_json("/admin/status").await?);
    }
    if json {
        print_line(&serde_json::to_string(&nodes).expect("a status is plain data"));
    } else {
        nodes.iter().for_each(print_status);
        if nodes.iter().all(|node| node.role != Role::Core) {
            print_line("name a core node too, to see all groups and members");
        }
        for address in &admin {
            if let Ok(members) = members::fetch(&AdminClient::new(address)?).await {
                members::print_members(&members);
                break;
            }
        }
    }
    let mut groups = nodes.iter().flat_map(|node| &node.groups);
    let works = |group: &GroupView| group.leader.is_some() && group.halted_at.is_none();
    Ok(match groups.all(works) {
        true => ExitCode::SUCCESS,
        false => ExitCode::FAILURE,
    })
}

fn print_status(node: &StatusView) {
    let name = match node.role {
        Role::Core => format!("node {}", node.node_id),
        Role::Shard => format!("shard node {}", node.node_id),
        Role::Front => "front".to_owned(),
    };
    print_line(&format!("{name} ({}, http {})", node.version, node.http));
    for warning in &node.health.warnings {
        print_line(&format!("  WARNING: {warning}"));
    }
    let clocks = node.health.clocks.iter().map(|(peer, clock)| {
        let signed = clock.ahead_ms;
        format!(
            "node {peer} {signed:+} ms (error at most {} ms)",
            clock.error_ms
        )
    });
    let clocks: Vec<String> = clocks.collect();
    if !clocks.is_empty() {
        print_line(&format!(
            "  clocks of the other nodes, compared with this one: {}",
            clocks.join(", ")
        ));
    }
    if let Some(free) = node.health.disk_free_bytes {
        print_line(&format!(
            "  disk: {} MB free, {}",
            free >> 20,
            node.health.room
        ));
    }
    if node.role == Role::Front {
        return;
    }
    print_line("  group  role       term  leader  committed    applied   snapshot");
    for group in &node.groups {
        let leader = group
            .leader
            .map_or_else(|| "-".to_owned(), |leader| leader.to_string());
        print_line(&format!(
            "  {:>5}  {:<9} {:>5}  {:>6}  {:>9}  {:>9}  {:>9}",
            group.group,
            group.halted_at.map_or(&*group.role, |_| "halted"),
            group.term,
            leader,
            group.committed,
            group.applied,
            group.snapshot
        ));
    }
}
