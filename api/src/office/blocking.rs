//! `PATCH /api/v1/events/{id}/seats`: the box office takes seats out of the sale, or puts them back.
//!
//! The request names only the seats that change. So two people can do it at the same time, and seats that are blocked while somebody
//! still has them are not forgotten, as they would be in a list of all blocked seats that was read from the map.

use axum::extract::State;
use catalogue::text;
use catalogue::{CatalogueCommand, EventRecord};
use ledger::event::Layout;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::auth::{AuditContext, Caller, Task};
use crate::events::change::{no_correction, save};
use crate::events::event_in_path;
use crate::extract::{Json, PathText};
use crate::problem::{Code, Problem};
use crate::reserve::named_seat;
use crate::state::AppState;

/// Seats that one request may name.
pub(crate) const SEATS_MAX: usize = 5_000;
pub(crate) const SEATS_BYTES_MAX: usize = 1 << 20;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BlockingRequest {
    /// Seats that nobody can buy any more. Those that somebody has are taken out of the sale when they become free.
    #[serde(default)]
    #[schema(max_items = 5000)]
    block: Vec<String>,
    /// Seats that are for sale again.
    #[serde(default)]
    #[schema(max_items = 5000)]
    release: Vec<String>,
}

#[derive(Serialize, ToSchema)]
pub struct BlockingAnswer {
    /// Version of the event: every change adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    version: u64,
}

/// Takes seats out of the sale, or puts them back. All others stay as they are.
#[utoipa::path(patch, path = "/api/v1/events/{id}/seats", tag = "events", params(("id" = String, Path)),
    request_body = BlockingRequest,
    responses((status = 200, body = BlockingAnswer), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    path: PathText,
    Json(request): Json<BlockingRequest, SEATS_BYTES_MAX>,
) -> Result<axum::Json<BlockingAnswer>, Problem> {
    let event = event_in_path(&path)?;
    let (blocked, released) = (request.block.len(), request.release.len());
    let about = format!(
        "{} {blocked} blocked {released} released",
        text::id(event.0)
    );
    let entry = audit.entry(&state, "event.seats", about);
    let version = save(&state, event, &entry, |record| {
        state.require(&caller, Task::Orders, record)?;
        request.command(record)
    });
    let version = version.await?;
    Ok(axum::Json(BlockingAnswer { version }))
}

impl BlockingRequest {
    /// `None` if all seats are as wanted.
    fn command(&self, record: &EventRecord) -> Result<Option<CatalogueCommand>, Problem> {
        let mut correction = no_correction(record);
        for (field, ids, is_blocked) in [
            ("block", &self.block, true),
            ("release", &self.release, false),
        ] {
            check_seats_count(field, ids)?;
            for (number, id) in ids.iter().enumerate() {
                let unknown = || {
                    let problem = Problem::new(Code::SEAT_UNKNOWN, "no such seat");
                    problem.at(format!("{field}[{number}]"))
                };
                let (section, seat) = named_seat(record, id).ok_or_else(unknown)?;
                let section = correction.sections.get_mut(usize::from(section.0));
                let Some(Layout::Seated(grid)) = section.map(|section| &mut section.layout) else {
                    return Err(unknown());
                };
                if !grid.has_seat(seat) {
                    return Err(unknown());
                }
                match (grid.blocked.binary_search(&seat), is_blocked) {
                    (Err(at), true) => grid.blocked.insert(at, seat),
                    (Ok(at), false) => drop(grid.blocked.remove(at)),
                    _ => {}
                }
            }
        }
        let is_same = correction.sections == record.plan.sections;
        Ok((!is_same).then(|| CatalogueCommand::CorrectEvent(Box::new(correction))))
    }
}

pub(crate) fn check_seats_count(field: &str, ids: &[String]) -> Result<(), Problem> {
    match ids.len() > SEATS_MAX {
        true => Err(Problem::field(field, format!("at most {SEATS_MAX} seats"))),
        false => Ok(()),
    }
}
