//! `/organizer/events/{id}/seats/blocks`: the named blocks of an event, their release times, and releasing one now.

use api_types::client::calls;
use api_types::office::{BlockingRequest, NamedBlockView};
use askama::Template;
use catalogue::text;
use locale::format::{LocalTime, fill};
use web::shop::own_path::encode;
use web::shop::{Done, Failure, Form, Frame, Id, PageResult, Params, Visitor, invalid_form, private_html, redirect};

use super::choose::{ROWS_BYTES_MAX, count, load};
use super::naming::{read_time, zone_name};
use crate::organizer::form_state::FormState;
use crate::organizer::times::to_field;
use crate::texts::{OrganizerTexts, SeatingTexts};

#[derive(Template)]
#[template(path = "organizer/blocks.html")]
struct BlocksPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    s: &'static SeatingTexts,
    id: String,
    zone: String,
    lines: Vec<BlockLine>,
    input: FormState,
    message: &'static str,
}

struct BlockLine {
    name: String,
    /// The number of seats, and then their states.
    counts: Vec<String>,
    rows: String,
    /// Name and rows for addresses. The rows are empty if they do not fit into one.
    name_query: String,
    rows_query: String,
    /// When it is released, in words.
    release: String,
    question: String,
    /// Name of the field for its time.
    field: String,
}

impl BlocksPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let (event, seats) = load(&visitor.shop, caller, id).await?;
        let blocks = caller.send(calls::blocks_list(id)).await?.blocks;
        let (s, zone) = (SeatingTexts::of(language), zone_name(&event));
        let mut input = FormState::default();
        let line = |(at, block): (usize, NamedBlockView)| {
            let field = format!("time-{at}");
            input.set(&field, to_field(block.release_at.as_deref(), zone));
            let mut counts = vec![count(language, block.seats.len())];
            counts.extend(seats.states(language, &block.seats));
            let rows = seats.rows(block.seats);
            let release = match block.release_at.as_deref().and_then(text::parse_time) {
                Some(time) => {
                    let time = LocalTime::new(time, zone).date_and_clock(language);
                    fill(s.released_at, &[&time])
                }
                None => s.stays_blocked.to_owned(),
            };
            BlockLine {
                counts,
                name_query: encode(&block.name),
                rows_query: if rows.len() <= ROWS_BYTES_MAX {
                    encode(&rows)
                } else {
                    String::new()
                },
                rows,
                release,
                question: fill(s.release_question, &[&block.name]),
                name: block.name,
                field,
            }
        };
        let lines = blocks.into_iter().enumerate().map(line).collect();
        Ok(Self {
            frame: visitor.frame(s.blocks),
            o: OrganizerTexts::of(language),
            s,
            id: id.to_owned(),
            zone: zone.to_owned(),
            lines,
            input,
            message: "",
        })
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<Done>) -> PageResult {
    let page = BlocksPage::read(visitor, &id).await?;
    let message = match &*query.done {
        "time" => page.s.time_saved,
        "release" => page.s.block_released,
        "gone" => page.s.block_gone,
        _ => "",
    };
    Ok(private_html(&BlocksPage { message, ..page }))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let (caller, language) = (visitor.person()?, visitor.language);
    let (action, name) = (form.get("action"), form.get("name"));
    let typed = form.get(form.get("field"));
    let done = |what: &str| redirect(&format!("/organizer/events/{id}/seats/blocks?done={what}"));
    let release_at = match action {
        "release" => Ok(None),
        "time" => {
            let event = caller.send(calls::event_show(&id)).await?;
            read_time(language, &event, typed).map(|time| Some(time.unwrap_or_default()))
        }
        _ => return Err(Failure::BadForm),
    };
    let why = match release_at {
        Ok(release_at) => {
            let request = BlockingRequest {
                name: Some(name.to_owned()),
                release_all: release_at.is_none(),
                release_at,
                ..BlockingRequest::default()
            };
            match caller.send(calls::seats_change(&id, &request)).await {
                Ok(_) => return Ok(done(action)),
                Err(refusal) if refusal.text("field") == Some("name") => return Ok(done("gone")),
                Err(refusal) if refusal.text("field") == Some("release_at") => SeatingTexts::of(language).wrong_time,
                Err(refusal) => return Err(refusal.into()),
            }
        }
        Err(why) => why,
    };
    let mut page = BlocksPage::read(visitor, &id).await?;
    let Some(line) = page.lines.iter().find(|line| line.name == name) else {
        return Ok(done("gone"));
    };
    page.input.set(&line.field, typed);
    page.input.refuse(&line.field, why);
    Ok(invalid_form(&page))
}
