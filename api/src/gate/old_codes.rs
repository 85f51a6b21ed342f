//! `DELETE /api/v1/house/old-typed-codes`: a house turns off the typed codes that can be calculated (ADR 0078).

use axum::extract::State;
use catalogue::backend::SYSTEM;
use catalogue::text;
use catalogue::{CatalogueCommand, House};
use http::StatusCode;

use crate::auth::{AuditContext, Caller, ChosenHouse, Task};
use crate::problem::Problem;
use crate::rejections;
use crate::state::AppState;

/// Makes the doors of all events of the house refuse typed codes that were issued below cluster version 5. Printed QR codes keep
/// admitting, and holders find a new typed code on their ticket's page. This cannot be undone; repeating it changes nothing.
#[utoipa::path(delete, path = "/api/v1/house/old-typed-codes", tag = "gate",
    params(("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 204, description = "Old typed codes are refused"), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn refuse(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
) -> Result<StatusCode, Problem> {
    let house = state.rights(&caller).house(chosen, Task::House)?;
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(SYSTEM, deadline).await?;
    let known = state.backend.house(house);
    let known = known.map_or(House::default(), |known| (*known).clone());
    if known.refuses_old_codes {
        return Ok(StatusCode::NO_CONTENT);
    }
    let content = Box::new(House {
        revision: known.revision.saturating_add(1),
        refuses_old_codes: true,
        ..known
    });
    let entry = audit.entry(&state, "house.old_typed_codes", text::id(house.0));
    let command = CatalogueCommand::SaveHouse { house, content };
    let committed = state.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    state.backend.catch_up(SYSTEM, deadline).await?;
    Ok(StatusCode::NO_CONTENT)
}
