//! `/organizer`: the organizer's events with what is sold, and drafts. People without the role learn what is missing.

use api_types::client::calls;
use api_types::drafts::DraftSummary;
use api_types::events::{CountsView, EventSummary, ListQuery, SaleState};
use api_types::problem::Code;
use askama::Template;
use catalogue::{text, version};
use http::{HeaderMap, StatusCode, header};
use ledger::Timestamp;
use locale::format::{LocalTime, fill};
use serde::Deserialize;
use web::shop::format::{Show, Time, number};
use web::shop::pages::account::{end_other, signed_out};
use web::shop::visitor::HOUSE_HEADER;
use web::shop::visitor::session::{self, Area, Session};
use web::shop::{
    Failure, Form, Frame, Language, PageResult, Params, Visitor, private_html, private_html_with,
};

use super::houses::{self, Choice, may};
use super::snippet::Snippet;
use crate::texts::{HouseTexts, OrganizerTexts, TimelineTexts};

#[derive(Template)]
#[template(path = "organizer/events.html")]
struct EventsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    drafts: Vec<Entry>,
    events: Vec<Entry>,
    /// `None` without events.
    snippet: Option<Snippet>,
    /// Address of the next page.
    next: Option<String>,
    can_write: bool,
    /// Drafts need the newest cluster version.
    is_ready: bool,
    h: &'static HouseTexts,
    /// The houses to choose from; none for a member of only one.
    houses: Vec<Choice>,
    /// Results of creating a series of dates.
    messages: Vec<String>,
}

/// A draft or an event.
struct Entry {
    path: String,
    name: String,
    /// Day, time and place.
    when: String,
    /// State of the sale, or when a draft was changed, as markup.
    state: String,
    sold: Option<Sold>,
}

/// Numbers of places in words, and the parts of a bar.
pub struct Sold {
    pub words: Vec<String>,
    pub sold: u64,
    pub held: u64,
    pub capacity: u64,
}

impl Sold {
    pub fn of(language: Language, counts: CountsView) -> Self {
        let o = OrganizerTexts::of(language);
        let words = [
            (o.sold, Some(counts.sold)),
            (o.held, Some(counts.held)),
            (o.free, Some(counts.available)),
            (
                o.not_for_sale,
                Some(counts.blocked).filter(|count| *count > 0),
            ),
        ];
        let words = words.into_iter();
        let words =
            words.filter_map(|(words, count)| Some(fill(words, &[&number(language, count?)])));
        Self {
            words: words.collect(),
            sold: counts.sold,
            held: counts.held,
            capacity: counts.capacity.max(1),
        }
    }
}

#[derive(Template)]
#[template(path = "organizer/no_role.html")]
struct NoRolePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    email: String,
}

impl NoRolePage {
    fn no_role(&self) -> String {
        fill(self.o.no_role, &[&self.email])
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct EventsQuery {
    after: String,
    /// Numbers of events and drafts that were just created.
    published: u64,
    drafts: u64,
}

pub async fn show(
    visitor: &Visitor,
    Params(params): Params<EventsQuery>,
    headers: HeaderMap,
) -> PageResult {
    let shop = &visitor.shop;
    let caller = match visitor.person() {
        Err(Failure::SignIn { .. }) => return no_session(visitor, &headers).await,
        session => session?,
    };
    let house = match houses::own(caller).await {
        Ok(house) => house,
        // The visitor was removed from the chosen house.
        Err(refusal) if refusal.is(Code::HOUSE_UNKNOWN) && visitor.has_house() => {
            return Ok(houses::chosen(shop, ""));
        }
        Err(refusal) if refusal.is(Code::HOUSE_UNKNOWN) => {
            return no_session(visitor, &headers).await;
        }
        Err(refusal) => return Err(refusal.into()),
    };
    let language = visitor.language;
    let o = OrganizerTexts::of(language);
    let houses = houses::choices(visitor, &house);
    let of_house = caller.clone().with_header(HOUSE_HEADER, &house.house_id);
    // A member of one house sees all of their events, as before there were houses.
    let caller = if houses.is_empty() { caller } else { &of_house };
    let query = ListQuery {
        order: Some("start".to_owned()),
        after: Some(params.after.clone()).filter(|after| !after.is_empty()),
        ..ListQuery::default()
    };
    let list = caller.send(calls::own_events().query(&query));
    let list = list.await?;
    let is_ready = shop.state.backend.version() >= version::DRAFTS;
    let can_write = is_ready && may(&house, "sale") && !house.limited;
    let drafts = match can_write && params.after.is_empty() {
        true => caller.send(calls::drafts_list()).await?.drafts,
        false => Vec::new(),
    };
    let created = [
        (o.dates_published, params.published),
        (o.dates_drafted, params.drafts),
    ];
    let created = created.into_iter().filter(|(_, count)| *count > 0);
    Ok(private_html(&EventsPage {
        messages: created
            .map(|(words, count)| fill(words, &[&number(language, count)]))
            .collect(),
        frame: visitor.frame(o.events).with_script("copy.js"),
        o,
        snippet: list
            .events
            .first()
            .filter(|_| may(&house, "sale"))
            .map(|event| Snippet::of_events(shop, language, &event.organizer, &event.event_id)),
        drafts: drafts
            .iter()
            .map(|draft| of_draft(language, draft))
            .collect(),
        events: list
            .events
            .iter()
            .map(|event| of_event(language, event))
            .collect(),
        next: list.next.map(|next| format!("/organizer?after={next}")),
        can_write,
        is_ready,
        h: HouseTexts::of(language),
        houses,
    }))
}

/// Chooses a house, or signs out, in the shop as well.
pub async fn act(visitor: &Visitor, form: Form, headers: HeaderMap) -> PageResult {
    match form.get("action") {
        "house" => return houses::choose(visitor, &form).await,
        "sign_out" => {}
        _ => return Err(Failure::BadForm),
    }
    visitor.person()?.send(calls::sign_out()).await?;
    end_other(visitor, &headers, Area::Shop).await?;
    Ok(signed_out(&visitor.shop))
}

/// For visitors without an organizer's session: those who could have one sign in, and others learn what is missing.
async fn no_session(visitor: &Visitor, headers: &HeaderMap) -> PageResult {
    let (cookies, now) = (visitor.shop.cookies(), visitor.shop.now());
    let buyer = session::read(cookies, visitor.caller(), headers, now, Area::Shop);
    let (token, renewed) = match buyer.await {
        (Session::SignedIn { token }, renewed) => (token, renewed),
        (Session::SignedOut, _) => return Err(Failure::SignIn { back: None }),
        (Session::Unavailable(refusal), _) => return Err(refusal.into()),
    };
    let buyer = visitor.caller().with_token(&token);
    let person = buyer.send(calls::me_show()).await?;
    if person.is_organizer() {
        return Err(Failure::SignIn { back: None });
    }
    let o = OrganizerTexts::of(visitor.language);
    let page = NoRolePage {
        frame: visitor.frame(o.only_organizers),
        o,
        email: person.email,
    };
    let mut response = private_html_with(StatusCode::FORBIDDEN, &page);
    for cookie in renewed {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    Ok(response)
}

pub fn when(language: Language, starts_at: Option<&str>, zone: Option<&str>) -> String {
    let at = starts_at.and_then(text::parse_time);
    let at = at.map(|at| LocalTime::new(at, zone.unwrap_or_default()));
    at.map_or_else(
        || OrganizerTexts::of(language).without_date.to_owned(),
        |at| at.date_and_clock(language),
    )
}

fn of_draft(language: Language, draft: &DraftSummary) -> Entry {
    let o = OrganizerTexts::of(language);
    let changed_at = text::parse_time(&draft.changed_at).unwrap_or(Timestamp(0));
    let changed_at = Time::new(language, changed_at, Show::Short).to_string();
    let when = when(
        language,
        draft.starts_at.as_deref(),
        draft.time_zone.as_deref(),
    );
    let venue = draft.venue.as_deref().unwrap_or_default();
    Entry {
        path: format!("/organizer/drafts/{}", draft.draft_id),
        name: draft
            .name
            .clone()
            .unwrap_or_else(|| o.without_name.to_owned()),
        when: [&*when, venue].join(". ").trim_end_matches(". ").to_owned(),
        state: fill(o.changed, &[&changed_at]),
        sold: None,
    }
}

fn of_event(language: Language, event: &EventSummary) -> Entry {
    let when = when(
        language,
        event.starts_at.as_deref(),
        event.time_zone.as_deref(),
    );
    Entry {
        path: format!("/organizer/events/{}/live", event.event_id),
        name: event.name.clone(),
        when: format!("{when}. {}", event.venue),
        state: state(
            language,
            event.sale(),
            &event.opens_at,
            event.sells_in_phases,
        ),
        sold: Some(Sold::of(language, event.counts)),
    }
}

/// The state of a sale, as markup.
pub fn state(language: Language, sale: SaleState, opens_at: &str, sells_in_phases: bool) -> String {
    let o = OrganizerTexts::of(language);
    match sale {
        SaleState::Scheduled | SaleState::Open if sells_in_phases => {
            TimelineTexts::of(language).in_phases.to_owned()
        }
        SaleState::Scheduled => {
            let opens_at = text::parse_time(opens_at).unwrap_or(Timestamp(0));
            let time = Time::new(language, opens_at, Show::Short).to_string();
            fill(o.scheduled, &[&time])
        }
        SaleState::Open => o.open.to_owned(),
        SaleState::Paused => o.paused.to_owned(),
        SaleState::Closed => o.closed.to_owned(),
        SaleState::Cancelled => o.cancelled.to_owned(),
        SaleState::SoldOut => o.sold_out.to_owned(),
    }
}
