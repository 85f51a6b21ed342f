//! Commits an operator's command in the system group, together with its audit entry.

use std::time::Duration;

use axum::http::StatusCode;
use axum::response::Response;
use catalogue::{AuditEntry, CatalogueCommand, CatalogueRejection};
use cluster::SYSTEM_GROUP;

use super::{Admin, problem};

pub(super) const COMMIT_TIMEOUT: Duration = Duration::from_secs(10);
/// How long to wait until this node's replica has applied the committed command.
const APPLY_TIMEOUT: Duration = Duration::from_secs(2);

pub(super) enum CommitError {
    /// Not applied.
    Rejected(CatalogueRejection),
    /// Not applied, or the outcome is unknown: the text says which. Repeating the command is safe.
    Failed(String),
}

impl CommitError {
    /// The response to the operator; `rejected` makes it for a rejection.
    pub(super) fn response(self, rejected: impl FnOnce(CatalogueRejection) -> Response) -> Response {
        match self {
            Self::Rejected(rejection) => rejected(rejection),
            Self::Failed(detail) => problem(StatusCode::SERVICE_UNAVAILABLE, "NOT_COMMITTED", detail),
        }
    }
}

pub(super) async fn commit(admin: &Admin, entry: &AuditEntry, command: &CatalogueCommand) -> Result<(), CommitError> {
    let replica = &admin.replicas.catalogue;
    match replica.read(|catalogue, _, _| catalogue.check_version(command)) {
        Ok(()) => {}
        // Data of cluster version 1 has no audit log until it is raised.
        Err(_) if *command == CatalogueCommand::AddAuditEntry => return Ok(()),
        Err(rejection) => return Err(CommitError::Rejected(rejection)),
    }
    let bytes = catalogue::codec::encode_audited(Some(entry), command);
    let client = admin.node.client();
    let committed = client.propose(SYSTEM_GROUP, bytes, COMMIT_TIMEOUT).await;
    let committed =
        committed.map_err(|error| CommitError::Failed(format!("{error}; repeating the request is safe")))?;
    // The operator's next request to this node should see the change, which the leader may have applied
    // earlier.
    let applied = client.wait_applied(SYSTEM_GROUP, committed.index, APPLY_TIMEOUT);
    if let Err(error) = applied.await {
        tracing::debug!(%error, "a committed change is not applied on this node yet");
    }
    match catalogue::codec::decode_outcome(&committed.outcome) {
        Ok(Ok(_)) => Ok(()),
        Ok(Err(rejection)) => Err(CommitError::Rejected(rejection)),
        Err(error) => Err(CommitError::Failed(error.to_string())),
    }
}
