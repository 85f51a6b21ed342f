//! `GET /api/v1/events/{id}/attendance`: the evening for its organizer.

use axum::extract::State;
use catalogue::text;
use ledger::Timestamp;
use ledger::scan::{Movement, RecordedScan};
use serde::Serialize;
use utoipa::ToSchema;

use super::changes::{DoorCount, counts};
use super::door::{DoorNames, Passed};
use super::holder::Holder;
use super::known_tickets::{EventCopy, KnownTicket, Opener};
use crate::auth::{Caller, Task};
use crate::events::event_in_path;
use crate::extract::PathText;
use crate::halls::Places;
use crate::problem::Problem;
use crate::state::AppState;

/// Clashes in one answer; the counts of the doors include all.
const CLASHES_MAX: usize = 1_000;

#[derive(Serialize, ToSchema)]
pub struct Attendance {
    #[schema(minimum = 0, maximum = 4294967295i64)]
    people_in: u32,
    /// Valid tickets, those that another system has sold included.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    tickets: u64,
    /// Valid tickets with which nobody has come yet.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    missing: u64,
    doors: Vec<DoorCount>,
    /// People who came in, by minute.
    arrivals: Vec<Arrivals>,
    /// Tickets with which more people came in than they admit.
    clashes: Vec<Clash>,
}

#[derive(Serialize, ToSchema)]
struct Arrivals {
    at: String,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    people: u32,
}

#[derive(Serialize, ToSchema)]
struct Clash {
    ticket_id: String,
    /// Null if another system has sold the ticket.
    order_id: Option<String>,
    #[serde(flatten)]
    holder: Holder,
    /// All entries with this ticket, oldest first.
    entries: Vec<Entry>,
}

#[derive(Serialize, ToSchema)]
struct Entry {
    at: String,
    door: String,
    /// Whether the ticket did not admit this person.
    is_clash: bool,
}

/// Who has come, at which door and when.
#[utoipa::path(get, path = "/api/v1/events/{id}/attendance", tag = "gate", params(("id" = String, Path)),
    responses((status = 200, body = Attendance), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
) -> Result<axum::Json<Attendance>, Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    state.require(&caller, Task::Doors, &record)?;
    let passed = Passed::read(&state, &record)?;
    let mut copy = EventCopy::read(&state, &record)?;
    let list = move || (copy.tickets().collect::<Vec<_>>(), copy.doors);
    let (tickets, doors) = state.calculations.run(None, list).await?;
    let has_come = |known: &&KnownTicket| known.scans.iter().any(came_in);
    let valid = tickets.iter().filter(|known| !known.is_void);
    let missing = valid.clone().count() - valid.clone().filter(has_come).count();
    let places = Places::of(&state, &record);
    let mut opener = Opener::new(&state, &places);
    let clashed = tickets
        .iter()
        .filter(|known| known.scans.iter().any(is_clash));
    let clashes = clashed
        .take(CLASHES_MAX)
        .filter_map(|known| Some(clash(known, opener.open(known)?.holder, &doors)));
    let arrivals = passed.entries.iter().map(|(minute, people)| Arrivals {
        at: text::time(Timestamp(u64::from(*minute) * 60_000)),
        people: *people,
    });
    Ok(axum::Json(Attendance {
        people_in: passed.people_in,
        tickets: valid.count() as u64,
        missing: missing as u64,
        doors: counts(&passed),
        arrivals: arrivals.collect(),
        clashes: clashes.collect(),
    }))
}

fn came_in(scan: &RecordedScan) -> bool {
    scan.movement != Movement::Exit && !scan.is_undone
}

fn is_clash(scan: &RecordedScan) -> bool {
    scan.movement == Movement::Clash && !scan.is_undone
}

fn clash(known: &KnownTicket, holder: Holder, doors: &DoorNames) -> Clash {
    let entries = known.scans.iter().filter(|scan| came_in(scan));
    let entry = |scan: &RecordedScan| Entry {
        at: text::time(scan.at()),
        door: doors
            .get(known.id.shard(), scan.door)
            .unwrap_or_default()
            .to_owned(),
        is_clash: is_clash(scan),
    };
    Clash {
        ticket_id: text::id(known.id.0),
        order_id: known.order().map(|order| text::id(order.0)),
        holder,
        entries: entries.map(entry).collect(),
    }
}
