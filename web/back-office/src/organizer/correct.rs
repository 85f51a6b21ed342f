//! `/organizer/events/{id}/correct`: prices, limits, seats that are for sale, and the begin of the sale of a published
//! event.
//!
//! The page first shows old and new side by side, and changes the event with a second click.

use std::collections::{BTreeMap, BTreeSet};

use api_types::client::calls;
use api_types::events::{Amount, ChangeRequest, EarlierValues, EventView, SaleState, SeatMap, SectionCorrection};
use api_types::office::BlockingRequest;
use askama::Template;
use catalogue::text;
use jiff::tz::TimeZone;
use ledger::limits::STANDING_CAPACITY_MAX;
use locale::format::{fill, number, ticket_price};
use serde::Serialize;
use web::shop::categories::letter;
use web::shop::format::event_time;
use web::shop::{Failure, Form, Frame, Id, Language, PageResult, Shop, Visitor, invalid_form, private_html, redirect};

use super::all_dates::{Change, DateChoice, is_all};
use super::confirmation::has_changed;
use super::event::require_own;
use super::form_state::FormState;
use super::limits::count;
use super::times::{from_field, to_field};
use super::{amounts, held_back, tax_question, ticket_types};
use crate::texts::{AreaSetupTexts, CorrectTexts, OrganizerTexts, TaxTexts, TimelineTexts};

const PER_ORDER_MAX: u64 = 64;
const PER_PERSON_MAX: u64 = 65_535;
/// The API's limit.
const SEATS_PER_REQUEST: usize = 5_000;

#[derive(Template)]
#[template(path = "organizer/correct.html")]
struct CorrectPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    c: &'static CorrectTexts,
    /// `None` without areas.
    areas: Option<&'static AreaSetupTexts>,
    id: String,
    version: u64,
    input: FormState,
    lines: Vec<Line>,
    dates: DateChoice,
    has_hall: bool,
    can_move_opening: bool,
    /// Empty unless the event is in a tour.
    limit_more: &'static str,
    /// Descriptions of the changes. Empty before the first click.
    changes: Vec<String>,
    /// The texts of the question about tax, while it is open.
    tax_question: Option<&'static TaxTexts>,
    message: &'static str,
}

/// The places of one price.
struct Line {
    letter: &'static str,
    name: String,
    /// Field, label and present price of each ticket type that is on sale.
    prices: Vec<(String, String, String)>,
    /// Field of the number of places; empty if they have numbers.
    places: String,
}

/// The event before the correction.
struct CurrentEvent {
    can_move_opening: bool,
    event: EventView,
    dates: DateChoice,

    /// The seats that are not for sale, as [`held_back`] writes them.
    held_back: String,
    /// Their ids.
    blocked: BTreeSet<String>,
}

impl CurrentEvent {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        require_own(caller, id).await?;
        let event = caller.send(calls::event_show(id)).await?;
        let map: SeatMap = caller.send(calls::seats(id).answered_with()).await?;
        let blocked = map.sections.iter().flat_map(|section| section.blocked_seats());
        let blocked: BTreeSet<String> = blocked.collect();
        let hall = visitor.shop.hall(&event);
        let opens_later = text::parse_time(&event.opens_at) > Some(visitor.shop.now());
        let held_back = hall.as_ref().map(|loaded| held_back::of_ids(&loaded.hall, &blocked));
        Ok(Self {
            dates: DateChoice::of(visitor, &event).await?,
            can_move_opening: event.sale() == SaleState::Scheduled || event.sale() == SaleState::Paused && opens_later,
            event,

            held_back: held_back.unwrap_or_default(),
            blocked,
        })
    }

    /// Sections by price, with their fields in the form. Areas have a page of their own.
    fn lines(&self) -> Vec<(usize, Vec<usize>)> {
        let sections = self.event.sections.iter().enumerate();
        let sections = sections.filter(|(_, section)| section.area.is_none());
        let sections = sections.map(|(at, section)| (usize::from(section.zone), at));
        if self.event.chart_id.is_none() {
            return sections.map(|(zone, at)| (zone, vec![at])).collect();
        }
        let mut zones = BTreeMap::<usize, Vec<usize>>::new();
        for (zone, at) in sections {
            zones.entry(zone).or_default().push(at);
        }
        zones.into_iter().collect()
    }

    fn name(&self, section: usize) -> &str {
        let section = &self.event.sections[section];
        section.category_name.as_deref().unwrap_or(&section.name)
    }

    /// Number and price of each ticket type that is on sale.
    fn prices(&self, section: usize) -> Vec<(usize, u64)> {
        let (section, types) = (&self.event.sections[section], &self.event.ticket_types);
        let all = std::iter::once(&section.price).chain(&section.type_prices);
        let is_on_sale = |(kind, _): &(usize, u64)| {
            types
                .get(*kind)
                .is_none_or(|it| !it.retired && !section.excluded_types.contains(&it.name))
        };
        all.copied().enumerate().filter(is_on_sale).collect()
    }

    /// Number of places without numbers; `None` for seats.
    fn places(&self, section: usize) -> Option<u64> {
        let section = &self.event.sections[section];
        let is_standing = section.seats_per_row.is_none();
        (is_standing && self.event.chart_id.is_none()).then_some(section.counts.capacity)
    }

    fn input(&self) -> FormState {
        let event = &self.event;
        let mut input = FormState::default();
        for (line, (_, sections)) in self.lines().iter().enumerate() {
            let Some(first) = sections.first() else {
                continue;
            };
            for (kind, price) in self.prices(*first) {
                let price = amounts::write(price, &event.currency);
                input.set(&format!("price-{line}-{kind}"), price);
            }
            if let Some(places) = self.places(*first) {
                input.set(&format!("places-{line}"), places.to_string());
            }
        }
        input.set("limit", event.max_per_buyer.to_string());
        input.set("order_limit", event.max_per_order.to_string());
        let zone = event.about.time_zone.as_deref().unwrap_or_default();
        input.set("opens", to_field(Some(&event.opens_at), zone));
        input.set("held_back", self.held_back.clone());
        input
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let current = CurrentEvent::read(visitor, &id).await?;
    let input = current.input();
    Ok(private_html(&CorrectPage::new(visitor, &current, input)))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let current = CurrentEvent::read(visitor, &id).await?;
    let mut input = FormState::of(&form);
    let language = visitor.language;
    let (o, c) = (OrganizerTexts::of(language), CorrectTexts::of(language));
    let mut difference = Difference::read(&visitor.shop, o, c, language, &current, &mut input);
    let mut page = CorrectPage::new(visitor, &current, input);
    if page.input.faults() > 0 {
        return Ok(invalid_form(&page));
    }
    let asks_for_tax = tax_question::is_open_for_change(visitor.person()?, &current.event, &difference.request).await?;
    let is_confirmed = match form.get("action") {
        "apply" => !asks_for_tax,
        action => action == "apply_without_tax",
    };
    let is_reviewed = !has_changed(&mut page.input, &difference);
    if is_confirmed && is_reviewed {
        // The dates are chosen on the review itself, so they are no part of its digest.
        difference.request.all_dates = is_all(form.get("dates"));
        difference.request.earlier = difference.request.all_dates.then(|| EarlierValues {
            opens_at: Some(current.event.opens_at.clone()),
            ..EarlierValues::default()
        });
        difference.request.expected_version = form.expected_version();
        return difference.apply(visitor, &id).await;
    }
    page.changes = difference.words;
    page.tax_question = asks_for_tax.then(|| TaxTexts::of(language));
    page.message = if page.changes.is_empty() {
        c.nothing
    } else if is_confirmed {
        o.review_changed
    } else {
        ""
    };
    Ok(private_html(&page))
}

/// The changes that the form makes to the event.
#[derive(Serialize)]
struct Difference {
    request: ChangeRequest,
    /// Seats that are not for sale any more, and those that are again. All others stay as they are, also seats that a
    /// customer has and that are blocked when they become free.
    blocked: Vec<String>,
    released: Vec<String>,
    words: Vec<String>,
}

impl Difference {
    fn read(
        shop: &Shop,
        o: &OrganizerTexts,
        c: &CorrectTexts,
        language: Language,
        current: &CurrentEvent,
        input: &mut FormState,
    ) -> Self {
        let mut difference = Self {
            request: ChangeRequest::default(),
            blocked: Vec::new(),
            released: Vec::new(),
            words: Vec::new(),
        };
        difference.prices(o, c, language, current, input);
        let event = &current.event;
        let mut limit = |field: &str, label: &str, before: u16, max: u64| {
            let after = count(o, input, field, max);
            if input.text(field).is_empty() {
                input.refuse(field, o.no_number);
            }
            let after = after.filter(|after| *after != u64::from(before))?;
            let numbers = [before.into(), after].map(|count| number(language, count));
            difference.note(c, label, &numbers);
            u16::try_from(after).ok()
        };
        let per_buyer = limit("limit", o.limit, event.max_per_buyer, PER_PERSON_MAX);
        let per_order = limit("order_limit", o.order_limit, event.max_per_order, PER_ORDER_MAX);
        let per_person = per_buyer.unwrap_or(event.max_per_buyer);
        super::limits::check_reachable(o, input, per_order.map(u64::from), per_person.into());
        difference.request.max_per_buyer = per_buyer;
        difference.request.max_per_order = per_order;
        difference.opening(o, c, language, current, input, shop);
        if let Some(loaded) = shop.hall(event)
            && input.text("held_back") != current.held_back
        {
            match held_back::read(&loaded.hall, input.get("held_back")) {
                Err(line) => input.refuse("held_back", fill(c.no_seats, &[&line])),
                Ok(seats) => {
                    let after = held_back::ids(&loaded.hall, &seats);
                    let after: BTreeSet<String> = after.into_iter().collect();
                    let counts = [current.blocked.len(), after.len()];
                    let counts = counts.map(|seats| fill(c.seats, &[&number(language, seats as u64)]));
                    difference.note(c, c.held_back, &counts);
                    difference.blocked = after.difference(&current.blocked).cloned().collect();
                    difference.released = current.blocked.difference(&after).cloned().collect();
                }
            }
        }
        difference
    }

    async fn apply(self, visitor: &Visitor, id: &str) -> PageResult {
        let caller = visitor.person()?;
        let back = format!("/organizer/events/{id}/live?done=saved");
        let response = if self.request.corrections().is_empty() {
            redirect(&back)
        } else {
            let change = Change::Event(Box::new(self.request));
            change.apply(visitor, id, &back).await?
        };
        let blocks = self
            .blocked
            .chunks(SEATS_PER_REQUEST)
            .map(|part| (part.to_vec(), Vec::new()));
        let releases = self
            .released
            .chunks(SEATS_PER_REQUEST)
            .map(|part| (Vec::new(), part.to_vec()));
        let parts: Vec<_> = blocks.chain(releases).collect();
        for (block, release) in parts {
            let request = BlockingRequest {
                block,
                release,
                ..BlockingRequest::default()
            };
            caller.send(calls::seats_change(id, &request)).await?;
        }
        Ok(response)
    }

    fn note(&mut self, c: &CorrectTexts, what: &str, [before, after]: &[String; 2]) {
        let change = fill(c.instead, &[before, after]);
        self.words.push(format!("{what}: {change}"));
    }

    fn prices(
        &mut self,
        o: &OrganizerTexts,
        c: &CorrectTexts,
        language: Language,
        current: &CurrentEvent,
        input: &mut FormState,
    ) {
        let currency = &current.event.currency;
        // Only edited prices are sent, so that other dates keep the rest of theirs.
        let mut by_type = BTreeMap::new();
        for (line, (_, members)) in current.lines().iter().enumerate() {
            let Some(first) = members.first() else {
                continue;
            };
            let name = current.name(*first);
            for (kind, before) in current.prices(*first) {
                let field = format!("price-{line}-{kind}");
                let Some(after) = amounts::read(input.text(&field), currency) else {
                    input.refuse(&field, o.no_amount);
                    continue;
                };
                if after != before {
                    let prices = [before, after].map(|it| ticket_price(language, it, currency));
                    let label = match current.event.ticket_types.get(kind) {
                        Some(kind) => format!("{name}, {}", kind.name),
                        None => name.to_owned(),
                    };
                    self.note(c, &label, &prices);
                    let unchanged = || ticket_types::select(&current.event, kind);
                    let change = by_type.entry(kind).or_insert_with(unchanged);
                    change.prices.insert(name.to_owned(), Amount(after));
                }
            }
            let field = format!("places-{line}");
            let places = current.places(*first);
            if let Some(places) = places {
                let after = count(o, input, &field, STANDING_CAPACITY_MAX.into());
                if input.text(&field).is_empty() {
                    input.refuse(&field, o.no_number);
                }
                if let Some(after) = after.filter(|after| *after != places) {
                    let counts = [places, after].map(|count| number(language, count));
                    self.note(c, &format!("{name}, {}", c.places), &counts);
                    self.request.sections.push(SectionCorrection {
                        name: name.to_owned(),
                        capacity: u32::try_from(after).ok(),
                        ..SectionCorrection::default()
                    });
                }
            }
        }
        self.request.ticket_types = by_type.into_values().collect();
    }

    fn opening(
        &mut self,
        o: &OrganizerTexts,
        c: &CorrectTexts,
        language: Language,
        current: &CurrentEvent,
        input: &mut FormState,
        shop: &Shop,
    ) {
        let event = &current.event;
        let zone = event.about.time_zone.as_deref();
        let before = to_field(Some(&event.opens_at), zone.unwrap_or_default());
        if !current.can_move_opening || input.text("opens") == before {
            return;
        }
        let clock = TimeZone::get(zone.unwrap_or_default()).unwrap_or(TimeZone::UTC);
        match from_field(input.text("opens"), &clock) {
            None => input.refuse("opens", o.no_time),
            Some(at) if at <= shop.now() => input.refuse("opens", o.in_past),
            Some(at) => {
                let at = text::time(at);
                let times = [&event.opens_at, &at].map(|at| event_time(language, Some(at), zone));
                self.note(c, c.opens, &times);
                self.request.opens_at = Some(at);
            }
        }
    }
}

impl CorrectPage {
    fn new(visitor: &Visitor, current: &CurrentEvent, input: FormState) -> Self {
        let language = visitor.language;
        let c = CorrectTexts::of(language);
        let event = &current.event;
        let line = |(line, (zone, sections)): (usize, (usize, Vec<usize>))| {
            let first = sections.first().copied().unwrap_or_default();
            let price = |(kind, price): (usize, u64)| {
                let price = ticket_price(language, price, &event.currency);
                let label = event.ticket_types.get(kind).map_or(c.price, |it| it.name.as_str());
                (format!("price-{line}-{kind}"), label.to_owned(), fill(c.now, &[&price]))
            };
            Line {
                letter: letter(zone),
                name: current.name(first).to_owned(),
                prices: current.prices(first).into_iter().map(price).collect(),
                places: match current.places(first) {
                    Some(_) => format!("places-{line}"),
                    None => String::new(),
                },
            }
        };
        Self {
            frame: visitor.frame(if event.has_seats() {
                c.title
            } else {
                c.title_without_seats
            }),
            o: OrganizerTexts::of(language),
            c,
            areas: event.areas.first().map(|_| AreaSetupTexts::of(language)),
            id: event.event_id.clone(),
            version: event.version,
            input,
            lines: current.lines().into_iter().enumerate().map(line).collect(),
            dates: current.dates,
            limit_more: event
                .tour
                .as_ref()
                .map_or("", |_| TimelineTexts::of(language).limit_of_tour),
            has_hall: event.chart_id.is_some(),
            can_move_opening: current.can_move_opening,
            changes: Vec::new(),
            tax_question: None,
            message: "",
        }
    }
}
