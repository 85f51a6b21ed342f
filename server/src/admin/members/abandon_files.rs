//! The end of a removal that waits for files which the remaining nodes cannot fetch.

use axum::http::StatusCode;
use axum::response::Response;
use catalogue::{AuditEntry, CatalogueCommand};
use cluster::plan::next_steps;

use super::change::{ChangeOptions, change_observed, observe};
use crate::admin::{Admin, problem};
use crate::membership::{READINESS_LIMITS, apply_step, last_replica_removal};

/// Takes the one step that the placement reconciler defers. The reconciler then finishes the removal.
pub(super) async fn remove(admin: &Admin, entry: &AuditEntry, node: u64, options: ChangeOptions) -> Response {
    let observed = match observe(admin).await {
        Ok(observed) => observed,
        Err(response) => return response,
    };
    let step = last_replica_removal(node);
    let plan = next_steps(&observed.registry, &observed.groups, READINESS_LIMITS);
    if !plan.steps.contains(&step) {
        let detail = format!("no removal of node {node} waits only for files; see `usher cluster members`");
        return problem(StatusCode::CONFLICT, "PLAN_BLOCKED", detail);
    }
    // The command changes nothing any more. It records the decision in the audit log.
    let command = CatalogueCommand::RemoveNode { node };
    let response = change_observed(admin, &observed, entry, &command, options).await;
    if options.dry_run || !response.status().is_success() {
        return response;
    }
    match apply_step(&admin.node.client(), &admin.replicas, &observed, &step).await {
        Ok(()) => response,
        Err(reason) => problem(StatusCode::CONFLICT, "PLAN_BLOCKED", reason),
    }
}
