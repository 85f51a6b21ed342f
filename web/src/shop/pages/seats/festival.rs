//! The one page of a festival, or of any event that has areas and no numbered seats.
//!
//! A visitor who can reserve now gets steppers and a running total, both at `/e/{event}` and at `/e/{event}/seats`. For
//! all others, the event's page shows the same lists without quantities, beside its usual button.

use std::sync::Arc;

use api_types::events::{Day, EventView, SaleState};
use askama::Template;
use axum::response::Response;
use http::HeaderMap;

use super::cards::Product;
use super::choice::Choice;
use super::page::{About, Heading, Selection};
use super::products::{Listing, Products};
use super::{Admission, SeatsRequest};
use crate::shop::after_sale::with_rules;
use crate::shop::event_facts::EventFacts;
use crate::shop::markdown::Text;
use crate::shop::pages::banner::Banner;
use crate::shop::pages::code::Offer;
use crate::shop::pages::event_parts::{code_link, day, facts, structured_data, waiting_list};
use crate::shop::pages::other_dates::{self, OtherDates};
use crate::shop::render::fresh_html;
use crate::shop::structured_data::StructuredData;
use crate::shop::texts::{ProblemText, fill};
use crate::shop::{Failure, Frame, PageResult, Visitor};
use crate::texts::{PageTexts, ProductTexts};

/// More tickets are grouped by day.
const UNGROUPED_MAX: usize = 8;

/// The parts of a festival's page. `{{ festival|safe }}` writes its tickets and extras.
#[derive(Template)]
#[template(path = "shop/festival_list.html")]
pub struct Festival {
    pub banner: Banner,
    pub about: Description,
    p: &'static ProductTexts,
    /// How many tickets a person can buy; empty after the sale.
    limit: String,
    groups: Vec<Group>,
    extras: Products,
}

/// The passes, or the tickets of one day.
struct Group {
    /// The texts of its jump link and of its heading; `None` if all tickets are in one group.
    labels: Option<(String, String)>,
    products: Products,
}

/// The organizer's text, the hours of the days, and the rules.
#[derive(Template)]
#[template(path = "shop/festival_about.html")]
pub struct Description {
    p: &'static ProductTexts,
    text: Option<Arc<Text>>,
    /// Empty if the banner states the hours.
    days: Vec<String>,
    notes: Vec<String>,
}

#[derive(Template)]
#[template(path = "shop/festival.html")]
struct FestivalPage<'a> {
    frame: Frame,
    event: &'a EventView,
    data: StructuredData,
    p: &'static ProductTexts,
    festival: Festival,
    heading: Heading,
    key: String,
    has_quantities: bool,
    tickets_max: u16,
    /// The steps after the button.
    next: String,
    /// Paths and texts of the links below the lists.
    links: Vec<(String, String)>,
    other_dates: Option<OtherDates>,
}

impl Festival {
    /// `tickets` are those of the listing that the visitor is offered.
    fn new(visitor: &Visitor, listing: Listing<'_>, tickets: Vec<Product>) -> Self {
        let (event, language) = (listing.event, listing.language);
        let (t, p) = (PageTexts::of(language), ProductTexts::of(language));
        let shown = EventFacts::of(language, event);
        let daily = daily_hours(listing);
        let mut details = vec![format!("{}.", shown.place.trim_end_matches('.'))];
        details.extend(daily.clone());
        details.extend(facts(language, event, &shown));
        let is_over = matches!(event.sale(), SaleState::Closed | SaleState::Cancelled);
        let rules = event.about.after_sale.as_ref();
        let asks_seller = event.about.refund_rules.is_some() && rules.is_none_or(|rules| rules.returns.is_none());
        let seller = event.seller().unwrap_or(&event.venue);
        let notes = [
            (!is_over && !event.is_free()).then(|| t.fees_included.to_owned()),
            event.about.refund_rules.clone(),
            asks_seller.then(|| fill(t.ask_to_return, &[seller])),
            (event.about.seller.as_ref()).map(|it| format!("{} {it}", t.sold_by)),
        ];
        let days = event.days.iter().filter(|_| daily.is_none());
        Self {
            banner: Banner {
                title: shown.name,
                strong: shown.when,
                note: details.join(" "),
                ..Banner::wide(visitor, event)
            },
            about: Description {
                p,
                text: event.about.description.as_deref().map(|it| Text::of(it, 2)),
                days: days.map(|it| day(language, event, it)).collect(),
                notes: notes.into_iter().flatten().collect(),
            },
            p,
            limit: if is_over {
                String::new()
            } else {
                listing.ticket_limit().1
            },
            groups: groups(listing, tickets),
            extras: listing.extras(),
        }
    }

    /// With all tickets of the listing.
    pub fn of(visitor: &Visitor, listing: Listing<'_>) -> Self {
        Self::new(visitor, listing, listing.tickets_on_offer(false))
    }

    fn tickets(&self) -> impl Iterator<Item = &Products> {
        self.groups.iter().map(|it| &it.products)
    }
}

/// `Daily 12:00 to 02:00.`; `None` unless there are several days with the same hours.
fn daily_hours(listing: Listing<'_>) -> Option<String> {
    let hours = |day: &Day| [&day.starts_at, &day.ends_at].map(|at| listing.local(at).clock(listing.language));
    let (first, others) = listing.event.days.split_first()?;
    let own = hours(first);
    let is_daily = !others.is_empty() && others.iter().all(|it| hours(it) == own);
    let daily = ProductTexts::of(listing.language).daily;
    is_daily.then(|| fill(daily, &[&own[0], &own[1]]))
}

/// `tickets` are sorted by day.
fn groups(listing: Listing<'_>, tickets: Vec<Product>) -> Vec<Group> {
    if tickets.len() <= UNGROUPED_MAX || tickets.iter().all(|it| it.day == tickets[0].day) {
        let products = Products::new(tickets);
        return vec![Group { labels: None, products }];
    }
    let passes = ProductTexts::of(listing.language).passes;
    let (mut groups, mut left) = (Vec::new(), tickets.into_iter().peekable());
    while let Some(own) = left.peek().map(|it| it.day) {
        let labels = match own.and_then(|at| listing.event.days.get(at)) {
            Some(day) => {
                let date = listing.local(&day.starts_at).day(listing.language);
                (listing.day_label(day), date)
            }
            None => (passes.to_owned(), passes.to_owned()),
        };
        groups.push(Group {
            labels: Some(labels),
            products: Products::new(std::iter::from_fn(|| left.next_if(|it| it.day == own))),
        });
    }
    groups
}

/// The page with steppers; `None` if the visitor cannot reserve tickets now.
pub async fn on_sale(visitor: &Visitor, event: &EventView, headers: &HeaderMap) -> Result<Option<Response>, Failure> {
    let request = SeatsRequest::new(visitor, &event.event_id, headers);
    let offer = Offer::known(visitor, headers, &event.event_id).await?;
    let is_unlocked = |it: &Offer| !it.is_used_up(None) && it.unlocks_tickets(event);
    let can_reserve = if offer.as_ref().is_some_and(|it| it.opens_early(&visitor.shop, event)) {
        true
    } else if event.needs_admission() {
        event.sale() == SaleState::Open
            && !event.sells_in_phases()
            && visitor.is_signed_in()
            && matches!(request.admission(event).await?, Admission::Granted(_))
    } else {
        offer.as_ref().is_some_and(is_unlocked)
            || event.sale() == SaleState::Open && (event.has_free_seats() || request.held_order().await?.is_some())
    };
    if can_reserve {
        Ok(Some(request.page(Choice::default(), About::default()).await?))
    } else {
        Ok(None)
    }
}

impl SeatsRequest<'_> {
    /// Without a turn in the waiting `room`, the page has only the tickets that the visitor's promo code unlocks.
    pub(super) async fn festival_page(
        &self,
        mut selection: Selection,
        mut heading: Heading,
        room: Option<String>,
    ) -> PageResult {
        let (visitor, language) = (self.visitor, self.visitor.language);
        let (t, p) = (PageTexts::of(language), ProductTexts::of(language));
        selection.event = with_rules(&visitor.shop, selection.event, language);
        // Search engines get the prices without a promo code.
        let data = structured_data(visitor, &selection.event);
        let have_code = code_link(language, &selection.event);
        selection.apply_terms();
        let (event, page) = (&selection.event, format!("/e/{}/seats", self.event));
        let listing = selection.listing(language, &page);
        let festival = Festival::new(visitor, listing, listing.tickets_on_offer(room.is_some()));
        let has_tickets = festival.tickets().any(Products::has_quantities);
        if !has_tickets && heading.message.is_none() {
            heading.message = Some(ProblemText::new(t.none_free, ""));
        }
        let mut links = Vec::new();
        match room {
            Some(room) => links.push((room, p.other_tickets.to_owned())),
            None if !has_tickets => links.push((page.clone(), t.look_again.to_owned())),
            None => {}
        }
        if let Some((label, names)) = waiting_list(visitor, event).await? {
            let path = format!("/e/{}/standby", self.event);
            links.push((path, format!("{label} ({names})")));
        }
        if selection.offer.is_none() && !have_code.is_empty() {
            links.push((format!("/e/{}/code", self.event), have_code.to_owned()));
        }
        let minutes = (event.hold_seconds / 60).max(1).to_string();
        let next = [
            (!visitor.is_signed_in()).then(|| p.sign_in_next.to_owned()),
            (!event.is_free()).then(|| fill(p.time_to_pay, &[&minutes])),
        ];
        let lists = festival.tickets().chain([&festival.extras]);
        let heading = heading.with_prices_of(language, lists);
        let other_dates = other_dates::of(visitor, event, &[]).await?;
        let frame = visitor.frame(&event.name).of_event(&visitor.shop, event);
        Ok(fresh_html(&FestivalPage {
            frame: frame.with_script("steppers.js"),
            event,
            data,
            p,
            heading,
            key: visitor.shop.new_key(),
            has_quantities: has_tickets || festival.extras.has_quantities(),
            tickets_max: listing.ticket_limit().0,
            next: Vec::from_iter(next.into_iter().flatten()).join(" "),
            links,
            other_dates,
            festival,
        }))
    }
}
