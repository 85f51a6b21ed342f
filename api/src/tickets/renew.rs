//! `POST /api/v1/tickets/{id}/renew`: a new code for a ticket whose code was copied or published.

use axum::extract::State;
use ledger::{Command, Receipt, version};
use serde::Deserialize;
use utoipa::ToSchema;

use super::show::{self, TicketView};
use crate::auth::{Caller, Role, Task};
use crate::extract::{Json, PathText};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

/// Every earlier code of a ticket stays in the list that all scanners load. A holder gets new codes up to this revision.
const RENEWED_BY_HOLDER_MAX: u16 = 20;
/// A holder transfers the ticket up to this revision.
pub(crate) const TRANSFERRED_MAX: u16 = 50;
/// The box office gives it new codes up to this revision.
pub(super) const REVISIONS_MAX: u16 = 200;

/// # Errors
/// `NEW_CODES_MAX` if a ticket at `revision` has had its last new code.
pub(crate) fn check_revision(revision: u16, max: u16) -> Result<(), Problem> {
    if revision < max {
        return Ok(());
    }
    let detail = format!("the ticket has had {max} new codes; ask the box office");
    Err(Problem::new(Code::NEW_CODES_MAX, detail))
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RenewRequest {
    /// The ticket's `revision`. Nothing happens if it has got a new code since.
    #[schema(minimum = 0, maximum = 65535)]
    revision: u16,
}

/// Gives a ticket a new code, for its holder (up to revision 20) or the box office (up to 200). Earlier ones no longer admit.
#[utoipa::path(post, path = "/api/v1/tickets/{id}/renew", tag = "tickets", params(("id" = String, Path)),
    request_body = RenewRequest,
    responses((status = 200, body = TicketView), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn renew(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<RenewRequest>,
) -> Result<axum::Json<TicketView>, Problem> {
    let ticket = show::find(&state, &caller, &id).await?;
    ticket.check_holder()?;
    let max = match caller.role {
        Role::Buyer => RENEWED_BY_HOLDER_MAX,
        _ => {
            state.require(&caller, Task::People, &*state.event(ticket.event())?)?;
            REVISIONS_MAX
        }
    };
    let (ticket, from) = (ticket.id(), request.revision);
    check_revision(from, max)?;
    state.require_version(ticket.shard(), version::TICKETS_SCANNED)?;
    let deadline = state.config.limits.deadline;
    let command = Command::RenewTicket { ticket, from };
    let committed = state.backend.propose(ticket.shard(), command, deadline);
    match committed.await?.outcome.map_err(rejections::problem)? {
        Receipt::TicketRenewed { .. } => {}
        _ => return Err(rejections::unexpected_receipt()),
    }
    state.backend.catch_up(ticket.shard(), deadline).await?;
    show::find(&state, &caller, &id).await.map(axum::Json)
}
