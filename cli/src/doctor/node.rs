//! Checks that ask the running node: readiness, its list of problems, an unfinished upgrade, and equal replicas.

use std::sync::Arc;

use ops::admin_client::{AdminClient, AdminError};
use server::admin::StatusView;
use server::admin::debug::FactsView;
use server::config::Role;
use server::payment_accounts::keys_fingerprint;
use server::version::Survey;

use super::finding::Finding;
use super::problems::{self, READ_HEALTH};
use super::target::Target;
use crate::cluster::check::{compare, describe, is_equal};
use crate::serve::local_node::accepts_connections;

pub async fn check(target: Arc<Target>) -> Vec<Finding> {
    if !target.is_running {
        let text = "a stopped node cannot report refused emails and webhooks, held money or damaged files";
        let unknown = Finding::not_checked("problems", text, "start the node, and check again");
        return vec![stopped(&target), unknown];
    }
    if !target.is_set_up {
        return Vec::new();
    }
    if let Err(error) = target.use_operator_certificate() {
        let remedy = "restart `usher serve`, which renews the operator's certificate";
        return vec![Finding::failed("node", error, remedy)];
    }
    let mut findings = Vec::new();
    if let Err(error) = ask(&target, &mut findings).await {
        if !accepts_connections(target.config.admin).await {
            let text = format!("is not running, and another program listens at {}", target.config.http);
            return vec![Finding::failed("node", text, "stop that program, and start the node")];
        }
        let remedy = match (&error, &target.config.tls) {
            (AdminError::Unreachable { .. }, Some(_)) => {
                "name an operator's certificate with --tls-ca, --tls-cert and --tls-key, and a host of the node's certificate \
                 with --admin. If both are right, read the node's log"
            }
            _ => "read the node's log, and `usher cluster status`",
        };
        findings.push(Finding::failed("node", format!("cannot be checked: {error}"), remedy));
    }
    findings
}

fn stopped(target: &Target) -> Finding {
    let config = &target.config;
    let is_new = config.role == Role::Core && !config.data_dir.join("identity").exists();
    let needs_init = is_new && !config.bootstrap && !config.joins() && config.lineage.is_none();
    let remedy = match target.dir {
        Some(_) => "start `usher serve` or its service; the log says why it has stopped",
        None if needs_init => "it has never run. Start it, and for a new cluster run `usher init` once",
        None => "start it; its log says why it has stopped",
    };
    Finding::failed("node", "is not running", remedy)
}

async fn ask(target: &Target, findings: &mut Vec<Finding>) -> Result<(), AdminError> {
    let client = AdminClient::new(&target.admin)?;
    let status: StatusView = client.get_json("/admin/status").await?;
    if (status.cluster_id, status.role) != (target.config.cluster_id, target.config.role) {
        let text = format!(
            "another node answers at {}, of the cluster {}",
            target.admin, status.cluster_id
        );
        let remedy = "stop that node, or give this one other addresses";
        findings.push(Finding::failed("node", text, remedy));
        return Ok(());
    }
    let is_ready = check_readiness(&client, &status, findings).await?;
    findings.extend(problems::findings(&status.health));
    findings.extend(former_payment_keys(target, &status));
    if status.role != Role::Front {
        findings.extend(few_connections(target, &client).await?);
    }
    if is_ready && status.role == Role::Core {
        findings.extend(upgrade(&client.get_json("/admin/version").await?));
        findings.extend(replicas(&client, &status).await);
    }
    Ok(())
}

/// Asks the node for its limit of open files, because that of this shell may differ.
async fn few_connections(target: &Target, client: &AdminClient) -> Result<Option<Finding>, AdminError> {
    let facts: FactsView = client.get_json("/admin/debug/facts").await?;
    let max = facts.process.open_files_max;
    let text = max.and_then(|max| target.config.listener.shortage(max.try_into().ok()?));
    let remedy = "raise that limit, and restart the node";
    Ok(text.map(|text| Finding::warning("node", text, remedy)))
}

async fn check_readiness(
    client: &AdminClient,
    status: &StatusView,
    findings: &mut Vec<Finding>,
) -> Result<bool, AdminError> {
    let (code, body) = client.get_bytes("/readyz").await?;
    if code == 200 {
        findings.push(Finding::ok("node", format!("is ready (release {})", status.version)));
        return Ok(true);
    }
    let problem: serde_json::Value = client.parse(&String::from_utf8_lossy(&body))?;
    let detail = problem["detail"].as_str().unwrap_or_default();
    findings.push(if problem["missing"][0] == "initialized" {
        Finding::failed(
            "cluster",
            detail,
            "start all nodes. If the cluster is new, run `usher init` once",
        )
    } else {
        Finding::failed("node", format!("is not ready: {detail}"), READ_HEALTH)
    });
    Ok(false)
}

/// The other checks of payments test the settings, which a node reads only at its start.
fn former_payment_keys(target: &Target, status: &StatusView) -> Option<Finding> {
    let started_with = status.payment_keys.as_ref()?;
    (*started_with != keys_fingerprint(&target.config)).then(|| {
        let text = "the node runs with another provider or other keys than the settings have now";
        Finding::failed("payments", text, "restart it")
    })
}

fn upgrade(survey: &Survey) -> Option<Finding> {
    if !survey.missing.is_empty() {
        let remedy = "see `usher cluster upgrade` and docs/operators/upgrades.md";
        return Some(Finding::warning("cluster", survey.missing.join("; "), remedy));
    }
    (survey.common > survey.version).then(|| {
        let text = format!(
            "is at version {}, and all nodes support {}",
            survey.version, survey.common
        );
        let remedy = "run `usher cluster upgrade --finish` when you no longer need to go back to the previous release";
        Finding::warning("cluster", text, remedy)
    })
}

/// Compares the replicas of one group after the other, as `usher cluster check` does. Ends at the first problem,
/// because a node that is down delays every group by seconds.
async fn replicas(client: &AdminClient, status: &StatusView) -> Vec<Finding> {
    let replicated = status.groups.iter().filter(|group| group.voters.len() > 1);
    let (mut findings, mut equal) = (Vec::new(), 0);
    for group in replicated.map(|group| group.group) {
        let remedy = "see `usher cluster check` and docs/operators/differing-replicas.md";
        match compare(client, group).await {
            Ok(view) if is_equal(&view) => equal += 1,
            Ok(view) => {
                let text = describe(&view).split_whitespace().collect::<Vec<_>>().join(" ");
                findings.push(Finding::failed("cluster", text, remedy));
                break;
            }
            Err(error) => {
                let text = format!("the replicas of group {group} were not compared: {error}");
                findings.push(Finding::not_checked("cluster", text, remedy));
                break;
            }
        }
    }
    if findings.is_empty() {
        findings.push(match equal {
            0 => Finding::ok("cluster", "is initialized, with one voter"),
            _ => Finding::ok("cluster", format!("the replicas of {equal} groups are equal")),
        });
    }
    findings
}
