//! `/organizer/events/{id}/phases`: the phases and nights of a tour in time order, beside the form for a phase.

use api_types::client::calls;
use api_types::events::{EventView, SaleState};
use api_types::phases::{LostDrawDecision, PhaseChange, PhaseDetails};
use api_types::problem::Code;
use askama::Template;
use axum::response::Response;
use ledger::Timestamp;
use ledger::limits::{PHASES_PER_TOUR_MAX, WAITING_ROOM_BUYERS_MAX};
use locale::format::{fill, number};
use serde::Deserialize;
use web::shop::render::private_file;
use web::shop::{Failure, Form, Frame, Id, PageResult, Params, Refusal, Visitor, invalid_form, private_html, redirect};

use super::lines::{NightLine, PhaseLine, access_name};
use super::{form, path};
use crate::organizer::form_key;
use crate::organizer::form_state::FormState;
use crate::organizer::limits::count;
use crate::organizer::production::event_to_change;
use crate::organizer::rate::suggest;
use crate::texts::{OrganizerTexts, TimelineTexts};

#[derive(Template)]
#[template(path = "organizer/phases/timeline.html")]
struct TimelinePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    t: &'static TimelineTexts,
    event: EventView,
    now: Timestamp,
    message: &'static str,
    phases: Vec<PhaseLine>,
    /// Empty for a member who lacks access to one of them.
    nights: Vec<NightLine>,
    limit: String,
    may_add_night: bool,
    /// Whether a new phase would stop the sale of a night.
    is_on_own_sale: bool,
    suggested_rate: String,
    input: FormState,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// The completed action.
    done: String,
    /// Id of the phase that the form changes, or whose codes are wanted.
    phase: String,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let mut page = TimelinePage::read(visitor, &id).await?;
    page.message = match &*query.done {
        "saved" => page.o.saved,
        "published" => page.o.published,
        "listed" => page.t.listed,
        "in_use" => page.t.in_use,
        _ => "",
    };
    if let Some(details) = page.phase(&query.phase) {
        page.input = form::of(details, page.zone());
    } else {
        page.input.set("key", form_key::of_url(visitor)?);
    }
    Ok(private_html(&page))
}

pub async fn codes(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let page = TimelinePage::read(visitor, &id).await?;
    let number = page.phase(&query.phase).ok_or(Failure::NotFound)?.phase.number;
    let request = calls::phase_codes(&id, &number.to_string()).request();
    Ok(private_file(visitor.person()?.open(request).await?))
}

/// Forms name a phase by its id, because the number of a deleted phase is used again.
pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let (page, caller) = (TimelinePage::read(visitor, &id).await?, visitor.person()?);
    let action = form.get("action");
    if action == "save" && form.get("phase").is_empty() {
        return page.create(visitor, &form).await;
    }
    let Some(details) = page.phase(form.get("phase")).cloned() else {
        return Ok(redirect(&path(&id)));
    };
    let number = details.phase.number.to_string();
    let done = match action {
        "save" => return page.change(visitor, &form, &details).await,
        "admit" => return page.admit(visitor, &form, &number).await,
        "repeat" | "redraw" => return page.decide_draw(visitor, &form, &number).await,
        "pause" | "resume" | "close" | "start_sale" => {
            let change = PhaseChange {
                action: Some(action.to_owned()),
                ..PhaseChange::default()
            };
            caller.send(calls::phase_change(&id, &number, &change)).await.map(drop)
        }
        "delete" => caller.send(calls::phase_delete(&id, &number)).await,
        "remove_file" => {
            caller
                .send(calls::phase_list_delete(&id, &number, form.get("file")))
                .await
        }
        _ => return Err(Failure::BadForm),
    };
    match done {
        Ok(()) => Ok(page.saved()),
        Err(refusal) if refusal.is(Code::EVENT_IN_USE) => Ok(redirect(&format!("{}?done=in_use", path(&id)))),
        // The page was old: it shows the present state now.
        Err(refusal) if refusal.is_any(&[Code::TRANSITION_ILLEGAL, Code::NOT_FOUND]) => Ok(redirect(&path(&id))),
        Err(refusal) => Err(refusal.into()),
    }
}

impl TimelinePage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (language, now) = (visitor.language, visitor.shop.now());
        let (o, t) = (OrganizerTexts::of(language), TimelineTexts::of(language));
        let (event, house) = event_to_change(visitor, id).await?;
        let list = super::read(visitor.person()?, id).await?;
        let zone = event.about.time_zone.as_deref();
        let nights = list.as_ref().map_or(&[][..], |list| &list.nights[..]);
        let rate = suggest(event.counts.capacity * nights.len() as u64);
        let mut input = FormState::default();
        input.set("key", visitor.shop.new_key());
        input.set("access", "everybody");
        input.set("admit_per_minute", rate.to_string());
        let limit = list.as_ref().map_or(event.max_per_buyer, |list| list.max_per_buyer);
        Ok(Self {
            frame: visitor.frame(t.title),
            o,
            t,
            now,
            message: "",
            phases: list
                .as_ref()
                .map_or(Vec::new(), |list| PhaseLine::all(language, zone, list)),
            nights: nights.iter().map(|it| NightLine::of(language, zone, now, it)).collect(),
            limit: fill(t.limit, &[&number(language, limit.into())]),
            may_add_night: !house.limited,
            is_on_own_sale: !event.sells_in_phases() && nights.iter().any(|it| it.sale() == SaleState::Open),
            suggested_rate: fill(o.rate_suggested, &[&number(language, rate)]),
            input,
            event,
        })
    }

    async fn create(mut self, visitor: &Visitor, form: &Form) -> PageResult {
        let mut input = FormState::of(form);
        let request = form::request(visitor.language, &mut input, self.zone());
        if self.is_on_own_sale && !input.is("stop_sale", "1") {
            input.refuse("stop_sale", self.t.stop_sale_missing);
        }
        self.input = input;
        if self.input.faults() > 0 {
            return Ok(invalid_form(&self));
        }
        // A second click finds what the first one has made.
        let call = calls::phase_create(&self.event.event_id, &request).key(form.get("key"));
        match visitor.person()?.send(call).await {
            Ok(phase) if phase.access.has_list() => {
                Ok(redirect(&format!("{}/list?phase={}", self.path(), phase.phase_id)))
            }
            Ok(_) => Ok(self.saved()),
            Err(refusal) => self.refused(visitor, refusal, None),
        }
    }

    async fn change(mut self, visitor: &Visitor, form: &Form, details: &PhaseDetails) -> PageResult {
        let (mut input, before) = (FormState::of(form), form::of(details, self.zone()));
        let mut change = form::change(visitor.language, &mut input, Some(&before), self.zone());
        change.expected_version = form.expected_version();
        self.input = input;
        self.send(visitor, &details.phase.number.to_string(), change, None)
            .await
    }

    /// The form has the number of winners that it was shown with, so a second click admits no more people.
    async fn admit(mut self, visitor: &Visitor, form: &Form, number: &str) -> PageResult {
        let (field, before) = (format!("further-{number}"), form.parse::<u32>("winners_before")?);
        self.input.set(&field, form.get(&field));
        let most = WAITING_ROOM_BUYERS_MAX.saturating_sub(before.into());
        let further = count(self.o, &mut self.input, &field, most);
        if further.is_none() {
            self.input.refuse(&field, self.o.no_number);
        }
        let change = PhaseChange {
            winners: further.map(|further| before + further as u32),
            ..PhaseChange::default()
        };
        self.send(visitor, number, change, Some(&field)).await
    }

    /// Repeats the published draw of a ballot that waits, or orders a new one.
    async fn decide_draw(mut self, visitor: &Visitor, form: &Form, number: &str) -> PageResult {
        let [root, round] = ["root", "round"].map(|name| format!("{name}-{number}"));
        let mut decision = LostDrawDecision {
            decision: form.get("action").to_owned(),
            root: None,
            round: None,
        };
        if decision.decision == "repeat" {
            self.input.set(&root, form.get(&root));
            self.input.set(&round, form.get(&round));
            decision.root = Some(self.input.text(&root).to_owned());
            decision.round = self.input.text(&round).parse().ok();
        }
        let call = calls::phase_lost_draw(&self.event.event_id, number, &decision);
        let refusal = match visitor.person()?.send(call).await {
            Ok(()) => return Ok(self.saved()),
            Err(refusal) => refusal,
        };
        let differs = refusal.is(Code::DRAW_DIFFERS);
        let (field, reason) = match refusal.text("field") {
            Some("root") if differs => (root, self.t.fingerprint_differs),
            Some("root") => (root, self.t.fingerprint_invalid),
            Some("round") if differs => (round, self.t.round_differs),
            Some("round") => (round, self.o.no_number),
            // The page was old: it shows the present state now.
            _ if refusal.is(Code::DRAW_NOT_LOST) => return Ok(redirect(&self.path())),
            _ => return Err(refusal.into()),
        };
        self.input.refuse(&field, reason);
        Ok(invalid_form(&self))
    }

    /// A refusal is shown at `field`, or else at the field that it names.
    async fn send(self, visitor: &Visitor, number: &str, change: PhaseChange, field: Option<&str>) -> PageResult {
        if self.input.faults() > 0 {
            return Ok(invalid_form(&self));
        }
        let call = calls::phase_change(&self.event.event_id, number, &change);
        match visitor.person()?.send(call).await {
            Ok(_) => Ok(self.saved()),
            Err(refusal) => self.refused(visitor, refusal, field),
        }
    }

    fn refused(mut self, visitor: &Visitor, refusal: Refusal, field: Option<&str>) -> PageResult {
        let reused = form_key::explain(visitor, &refusal).map(|(key, why)| (key, why.to_owned()));
        let Some((named, reason)) = reused.or(form::explain(visitor.language, &refusal)) else {
            return Err(refusal.into());
        };
        self.input.refuse(field.unwrap_or(named), reason);
        let key = form_key::of_input(visitor, &self.input);
        self.input.set("key", key);
        Ok(invalid_form(&self))
    }

    fn saved(&self) -> Response {
        redirect(&format!("{}?done=saved", self.path()))
    }

    fn phase(&self, id: &str) -> Option<&PhaseDetails> {
        let mut phases = self.phases.iter().map(|line| &line.details);
        phases.find(|it| it.phase.phase_id == id)
    }

    fn path(&self) -> String {
        path(&self.event.event_id)
    }

    fn zone(&self) -> &str {
        self.event.about.time_zone.as_deref().unwrap_or("UTC")
    }

    fn zone_note(&self) -> String {
        fill(self.t.zone, &[self.zone()])
    }

    /// The phase that the form changes.
    fn edited(&self) -> Option<&PhaseDetails> {
        self.phase(self.input.get("phase"))
    }

    fn is_new(&self) -> bool {
        self.input.get("phase").is_empty()
    }

    /// A refused form stays, with what was typed.
    fn is_full(&self) -> bool {
        self.is_new() && self.phases.len() >= usize::from(PHASES_PER_TOUR_MAX) && !self.input.is("action", "save")
    }

    /// Whether the form has the fields of this access.
    fn offers(&self, access: &str) -> bool {
        self.is_new() || self.input.is("access", access)
    }

    fn access_choices(&self) -> Vec<(&'static str, &'static str)> {
        let choices = form::ACCESS.iter();
        choices
            .map(|(value, access)| (*value, access_name(self.t, *access)))
            .collect()
    }
}
