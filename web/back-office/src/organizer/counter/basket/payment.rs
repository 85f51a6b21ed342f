//! The basket's form: one payment for all orders, and removing orders.
//!
//! Each order is paid by a request of its own, which can be repeated. The form names the orders and prices that the
//! page has shown, so sending it again pays nothing else, and leads to the same change.

use api_types::client::calls;
use api_types::office::OfficePayRequest;
use api_types::orders::{ExpectedPrice, OrderState};
use api_types::problem::Code;
use api_types::tickets::PrintRequest;
use catalogue::text;
use locale::format::{fill, price};
use web::shop::{Caller, Failure, Form, Language, PageResult, Params, Refusal, Visitor, redirect};

use super::{Basket, BasketQuery, Line, OrderIds, page, sum};
use crate::organizer::amounts;
use crate::organizer::counter::proposal::{has_ended, release};
use crate::organizer::form_state::FormState;
use crate::texts::CounterTexts;

struct Payment {
    method: &'static str,
    /// Minor units.
    given: u64,
    /// Id and price of each order, as shown.
    due: Vec<(String, u64)>,
}

pub async fn act(visitor: &Visitor, form: Form, Params(query): Params<BasketQuery>) -> PageResult {
    let caller = visitor.person()?;
    let basket = Basket::read(caller, &OrderIds::parse(&query.orders)?).await?;
    let (orders, due) = (basket.ids(|_| true), shown_prices(&form)?);
    let removed = form.get("remove");
    if form.get("action") == "clear" || !removed.is_empty() {
        let stays = |line: &Line| !removed.is_empty() && line.id != removed;
        // The clerk must see a payment that has arrived since, because it counts in the till.
        let mut dropped = basket.lines.iter().filter(|line| !stays(line));
        if dropped.any(|line| has_new_payment(line, &due)) {
            return Ok(redirect(&query.path(&orders)));
        }
        for line in &basket.lines {
            if let Some((order, _)) = line.found.as_ref().filter(|_| !stays(line)) {
                release(caller, order).await?;
            }
        }
        let rest = basket.ids(stays);
        return Ok(redirect(&if rest.is_empty() {
            basket.next_path()
        } else {
            query.path(&rest)
        }));
    }
    if form.get("action") == "date" {
        let event = text::parse_event(form.get("event")).ok_or(Failure::BadForm)?;
        return Ok(redirect(&orders.counter_path(&text::id(event.0))));
    }
    let mut input = FormState::of(&form);
    match Payment::read(visitor.language, &basket, due, &mut input) {
        Some(payment) => {
            let result = payment.record(caller, &basket).await?;
            Ok(redirect(&result.path(&orders)))
        }
        None => page::render(visitor, &basket, &query, input).await,
    }
}

fn shown_prices(form: &Form) -> Result<Vec<(String, u64)>, Failure> {
    let read = |field: &str| {
        let (id, amount) = field.split_once(' ')?;
        Some((id.to_owned(), amount.parse().ok()?))
    };
    let prices: Option<Vec<_>> = form.all("due").map(read).collect();
    prices.ok_or(Failure::BadForm)
}

/// Whether an order that the page has shown as unpaid is paid, or is being paid.
fn has_new_payment(line: &Line, due: &[(String, u64)]) -> bool {
    let has_payment = line.is_paid() || line.state() == Some(OrderState::Processing);
    has_payment && due.iter().any(|(id, _)| *id == line.id)
}

impl Payment {
    /// `None` if the form asks for no payment, or has an error.
    fn read(language: Language, basket: &Basket, due: Vec<(String, u64)>, input: &mut FormState) -> Option<Self> {
        let (k, currency) = (CounterTexts::of(language), basket.currency());
        let total = sum(due.iter().map(|(_, amount)| *amount));
        let (method, given) = match (input.get("tender").parse::<u64>(), input.get("pay")) {
            (Ok(given), _) => ("cash", Some(given)),
            (_, "cash") if input.text("given").is_empty() => ("cash", Some(total)),
            (_, "cash") => ("cash", amounts::read(input.text("given"), currency)),
            (_, "card") => ("card", Some(total)),
            _ => return None,
        };
        // A repetition finds orders paid, and completes the others.
        let is_begun = basket.lines.iter().any(|line| has_new_payment(line, &due));
        match given {
            _ if !is_begun && basket.due() != due => input.refuse("sale", k.changed),
            None => input.refuse("given", k.no_amount),
            Some(given) if given < total => {
                let total = price(language, total, currency);
                input.refuse("given", fill(k.too_little, &[&total]));
            }
            Some(given) => return Some(Self { method, given, due }),
        }
        None
    }

    /// Pays as many of the orders as possible.
    async fn record(self, caller: &Caller, basket: &Basket) -> Result<BasketQuery, Refusal> {
        let (mut paid, mut refused) = (Vec::new(), None);
        let mut rotating = Vec::new();
        for line in &basket.lines {
            let Some((id, amount)) = self.due.iter().find(|(id, _)| *id == line.id) else {
                continue;
            };
            let request = OfficePayRequest {
                method: self.method.to_owned(),
                price: Some(ExpectedPrice {
                    amount: *amount,
                    currency: Some(basket.currency().to_owned()),
                }),
                received: None,
            };
            match caller.send(calls::office_pay(id, &request)).await {
                Ok(answer) => {
                    paid.push(id.as_str());
                    let about = line.found.as_ref().map(|(_, event)| &event.about);
                    if about.is_some_and(|about| about.changing_codes == Some(true)) {
                        rotating.push((id, answer.ticket_ids));
                    }
                }
                // The order's line says that it has ended, or has another payment.
                Err(refusal) if has_ended(&refusal) || refusal.is(Code::ORDER_IN_PAYMENT) => {}
                Err(refusal) => {
                    // The order's state decides whether it counts.
                    if !refusal.is_final() {
                        paid.push(id.as_str());
                    }
                    refused = refused.or(Some(refusal.error));
                }
            }
        }
        for (id, ticket_ids) in rotating {
            issue_paper_codes(caller, id, ticket_ids).await?;
        }
        Ok(BasketQuery {
            paid: paid.join(","),
            by: self.method.to_owned(),
            given: self.given,
            refused: refused.unwrap_or_default(),
            ..BasketQuery::default()
        })
    }
}

/// Rotating codes need an account. Other customers get codes for paper.
async fn issue_paper_codes(caller: &Caller, id: &str, ticket_ids: Vec<String>) -> Result<(), Refusal> {
    let customer = caller.send(calls::reservation_show(id)).await?;
    if customer.email.is_none() && !ticket_ids.is_empty() {
        let call = calls::order_print(id, &PrintRequest { ticket_ids });
        caller.send(call).await?;
    }
    Ok(())
}
