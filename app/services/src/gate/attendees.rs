//! `GET /api/v1/events/{id}/attendees`: who is expected, to print for the evening on which nothing else works.

use api_types::gate::Attendee;
use catalogue::text;
use locale::Language;
use locale::format::{LocalTime, chair_name, has_number};
use spreadsheets::{Cell, Table};

use super::kept_lists::Expected;

/// Letters of a code that tell tickets on paper apart, and admit nobody.
const CODE_END: usize = 4;

pub fn attendee(expected: &Expected) -> Attendee {
    Attendee {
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
pub fn table(expected: &[Expected], time_zone: &str) -> Table {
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
