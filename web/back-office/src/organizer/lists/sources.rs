//! `/organizer/events/{id}/sources`: sales by source and by promo code, and the tracking links of the house.

use api_types::client::calls;
use api_types::houses::TrackingLinksChange;
use api_types::lists::ListQuery;
use askama::Template;
use back_office::houses::tracking_links::TRACKING_LINKS_MAX;
use web::shop::own_path::encode;
use web::shop::texts::fill;
use web::shop::visitor::source::PARAMETER;
use web::shop::{
    Failure, Form, Frame, Id, PageResult, Visitor, private_html, private_html_with, redirect,
};

use super::failure;
use super::page::Table;
use crate::organizer::form_state::FormState;
use crate::organizer::houses::{caller_at, may, of_event};
use crate::texts::{ListTexts, OrganizerTexts, SnippetTexts, SourceTexts};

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

impl SourcesPage {
    async fn read(visitor: &Visitor, id: &str, input: FormState) -> Result<Self, Failure> {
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
        for (list, title) in [("sources", s.by_source), ("promo_codes", s.by_promo_code)] {
            let view = caller.send(calls::lists(list).query(&query)).await?;
            reports.push((list, title, Table::new(language, view)));
        }
        let event = caller.send(calls::event_show(id)).await?;
        let (address, path) = (visitor.shop.address_of(id), event.public_path());
        let link = |name: &String| {
            let field = format!("{PARAMETER}={}", encode(name));
            let list = format!("{address}/?organizer={}&{field}", event.organizer);
            Link {
                name: name.clone(),
                targets: [
                    (s.to_event, format!("{address}{path}?{field}")),
                    (s.to_events, list),
                ],
            }
        };
        Ok(Self {
            frame: visitor.frame(s.title).with_script("copy.js"),
            s,
            o: OrganizerTexts::of(language),
            l: ListTexts::of(language),
            c: SnippetTexts::of(language),
            id: id.to_owned(),
            reports,
            csv: may(&house, "orders").then(|| language.compatible().code()),
            links: house.tracking_links.iter().map(link).collect(),
            may_change: may(&house, "sale")
                && !house.limited
                && visitor.shop.state.counts_sources(),
            input,
        })
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let page = SourcesPage::read(visitor, &id, FormState::default()).await?;
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = caller_at(visitor.person()?, &id).await.map_err(failure)?;
    let remove = form.all("remove").next().map(str::to_owned);
    let change = TrackingLinksChange {
        add: remove.is_none().then(|| form.get("add").to_owned()),
        remove,
    };
    let refusal = match caller.send(calls::tracking_links_change(&change)).await {
        Ok(_) => return Ok(redirect(&format!("/organizer/events/{id}/sources#links"))),
        Err(refusal) if refusal.text("field") == Some("add") => refusal,
        Err(refusal) => return Err(refusal.into()),
    };
    let (s, mut input) = (SourceTexts::of(visitor.language), FormState::of(&form));
    match refusal.count("max") {
        Some(_) => input.refuse("add", fill(s.links_max, &[&TRACKING_LINKS_MAX.to_string()])),
        None => input.refuse("add", s.name_invalid),
    }
    let status = input.status();
    Ok(private_html_with(
        status,
        &SourcesPage::read(visitor, &id, input).await?,
    ))
}
