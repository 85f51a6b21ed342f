//! Handlers that archive and restore events.

use api_types::events::{ArchiveState, ArchiveView};
use api_types::problem::Problem;
use axum::Json;
use back_office::events::archive::{self, Action};
use base::auth::AuditContext;
use base::identity::Caller;
use http::StatusCode;

use crate::CoreState;

pub async fn event_archive(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
) -> Result<(StatusCode, Json<ArchiveView>), Problem> {
    let view = archive::change(state, caller, audit, event_id, Action::Archive);
    view.await.map(respond)
}

pub async fn event_restore(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
) -> Result<(StatusCode, Json<ArchiveView>), Problem> {
    let view = archive::change(state, caller, audit, event_id, Action::Restore);
    view.await.map(respond)
}

fn respond(view: ArchiveView) -> (StatusCode, Json<ArchiveView>) {
    let status = match view.status {
        ArchiveState::Live | ArchiveState::Archived => StatusCode::OK,
        ArchiveState::Archiving | ArchiveState::Restoring => StatusCode::ACCEPTED,
    };
    (status, Json(view))
}
