//! Handler of seat maps, with conditional requests.
//!
//! A map is rendered and compressed once per revision and shared by all requests.

use api_types::events::SeatQuery;
use api_types::problem::{Code, Problem};
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use base::events;
use base::gzip::gzip_medium;
use bytes::Bytes;
use catalogue::EventRecord;
use http::{HeaderValue, StatusCode, header};
use ledger::SectionNo;
use sale::events::seat_map::{self, KnownStates};

use super::rendered_maps::Rendered;
use super::stream;
use crate::event_stream::accepts_events;
use crate::extract::{PathText, Query};
use crate::{AppState, State};

/// Shorter bodies are not compressed.
const GZIP_BYTES_MIN: usize = 1_024;

pub async fn seats(
    State(state): State<AppState>,
    PathText(event_id): PathText,
    Query(query): Query<SeatQuery>,
    request: Request,
) -> Result<Response, Problem> {
    let record = state.event(events::parse_event_id(&event_id)?)?;
    let (request, _) = request.into_parts();
    let headers = &request.headers;
    if accepts_events(headers) {
        return stream::open(&state, record, &query, &request);
    }
    // Each combination of sections would be another map to render and to cache.
    let sections = query.sections.as_ref().map(|_| "sections");
    if let Some(field) = sections.or(query.snapshot.map(|_| "snapshot")) {
        let detail = "only for streams; send `Accept: text/event-stream`";
        return Err(Problem::new(Code::QUERY_INVALID, detail).at(field));
    }
    let only = seat_map::find_section(&record, query.section.as_deref())?;
    seat_map::catch_up(&state, &record, query.consistency.as_deref()).await?;
    let (tag, age_ms) = seat_map::current_tag(&state, &record, only)?;
    // `Some(true)` for the tag of the compressed map.
    let matches = |given: &str| {
        let given = given.trim().trim_start_matches("W/").trim_matches('"');
        let plain = given.strip_suffix("-gzip");
        (given == "*" || plain.unwrap_or(given) == tag).then_some(plain.is_some())
    };
    let known_tags = headers.get(header::IF_NONE_MATCH).and_then(|value| value.to_str().ok());
    let mut known_tags = known_tags.unwrap_or_default().split(',');
    if let Some(gzipped) = known_tags.find_map(matches) {
        // With the tag of the map that the client has, or caches would not find it (RFC 9111 §4.3.4).
        return Ok((StatusCode::NOT_MODIFIED, cache_headers(&tag, gzipped)).into_response());
    }
    let map = cached_or_rendered(&state, &record, only, &tag, age_ms).await?;
    let kind = (header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    Ok(match map.gzipped.filter(|_| crate::gzip::is_accepted(headers)) {
        Some(body) => {
            let gzip = (header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
            (cache_headers(&map.tag, true), [kind, gzip], body).into_response()
        }
        None => (cache_headers(&map.tag, false), [kind], map.plain).into_response(),
    })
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

async fn cached_or_rendered(
    state: &AppState,
    record: &EventRecord,
    only: Option<SectionNo>,
    tag: &str,
    age_ms: u64,
) -> Result<Rendered, Problem> {
    let slot = state.sale.seat_maps.slot((record.plan.event, only));
    let known = slot.latest();
    if let Some(known) = known.filter(|known| known.tag == tag && known.age_ms == age_ms) {
        state.metrics.maps_reused.inc();
        return Ok(known);
    }
    slot.render(|known| render(state, record, only, known)).await
}

fn render(
    state: &AppState,
    record: &EventRecord,
    only: Option<SectionNo>,
    known: &mut KnownStates,
) -> Result<Rendered, Problem> {
    let map = seat_map::read(state, record, only, known)?;
    let plain = Bytes::from(serde_json::to_vec(&map.document).expect("a value is JSON"));
    let gzipped = (plain.len() > GZIP_BYTES_MIN).then(|| gzip_medium(&plain));
    Ok(Rendered {
        tag: map.tag,
        age_ms: map.age_ms,
        plain,
        gzipped,
    })
}
