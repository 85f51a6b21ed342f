//! `/organizer/house/people`: who works for a house, and with which task.

use api_types::houses::{HouseView, MemberList, MemberView};
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use locale::format::fill;
use serde::Deserialize;
use serde_json::json;

use super::house_texts::HouseTexts;
use super::houses::{self, chosen};
use super::texts::OrganizerTexts;
use super::typed::Typed;
use crate::shop::Shop;
use crate::shop::api_client::Refusal;
use crate::shop::frame::Frame;
use crate::shop::own_path::encode;
use crate::shop::pages::Params;
use crate::shop::render::{private_html, redirect};
use crate::shop::visitor::{Failure, Form, Visitor};

const PATH: &str = "/organizer/house/people";
const API: &str = "/api/v1/house/members";

#[derive(Template)]
#[template(path = "organizer/members.html")]
struct MembersPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    h: &'static HouseTexts,
    members: Vec<MemberView>,
    roles: [Role; 5],
    has_name: bool,
    typed: Typed,
    done: String,
    /// What could not be done.
    wrong: &'static str,
}

/// A role with its name and what it is for.
struct Role {
    id: &'static str,
    name: &'static str,
    more: &'static str,
}

fn roles(h: &HouseTexts) -> [Role; 5] {
    let role = |id, name, more| Role { id, name, more };
    [
        role("sale", h.sale, h.sale_more),
        role("box_office", h.box_office, h.box_office_more),
        role("gate", h.gate, h.gate_more),
        role("numbers", h.numbers, h.numbers_more),
        role("everything", h.everything, h.everything_more),
    ]
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Done {
    invited: String,
    changed: bool,
    removed: bool,
}

impl MembersPage {
    async fn read(shop: &Shop, visitor: &Visitor) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        let house: HouseView = houses::own(shop, caller).await?;
        let MemberList { members } = shop.api.get(caller, API).await?;
        let h = HouseTexts::of(visitor.language);
        let mut typed = Typed::default();
        typed.set("role", "sale");
        Ok(Self {
            frame: visitor.frame(shop, h.people),
            o: OrganizerTexts::of(visitor.language),
            h,
            members,
            roles: roles(h),
            has_name: house.face.name.is_some(),
            typed,
            done: String::new(),
            wrong: "",
        })
    }

    fn has(&self, email: &str) -> bool {
        let mut members = self.members.iter();
        members.any(|member| member.email.as_deref() == Some(email))
    }

    fn who<'a>(&self, member: &'a MemberView) -> &'a str {
        let name = member.name.as_deref().or(member.email.as_deref());
        name.unwrap_or(self.h.nameless_person)
    }
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Params(done): Params<Done>,
) -> Result<Response, Failure> {
    let page = MembersPage::read(&shop, &visitor).await?;
    let h = page.h;
    let done = match done {
        Done { changed: true, .. } => h.changed.to_owned(),
        Done { removed: true, .. } => h.removed.to_owned(),
        // Only what has happened: anybody can write an address.
        Done { invited, .. } if page.has(&invited) => {
            let text = match shop.state.config.shop.sends_mail {
                true => h.invited,
                false => h.invited_silently,
            };
            fill(text, &[&invited])
        }
        Done { .. } => String::new(),
    };
    Ok(private_html(&MembersPage { done, ..page }))
}

pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let member = format!("{API}/{}", encode(form.get("member")));
    let changed = match form.get("action") {
        "invite" => {
            let language = visitor.language.code();
            let body = json!({
                "email": form.get("email").trim(), "role": form.get("role"), "language": language,
            });
            let invited = shop.api.post::<MemberView>(caller, API, "", &body).await;
            invited.map(|member| {
                let email = member.email.unwrap_or_default();
                format!("invited={}", encode(&email))
            })
        }
        "change" => {
            let revision: u64 = form.get("revision").parse().map_err(|_| Failure::BadForm)?;
            let body = json!({ "role": form.get("role"), "revision": revision });
            let changed = shop.api.patch::<MemberView>(caller, &member, &body).await;
            changed.map(|_| "changed=true".to_owned())
        }
        "remove" => {
            let removed = shop.api.delete(caller, &member).await;
            removed.map(|()| "removed=true".to_owned())
        }
        // Somebody who has left sees their other events.
        "leave" => match shop.api.delete(caller, &member).await {
            Ok(()) => return Ok(chosen(&shop, "")),
            Err(refusal) => Err(refusal),
        },
        _ => return Err(Failure::BadForm),
    };
    match changed {
        Ok(done) => Ok(redirect(&format!("{PATH}?{done}"))),
        Err(refusal) => refused(&shop, &visitor, &form, refusal).await,
    }
}

/// Shows what was typed, and why it was refused.
async fn refused(
    shop: &Shop,
    visitor: &Visitor,
    form: &Form,
    refusal: Refusal,
) -> Result<Response, Failure> {
    let mut page = MembersPage::read(shop, visitor).await?;
    let h = page.h;
    if form.get("action") == "invite" {
        page.typed = Typed::of(form);
    }
    match refusal.error.as_str() {
        "FIELD_INVALID" if refusal.text("field") == Some("email") => {
            page.typed.refuse("email", h.no_email);
        }
        "MEMBER_KNOWN" => page.typed.refuse("email", h.known),
        "MEMBERS_MAX" => page.typed.refuse("email", h.full),
        "TOO_MANY_INVITATIONS" => page.typed.refuse("email", h.invited_too_often),
        "HOUSE_NAMELESS" => page.wrong = h.nameless,
        "LAST_MEMBER" => page.wrong = h.last,
        "MEMBER_CHANGED" | "MEMBER_UNKNOWN" => page.wrong = h.meanwhile,
        _ => return Err(refusal.into()),
    }
    let status = StatusCode::UNPROCESSABLE_ENTITY;
    Ok((status, private_html(&page)).into_response())
}
