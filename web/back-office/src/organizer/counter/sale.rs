//! Completion of a sale at the counter: the answers, the payment or reservation, and undoing a sale.

use api_types::client::calls;
use api_types::office::OfficePayRequest;
use api_types::orders::{AnswersRequest, ExpectedPrice, OrderState, OrderView, RefundRequest};
use api_types::tickets::PrintRequest;
use catalogue::text;
use locale::format::{fill, price};
use sale::orders::answers::replaced::pair_tickets;
use serde_json::json;
use web::shop::{Failure, PageResult, redirect};

use super::Counter;
use super::proposal::is_held;
use crate::organizer::amounts;
use crate::organizer::answer_fields::{AnswerFields, move_answers};
use crate::organizer::times::end_of_day;
use crate::texts::PageTexts;

const METHODS: [&str; 4] = ["cash", "card", "transfer", "free"];

/// The purpose of a posted form.
#[derive(PartialEq, Eq)]
pub enum Step {
    /// Shows the seats and their price.
    Propose,
    /// Keeps them until this time, RFC 3339.
    Reserve { until: String },
    /// Keeps them for a payment together with other dates.
    AddToBasket,
    Pay {
        method: &'static str,
        /// The cash that was handed over, in minor units; `None` for the exact amount.
        given: Option<u64>,
    },
}

fn method_named(name: &str) -> Option<&'static str> {
    METHODS.into_iter().find(|method| *method == name)
}

impl Counter<'_> {
    /// A step with an invalid field becomes [`Step::Propose`], and the field is refused.
    pub(super) fn read_step(&mut self) -> Step {
        let pay = |method, given| Step::Pay { method, given };
        if let Ok(given) = self.input.get("tender").parse() {
            return pay("cash", Some(given));
        }
        let (day, given) = (self.input.text("until"), self.input.text("given"));
        let step = match self.input.get("pay") {
            "add" => Ok(Step::AddToBasket),
            "enter" if day.is_empty() => Ok(Step::Propose),
            "enter" | "later" => self.reserve_until(day).ok_or(("until", self.k.no_day)),
            "cash" if !given.is_empty() => match amounts::read(given, &self.event.currency) {
                None => Err(("given", self.k.no_amount)),
                given => Ok(pay("cash", given)),
            },
            name => Ok(method_named(name).map_or(Step::Propose, |method| pay(method, None))),
        };
        step.unwrap_or_else(|(field, why)| {
            self.input.refuse(field, why);
            Step::Propose
        })
    }

    fn reserve_until(&self, day: &str) -> Option<Step> {
        let until = text::time(end_of_day(&self.event, day)?);
        Some(Step::Reserve { until })
    }

    pub(super) fn answer_fields(&self, order: &OrderView) -> AnswerFields {
        let t = PageTexts::of(self.language);
        let seats = (1..).zip(order.seat_of_each_ticket());
        let legends = seats.map(|(number, seat)| {
            let place = match seat.place() {
                Some(place) => t.place_name(place),
                None => format!("{} {number}", seat.section()),
            };
            match seat.ticket_type().filter(|_| !seat.is_extra()) {
                Some(kind) => format!("{place}, {kind}"),
                None => place,
            }
        });
        let questions = self.event.about.questions.as_deref().unwrap_or_default();
        AnswerFields::new(self.language, questions, legends.collect(), |question, ticket| {
            let seats = order.seat_of_each_ticket().enumerate();
            let mut seats = seats.filter(|(at, _)| ticket.is_none_or(|it| it == *at));
            seats.any(|(_, seat)| {
                question.concerns(seat.area(), seat.is_extra())
                    && question.concerns_type(seat.ticket_type(), seat.is_extra())
            })
        })
    }

    /// Keeps the typed answers with their tickets in `order`. The hidden field `answered` has the area and the type of
    /// the tickets for which they were typed. Seats do not count, because the counter proposes others with each change.
    pub(super) fn keep_answers(&mut self, order: &OrderView) -> Result<(), Failure> {
        let owned = |name: Option<&str>| name.map(str::to_owned);
        let seats = order.seat_of_each_ticket();
        let new = Vec::from_iter(seats.map(|it| (owned(it.area()), owned(it.ticket_type()))));
        // It is empty before the first proposal.
        if !self.input.is("answered", "") {
            let old = serde_json::from_str(self.input.get("answered"));
            let old: Vec<(Option<String>, Option<String>)> = old.map_err(|_| Failure::BadForm)?;
            let pairs = pair_tickets(&old, &new, |old, new| {
                (old.0 == new.0).then_some(usize::from(old.1 != new.1))
            });
            move_answers(&mut self.input, &pairs);
        }
        self.input.set("answered", json!(new).to_string());
        Ok(())
    }

    /// Carries out the step, and returns the path of the next page. `None` if the form has to be shown again.
    pub(super) async fn complete(&mut self, order: &OrderView, step: &Step) -> Result<Option<String>, Failure> {
        let fields = self.answer_fields(order);
        let answers = fields.read(&mut self.input);
        let checked = match step {
            Step::Pay { given, .. } => Some(*given),
            Step::AddToBasket => Some(None),
            Step::Propose | Step::Reserve { .. } => None,
        };
        if let Some(given) = checked
            && is_held(order)
        {
            fields.require(&mut self.input);
            self.check_amounts(order, given);
        }
        if *step == Step::Propose || self.input.faults() > 0 {
            return Ok(None);
        }
        self.save_answers(order, answers).await?;
        let id = &order.order_id;
        if *step == Step::AddToBasket {
            let basket = self.basket.add(self.shop, self.caller, id).await?;
            return Ok(Some(basket.path()));
        }
        let Step::Pay { method, given } = step else {
            return Ok(Some(format!("/organizer/orders/{id}?done=reserved")));
        };
        self.pay(order, method).await?;
        let (path, given) = (self.path(), given.unwrap_or(order.price.amount));
        Ok(Some(format!("{path}?sold={id}&by={method}&given={given}")))
    }

    fn check_amounts(&mut self, order: &OrderView, given: Option<u64>) {
        let total = order.price.amount;
        if !self.input.is("price", &total.to_string()) {
            self.input.refuse("sale", self.k.changed);
        } else if given.is_some_and(|given| given < total) {
            let total = price(self.language, total, &order.price.currency);
            self.input.refuse("given", fill(self.k.too_little, &[&total]));
        }
    }

    async fn save_answers(&self, order: &OrderView, answers: AnswersRequest) -> Result<(), Failure> {
        let has_any = !answers.order.is_empty() || answers.tickets.iter().any(|it| !it.is_empty());
        if has_any && is_held(order) {
            let call = calls::order_answers_change(&order.order_id, &answers);
            self.caller.send(call).await?;
        }
        Ok(())
    }

    async fn pay(&self, order: &OrderView, method: &str) -> Result<(), Failure> {
        let payment = OfficePayRequest {
            method: method.to_owned(),
            price: Some(ExpectedPrice {
                amount: order.price.amount,
                currency: None,
            }),
            received: None,
        };
        let call = calls::office_pay(&order.order_id, &payment);
        let ticket_ids = self.caller.send(call).await?.ticket_ids;
        // Rotating codes need an account. Other customers get codes for paper.
        let is_rotating = self.event.about.changing_codes == Some(true);
        if is_rotating && self.input.text("email").is_empty() && !ticket_ids.is_empty() {
            let call = calls::order_print(&order.order_id, &PrintRequest { ticket_ids });
            self.caller.send(call).await?;
        }
        Ok(())
    }

    /// Refunds a whole sale from the clerk's till. If money has moved or a ticket was scanned since, this only leads to
    /// the order.
    pub(super) async fn undo(&self, order: &OrderView) -> PageResult {
        let id = &order.order_id;
        let is_as_sold = order.money.as_ref().is_none_or(|money| {
            let paid = money.paid.amount;
            money.returned.amount == 0 && paid == order.price.amount && self.input.is("price", &paid.to_string())
        });
        let past = self.caller.send(calls::order_history(id)).await?;
        let has_entered = past.history.iter().any(|entry| entry.kind == "entered");
        if order.state() != OrderState::Paid || !is_as_sold || has_entered {
            return Ok(redirect(&format!("/organizer/orders/{id}")));
        }
        let call = calls::order_refund(id, &RefundRequest::default());
        self.caller.send(call).await?;
        let by = method_named(self.input.get("by")).unwrap_or_default();
        Ok(redirect(&format!("{}?sold={id}&by={by}", self.path())))
    }
}
