//! `/admin/repair`: continues a shard that has lost its voters from its best copy (ADR 0117), and shows the result.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use api_types::problem::Problem;
use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::backend::SYSTEM;
use catalogue::repairs::ShardGeneration;
use catalogue::{CatalogueCommand, Restore, text, version};
use cluster::SYSTEM_GROUP;
use futures::future::join_all;
use ledger::{ShardId, Timestamp, shard_generation};
use raft_node::{Client, GroupDescription, generation, node_id};
use serde::{Deserialize, Serialize};

use super::access::Identity;
use super::commit::{COMMIT_TIMEOUT, commit};
use super::{Admin, problem};

/// A member that does not answer within this time counts as lost.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RepairRequest {
    pub shard: u16,
}

/// What a repair starts from.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RepairPlanView {
    pub shard: u16,
    pub generation: u8,
    /// The node with the best copy.
    pub node: u64,
    /// Index of that copy's last log entry.
    pub entry: u64,
    /// The copy has all changes up to this time, RFC 3339.
    pub complete_until: String,
    /// Members that did not answer, or have no usable copy. They can have later entries.
    pub unreachable: Vec<u64>,
    /// Core nodes that are unreachable, or have restarted since the loss. They can have issued tickets that the copy
    /// lacks, so the repair pauses the sales with seats in the shard.
    pub missing_cores: Vec<u64>,
    pub voters: Vec<u64>,
}

/// The latest repair.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RepairView {
    pub is_running: bool,
    /// The generation of each shard that was ever repaired.
    pub generations: BTreeMap<u16, u8>,
    pub findings: Vec<String>,
    /// The groups that have no majority. No repair ends while there is one.
    pub lost: Vec<u32>,
    /// What a running repair waits for, such as `payment account eu`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waits_for: Option<String>,
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct RepairOptions {
    /// Only reports what the repair would start from.
    dry_run: bool,
}

pub(super) async fn show(State(admin): State<Arc<Admin>>) -> Result<Json<RepairView>, Problem> {
    // A replica that lags would take a running repair for one that has ended.
    admin.context.backend.catch_up(SYSTEM, COMMIT_TIMEOUT).await?;
    let (repairs, waits_for) = admin
        .replicas
        .catalogue
        .read(|it, _, _| (it.repairs().clone(), crate::repair_wait::cause(it)));
    // The job that ends a repair runs only after the raise.
    let waits_for = waits_for.map(|cause| admin.raise.pending().unwrap_or(cause));
    let generations = repairs.generations.values();
    Ok(Json(RepairView {
        is_running: repairs.is_running,
        generations: generations.map(|it| (it.shard.0, it.number)).collect(),
        findings: repairs.findings,
        lost: Vec::from_iter(admin.node.lost_majorities().iter().map(|it| it.group)),
        waits_for,
    }))
}

pub(super) async fn begin(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<RepairOptions>,
    Json(RepairRequest { shard }): Json<RepairRequest>,
) -> Response {
    let refuse = |detail| problem(StatusCode::CONFLICT, "SHARD_NOT_REPAIRED", detail);
    if !(1..=admin.shards()).contains(&shard) {
        let detail = format!("shard: must be from 1 to {}", admin.shards());
        return problem(StatusCode::NOT_FOUND, "GROUP_UNKNOWN", detail);
    }
    let (view, generation) = match plan(&admin, ShardId(shard)).await {
        Ok(planned) => planned,
        Err(detail) => return refuse(detail),
    };
    if let Some(generation) = generation.filter(|_| !options.dry_run) {
        let about = format!(
            "shard {shard}, generation {}, from entry {} of node {}",
            view.generation, view.entry, view.node
        );
        let entry = identity.audit_entry(catalogue::restores::REPAIR_ACTION, about);
        let restore = new_series(&admin, ShardId(shard), entry.id as u32);
        let command = CatalogueCommand::BeginRepair {
            generation,
            restore,
            may_lack_tickets: !view.missing_cores.is_empty(),
            at: admin.context.backend.now(),
        };
        if let Err(error) = commit(&admin, &entry, &command).await {
            return error.response(|rejection| refuse(rejection.to_string()));
        }
    }
    Json(view).into_response()
}

/// The generation is `None` if the shard's repair is under way, so that a request can be repeated.
async fn plan(admin: &Admin, shard: ShardId) -> Result<(RepairPlanView, Option<ShardGeneration>), String> {
    let client = admin.node.client();
    let system = client.describe(SYSTEM_GROUP, ANSWER_TIMEOUT).await;
    let system = system.map_err(|_| "the system group has no leader: see `usher recover --help`")?;
    let (cluster_version, known) = admin.replicas.catalogue.read(|it, _, _| {
        let known = it.repairs().generations.get(&shard);
        (it.version(), known.map_or(0, |it| it.number))
    });
    if cluster_version < version::REPAIRS {
        return Err(format!(
            "a repair needs cluster version {}, and the cluster has {cluster_version}: see `usher recover --help`",
            version::REPAIRS
        ));
    }
    let copies = describe_copies(&client, admin.config.node_id, shard.0.into()).await;
    let is_usable = |it: &GroupDescription| it.halted_at.is_none() && !it.is_quarantined;
    let usable = copies.iter().filter(|(_, it)| is_usable(it));
    let best = usable.max_by_key(|(node, it)| {
        let is_core = system.configs.iter().any(|voters| voters.contains(node));
        (it.last_log_term, it.last_log_index, is_core)
    });
    let (&founder, best) = best.ok_or(format!("no node has a usable copy of shard {shard}"))?;
    // A superseded voter can no longer elect a leader of its log.
    let can_vote = |node: &&u64| {
        let copy = copies.get(node);
        copy.is_some_and(|it| generation::of(it.term) <= generation::of(best.last_log_index))
    };
    let mut configs = best.configs.iter();
    let has_majority = configs.all(|voters| 2 * voters.iter().filter(can_vote).count() > voters.len());
    let ledger = admin.replicas.ledgers.get(shard);
    let is_closed = ledger.is_some_and(|it| it.read(|it, _, _| it.closed_since().is_some() || it.generation() < known));
    if has_majority && !is_closed {
        return Err(format!(
            "most voters of shard {shard} answer, so it needs no repair: see `usher cluster status`"
        ));
    }
    let newest = copies.values().map(|it| generation::of(it.term)).max();
    let number = newest.unwrap_or(0).max(known) + u8::from(!has_majority);
    if number > shard_generation::MAX {
        return Err(format!(
            "shard {shard} has had its last generation: see `usher recover --help`"
        ));
    }
    let address = |(node, of): (&u64, &GroupDescription)| Some((*node, of.replicas.get(node)?.address.clone()));
    let voters = system.configs.last().into_iter().flatten().map(|node| (node, &system));
    let voters: BTreeMap<u64, String> = voters.chain([(&founder, best)]).filter_map(address).collect();
    let local = admin.node.applied(shard.0.into());
    let members = best.replicas.keys().copied();
    let members = members.filter(|node| *node != node_id::LOST);
    let copy = |node: &u64| copies.get(node).filter(|it| is_usable(it));
    // Answers and emails show only tickets that the replica of a core node has. A removed member may have been one.
    let missing_cores = admin.replicas.catalogue.read(|it, _, _| {
        let known: BTreeSet<u64> = members.clone().chain(system.replicas.keys().copied()).collect();
        let cores = known.into_iter().filter(|node| !it.registry().is_shard_node(*node));
        cores
            .filter(|node| !copy(node).is_some_and(|it| it.has_caught_up))
            .collect()
    });
    let view = RepairPlanView {
        shard: shard.0,
        generation: number,
        node: founder,
        entry: best.last_log_index,
        complete_until: text::time(Timestamp(local.map_or(0, |it| it.borrow().at_ms))),
        unreachable: members.filter(|node| copy(node).is_none()).collect(),
        missing_cores,
        voters: voters.keys().copied().collect(),
    };
    let generation = ShardGeneration {
        shard,
        number,
        founder,
        voters: voters.into_iter().collect(),
    };
    Ok((view, (!has_majority).then_some(generation)))
}

/// The members that answer and have a log, in the membership that this node knows.
async fn describe_copies(client: &Client, own: u64, group: u32) -> BTreeMap<u64, GroupDescription> {
    let describe = async |node| {
        let copy = client.describe_replica(node, group, ANSWER_TIMEOUT).await;
        Some((node, copy.ok().filter(|it| it.last_log_index > 0)?))
    };
    let members = describe(own).await.into_iter();
    let members = members.flat_map(|(_, own)| own.replicas.into_keys());
    join_all(members.map(describe)).await.into_iter().flatten().collect()
}

/// The lost entries may have issued further invoice numbers, so the shard's later documents get a series of their own.
fn new_series(admin: &Admin, shard: ShardId, mark: u32) -> Restore {
    let stamped = admin.node.applied(shard.0.into()).map_or(0, |it| it.borrow().at_ms);
    let cut_ms = admin.context.backend.now().0.saturating_sub(1_000).max(stamped);
    let mut cuts_s = vec![u32::MAX; usize::from(shard.0) - 1];
    cuts_s.push((cut_ms / 1_000) as u32);
    Restore {
        mark,
        cuts_s,
        code_series: Vec::new(),
    }
}
