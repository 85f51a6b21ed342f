//! `/organizer/events/{id}`: a published event: what is sold, the state of its sale, and what can still be changed.

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::StatusCode;
use locale::format::fill;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::doors::DoorTexts;
use super::events::{Counts, Sold};
use super::facts::{self, require};
use super::houses::{may, of_event};
use super::live::LiveTexts;
use super::rate::suggest;
use super::sale::{self, EndedReservation, Orders};
use super::series;
use super::snippet::Snippet;
use super::texts::OrganizerTexts;
use super::typed::Typed;
use crate::shop::Shop;
use crate::shop::answers::{Event, Sale, SeatMap};
use crate::shop::api_client::Caller;
use crate::shop::categories::{letter, zones};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{number, ticket_price};
use crate::shop::frame::Frame;
use crate::shop::own_path::encode;
use crate::shop::pages::{Id, Params};
use crate::shop::render::{private_html, redirect};
use crate::shop::visitor::{Failure, Form, Visitor};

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
    pub typed: Typed,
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

/// The numbers of seats, which the buyers' pages do not need.
#[derive(Deserialize)]
struct Numbers {
    counts: Counts,
    sections: Vec<Counts>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Asked {
    /// What was done before: `saved` or `announced`.
    done: String,
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(asked): Params<Asked>,
) -> Result<Response, Failure> {
    let page = EventPage::read(&shop, &visitor, &id).await?;
    let message = match &*asked.done {
        "saved" => page.o.saved,
        "announced" => page.o.saved_announced,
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
    #[derive(Deserialize)]
    struct Changed {
        announced: Vec<String>,
    }
    let caller = visitor.person()?;
    let o = OrganizerTexts::of(visitor.language);
    let path = format!("/api/v1/events/{id}");
    let mut typed = Typed::of(form);
    let before: Event = shop.api.get(caller, &path).await?;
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
        let change = json!({ "name": facts.name, "venue": facts.venue, "about": about });
        match shop.api.patch::<Changed>(caller, &path, &change).await {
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
pub async fn require_own(shop: &Shop, caller: &Caller, id: &str) -> Result<Orders, Failure> {
    let path = format!("/api/v1/events/{}/refunds", encode(id));
    match shop.api.get(caller, &path).await {
        Ok(orders) => Ok(orders),
        Err(refusal) if refusal.is("FORBIDDEN") => Err(Failure::NotFound),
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
        form: &Typed,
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
        let answer: Value = shop
            .api
            .get(caller, &format!("/api/v1/events/{id}"))
            .await?;
        let unreadable = |error| {
            tracing::error!(%error, "a page cannot read an event");
            Failure::Internal
        };
        let numbers = Numbers::deserialize(&answer).map_err(unreadable)?;
        let event: Event = serde_json::from_value(answer).map_err(unreadable)?;
        let language = visitor.language;
        let o = OrganizerTexts::of(language);
        let mut typed = Typed::default();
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
        let buttons = sale::buttons(o, event.sale);
        let buttons = if may_sell { buttons } else { Vec::new() };
        Ok(Self {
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
            state: super::events::state(language, event.sale, &event.opens_at),
            total: Sold::of(language, numbers.counts),
            zones: by_zone(visitor, &event, &numbers.sections),
            type_names: event
                .ticket_types
                .iter()
                .map(|kind| kind.name.clone())
                .collect(),
            has_seats: event.has_seats(),
            hall: event.chart_id.clone(),
            can_close: !buttons.is_empty(),
            can_cancel: may_sell && event.sale != Sale::Cancelled,
            concerned: orders.concerned(language, &event),
            refunds: orders.refunds(language),
            ended_reservations: orders.ended_reservations,
            sends_mail: shop.state.config.shop.sends_mail,
            resold: resold(shop, visitor, &event).await?,
            suggested_rate: queue.map_or(String::new(), |_| {
                let rate = number(language, suggest(numbers.counts.capacity));
                fill(o.rate_suggested, &[&rate])
            }),
            opens_at: match event.sale {
                // It was opened before its time.
                Sale::Open if text::parse_time(&event.opens_at) > Some(shop.now()) => {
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

fn by_zone(visitor: &Visitor, event: &Event, counts: &[Counts]) -> Vec<Zone> {
    let language = visitor.language;
    let zone = |(zone, sections): (usize, Vec<&crate::shop::answers::Section>)| {
        let first = sections.first().expect("a zone has sections");
        let names: Vec<&str> = sections.iter().map(|section| &*section.name).collect();
        let same = event.sections.iter().zip(counts);
        let same = same.filter(|(section, _)| section.zone == zone);
        let sold = same.fold(Counts::default(), |sum, (_, counts)| sum.plus(*counts));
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

async fn resold(shop: &Shop, visitor: &Visitor, event: &Event) -> Result<String, Failure> {
    if !event.has_resale() {
        return Ok(String::new());
    }
    let path = format!("/api/v1/events/{}/seats", event.event_id);
    let map: SeatMap = shop.api.get(visitor.caller(), &path).await?;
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
