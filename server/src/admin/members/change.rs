//! Changes the desired placement: first on a copy, to find the steps and what would block them, then in the
//! catalogue.

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use catalogue::{AuditEntry, Catalogue, CatalogueCommand, CatalogueRejection};
use cluster::members::Registry;
use cluster::plan::{Blocked, DryRun, Reason, dry_run};
use serde::Deserialize;

use super::views::ChangeView;
use crate::admin::commit::commit;
use crate::admin::{Admin, problem};
use crate::membership::{ClusterObservation, READINESS_LIMITS, observe_cluster};

/// Query parameters of every change.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(in crate::admin) struct ChangeOptions {
    /// Only report the steps.
    pub(super) dry_run: bool,
    /// Record the change although it cannot be completed now.
    pub(super) anyway: bool,
    /// Only for a removal that waits for files: finish it without them.
    pub(super) abandon_files: bool,
}

/// Observes all groups; the response to the operator if the cluster is not initialized.
pub(super) async fn observe(admin: &Admin) -> Result<ClusterObservation, Response> {
    let client = admin.node.client();
    let observed = observe_cluster(&client, &admin.replicas).await;
    observed.ok_or_else(|| {
        let detail = "this node has no members yet: run `usher init` once for a new cluster, or wait until the \
                      node has joined";
        problem(StatusCode::CONFLICT, "NOT_INITIALIZED", detail.to_owned())
    })
}

/// Commits a command, unless the change that it requests could not be completed.
pub(super) async fn change(
    admin: &Admin,
    entry: &AuditEntry,
    command: &CatalogueCommand,
    options: ChangeOptions,
) -> Response {
    match observe(admin).await {
        Ok(observed) => change_observed(admin, &observed, entry, command, options).await,
        Err(response) => response,
    }
}

/// Like [`change`], with an observation that was made already.
pub(super) async fn change_observed(
    admin: &Admin,
    observed: &ClusterObservation,
    entry: &AuditEntry,
    command: &CatalogueCommand,
    options: ChangeOptions,
) -> Response {
    let steps = match apply_to_copy(observed, command) {
        Ok(registry) => dry_run(registry, observed.groups.clone(), READINESS_LIMITS),
        Err(rejection @ CatalogueRejection::NodeUnknown) => {
            let members: Vec<_> = observed.registry.nodes().map(|(id, _)| id).collect();
            let detail = format!("{rejection}: the members are {members:?}");
            return problem(StatusCode::NOT_FOUND, code(rejection), detail);
        }
        Err(rejection) => return rejected(rejection),
    };
    if !options.anyway && steps.blocked.iter().any(is_permanent) {
        return blocked(&steps);
    }
    if options.dry_run {
        return Json(ChangeView::of(&steps, false)).into_response();
    }
    match commit(admin, entry, command).await {
        Ok(()) => Json(ChangeView::of(&steps, true)).into_response(),
        Err(error) => error.response(rejected),
    }
}

fn apply_to_copy(observed: &ClusterObservation, command: &CatalogueCommand) -> Result<Registry, CatalogueRejection> {
    let (shards, registry) = (observed.shards, observed.registry.clone());
    let mut copy = Catalogue::with_registry(shards, registry).at_version(observed.version);
    copy.apply(command)?;
    Ok(copy.registry().clone())
}

/// Whether a step stays blocked unless an operator or a returning node changes something.
fn is_permanent(blocked: &Blocked) -> bool {
    match blocked.reason {
        Reason::MembershipUncommitted
        | Reason::FilesMissing { .. }
        | Reason::FactsMissing { .. }
        | Reason::Behind { .. }
        | Reason::LeaderNotReady { .. } => false,
        Reason::NoLeader
        | Reason::NoQuorum { .. }
        | Reason::NoNewQuorum { .. }
        | Reason::NotResponding { .. }
        | Reason::ZonesUneven
        | Reason::TooFewMembers { .. } => true,
    }
}

fn rejected(rejection: CatalogueRejection) -> Response {
    let status = match rejection {
        CatalogueRejection::NodeUnknown => StatusCode::NOT_FOUND,
        CatalogueRejection::NodeInvalid => StatusCode::BAD_REQUEST,
        _ => StatusCode::CONFLICT,
    };
    problem(status, code(rejection), rejection.to_string())
}

fn code(rejection: CatalogueRejection) -> &'static str {
    match rejection {
        CatalogueRejection::NodeInvalid => "NODE_INVALID",
        CatalogueRejection::NodeIdTaken => "NODE_ID_TAKEN",
        CatalogueRejection::NodeWasRemoved => "NODE_WAS_REMOVED",
        CatalogueRejection::AddressTaken { .. } => "ADDRESS_TAKEN",
        CatalogueRejection::RoleDiffers => "ROLE_DIFFERS",
        CatalogueRejection::ShardsBeingAdded => "SHARDS_BEING_ADDED",
        CatalogueRejection::NodesMax => "NODES_MAX",
        CatalogueRejection::NodeUnknown => "NODE_UNKNOWN",
        CatalogueRejection::NotPlaced => "NOT_PLACED",
        CatalogueRejection::TooFewNodes { .. } => "TOO_FEW_NODES",
        CatalogueRejection::NodeIsLeaving => "NODE_IS_LEAVING",
        CatalogueRejection::NotDrained => "NOT_DRAINED",
        CatalogueRejection::PlacementConflict { .. } => "PLACEMENT_CONFLICT",
        CatalogueRejection::PlacementInvalid => "PLACEMENT_INVALID",
        CatalogueRejection::ShardsAreFixed { .. } => "SHARDS_ARE_FIXED",
        CatalogueRejection::NodeTooOld { .. } => "NODE_TOO_OLD",
        CatalogueRejection::VersionTooLow { .. } => "VERSION_TOO_LOW",
        _ => "REFUSED",
    }
}

fn blocked(steps: &DryRun) -> Response {
    let permanent = steps.blocked.iter().filter(|blocked| is_permanent(blocked));
    let lines = permanent.map(|blocked| format!("{blocked}: {}", blocked.remedy()));
    let detail = lines.collect::<Vec<_>>().join("; ");
    problem(StatusCode::CONFLICT, "PLAN_BLOCKED", detail)
}
