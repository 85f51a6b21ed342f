//! `/organizer/events/{id}/doors`: arrivals, scanners and door rules.
//!
//! Arrivals and scanners need the right `doors`. Rules are part of the event, so changing them needs `sale`.

mod arrivals;
pub mod overview;
mod rules;
mod scanners;

use api_types::client::calls;
use api_types::events::{About, ChangeRequest};
use api_types::gate::{SetupAnswer, SetupRequest};
use askama::Template;
use serde::Deserialize;
use web::shop::{Failure, Form, Frame, Id, PageResult, Params, Refusal, Visitor, invalid_form, private_html, redirect};

use self::arrivals::Arrivals;
use self::rules::Rules;
use self::scanners::ScannerLine;
use super::all_dates::is_changeable;
use super::event::require_own;
use super::form_state::FormState;
use super::houses::{may, of_event};
use crate::texts::{DoorTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/doors.html")]
struct DoorsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    d: &'static DoorTexts,
    id: String,
    /// `None` for a role that may only change the rules.
    arrivals: Option<Arrivals>,
    scanners: Vec<ScannerLine>,
    rules: Rules,
    /// Of the event.
    version: u64,
    can_change_rules: bool,
    input: FormState,
    setup: Option<SetupAnswer>,
    /// Confirmation of the last action; otherwise empty.
    message: &'static str,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct DoorsQuery {
    done: String,
    /// The door whose rule the form shows.
    edit: String,
}

impl DoorsPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        require_own(caller, id).await?;
        let house = of_event(caller, id).await?;
        let event = caller.send(calls::event_show(id)).await?;
        let (d, zone) = (DoorTexts::of(language), event.about.time_zone.as_deref());
        let frame = visitor.frame(d.title);
        let mut page = Self {
            can_change_rules: may(&house, "sale") && !frame.is_archived && is_changeable(&visitor.shop, &event),
            frame,
            o: OrganizerTexts::of(language),
            d,
            id: event.event_id.clone(),
            arrivals: None,
            scanners: Vec::new(),
            rules: Rules::new(language, &event),
            version: event.version,
            input: FormState::default(),
            setup: None,
            message: "",
        };
        if may(&house, "sale") && !may(&house, "doors") {
            return Ok(page);
        }
        let attendance = caller.send(calls::attendance(id)).await?;
        let listed = caller.send(calls::gate_scanners_list(id)).await?;
        page.scanners = scanners::lines(language, zone, visitor.shop.now(), listed.scanners);
        page.arrivals = Some(Arrivals::new(language, zone, &attendance));
        let first = page.rules.doors.first();
        page.input.set("door", first.map_or(d.first_door, |door| &door.name));
        page.frame = page.frame.with_script("live.js");
        Ok(page)
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<DoorsQuery>) -> PageResult {
    let mut page = DoorsPage::read(visitor, &id).await?;
    page.message = match query.done.as_str() {
        "revoke" => page.d.was_revoked,
        "rules" => page.d.saved,
        _ => "",
    };
    page.rules.edit(&query.edit, &mut page.input);
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let (caller, action) = (visitor.person()?, form.get("action"));
    match action {
        "revoke" => {
            let call = calls::gate_scanner_revoke(&id, form.get("scanner"));
            caller.send(call).await?;
        }
        "allow_re_entry" | "stop_re_entry" | "save_rule" | "delete_rule" => {
            return change_rules(visitor, &form, &id).await;
        }
        _ => return set_up(visitor, &form, &id).await,
    }
    Ok(redirect(&format!("/organizer/events/{id}/doors?done={action}")))
}

async fn change_rules(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let mut page = DoorsPage::read(visitor, id).await?;
    let mut about = About::default();
    match form.get("action") {
        "save_rule" => about.doors = Some(page.rules.with_form(form, &mut page.input)),
        "delete_rule" => about.doors = Some(page.rules.without(form.get("edited"))),
        action => about.re_entry = Some(action == "allow_re_entry"),
    }

    let change = ChangeRequest {
        // The request has the rules of all doors.
        expected_version: form.expected_version().or(Some(page.version)),
        about: Some(about),
        ..ChangeRequest::default()
    };
    let change = visitor.person()?.send(calls::event_change(id, &change));
    let explain = |refusal: &Refusal| rules::fault(page.d, refusal);
    Ok(match page.input.submit(change, explain).await? {
        Some(_) => redirect(&format!("/organizer/events/{id}/doors?done=rules")),
        None => invalid_form(&page),
    })
}

/// The code is in the response and in no URL, which a browser would remember.
async fn set_up(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let mut page = DoorsPage::read(visitor, id).await?;
    page.input.set("door", form.get("door"));
    let door = form.get("door").to_owned();
    let call = calls::gate_setup_create(id, &SetupRequest { door });
    match visitor.person()?.send(call).await {
        Ok(setup) => page.setup = Some(setup),
        Err(refusal) if refusal.text("field") == Some("door") => {
            page.input.refuse("door", page.d.no_door);
            return Ok(invalid_form(&page));
        }
        Err(refusal) => return Err(refusal.into()),
    }
    Ok(private_html(&page))
}
