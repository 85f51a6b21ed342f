//! `POST /admin/check` compares the replicas of a group. `POST /admin/trust-replica` resumes a group that has no
//! majority of equal ones (ADR 0118).

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::CatalogueCommand;
use cluster::SYSTEM_GROUP;
use raft_node::{AdminError, Finding, ReadError};
use serde::{Deserialize, Serialize};

use super::access::Identity;
use super::commit::{COMMIT_TIMEOUT, commit};
use super::{Admin, problem};

/// Below the deadline of the command line's requests.
const CHECK_TIMEOUT: Duration = Duration::from_secs(15);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CheckRequest {
    pub group: u32,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TrustRequest {
    pub group: u32,
    /// The voter whose state the others copy.
    pub node: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CheckView {
    pub group: u32,
    /// Index of the entry at which the states were compared.
    pub entry: u64,
    pub replicas: Vec<ReplicaCheckView>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ReplicaCheckView {
    pub node: u64,
    pub is_voter: bool,
    /// SHA-256 of the state, hex.
    pub digest: Option<String>,
    pub finding: FindingView,
}

/// See [`Finding`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FindingView {
    Equal,
    Differs,
    NoMajority,
    NotCompared,
    NoDigest,
    NoAnswer,
}

pub(super) async fn check(
    State(admin): State<Arc<Admin>>,
    Json(CheckRequest { group }): Json<CheckRequest>,
) -> Response {
    let report = match admin.node.client().check(group, CHECK_TIMEOUT).await {
        Ok(report) => report,
        Err(error) => return refusal(&admin, group, "NOT_CHECKED", error),
    };
    let hex = |digest: &[u8]| digest.iter().map(|byte| format!("{byte:02x}")).collect();
    let replicas = report.replicas.into_iter();
    let replicas = replicas.map(|(node, replica)| ReplicaCheckView {
        node,
        is_voter: replica.is_voter,
        digest: replica.digest.as_deref().map(hex),
        finding: match replica.finding {
            Finding::Equal => FindingView::Equal,
            Finding::Differs => FindingView::Differs,
            Finding::NoMajority => FindingView::NoMajority,
            Finding::NotCompared => FindingView::NotCompared,
            Finding::NoDigest => FindingView::NoDigest,
            Finding::NoAnswer => FindingView::NoAnswer,
        },
    });
    Json(CheckView {
        group,
        entry: report.index,
        replicas: replicas.collect(),
    })
    .into_response()
}

pub(super) async fn trust(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Json(request): Json<TrustRequest>,
) -> Response {
    let (TrustRequest { group, node }, client) = (request, admin.node.client());
    if let Err(error) = client.trust_replica(group, node, COMMIT_TIMEOUT).await {
        return refusal(&admin, group, "NOT_TRUSTED", error);
    }
    // Afterwards, because the halted group may be the one with the audit log.
    let resumed = async {
        while client.read_index(SYSTEM_GROUP, COMMIT_TIMEOUT).await == Err(ReadError::Halted) {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    // After a timeout, the commit below fails if the system group is still halted here.
    let _ = tokio::time::timeout(COMMIT_TIMEOUT, resumed).await;
    let entry = identity.audit_entry("replica.trust", format!("node {node} in group {group}"));
    if commit(&admin, &entry, &CatalogueCommand::AddAuditEntry).await.is_err() {
        tracing::warn!(group, node, "the audit log may lack the choice of a replica");
    }
    Json(request).into_response()
}

fn refusal(admin: &Admin, group: u32, code: &'static str, error: AdminError) -> Response {
    if !admin.node.groups().contains(&group) {
        let detail = "group: must be one of this node's groups".to_owned();
        return problem(StatusCode::NOT_FOUND, "GROUP_UNKNOWN", detail);
    }
    match error {
        AdminError::Refused(detail) => problem(StatusCode::CONFLICT, code, detail),
        error => problem(StatusCode::SERVICE_UNAVAILABLE, code, error.to_string()),
    }
}
