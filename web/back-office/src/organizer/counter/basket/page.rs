//! `/organizer/counter`: the orders of a basket with their total, and after a payment the change and the orders that
//! are not paid.

use api_types::client::calls;
use api_types::events::{EventView, ListQuery};
use api_types::orders::OrderState;
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use ledger::Timestamp;
use locale::format::{fill, price};
use web::shop::event_facts::dates;
use web::shop::format::{deadline, event_time, number};
use web::shop::texts::problem_text;
use web::shop::{Failure, Frame, Language, PageResult, Params, Visitor, private_html_with};

use super::{Basket, BasketQuery, Line, ORDERS_MAX, OrderIds, sum};
use crate::organizer::counter::cash::{self, PaymentKey};
use crate::organizer::counter::summary::Summary;
use crate::organizer::form_state::FormState;
use crate::texts::{CounterTexts, OrganizerTexts};

/// The API's limit for one page of events.
const DATES_MAX: usize = 500;
/// How long after its end, or else its start, a date is still offered.
const LATE_MS: u64 = 2 * 3_600_000;

#[derive(Template)]
#[template(path = "organizer/counter_basket.html")]
struct BasketPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    k: &'static CounterTexts,
    input: FormState,
    lines: Vec<LineView>,
    result: Option<PaymentResult>,
    /// Whether an order cannot be read, or is still being paid.
    is_waiting: bool,
    /// Whether the change is not known yet, so that the sale cannot be finished.
    is_pending: bool,
    is_complete: bool,
    due: Vec<(String, u64)>,
    total: String,
    /// Empty if nothing can be paid now.
    payments: Vec<PaymentKey>,
    dates: Vec<DateOption>,
    /// The first paid order, and the others.
    printed: Option<(String, String)>,
    next: String,
}

#[derive(Default)]
struct LineView {
    id: String,
    name: String,
    when: String,
    /// `None` unless the order has seats.
    summary: Option<Summary>,
    status: String,
    is_paid: bool,
    can_remove: bool,
}

struct DateOption {
    id: String,
    label: String,
    is_selected: bool,
}

struct PaymentResult {
    title: &'static str,
    /// The total of the orders that the payment has paid.
    paid: String,
    /// The clerk's instruction for `amount`; empty if no money moves, or if the amount is not known yet.
    instruction: &'static str,
    amount: String,
    pieces: String,
    /// Why an order was refused; empty if none was.
    cause: &'static str,
    is_pending: bool,
}

pub async fn show(visitor: &Visitor, Params(query): Params<BasketQuery>) -> PageResult {
    let basket = Basket::read(visitor.person()?, &OrderIds::parse(&query.orders)?).await?;
    render(visitor, &basket, &query, FormState::default()).await
}

pub(super) async fn render(visitor: &Visitor, basket: &Basket, query: &BasketQuery, input: FormState) -> PageResult {
    if basket.lines.is_empty() {
        return Err(Failure::NotFound);
    }
    let (language, currency) = (visitor.language, basket.currency());
    let k = CounterTexts::of(language);
    let result = (!query.by.is_empty()).then(|| PaymentResult::new(language, basket, query));
    let is_pending = result.as_ref().is_some_and(|result| result.is_pending);
    let is_complete = basket.lines.iter().all(Line::is_paid);
    let has_room = !is_complete && !is_pending && basket.lines.len() < ORDERS_MAX;
    let dates = match basket.first_event().filter(|_| has_room) {
        Some(first) => date_options(visitor, basket, first).await?,
        None => Vec::new(),
    };
    let due = basket.due();
    let total = sum(due.iter().map(|(_, amount)| *amount));
    let paid = basket.ids(Line::is_paid).0;
    let line = |line: &Line| LineView::new(language, currency, line, query);
    let page = BasketPage {
        frame: visitor.frame(k.basket).with_script("counter.js"),
        o: OrganizerTexts::of(language),
        k,
        input,
        lines: basket.lines.iter().map(line).collect(),
        result,
        is_waiting: basket.lines.iter().any(is_unsettled),
        is_pending,
        is_complete,
        total: price(language, total, currency),
        payments: if due.is_empty() || is_pending {
            Vec::new()
        } else {
            cash::payment_keys(language, total, currency)
        },
        due,
        dates,
        printed: paid
            .split_first()
            .map(|(first, others)| (first.clone(), others.join(","))),
        next: basket.next_path(),
    };
    Ok(private_html_with(page.input.status(), &page))
}

fn is_unsettled(line: &Line) -> bool {
    matches!(line.state(), None | Some(OrderState::Processing))
}

fn is_in_payment(line: &Line, query: &BasketQuery) -> bool {
    query.paid.split(',').any(|id| id == line.id)
}

/// The events of the same house and currency. The first other date of the same production is selected.
async fn date_options(visitor: &Visitor, basket: &Basket, first: &EventView) -> Result<Vec<DateOption>, Failure> {
    let (language, now) = (visitor.language, visitor.shop.now());
    let query = ListQuery {
        organizer: Some(first.organizer.clone()),
        ends_from: Some(text::time(Timestamp(now.0.saturating_sub(LATE_MS)))),
        order: Some("start".to_owned()),
        limit: Some(DATES_MAX),
        ..ListQuery::default()
    };
    let call = calls::own_events().query(&query);
    let mut events = match visitor.person()?.send(call).await {
        Ok(list) => list.events,
        // The page must show what was paid also while the events of another shard cannot be counted.
        Err(refusal) if refusal.is_temporary() => Vec::new(),
        Err(refusal) => return Err(refusal.into()),
    };
    events.retain(|it| it.currency == first.currency && it.sale != "cancelled");
    let is_chosen = |id: &str| {
        let mut found = basket.lines.iter().filter_map(|line| line.found.as_ref());
        found.any(|(order, _)| order.event_id == id)
    };
    let selected = events
        .iter()
        .position(|it| it.production_id == first.production_id && !is_chosen(&it.event_id));
    let options = events.into_iter().enumerate().map(|(at, it)| {
        let when = event_time(language, it.starts_at.as_deref(), it.time_zone.as_deref());
        let left = number(language, it.counts.available);
        let parts = [it.name, when, fill(CounterTexts::of(language).left, &[&left])];
        let parts: Vec<String> = parts.into_iter().filter(|it| !it.is_empty()).collect();
        DateOption {
            id: it.event_id,
            label: parts.join(" · "),
            is_selected: selected == Some(at),
        }
    });
    Ok(options.collect())
}

impl LineView {
    fn new(language: Language, currency: &str, line: &Line, query: &BasketQuery) -> Self {
        let (k, id) = (CounterTexts::of(language), line.id.clone());
        let Some((order, event)) = &line.found else {
            return Self {
                id,
                name: k.order_unavailable.to_owned(),
                ..Self::default()
            };
        };
        let until = order.held_until.as_deref().unwrap_or_default();
        let until = deadline(language, until, event.about.time_zone.as_deref());
        let status = match order.state() {
            OrderState::Pending if event.currency != currency => k.other_currency.to_owned(),
            OrderState::Pending => fill(k.held_until, &[&until]),
            OrderState::Paid if is_in_payment(line, query) => k.paid.to_owned(),
            OrderState::Paid => k.paid_separately.to_owned(),
            OrderState::Processing => k.processing.to_owned(),
            OrderState::Refunded => k.undone.to_owned(),
            _ => k.no_longer_held.to_owned(),
        };
        Self {
            id,
            name: event.name.clone(),
            when: dates(language, event),
            summary: (!order.seats.is_empty()).then(|| Summary::new(language, event, order)),
            status,
            is_paid: line.is_paid(),
            can_remove: !line.is_paid() && !is_unsettled(line),
        }
    }
}

impl PaymentResult {
    fn new(language: Language, basket: &Basket, query: &BasketQuery) -> Self {
        let (k, currency) = (CounterTexts::of(language), basket.currency());
        let own = || basket.lines.iter().filter(|it| is_in_payment(it, query));
        let is_pending = own().any(is_unsettled);
        let paid = own().filter(|line| line.is_paid());
        let paid = sum(paid.filter_map(|line| line.amount_in(currency)));
        let change = query.given.saturating_sub(paid);
        let (instruction, amount, pieces) = match query.by.as_str() {
            _ if is_pending => ("", 0, String::new()),
            "cash" if query.given > 0 => (k.change, change, cash::pieces(language, change, currency)),
            "card" if paid > 0 => (k.card, paid, String::new()),
            _ => ("", 0, String::new()),
        };
        let sold = basket.lines.iter().filter(|line| line.is_paid()).count();
        let is_complete = sold == basket.lines.len();
        Self {
            title: match sold {
                _ if is_pending => k.processing,
                _ if is_complete => k.sold,
                0 => k.not_sold,
                _ => k.partly_sold,
            },
            paid: price(language, paid, currency),
            instruction,
            amount: price(language, amount, currency),
            pieces,
            cause: match Code::named(&query.refused).filter(|_| !is_complete) {
                None => "",
                Some(Code::PRICE_CHANGED) => k.changed,
                Some(code) => problem_text(language, code).title,
            },
            is_pending,
        }
    }
}
