//! `/organizer/events/{id}`: overview of a published event, with its figures, the state of its sale, and forms for changes.

use api_types::client::calls;
use api_types::events::{
    About, ArchiveObstacle, ArchiveState, ChangeRequest, CountsView, EventView, RefundsAnswer,
    SaleState, SeatMap, SectionView,
};
use api_types::office::EndedReservation;
use api_types::problem::Code;
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::{text, version};
use http::StatusCode;
use locale::format::fill;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::events::Sold;
use super::facts::{self, require};
use super::form_state::FormState;
use super::houses::{may, of_event};
use super::rate::suggest;
use super::snippet::Snippet;
use super::{archive, sale, series};
use crate::shop::Shop;
use crate::shop::api_client::Caller;
use crate::shop::categories::{letter, zones};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{number, ticket_price};
use crate::shop::frame::Frame;
use crate::shop::pages::{Id, Params};
use crate::shop::render::{private_html, redirect};
use crate::shop::visitor::{Failure, Form, Visitor};
use crate::texts::{ArchiveTexts, DoorTexts, LiveTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/event.html")]
pub struct EventPage {
    frame: Frame,
    pub o: &'static OrganizerTexts,
    l: &'static LiveTexts,
    id: String,
    facts: EventFacts,
    /// Whether the visitor may change the event and its sale.
    may_sell: bool,
    /// Whether the visitor may see who has bought tickets.
    may_see_people: bool,
    /// Whether the visitor may sell at the counter, and block seats.
    may_serve: bool,
    may_set_up_doors: bool,
    d: &'static DoorTexts,
    /// Whether nothing can be changed any more.
    has_begun: bool,
    state: String,
    total: Sold,
    zones: Vec<Zone>,
    type_names: Vec<String>,
    /// Whether some places have numbers.
    has_seats: bool,
    hall: Option<String>,
    /// Name and text of the buttons for the sale.
    buttons: Vec<(&'static str, &'static str)>,
    can_close: bool,
    can_cancel: bool,
    a: &'static ArchiveTexts,
    can_archive: bool,
    can_restore: bool,
    /// Why archiving was just refused.
    pub archive_obstacle: Option<ArchiveObstacle>,
    /// That the event is being archived or restored; empty otherwise.
    in_transit: &'static str,
    /// People and money that a cancellation concerns.
    concerned: Vec<String>,
    refunds: Vec<String>,
    ended_reservations: Vec<EndedReservation>,
    sends_mail: bool,
    /// How many tickets their holders sell on, in words; empty without any.
    resold: String,
    /// What suits the waiting room; empty without one.
    suggested_rate: String,
    /// When the sale opens, as the API writes it.
    pub opens_at: String,
    pub typed: FormState,
    snippet: Snippet,
    /// Fields of the dates for copies.
    dates: Vec<String>,
    /// Idempotency key of copies.
    key: String,
    /// The form that was refused.
    open: &'static str,
    message: &'static str,
}

/// The places of one price.
struct Zone {
    letter: &'static str,
    name: String,
    prices: Vec<String>,
    sold: Sold,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// What was done before: `saved`, `announced` or `restored`.
    done: String,
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(query): Params<PageQuery>,
) -> Result<Response, Failure> {
    let page = EventPage::read(&shop, &visitor, &id).await?;
    let message = match &*query.done {
        "saved" => page.o.saved,
        "announced" => page.o.saved_announced,
        "restored" => page.a.restored,
        _ => "",
    };
    Ok(private_html(&EventPage { message, ..page }))
}

pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    match form.get("action") {
        "open" | "pause" | "resume" | "close" | "cancel" => {
            sale::act(&shop, &visitor, &form, &id).await
        }
        action @ ("archive" | "restore") => archive::act(&shop, &visitor, action, &id).await,
        "rate" => sale::change_rate(&shop, &visitor, &form, &id).await,
        "copy" | "more_dates" | "publish_copies" => series::copy(&shop, &visitor, &form, &id).await,
        "change" => change(&shop, &visitor, &form, &id).await,
        _ => Err(Failure::BadForm),
    }
}

/// Changes what people read about the event.
async fn change(
    shop: &Shop,
    visitor: &Visitor,
    form: &Form,
    id: &str,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let o = OrganizerTexts::of(visitor.language);
    let mut typed = FormState::of(form);
    let before = shop.api.send(caller, calls::event_show(id)).await?;
    let known = json!(before.about);
    let facts = facts::read_changes(o, &mut typed, &known, shop.now());
    require(o, &mut typed, &["name", "venue"]);
    let mut about = Map::new();
    for (field, value) in facts.about {
        let is_known = !known[field].is_null();
        let value = match value {
            None if is_known && field.ends_with("_at") => {
                typed.refuse(field.trim_end_matches("_at"), o.not_removed);
                continue;
            }
            None if is_known => json!(""),
            None => continue,
            Some(value) => value,
        };
        if known[field] != value {
            about.insert(field.to_owned(), value);
        }
    }
    if typed.faults() == 0 {
        let about = About::deserialize(Value::Object(about)).map_err(|error| {
            tracing::error!(%error, "the form of an event does not fit the API");
            Failure::Internal
        })?;
        let change = ChangeRequest {
            name: Some(typed.text("name").to_owned()),
            venue: Some(typed.text("venue").to_owned()),
            about: Some(about),
            ..ChangeRequest::default()
        };
        match shop
            .api
            .send(caller, calls::event_change(id, &change))
            .await
        {
            Err(refusal) if refusal.text("field") == Some("about.changing_codes") => {
                typed.refuse("changing_codes", o.codes_printed);
            }
            Err(refusal) if refusal.text("field").is_some_and(is_of_one_door) => {
                typed.refuse("doors", o.door_closes_early);
            }
            changed => {
                let done = match changed?.announced.is_empty() {
                    true => "saved",
                    false => "announced",
                };
                return Ok(redirect(&format!("/organizer/events/{id}?done={done}")));
            }
        }
    }
    let fields: Vec<&str> = typed.fields().collect();
    EventPage::refuse(shop, visitor, id, &fields, &typed).await
}

fn is_of_one_door(field: &str) -> bool {
    field.starts_with("about.doors[")
}

/// # Errors
/// The event belongs to another organizer.
pub async fn require_own(shop: &Shop, caller: &Caller, id: &str) -> Result<RefundsAnswer, Failure> {
    match shop.api.send(caller, calls::event_refunds(id)).await {
        Ok(orders) => Ok(orders),
        Err(refusal) if refusal.is(Code::FORBIDDEN) => Err(Failure::NotFound),
        Err(refusal) => Err(refusal.into()),
    }
}

impl EventPage {
    /// Shows a form again of which something was refused. Its fields are `fields`; the other forms show the event as it is.
    pub async fn refuse(
        shop: &Shop,
        visitor: &Visitor,
        id: &str,
        fields: &[&str],
        form: &FormState,
    ) -> Result<Response, Failure> {
        let mut page = Self::read(shop, visitor, id).await?;
        page.open = match form.get("action") {
            "rate" => "rate",
            "change" => "change",
            _ => "copy",
        };
        // What was created with it is found again.
        if !form.get("key").is_empty() {
            page.key = form.get("key").to_owned();
        }
        for field in fields {
            page.typed.take(field, form);
        }
        page.dates = series::fields(&page.typed);
        let status = match page.typed.faults() {
            0 => StatusCode::OK,
            _ => StatusCode::UNPROCESSABLE_ENTITY,
        };
        Ok((status, private_html(&page)).into_response())
    }

    pub async fn read(shop: &Shop, visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        let orders = require_own(shop, caller, id).await?;
        let house = of_event(shop, caller, id).await?;
        let may_sell = may(&house, "sale");
        let event = shop.api.send(caller, calls::event_show(id)).await?;
        let language = visitor.language;
        let o = OrganizerTexts::of(language);
        let mut typed = FormState::default();
        let about = json!(event.about);
        let none = Map::new();
        let about = about.as_object().unwrap_or(&none);
        facts::show(&mut typed, &event.name, &event.venue, about);
        let starts_at = event.about.starts_at.as_deref().and_then(text::parse_time);
        let has_begun = starts_at.is_some_and(|at| at <= shop.now());
        let queue = event.queue.as_ref();
        if let Some(queue) = queue {
            typed.set("rate", queue.admit_per_minute.to_string());
        }
        // A series is sold together, and an earlier year's event is not.
        typed.set("copy_opens", if has_begun { "" } else { "same" });
        let buttons = sale::buttons(o, event.sale());
        let buttons = if may_sell { buttons } else { Vec::new() };
        let archive = shop.api.send(caller, calls::event_archive_show(id));
        let (status, a) = (archive.await?.status, ArchiveTexts::of(language));
        let is_finished = match event.sale() {
            SaleState::Cancelled => true,
            SaleState::Closed => has_begun || starts_at.is_none(),
            _ => false,
        };
        let has_archive = shop.state.backend.version() >= version::ARCHIVE;
        Ok(Self {
            a,
            can_archive: may_sell && has_archive && is_finished && status == ArchiveState::Live,
            can_restore: may_sell && status == ArchiveState::Archived,
            archive_obstacle: None,
            in_transit: match status {
                ArchiveState::Archiving => a.archiving,
                ArchiveState::Restoring => a.restoring,
                ArchiveState::Live | ArchiveState::Archived => "",
            },
            frame: visitor.frame(shop, &event.name).with_script("copy.js"),
            snippet: Snippet::of_event(shop, language, &event.event_id),
            o,
            l: LiveTexts::of(language),
            id: event.event_id.clone(),
            facts: EventFacts::of(language, &event),
            may_sell,
            may_see_people: may(&house, "people"),
            may_serve: may(&house, "orders"),
            may_set_up_doors: may(&house, "doors"),
            d: DoorTexts::of(language),
            has_begun,
            state: super::events::state(language, event.sale(), &event.opens_at),
            total: Sold::of(language, event.counts),
            zones: by_zone(visitor, &event),
            type_names: event
                .ticket_types
                .iter()
                .map(|kind| kind.name.clone())
                .collect(),
            has_seats: event.has_seats(),
            hall: event.chart_id.clone(),
            can_close: !buttons.is_empty(),
            can_cancel: may_sell && event.sale() != SaleState::Cancelled,
            concerned: sale::concerned(language, &orders, &event),
            refunds: sale::refunds(language, &orders, &event.currency),
            ended_reservations: orders.ended_reservations,
            sends_mail: shop.state.config.shop.sends_mail,
            resold: resold(shop, visitor, &event).await?,
            suggested_rate: queue.map_or(String::new(), |_| {
                let rate = number(language, suggest(event.counts.capacity));
                fill(o.rate_suggested, &[&rate])
            }),
            opens_at: match event.sale() {
                // It was opened before its time.
                SaleState::Open if text::parse_time(&event.opens_at) > Some(shop.now()) => {
                    text::time(shop.now())
                }
                _ => event.opens_at.clone(),
            },
            buttons,
            dates: series::fields(&typed),
            typed,
            key: shop.new_key(),
            open: "",
            message: "",
        })
    }
}

impl EventPage {
    fn date_label(&self, number: &usize) -> String {
        fill(self.o.date, &[&number.to_string()])
    }
}

fn by_zone(visitor: &Visitor, event: &EventView) -> Vec<Zone> {
    let language = visitor.language;
    let zone = |(zone, sections): (usize, Vec<&SectionView>)| {
        let first = sections.first().expect("a zone has sections");
        let names: Vec<&str> = sections.iter().map(|section| &*section.name).collect();
        let mut sold = CountsView::default();
        sections.iter().for_each(|section| sold.add(section.counts));
        let prices = std::iter::once(&first.price).chain(&first.type_prices);
        Zone {
            letter: letter(zone),
            name: first
                .category_name
                .clone()
                .unwrap_or_else(|| names.join(", ")),
            prices: prices
                .map(|price| ticket_price(language, *price, &event.currency))
                .collect(),
            sold: Sold::of(language, sold),
        }
    };
    zones(event).into_iter().map(zone).collect()
}

async fn resold(shop: &Shop, visitor: &Visitor, event: &EventView) -> Result<String, Failure> {
    if !event.has_resale() {
        return Ok(String::new());
    }
    let call = calls::seats(&event.event_id).answered_with::<SeatMap>();
    let map = shop.api.send(visitor.caller(), call).await?;
    let sections = map.sections.iter();
    let count: usize = sections
        .map(|part| part.resold.len() + part.resold_places)
        .sum();
    Ok(match count {
        0 => String::new(),
        count => fill(
            OrganizerTexts::of(visitor.language).resold,
            &[&count.to_string()],
        ),
    })
}
