//! `/admin/version`: shows and raises the cluster's version.

use std::sync::Arc;

use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::CatalogueCommand;
use serde::Deserialize;

use super::access::Identity;
use super::commit::commit;
use super::{Admin, problem};
use crate::version::survey;

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct RaiseOptions {
    /// Only reports whether the version can be raised.
    dry_run: bool,
}

pub(super) async fn show(State(admin): State<Arc<Admin>>) -> Response {
    match survey(&admin.node.client(), &admin.replicas).await {
        Ok(survey) => Json(survey).into_response(),
        Err(detail) => problem(StatusCode::SERVICE_UNAVAILABLE, "NO_LEADER", detail),
    }
}

/// Raises the version to the newest one that every node supports.
pub(super) async fn raise(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<RaiseOptions>,
) -> Response {
    let mut found = match survey(&admin.node.client(), &admin.replicas).await {
        Ok(survey) => survey,
        Err(detail) => return problem(StatusCode::SERVICE_UNAVAILABLE, "NO_LEADER", detail),
    };
    if found.common == found.version && !found.missing.is_empty() {
        let (version, missing) = (found.version, found.missing.join("; "));
        let detail = format!("the cluster stays at version {version}: {missing}");
        return problem(StatusCode::CONFLICT, "NODES_TOO_OLD", detail);
    }
    if found.common > found.version && !options.dry_run {
        let to = found.common;
        let entry = identity.audit_entry("cluster.version", format!("version {to}"));
        let command = CatalogueCommand::RaiseVersion { to };
        if let Err(error) = commit(&admin, &entry, &command).await {
            return error.response(|rejection| problem(StatusCode::CONFLICT, "REFUSED", rejection.to_string()));
        }
        found.version = to;
    }
    Json(found).into_response()
}
