//! Form rows for the further dates of a draft, which are published with it.

use api_types::batches::DATES_MAX;
use api_types::drafts::{FURTHER_DATES, FurtherDate, FurtherDates};
use catalogue::text;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use locale::format::fill;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::draft::{put, text_in};
use super::facts::{LINE_CHARS_MAX, text_of};
use super::form_state::FormState;
use super::times::{from_field, to_field};
use crate::texts::OrganizerTexts;

/// Empty rows that a form has at first, and gains with its button for more.
const MORE_ROWS: usize = 2;

/// The names of one date's fields.
pub struct Row {
    /// The draft's own date is number 1.
    number: usize,
    pub has_focus: bool,
    pub date: String,
    pub time: String,
    pub venue: String,
}

impl Row {
    pub fn label(&self, o: &OrganizerTexts) -> String {
        fill(o.date, &[&self.number.to_string()])
    }
}

fn all_rows() -> impl Iterator<Item = Row> {
    (2..DATES_MAX + 2).map(|number| Row {
        number,
        has_focus: false,
        date: format!("date-{number}"),
        time: format!("time-{number}"),
        venue: format!("venue-{number}"),
    })
}

/// The number of rows up to the last one with a value.
fn used_rows(input: &FormState) -> usize {
    let used = all_rows().filter(|row| input.has_any(&[&row.date, &row.time, &row.venue]));
    used.last().map_or(0, |row| row.number - 1)
}

/// The rows that a form shows: as many as its field `rows` says, or else the used ones and some empty ones.
pub fn rows(input: &FormState) -> Vec<Row> {
    let used = used_rows(input);
    let shown = input.get("rows").parse().unwrap_or(used + MORE_ROWS);
    all_rows().take(shown.max(used)).collect()
}

/// The [`rows`] and some more. The first one that is still to fill in has the focus.
pub fn more_rows(input: &FormState) -> Vec<Row> {
    let shown = rows(input).len();
    let mut rows: Vec<Row> = all_rows().take(shown + MORE_ROWS.max(shown / 2)).collect();
    if let Some(row) = rows.get_mut(used_rows(input)) {
        row.has_focus = true;
    }
    rows
}

/// `None` for a draft of a single date.
pub fn of(event: &Map<String, Value>) -> Option<FurtherDates> {
    FurtherDates::deserialize(event.get(FURTHER_DATES)?).ok()
}

/// Fills the rows, with times in `zone`.
pub fn show(input: &mut FormState, further: &FurtherDates, zone: &str) {
    for (row, date) in all_rows().zip(&further.dates) {
        let start = to_field(Some(&date.starts_at), zone);
        let (day, time) = start.split_once('T').unwrap_or_default();
        input.set(&row.date, day);
        input.set(&row.time, time);
        input.set(&row.venue, date.venue.clone().unwrap_or_default());
    }
}

/// The time in a field for the day and one for the time of day, which defaults to `usual_time`. `None` if both are
/// empty, or one is refused.
pub fn read_start(
    o: &OrganizerTexts,
    input: &mut FormState,
    [day_field, time_field]: [&str; 2],
    usual_time: &str,
    zone: &TimeZone,
) -> Option<Timestamp> {
    if !input.has_any(&[day_field, time_field]) {
        return None;
    }
    let time = match input.text(time_field) {
        "" => usual_time,
        time => time,
    };
    let day = input.text(day_field);
    let start = from_field(&format!("{day}T{time}"), zone);
    if from_field(&format!("{day}T12:00"), zone).is_none() {
        input.refuse(day_field, o.no_day);
    } else if start.is_none() {
        input.refuse(time_field, o.no_clock);
    }
    start
}

/// Writes the rows into a draft whose own start and time zone are set. Errors are noted at their fields.
pub fn read(o: &OrganizerTexts, input: &mut FormState, event: &mut Map<String, Value>, as_tour: bool) {
    let about = event.get("about").and_then(Value::as_object);
    let [first, zone] = ["starts_at", "time_zone"].map(|it| about.map_or("", |about| text_in(about, it)));
    let first_shown = to_field(Some(first), zone);
    let usual_time = first_shown.split_once('T').unwrap_or_default().1;
    let (first, zone) = (text::parse_time(first), TimeZone::get(zone).unwrap_or(TimeZone::UTC));
    let mut dates: Vec<FurtherDate> = Vec::new();
    for row in all_rows() {
        let has_venue = as_tour && !input.text(&row.venue).is_empty();
        let venue = has_venue.then(|| input.text(&row.venue).to_owned());
        if has_venue {
            text_of(o, input, &row.venue, LINE_CHARS_MAX);
        }
        let Some(start) = read_start(o, input, [&row.date, &row.time], usual_time, &zone) else {
            if has_venue && input.text(&row.date).is_empty() {
                input.refuse(&row.date, o.no_day);
            }
            continue;
        };
        let starts_at = text::time(start);
        if first == Some(start) || dates.iter().any(|it| it.starts_at == starts_at) {
            input.refuse(&row.date, o.date_twice);
        } else if first > Some(start) {
            input.refuse(&row.date, o.before_first_date);
        }
        dates.push(FurtherDate { starts_at, venue });
    }
    put(event, FURTHER_DATES, Some(json!(FurtherDates { as_tour, dates })));
}
