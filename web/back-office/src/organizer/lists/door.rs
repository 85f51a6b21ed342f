//! `/organizer/events/{id}/door-list`: printable attendee list.

use api_types::client::calls;
use api_types::lists::{ListQuery, ListView};
use askama::Template;
use locale::format::{LocalTime, fill};
use serde_json::Value;
use web::shop::format::number;
use web::shop::{Frame, Id, Language, PageResult, Visitor, private_html};

use super::choices::{self, Select};
use super::page::format_cell;
use super::{failure, filter};
use crate::organizer::form_state::FormState;
use crate::organizer::reservations::ReservationLine;
use crate::texts::{GroupTexts, ListTexts, OrganizerTexts};

/// About 250 pages of paper.
const LINES_MAX: usize = 10_000;

#[derive(Template)]
#[template(path = "organizer/door_list.html")]
struct DoorPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    l: &'static ListTexts,
    /// The name of the chosen day; empty for all days.
    day: String,
    is_by_name: bool,
    selects: Vec<Select>,
    lines: Vec<Line>,
    g: &'static GroupTexts,
    /// By name, whatever the filter is.
    reservations: Vec<ReservationLine>,
    has_more_reservations: bool,
    printed: String,
    message: String,
}

struct Line {
    name: String,
    place: String,
    ticket_type: String,
    order: String,
    /// When the ticket was used; empty if it was not.
    came: String,
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let (caller, language) = (visitor.person()?, visitor.language);
    let l = ListTexts::of(language);
    let fields = filter::query_fields(&visitor.path);
    let mut input = FormState::of(&fields);
    let event = caller.send(calls::event_show(&id)).await?;
    let mut selects = Vec::from_iter(choices::days(l, &event, &mut input));
    // The API refuses an unknown day, which must not become all days.
    input.set("day", fields.get("day"));
    selects.extend(choices::places(l, &event, &mut input));
    let is_by_name = fields.get("order") != "seat";
    let order = if is_by_name { "name" } else { "seat" };
    let query = ListQuery {
        limit: Some(LINES_MAX),
        language: Some(language.code().to_owned()),
        order: Some(order.to_owned()),
        ..filter::api_query(&id, &[], &input)?
    };
    let call = calls::lists("attendees").query(&query);
    let (lines, message) = match caller.send(call).await {
        Ok(list) => {
            let lines = lines(language, &list);
            let [first, all] = [lines.len() as u64, list.count].map(|count| number(language, count));
            let is_cut = (lines.len() as u64) < list.count;
            let message = is_cut.then(|| fill(l.too_many, &[&first, &all]));
            (lines, message.unwrap_or_default())
        }
        Err(refusal) if refusal.text("field") == Some("order") => (Vec::new(), l.too_many_names.to_owned()),
        Err(refusal) if refusal.text("field") == Some("day") => (Vec::new(), l.day_unknown.to_owned()),
        Err(refusal) => return Err(failure(refusal)),
    };
    let unpaid = caller.send(calls::reservations_list(&id)).await?;
    let line = |view| ReservationLine::new(language, &event, view);
    let mut reservations: Vec<_> = unpaid.reservations.iter().map(line).collect();
    reservations.sort_by_cached_key(|line| line.who.to_lowercase());
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    let now = LocalTime::new(visitor.shop.now(), zone).date_and_clock(language);
    Ok(private_html(&DoorPage {
        frame: visitor.frame(l.door_list).with_script("print.js"),
        o: OrganizerTexts::of(language),
        l,
        day: input.get("day").to_owned(),
        is_by_name,
        selects,
        lines,
        g: GroupTexts::of(language),
        reservations,
        has_more_reservations: unpaid.more,
        printed: fill(l.printed, &[&now]),
        message,
    }))
}

fn lines(language: Language, list: &ListView) -> Vec<Line> {
    let column = |id: &str| list.columns.iter().position(|column| column.id == id);
    let columns = ["name", "block", "row", "seat", "ticket_type", "order", "came_at"].map(column);
    let line = |cells: &Vec<Value>| {
        let text = |at: usize, kind: &str| {
            let cell = columns[at].and_then(|column| cells.get(column));
            cell.map_or(String::new(), |cell| format_cell(language, cell, kind))
        };
        let place = [1, 2, 3].map(|at| text(at, "text"));
        let came = text(6, "time");
        Line {
            name: text(0, "text"),
            place: place.join(" ").split_whitespace().collect::<Vec<_>>().join(" "),
            ticket_type: text(4, "text"),
            order: text(5, "text"),
            came: came
                .split_once(' ')
                .map_or(String::new(), |(_, clock)| clock.to_owned()),
        }
    };
    list.lines.iter().map(line).collect()
}
