//! The largest groups of a waiting room and its exemptions, on the live pages of events and tours.

use api_types::client::calls;
use api_types::problem::Code;
use api_types::queue_groups::{QueueGroup, QueueGroupChange};
use askama::Template;
use locale::format::{fill, percent};
use serde::Deserialize;
use web::shop::format::number;
use web::shop::own_path::encode;
use web::shop::{Failure, Form, Frame, Language, Visitor};

use crate::organizer::form_state::FormState;
use crate::texts::QueueGroupTexts;

/// The table of domains has at most this many, each with at least that many people.
const DOMAINS_MAX: usize = 5;
const PEOPLE_MIN: u64 = 10;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct GroupsQuery {
    /// Set by the page's script.
    refresh: bool,
    /// Set by the script every few seconds, for parts that cost too much for each refresh.
    slow: bool,
    /// The domain that has just been exempted, and its waiting room.
    exempted: String,
    room: String,
    /// Stops the reloading of a page without scripts, which would clear its fields.
    typing: bool,
}

#[derive(Template)]
#[template(path = "organizer/queue_groups.html")]
pub struct Groups {
    g: &'static QueueGroupTexts,
    /// Id of the event or the phase.
    room: String,
    title: String,
    /// Of the page.
    path: String,
    rule: String,
    is_roster_open: bool,
    /// The name, the people and the share of each large domain.
    largest: Vec<[String; 3]>,
    lines: Vec<Line>,
    /// The text instead of no lines.
    nothing: String,
    confirmation: Option<String>,
    input: FormState,
}

struct Line {
    domain: Option<String>,
    figures: String,
    is_exempt: bool,
}

/// The parts of a request that all waiting rooms of a page share.
pub struct Request<'a> {
    pub visitor: &'a Visitor,
    /// Of the page.
    pub path: &'a str,
    pub query: &'a GroupsQuery,
    /// Empty, or a form that was refused.
    pub input: &'a FormState,
}

impl Request<'_> {
    /// Keeps a browser without scripts from reloading the page while its user types or corrects a form. Returns the
    /// address that does so, if the page still reloads.
    pub fn keep_typed_text(&self, frame: &mut Frame) -> Option<String> {
        if self.query.typing || self.input.faults() > 0 {
            frame.refresh = None;
        }
        (frame.refresh.is_some()).then(|| with_query(self.path, "typing=true"))
    }
}

impl Groups {
    /// `None` if the waiting room has no groups, and if this request leaves them out. `phase` is the name of a sale
    /// phase.
    pub async fn read(request: &Request<'_>, room: &str, phase: Option<&str>) -> Result<Option<Self>, Failure> {
        let (language, query) = (request.visitor.language, request.query);
        if query.refresh && !query.slow {
            return Ok(None);
        }
        let call = calls::queue_groups_list(room);
        let list = match request.visitor.person()?.send(call).await {
            // The route is shed under load, when the figures and the controls are needed most.
            Err(refusal) if refusal.is(Code::QUEUE_NONE) || refusal.is_temporary() => {
                return Ok(None);
            }
            list => list?,
        };
        let (g, kept_min) = (QueueGroupTexts::of(language), list.kept_min.to_string());
        let is_confirmed =
            |it: &QueueGroup| it.is_exempt && query.room == room && it.domain.as_ref() == Some(&query.exempted);
        let line = |group| Line::of(language, group, list.is_roster_open);
        let large = list.groups.iter().filter(|it| it.entries >= PEOPLE_MIN);
        let largest = large.take(DOMAINS_MAX).map(|group| {
            let all = list.entries.max(group.entries);
            let tenths = ((1_000 * group.entries + all / 2) / all) as u32;
            [
                group.domain.as_deref().unwrap_or(g.unknown).to_owned(),
                number(language, group.entries),
                percent(language, 10 * tenths),
            ]
        });
        Ok(Some(Self {
            largest: largest.collect(),
            g,
            room: room.to_owned(),
            title: phase.map_or(g.title.to_owned(), |it| fill(g.title_of_phase, &[it])),
            path: request.path.to_owned(),
            rule: fill(g.rule, &[&kept_min]),
            is_roster_open: list.is_roster_open,
            lines: list.groups.iter().map(line).collect(),
            nothing: if list.is_roster_open {
                fill(g.none_yet, &[&kept_min])
            } else {
                g.none_moved.to_owned()
            },
            confirmation: (list.groups.iter().any(is_confirmed)).then(|| fill(g.exempted, &[&query.exempted])),
            input: if request.input.is("room", room) {
                request.input.clone()
            } else {
                FormState::default()
            },
        }))
    }
}

impl Line {
    fn of(language: Language, group: &QueueGroup, is_roster_open: bool) -> Self {
        let g = QueueGroupTexts::of(language);
        let moved = group.entries.saturating_sub(group.kept);
        let [entries, kept, moved] = [group.entries, group.kept, moved].map(|it| number(language, it));
        Self {
            domain: group.domain.clone(),
            figures: match (group.is_exempt, is_roster_open) {
                (true, _) => fill(g.exempt_entries, &[&entries]),
                (false, true) => fill(g.will_move, &[&entries, &kept, &moved]),
                (false, false) => fill(g.were_moved, &[&entries, &kept, &moved]),
            },
            is_exempt: group.is_exempt,
        }
    }
}

/// The result of a form with the action `exempt` or `limit`.
pub enum Changed {
    /// The address of the page that shows it.
    Saved(String),
    /// The form, with the reason at its field `domain`.
    Refused(FormState),
}

/// `path` is that of the page.
pub async fn change(visitor: &Visitor, form: &Form, path: &str) -> Result<Changed, Failure> {
    let g = QueueGroupTexts::of(visitor.language);
    let room = catalogue::text::parse_event(form.get("room")).ok_or(Failure::BadForm)?;
    let room = catalogue::text::id(room.0);
    let mut input = FormState::of(form);
    let request = QueueGroupChange {
        domain: input.text("domain").to_owned(),
        is_exempt: input.is("action", "exempt"),
    };
    let call = calls::queue_groups_change(&room, &request);
    let saved = input.submit(visitor.person()?.send(call), |refusal| {
        let why = match (refusal.code()?, refusal.text("reason")) {
            (Code::FIELD_INVALID, Some("no_group")) => g.no_group,
            (Code::FIELD_INVALID, Some("public_suffix")) => g.public_suffix,
            (Code::FIELD_INVALID, _) => g.no_domain,
            (Code::ROSTER_CLOSED, _) => g.too_late,
            (Code::EXEMPTIONS_MAX, _) => g.too_many,
            _ => return None,
        };
        Some(("domain", why))
    });
    let Some(group) = saved.await? else {
        return Ok(Changed::Refused(input));
    };
    let path = match group.domain.filter(|_| group.is_exempt) {
        Some(domain) => with_query(path, &format!("exempted={}&room={room}", encode(&domain))),
        None => path.to_owned(),
    };
    Ok(Changed::Saved(format!("{path}#groups-{room}")))
}

fn with_query(path: &str, query: &str) -> String {
    let separator = if path.contains('?') { '&' } else { '?' };
    format!("{path}{separator}{query}")
}
