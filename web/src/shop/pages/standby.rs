//! `/e/{event}/standby`: the waiting list for sold-out tickets. People join it, see their place, and leave it.

use api_types::client::calls;
use api_types::events::{EventView, SaleState};
use api_types::problem::Code;
use api_types::standby::{StandbyEntryView, StandbyRequest, StandbyState, StandbyView};
use askama::Template;
use catalogue::text;
use http::StatusCode;

use crate::shop::event_facts::dates;
use crate::shop::format::{Time, deadline};
use crate::shop::texts::fill;
use crate::shop::{
    Caller, Failure, Form, Frame, Id, Language, PageResult, Refusal, Shop, Visitor, private_html, private_html_with,
    redirect,
};
use crate::texts::StandbyTexts;

#[derive(Template)]
#[template(path = "shop/standby.html")]
struct StandbyPage {
    frame: Frame,
    s: &'static StandbyTexts,
    event: EventView,
    /// Start of the event; empty if it has no date.
    when: String,
    list: StandbyView,
    /// The visitor's request, if they are on the list.
    entry: Option<EntryView>,
    /// Values of the form.
    wish: StandbyRequest,
    /// When the list closes; empty if the event has no date.
    closes: String,
    /// Why the list cannot be joined, or why the form was refused.
    message: &'static str,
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

/// The waiting lists that the caller has joined.
pub async fn entries(caller: &Caller) -> Result<Vec<StandbyEntryView>, Refusal> {
    Ok(caller.send(calls::standby_own()).await?.entries)
}

/// `2 tickets, side by side, Stalls`.
pub fn tickets(entry: &StandbyEntryView, language: Language) -> String {
    let s = StandbyTexts::of(language);
    let tickets = fill(s.several, &[&entry.count.to_string()]);
    let beside = entry.together.then(|| s.side_by_side.to_owned());
    let space = entry.accessible.then(|| s.wheelchair.to_owned());
    let parts = std::iter::once(tickets).chain(beside).chain(space);
    let parts: Vec<String> = parts.chain(entry.categories.iter().cloned()).collect();
    parts.join(", ")
}

pub fn place(entry: &StandbyEntryView, language: Language) -> String {
    let s = StandbyTexts::of(language);
    match (entry.place_from, entry.place_to) {
        (Some(1), Some(1)) => s.you_are_next.to_owned(),
        (Some(from), Some(to)) if from == to => fill(s.place, &[&from.to_string()]),
        (Some(from), Some(to)) => fill(s.places, &[&from.to_string(), &to.to_string()]),
        _ => String::new(),
    }
}

fn view(entry: &StandbyEntryView, shop: &Shop, language: Language) -> EntryView {
    let until = entry.until.as_deref().and_then(text::parse_time);
    let until = until.map(|until| Time::of_hold(language, until, shop.now()));
    EntryView {
        tickets: tickets(entry, language),
        place: place(entry, language),
        is_closed: entry.state() == StandbyState::Closed,
        offer: until.and_then(|until| {
            let order = entry.order_id.clone()?;
            Some(OfferView { order, until })
        }),
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let page = StandbyPage::read(visitor, &id).await?;
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let page = format!("/e/{id}/standby");
    if form.get("action") == "leave" {
        caller.send(calls::standby_leave(&id)).await?;
        return Ok(redirect(&page));
    }
    let wish = StandbyRequest {
        count: form.get("count").parse().unwrap_or(0),
        together: form.get("together") == "1",
        accessible: form.get("accessible") == "1",
        categories: form.list("category"),
    };
    let joined = caller.send(calls::standby_join(&id, &wish));
    let Err(refusal) = joined.await else {
        return Ok(redirect(&page));
    };
    let mut page = StandbyPage::read(visitor, &id).await?;
    page.message = match refusal.code() {
        Some(Code::NOT_SOLD_OUT) if page.list.open => page.s.choose_sold_out,
        Some(Code::NOT_SOLD_OUT) if page.entry.is_some() => page.s.not_sold_out,
        // The page says it already.
        Some(Code::STANDBY_OFFERED | Code::NOT_SOLD_OUT | Code::STANDBY_CLOSED) => page.message,
        Some(Code::STANDBY_MAX) => page.s.full,
        Some(Code::ALLOWANCE_EXCEEDED) => page.s.too_many,
        Some(Code::FIELD_INVALID) if refusal.text("field") == Some("accessible") => page.s.no_wheelchair,
        _ => return Err(refusal.into()),
    };
    page.wish = wish;
    Ok(private_html_with(StatusCode::CONFLICT, &page))
}

impl StandbyPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let caller = visitor.caller();
        let event = caller.send(calls::event_show(id)).await?;
        let mut list = caller.send(calls::standby_show(id)).await?;
        let mut entry = None;
        if visitor.is_signed_in() {
            let mut entries = entries(caller).await?.into_iter();
            entry = entries.find(|entry| entry.event_id == id);
        }
        // The form keeps the categories of an entry, also if they are no longer sold out.
        for category in entry.iter().flat_map(|it| &it.categories) {
            if !list.categories.contains(category) {
                list.categories.push(category.clone());
            }
        }
        let (language, zone) = (visitor.language, event.about.time_zone.as_deref());
        let s = StandbyTexts::of(language);
        let wish = entry.as_ref().map(|entry| StandbyRequest {
            count: entry.count,
            together: entry.together,
            accessible: entry.accessible,
            categories: entry.categories.clone(),
        });
        let ordinary = || StandbyRequest {
            count: 2.min(list.max),
            together: true,
            accessible: false,
            categories: match &list.categories[..] {
                [only] => vec![only.clone()],
                _ => Vec::new(),
            },
        };
        let frame = visitor.frame(s.title);
        Ok(Self {
            frame: frame.of_event(&visitor.shop, &event),
            s,
            closes: match &list.closes_at {
                Some(at) => fill(s.closes, &[&deadline(language, at, zone)]),
                None => String::new(),
            },
            message: match event.sale() {
                _ if list.open || entry.is_some() => "",
                SaleState::Open | SaleState::Scheduled => s.not_sold_out,
                _ => s.closed,
            },
            wish: wish.unwrap_or_else(ordinary),
            entry: entry.map(|entry| view(&entry, &visitor.shop, language)),
            when: dates(language, &event),
            event,
            list,
        })
    }

    /// Whether only some tickets are sold out, so that a request has to name them.
    fn is_partial(&self) -> bool {
        self.list.open && self.event.sale() != SaleState::SoldOut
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
