//! The page on which visitors choose seats.

use std::collections::BTreeSet;

use api_types::events::{EventView, SeatMap, SectionView};
use api_types::orders::{OrderView, SeatView};
use askama::Template;
use catalogue::text;
use sale::events::tour::available_below;

use super::choice::Choice;
use super::list::{self, Content, SeatList, SectionLine};
use super::promo::Promo;
use super::taken::Instead;
use super::wish::COUNT_MAX;
use super::{Admission, SeatsRequest, Turn};
use crate::shop::categories::{letter, zones};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{Show, Time, ticket_price};
use crate::shop::pages::code::{self, Offer};
use crate::shop::pages::current_order::CurrentOrder;
use crate::shop::places::names_of_order;
use crate::shop::render::fresh_html;
use crate::shop::texts::ProblemText;
use crate::shop::{Frame, Language, PageResult, redirect};
use crate::texts::{CodeTexts, PageTexts, TourTexts};

#[derive(Template)]
#[template(path = "shop/seats.html")]
struct SeatsPage<'a> {
    frame: Frame,
    event: &'a EventView,
    /// When the visitor's turn ends, at events with a waiting room.
    until: Option<Time>,
    /// The path and the text of the link to the other nights of a phase.
    other_night: Option<(String, &'static str)>,
    /// Seats that are reserved for the visitor.
    held: Option<Held>,
    /// Why the last choice was refused.
    message: Option<ProblemText>,
    /// Date and time; empty if they are not known.
    when: String,
    promo: Option<Promo>,
    /// Notice that the visitor's promo code is used up.
    used_up: Option<String>,
    /// Seats to take instead.
    instead: Option<Instead>,
    /// Empty if no seat is free.
    counts: Vec<u16>,
    /// The field for the number of tickets.
    count_field: String,
    /// Whether all places are alike, so that there is only their number to choose.
    is_one_kind: bool,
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

/// An unpaid order.
struct Held {
    /// Address of its page.
    path: String,
    seats: String,
    until: Time,
    /// The text of the link to it.
    next: &'static str,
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
}

impl About {
    pub fn with(message: ProblemText) -> Self {
        Self {
            message: Some(message),
            ..Self::default()
        }
    }
}

impl SeatsRequest<'_> {
    /// Renders the page. The seats of the visitor's unpaid order are chosen already, unless the visitor has chosen others.
    pub async fn page(&self, mut choice: Choice, about: About) -> PageResult {
        let (shop, language) = (&self.visitor.shop, self.visitor.language);
        let t = PageTexts::of(language);
        let mut event = self.event().await?;
        let mut offer = Offer::known(self.visitor, self.headers, self.event).await?;
        let is_early = |offer: &Offer| offer.opens_early(shop, &event);
        let turn = match event.needs_admission() && !offer.as_ref().is_some_and(is_early) {
            false => Turn::default(),
            true => match self.admission(&event).await? {
                Admission::Granted(turn) => turn,
                Admission::Missing(room) => return Ok(redirect(&room)),
            },
        };
        let order = self.held_order().await?;
        let used_up = offer.take_if(|offer| offer.is_used_up(order.as_ref()));
        let mut own = self.exchangeable(&event, order.as_ref());
        if choice.seats.is_empty() && about.message.is_none() {
            choice.seats.extend(own.iter().cloned());
        }
        own.extend(
            offer
                .iter()
                .flat_map(|offer| offer.terms.seats.iter().cloned()),
        );
        let section = about.section.as_deref();
        let mut map = list::seat_map(self.visitor.caller(), &event, section).await?;
        map.set_free(&own);
        if let Some(percent) = turn.ceiling_percent.filter(|_| own.is_empty()) {
            limit_to_share(&mut event, &mut map, percent, order.as_ref());
        }
        // The limits filter by ordinary prices, whose order only a discount on all categories preserves.
        let general = offer
            .as_ref()
            .filter(|offer| offer.terms.categories.is_empty());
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
        let prices: BTreeSet<u64> = event.sections.iter().map(|section| section.price).collect();
        let price_limits = std::iter::once(any).chain(prices.iter().rev().skip(1).map(limit));
        let price_limits = price_limits.collect();
        if let Some(offer) = &offer {
            offer.apply_to(&mut event);
        }
        let hall = shop.hall(&event);
        let reserved = order.as_ref().filter(|_| !event.needs_admission());
        let reserved = reserved.map_or(0, OrderView::seat_count);
        let counts_max = counts_max(&event, own.len().max(reserved.into()));
        let floor = only_floor(&event);
        if let Some(floor) = floor {
            let chosen = choice.standing.get(&floor.name).copied().map(u16::from);
            let held = order.as_ref().map(OrderView::seat_count);
            choice.wish.count = chosen.or(held).unwrap_or(choice.wish.count);
        }
        choice.wish.count = choice.wish.count.clamp(1, counts_max.max(1));
        let seat_list = SeatList {
            language,
            event: &event,
            hall: hall.as_ref().map(|loaded| &loaded.hall),
            map: &map,
            opened: section,
            choice: &choice,
            own: &own,
            places_max: event.max_per_order,
            page: &format!("/e/{}/seats?", event.event_id),
        };
        let sections = seat_list.sections();
        let others = seat_list.chosen_elsewhere(shop, &sections);
        let frame = self.visitor.frame(&event.name);
        let frame = frame.of_event(shop, &event);
        let mut response = fresh_html(&SeatsPage {
            frame: match &event.chart_id {
                Some(_) => frame.with_script("hall.js"),
                None if floor.is_some() => frame,
                None => frame.with_script("seats.js"),
            },
            until: turn.until,
            other_night: turn
                .nights_path
                .map(|path| (path, TourTexts::of(language).other_night)),
            when: EventFacts::of(language, &event).when,
            promo: offer.map(|offer| Promo::of(language, &offer, &event, order.as_ref())),
            held: order.map(|order| self.held(&order)),
            message: about.message,
            used_up: used_up
                .as_ref()
                .map(|offer| format!("{}: {}", offer.code, CodeTexts::of(language).used_up)),
            instead: about.instead,
            counts: (1..=counts_max).collect(),
            count_field: floor.map_or("count".to_owned(), |floor| {
                format!("standing-{}", floor.name)
            }),
            is_one_kind: floor.is_some(),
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
            seats_max: event.max_per_order,
            event: &event,
        });
        if used_up.is_some() {
            code::write(shop, self.event, "", &mut response);
        }
        Ok(response)
    }

    /// Ids of the seats of the visitor's order that another order can contain too. With a waiting room, seats that are given back
    /// are free for others first.
    fn exchangeable(&self, event: &EventView, order: Option<&OrderView>) -> Vec<String> {
        let order = order.filter(|_| !event.needs_admission());
        let seats = order.into_iter().flat_map(|order| &order.seats);
        seats
            .filter_map(|seat| seat.seat_id().map(str::to_owned))
            .collect()
    }

    /// Leads back to the page that the visitor comes from: that of found seats, or the payment.
    fn held(&self, order: &OrderView) -> Held {
        let t = PageTexts::of(self.visitor.language);
        let until = order.held_until.as_deref().and_then(text::parse_time);
        let known = CurrentOrder::read(&self.visitor.shop, self.headers, self.event);
        let was_found =
            known.is_some_and(|known| known.id == order.order_id && known.wish.is_some());
        let path = format!("/o/{}", order.order_id);
        let (path, next) = match order.price.amount {
            _ if was_found => (path + "/found", t.back_to_found),
            0 => (path, t.continue_to_tickets),
            _ => (path, t.continue_to_payment),
        };
        Held {
            path,
            seats: names_of_order(t, order),
            next,
            until: Time::new(
                self.visitor.language,
                until.unwrap_or_default(),
                Show::Clock,
            ),
        }
    }
}

/// Leaves only what a phase with this ceiling can sell. The visitor can replace the seats of their `order` within their sections.
fn limit_to_share(
    event: &mut EventView,
    map: &mut SeatMap,
    percent: u8,
    order: Option<&OrderView>,
) {
    for section in &mut event.sections {
        let own = order.into_iter().flat_map(|it| &it.seats);
        let own = own
            .filter(|it| it.section() == section.name)
            .map(|it| match it {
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

/// The only section of an event, if people stand there.
fn only_floor(event: &EventView) -> Option<&SectionView> {
    match event.sections.as_slice() {
        [only] if only.seats_per_row.is_none() && event.chart_id.is_none() => Some(only),
        _ => None,
    }
}

/// How many seats can be found at once: they are all in one section. `own` seats are free for the visitor alone.
fn counts_max(event: &EventView, own: usize) -> u16 {
    let free = event
        .sections
        .iter()
        .map(|section| section.counts.available)
        .max();
    let free = free.unwrap_or(0).saturating_add(own as u64);
    let free = u16::try_from(free).unwrap_or(u16::MAX);
    let allowed = event.max_per_order.min(event.max_per_buyer);
    allowed.min(COUNT_MAX).min(free)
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
    zones(event).into_iter().map(entry).collect()
}
