//! The setting `bootstrap`: the founder with the lowest id does what `usher init` does (ADR 0108).
//!
//! Every founder has to be new, not only a majority. Otherwise two nodes that have lost their disks would form a second
//! cluster.

use std::collections::BTreeMap;
use std::time::Duration;

use catalogue::{Actor, AuditEntry, CatalogueCommand};
use cluster::SYSTEM_GROUP;
use cluster::plan::balance;
use raft_node::InitializeError;

use super::Admin;
use super::commit::{COMMIT_TIMEOUT, CommitError, commit};
use super::init::raise_to_common_version;

const PAUSE: Duration = Duration::from_millis(500);
/// Rounds in which all founders have to be new. Meanwhile a member that is no founder can show that the cluster exists.
const NEW_ROUNDS_MIN: u32 = 4;

/// Returns when the cluster exists and its leaders are being spread. It completes what an earlier process left undone.
pub(crate) async fn bootstrap(admin: Admin) {
    let (mut new_rounds, mut logged) = (0, String::new());
    loop {
        new_rounds = if admin.node.client().is_cluster_new().await {
            new_rounds + 1
        } else {
            0
        };
        match step(&admin, new_rounds >= NEW_ROUNDS_MIN).await {
            Ok(true) => return,
            Err(reason) if reason != logged => {
                tracing::info!(reason, "the cluster is not formed yet");
                logged = reason;
            }
            Ok(false) | Err(_) => {}
        }
        tokio::time::sleep(PAUSE).await;
    }
}

/// Returns whether nothing is left to do.
async fn step(admin: &Admin, is_new: bool) -> Result<bool, String> {
    if admin.shards() > 0 {
        return spread_leaders(admin).await;
    }
    if !is_new && !was_interrupted(admin).await {
        return Ok(false);
    }
    match admin.node.initialize().await {
        Ok(()) | Err(InitializeError::AlreadyInitialized) => {}
        Err(error) => return Err(error.to_string()),
    }
    raise_to_common_version(admin).await?;
    let shards = admin.config.shards;
    change(
        admin,
        "cluster.init",
        format!("{shards} shards"),
        &CatalogueCommand::FixShards { shards },
    )
    .await?;
    tracing::info!(shards, "the cluster was formed");
    Ok(false)
}

/// Whether the system group exists without shards. A replica that is only behind must not initialize them again.
async fn was_interrupted(admin: &Admin) -> bool {
    let client = admin.node.client();
    let has_leader = client
        .leader(SYSTEM_GROUP)
        .is_some_and(|leader| leader.borrow().node.is_some());
    let caught_up = admin
        .context
        .backend
        .catch_up(catalogue::backend::SYSTEM, COMMIT_TIMEOUT);
    has_leader && caught_up.await.is_ok() && admin.shards() == 0 && !admin.replicas.catalogue.is_discarded()
}

async fn spread_leaders(admin: &Admin) -> Result<bool, String> {
    admin.raise.wait_for(SYSTEM_GROUP).await;
    let catalogue = &admin.replicas.catalogue;
    let registry = catalogue.read(|it, _, _| it.registry().clone());
    let placement = registry.placement();
    if placement.version != 1 {
        return Ok(placement.version > 0);
    }
    let replication = placement.replication;
    let groups = balance(&registry, replication, &placement.groups, &BTreeMap::new());
    let groups = groups.map_err(|error| error.to_string())?.into_iter().collect();
    let command = CatalogueCommand::SetPlacement {
        expected: placement.version,
        replication,
        groups,
    };
    change(
        admin,
        "cluster.rebalance",
        format!("{replication} voters per group"),
        &command,
    )
    .await?;
    Ok(true)
}

async fn change(admin: &Admin, action: &str, about: String, command: &CatalogueCommand) -> Result<(), String> {
    let mut id = [0; 16];
    admin.context.backend.entropy(&mut id);
    let entry = AuditEntry {
        id: u128::from_le_bytes(id),
        actor: Actor::Cluster,
        request: String::new(),
        action: action.to_owned(),
        about,
    };
    commit(admin, &entry, command).await.map_err(|error| match error {
        CommitError::Rejected(rejection) => rejection.to_string(),
        CommitError::Failed(reason) => reason,
    })
}
