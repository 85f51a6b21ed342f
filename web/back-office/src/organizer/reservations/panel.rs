//! The part of an order's page with the actions and the pro forma invoices of its reservation.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::problem::Code;
use api_types::reservations::ReservationView;
use askama::Template;
use catalogue::text;
use locale::format::{LocalTime, fill, price};
use web::shop::{Failure, Language, Visitor};

use super::line::ReservationLine;
use crate::texts::{AnswerTexts, GroupTexts};

/// `{{ panel|safe }}` writes it into a page.
#[derive(Template)]
#[template(path = "organizer/reservations/panel.html")]
pub struct ReservationPanel {
    g: &'static GroupTexts,
    a: &'static AnswerTexts,
    line: ReservationLine,
    can_change: bool,
    can_renew: bool,
    can_mail: bool,
    /// A reservation that costs nothing gets no invoice.
    can_invoice: bool,
    is_invoice_outdated: bool,
    lacks_answers: bool,
    /// Number and description, the latest first.
    invoices: Vec<(String, String)>,
    key: String,
}

impl ReservationPanel {
    /// `None` for an order that is not a box office reservation.
    pub async fn read(
        visitor: &Visitor,
        event: &EventView,
        id: &str,
        may_see_people: bool,
    ) -> Result<Option<Self>, Failure> {
        let shop = &visitor.shop;
        let view = match visitor.person()?.send(calls::reservation_show(id)).await {
            Err(refusal) if refusal.is(Code::NOT_FOUND) => return Ok(None),
            view => view?,
        };
        let (language, zone) = (visitor.language, event.about.time_zone.as_deref().unwrap_or_default());
        let g = GroupTexts::of(language);
        let invoices = view.invoices.iter().rev().map(|invoice| {
            let due = text::parse_time(&invoice.due_at).map(|at| LocalTime::new(at, zone).date(language));
            let amount = price(language, invoice.price.amount, &invoice.price.currency);
            let words = if invoice.current {
                fill(g.invoice_due, &[&amount, &due.unwrap_or_default()])
            } else {
                fill(g.invoice_replaced, &[&amount])
            };
            (invoice.number.clone(), words)
        });
        // A role without people sees the customers of its own sales.
        let has_right = may_see_people || view.name.is_some() || view.email.is_some();
        Ok(Some(Self {
            g,
            a: AnswerTexts::of(language),
            lacks_answers: may_see_people && lacks_answers(visitor, event, &view).await?,
            line: ReservationLine::new(language, event, &view),
            can_change: view.status == "pending" && has_right,
            can_renew: view.status == "expired" && has_right,
            can_mail: shop.state.config.shop.sends_mail && view.email.is_some(),
            can_invoice: view.price.amount > 0,
            is_invoice_outdated: view.invoices.last().is_some_and(|it| !it.current),
            invoices: invoices.collect(),
            key: shop.new_key(),
        }))
    }

    /// The message after one of its actions; empty for others.
    pub fn message(language: Language, done: &str) -> &'static str {
        let g = GroupTexts::of(language);
        match done {
            "reservation" => g.changed,
            "confirmed" => g.confirmed,
            "invoiced" => g.issued,
            "replaced" => g.replaced,
            _ => "",
        }
    }
}

/// Missing answers do not stop a payment at the box office, because a bank transfer has arrived anyway.
async fn lacks_answers(visitor: &Visitor, event: &EventView, view: &ReservationView) -> Result<bool, Failure> {
    let has_questions = event.about.questions.iter().flatten().next().is_some();
    if !has_questions || !matches!(&*view.status, "pending" | "paid") {
        return Ok(false);
    }
    let call = calls::order_answers(&view.order_id);
    Ok(!visitor.person()?.send(call).await?.complete)
}
