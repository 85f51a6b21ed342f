//! `POST /admin/events/{id}/archive` and `/restore`: the archive of events, as organizers use it through the public
//! API.

use std::sync::Arc;

use api_types::events::ArchiveView;
use api_types::problem::Problem;
use axum::extract::{Path, State};
use axum::{Extension, Json};
use back_office::events::archive::{Action, carry_out};
use base::events::parse_event_id;

use super::Admin;
use super::access::Identity;

pub(super) async fn archive(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Path(id): Path<String>,
) -> Result<Json<ArchiveView>, Problem> {
    change(&admin, &identity, &id, Action::Archive).await
}

pub(super) async fn restore(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Path(id): Path<String>,
) -> Result<Json<ArchiveView>, Problem> {
    change(&admin, &identity, &id, Action::Restore).await
}

async fn change(admin: &Admin, identity: &Identity, id: &str, action: Action) -> Result<Json<ArchiveView>, Problem> {
    let entry = |action: &str, about: String| identity.audit_entry(action, about);
    let view = carry_out(&admin.context, parse_event_id(id)?, action, entry);
    view.await.map(Json)
}
