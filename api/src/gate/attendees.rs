//! `GET /api/v1/events/{id}/attendees`: who is expected, to print for the evening on which nothing else works.

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::{HeaderName, header};
use serde::{Deserialize, Serialize};
use spreadsheets::{Cell, Kind, Table};
use utoipa::ToSchema;

use super::expected::expected;
use super::kept_lists::Expected;
use crate::auth::{Caller, Task};
use crate::events::event_in_path;
use crate::extract::{PathText, Query, file_kind};
use crate::problem::{Code, Problem};
use crate::state::AppState;
use locale::Language;
use locale::format::{LocalTime, chair_name, has_number};

/// Letters of a code that tell tickets on paper apart, and admit nobody.
const CODE_END: usize = 4;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AttendeesQuery {
    format: Option<String>,
}

#[derive(Serialize, ToSchema)]
pub struct Attendees {
    /// One for each valid ticket, by last name.
    attendees: Vec<Attendee>,
}

#[derive(Serialize, ToSchema)]
struct Attendee {
    ticket_id: String,
    /// Null if another system has sold the ticket.
    order_id: Option<String>,
    /// The e-mail address if the buyer has given no name.
    name: Option<String>,
    /// As on the chair, for example `F 12`. Null in a standing section.
    seat: Option<String>,
    /// The part of the hall.
    section: Option<String>,
    ticket_type: Option<String>,
    /// The last letters of the code, to compare with a ticket on paper.
    code_end: String,
    /// When the ticket was used first.
    came_at: Option<String>,
    door: Option<String>,
}

/// The valid tickets of an event with their holders. As a spreadsheet, it can be printed for the doors.
#[utoipa::path(get, path = "/api/v1/events/{id}/attendees", tag = "gate", params(("id" = String, Path),
        ("format" = Option<String>, Query, pattern = "^(json|xlsx|en|de)$",
            description = "json, or a spreadsheet: xlsx, or CSV for programs in English (en) or German (de)")),
    responses((status = 200, body = Attendees), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
    Query(query): Query<AttendeesQuery>,
) -> Result<Response, Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    state.require(&caller, Task::Doors, &record)?;
    let kind = file_kind(query.format.as_deref())?;
    let expected = expected(&state, &record).await?;
    let make = move || match kind {
        None => {
            let attendees = expected.iter().map(Attendee::of).collect();
            Ok(axum::Json(Attendees { attendees }).into_response())
        }
        Some(kind) => {
            let file = table(&expected, &record.details.time_zone).write(kind);
            file.map(|file| (file_headers(kind), file).into_response())
        }
    };
    let made = state.calculations.run(None, make).await?;
    let answer = made.map_err(|error| Problem::new(Code::INTERNAL, error.to_string()))?;
    Ok(([(header::CACHE_CONTROL, "private, no-store")], answer).into_response())
}

fn file_headers(kind: Kind) -> [(HeaderName, String); 2] {
    let name = format!("attachment; filename=\"attendees.{}\"", kind.extension());
    [
        (header::CONTENT_TYPE, kind.content_type().to_owned()),
        (header::CONTENT_DISPOSITION, name),
    ]
}

impl Attendee {
    fn of(expected: &Expected) -> Self {
        Self {
            ticket_id: text::id(expected.ticket.0),
            order_id: expected.order.map(|order| text::id(order.0)),
            name: expected.name.clone(),
            seat: expected.seat.clone(),
            section: expected.section.clone(),
            ticket_type: expected.ticket_type.clone(),
            code_end: code_end(expected).to_owned(),
            came_at: expected.came.as_ref().map(|(at, _)| text::time(*at)),
            door: expected.came.as_ref().map(|(_, door)| door.clone()),
        }
    }
}

fn code_end(expected: &Expected) -> &str {
    let end = expected.code.char_indices().rev().nth(CODE_END - 1);
    &expected.code[end.map_or(0, |(at, _)| at)..]
}

/// The seat as it is printed on the ticket.
fn seat_in_words(seat: &str) -> String {
    match seat.split_once(' ') {
        Some((row, number)) if has_number(row) && has_number(number) => {
            chair_name(row, number, ["Row", "Seat"]).replace('\u{a0}', " ")
        }
        _ => seat.to_owned(),
    }
}

/// Times are those of the clock at the venue.
fn table(expected: &[Expected], time_zone: &str) -> Table {
    let line = |expected: &Expected| {
        let came = expected.came.as_ref();
        let texts = [
            // To tick with a pen.
            None,
            expected.name.clone(),
            expected.seat.as_deref().map(seat_in_words),
            expected.section.clone(),
            expected.ticket_type.clone(),
            Some(code_end(expected).to_owned()),
            came.map(|(at, _)| LocalTime::new(*at, time_zone).clock(Language::En)),
            came.map(|(_, door)| door.clone()),
        ];
        texts
            .map(|text| Cell::from(text.unwrap_or_default()))
            .into()
    };
    Table {
        columns: vec![
            "here",
            "name",
            "seat",
            "section",
            "ticket type",
            "code ends with",
            "came at",
            "door",
        ],
        lines: expected.iter().map(line).collect(),
    }
}
