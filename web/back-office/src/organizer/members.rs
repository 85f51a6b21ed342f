//! `/organizer/house/people`: the members of a house and their roles.

use api_types::client::calls;
use api_types::houses::{HouseView, InvitationRequest, MemberChange, MemberList, MemberView};
use api_types::problem::Code;
use askama::Template;
use locale::format::fill;
use serde::Deserialize;
use web::shop::own_path::encode;
use web::shop::{Failure, Form, Frame, PageResult, Params, Refusal, Visitor, invalid_form, private_html, redirect};

use super::form_state::FormState;
use super::houses::{self, chosen};
use super::member_events::{self, EventChoice};
use crate::texts::{HouseTexts, OrganizerTexts};

const PATH: &str = "/organizer/house/people";

#[derive(Template)]
#[template(path = "organizer/members.html")]
struct MembersPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    h: &'static HouseTexts,
    members: Vec<MemberView>,
    roles: Vec<Role>,
    choice: EventChoice,
    has_name: bool,
    input: FormState,
    done: String,
    /// Why the action failed.
    error: &'static str,
}

/// A role with its name and what it is for.
struct Role {
    id: &'static str,
    name: &'static str,
    more: &'static str,
}

fn roles(h: &HouseTexts) -> Vec<Role> {
    let role = |id, name, more| Role { id, name, more };
    vec![
        role("sale", h.sale, h.sale_more),
        role("box_office", h.box_office, h.box_office_more),
        role("cashier", h.cashier, h.cashier_more),
        role("gate", h.gate, h.gate_more),
        role("numbers", h.numbers, h.numbers_more),
        role("everything", h.everything, h.everything_more),
    ]
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    invited: String,
    changed: bool,
    removed: bool,
}

impl MembersPage {
    async fn read(visitor: &Visitor) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        let house: HouseView = houses::own(caller).await?;
        let MemberList { members } = caller.send(calls::members_list()).await?;
        let choice = EventChoice::read(visitor, &house).await?;
        let h = HouseTexts::of(visitor.language);
        let mut input = FormState::default();
        input.set("role", "sale");
        Ok(Self {
            frame: visitor.frame(h.people),
            o: OrganizerTexts::of(visitor.language),
            h,
            members,
            roles: roles(h),
            choice,
            has_name: house.face.name.is_some(),
            input,
            done: String::new(),
            error: "",
        })
    }

    fn has(&self, email: &str) -> bool {
        let mut members = self.members.iter();
        members.any(|member| member.email.as_deref() == Some(email))
    }

    fn remove_question(&self, member: &MemberView) -> String {
        fill(self.h.remove_question, &[self.who(member)])
    }

    fn who<'a>(&self, member: &'a MemberView) -> &'a str {
        let name = member.name.as_deref().or(member.email.as_deref());
        name.unwrap_or(self.h.nameless_person)
    }
}

pub async fn show(visitor: &Visitor, Params(query): Params<PageQuery>) -> PageResult {
    let page = MembersPage::read(visitor).await?;
    let h = page.h;
    let done = match query {
        PageQuery { changed: true, .. } => h.changed.to_owned(),
        PageQuery { removed: true, .. } => h.removed.to_owned(),
        // Only for an existing member, because the query can be forged.
        PageQuery { invited, .. } if page.has(&invited) => {
            let text = if visitor.shop.state.config.shop.sends_mail {
                h.invited
            } else {
                h.invited_silently
            };
            fill(text, &[&invited])
        }
        PageQuery { .. } => String::new(),
    };
    Ok(private_html(&MembersPage { done, ..page }))
}

pub async fn act(visitor: &Visitor, form: Form) -> PageResult {
    let caller = visitor.person()?;
    let (member, role) = (form.get("member"), form.get("role").to_owned());
    let changed = match form.get("action") {
        "invite" => {
            let invitation = InvitationRequest {
                email: form.get("email").trim().to_owned(),
                role,
                events: member_events::selected(&form),
                language: visitor.language,
            };
            let invited = caller.send(calls::member_invite(&invitation)).await;
            invited.map(|member| {
                let email = member.email.unwrap_or_default();
                format!("invited={}", encode(&email))
            })
        }
        "change" => {
            let revision: u64 = form.parse("revision")?;
            let change = MemberChange {
                role,
                events: None,
                all_events: false,
                revision: Some(revision),
            };
            let changed = caller.send(calls::member_change(member, &change)).await;
            changed.map(|_| "changed=true".to_owned())
        }
        "remove" => {
            let removed = caller.send(calls::member_remove(member)).await;
            removed.map(|()| "removed=true".to_owned())
        }
        // A member who has left sees their other events.
        "leave" => match caller.send(calls::member_remove(member)).await {
            Ok(()) => return Ok(chosen(&visitor.shop, "")),
            Err(refusal) => Err(refusal),
        },
        _ => return Err(Failure::BadForm),
    };
    match changed {
        Ok(done) => Ok(redirect(&format!("{PATH}?{done}"))),
        Err(refusal) => refused(visitor, &form, refusal).await,
    }
}

/// Shows what was typed, and why it was refused.
async fn refused(visitor: &Visitor, form: &Form, refusal: Refusal) -> PageResult {
    let mut page = MembersPage::read(visitor).await?;
    let h = page.h;
    if form.get("action") == "invite" {
        page.input = FormState::of(form);
        page.choice.selected = member_events::selected(form);
    }
    match refusal.code() {
        Some(Code::FIELD_INVALID) if refusal.text("field") == Some("email") => {
            page.input.refuse("email", h.no_email);
        }
        Some(Code::MEMBER_KNOWN) => page.input.refuse("email", h.known),
        Some(Code::MEMBERS_MAX) => page.input.refuse("email", h.full),
        Some(Code::TOO_MANY_INVITATIONS) => page.input.refuse("email", h.invited_too_often),
        Some(Code::HOUSE_NAMELESS) => page.error = h.nameless,
        Some(Code::LAST_MEMBER) => page.error = h.last,
        Some(Code::MEMBER_CHANGED | Code::MEMBER_UNKNOWN) => page.error = h.meanwhile,
        _ => {
            let why = member_events::fault(h, &refusal, form.get("role"));
            page.input.refuse("scope", why.ok_or(refusal)?);
        }
    }
    Ok(invalid_form(&page))
}
