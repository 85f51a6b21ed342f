//! Applies one step of a membership plan.
//!
//! A step may be applied twice. The group's leader, or the catalogue, rejects a step that was decided on
//! outdated state.

use std::time::Duration;

use catalogue::CatalogueCommand;
use catalogue::version;
use cluster::SYSTEM_GROUP;
use cluster::members::NodeRecord;
use cluster::plan::Step;
use ledger::ShardId;
use raft_node::{Client, VoterChange};

use super::observation::ClusterObservation;
use crate::ledgers::SharedLedger;
use crate::machines::Replicas;

/// Limits one step. After it the reconciler observes the cluster again.
const STEP_TIMEOUT: Duration = Duration::from_secs(5);
/// Limits the wait for a transfer target to win its election.
const LEADER_TRANSFER_TIMEOUT: Duration = Duration::from_secs(2);
/// Entries that the target of a transfer may still have to apply.
const UNAPPLIED_ENTRIES_MAX: u64 = 64;

/// Applies a step that was planned from `observed`.
///
/// # Errors
/// The reason as text. The step may have been applied all the same; the next observation shows it.
pub async fn apply_step(
    client: &Client,
    replicas: &Replicas,
    observed: &ClusterObservation,
    step: &Step,
) -> Result<(), String> {
    let done = match step {
        Step::RegisterNode { node, peer } => {
            let record = NodeRecord {
                peer: peer.clone(),
                ..NodeRecord::default()
            };
            let command = CatalogueCommand::AddNode {
                node: *node,
                record,
                shards: observed.shards,
                // It is a member already, so it supports the cluster's version.
                supports: version::NEWEST,
            };
            return propose(client, &command).await;
        }
        Step::SetPlacement {
            expected,
            replication,
            groups,
        } => {
            let command = CatalogueCommand::SetPlacement {
                expected: *expected,
                replication: *replication,
                groups: groups.clone(),
            };
            return propose(client, &command).await;
        }
        Step::FinishNodeRemoval { node } => {
            let command = CatalogueCommand::FinishNodeRemoval { node: *node };
            return propose(client, &command).await;
        }
        Step::ReleaseReplica { group, node } => {
            let is_member = client.is_member(*group, *node, STEP_TIMEOUT).await;
            if is_member.map_err(|error| error.to_string())? {
                return Err("the node is still a member".to_owned());
            }
            let command = CatalogueCommand::ReleaseReplica {
                expected: observed.registry.placement().version,
                group: *group,
                node: *node,
            };
            return propose(client, &command).await;
        }
        Step::FinishNewShards { shards } => {
            let added = (observed.shards + 1..=*shards).map(ShardId);
            let mut ledgers = added.map(|shard| replicas.ledgers.get(shard));
            let is_told = |it: SharedLedger| it.read(|it, _, _| it.version()) >= observed.version;
            if !ledgers.all(|ledger| ledger.is_some_and(is_told)) {
                return Err("they do not know the cluster version yet".to_owned());
            }
            propose(client, &CatalogueCommand::FinishNewShards { shards: *shards }).await?;
            probes::reached(probes::Mark::ShardsAdded);
            return Ok(());
        }
        Step::AddLearner { group, node, peer } => client
            .add_learner(*group, *node, peer.clone(), STEP_TIMEOUT)
            .await
            .map(|_| ()),
        Step::ChangeVoters { group, voters } | Step::FinishVoterChange { group, voters } => {
            let mut shard_nodes = voters.iter();
            if shard_nodes.any(|node| observed.registry.is_shard_node(*node)) {
                confirm_placement(client, replicas, observed).await?;
            }
            let change = VoterChange {
                voters: voters.clone(),
                retain: true,
                expected: observed.membership_indexes.get(group).copied(),
            };
            let changed = client.change_voters(*group, change, STEP_TIMEOUT).await;
            changed.map(|_| ())
        }
        Step::TransferLeader { group, to } => {
            confirm_applied(client, observed, *group, *to).await?;
            let requested = client.transfer_leadership(*group, *to, STEP_TIMEOUT).await;
            if requested.is_ok() {
                wait_for_leader(client, *group, *to).await;
            }
            requested
        }
        Step::RemoveLearner { group, node } => {
            let removed = client.remove_learner(*group, *node, STEP_TIMEOUT).await;
            removed.map(|_| ())
        }
    };
    done.map_err(|error| error.to_string())
}

/// Checks that a node has applied the log, not only stored it. As the leader it would accept no command until then.
async fn confirm_applied(client: &Client, observed: &ClusterObservation, group: u32, node: u64) -> Result<(), String> {
    let last_log = observed
        .groups
        .get(&group)
        .and_then(Option::as_ref)
        .map_or(0, |it| it.last_log);
    let replica = client.describe_replica(node, group, LEADER_TRANSFER_TIMEOUT).await;
    let replica = replica.map_err(|error| error.to_string())?;
    if replica.is_quarantined {
        return Err(format!("the replica of node {node} is quarantined"));
    }
    if replica.halted_at.is_some() || replica.applied + UNAPPLIED_ENTRIES_MAX >= last_log {
        Ok(())
    } else {
        Err(format!("node {node} is still applying the log"))
    }
}

/// Checks that the observed placement is the present one. By a later one, a shard node may be about to close the
/// replica that would get a vote.
async fn confirm_placement(client: &Client, replicas: &Replicas, observed: &ClusterObservation) -> Result<(), String> {
    let caught_up = async {
        let index = client.read_index(SYSTEM_GROUP, STEP_TIMEOUT).await?;
        client.wait_applied(SYSTEM_GROUP, index, STEP_TIMEOUT).await
    };
    caught_up.await.map_err(|error| error.to_string())?;
    let catalogue = &replicas.catalogue;
    let version = catalogue.read(|it, _, _| it.registry().placement().version);
    if version == observed.registry.placement().version {
        Ok(())
    } else {
        Err("the placement has changed".to_owned())
    }
}

async fn propose(client: &Client, command: &CatalogueCommand) -> Result<(), String> {
    let bytes = catalogue::codec::encode_command(command);
    let committed = client.propose(SYSTEM_GROUP, bytes, STEP_TIMEOUT).await;
    let committed = committed.map_err(|error| error.to_string())?;
    let outcome = catalogue::codec::decode_outcome(&committed.outcome);
    match outcome.map_err(|error| error.to_string())? {
        Ok(_) => Ok(()),
        Err(rejection) => Err(rejection.to_string()),
    }
}

/// Waits until `node` leads. A transfer may fail after it was requested: the next observation shows the
/// leader.
async fn wait_for_leader(client: &Client, group: u32, node: u64) {
    let Some(mut leader) = client.leader(group) else {
        return;
    };
    let transferred = leader.eventually(|leader| leader.node == Some(node));
    let _ = tokio::time::timeout(LEADER_TRANSFER_TIMEOUT, transferred).await;
}
