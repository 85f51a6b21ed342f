//! `/organizer/events/{id}/counter`: box office sales. Two tickets take three taps: the category, the payment method, and `Print`.
//! Telephone customers can get a reservation until a given day. With `rows`, the page sells the seats that were chosen on the map.

use api_types::client::calls;
use api_types::events::{EventView, SectionView};
use api_types::office::{OfficePayRequest, OfficeRequest};
use api_types::orders::{OrderState, OrderView, TicketTypesRequest};
use api_types::problem::Code;
use api_types::reserve::{BestAvailable, StandingWant};
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::StatusCode;
use jiff::tz::TimeZone;
use locale::format::{decimals, fill, known, price};
use serde::Deserialize;

use super::counter_seats::WantedSeats;
use super::event::require_own;
use super::form_state::FormState;
use super::times::from_field;
use crate::shop::Shop;
use crate::shop::api_client::Refusal;
use crate::shop::categories::{letter, zones};
use crate::shop::format::{event_time, number, ticket_price};
use crate::shop::frame::Frame;
use crate::shop::pages::{Id, Params};
use crate::shop::places::names_of_order;
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::Language;
use crate::shop::visitor::{Failure, Form, Visitor};
use crate::texts::{CounterTexts, OrganizerTexts, PageTexts};

/// Buttons for the number of tickets.
const COUNTS: usize = 8;
const TICKETS: &str = "2";
/// Common notes, in minor units.
const NOTES: [u64; 5] = [1_000, 2_000, 5_000, 10_000, 20_000];

#[derive(Template)]
#[template(path = "organizer/counter.html")]
struct CounterPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    k: &'static CounterTexts,
    id: String,
    name: String,
    when: String,
    typed: FormState,
    counts: Vec<Count>,
    zones: Vec<Zone>,
    has_seats: bool,
    /// Instead of the best seats of a zone.
    wanted: Option<WantedSeats>,
    /// ISO 4217, and its decimals.
    currency: (String, u8),
    key: String,
    /// What was sold last.
    sold: Option<Sold>,
}

/// How many tickets of one type.
struct Count {
    field: String,
    label: String,
    choices: Vec<String>,
}

/// The places of one price.
struct Zone {
    number: String,
    letter: &'static str,
    name: String,
    prices: String,
    /// The same in minor units, for the sum that the page shows.
    amounts: String,
    left: String,
}

struct Sold {
    order: String,
    words: String,
    /// What people get back for common notes.
    change: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// The order that was sold before, and how.
    sold: String,
    by: String,
    rows: String,
}

impl CounterPage {
    async fn read(
        shop: &Shop,
        visitor: &Visitor,
        id: &str,
        rows: &str,
    ) -> Result<(Self, EventView), Failure> {
        let caller = visitor.person()?;
        require_own(shop, caller, id).await?;
        let event = shop.api.send(caller, calls::event_show(id)).await?;
        let language = visitor.language;
        let k = CounterTexts::of(language);
        let zone = |(zone, sections): (usize, Vec<&SectionView>)| {
            let first = sections.first().expect("a zone has sections");
            let prices = std::iter::once(&first.price).chain(&first.type_prices);
            let prices = prices.map(|amount| ticket_price(language, *amount, &event.currency));
            let left = sections
                .iter()
                .map(|section| section.counts.available)
                .sum();
            let names = sections.iter().map(|section| section.name.as_str());
            Zone {
                number: zone.to_string(),
                letter: letter(zone),
                name: first
                    .category_name
                    .clone()
                    .unwrap_or_else(|| names.collect::<Vec<_>>().join(", ")),
                prices: prices.collect::<Vec<_>>().join(" / "),
                amounts: amounts(first),
                left: fill(k.left, &[&number(language, left)]),
            }
        };
        let wanted = WantedSeats::read(shop, caller, &event, rows).await?;
        // Of chosen seats, those without another type have the first one.
        let counts = counts(k, &event).into_iter().skip(wanted.iter().count());
        let mut typed = FormState::default();
        typed.set("count-0", TICKETS);
        let about = &event.about;
        let page = Self {
            frame: visitor.frame(shop, k.title).with_script("counter.js"),
            o: OrganizerTexts::of(language),
            k,
            id: id.to_owned(),
            name: event.name.clone(),
            when: event_time(
                language,
                about.starts_at.as_deref(),
                about.time_zone.as_deref(),
            ),
            typed,
            counts: counts.collect(),
            has_seats: event.has_seats(),
            wanted,
            currency: (event.currency.clone(), decimals(&event.currency) as u8),
            zones: zones(&event).into_iter().map(zone).collect(),
            key: shop.new_key(),
            sold: None,
        };
        Ok((page, event))
    }
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(query): Params<PageQuery>,
) -> Result<Response, Failure> {
    let (mut page, _) = CounterPage::read(&shop, &visitor, &id, &query.rows).await?;
    if !query.sold.is_empty() {
        let order = shop
            .api
            .send(visitor.person()?, calls::order_show(&query.sold))
            .await?;
        page.sold = Some(Sold::new(visitor.language, order, query.by == "cash"));
    }
    Ok(private_html(&page))
}

impl Sold {
    fn new(language: Language, order: OrderView, is_cash: bool) -> Self {
        let k = CounterTexts::of(language);
        let (amount, currency) = (order.price.amount, &order.price.currency);
        let notes = NOTES.into_iter();
        let notes = notes.filter(|note| is_cash && amount > 0 && *note > amount);
        let change = |note: u64| {
            let [note, back] = [note, note - amount].map(|sum| price(language, sum, currency));
            fill(k.change, &[&note, &back])
        };
        let seats = names_of_order(PageTexts::of(language), &order);
        Self {
            words: format!("{seats}. {}", ticket_price(language, amount, currency)),
            change: notes.take(2).map(change).collect(),
            order: order.order_id,
        }
    }
}

pub async fn sell(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let (mut page, event) = CounterPage::read(&shop, &visitor, &id, form.get("rows")).await?;
    page.typed = FormState::of(&form);
    let refused = |page: CounterPage| {
        Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response())
    };
    let method = form.get("pay");
    let mut types = types(&event, &form);
    let wanted = match &page.wanted {
        Some(wanted) => wanted
            .request(&event, &mut types)
            .ok_or(page.k.more_than_seats),
        None => {
            let count = u8::try_from(types.len()).unwrap_or(0);
            seats(&event, form.get("zone"), count).ok_or(page.k.no_zone)
        }
    };
    let mut request = match wanted {
        Ok(request) => request,
        Err(why) => {
            page.typed.refuse("zone", why);
            return refused(page);
        }
    };
    request.language = visitor.language;
    request.email = known(page.typed.text("email"));
    request.name = known(page.typed.text("name"));
    let is_paid_later = method == "later";
    if is_paid_later {
        let zone = event.about.time_zone.as_deref().unwrap_or_default();
        let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
        let evening = format!("{}T23:59", page.typed.text("until"));
        let Some(until) = from_field(&evening, &zone) else {
            page.typed.refuse("until", page.k.no_day);
            return refused(page);
        };
        request.until = Some(text::time(until));
    }
    // A second click finds the order that the first one has made.
    let call = calls::office_reserve(&request).key(form.get("key"));
    let order = match shop.api.send(caller, call).await {
        Ok(order) => order,
        Err(refusal) => {
            explain(&mut page, refusal)?;
            return refused(page);
        }
    };
    if !event.ticket_types.is_empty() && matches!(order.state(), OrderState::Pending) {
        let call = calls::order_ticket_types(&order.order_id, &TicketTypesRequest { types });
        match shop.api.send(caller, call).await {
            Ok(_) => {}
            // More companions than wheelchair spaces. The next try opens another order.
            Err(refusal) if refusal.text("field") == Some("types") => {
                shop.api
                    .send(caller, calls::office_release(&order.order_id))
                    .await?;
                let why = PageTexts::of(visitor.language).companion_only;
                page.typed.refuse("zone", why);
                return refused(page);
            }
            Err(refusal) => return Err(refusal.into()),
        }
    }
    if is_paid_later {
        let path = format!("/organizer/orders/{}?done=reserved", order.order_id);
        return Ok(redirect(&path));
    }
    let payment = OfficePayRequest {
        method: method.to_owned(),
        price: None,
    };
    let call = calls::office_pay(&order.order_id, &payment).key(form.get("key"));
    shop.api.send(caller, call).await?;
    Ok(redirect(&format!(
        "/organizer/events/{id}/counter?sold={}&by={method}",
        order.order_id
    )))
}

/// The price of each ticket type, with spaces between them.
pub fn amounts(section: &SectionView) -> String {
    let prices = std::iter::once(&section.price).chain(&section.type_prices);
    prices.map(u64::to_string).collect::<Vec<_>>().join(" ")
}

/// Without ticket types there is one number.
fn counts(k: &CounterTexts, event: &EventView) -> Vec<Count> {
    let names = event.ticket_types.iter().map(|kind| kind.name.clone());
    let labels = match event.ticket_types.is_empty() {
        true => vec![k.count.to_owned()],
        false => names.collect(),
    };
    let least = usize::from(labels.len() == 1);
    let choices = (least..=COUNTS).map(|count| count.to_string());
    let choices: Vec<String> = choices.collect();
    let count = |(number, label)| Count {
        field: format!("count-{number}"),
        label,
        choices: choices.clone(),
    };
    labels.into_iter().enumerate().map(count).collect()
}

/// The ticket type of each seat that is wanted.
fn types(event: &EventView, form: &Form) -> Vec<String> {
    let types = event.ticket_types.iter().map(|kind| kind.name.as_str());
    let types: Vec<&str> = match event.ticket_types.is_empty() {
        true => vec![""],
        false => types.collect(),
    };
    let wanted = types.iter().enumerate().flat_map(|(number, name)| {
        let count = form.get(&format!("count-{number}")).parse().unwrap_or(0);
        std::iter::repeat_n((*name).to_owned(), count.min(COUNTS))
    });
    wanted.collect()
}

/// A request for the best seats of a price zone, or for general admission. `None` if there is no such price, or too few places.
pub fn seats(event: &EventView, zone: &str, count: u8) -> Option<OfficeRequest> {
    let zones = zones(event);
    let (_, sections) = zones
        .iter()
        .find(|(number, _)| number.to_string() == zone)?;
    let (seated, standing): (Vec<&&SectionView>, Vec<&&SectionView>) = sections
        .iter()
        .partition(|section| section.seats_per_row.is_some());
    let names = |sections: &[&&SectionView]| -> Vec<String> {
        sections
            .iter()
            .map(|section| section.name.clone())
            .collect()
    };
    let free = standing
        .iter()
        .find(|section| section.counts.available >= count.into());
    let mut request = OfficeRequest {
        event_id: event.event_id.clone(),
        ..OfficeRequest::default()
    };
    if seated.is_empty() {
        let section = free?.name.clone();
        request.general_admission = vec![StandingWant { section, count }];
    } else {
        request.best_available = Some(BestAvailable {
            count,
            sections: names(&seated),
            ..BestAvailable::default()
        });
    }
    Some(request)
}

fn explain(page: &mut CounterPage, refusal: Refusal) -> Result<(), Failure> {
    let (field, why) = match (refusal.code(), refusal.text("field")) {
        (Some(Code::SEAT_TAKEN), _) if page.wanted.is_some() => ("zone", page.k.taken),
        (Some(Code::NOT_ENOUGH_SEATS | Code::SEAT_TAKEN), _) => ("zone", page.k.not_enough),
        (_, Some("seat_ids" | "best_available.count" | "general_admission[0].count")) => {
            ("zone", page.k.too_many)
        }
        (_, Some("until")) => ("until", page.k.no_day),
        (_, Some("email")) => ("email", page.k.no_email),
        (_, Some("name")) => ("name", page.o.strange_letters),
        _ => return Err(refusal.into()),
    };
    page.typed.refuse(field, why);
    Ok(())
}
