//! `/organizer/events/{id}/doors`: how many have come, and the code that makes a steward's phone the scanner of a door.

use api::format::{fill, number};
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use serde::Deserialize;
use serde_json::json;

use super::event::require_own;
use super::texts::OrganizerTexts;
use super::typed::Typed;
use crate::shop::Shop;
use crate::shop::answers::Event;
use crate::shop::event_facts::EventFacts;
use crate::shop::frame::Frame;
use crate::shop::pages::Id;
use crate::shop::render::private_html;
use crate::shop::visitor::{Failure, Form, Visitor};

api::texts! {
    pub struct DoorTexts {
        title { en: "Doors and scanners", de: "Einlass und Scanner" }
        /// `{0}`: people, `{1}`: tickets.
        came { en: "{0} in, {1} still expected", de: "{0} drinnen, {1} noch erwartet" }
        set_up { en: "Make a phone a scanner", de: "Ein Telefon zum Scanner machen" }
        door { en: "Name of the door", de: "Name des Eingangs" }
        first_door { en: "Main door", de: "Haupteingang" }
        no_door { en: "A short name, such as Main door.", de: "Ein kurzer Name, etwa Haupteingang." }
        make { en: "Show a code", de: "Code zeigen" }
        code { en: "Code for a steward's phone", de: "Code für ein Telefon am Einlass" }
        scan {
            en: "Scan this with the camera of the steward's phone. It works for one phone, until the evening is over.",
            de: "Scannen Sie das mit der Kamera des Telefons am Einlass. Es gilt für ein Telefon, bis der Abend vorbei ist.",
        }
        this_phone { en: "Scan tickets with this device", de: "Mit diesem Gerät Karten scannen" }
    }
}

#[derive(Template)]
#[template(path = "shop/organizer/doors.html")]
struct DoorsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    d: &'static DoorTexts,
    id: String,
    facts: EventFacts,
    came: String,
    typed: Typed,
    setup: Option<Setup>,
}

#[derive(Deserialize)]
struct Attendance {
    people_in: u64,
    missing: u64,
}

#[derive(Deserialize)]
struct Setup {
    door: String,
    setup_code: String,
    qr_svg: String,
}

impl DoorsPage {
    async fn read(shop: &Shop, visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        require_own(shop, caller, id).await?;
        let path = format!("/api/v1/events/{id}");
        let event: Event = shop.api.get(caller, &path).await?;
        let came: Attendance = shop.api.get(caller, &format!("{path}/attendance")).await?;
        let [people, missing] = [came.people_in, came.missing].map(|count| number(language, count));
        let d = DoorTexts::of(language);
        let mut typed = Typed::default();
        typed.set("door", d.first_door);
        Ok(Self {
            frame: visitor.frame(shop, d.title),
            o: OrganizerTexts::of(language),
            d,
            id: event.event_id.clone(),
            facts: EventFacts::of(language, &event),
            came: fill(d.came, &[&people, &missing]),
            typed,
            setup: None,
        })
    }
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
) -> Result<Response, Failure> {
    Ok(private_html(&DoorsPage::read(&shop, &visitor, &id).await?))
}

/// The code stands in the answer and in no address, which a browser would remember.
pub async fn set_up(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let mut page = DoorsPage::read(&shop, &visitor, &id).await?;
    page.typed.set("door", form.get("door"));
    let path = format!("/api/v1/events/{id}/gate/setups");
    let request = json!({ "door": form.get("door") });
    match shop.api.post(visitor.person()?, &path, "", &request).await {
        Ok(setup) => page.setup = Some(setup),
        Err(refusal) if refusal.text("field") == Some("door") => {
            page.typed.refuse("door", page.d.no_door);
            return Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response());
        }
        Err(refusal) => return Err(refusal.into()),
    }
    Ok(private_html(&page))
}
