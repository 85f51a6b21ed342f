//! `/organizer/events/{id}/sources`: sales by source and by promo code, and the tracking links of the house.
//! `/tour/sources` adds up the sources of all nights instead.

use api_types::client::calls;
use api_types::houses::TrackingLinksChange;
use api_types::lists::{Column, ListQuery, ListView};
use api_types::tour_live::LiveTour;
use askama::Template;
use back_office::houses::tracking_links::TRACKING_LINKS_MAX;
use serde_json::json;
use web::shop::own_path::encode;
use web::shop::texts::fill;
use web::shop::visitor::source::PARAMETER;
use web::shop::{Failure, Form, Frame, Id, Language, PageResult, Visitor, private_html, private_html_with, redirect};

use super::failure;
use super::page::Table;
use crate::organizer::form_state::FormState;
use crate::organizer::houses::{caller_at, may, of_event};
use crate::organizer::live::tour;
use crate::texts::{ListTexts, LiveTexts, OrganizerTexts, SnippetTexts, SourceTexts, TourLiveTexts};

/// More than an event can have.
const LINES: usize = 10_000;

#[derive(Template)]
#[template(path = "organizer/sources.html")]
struct SourcesPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    s: &'static SourceTexts,
    l: &'static ListTexts,
    c: &'static SnippetTexts,
    id: String,
    path: String,
    /// Empty on the page of a single event.
    tour_note: &'static str,
    /// Name of the list, title and lines.
    reports: Vec<(&'static str, &'static str, Table)>,
    /// The format of CSV files; `None` if the visitor may not download any.
    csv: Option<&'static str>,
    links: Vec<Link>,
    may_change: bool,
    input: FormState,
}

struct Link {
    name: String,
    /// Label and URL, for the event and for the list of events.
    targets: [(&'static str, String); 2],
}

/// The events whose sales the page counts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    Event,
    Tour,
}

impl Scope {
    fn path(self, id: &str) -> String {
        match self {
            Self::Event => format!("/organizer/events/{id}/sources"),
            Self::Tour => format!("/organizer/events/{id}/tour/sources"),
        }
    }
}

fn tour_table(language: Language, tour: &LiveTour) -> Table {
    let (l, u) = (LiveTexts::of(language), TourLiveTexts::of(language));
    let named = tour.sources.iter();
    let named = named.map(|it| vec![json!(it.name), json!(it.visits), json!(it.tickets)]);
    let without = vec![json!(u.no_source), json!(""), json!(tour.without_source)];
    let lines: Vec<_> = named.chain([without]).collect();
    let list = ListView {
        columns: vec![
            Column::text("source", u.source, 0),
            Column::new("visits", u.visits, "number", 0),
            Column::new("tickets", l.tickets, "number", 0),
        ],
        count: lines.len() as u64,
        lines,
        sums: Vec::new(),
    };
    Table::new(language, list)
}

impl SourcesPage {
    async fn read(visitor: &Visitor, id: &str, scope: Scope, input: FormState) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let s = SourceTexts::of(language);
        let house = of_event(caller, id).await.map_err(failure)?;
        let query = ListQuery {
            events: id.to_owned(),
            language: Some(language.code().to_owned()),
            limit: Some(LINES),
            ..ListQuery::default()
        };
        let mut reports = Vec::new();
        let mut tour_note = "";
        if scope == Scope::Tour {
            let table = tour_table(language, &tour::read(visitor, id).await?);
            reports.push(("sources", s.by_source, table));
            tour_note = TourLiveTexts::of(language).sources_by_night;
        } else {
            for (list, title) in [("sources", s.by_source), ("promo_codes", s.by_promo_code)] {
                let view = caller.send(calls::lists(list).query(&query)).await?;
                reports.push((list, title, Table::new(language, view)));
            }
        }
        let event = caller.send(calls::event_show(id)).await?;
        let (address, path) = (visitor.shop.address_of(id), event.public_path());
        let link = |name: &String| {
            let field = format!("{PARAMETER}={}", encode(name));
            let list = format!("{address}/?organizer={}&{field}", event.organizer);
            Link {
                name: name.clone(),
                targets: [(s.to_event, format!("{address}{path}?{field}")), (s.to_events, list)],
            }
        };
        Ok(Self {
            frame: visitor.frame(s.title).with_script("copy.js"),
            s,
            o: OrganizerTexts::of(language),
            l: ListTexts::of(language),
            c: SnippetTexts::of(language),
            id: id.to_owned(),
            path: scope.path(id),
            tour_note,
            reports,
            csv: (scope == Scope::Event && may(&house, "orders")).then(|| language.compatible().code()),
            links: house.tracking_links.iter().map(link).collect(),
            may_change: may(&house, "sale") && !house.limited,
            input,
        })
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let page = SourcesPage::read(visitor, &id, Scope::Event, FormState::default()).await?;
    Ok(private_html(&page))
}

pub async fn show_tour(visitor: &Visitor, Id(id): Id) -> PageResult {
    let page = SourcesPage::read(visitor, &id, Scope::Tour, FormState::default()).await?;
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    change_links(visitor, &form, &id, Scope::Event).await
}

pub async fn act_in_tour(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    change_links(visitor, &form, &id, Scope::Tour).await
}

async fn change_links(visitor: &Visitor, form: &Form, id: &str, scope: Scope) -> PageResult {
    let caller = caller_at(visitor.person()?, id).await.map_err(failure)?;
    let remove = form.all("remove").next().map(str::to_owned);
    let change = TrackingLinksChange {
        add: remove.is_none().then(|| form.get("add").to_owned()),
        remove,
    };
    let refusal = match caller.send(calls::tracking_links_change(&change)).await {
        Ok(_) => return Ok(redirect(&format!("{}#links", scope.path(id)))),
        Err(refusal) if refusal.text("field") == Some("add") => refusal,
        Err(refusal) => return Err(refusal.into()),
    };
    let (s, mut input) = (SourceTexts::of(visitor.language), FormState::of(form));
    match refusal.count("max") {
        Some(_) => input.refuse("add", fill(s.links_max, &[&TRACKING_LINKS_MAX.to_string()])),
        None => input.refuse("add", s.name_invalid),
    }
    let status = input.status();
    Ok(private_html_with(
        status,
        &SourcesPage::read(visitor, id, scope, input).await?,
    ))
}
