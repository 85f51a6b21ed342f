//! `/e/{event}/standby`: the standby list of a sold-out event. People join it, see their place, and leave it.

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::StatusCode;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::json;

use super::Id;
use crate::shop::Shop;
use crate::shop::answers::{Event, Sale};
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::format::{Time, event_time};
use crate::shop::frame::Frame;
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::{Language, StandbyTexts, fill};
use crate::shop::visitor::{Failure, Form, Visitor};

#[derive(Template)]
#[template(path = "shop/standby.html")]
struct StandbyPage {
    frame: Frame,
    s: &'static StandbyTexts,
    event: Event,
    list: List,
    /// What the visitor waits for, if they are on the list.
    entry: Option<EntryView>,
    /// What the form shows.
    wish: Wish,
    /// When the list closes; empty if the event has no date.
    closes: String,
    /// Why nobody can join, or what was refused.
    message: &'static str,
}

/// The event's list, as the API describes it.
#[derive(Deserialize)]
pub struct List {
    pub open: bool,
    closes_at: Option<String>,
    max: u8,
    accessible: bool,
    categories: Vec<String>,
}

/// What somebody waits for, as the API describes it.
#[derive(Deserialize)]
pub struct Entry {
    pub event_id: String,
    pub name: String,
    count: u8,
    together: bool,
    accessible: bool,
    categories: Vec<String>,
    pub status: String,
    place_from: Option<u32>,
    place_to: Option<u32>,
    order_id: Option<String>,
    until: Option<String>,
}

#[derive(Deserialize)]
struct Entries {
    entries: Vec<Entry>,
}

struct EntryView {
    tickets: String,
    place: String,
    is_closed: bool,
    offer: Option<OfferView>,
}

struct OfferView {
    /// The order that holds the seats.
    order: String,
    until: Time,
}

struct Wish {
    count: u8,
    together: bool,
    accessible: bool,
    categories: Vec<String>,
}

impl List {
    pub async fn read(shop: &Shop, caller: &Caller, event: &str) -> Result<Self, Refusal> {
        let path = format!("/api/v1/events/{event}/standby");
        shop.api.get(caller, &path).await
    }
}

impl Entry {
    /// Those of a person.
    pub async fn all(shop: &Shop, caller: &Caller) -> Result<Vec<Self>, Refusal> {
        let found: Entries = shop.api.get(caller, "/api/v1/standby").await?;
        Ok(found.entries)
    }

    /// `2 tickets, side by side, Stalls`.
    pub fn tickets(&self, language: Language) -> String {
        let s = StandbyTexts::of(language);
        let tickets = match self.count {
            1 => s.one.to_owned(),
            count => fill(s.several, &[&count.to_string()]),
        };
        let beside = self.together.then(|| s.side_by_side.to_owned());
        let space = self.accessible.then(|| s.wheelchair.to_owned());
        let parts = std::iter::once(tickets).chain(beside).chain(space);
        let parts: Vec<String> = parts.chain(self.categories.iter().cloned()).collect();
        parts.join(", ")
    }

    pub fn place(&self, language: Language) -> String {
        let s = StandbyTexts::of(language);
        match (self.place_from, self.place_to) {
            (Some(1), Some(1)) => s.you_are_next.to_owned(),
            (Some(from), Some(to)) if from == to => fill(s.place, &[&from.to_string()]),
            (Some(from), Some(to)) => fill(s.places, &[&from.to_string(), &to.to_string()]),
            _ => String::new(),
        }
    }

    fn view(&self, shop: &Shop, language: Language) -> EntryView {
        let until = self.until.as_deref().and_then(text::parse_time);
        let until = until.map(|until| Time::of_hold(language, until, shop.now()));
        EntryView {
            tickets: self.tickets(language),
            place: self.place(language),
            is_closed: self.status == "closed",
            offer: until.and_then(|until| {
                let order = self.order_id.clone()?;
                Some(OfferView { order, until })
            }),
        }
    }
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let page = StandbyPage::read(&shop, &visitor, &id).await?;
    Ok(private_html(&page))
}

pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let (page, api) = (
        format!("/e/{id}/standby"),
        format!("/api/v1/events/{id}/standby"),
    );
    if form.get("action") == "leave" {
        shop.api.delete(caller, &api).await?;
        return Ok(redirect(&page));
    }
    let wish = Wish {
        count: form.get("count").parse().unwrap_or(0),
        together: form.get("together") == "1",
        accessible: form.get("accessible") == "1",
        categories: form.all("category").map(str::to_owned).collect(),
    };
    let request = json!({
        "count": wish.count, "together": wish.together, "accessible": wish.accessible, "categories": wish.categories,
    });
    let joined = shop.api.post::<IgnoredAny>(caller, &api, "", &request);
    let Err(refusal) = joined.await else {
        return Ok(redirect(&page));
    };
    let mut page = StandbyPage::read(&shop, &visitor, &id).await?;
    page.message = match &*refusal.error {
        // The page says it already.
        "STANDBY_OFFERED" | "NOT_SOLD_OUT" | "STANDBY_CLOSED" => page.message,
        "STANDBY_MAX" => page.s.full,
        "ALLOWANCE_EXCEEDED" => page.s.too_many,
        "FIELD_INVALID" if refusal.text("field") == Some("accessible") => page.s.no_wheelchair,
        _ => return Err(refusal.into()),
    };
    page.wish = wish;
    Ok((StatusCode::CONFLICT, private_html(&page)).into_response())
}

impl StandbyPage {
    async fn read(shop: &Shop, visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let caller = visitor.caller();
        let event: Event = shop
            .api
            .get(caller, &format!("/api/v1/events/{id}"))
            .await?;
        let list = List::read(shop, caller, id).await?;
        let mut entry = None;
        if visitor.is_signed_in() {
            let mut entries = Entry::all(shop, caller).await?.into_iter();
            entry = entries.find(|entry| entry.event_id == id);
        }
        let (language, zone) = (visitor.language, event.about.time_zone.as_deref());
        let s = StandbyTexts::of(language);
        let wish = entry.as_ref().map(|entry| Wish {
            count: entry.count,
            together: entry.together,
            accessible: entry.accessible,
            categories: entry.categories.clone(),
        });
        let ordinary = || Wish {
            count: 2.min(list.max),
            together: true,
            accessible: false,
            categories: Vec::new(),
        };
        let frame = visitor.frame(shop, s.title);
        Ok(Self {
            frame: frame.of_event(shop, &event),
            s,
            closes: match &list.closes_at {
                Some(at) => fill(s.closes, &[&event_time(language, Some(at), zone)]),
                None => String::new(),
            },
            message: match event.sale {
                _ if list.open || entry.is_some() => "",
                Sale::Open | Sale::Scheduled => s.not_sold_out,
                _ => s.closed,
            },
            wish: wish.unwrap_or_else(ordinary),
            entry: entry.map(|entry| entry.view(shop, language)),
            event,
            list,
        })
    }

    /// Numbers of tickets to choose from.
    fn counts(&self) -> Vec<u8> {
        (1..=self.list.max).collect()
    }

    fn is_count(&self, count: &u8) -> bool {
        self.wish.count == *count
    }

    fn is_wanted(&self, category: &String) -> bool {
        self.wish.categories.contains(category)
    }
}
