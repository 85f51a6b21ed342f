//! `/admin/members` and related routes: show the cluster's members and change the desired placement.
//!
//! A change is recorded in the catalogue; the placement reconciler carries it out. With `?dry_run=true` a
//! route only reports the steps. A change that could not be completed is refused with the reason and a
//! remedy. `?anyway=true` records it all the same, for example because a failed node is about to return.

mod abandon_files;
mod add_shards;
mod change;
mod leader;
mod rebalance;
mod views;

use std::sync::Arc;

use axum::extract::{Path, Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::{CatalogueCommand, version};
use cluster::members::{NodeRecord, NodeState};
use cluster::plan::dry_run;
use serde::{Deserialize, Serialize};

pub use self::add_shards::AddShardsRequest;
pub(super) use self::add_shards::add_shards;
use self::change::{ChangeOptions, change, observe};
pub(super) use self::leader::move_leader;
pub use self::rebalance::RebalanceRequest;
pub(super) use self::rebalance::rebalance;
pub use self::views::{BlockedView, ChangeView, GroupPlacementView, MembersView, NodeView};
use super::access::Identity;
use super::{Admin, problem};
use crate::config::Role;
use crate::membership::{READINESS_LIMITS, defer_for_facts, defer_removals, shards_to_register};

pub(super) async fn show(State(admin): State<Arc<Admin>>) -> Response {
    let observed = match observe(&admin).await {
        Ok(observed) => observed,
        Err(response) => return response,
    };
    let (registry, groups) = (observed.registry.clone(), observed.groups.clone());
    let mut remaining = dry_run(registry, groups, READINESS_LIMITS);
    let (blobs, steps) = (admin.node.blobs(), &mut remaining.steps);
    let mut deferred = defer_removals(blobs, &admin.replicas, &observed.registry, steps).await;
    deferred.extend(defer_for_facts(&admin.node.client(), &observed, steps).await);
    remaining.blocked.extend(deferred);
    Json(MembersView::of(&admin, &observed, &remaining)).into_response()
}

/// Body of `POST /admin/members`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AddRequest {
    /// Must never have been another node's id.
    pub id: u64,
    /// `host:port` for the other nodes.
    pub peer: String,
    /// Failure domain of the node; empty for one of its own.
    #[serde(default)]
    pub zone: String,
    /// `core` or `shard`.
    #[serde(default)]
    pub role: Role,
}

pub(super) async fn add(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<ChangeOptions>,
    Json(request): Json<AddRequest>,
) -> Response {
    let Some(role) = request.role.of_member() else {
        let detail = "role: a front is no member, and needs no registration".to_owned();
        return problem(StatusCode::BAD_REQUEST, "NODE_INVALID", detail);
    };
    let record = NodeRecord {
        peer: request.peer,
        zone: request.zone,
        state: NodeState::Member,
        role,
    };
    let node = request.id;
    let entry = identity.audit_entry("node.add", format!("node {node} at {}", record.peer));
    let command = CatalogueCommand::AddNode {
        node,
        record,
        shards: shards_to_register(role, admin.config.shards),
        // Replaced by what the node itself reports when it starts.
        supports: version::NEWEST,
    };
    // The node need not run yet.
    let anyway = true;
    change(&admin, &entry, &command, ChangeOptions { anyway, ..options }).await
}

pub(super) async fn drain(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Path(node): Path<u64>,
    Query(options): Query<ChangeOptions>,
) -> Response {
    let entry = identity.audit_entry("node.drain", format!("node {node}"));
    let command = CatalogueCommand::DrainNode { node };
    change(&admin, &entry, &command, options).await
}

pub(super) async fn undrain(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Path(node): Path<u64>,
    Query(options): Query<ChangeOptions>,
) -> Response {
    let anyway = true;
    let entry = identity.audit_entry("node.undrain", format!("node {node}"));
    let command = CatalogueCommand::UndrainNode { node };
    change(&admin, &entry, &command, ChangeOptions { anyway, ..options }).await
}

/// Body of `POST /admin/members/{node}/address`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct AddressRequest {
    peer: String,
}

pub(super) async fn set_address(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Path(node): Path<u64>,
    Query(options): Query<ChangeOptions>,
    Json(AddressRequest { peer }): Json<AddressRequest>,
) -> Response {
    // A mistyped address would cut a running node off.
    let connectivity = admin.node.health().connectivity();
    let link = connectivity.members.get(&node);
    let is_running = node == admin.config.node_id || link.is_some_and(|link| link.answers());
    let is_recorded = admin
        .replicas
        .catalogue
        .read(|it, _, _| it.registry().node(node).is_none_or(|it| it.peer == peer));
    if is_running && !is_recorded && !options.anyway {
        let detail = format!("node {node} is running. Stop it first, or use --anyway if it also answers at {peer}");
        return problem(StatusCode::CONFLICT, "REFUSED", detail);
    }
    let entry = identity.audit_entry("node.move", format!("node {node} to {peer}"));
    let command = CatalogueCommand::SetNodeAddress { node, peer };
    // The node need not run yet.
    let anyway = true;
    change(&admin, &entry, &command, ChangeOptions { anyway, ..options }).await
}

pub(super) async fn remove(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Path(node): Path<u64>,
    Query(options): Query<ChangeOptions>,
) -> Response {
    if options.abandon_files {
        let entry = identity.audit_entry("node.remove", format!("node {node}, abandoning its files"));
        return abandon_files::remove(&admin, &entry, node, options).await;
    }
    let entry = identity.audit_entry("node.remove", format!("node {node}"));
    let command = CatalogueCommand::RemoveNode { node };
    change(&admin, &entry, &command, options).await
}
