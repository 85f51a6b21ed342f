//! `POST /admin/init`: initializes a new cluster. It can be repeated and completes what an earlier attempt
//! left undone.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::CatalogueCommand;
use catalogue::version::PREVIOUS;
use cluster::SYSTEM_GROUP;
use futures::future::join_all;
use raft_node::error::InitializeError;

use super::access::Identity;
use super::commit::{CommitError, commit};
use super::{Admin, problem};
use crate::version::survey;

/// Attempts to find the common version: some nodes may still be starting.
const SURVEYS_MAX: u32 = 4;
const SURVEY_PAUSE: Duration = Duration::from_millis(500);
/// How long the response waits for the shards, which follow the catalogue's version.
const SHARDS_TIMEOUT: Duration = Duration::from_secs(5);
/// Includes the first election of the system group.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(15);

pub(super) async fn init(State(admin): State<Arc<Admin>>, Extension(identity): Extension<Identity>) -> Response {
    let not_initialized = |detail: String| problem(StatusCode::CONFLICT, "NOT_INITIALIZED", detail);
    if admin.config.joins() {
        let detail = "this node was started to join an existing cluster; run `usher init` on a \
                      node of a new one, or start this one without --join";
        return not_initialized(detail.to_owned());
    }
    // In a cluster that exists, a group without voters is an added shard, which only its founders may initialize. Its
    // version stays too.
    if admin.shards() == 0 {
        match admin.node.initialize().await {
            Ok(()) | Err(InitializeError::AlreadyInitialized) => {}
            Err(error) => return not_initialized(error.to_string()),
        }
        if let Err(detail) = raise_to_common_version(&admin).await {
            return problem(StatusCode::SERVICE_UNAVAILABLE, "NOT_READY", detail);
        }
    }
    // The present number is accepted again.
    let shards = admin.config.shards.max(admin.shards());
    let command = CatalogueCommand::FixShards { shards };
    let entry = identity.audit_entry("cluster.init", format!("{shards} shards"));
    match commit(&admin, &entry, &command).await {
        Ok(()) => {
            wait_for_shards(&admin, shards).await;
            let version = admin.context.backend.version();
            Json(serde_json::json!({ "shards": shards, "version": version })).into_response()
        }
        Err(CommitError::Rejected(rejection)) => not_initialized(rejection.to_string()),
        Err(CommitError::Failed(error)) => problem(StatusCode::SERVICE_UNAVAILABLE, "NO_LEADER", error),
    }
}

/// Lets the caller's next request find a node that serves.
async fn wait_for_shards(admin: &Admin, shards: u16) {
    let raised = join_all((1..=shards).map(|shard| admin.raise.wait_for(shard.into())));
    if tokio::time::timeout(SHARDS_TIMEOUT, raised).await.is_err() {
        tracing::info!("the cluster is initialized, but this node is not ready yet");
    }
}

/// Raises a cluster without shards to the newest version that all its nodes support.
///
/// # Errors
/// A node does not answer or is older than the previous release, or the outcome is unknown. Repeating the call is safe.
pub(super) async fn raise_to_common_version(admin: &Admin) -> Result<(), String> {
    let client = admin.node.client();
    let mut found = survey(&client, &admin.replicas).await;
    for _ in 1..SURVEYS_MAX {
        if found.as_ref().is_ok_and(|found| found.common >= PREVIOUS) {
            break;
        }
        tokio::time::sleep(SURVEY_PAUSE).await;
        found = survey(&client, &admin.replicas).await;
    }
    let found = found?;
    if found.common < PREVIOUS && !probes::planted!(InitWithoutAllFounders) {
        let obstacles = found.nodes.iter().filter_map(|node| match node.release {
            // A cluster without shards cannot remove a member.
            None => Some(format!("node {} does not answer: start it", node.id)),
            Some(_) => node.obstacle(PREVIOUS),
        });
        return Err(obstacles.collect::<Vec<_>>().join("; "));
    }
    // Without an audit entry: the request gets one when the number of shards is fixed.
    let command = CatalogueCommand::RaiseVersion { to: found.common };
    let bytes = catalogue::codec::encode_command(&command);
    let raised = client.propose(SYSTEM_GROUP, bytes, COMMIT_TIMEOUT).await;
    raised.map(drop).map_err(|error| error.to_string())
}
