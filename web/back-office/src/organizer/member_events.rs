//! `/organizer/house/people/{id}`: the events to which a member is limited. The invitation form has the same choice.

use api_types::client::calls;
use api_types::events::EventSummary;
use api_types::houses::{HouseView, MemberChange, MemberView};
use askama::Template;
use catalogue::text;
use locale::format::fill;
use web::shop::visitor::HOUSE_HEADER;
use web::shop::{Failure, Form, Frame, Id, PageResult, Refusal, Visitor, invalid_form, private_html, redirect};

use super::events::when;
use super::form_state::FormState;
use super::houses;
use crate::texts::{HouseTexts, OrganizerTexts};

/// Events that the list of members names for each of them.
const NAMED_MAX: usize = 3;

/// The events of the house, and which of them are selected.
pub struct EventChoice {
    h: &'static HouseTexts,
    /// Id and dated name: upcoming events first, then past ones.
    pub options: Vec<(String, String)>,
    /// `None`: all.
    pub selected: Option<Vec<String>>,
}

impl EventChoice {
    pub async fn read(visitor: &Visitor, house: &HouseView) -> Result<Self, Failure> {
        let caller = visitor.person()?.clone().with_header(HOUSE_HEADER, &house.house_id);
        let mut events = caller.send(calls::own_events()).await?.events;
        let now = visitor.shop.now();
        events.sort_by_cached_key(|event| {
            let start = event.starts_at.as_deref().and_then(text::parse_time);
            start.map(|start| (start < now, start.0.abs_diff(now.0)))
        });
        let option = |event: EventSummary| {
            let (start, zone) = (event.starts_at.as_deref(), event.time_zone.as_deref());
            let label = format!("{}, {}", event.name, when(visitor.language, start, zone));
            (event.event_id, label)
        };
        Ok(Self {
            h: HouseTexts::of(visitor.language),
            options: events.into_iter().map(option).collect(),
            selected: None,
        })
    }

    pub fn is_selected(&self, id: &str) -> bool {
        self.selected.iter().flatten().any(|known| known == id)
    }

    /// The events of a member, in one line.
    pub fn summary(&self, member: &MemberView) -> String {
        let Some(ids) = &member.events else {
            return self.h.all_events.to_owned();
        };
        let live = self.options.iter().filter(|(id, _)| ids.contains(id));
        let names = live
            .map(|(_, label)| label.as_str())
            .chain(std::iter::repeat(self.h.absent_event));
        let names: Vec<&str> = names.take(ids.len().min(NAMED_MAX)).collect();
        let named = fill(self.h.only, &[&names.join("; ")]);
        match ids.len() - names.len() {
            0 => named,
            more => [named, fill(self.h.more_events, &[&more.to_string()])].join(" "),
        }
    }

    /// Selects the events of a member. Those that are no longer listed become options, so that saving keeps them.
    fn select_present(&mut self, member: &MemberView) {
        for id in member.events.iter().flatten() {
            if self.options.iter().all(|(known, _)| known != id) {
                self.options.push((id.clone(), self.h.absent_event.to_owned()));
            }
        }
        self.selected.clone_from(&member.events);
    }
}

/// The events that a form selects; `None` for all.
pub fn selected(form: &Form) -> Option<Vec<String>> {
    (form.get("scope") == "some").then(|| form.list("event"))
}

/// Why the API has refused the events for this role; `None` for other refusals.
pub fn fault(h: &HouseTexts, refusal: &Refusal, role: &str) -> Option<&'static str> {
    let is_about_events = refusal.text("field")?.starts_with("events");
    is_about_events.then_some(match role {
        "everything" => h.admin_has_all,
        _ => h.no_events,
    })
}

#[derive(Template)]
#[template(path = "organizer/member_events.html")]
struct MemberEventsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    h: &'static HouseTexts,
    heading: String,
    member: MemberView,
    choice: EventChoice,
    input: FormState,
}

impl MemberEventsPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, h) = (visitor.person()?, HouseTexts::of(visitor.language));
        let members = caller.send(calls::members_list()).await?.members;
        let member = members.into_iter().find(|member| member.member_id == id);
        let member = member.ok_or(Failure::NotFound)?;
        let house = houses::own(caller).await?;
        let mut choice = EventChoice::read(visitor, &house).await?;
        choice.select_present(&member);
        let name = member.name.as_deref().or(member.email.as_deref());
        Ok(Self {
            frame: visitor.frame(h.choose_events),
            o: OrganizerTexts::of(visitor.language),
            h,
            heading: fill(h.events_of, &[name.unwrap_or(h.nameless_person)]),
            member,
            choice,
            input: FormState::default(),
        })
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let page = MemberEventsPage::read(visitor, &id).await?;
    Ok(private_html(&page))
}

pub async fn save(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let mut page = MemberEventsPage::read(visitor, &id).await?;
    let change = MemberChange {
        role: page.member.role.clone(),
        events: selected(&form),
        all_events: form.get("scope") == "all",
        revision: Some(form.parse("revision")?),
    };
    let call = calls::member_change(&id, &change);
    let why = match visitor.person()?.send(call).await {
        Ok(_) => return Ok(redirect("/organizer/house/people?changed=true")),
        Err(refusal) => fault(page.h, &refusal, &change.role).ok_or(refusal)?,
    };
    page.input.refuse("scope", why);
    page.choice.selected = change.events;
    Ok(invalid_form(&page))
}
