//! `POST /admin/gate/setups`: setup codes for the phones of stewards, as organizers make them with the public API.

use std::sync::Arc;

use after_sale::gate;
use api::extract::Json;
use api_types::problem::Problem;
use axum::Extension;
use axum::extract::State;
use catalogue::text;
use serde::{Deserialize, Serialize};

use super::Admin;
use super::access::Identity;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GateSetupRequest {
    /// Id of the event, or words of its name for the next one with such a name. Absent: the next event.
    #[serde(default)]
    pub event: Option<String>,
    /// Name of the door.
    pub door: String,
}

/// A setup code for one phone.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct GateSetupView {
    pub event_id: String,
    /// Name of the event.
    pub name: String,
    pub starts_at: Option<String>,
    pub time_zone: String,
    /// Doors for which the event has rules.
    pub doors: Vec<String>,
    pub door: String,
    pub setup_code: String,
    /// The gate's page with the code; absent if the shop's address is not configured.
    pub url: Option<String>,
    /// When the code and the phone's key end.
    pub until: String,
}

pub(super) async fn set_up(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    request: Result<Json<GateSetupRequest>, Problem>,
) -> Result<axum::Json<GateSetupView>, Problem> {
    let Json(request) = request?;
    let record = gate::next_event(&admin.context, request.event.as_deref()).await?;
    let entry = |action: &str, about: String| identity.audit_entry(action, about);
    let setup = gate::set_up(&admin.context, &record, &request.door, None, entry).await?;
    let details = &record.details;
    Ok(axum::Json(GateSetupView {
        event_id: text::id(record.plan.event.0),
        name: record.name.clone(),
        starts_at: details.starts_at.map(text::time),
        time_zone: details.time_zone.clone(),
        doors: details.doors.iter().map(|door| door.name.clone()).collect(),
        door: setup.door,
        setup_code: setup.setup_code,
        url: setup.url,
        until: setup.until,
    }))
}
