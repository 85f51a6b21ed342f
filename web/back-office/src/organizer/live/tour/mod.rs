//! `/organizer/events/{id}/tour`: the live page of all nights and phases of a tour. The id is that of any night.
//!
//! One phase is selected. The drawing, the queue, the controls and the limits in the table belong to it. Once all
//! phases have ended, the controls are those of the whole tour.
//!
//! | module | contents |
//! |---|---|
//! | `words` | the headline, and the tabs of the phases |
//! | `phase` | the panel and the controls |
//! | `nights`, `sources` | the two tables |

mod nights;
mod phase;
mod sources;
mod words;

use api_types::client::calls;
use api_types::phases::{PhaseChange, TourSaleAction, TourSaleRequest};
use api_types::problem::Code;
use api_types::tour_live::{LivePhase, LiveTour};
use api_types::tours::PhaseState;
use askama::Template;
use serde::Deserialize;
use web::shop::{Failure, Form, Frame, Id, PageResult, Params, Visitor, invalid_form, private_html, redirect};

use self::nights::Nights;
use self::sources::SourceLine;
use self::words::PhaseTab;
use super::groups::{self, Changed, Groups, GroupsQuery};
use super::health::Alert;
use super::message::Message;
use super::panel::Panel;
use super::words::Times;
use super::{REFRESH_S, controls};
use crate::organizer::form_state::FormState;
use crate::texts::{LiveTexts, OrganizerTexts, TimelineTexts, TourLiveTexts};

#[derive(Template)]
#[template(path = "organizer/tour_live.html")]
struct TourPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    l: &'static LiveTexts,
    t: &'static TimelineTexts,
    u: &'static TourLiveTexts,
    id: String,
    /// The path with the query that has selected a phase.
    path: String,
    has_all_nights: bool,
    /// A sentence about the selected phase; can be empty.
    state: String,
    /// When the figures were read, for programs and for people.
    at: String,
    clock: String,
    attention: Vec<Message>,
    headline: String,
    tabs: Vec<PhaseTab>,
    trouble: Alert,
    /// Id of the selected phase; `None` for a tour without phases.
    selected: Option<String>,
    panel: Panel,
    /// Of the selected phase, and of all that have not ended.
    groups: Vec<Groups>,
    nights: Nights,
    sources: Vec<SourceLine>,
    has_ballot: bool,
    input: FormState,
    /// Whether a rate was sent for a phase that has ended.
    is_rate_outdated: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// Id of the selected phase.
    phase: String,
}

pub async fn show(
    visitor: &Visitor,
    Id(id): Id,
    Params(query): Params<PageQuery>,
    Params(groups): Params<GroupsQuery>,
) -> PageResult {
    let tour = read(visitor, &id).await?;
    if !tour.nights.iter().any(|it| it.night.event_id == id) {
        // The night is archived.
        return Ok(redirect(&format!("/organizer/events/{id}/live")));
    }
    let mut page = TourPage::new(visitor, id, &tour, &query.phase, FormState::default());
    page.read_groups(visitor, &tour, &groups).await?;
    Ok(private_html(&page))
}

/// Forms name their phase by its id, so they never change one that has opened since the page was shown.
pub async fn act(visitor: &Visitor, form: Form, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let (caller, tour) = (visitor.person()?, read(visitor, &id).await?);
    let (room, path) = (form.get("room"), path(&id, find(&tour, &query.phase)));
    let phase = find(&tour, room).filter(|it| it.phase.state != PhaseState::Ended);
    let number = phase.map(|it| it.phase.number.to_string());
    let mut input = FormState::default();
    match (form.get("action"), number) {
        (action @ ("pause" | "resume"), Some(number)) => {
            let change = PhaseChange {
                action: Some(action.to_owned()),
                ..PhaseChange::default()
            };
            let changed = caller.send(calls::phase_change(&id, &number, &change)).await;
            // After an illegal transition the page was old: it shows the present state now.
            if let Some(refusal) = changed.err().filter(|it| !it.is(Code::TRANSITION_ILLEGAL)) {
                return Err(refusal.into());
            }
        }
        (action @ ("pause" | "resume"), None) if room.is_empty() => {
            let action = if action == "pause" {
                TourSaleAction::Pause
            } else {
                TourSaleAction::Resume
            };
            let change = TourSaleRequest { action };
            caller.send(calls::tour_sale_change(&id, &change)).await?;
        }
        ("pause" | "resume", None) => {}
        ("rate", Some(number)) => {
            let save = |rate| {
                let change = PhaseChange {
                    admit_per_minute: Some(rate),
                    ..PhaseChange::default()
                };
                caller.send(calls::phase_change(&id, &number, &change))
            };
            input = controls::set_rate(visitor, &form, save).await?;
        }
        ("rate", None) => {
            let mut page = TourPage::new(visitor, id, &tour, &query.phase, input);
            page.is_rate_outdated = true;
            return Ok(invalid_form(&page));
        }
        ("message" | "remove_message", _) => {
            let phase = find(&tour, room).map_or(&id, |it| &it.phase.phase_id);
            input = controls::set_message(visitor, &form, phase, room.is_empty()).await?;
        }
        ("exempt" | "limit", _) => match groups::change(visitor, &form, &path).await? {
            Changed::Saved(path) => return Ok(redirect(&path)),
            Changed::Refused(refused) => input = refused,
        },
        _ => return Err(Failure::BadForm),
    }
    if input.faults() == 0 {
        return Ok(redirect(&path));
    }
    let selected = if input.has_error("domain") {
        query.phase.as_str()
    } else {
        room
    };
    let mut page = TourPage::new(visitor, id, &tour, selected, input);
    page.read_groups(visitor, &tour, &GroupsQuery::default()).await?;
    Ok(invalid_form(&page))
}

pub async fn read(visitor: &Visitor, id: &str) -> Result<LiveTour, Failure> {
    match visitor.person()?.send(calls::tour_live(id)).await {
        Ok(tour) => Ok(tour),
        Err(refusal) if refusal.is(Code::FORBIDDEN) => Err(Failure::NotFound),
        Err(refusal) => Err(refusal.into()),
    }
}

/// Without a `phase`, the page follows the phase that is open.
fn path(id: &str, phase: Option<&LivePhase>) -> String {
    match phase {
        Some(phase) => format!("/organizer/events/{id}/tour?phase={}", phase.phase.phase_id),
        None => format!("/organizer/events/{id}/tour"),
    }
}

fn find<'a>(tour: &'a LiveTour, id: &str) -> Option<&'a LivePhase> {
    tour.phases.iter().find(|it| it.phase.phase_id == id)
}

/// The open phase, otherwise the next one, otherwise the last one. A phase that was paused after its opening is still
/// open.
fn current(tour: &LiveTour) -> Option<&LivePhase> {
    // Phases are sorted by their opening, so those that have opened come before the next one.
    let mut phases = tour.phases.iter();
    let first = phases.find(|it| it.phase.state != PhaseState::Ended);
    first.or(tour.phases.last())
}

impl TourPage {
    async fn read_groups(&mut self, visitor: &Visitor, tour: &LiveTour, query: &GroupsQuery) -> Result<(), Failure> {
        let input = &self.input;
        let request = groups::Request {
            visitor,
            path: &self.path,
            query,
            input,
        };
        let may_control = self.frame.may("sale") && tour.has_all_nights;
        for LivePhase { phase, .. } in tour.phases.iter().filter(|_| may_control) {
            let id = &phase.phase_id;
            let is_selected = self.selected.as_ref() == Some(id);
            if phase.state != PhaseState::Ended || is_selected || input.is("room", id) {
                let groups = Groups::read(&request, id, Some(&phase.name)).await?;
                self.groups.extend(groups);
            }
        }
        self.panel.typing_path = request.keep_typed_text(&mut self.frame);
        Ok(())
    }

    /// `input` is empty, or a form that was not saved.
    fn new(visitor: &Visitor, id: String, tour: &LiveTour, phase_id: &str, input: FormState) -> Self {
        let language = visitor.language;
        let (l, u) = (LiveTexts::of(language), TourLiveTexts::of(language));
        let night = tour.nights.iter().find(|it| it.night.event_id == id);
        let zone = night.and_then(|it| it.night.time_zone.as_deref());
        let times = Times::new(language, zone, &tour.at);
        let chosen = find(tour, phase_id);
        let selected = chosen.or_else(|| current(tour));
        let frame = visitor.frame(l.title).with_script("live.js");
        let path = path(&id, chosen);
        // A phase sells every night, so a change needs access to all of them.
        let may_control = frame.may("sale") && tour.has_all_nights;
        let controls = may_control.then(|| phase::controls(&times, tour, selected, path.clone()));
        let controls = controls.unwrap_or_default();
        let switch = (controls.switch.as_ref()).filter(|_| phase::is_running(tour, selected));
        let trouble = Alert::of(&times, &id, tour.health.as_ref(), switch);
        let is_drawing = |it: &&LivePhase| it.queue.as_ref().is_some_and(|it| it.state == "drawing");
        let drawing = tour.phases.iter().find(is_drawing);
        let drawing = drawing.map_or(&id, |it| &it.phase.phase_id);
        let attention = tour.attention.iter();
        let attention = attention.map(|it| Message::of(language, &id, drawing, it));
        let tab = |phase| PhaseTab::of(&times, &id, phase, selected);
        Self {
            frame: frame.refreshed_without_scripts(REFRESH_S),
            o: OrganizerTexts::of(language),
            l,
            t: TimelineTexts::of(language),
            u,
            path,
            has_all_nights: tour.has_all_nights,
            state: words::state(&times, tour, selected),
            at: tour.at.clone(),
            clock: times.as_of(),
            attention: attention.collect(),
            headline: (trouble.headline.clone()).unwrap_or_else(|| words::headline(&times, tour, selected)),
            tabs: tour.phases.iter().map(tab).collect(),
            trouble,
            selected: selected.map(|it| it.phase.phase_id.clone()),
            panel: phase::panel(&times, tour, selected, controls, &input),
            groups: Vec::new(),
            nights: Nights::of(&times, tour, selected),
            sources: SourceLine::all(language, tour),
            has_ballot: tour.phases.iter().any(|it| it.phase.ballot.is_some()),
            input,
            is_rate_outdated: false,
            id,
        }
    }
}

/// The seats of all nights that a phase can sell now.
fn available(phase: &LivePhase) -> u64 {
    phase.phase.available.iter().map(|it| it.seats).sum()
}

/// The reserved seats that count for a phase: those of all nights, from its opening until its end.
fn reserved(tour: &LiveTour, phase: &LivePhase) -> u64 {
    // Times of the API can be compared as texts.
    if phase.phase.opens_at <= tour.at && phase.phase.state != PhaseState::Ended {
        tour.nights.iter().map(|it| it.counts.held).sum()
    } else {
        0
    }
}
