//! The page on which visitors choose seats.

use std::collections::BTreeSet;

use api_types::events::{EventView, SeatMap, SectionView};
use api_types::orders::{OrderView, SeatView};
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use sale::events::tour::available_below;

use super::choice::Choice;
use super::list::{self, Content, SeatList, SectionLine};
use super::products::{Listing, Products, apply_refusal};
use super::promo::Promo;
use super::taken::Instead;
use super::{Admission, SeatsRequest, Turn};
use crate::shop::areas::{admission_count, is_festival};
use crate::shop::categories::{letter, zones};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{Show, Time, ticket_price};
use crate::shop::pages::code::{self, Offer};
use crate::shop::pages::current_order::{self, CurrentOrder};
use crate::shop::places::names_of_order;
use crate::shop::render::fresh_html;
use crate::shop::texts::ProblemText;
use crate::shop::{Frame, Language, PageResult, Refusal, redirect};
use crate::texts::{CodeTexts, PageTexts, ProductTexts, TourTexts};

#[derive(Template)]
#[template(path = "shop/seats.html")]
struct SeatsPage<'a> {
    frame: Frame,
    event: &'a EventView,
    heading: Heading,
    /// Ticket areas beside the seats.
    products: Products,
    /// Empty if no seat is free.
    counts: Vec<u16>,
    list_title: &'static str,
    has_wheelchair_places: bool,
    price_limits: Vec<PriceLimit>,
    choice: Choice,
    sections: Vec<SectionLine>,
    /// Whether some of the listed seats have a restricted view.
    has_restricted_views: bool,
    /// Chosen seats that the list does not contain.
    others: Vec<list::FreeSeat>,
    /// The hall's map, if the event has a hall plan.
    map: Option<MapFrame>,
    /// Each form has its own idempotency key: the same key with other seats would be refused.
    find_key: String,
    take_key: String,
    /// Where the chosen seats are sent.
    take_path: String,
    /// How many can be chosen.
    seats_max: u16,
}

/// Content of `shop/choice_heading.html`.
pub struct Heading {
    /// Date and time; empty if they are not known.
    pub when: String,
    /// When the visitor's turn ends, at events with a waiting room.
    pub until: Option<Time>,
    /// The path and the text of the link to the other nights of a phase.
    pub other_night: Option<(String, &'static str)>,
    /// Notice that the visitor's promo code is used up.
    pub used_up: Option<String>,
    /// Notice of chosen products that are sold out.
    pub unavailable: Option<String>,
    pub promo: Option<Promo>,
    /// Seats that are reserved for the visitor.
    pub held: Option<Held>,
    /// Why the last choice was refused.
    pub message: Option<ProblemText>,
    /// Seats to take instead.
    pub instead: Option<Instead>,
    /// Whether a change of tier explains the message.
    is_about_tier: bool,
}

/// An unpaid order.
pub struct Held {
    /// Address of its page.
    pub path: String,
    pub seats: String,
    pub until: Time,
    /// How to change the seats; empty on other pages.
    pub hint: &'static str,
    /// The text of the link to it.
    pub next: &'static str,
}

/// The event and what the visitor has chosen, unlocked and reserved there.
pub struct Selection {
    pub event: EventView,
    pub choice: Choice,
    pub offer: Option<Offer>,
    pub order: Option<OrderView>,
    /// In a phase: the part of each section that it may sell.
    pub ceiling_percent: Option<u8>,
}

/// Data for the map's script.
pub struct MapFrame {
    pub chart: String,
    /// The price zones.
    pub legend: Vec<LegendEntry>,
}

pub struct LegendEntry {
    pub zone: usize,
    pub letter: &'static str,
    pub name: String,
    pub price: String,
    /// In minor units.
    pub amount: u64,
}

struct PriceLimit {
    amount: u64,
    text: String,
}

/// Content of the page beside the seats.
#[derive(Default)]
pub struct About {
    pub message: Option<ProblemText>,
    pub instead: Option<Instead>,
    /// The section whose seats are listed, if the event has too many to list them all.
    pub section: Option<String>,
    /// The refusal that `message` explains.
    pub refusal: Option<Refusal>,
}

impl About {
    pub fn with(message: ProblemText) -> Self {
        Self {
            message: Some(message),
            ..Self::default()
        }
    }
}

impl Heading {
    pub(super) fn new(request: &SeatsRequest, event: &EventView, order: Option<&OrderView>, about: About) -> Self {
        let of_tiers = [Code::NOT_ENOUGH_SEATS, Code::AREA_NOT_ON_SALE, Code::PHASE_SHARE_SOLD];
        Self {
            when: EventFacts::of(request.visitor.language, event).when,
            until: None,
            other_night: None,
            used_up: None,
            unavailable: None,
            promo: None,
            held: order.map(|order| request.held(event, order)),
            is_about_tier: about.message.is_none() || about.refusal.is_some_and(|it| it.is_any(&of_tiers)),
            message: about.message,
            instead: about.instead,
        }
    }

    /// States the new prices of chosen products whose tier has changed.
    pub fn with_prices_of<'a>(mut self, language: Language, lists: impl IntoIterator<Item = &'a Products>) -> Self {
        let new_prices = Vec::from_iter(lists.into_iter().flat_map(Products::new_prices));
        let (p, new_prices) = (ProductTexts::of(language), new_prices.join(" "));
        if self.is_about_tier && !new_prices.is_empty() {
            let more = format!("{new_prices} {}", p.price_changed_more);
            self.message = Some(ProblemText::new(p.price_changed, more));
        }
        self
    }
}

impl SeatsRequest<'_> {
    /// Renders the page. The seats of the visitor's unpaid order are chosen already, unless the visitor has chosen
    /// others.
    pub async fn page(&self, mut choice: Choice, mut about: About) -> PageResult {
        let (shop, language) = (&self.visitor.shop, self.visitor.language);
        let mut event = self.event().await?;
        let order = self.held_order().await?;
        let mut offer = Offer::for_reservation(self.visitor, self.headers, self.event, order.as_ref()).await?;
        let is_early = |offer: &Offer| offer.opens_early(shop, &event);
        let (turn, room) = if event.needs_admission() && !offer.as_ref().is_some_and(is_early) {
            match self.admission(&event).await? {
                Admission::Granted(turn) => (turn, None),
                Admission::Missing(room) => (Turn::default(), Some(room)),
            }
        } else {
            (Turn::default(), None)
        };
        if let Some(room) = &room
            && !offer.as_ref().is_some_and(|it| it.unlocks_tickets(&event))
        {
            return Ok(redirect(room));
        }
        let used_up = offer.take_if(|offer| offer.is_used_up(order.as_ref()));
        if let Some(refusal) = &about.refusal {
            apply_refusal(&mut event, &choice, order.as_ref(), refusal);
        }
        if about.message.is_none() {
            if order.is_none()
                && choice.is_empty()
                && let Some((_, entries)) = current_order::ended(self.visitor, self.headers, self.event).await?
            {
                choice.add_entries(&event, &entries);
            }
            self.preselect(&mut choice, &event, order.as_ref());
        }
        let section = about.section.take();
        let mut heading = Heading {
            until: turn.until,
            other_night: turn.nights_path.map(|path| (path, TourTexts::of(language).other_night)),
            promo: offer.as_ref().map(|it| Promo::of(language, it, &event, order.as_ref())),
            used_up: used_up
                .as_ref()
                .map(|it| format!("{}: {}", it.code, CodeTexts::of(language).used_up)),
            ..Heading::new(self, &event, order.as_ref(), about)
        };
        let selection = Selection {
            event,
            choice,
            offer,
            order,
            ceiling_percent: turn.ceiling_percent,
        };
        heading.unavailable = selection.listing(language, "").unavailable();
        let mut response = if selection.event.has_seats() && room.is_none() {
            self.seats_page(selection, heading, section.as_deref()).await?
        } else if is_festival(&selection.event) {
            Box::pin(self.festival_page(selection, heading, room)).await?
        } else {
            self.tickets_page(selection, heading, room)
        };
        if used_up.is_some() {
            code::write(shop, self.event, "", &mut response);
        }
        Ok(response)
    }

    /// Chooses what the visitor has reserved, or else the usual quantity of an event's only product.
    fn preselect(&self, choice: &mut Choice, event: &EventView, order: Option<&OrderView>) {
        if choice.seats.is_empty() {
            choice.seats = self.exchangeable(event, order);
        }
        if !choice.standing.is_empty() {
            return;
        }
        match (order, &event.sections[..]) {
            (Some(order), _) => {
                let mut order = order.clone();
                let has_seats = event.has_seats();
                order.seats.retain(|it| it.area().is_some() || !has_seats);
                let held = Choice::of_order(event, &order);
                (choice.standing, choice.types) = (held.standing, held.types);
            }
            (None, [only]) if !event.has_seats() => {
                let count = choice.wish.count.min(counts_max(event, 0));
                choice.add(&only.name, 0, u8::try_from(count).unwrap_or(0));
            }
            (None, _) => {}
        }
    }

    /// `section` is listed with its seats.
    async fn seats_page(&self, selection: Selection, mut heading: Heading, section: Option<&str>) -> PageResult {
        let (shop, language) = (&self.visitor.shop, self.visitor.language);
        let t = PageTexts::of(language);
        let Selection {
            mut event,
            mut choice,
            offer,
            order,
            ceiling_percent,
        } = selection;
        let mut own = self.exchangeable(&event, order.as_ref());
        own.extend(offer.iter().flat_map(|offer| offer.terms.seats.iter().cloned()));
        let mut map = list::seat_map(self.visitor.caller(), &event, section).await?;
        map.set_free(&own);
        if let Some(percent) = ceiling_percent.filter(|_| own.is_empty()) {
            limit_to_share(&mut event, &mut map, percent, order.as_ref());
        }
        // The limits filter by ordinary prices, whose order only a discount on all categories preserves.
        let general = offer.as_ref().filter(|offer| offer.terms.categories.is_empty());
        let limit = |amount: &u64| PriceLimit {
            amount: *amount,
            text: ticket_price(
                language,
                general.map_or(*amount, |offer| offer.price(*amount)),
                &event.currency,
            ),
        };
        let any = PriceLimit {
            amount: 0,
            text: t.any_price.to_owned(),
        };
        // The highest price is no limit.
        let plain = event.sections.iter().filter(|it| it.area.is_none());
        let prices: BTreeSet<u64> = plain.map(|section| section.price).collect();
        let price_limits = std::iter::once(any).chain(prices.iter().rev().skip(1).map(limit));
        let price_limits = price_limits.collect();
        if let Some(offer) = &offer {
            offer.apply_to(&mut event);
        }
        let page = format!("/e/{}/seats", self.event);
        let listing = Listing {
            language,
            event: &event,
            unlocked: Offer::names(offer.as_ref()),
            choice: Some(&choice),
            held: order.as_ref(),
            page: &page,
        };
        let products = listing.tickets();
        event.sections.retain(|it| it.area.is_none());
        let hall = shop.hall(&event);
        let reserved = order.as_ref().filter(|_| !event.needs_admission());
        let reserved = reserved.map_or(0, admission_count);
        let counts_max = counts_max(&event, own.len().max(reserved.into()));
        choice.wish.count = choice.wish.count.clamp(1, counts_max.max(1));
        let seat_list = SeatList {
            language,
            event: &event,
            hall: hall.as_ref().map(|loaded| &loaded.hall),
            map: &map,
            opened: section,
            choice: &choice,
            own: &own,
            places_max: tickets_max(&event),
            page: &format!("{page}?"),
        };
        let sections = seat_list.sections();
        let others = seat_list.chosen_elsewhere(shop, &sections);
        let frame = self.visitor.frame(&event.name);
        let frame = frame.of_event(shop, &event);
        if let Some(held) = &mut heading.held {
            held.hint = t.replaced_by_choice;
        }
        Ok(fresh_html(&SeatsPage {
            frame: match &event.chart_id {
                Some(_) => frame.with_script("hall.js"),
                None => frame.with_script("seats.js"),
            },
            heading: heading.with_prices_of(language, [&products]),
            products,
            counts: (1..=counts_max).collect(),
            list_title: PageTexts::of(language).choose_yourself,
            has_wheelchair_places: event.sections.iter().any(|section| section.accessible > 0),
            price_limits,
            choice,
            has_restricted_views: sections.iter().any(|section| section.has_restricted_views),
            sections,
            others,
            map: event.chart_id.clone().map(|chart| MapFrame {
                chart,
                legend: legend(language, &event),
            }),
            find_key: shop.new_key(),
            take_key: shop.new_key(),
            take_path: format!("/e/{}/reserve", event.event_id),
            seats_max: tickets_max(&event),
            event: &event,
        }))
    }

    /// Ids of the seats of the visitor's order that another order can contain too. With a waiting room, seats that are
    /// given back are free for others first.
    fn exchangeable(&self, event: &EventView, order: Option<&OrderView>) -> Vec<String> {
        let order = order.filter(|_| !event.needs_admission());
        let seats = order.into_iter().flat_map(|order| &order.seats);
        seats.filter_map(|seat| seat.seat_id().map(str::to_owned)).collect()
    }

    /// Leads back to the page that the visitor comes from: that of found seats, or the payment.
    fn held(&self, event: &EventView, order: &OrderView) -> Held {
        let t = PageTexts::of(self.visitor.language);
        let until = order.held_until.as_deref().and_then(text::parse_time);
        let known = CurrentOrder::read(&self.visitor.shop, self.headers, self.event);
        let was_found = known.is_some_and(|known| known.id == order.order_id && known.wish.is_some());
        let path = format!("/o/{}", order.order_id);
        let (path, next) = match order.price.amount {
            _ if was_found => (path + "/found", t.back_to_found),
            0 => (path, t.continue_to_tickets),
            _ => (path, t.continue_to_payment),
        };
        Held {
            path,
            seats: names_of_order(t, event, order),
            hint: "",
            next,
            until: Time::new(self.visitor.language, until.unwrap_or_default(), Show::Clock),
        }
    }
}

/// Leaves only what a phase with this ceiling can sell. The visitor can replace the seats of their `order` within their
/// sections.
pub(super) fn limit_to_share(event: &mut EventView, map: &mut SeatMap, percent: u8, order: Option<&OrderView>) {
    // The share of an area applies to its days, which the refusal explains.
    for section in event.sections.iter_mut().filter(|it| it.area.is_none()) {
        let own = order.into_iter().flat_map(|it| &it.seats);
        let own = own.filter(|it| it.section() == section.name).map(|it| match it {
            SeatView::Numbered(_) => 1,
            SeatView::Standing(places) => u64::from(places.count),
        });
        let left = available_below(&section.counts, percent).max(own.sum());
        section.counts.available = section.counts.available.min(left);
        if left == 0 {
            map.sections.retain(|it| it.name != section.name);
        }
    }
}

/// How many seats can be found at once: they are all in one section. `own` seats are free for the visitor alone.
fn counts_max(event: &EventView, own: usize) -> u16 {
    let free = event.sections.iter().map(|section| section.counts.available).max();
    let free = free.unwrap_or(0).saturating_add(own as u64);
    let free = u16::try_from(free).unwrap_or(u16::MAX);
    tickets_max(event).min(free)
}

fn tickets_max(event: &EventView) -> u16 {
    event.max_per_order.min(event.max_per_buyer)
}

pub fn legend(language: Language, event: &EventView) -> Vec<LegendEntry> {
    let entry = |(zone, sections): (usize, Vec<&SectionView>)| {
        let section = sections.first().expect("a zone has sections");
        LegendEntry {
            zone,
            letter: letter(zone),
            name: section.category_name.clone().unwrap_or_default(),
            price: ticket_price(language, section.price, &event.currency),
            amount: section.price,
        }
    };
    let zones = zones(event).into_iter();
    let in_hall = zones.filter(|(_, sections)| sections.iter().any(|it| it.area.is_none()));
    in_hall.map(entry).collect()
}
