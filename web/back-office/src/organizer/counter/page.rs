//! The counter's screen: three rows of keys beside the summary of the sale.

use std::ops::RangeInclusive;

use api_types::orders::OrderView;
use askama::Template;
use axum::response::Response;
use locale::format::fill;
use web::shop::categories::Category;
use web::shop::format::{number, ticket_price};
use web::shop::{Frame, Visitor, private_html_with};

use super::areas::AreaRow;
use super::basket::OrderIds;
use super::cash::PaymentKey;
use super::selection::{outside_areas, type_field};
use super::summary::{Outcome, Summary};
use super::{Counter, cash};
use crate::organizer::answer_fields::AnswerFields;
use crate::organizer::form_state::FormState;
use crate::organizer::offers::categories;
use crate::texts::{CodeTexts, CounterTexts, OrganizerTexts};

/// Numbers of tickets that have a key. Larger ones are in a menu.
const COUNT_KEYS: usize = 6;

#[derive(Template)]
#[template(path = "organizer/counter.html")]
struct CounterPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    k: &'static CounterTexts,
    c: &'static CodeTexts,
    id: String,
    path: String,
    key: String,
    input: FormState,
    counts: Vec<String>,
    more_counts: Vec<String>,
    zones: Vec<Zone>,
    areas: Vec<AreaRow>,
    has_seats: bool,
    /// Seats that were chosen on the map.
    rows: Option<String>,
    /// Field and name of each ticket type but the first.
    types: Vec<(String, String)>,
    type_counts: Vec<String>,
    payments: Vec<PaymentKey>,
    /// Value of the key with which the sale was paid.
    used_key: String,
    basket: OrderIds,
    /// Whether the proposal can become part of a sale with several dates.
    can_add: bool,
    answers: Option<AnswerFields>,
    needs_answers: bool,
    summary: Option<Summary>,
    outcome: Option<Outcome>,
}

/// A price category.
struct Zone {
    number: String,
    /// Its colour; empty if it is sold out.
    letter: &'static str,
    name: String,
    price: String,
    left: String,
}

fn numbers(range: RangeInclusive<usize>) -> Vec<String> {
    range.map(|number| number.to_string()).collect()
}

impl Counter<'_> {
    /// `order` is the proposal, or with an `outcome` the sale.
    pub(super) fn render(mut self, visitor: &Visitor, order: Option<&OrderView>, outcome: Option<Outcome>) -> Response {
        self.input.set("count", self.count().to_string());
        let status = self.input.status();
        let (language, event) = (self.language, &self.event);
        let types = order.into_iter().flat_map(|it| self.further_types(it));
        let types = types.filter(|(_, kind)| !kind.retired);
        let types = types.map(|(at, kind)| (type_field(at), kind.name.clone()));
        let answers = order.map(|order| self.answer_fields(order));
        let mut questions = event.about.questions.iter().flatten();
        let frame = visitor.frame(self.k.title);
        let page = CounterPage {
            frame: frame.with_script("counter.js"),
            o: OrganizerTexts::of(language),
            k: self.k,
            c: CodeTexts::of(language),
            id: event.event_id.clone(),
            path: self.basket.counter_path(&event.event_id),
            key: self.shop.new_key(),
            counts: numbers(1..=COUNT_KEYS),
            more_counts: numbers(COUNT_KEYS + 1..=self.count_max()),
            zones: categories(event).iter().map(|it| self.zone(it)).collect(),
            areas: self.area_rows(order),
            has_seats: event.has_seats(),
            types: types.collect(),
            type_counts: numbers(0..=order.map_or(0, |it| outside_areas(it).count())),
            payments: order.map_or(Vec::new(), |it| self.payments(it, outcome.as_ref())),
            answers: answers.filter(|answers| !answers.is_empty()),
            needs_answers: questions.any(|question| !question.optional),
            summary: order.map(|order| Summary::new(language, event, order)),
            used_key: match &outcome {
                Some(outcome) if outcome.method == "cash" => outcome.given.to_string(),
                Some(outcome) => outcome.method.clone(),
                None => String::new(),
            },
            can_add: order.is_some() && outcome.is_none(),
            basket: self.basket,
            outcome,
            rows: self.chosen.map(|chosen| chosen.rows),
            input: self.input,
        };
        private_html_with(status, &page)
    }

    fn zone(&self, category: &Category<'_>) -> Zone {
        let left = category.sections.iter().map(|it| it.counts.available).sum();
        let available = fill(self.k.left, &[&number(self.language, left)]);
        let (letter, left) = match left {
            0 => ("", self.k.sold_out.to_owned()),
            _ => (category.letter, available),
        };
        Zone {
            number: category.key.clone(),
            letter,
            name: category.label(),
            price: ticket_price(self.language, category.first().price, &self.event.currency),
            left,
        }
    }

    fn payments(&self, order: &OrderView, outcome: Option<&Outcome>) -> Vec<PaymentKey> {
        if !self.basket.is_empty() || outcome.is_some_and(|outcome| !outcome.is_paid) {
            return Vec::new();
        }
        cash::payment_keys(self.language, order.price.amount, &order.price.currency)
    }
}
