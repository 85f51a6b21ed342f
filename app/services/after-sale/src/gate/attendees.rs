//! The attendee list of an event, which can be printed as a fallback for scanners.

use api_types::gate::{Attendee, Attendees, AttendeesQuery};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::identity::Caller;
use base::input::file_kind;
use catalogue::{EventRecord, text};
use ledger::scan::Period;
use locale::Language;
use locale::format::{LocalTime, has_number};
use spreadsheets::{Cell, Kind, Table};

use super::expected::expected;
use super::imported::hides_codes;
use super::list_cache::{Expected, TicketLists, Use};
use super::terms::Terms;

/// Number of characters of a code that are printed: enough to tell tickets apart, but not for admission.
const CODE_END: usize = 4;

/// A serialized attendee list. A stadium's list takes too long to serialize on a thread that serves requests.
pub enum AttendeeList {
    /// An [`Attendees`] document.
    Json(Vec<u8>),
    Spreadsheet(Kind, Vec<u8>),
}

/// The valid tickets of an event with their holders, by last name.
pub async fn list(
    context: &Context,
    lists: &TicketLists,
    caller: &Caller,
    event_id: &str,
    query: AttendeesQuery,
) -> Result<AttendeeList, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(caller, Task::Doors, &record)?;
    let format = file_kind(query.format.as_deref())?;
    let day = query.day.map(|name| find_day(&record, name)).transpose()?;
    let expected = expected(context, lists, &record).await?;
    let (hides, reader) = (hides_codes(context, caller, &record), context.clone());
    let write = move || match format {
        None => {
            let attendees = visitors(&expected, day.as_ref());
            let attendees = attendees.map(|it| attendee(&reader, it, hides)).collect();
            let json = serde_json::to_vec(&Attendees { attendees });
            json.map(AttendeeList::Json).map_err(|error| error.to_string())
        }
        Some(format) => {
            let file = table(visitors(&expected, day.as_ref()), &record.details.time_zone, hides).write(format);
            file.map(|file| AttendeeList::Spreadsheet(format, file))
                .map_err(|error| error.to_string())
        }
    };
    let written = context.calculations.run(None, write).await?;
    written.map_err(|why| Problem::new(Code::INTERNAL, why))
}

fn find_day(record: &EventRecord, name: String) -> Result<(String, Period), Problem> {
    let terms = Terms::of(record);
    let found = terms.periods().find(|(day, _)| day.name == name);
    let found = found.map(|(_, period)| (name, period));
    found.ok_or_else(|| Problem::field("day", "the name of a day of the event"))
}

/// An admission with its first use.
type Visitor<'a> = (&'a Expected, Option<Use>);

/// The admissions of one day or of all.
fn visitors<'a>(expected: &'a [Expected], day: Option<&'a (String, Period)>) -> impl Iterator<Item = Visitor<'a>> {
    let is_listed =
        move |it: &&Expected| !it.is_extra && day.is_none_or(|(name, _)| it.days.is_empty() || it.days.contains(name));
    let period = day.map(|(_, period)| *period);
    expected.iter().filter(is_listed).map(move |it| (it, it.came(period)))
}

/// See [`hides_codes`] for `hides`.
fn attendee(context: &Context, (expected, came): Visitor<'_>, hides: bool) -> Attendee {
    let ticket = if hides && expected.order.is_none() {
        context.config.people.imported_ticket_id(expected.ticket)
    } else {
        expected.ticket
    };
    Attendee {
        ticket_id: text::id(ticket.0),
        order_id: expected.order.map(|order| text::id(order.0)),
        name: expected.name.clone(),
        seat: expected.seat.clone(),
        section: expected.section.clone(),
        ticket_type: expected.ticket_type.clone(),
        code_end: code_end(expected, hides).to_owned(),
        came_at: came.as_ref().map(|it| text::time(it.at)),
        door: came.map(|it| it.door),
    }
}

fn code_end(expected: &Expected, hides: bool) -> &str {
    if hides && expected.order.is_none() {
        return "";
    }
    let end = expected.code.char_indices().rev().nth(CODE_END - 1);
    &expected.code[end.map_or(0, |(at, _)| at)..]
}

/// The seat with words that tell a numbered row from the seat.
fn seat_in_words(seat: &str) -> String {
    match seat.split_once(' ') {
        Some((row, number)) if has_number(row) && has_number(number) => {
            format!("Row {row} Seat {number}")
        }
        _ => seat.to_owned(),
    }
}

/// Times are those of the clock at the venue.
fn table<'a>(visitors: impl Iterator<Item = Visitor<'a>>, time_zone: &str, hides: bool) -> Table {
    let line = |(expected, came): Visitor<'_>| {
        let texts = [
            // To tick with a pen.
            None,
            expected.name.clone(),
            expected.seat.as_deref().map(seat_in_words),
            expected.section.clone(),
            expected.ticket_type.clone(),
            Some(code_end(expected, hides).to_owned()),
            came.as_ref()
                .map(|it| LocalTime::new(it.at, time_zone).clock(Language::EN)),
            came.map(|it| it.door),
        ];
        texts.map(|text| Cell::from(text.unwrap_or_default())).into()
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
        lines: visitors.map(line).collect(),
    }
}
