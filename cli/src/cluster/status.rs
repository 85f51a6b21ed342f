//! `usher cluster status`: the replicas of each node, with their roles and log positions.

use std::process::ExitCode;
use std::time::Duration;

use super::members;
use crate::{CliError, print_line};
use futures::future::join_all;
use ops::admin_client::{AdminClient, AdminError};
use server::admin::{GroupView, StatusView};
use server::config::Role;

const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Admin listeners of the nodes to show: HOST:PORT,HOST:PORT,...
    #[arg(long, value_delimiter = ',', default_value = "127.0.0.1:8091")]
    admin: Vec<String>,
    /// Print a JSON array with one element for each node.
    #[arg(long)]
    json: bool,
}

/// Exit code 3 if a node does not answer. Otherwise 1 if one of the nodes is cut off, knows no leader or no majority of
/// one of its groups, has halted one, or waits for the upgrade of its data.
pub async fn run(Args { admin, json }: Args) -> Result<ExitCode, CliError> {
    let (mut nodes, mut failures) = (Vec::new(), Vec::new());
    for answer in join_all(admin.iter().map(|address| ask(address))).await {
        match answer {
            Ok(node) => nodes.push(node),
            Err(error) => failures.push(error),
        }
    }
    let statuses: Vec<&StatusView> = nodes.iter().map(|(_, status)| status).collect();
    if json && !nodes.is_empty() {
        print_line(&serde_json::to_string(&statuses).expect("a status is plain data"));
    } else if !nodes.is_empty() {
        statuses.iter().copied().for_each(print_status);
        let cores = nodes.iter().filter(|(_, status)| status.role == Role::Core);
        match cores.min_by_key(|(_, status)| (!works(status), status.health.warnings.len())) {
            None => print_line("name a core node too, to see all groups and members"),
            Some((client, _)) => match members::fetch(client).await {
                Ok(members) => members::print_members(&members),
                Err(error) => print_line(&format!("the members are unknown: {error}")),
            },
        }
    }
    if !json && admin.len() > 1 {
        for error in &failures {
            print_line(&format!(
                "WARNING: no status from {error}. Check that the node runs, and read its log"
            ));
        }
    }
    match failures.into_iter().next() {
        Some(error) => Err(error.into()),
        None if statuses.into_iter().all(works) => Ok(ExitCode::SUCCESS),
        None => Ok(ExitCode::FAILURE),
    }
}

async fn ask(address: &str) -> Result<(AdminClient, StatusView), AdminError> {
    let client = AdminClient::new(address)?;
    let status = tokio::time::timeout(ANSWER_TIMEOUT, client.get_json("/admin/status")).await;
    let status = status.map_err(|_| AdminError::Unreachable {
        node: address.to_owned(),
        reason: format!("no answer within {} s", ANSWER_TIMEOUT.as_secs()),
    })??;
    Ok((client, status))
}

fn works(node: &StatusView) -> bool {
    let works = |group: &GroupView| group.leader.is_some() && group.halted_at.is_none();
    !node.health.is_cut_off
        && !node.health.awaits_raise
        && node.health.groups_without_majority.is_empty()
        && node.groups.iter().all(works)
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
    for problem in &node.health.problems {
        let (title, since, remedy) = (&problem.title, &problem.since, &problem.remedy);
        print_line(&format!("  {title}, since {since}. {remedy}"));
    }
    let clocks = node.health.clocks.iter().map(|(peer, clock)| {
        let signed = clock.ahead_ms;
        format!("node {peer} {signed:+} ms (error at most {} ms)", clock.error_ms)
    });
    let clocks: Vec<String> = clocks.collect();
    if !clocks.is_empty() {
        print_line(&format!(
            "  clocks of the other nodes, compared with this one: {}",
            clocks.join(", ")
        ));
    }
    if let Some(free) = node.health.disk_free_bytes {
        print_line(&format!("  disk: {} MB free, {}", free >> 20, node.health.room));
    }
    if node.role == Role::Front {
        return;
    }
    print_line("  group  role       term  leader  committed    applied   snapshot");
    for group in &node.groups {
        let leader = group.leader.map_or_else(|| "-".to_owned(), |leader| leader.to_string());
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
