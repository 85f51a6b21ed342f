//! `POST /api/v1/gate/scans`: what a door has scanned, decided in the log.

use std::collections::BTreeMap;

use axum::extract::State;
use catalogue::text;
use futures::future::join_all;
use ledger::command::{Command, RecordScans, Scan};
use ledger::outcome::{Receipt, ScanResult};
use ledger::scan::{ScanAction, ScanId};
use ledger::{ShardId, Timestamp, version};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::door::{Door, DoorQuery, Passed, shards};
use super::holder::Holder;
use super::known_tickets::{KnownTicket, Opener};
use super::read_code::{self, CodeContent};
use crate::auth::Caller;
use crate::extract::Json;
use crate::halls::Places;
use crate::problem::Problem;
use crate::rejections;
use crate::state::AppState;
use crate::tickets::scans::{COPIED, Instead, refusal_of, result_name, scan_id};

const SCANS_MAX: usize = ledger::limits::SCANS_PER_COMMAND_MAX;

/// The longest codes have 600 letters.
const BATCH_BYTES_MAX: usize = 512 << 10;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ScansRequest {
    /// Only for callers whose key does not belong to an event.
    event_id: Option<String>,
    /// Only for callers whose key does not belong to a door.
    #[schema(max_length = 64)]
    door: Option<String>,
    /// In the order in which they happened.
    #[schema(min_items = 1, max_items = 500)]
    scans: Vec<ScanRequest>,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct ScanRequest {
    /// A random UUID. A repeated scan counts once and gets the same answer.
    #[schema(pattern = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$")]
    scan_id: String,
    #[serde(default)]
    kind: ScanKind,
    /// Everything that the scanner has read, or what somebody has typed.
    #[schema(max_length = 2000)]
    code: String,
    /// When it was scanned, RFC 3339.
    #[schema(format = "date-time")]
    at: String,
    /// The door could not ask and has decided by itself: the person is in, or out. It is recorded in any case.
    #[serde(default)]
    offline: bool,
    /// For the kind `undo`: the scan that no longer counts.
    undoes: Option<String>,
}

impl ScanRequest {
    /// The scan's number, what the door wants, and when it was scanned. `at` is the place in the request.
    fn read(&self, at: usize) -> Result<(ScanId, ScanAction, Timestamp), Problem> {
        let field = |name: &str| format!("scans[{at}].{name}");
        let id = |name: &str, text: Option<&String>| {
            let id = text.and_then(|text| scan_id(text));
            id.ok_or_else(|| Problem::field(field(name), "a UUID"))
        };
        let scanned_at = text::parse_time(&self.at)
            .ok_or_else(|| Problem::field(field("at"), "an RFC 3339 time since 1970"))?;
        let number = id("scan_id", Some(&self.scan_id))?;
        let action = match self.kind {
            ScanKind::Entry => ScanAction::Entry,
            ScanKind::Exit => ScanAction::Exit,
            ScanKind::Undo => ScanAction::Undo(id("undoes", self.undoes.as_ref())?),
        };
        Ok((number, action, scanned_at))
    }
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ScanKind {
    #[default]
    Entry,
    Exit,
    Undo,
}

#[derive(Serialize, ToSchema)]
pub struct ScansAnswer {
    /// In the order of the request.
    results: Vec<ScanView>,
    /// At all doors together.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    people_in: u32,
}

#[derive(Default, Serialize, ToSchema)]
struct ScanView {
    scan_id: String,
    /// `admitted`, `left`, `undone`, `already_in`, `clash`, `copied`, `wrong_door`, `too_early`, `too_late`, `void`, `renewed`,
    /// `other_event`, `unknown` or `not_inside`. `copied`: the code has to change, and this one is older than two minutes.
    result: &'static str,
    /// Where the ticket was used first.
    #[serde(skip_serializing_if = "Option::is_none")]
    first_door: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    first_at: Option<String>,
    #[serde(flatten)]
    instead: Instead,
    /// The event for which the ticket is valid.
    #[serde(skip_serializing_if = "Option::is_none")]
    event: Option<String>,
    #[serde(flatten)]
    holder: Holder,
}

/// Records scans of tickets at a door.
#[utoipa::path(post, path = "/api/v1/gate/scans", tag = "gate", request_body = ScansRequest,
    responses((status = 200, body = ScansAnswer), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn record(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<ScansRequest, BATCH_BYTES_MAX>,
) -> Result<axum::Json<ScansAnswer>, Problem> {
    let query = DoorQuery {
        event_id: request.event_id,
        door: request.door,
    };
    let door = Door::of(&state, &caller, &query)?;
    if !(1..=SCANS_MAX).contains(&request.scans.len()) {
        return Err(Problem::field("scans", format!("1 to {SCANS_MAX}")));
    }
    for shard in shards(&door.event) {
        state.require_version(shard, version::TICKETS_SCANNED)?;
    }
    let batch = Batch::read(&state, &door, &request.scans).await?;
    let results = batch.record(&state, &door).await?;
    let people_in = Passed::read(&state, &door.event)?.people_in;
    Ok(axum::Json(ScansAnswer { results, people_in }))
}

/// The answers that are known, and what the shards have to decide.
struct Batch {
    results: Vec<ScanView>,
    /// With the place of each scan in the request.
    undecided: BTreeMap<ShardId, Vec<(usize, Scan)>>,
}

impl Batch {
    /// # Errors
    /// The first field that is not valid. Codes that cannot be read are no errors.
    async fn read(state: &AppState, door: &Door, scans: &[ScanRequest]) -> Result<Self, Problem> {
        let places = Places::of(state, &door.event);
        let mut opener = Opener::new(state, &places);
        let (details, now) = (&door.event.details, state.backend.now());
        let (plan, re_entry) = (details.door_plan(), details.re_entry);
        let code_key = state.code_key(&door.event);
        let mut batch = Self {
            results: Vec::with_capacity(scans.len()),
            undecided: BTreeMap::new(),
        };
        for (at, request) in scans.iter().enumerate() {
            let (number, action, scanned_at) = request.read(at)?;
            let mut view = ScanView {
                scan_id: request.scan_id.clone(),
                ..ScanView::default()
            };
            match read_code::read(state, &door.event, &request.code).await? {
                CodeContent::Unknown => view.result = "unknown",
                CodeContent::OtherEvent(name) => {
                    view.result = "other_event";
                    view.event = name;
                }
                CodeContent::Ticket {
                    ticket,
                    revision,
                    short,
                    digits,
                } => {
                    let known = KnownTicket::find(state, &door.event, ticket);
                    let mut parts = Vec::new();
                    if let Some(known) = &known
                        && let Some(opened) = opener.open(known)
                    {
                        parts = known.parts(&door.event, &opened.holder);
                        view.holder = opened.holder;
                    }
                    let scan = Scan {
                        id: number,
                        ticket,
                        revision,
                        action,
                        // Clocks of phones can be ahead.
                        at: scanned_at.min(now),
                        is_offline: request.offline,
                    };
                    // Other systems print their codes.
                    let is_ours = known
                        .as_ref()
                        .is_none_or(|known| known.sold_here().is_some());
                    let secret = code_key.filter(|_| is_ours);
                    let secret = secret.map(|key| key.secret(short));
                    let is_copied = secret.is_some_and(|secret| {
                        let digits = digits.unwrap_or_default();
                        // The request can be late, and the clock of the door wrong.
                        let times = [scanned_at, now];
                        !times.iter().any(|at| secret.accepts(&digits, *at))
                    });
                    // Everybody else is in or out already, or would be refused at each door and at any time.
                    let wants_in = action == ScanAction::Entry
                        && !request.offline
                        && known.is_none_or(|known| known.would_admit(&scan, re_entry));
                    let refusal = plan.refusal(&door.name, &parts, now);
                    match refusal.filter(|_| wants_in) {
                        _ if wants_in && is_copied => view.result = COPIED,
                        Some(refusal) => (view.result, view.instead) = refusal_of(refusal),
                        None => {
                            let shard = batch.undecided.entry(ticket.shard()).or_default();
                            shard.push((at, scan));
                        }
                    }
                }
            }
            batch.results.push(view);
        }
        Ok(batch)
    }

    /// Lets the shards decide. If one does not answer, the others have recorded their scans, and a repetition gets the same results.
    async fn record(mut self, state: &AppState, door: &Door) -> Result<Vec<ScanView>, Problem> {
        let shards = shards(&door.event);
        let (known, unknown): (Vec<_>, Vec<_>) = std::mem::take(&mut self.undecided)
            .into_iter()
            .partition(|(shard, _)| shards.contains(shard));
        for (at, _) in unknown.into_iter().flat_map(|(_, scans)| scans) {
            self.results[at].result = "unknown";
        }
        let proposals = known.into_iter().map(async |(shard, scans)| {
            let (places, scans): (Vec<usize>, Vec<Scan>) = scans.into_iter().unzip();
            let command = Command::RecordScans(Box::new(RecordScans {
                event: door.event.plan.event,
                door: door.name.as_str().into(),
                re_entry: door.event.details.re_entry,
                scans,
            }));
            let deadline = state.config.limits.deadline;
            let committed = state.backend.propose(shard, command, deadline).await?;
            match committed.outcome.map_err(rejections::problem)? {
                Receipt::ScansRecorded { results } => Ok((places, results)),
                _ => Err(rejections::unexpected_receipt()),
            }
        });
        for decided in join_all(proposals).await {
            let (places, results) = decided?;
            for (at, result) in places.into_iter().zip(results) {
                self.results[at].set(result);
            }
        }
        Ok(self.results)
    }
}

impl ScanView {
    fn set(&mut self, result: ScanResult) {
        self.result = result_name(&result);
        if let ScanResult::AlreadyIn(first) | ScanResult::Clash(first) = result {
            self.first_door = Some(first.door.as_str().to_owned());
            self.first_at = Some(text::time(first.at));
        }
    }
}
