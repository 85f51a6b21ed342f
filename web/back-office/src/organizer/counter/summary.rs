//! The counter's summary of an order: its seats and total, and after the sale the change.

use api_types::events::EventView;
use api_types::orders::{OrderState, OrderView, SeatView};
use locale::format::{fill, price};
use web::shop::Language;
use web::shop::categories::{Plate, letter_of};

use super::cash;
use crate::texts::{CodeTexts, CounterTexts, PageTexts};

pub struct Summary {
    pub id: String,
    /// Each with its block, its ticket type, and features such as a restricted view.
    pub seats: Vec<(Plate, String)>,
    /// Promo code and credit.
    pub deductions: Vec<String>,
    /// Minor units.
    pub amount: u64,
    pub total: String,
}

impl Summary {
    pub fn new(language: Language, event: &EventView, order: &OrderView) -> Self {
        let (k, c) = (CounterTexts::of(language), CodeTexts::of(language));
        let money = |amount| price(language, amount, &order.price.currency);
        let code = order.voucher.iter();
        let code = code.map(|it| fill(c.saved, &[&it.code, &money(it.discount)]));
        let credit = order.credit.iter();
        let credit = credit.map(|it| fill(k.credit_used, &[&money(it.spent.amount)]));
        let seats = order.seats.iter();
        Self {
            id: order.order_id.clone(),
            seats: seats.map(|seat| plate(language, event, seat)).collect(),
            deductions: code.chain(credit).collect(),
            amount: order.price.amount,
            total: money(order.price.amount),
        }
    }
}

fn plate(language: Language, event: &EventView, seat: &SeatView) -> (Plate, String) {
    let t = PageTexts::of(language);
    let mut notes = Vec::new();
    if let Some(place) = seat.place() {
        notes.push(place.block.as_str());
        notes.extend(t.place_notes(place));
    }
    let ordinary = event.ticket_types.first().map(|kind| kind.name.as_str());
    notes.extend(seat.ticket_type().filter(|name| Some(*name) != ordinary));
    let plate = Plate {
        t,
        letter: letter_of(event, seat.section()),
        place: seat.place().cloned(),
        section: format!("{} × {}", seat.ticket_count(), seat.section()),
    };
    (plate, notes.join(", "))
}

/// The result of a sale, or of undoing it.
pub struct Outcome {
    pub title: &'static str,
    pub is_paid: bool,
    pub is_processing: bool,
    pub method: String,
    /// The cash that was handed over, in minor units.
    pub given: u64,
    /// The clerk's instruction for `amount`; empty if no money moves.
    pub instruction: &'static str,
    pub amount: String,
    pub pieces: String,
    pub undo_question: String,
}

impl Outcome {
    pub fn new(language: Language, order: &OrderView, method: String, given: u64) -> Self {
        let k = CounterTexts::of(language);
        let (total, currency, state) = (order.price.amount, &order.price.currency, order.state());
        let returned = order.money.as_ref().map_or(0, |it| it.returned.amount);
        let (instruction, amount) = match (state, method.as_str()) {
            (OrderState::Paid, "cash") if total > 0 => (k.change, given.saturating_sub(total)),
            (OrderState::Paid, "card") if total > 0 => (k.card, total),
            (OrderState::Refunded, "cash") if returned > 0 => (k.return_cash, returned),
            (OrderState::Refunded, "card") if returned > 0 => (k.return_card, returned),
            _ => ("", 0),
        };
        Self {
            title: match state {
                OrderState::Paid => k.sold,
                OrderState::Refunded => k.undone,
                OrderState::Processing => k.processing,
                _ => k.not_sold,
            },
            is_paid: state == OrderState::Paid,
            is_processing: state == OrderState::Processing,
            instruction,
            amount: price(language, amount, currency),
            pieces: match method.as_str() {
                "cash" => cash::pieces(language, amount, currency),
                _ => String::new(),
            },
            undo_question: fill(k.undo_question, &[&price(language, total, currency)]),
            method,
            given,
        }
    }

    /// The class that makes the amount as large as the panel allows.
    pub fn size(&self) -> &'static str {
        match self.amount.chars().count() {
            0..=4 => "huge",
            5..=7 => "big",
            _ => "",
        }
    }
}
