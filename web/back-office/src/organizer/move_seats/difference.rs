//! The last step of a move or an exchange: the new seats with the price difference, and the clerk's decision about it.

use std::cmp::Ordering;

use api_types::after_sale::{MoveQuery, MoveRequest, MovedTicket};
use api_types::client::calls;
use api_types::office::OrderHistory;
use api_types::orders::ExpectedPrice;
use askama::Template;
use axum::response::Response;
use locale::Language;
use locale::format::fill;
use web::shop::categories::Plate;
use web::shop::event_facts::dated_name;
use web::shop::format::price;
use web::shop::{Failure, Form, Frame, Refusal, Shop, Visitor, private_html, redirect};

use super::{Choice, Moving, no_seats};
use crate::texts::{ExchangeTexts, MoveTexts, PageTexts};

/// An action and the text of its button.
type Button = (&'static str, String);

#[derive(Template)]
#[template(path = "organizer/move_price.html")]
struct PricePage {
    frame: Frame,
    m: &'static MoveTexts,
    title: &'static str,
    event: String,
    from: Vec<Plate>,
    /// The new seats of a move, or the date of an exchange.
    to: String,
    /// Seat and type of each new ticket of an exchange.
    tickets: Vec<String>,
    /// Fields that the buttons send again.
    fields: Vec<(String, String)>,
    difference: String,
    buttons: Vec<Button>,
    effect: &'static str,
    /// Price of the order afterwards, in minor units.
    after: u64,
    back: (&'static str, String),
    again: String,
}

/// The button that the clerk has pressed, as fields of [`MoveRequest`].
pub(super) struct Decision {
    price: Option<ExpectedPrice>,
    method: Option<String>,
    pay_out: Option<bool>,
}

impl Decision {
    /// `None` for the form with the seats.
    pub(super) fn of(form: &Form) -> Result<Option<Self>, Failure> {
        let action = form.get("action");
        let price = match action {
            "kept" => None,
            "new" | "later" | "cash" | "card" => Some(ExpectedPrice {
                amount: form.parse("after")?,
                currency: None,
            }),
            _ => return Ok(None),
        };
        Ok(Some(Self {
            price,
            method: matches!(action, "cash" | "card").then(|| action.to_owned()),
            pay_out: (action == "later").then_some(false),
        }))
    }
}

impl Moving {
    pub(super) async fn confirm(
        &self,
        visitor: &Visitor,
        request: MoveRequest,
        Decision { price, method, pay_out }: Decision,
    ) -> Result<Response, Refusal> {
        let request = MoveRequest {
            price,
            method,
            pay_out,
            ..request
        };
        let call = calls::order_move(&self.order.order_id, &request);
        let moved = visitor.caller().send(call).await?;
        // A lower price is refunded in the earlier order, whose page shows what to pay out.
        let next = match moved.order_id.filter(|_| pay_out.is_none()) {
            Some(new) => format!("/organizer/orders/{new}"),
            None => self.back(MoveTexts::of(visitor.language)).1,
        };
        let joint = if next.contains('?') { '&' } else { '?' };
        let done = self.origin.as_ref().map_or("moved", |_| "exchanged");
        Ok(redirect(&format!("{next}{joint}done={done}")))
    }

    pub(super) async fn price_page(
        &self,
        visitor: &Visitor,
        choice: &Choice,
        request: &MoveRequest,
    ) -> Result<Response, Refusal> {
        let (id, language) = (&self.order.order_id, visitor.language);
        let call = calls::order_move(id, request).query(&MoveQuery { check: true });
        let prices = visitor.caller().send(call).await?;
        let history = visitor.caller().send(calls::order_history(id)).await?;
        let before = prices.before.amount;
        let after = prices.after.map_or(before, |after| after.amount);
        let (difference, buttons) = self.options(language, [before, after], Payout::of(&history));
        let seats = choice.seats.iter().map(|seat| ("seat".to_owned(), seat.clone()));
        let standing = choice.standing.iter();
        let standing = standing.map(|(section, count)| (format!("standing-{section}"), count.to_string()));
        let (m, t) = (MoveTexts::of(language), PageTexts::of(language));
        let (to, tickets) = match self.origin {
            Some(_) => (
                dated_name(language, &self.event),
                self.new_tickets(&visitor.shop, t, request),
            ),
            None => (choice.description(&visitor.shop, &self.event, t), Vec::new()),
        };
        Ok(private_html(&PricePage {
            frame: visitor.frame(self.title(language)),
            m,
            title: self.title(language),
            event: dated_name(language, self.origin.as_ref().unwrap_or(&self.event)),
            from: self.plates(t),
            to,
            tickets,
            fields: seats.chain(standing).collect(),
            difference,
            buttons,
            effect: if self.is_other_date() {
                ExchangeTexts::of(language).new_order
            } else {
                m.mail
            },
            after,
            back: self.back(m),
            again: self.own_path(),
        }))
    }

    fn new_tickets(&self, shop: &Shop, t: &PageTexts, request: &MoveRequest) -> Vec<String> {
        let line = |(at, new): (usize, &MovedTicket)| {
            let seat = new.section.clone().unwrap_or_else(|| {
                let seats = new.seat_id.iter().cloned().collect();
                Choice { seats, ..no_seats() }.description(shop, &self.event, t)
            });
            let present = self.tickets[at].ticket_type.as_ref().filter(|_| !self.is_other_date());
            let (old, kind) = (&self.tickets[at], new.ticket_type.as_ref().or(present));
            let is_complimentary = old.complimentary && kind == old.ticket_type.as_ref();
            match t.type_label(kind.map(String::as_str), is_complimentary) {
                Some(kind) => format!("{seat}, {kind}"),
                None => seat,
            }
        };
        request.tickets.iter().enumerate().map(line).collect()
    }

    /// The difference as a sentence, and the ways to settle it.
    fn options(&self, language: Language, [before, after]: [u64; 2], payout: Payout) -> (String, Vec<Button>) {
        let (m, x) = (MoveTexts::of(language), ExchangeTexts::of(language));
        let (to_pay, to_return, same, gets, keep_price) = match self.origin {
            Some(_) => (x.to_pay, x.to_return, x.same, x.gets, x.keep_price),
            None => (m.to_pay, m.to_return, m.same, m.gets, m.keep_price),
        };
        let amount = price(language, after.abs_diff(before), &self.event.currency);
        let say = |words| fill(words, &[&amount]);
        let refunds = match (payout, &self.origin) {
            (Payout::None, _) => vec![("new", say(gets))],
            (Payout::Till, None) => vec![("new", say(gets)), ("later", m.gets_later.to_owned())],
            (Payout::Debt, _) | (Payout::Till, Some(_)) => vec![("later", say(gets))],
        };
        let (difference, mut buttons) = match after.cmp(&before) {
            Ordering::Greater => (say(to_pay), vec![("cash", say(m.pays)), ("card", say(m.pays_by_card))]),
            Ordering::Less => (say(to_return), refunds),
            // The tickets get their own prices, which can still differ one by one, or in credit.
            Ordering::Equal if self.origin.is_some() => {
                return (same.to_owned(), vec![("new", x.title.to_owned())]);
            }
            Ordering::Equal => (same.to_owned(), Vec::new()),
        };
        buttons.push(("kept", keep_price.to_owned()));
        (difference, buttons)
    }
}

/// How the box office returns a difference by default.
#[derive(Clone, Copy)]
enum Payout {
    /// The order was paid online only.
    None,
    /// At once, in cash or with the card terminal.
    Till,
    /// As a debt, which a payout file can pay: the money has, or may have, come by bank transfer.
    Debt,
}

impl Payout {
    fn of(history: &OrderHistory) -> Self {
        let has = |methods: [&str; 2]| {
            let mut paid = history.history.iter().filter(|entry| entry.kind == "paid");
            paid.any(|entry| methods.contains(&entry.method.as_deref().unwrap_or_default()))
        };
        match (has(["transfer", "exchange"]), has(["cash", "card"])) {
            (true, _) => Self::Debt,
            (false, true) => Self::Till,
            (false, false) => Self::None,
        }
    }
}
