//! `GET /api/v1/events/{id}/seats`: the seat map, read from the local replicas.
//!
//! A map is rendered and compressed once per revision and shared by all requests. Its ETag is a hash over the
//! revisions of its sections. Its `age_ms` is an upper bound, rounded up to a power of two, so that a cached
//! map remains correct. No decision depends on the map: reserving checks the seats again.

use api_types::events::SeatQuery;
use api_types::problem::{Code, Problem, ProblemBody};
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use catalogue::{EventRecord, text};
use flate2::Compression;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use ledger::seats::{Counts, SeatStatus, SeatTable, Section, Shape};
use ledger::{SeatNo, SectionNo};
use serde_json::{Value, json};
use services::events;
use services::events::browse::shards;
use services::gzip::gzip;
use services::orders::linearizable;
use sha2::{Digest, Sha256};

use crate::AppState;
use crate::extract::{PathText, Query};
use crate::handlers::events::rendered_maps::Rendered;
use crate::handlers::events::stream;

/// Shorter bodies are not compressed.
const GZIP_BYTES_MIN: usize = 1_024;

/// The smallest `age_ms`. Healthy replicas are younger, so that all their maps have the same value.
const AGE_MS_MIN: u64 = 256;

/// The seat map; with `Accept: text/event-stream`, its changes.
///
/// To follow a map: open the stream, then get the map, then apply every change whose `revision`
/// is above the section's. After `event: reload` get the map again.
///
/// `resold` of a section lists the positions in `states` of seats that their holders sell on, and `resold_places` counts those
/// of a standing section. Both are absent without any.
#[utoipa::path(get, path = "/api/v1/events/{id}/seats", tag = "events",
    params(("id" = String, Path), ("section" = Option<String>, Query), ("consistency" = Option<String>, Query, pattern = "^(local|linearizable)$")),
    responses((status = 200, body = serde_json::Value), (status = 304, description = "Not modified"),
        (status = "4XX", body = ProblemBody)))]
pub async fn seats(
    State(state): State<AppState>,
    PathText(event_id): PathText,
    Query(query): Query<SeatQuery>,
    request: Request,
) -> Result<Response, Problem> {
    let record = state.event(events::parse_event_id(&event_id)?)?;
    let unknown = || Problem::new(Code::SECTION_UNKNOWN, "no such section").at("section");
    let only = query
        .section
        .as_deref()
        .map(|name| record.section_no(name).ok_or_else(unknown))
        .transpose()?;
    let (request, _) = request.into_parts();
    let headers = &request.headers;
    if accepts_events(headers) {
        return stream::open(&state, record, only, &request);
    }
    if linearizable(query.consistency.as_deref())? {
        for shard in shards(&record) {
            state
                .backend
                .catch_up(shard, state.config.limits.deadline)
                .await?;
        }
    }
    let (tag, age_ms) = current_tag(&state, &record, only)?;
    // `Some(true)` for the tag of the compressed map.
    let matches = |given: &str| {
        let given = given.trim().trim_start_matches("W/").trim_matches('"');
        let plain = given.strip_suffix("-gzip");
        (given == "*" || plain.unwrap_or(given) == tag).then_some(plain.is_some())
    };
    let known_tags = headers
        .get(header::IF_NONE_MATCH)
        .and_then(|value| value.to_str().ok());
    let mut known_tags = known_tags.unwrap_or_default().split(',');
    if let Some(gzipped) = known_tags.find_map(matches) {
        // With the tag of the map that the client has, or caches would not find it (RFC 9111 §4.3.4).
        return Ok((StatusCode::NOT_MODIFIED, cache_headers(&tag, gzipped)).into_response());
    }
    let map = cached_or_rendered(&state, &record, only, &tag, age_ms).await?;
    let kind = (
        header::CONTENT_TYPE,
        HeaderValue::from_static("application/json"),
    );
    Ok(
        match map.gzipped.filter(|_| crate::gzip::is_accepted(headers)) {
            Some(body) => {
                let gzip = (header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
                (cache_headers(&map.tag, true), [kind, gzip], body).into_response()
            }
            None => (cache_headers(&map.tag, false), [kind], map.plain).into_response(),
        },
    )
}

fn cache_headers(tag: &str, gzipped: bool) -> [(http::HeaderName, HeaderValue); 3] {
    let tag = format!("\"{tag}{}\"", if gzipped { "-gzip" } else { "" });
    let tag = HeaderValue::try_from(tag).expect("hexadecimal digits fit a header");
    let vary = HeaderValue::from_static("Accept, Accept-Encoding");
    [
        (header::ETAG, tag),
        (header::CACHE_CONTROL, HeaderValue::from_static("no-cache")),
        (header::VARY, vary),
    ]
}

/// Whether `Accept` lists event streams with a weight above 0.
fn accepts_events(headers: &HeaderMap) -> bool {
    let texts = headers
        .get_all(header::ACCEPT)
        .into_iter()
        .filter_map(|value| value.to_str().ok());
    texts.flat_map(|text| text.split(',')).any(|item| {
        let mut pieces = item.split(';').map(str::trim);
        let named = pieces
            .next()
            .is_some_and(|name| name.eq_ignore_ascii_case("text/event-stream"));
        named && !pieces.any(|piece| matches!(piece, "q=0" | "q=0.0" | "q=0.00" | "q=0.000"))
    })
}

async fn cached_or_rendered(
    state: &AppState,
    record: &EventRecord,
    only: Option<SectionNo>,
    tag: &str,
    age_ms: u64,
) -> Result<Rendered, Problem> {
    let slot = state.seat_maps.slot((record.plan.event, only));
    let known = slot.latest();
    if let Some(known) = known.filter(|known| known.tag == tag && known.age_ms == age_bound(age_ms))
    {
        state.metrics.maps_reused.inc();
        return Ok(known);
    }
    slot.render(|| render(state, record, only)).await
}

/// An upper bound of an age that has few values, so that maps can be shared.
fn age_bound(age_ms: u64) -> u64 {
    age_ms.clamp(AGE_MS_MIN, 1 << 40).next_power_of_two()
}

/// The ETag of a map: a hash over the revisions of its sections.
struct Tag(Sha256);

impl Tag {
    fn new() -> Self {
        Self(Sha256::new())
    }

    fn add(&mut self, section: &Section, is_kept: bool) {
        self.0.update(section.key().section.0.to_be_bytes());
        self.0.update(section.revision().to_be_bytes());
        if is_kept {
            self.0.update(b"kept");
        }
    }

    fn finish(self) -> String {
        text::hex(&self.0.finalize()[..10])
    }
}

/// The tag that a map rendered now would have, and the age of the oldest replica.
fn current_tag(
    state: &AppState,
    record: &EventRecord,
    only: Option<SectionNo>,
) -> Result<(String, u64), Problem> {
    let (mut tag, mut age_ms) = (Tag::new(), 0);
    for_each_section(state, record, only, |_, section, freshness| {
        tag.add(section, is_kept(record, section));
        age_ms = age_ms.max(freshness.age_ms);
    })?;
    Ok((tag.finish(), age_ms))
}

/// Visits the sections in an order that is the same on every node.
fn for_each_section(
    state: &AppState,
    record: &EventRecord,
    only: Option<SectionNo>,
    mut visit: impl FnMut(&SeatTable, &Section, catalogue::backend::Freshness),
) -> Result<(), Problem> {
    let owner = only
        .and_then(|section| record.plan.section(section))
        .map(|plan| plan.shard);
    let mut visited = 0;
    for shard in shards(record)
        .into_iter()
        .filter(|shard| owner.is_none_or(|owner| owner == *shard))
    {
        state.read(shard, |ledger, freshness| {
            for section in ledger.seats().sections(record.plan.event) {
                if only.is_none_or(|only| only == section.key().section) {
                    visited += 1;
                    visit(ledger.seats(), section, freshness);
                }
            }
        })?;
    }
    let wanted = if only.is_some() {
        1
    } else {
        record.plan.sections.len()
    };
    if visited < wanted {
        return Err(Problem::new(
            Code::NOT_READY,
            "the event is being installed",
        ));
    }
    Ok(())
}

fn render(
    state: &AppState,
    record: &EventRecord,
    only: Option<SectionNo>,
) -> Result<Rendered, Problem> {
    let mut tag = Tag::new();
    let (mut revision, mut index, mut age_ms) = (0u64, 0u64, 0u64);
    // Copied under the lock of the ledger, and encoded afterwards.
    let mut sections: Vec<SectionCopy> = Vec::new();
    for_each_section(state, record, only, |seats, section, freshness| {
        tag.add(section, is_kept(record, section));
        revision += section.revision();
        index = index.max(freshness.index);
        age_ms = age_ms.max(freshness.age_ms);
        sections.push(SectionCopy::of(seats, section, is_kept(record, section)));
    })?;
    let age_ms = age_bound(age_ms);
    sections.sort_by_key(|section| section.number);
    let sections: Vec<Value> = sections
        .into_iter()
        .map(|section| section.encode(record))
        .collect();
    let event_id = text::id(record.plan.event.0);
    let body = json!({
        "event_id": event_id, "revision": revision, "index": index, "age_ms": age_ms, "sections": sections,
    });
    let plain = Bytes::from(body.to_string());
    let gzipped = (plain.len() > GZIP_BYTES_MIN).then(|| gzip(&plain, Compression::fast()));
    Ok(Rendered {
        tag: tag.finish(),
        age_ms,
        plain,
        gzipped,
    })
}

/// What a map shows of a section.
struct SectionCopy {
    number: SectionNo,
    revision: u64,
    shape: Shape,
    counts: Counts,
    /// A letter for each seat; empty in a standing section.
    states: String,
    /// Seats that their holders sell on; `None` for a standing place.
    resold: Vec<Option<SeatNo>>,
}

impl SectionCopy {
    fn of(seats: &SeatTable, section: &Section, is_kept: bool) -> Self {
        Self {
            resold: seats.seats_on_sale(section.key()).collect(),
            number: section.key().section,
            revision: section.revision(),
            shape: section.shape(),
            counts: shown_counts(section.counts(), is_kept),
            states: section
                .states()
                .map(|status| letter(status, is_kept))
                .collect(),
        }
    }

    fn encode(self, record: &EventRecord) -> Value {
        let name = record.section_name(self.number);
        let mut section = match self.shape {
            Shape::Seated {
                rows,
                seats_per_row,
            } => json!({
                "name": name, "kind": "seated", "revision": self.revision,
                "rows": rows, "seats_per_row": seats_per_row, "states": self.states,
            }),
            Shape::Standing => standing(name, self.revision, self.counts),
        };
        let seats: Vec<u16> = self.resold.iter().flatten().map(|seat| seat.0).collect();
        match (seats.len(), self.resold.len()) {
            (_, 0) => {}
            (0, places) => section["resold_places"] = json!(places),
            _ => section["resold"] = json!(seats),
        }
        section
    }
}

/// Whether free seats of a section are for the people on the standby list. Everybody else sees them as held.
fn is_kept(record: &EventRecord, section: &Section) -> bool {
    let kept = &record.plan.rules.standby_sections;
    kept.contains(&section.key().section)
}

pub(crate) fn shown_counts(counts: Counts, is_kept: bool) -> Counts {
    match is_kept {
        true => Counts {
            available: 0,
            held: counts.held + counts.available,
            ..counts
        },
        false => counts,
    }
}

/// A standing section has no numbered seats, only counts.
pub(crate) fn standing(name: &str, revision: u64, counts: Counts) -> Value {
    json!({
        "name": name, "kind": "standing", "revision": revision,
        "available": counts.available, "held": counts.held + counts.pinned, "sold": counts.sold,
    })
}

/// `None`: the cell has no seat. Pinned seats are shown as held: neither can be reserved.
pub(crate) fn letter(status: Option<SeatStatus>, is_kept: bool) -> char {
    match status {
        None => '-',
        Some(SeatStatus::Available) if is_kept => 'H',
        Some(SeatStatus::Available) => 'A',
        Some(SeatStatus::Held | SeatStatus::Pinned) => 'H',
        Some(SeatStatus::Sold) => 'S',
        Some(SeatStatus::Blocked) => 'B',
    }
}
