//! `POST /admin/init`: initializes a new cluster. It can be repeated and completes what an earlier attempt
//! left undone.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::CatalogueCommand;
use catalogue::version;
use cluster::SYSTEM_GROUP;
use raft_node::error::InitializeError;

use super::access::Identity;
use super::commit::{CommitError, commit};
use super::{Admin, problem};
use crate::version::survey;

/// Attempts to find the common version: some nodes may still be starting.
const SURVEYS_MAX: u32 = 4;
const SURVEY_PAUSE: Duration = Duration::from_millis(500);
/// Includes the first election of the system group.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(15);

pub(super) async fn init(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
) -> Response {
    let not_initialized = |detail: String| problem(StatusCode::CONFLICT, "NOT_INITIALIZED", detail);
    if admin.config.joins() {
        let detail = "this node was started to join an existing cluster; run `usher init` on a \
                      node of a new one, or start this one without --join";
        return not_initialized(detail.to_owned());
    }
    // In a cluster that exists, a group without voters is an added shard, which only its founders may initialize.
    if admin.shards() == 0 {
        match admin.node.initialize().await {
            Ok(()) | Err(InitializeError::AlreadyInitialized) => {}
            Err(error) => return not_initialized(error.to_string()),
        }
    }
    let version = raise_to_common_version(&admin).await;
    // The present number is accepted again.
    let shards = admin.config.shards.max(admin.shards());
    let command = CatalogueCommand::FixShards { shards };
    let entry = identity.audit_entry("cluster.init", format!("{shards} shards"));
    match commit(&admin, &entry, &command).await {
        Ok(()) => Json(serde_json::json!({ "shards": shards, "version": version })).into_response(),
        Err(CommitError::Rejected(rejection)) => not_initialized(rejection.to_string()),
        Err(CommitError::Failed(error)) => {
            problem(StatusCode::SERVICE_UNAVAILABLE, "NO_LEADER", error)
        }
    }
}

/// Raises the new cluster to the newest version that all its nodes support, and returns its version.
///
/// If a node does not answer, the cluster starts at the oldest version. `usher init` or `usher cluster
/// upgrade` can raise it later.
pub(super) async fn raise_to_common_version(admin: &Admin) -> u16 {
    let client = admin.node.client();
    let mut found = survey(&client, &admin.replicas).await;
    for _ in 1..SURVEYS_MAX {
        if found.as_ref().is_ok_and(|found| found.missing.is_empty()) {
            break;
        }
        tokio::time::sleep(SURVEY_PAUSE).await;
        found = survey(&client, &admin.replicas).await;
    }
    let version = match &found {
        Ok(found) if found.common > found.version => {
            // Without an audit entry: the request gets one when the number of shards is fixed.
            let command = CatalogueCommand::RaiseVersion { to: found.common };
            let bytes = catalogue::codec::encode_command(&command);
            let raised = client.propose(SYSTEM_GROUP, bytes, COMMIT_TIMEOUT).await;
            raised.is_ok().then_some(found.common)
        }
        Ok(found) => Some(found.version),
        Err(_) => None,
    };
    version.unwrap_or_else(|| {
        tracing::warn!(?found, "the cluster starts at the oldest version");
        version::OLDEST
    })
}
