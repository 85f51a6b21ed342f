//! `GET /e/{event}`: an event with its prices, and one button that fits the state of the sale.

use std::sync::Arc;

use api_types::client::calls;
use api_types::events::{EventView, SaleState};
use api_types::problem::Code;
use api_types::tours::{Access, TourView};
use askama::Template;
use catalogue::text;
use http::HeaderMap;
use ledger::Timestamp;

use super::code::Offer;
use super::current_order;
use super::event_parts::{code_link, day, facts, price_range, structured_data, waiting_list};
use super::extras_links;
use super::other_dates::OtherDates;
use super::phases;
use super::seats::festival::{self, Festival};
use super::seats::products::{Listing, Products};
use super::seats::simple::SimpleForm;
use super::tour::{self, nights::upcoming};
use crate::shop::after_sale::with_rules;
use crate::shop::areas::FEW_IN_CATEGORY;
use crate::shop::areas::{is_festival, public_admissions};
use crate::shop::categories::{Category, categories};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{Show, Time, number, ticket_price};
use crate::shop::image::Image;
use crate::shop::markdown::Text;
use crate::shop::own_path::encode;
use crate::shop::render::{fresh_html, html};
use crate::shop::structured_data::StructuredData;
use crate::shop::texts::{ProblemText, fill, problem_text};
use crate::shop::{Frame, Id, Language, PageResult, Visitor, private_html};
use crate::texts::{PageTexts, StandbyTexts, TourTexts};

/// Sections of one price that are named; of more, only the number is given.
const NAMED_SECTIONS_MAX: usize = 3;

#[derive(Template)]
#[template(path = "shop/event.html")]
pub struct EventPage<'a> {
    pub frame: Frame,
    pub event: &'a EventView,
    pub data: StructuredData,
    pub image: Image,
    /// Address of the hall's picture.
    pub hall: Option<String>,
    pub description: Option<Arc<Text>>,
    pub shown: EventFacts,
    /// Doors, end and age.
    pub facts: Vec<String>,
    /// While the sale has not opened.
    pub opening: Option<Opening>,
    /// Name, date and hours of each day.
    pub days: Vec<String>,
    /// Empty without numbered seats.
    pub prices: Vec<PriceLine>,
    /// Tickets without numbered seats; empty at a festival.
    pub products: Products,
    pub festival: Option<Festival>,
    /// See [`waiting_list`].
    pub waiting_list: Option<(&'static str, String)>,
    /// The text and the path of the link to extras, while the sale is open.
    pub extras: Option<(&'static str, String)>,
    /// The lowest and the highest price of a ticket; empty if none is public.
    pub price_range: String,
    pub is_free: bool,
    /// Whether no more tickets will be sold.
    pub is_over: bool,
    /// Names of the ticket types with their prices, if there are several.
    pub type_names: Vec<&'a str>,
    /// Conditions for a companion's ticket; empty if there is none.
    pub companion: String,
    /// How many tickets a person may have.
    pub limit: String,
    /// Whom to ask; empty if people return tickets on their own.
    pub ask_to_return: String,
    pub action: Action,
    /// The text of the link for codes; empty if there are none.
    pub have_code: &'static str,
    /// The visitor's promo code, and its terms.
    pub promo: Option<(String, String)>,
    pub other_dates: Option<OtherDates>,
    /// The path of the tour's page, and the text of the link.
    pub tour: Option<(String, String)>,
}

/// When the sale opens.
pub struct Opening {
    pub at_ms: u64,
    pub day: Time,
    pub clock: Time,
    /// How places in the queue, or seats, are assigned.
    pub explanation: &'static str,
}

pub struct PriceLine {
    pub letter: &'static str,
    pub sections: String,
    /// Names of the ticket types with their prices. Without types, the name is empty.
    pub prices: Vec<(String, String)>,
    pub left: String,
    pub is_gone: bool,
}

pub enum Action {
    /// A page to continue with: its path, the button's text and an explanation.
    Link(String, &'static str, &'static str),
    Join,
    /// Reserves the quantity that the page's own stepper shows.
    Reserve(Box<SimpleForm>),
    /// The way into a sale phase.
    Phase {
        name: String,
        path: String,
        label: &'static str,
        /// Whether the button joins at once, because there is nothing to enter or to read first.
        joins: bool,
    },
    /// Nothing is free, and people can wait for what becomes free: what is said, the path, the button's text and an
    /// explanation.
    Wait(&'static str, String, &'static str, &'static str),
    None(ProblemText),
}

impl Opening {
    /// `at` is an RFC 3339 time.
    pub fn new(language: Language, at: &str, has_queue: bool) -> Self {
        let t = PageTexts::of(language);
        let at = text::parse_time(at).unwrap_or(Timestamp(0));
        Self {
            at_ms: at.0,
            day: Time::new(language, at, Show::Day),
            clock: Time::new(language, at, Show::Clock),
            explanation: if has_queue {
                t.opening_by_lot
            } else {
                t.opening_first_come
            },
        }
    }
}

/// A night that sells in phases shows its tour, unless the visitor has one of the night's promo codes.
pub async fn show(visitor: &Visitor, Id(id): Id, headers: HeaderMap) -> PageResult {
    let event = visitor.caller().send(calls::event_show(&id)).await?;
    if event.sells_in_phases() && Offer::known(visitor, &headers, &id).await?.is_none() {
        let tour = visitor.caller().send(calls::tour_show(&id)).await?;
        if tour::stands_for(&event, &tour) {
            return Box::pin(tour::page(visitor, &event, &tour, &headers)).await;
        }
    }
    own_page(visitor, id, event, headers).await
}

/// `GET /e/{event}/details`: the event's own page, also while its tour sells in phases.
pub async fn details(visitor: &Visitor, Id(id): Id, headers: HeaderMap) -> PageResult {
    let event = visitor.caller().send(calls::event_show(&id)).await?;
    own_page(visitor, id, event, headers).await
}

async fn own_page(visitor: &Visitor, id: String, event: EventView, headers: HeaderMap) -> PageResult {
    if is_festival(&event)
        && let Some(page) = Box::pin(festival::on_sale(visitor, &event, &headers)).await?
    {
        return Ok(page);
    }
    let event = with_rules(&visitor.shop, event, visitor.language);
    let mut page = EventPage::of(visitor, &event);
    let mut nights = Vec::new();
    if event.tour.is_some() {
        let tour = visitor.caller().send(calls::tour_show(&id)).await?;
        page = page.with_tour(visitor, &tour);
        nights = tour.nights;
        super::room::remember_night(visitor, &event);
    }
    page.other_dates = super::other_dates::of(visitor, &event, &nights).await?;
    let offer = Offer::known(visitor, &headers, &id).await?;
    let usable = offer.as_ref().filter(|offer| !offer.is_used_up(None));
    page.promo = usable.map(|it| (it.code.clone(), it.words(visitor.language, &event, None).join(" ")));
    if let Some(offer) = usable {
        (page.products, page.festival) = products(visitor, &event, &offer.terms.categories);
        page.extras = extras_link(visitor, &event, &offer.terms.categories);
    }
    if let Some((form, ticket)) = SimpleForm::read(visitor, &headers, &event, usable).await? {
        (page.action, page.products) = (Action::Reserve(Box::new(form)), ticket);
        page.frame = page.frame.with_script("steppers.js");
    }
    let sends_mail = visitor.shop.state.config.shop.sends_mail;
    page.waiting_list = waiting_list(visitor, &event).await?;
    let is_early = |offer: &Offer| offer.opens_early(&visitor.shop, &event);
    if offer.as_ref().is_some_and(is_early) || usable.is_some_and(|it| it.unlocks_tickets(&event)) {
        let t = PageTexts::of(visitor.language);
        page.action = Action::Link(format!("/e/{id}/seats"), t.choose(&event), "");
        return Ok(fresh_html(&page));
    }
    let can_wait = event.sale() == SaleState::SoldOut && sends_mail;
    if can_wait && visitor.caller().send(calls::standby_show(&id)).await?.open {
        let (t, s) = (PageTexts::of(visitor.language), StandbyTexts::of(visitor.language));
        let path = format!("/e/{id}/standby");
        page.action = Action::Wait(t.sold_out, path, s.tell_me, s.tell_me_hint);
    }
    let keeps_seats = offer.is_some_and(|offer| !offer.terms.seats.is_empty());
    if event.sale() == SaleState::Open && !event.needs_admission() && !event.has_free_seats() && !keeps_seats {
        let t = PageTexts::of(visitor.language);
        let own = current_order::held(visitor, &headers, &id).await?;
        page.action = match own {
            Some(order) => {
                let path = format!("/o/{}", order.order_id);
                Action::Link(path, t.to_your_seats, "")
            }
            None if public_admissions(&event).next().is_none() && !page.have_code.is_empty() => {
                let label = std::mem::take(&mut page.have_code);
                Action::Link(format!("/e/{id}/code"), label, "")
            }
            None => Action::Wait(
                t.none_free,
                format!("/e/{id}"),
                t.look_again,
                if event.counts.held > 0 { t.look_again_hint } else { "" },
            ),
        };
        return Ok(fresh_html(&page));
    }
    Ok(match page.promo {
        Some(_) => private_html(&page),
        None => html(&page),
    })
}

impl<'a> EventPage<'a> {
    pub fn of(visitor: &Visitor, event: &'a EventView) -> Self {
        let shop = &visitor.shop;
        let language = visitor.language;
        let t = PageTexts::of(language);
        let limit = event.max_per_buyer.to_string();
        let about = &event.about;
        let shown = EventFacts::of(language, event);
        let facts = facts(language, event, &shown);
        let (products, festival) = products(visitor, event, &[]);
        let price_range = price_range(language, event);
        let on_sale = || event.ticket_types.iter().filter(|known| !known.retired);
        let companion = on_sale().find(|known| known.companion);
        Self {
            frame: visitor.frame(&event.name).of_event(shop, event),
            data: structured_data(visitor, event),
            image: Image::of_event(&shop.state, &event.event_id, about.picture.as_deref()),
            hall: event
                .chart_id
                .as_ref()
                .filter(|_| event.has_seats())
                .map(|chart| format!("/hall/{chart}.svg")),
            shown,
            description: about.description.as_deref().map(|it| Text::of(it, 2)),
            price_range,
            is_free: event.is_free(),
            is_over: matches!(event.sale(), SaleState::Closed | SaleState::Cancelled),
            facts,
            type_names: on_sale().map(|known| event.label(&known.name)).collect(),
            companion: companion.map_or(String::new(), |known| {
                fill(t.companion_who, &[event.label(&known.name)])
            }),
            opening: (event.sale() == SaleState::Scheduled && !event.sells_in_phases())
                .then(|| Opening::new(language, &event.opens_at, event.queue.is_some())),
            days: event.days.iter().map(|it| day(language, event, it)).collect(),
            prices: prices(language, event),
            products,
            festival,
            waiting_list: None,
            extras: extras_link(visitor, event, &[]),
            limit: fill(t.limit, &[&limit]),
            ask_to_return: match about.after_sale.as_ref().and_then(|rules| rules.returns) {
                Some(_) => String::new(),
                None => fill(t.ask_to_return, &[event.seller().unwrap_or(&event.venue)]),
            },
            action: action(visitor, event),
            other_dates: None,
            tour: None,
            promo: None,
            have_code: code_link(language, event),
            event,
        }
    }

    /// Whether the quantity is chosen on this page.
    pub fn is_simple(&self) -> bool {
        matches!(self.action, Action::Reserve(_))
    }

    /// Adds the link to the event's tour. While it sells in phases, the button leads to one of them.
    pub fn with_tour(mut self, visitor: &Visitor, tour: &TourView) -> Self {
        let r = TourTexts::of(visitor.language);
        let label = match upcoming(tour, visitor.shop.now()).count() {
            0 | 1 => (self.event.sells_in_phases()).then(|| r.see_sale_dates.to_owned()),
            nights => Some(fill(r.all_nights, &[&nights.to_string()])),
        };
        self.tour = label.map(|label| (format!("{}/tour", self.event.public_path()), label));
        if tour.nights.len() > 1 {
            self.limit = format!("{} {}", self.limit, r.limit_counts);
        }
        if self.event.sells_in_phases()
            && matches!(self.event.sale(), SaleState::Scheduled | SaleState::Open)
            && let Some(phase) = phases::main_phase(tour, visitor.shop.now())
        {
            self.action = Action::Phase {
                name: phase.name.clone(),
                path: phases::room_path(phase),
                label: phases::button(visitor, phase),
                joins: phase.access == Access::Everybody && phase.ballot.is_none(),
            };
        }
        self
    }
}

/// The description's first paragraph; empty without one.
pub fn first_line(event: &EventView) -> String {
    let text = event.about.description.as_deref().unwrap_or_default();
    Text::of(text, 2).first_words().to_owned()
}

/// Where a visitor of the event goes on from another page, and the text of the link.
pub fn way_on(visitor: &Visitor, event: &EventView) -> (String, &'static str) {
    match action(visitor, event) {
        Action::Link(path, text, _) if event.sale() == SaleState::Open => (path, text),
        _ => (event.public_path(), PageTexts::of(visitor.language).more_about),
    }
}

fn action(visitor: &Visitor, event: &EventView) -> Action {
    let t = PageTexts::of(visitor.language);
    let problem = |code: Code| Action::None(problem_text(visitor.language, code));
    let path = format!("/e/{}", event.event_id);
    match event.sale() {
        SaleState::Closed => problem(Code::SALE_CLOSED),
        SaleState::Cancelled => Action::None(cancelled(t, event)),
        SaleState::Paused => problem(Code::SALE_PAUSED),
        SaleState::SoldOut => Action::None(ProblemText::new(t.sold_out, "")),
        SaleState::Scheduled | SaleState::Open if event.sells_in_phases() => Action::Link(
            format!("{path}/tour"),
            TourTexts::of(visitor.language).see_sale_dates,
            "",
        ),
        SaleState::Scheduled | SaleState::Open if event.queue.is_some() => Action::Join,
        SaleState::Open => Action::Link(format!("{path}/seats"), t.choose(event), ""),
        SaleState::Scheduled if visitor.is_signed_in() => Action::None(ProblemText::new(t.ready, t.ready_more)),
        SaleState::Scheduled => Action::Link(
            format!("/signin?return_to={}", encode(&path)),
            t.sign_in_now,
            t.sign_in_now_hint,
        ),
    }
}

/// The notice of a cancelled event.
pub fn cancelled(t: &PageTexts, event: &EventView) -> ProblemText {
    let explanation = if event.is_free() {
        t.tickets_void
    } else {
        t.is_cancelled_more
    };
    ProblemText::new(t.is_cancelled, explanation)
}

fn extras_link(visitor: &Visitor, event: &EventView, unlocked: &[String]) -> Option<(&'static str, String)> {
    extras_links::link(visitor, event, unlocked).filter(|_| event.sale() != SaleState::Scheduled)
}

fn products(visitor: &Visitor, event: &EventView, unlocked: &[String]) -> (Products, Option<Festival>) {
    let listing = Listing::without_quantities(visitor.language, event, unlocked);
    if is_festival(event) {
        (Products::default(), Some(Festival::of(visitor, listing)))
    } else {
        (listing.tickets(), None)
    }
}

fn prices(language: Language, event: &EventView) -> Vec<PriceLine> {
    if !event.has_seats() {
        return Vec::new();
    }
    let t = PageTexts::of(language);
    let types = event.ticket_types.iter().map(|it| (it.name.clone(), it.retired));
    let types: Vec<(String, bool)> = if event.ticket_types.is_empty() {
        vec![(String::new(), false)]
    } else {
        types.collect()
    };
    let line = |category: &Category<'_>| {
        let sections = &category.sections;
        let available = sections.iter().map(|section| section.counts.available).sum();
        let held: u64 = sections.iter().map(|section| section.counts.held).sum();
        let first = category.first();
        let prices = std::iter::once(&first.price).chain(&first.type_prices);
        let named = category.name.map(str::to_owned);
        PriceLine {
            letter: category.letter,
            sections: named.unwrap_or_else(|| names(t, &category.section_names())),
            prices: types
                .iter()
                .zip(prices)
                .filter(|((_, is_retired), _)| !is_retired)
                .map(|((kind, _), amount)| {
                    let price = if first.excluded_types.contains(kind) {
                        "–".to_owned()
                    } else {
                        ticket_price(language, *amount, &event.currency)
                    };
                    (event.label(kind).to_owned(), price)
                })
                .collect(),
            left: match available {
                0 if event.sale() == SaleState::Open && held > 0 => t.reserved.to_owned(),
                0 => t.sold_out.to_owned(),
                few if few < FEW_IN_CATEGORY => fill(t.left, &[&number(language, few)]),
                _ => String::new(),
            },
            is_gone: available == 0,
        }
    };
    let categories = categories(event);
    let in_hall = categories.iter().filter(|it| it.first().area.is_none());
    in_hall.map(line).collect()
}

fn names(t: &PageTexts, sections: &[&str]) -> String {
    match sections.len().checked_sub(NAMED_SECTIONS_MAX) {
        // The name of a single further section takes no more room.
        None | Some(0 | 1) => sections.join(", "),
        Some(more) => fill(
            t.and_more,
            &[&sections[..NAMED_SECTIONS_MAX].join(", "), &more.to_string()],
        ),
    }
}
