//! The relay's answers to phones, in the form of those of a node, and its exchange with the cluster.

use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use api_types::client::calls;
use api_types::gate::{FoundTickets, SearchQuery};
use axum::extract::{DefaultBodyLimit, Query, State};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use catalogue::text;
use http::{HeaderMap, StatusCode};
use ledger::limits::SCANS_PER_COMMAND_MAX;
use locale::Language;
use locale::format::LocalTime;
use serde::Deserialize;
use serde_json::{Value, json};

use super::Error;
use super::book::{Book, ScanRequest};
use super::clock::Clock;
use super::journal::{Journal, Line};
use super::pairing::Pairing;
use super::status::{Connection, Status};
use super::upstream::{Failure, Upstream, random_hex};

/// Scans of one request to the cluster.
const BATCH_MAX: usize = 200;
const BODY_BYTES_MAX: usize = 512 << 10;

pub struct Relay {
    pub pairing: Pairing,
    upstream: Upstream,
    records: Mutex<Records>,
}

struct Records {
    book: Book,
    clock: Clock,
    journal: Journal,
    /// Scans that could not be written yet.
    unwritten: Vec<Line>,
    /// All scans on disk, of which the first `delivered` are confirmed by the cluster.
    lines: Vec<Line>,
    delivered: usize,
    /// Place in the cluster's changes.
    cursor: String,
    connection: Connection,
}

impl Relay {
    pub async fn open(directory: &Path, upstream: Upstream) -> Result<Self, Error> {
        let (event, clock) = upstream.load_event().await?;
        let tickets = upstream.load(&calls::gate_tickets(), "tickets.json").await?;
        let damaged = |what| Error::Damaged {
            path: directory.join("tickets.json"),
            what,
        };
        let secret = match upstream.stored("pairing.json")? {
            Some(secret) => secret,
            None => {
                let secret = json!(random_hex::<32>());
                upstream.store("pairing.json", &secret)?;
                secret
            }
        };
        let (journal, lines) = Journal::open(directory)?;
        let mut book = Book::new(event).map_err(damaged)?;
        book.load_codes(&tickets).map_err(damaged)?;
        // First what was scanned here, because the cluster's list contains these scans as well.
        for line in &lines {
            book.scan(&line.door, &line.scan, None);
        }
        book.load(&tickets).map_err(damaged)?;
        let delivered = upstream.stored("delivered.json")?;
        let delivered = delivered.and_then(|count| usize::try_from(count.as_u64()?).ok());
        Ok(Self {
            pairing: Pairing::new(secret.as_str().unwrap_or_default().as_bytes()),
            upstream,
            records: Mutex::new(Records {
                book,
                clock,
                journal,
                unwritten: Vec::new(),
                delivered: delivered.unwrap_or(0).min(lines.len()),
                lines,
                connection: Connection::Connecting,
                cursor: tickets["cursor"].as_str().unwrap_or_default().to_owned(),
            }),
        })
    }

    fn records(&self) -> MutexGuard<'_, Records> {
        self.records.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Delivers scans to the cluster and asks for changes. Without a connection, the next exchange tries again.
    pub async fn exchange(&self) {
        let connection = match self.try_exchange().await {
            Ok(()) => Connection::Online,
            Err(Failure::Unreachable(why)) => {
                tracing::debug!(%why, "the shop cannot be reached");
                Connection::Offline
            }
            Err(Failure::Refused(status, why)) => Connection::Refused(format!("{status}: {why}")),
        };
        self.records().connection = connection;
    }

    pub fn status(&self) -> Status {
        let records = self.records();
        let field = |name: &str| records.book.event()[name].as_str().unwrap_or_default();
        let mut event = field("name").replace(char::is_control, " ");
        if let Some(start) = text::parse_time(field("starts_at")) {
            let start = LocalTime::new(start, field("time_zone"));
            event = format!("{event}, {}", start.date_and_clock(Language::EN));
        }
        Status {
            event,
            connection: records.connection.clone(),
            undelivered: records.lines.len() - records.delivered,
        }
    }

    async fn try_exchange(&self) -> Result<(), Failure> {
        loop {
            let batch = self.records().next_batch();
            if batch.is_empty() {
                break;
            }
            self.upstream.deliver(&batch).await?;
            let delivered = {
                let mut records = self.records();
                records.delivered += batch.len();
                records.delivered
            };
            // If the number is lost, scans are delivered again, and count once.
            if let Err(error) = self.upstream.store("delivered.json", &json!(delivered)) {
                tracing::warn!(%error, "the number of delivered scans was not stored");
            }
        }
        self.follow_event().await?;
        loop {
            let cursor = self.records().cursor.clone();
            let call = calls::gate_changes().query(&api_types::gate::ChangesQuery {
                after: cursor,
                event_id: None,
                door: None,
            });
            let changes = match self.upstream.call(&call).await {
                Err(Failure::Refused(410, _)) => return self.load_again().await,
                changes => changes?,
            };
            self.records().learn(&changes);
            if changes["more"] != true {
                return Ok(());
            }
        }
    }

    /// Learns what the organizer has changed, for example when a door opens.
    async fn follow_event(&self) -> Result<(), Failure> {
        let (event, clock) = self.upstream.event().await?;
        let is_known = {
            let mut records = self.records();
            // Somebody may have corrected the clock of this machine.
            let before = std::mem::replace(&mut records.clock, clock);
            let is_same = |field: &str| event[field] == records.book.event()[field];
            let fields = ["version", "other_dates", "has_imported_tickets"];
            before.is_near(clock) && fields.into_iter().all(is_same)
        };
        if is_known {
            return Ok(());
        }
        if let Err(error) = self.upstream.store_event(&event, clock) {
            tracing::warn!(%error, "the changed event was not stored");
        }
        let mut records = self.records();
        if let Err(why) = records.book.set_event(event) {
            tracing::warn!(%why, "the shop's description of the event is damaged");
        }
        Ok(())
    }

    async fn load_again(&self) -> Result<(), Failure> {
        let tickets = self.upstream.call(&calls::gate_tickets()).await?;
        let mut records = self.records();
        if let Err(why) = records.book.load(&tickets) {
            tracing::warn!(%why, "the shop's list of tickets is damaged");
        }
        records.cursor = tickets["cursor"].as_str().unwrap_or_default().to_owned();
        Ok(())
    }
}

impl Records {
    /// Applies the cluster's changes.
    fn learn(&mut self, changes: &Value) {
        for change in changes["changes"].as_array().into_iter().flatten() {
            self.book.apply_change(change);
        }
        self.book.set_unpaid(changes);
        if let Some(cursor) = changes["cursor"].as_str() {
            self.cursor = cursor.to_owned();
        }
    }

    /// Undelivered scans of one door, oldest first.
    fn next_batch(&self) -> Vec<Line> {
        let left = &self.lines[self.delivered..];
        let of_door = left.iter().take_while(|line| line.door == left[0].door);
        of_door.take(BATCH_MAX).cloned().collect()
    }

    /// Decides about scans and writes those that count, before anybody gets an answer.
    fn scan(&mut self, door: &str, scans: Vec<ScanRequest>) -> std::io::Result<Vec<Value>> {
        let mut answers = Vec::with_capacity(scans.len());
        let now = self.clock.now();
        for mut scan in scans {
            self.book.correct_time(&mut scan, now);
            let answer = self.book.scan(door, &scan, Some(now));
            let counts = ["admitted", "left", "undone"].iter();
            if scan.offline || counts.into_iter().any(|result| answer["result"] == *result) {
                self.unwritten.push(Line {
                    door: door.to_owned(),
                    scan,
                });
            }
            answers.push(answer);
        }
        // A phone that gets no answer sends its scan again, so what was not written has to follow then.
        if !self.unwritten.is_empty() {
            self.journal.add(&self.unwritten)?;
            self.lines.append(&mut self.unwritten);
        }
        Ok(answers)
    }
}

pub fn router(relay: Arc<Relay>) -> Router {
    Router::new()
        .route("/api/v1/gate/devices", post(devices))
        .route("/api/v1/gate/event", get(event))
        .route("/api/v1/gate/tickets", get(tickets))
        .route("/api/v1/gate/changes", get(changes))
        .route("/api/v1/gate/scans", post(scans))
        .route("/api/v1/gate/search", get(search))
        .merge(web::gate::routes())
        .layer(DefaultBodyLimit::max(BODY_BYTES_MAX))
        .with_state(relay)
}

/// A refusal in the form of the API's.
fn problem(status: StatusCode, error: &str, detail: &str) -> Response {
    let body = json!({"status": status.as_u16(), "error": error, "detail": detail});
    (status, Json(body)).into_response()
}

/// The door of a phone.
fn door(relay: &Relay, headers: &HeaderMap) -> Option<String> {
    relay.pairing.door(api::auth::bearer(headers).ok()?)
}

fn unknown_phone() -> Response {
    let detail = "scan the setup code that this relay has printed";
    problem(StatusCode::UNAUTHORIZED, "UNAUTHENTICATED", detail)
}

#[derive(Deserialize)]
struct DeviceRequest {
    setup_code: String,
}

async fn devices(State(relay): State<Arc<Relay>>, Json(request): Json<DeviceRequest>) -> Response {
    let Some(door) = relay.pairing.door(&request.setup_code) else {
        let detail = "scan the setup code that this relay has printed";
        let status = StatusCode::UNPROCESSABLE_ENTITY;
        return problem(status, "SETUP_CODE_INVALID", detail);
    };
    let event = relay.records().book.event().clone();
    let answer = json!({"token": request.setup_code.trim(), "event_id": event["event_id"], "door": door,
        "until": event["until"]});
    (StatusCode::CREATED, Json(answer)).into_response()
}

async fn event(State(relay): State<Arc<Relay>>, headers: HeaderMap) -> Response {
    let Some(door) = door(&relay, &headers) else {
        return unknown_phone();
    };
    let (mut event, now) = {
        let records = relay.records();
        (records.book.event().clone(), records.clock.now())
    };
    event["door"] = door.into();
    event["now"] = text::time(now).into();
    Json(event).into_response()
}

async fn tickets(State(relay): State<Arc<Relay>>, headers: HeaderMap) -> Response {
    if door(&relay, &headers).is_none() {
        return unknown_phone();
    }
    let tickets = relay.records().book.tickets();
    Json(tickets).into_response()
}

#[derive(Deserialize)]
struct ChangesQuery {
    after: String,
}

async fn changes(State(relay): State<Arc<Relay>>, Query(query): Query<ChangesQuery>, headers: HeaderMap) -> Response {
    if door(&relay, &headers).is_none() {
        return unknown_phone();
    }
    let changes = {
        let records = relay.records();
        records.book.changes(&query.after, records.clock.now())
    };
    match changes {
        Some(changes) => Json(changes).into_response(),
        None => problem(StatusCode::GONE, "FEED_GONE", "load the list again"),
    }
}

/// Forwards a search to the shop. The relay has no readable names, so it cannot search while it is offline.
async fn search(State(relay): State<Arc<Relay>>, Query(query): Query<SearchQuery>, headers: HeaderMap) -> Response {
    let Some(door) = door(&relay, &headers) else {
        return unknown_phone();
    };
    let FoundTickets { tickets, more } = match relay.upstream.search(query.text).await {
        Ok(found) => found,
        Err(Failure::Refused(422, why)) => {
            return problem(StatusCode::UNPROCESSABLE_ENTITY, "FIELD_INVALID", &why);
        }
        // After 401 the phone would drop its own key, and after 5xx it would treat the relay as unreachable.
        Err(Failure::Refused(_, why) | Failure::Unreachable(why)) => {
            let detail = format!("the search needs the shop: {why}");
            return problem(StatusCode::CONFLICT, "NOT_READY", &detail);
        }
    };
    let mut records = relay.records();
    for ticket in &tickets {
        records.book.remember_search(&door, ticket);
    }
    let tickets = tickets
        .into_iter()
        .filter_map(|ticket| records.book.with_scans(ticket, records.clock.now()))
        .collect();
    Json(FoundTickets { tickets, more }).into_response()
}

#[derive(Deserialize)]
struct ScansRequest {
    scans: Vec<ScanRequest>,
}

async fn scans(State(relay): State<Arc<Relay>>, headers: HeaderMap, Json(request): Json<ScansRequest>) -> Response {
    let Some(door) = door(&relay, &headers) else {
        return unknown_phone();
    };
    if !(1..=SCANS_PER_COMMAND_MAX).contains(&request.scans.len()) {
        let detail = format!("scans: 1 to {SCANS_PER_COMMAND_MAX}");
        return problem(StatusCode::UNPROCESSABLE_ENTITY, "FIELD_INVALID", &detail);
    }
    for (at, scan) in request.scans.iter().enumerate() {
        if let Err((field, detail)) = scan.check() {
            let detail = format!("scans[{at}].{field}: {detail}");
            return problem(StatusCode::UNPROCESSABLE_ENTITY, "FIELD_INVALID", &detail);
        }
    }
    let recorded = tokio::task::spawn_blocking(move || {
        let mut records = relay.records();
        let results = records.scan(&door, request.scans)?;
        Ok::<_, std::io::Error>((results, records.book.people_in(records.clock.now())))
    });
    match recorded.await {
        Ok(Ok((results, people_in))) => Json(json!({"results": results, "people_in": people_in})).into_response(),
        Ok(Err(error)) => {
            // What the relay cannot keep, the phone has to keep.
            tracing::error!(%error, "scans were not stored");
            let detail = "the relay cannot write to its disk";
            problem(StatusCode::SERVICE_UNAVAILABLE, "DISK_FULL", detail)
        }
        Err(_) => {
            let detail = "the relay's own fault";
            problem(StatusCode::INTERNAL_SERVER_ERROR, "INTERNAL", detail)
        }
    }
}
