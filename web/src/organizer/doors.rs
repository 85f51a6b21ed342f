//! `/organizer/events/{id}/doors`: attendance, setup codes, the event's scanners, and the switch for old typed codes.

use api_types::client::calls;
use api_types::gate::{ScannerView, SetupAnswer, SetupRequest};
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use locale::format::{fill, number};
use serde::Deserialize;

use super::event::require_own;
use super::form_state::FormState;
use super::houses::{may, of_event};
use crate::shop::Shop;
use crate::shop::event_facts::EventFacts;
use crate::shop::format::event_time;
use crate::shop::frame::Frame;
use crate::shop::pages::{Id, Params};
use crate::shop::render::{private_html, redirect};
use crate::shop::visitor::{Failure, Form, HOUSE_HEADER, Visitor};
use crate::texts::{DoorTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/doors.html")]
struct DoorsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    d: &'static DoorTexts,
    id: String,
    facts: EventFacts,
    came: String,
    typed: FormState,
    setup: Option<SetupAnswer>,
    /// What was just done; otherwise empty.
    message: &'static str,
    scanners: Vec<ScannerLine>,
    /// Whether old typed codes admit, and the visitor may turn them off.
    can_refuse_old_codes: bool,
}

struct ScannerLine {
    id: String,
    door: String,
    /// When it was set up, and by which member.
    origin: String,
    is_revoked: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct DoorsQuery {
    done: String,
}

impl DoorsPage {
    async fn read(shop: &Shop, visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        require_own(shop, caller, id).await?;
        let event = shop.api.send(caller, calls::event_show(id)).await?;
        let came = shop.api.send(caller, calls::attendance(id)).await?;
        let [people, missing] =
            [came.people_in.into(), came.missing].map(|count| number(language, count));
        let d = DoorTexts::of(language);
        let listed = shop.api.send(caller, calls::gate_scanners_list(id)).await?;
        let can_refuse_old_codes =
            listed.accepts_old_typed_codes && may(&of_event(shop, caller, id).await?, "house");
        let line = |scanner: ScannerView| {
            let at = event_time(
                language,
                Some(&scanner.created_at),
                event.about.time_zone.as_deref(),
            );
            let origin = [fill(d.set_up_at, &[&at])]
                .into_iter()
                .chain(scanner.set_up_by);
            ScannerLine {
                id: scanner.scanner_id,
                door: scanner.door,
                origin: origin.collect::<Vec<_>>().join(", "),
                is_revoked: scanner.status == "revoked",
            }
        };
        let scanners = listed.scanners.into_iter().map(line).collect();
        let mut typed = FormState::default();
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
            message: "",
            scanners,
            can_refuse_old_codes,
        })
    }
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(query): Params<DoorsQuery>,
) -> Result<Response, Failure> {
    let mut page = DoorsPage::read(&shop, &visitor, &id).await?;
    page.message = match query.done.as_str() {
        "revoke" => page.d.was_revoked,
        "old_codes" => page.d.turned_off,
        _ => "",
    };
    Ok(private_html(&page))
}

pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let (caller, action) = (visitor.person()?, form.get("action"));
    match action {
        "revoke" => {
            let call = calls::gate_scanner_revoke(&id, form.get("scanner"));
            shop.api.send(caller, call).await?;
        }
        "old_codes" => {
            // The event's house need not be the one that the visitor has chosen.
            let house = of_event(&shop, caller, &id).await?.house_id;
            let caller = caller.clone().with_header(HOUSE_HEADER, &house);
            shop.api
                .send(&caller, calls::gate_old_codes_refuse())
                .await?;
        }
        _ => return set_up(&shop, &visitor, &form, &id).await,
    }
    Ok(redirect(&format!(
        "/organizer/events/{id}/doors?done={action}"
    )))
}

/// The code stands in the answer and in no address, which a browser would remember.
async fn set_up(
    shop: &Shop,
    visitor: &Visitor,
    form: &Form,
    id: &str,
) -> Result<Response, Failure> {
    let mut page = DoorsPage::read(shop, visitor, id).await?;
    page.typed.set("door", form.get("door"));
    let door = form.get("door").to_owned();
    let call = calls::gate_setup_create(id, &SetupRequest { door });
    match shop.api.send(visitor.person()?, call).await {
        Ok(setup) => page.setup = Some(setup),
        Err(refusal) if refusal.text("field") == Some("door") => {
            page.typed.refuse("door", page.d.no_door);
            return Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response());
        }
        Err(refusal) => return Err(refusal.into()),
    }
    Ok(private_html(&page))
}
