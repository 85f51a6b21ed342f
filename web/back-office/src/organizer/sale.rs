//! The sale of a published event: opening, pausing, closing and cancelling it.

use api_types::client::calls;
use api_types::events::{EventView, REASON_CHARS_MAX, RefundsAnswer, SaleRequest};
use api_types::problem::Code;
use locale::format::{fill, known, price};
use web::shop::format::number;
use web::shop::{Failure, Form, Language, PageResult, Visitor, invalid_form, redirect};

use super::ending::EndingPage;
use super::form_state::FormState;
use crate::texts::OrganizerTexts;

/// Whom a cancellation concerns, and the money that goes back.
pub fn concerned(language: Language, orders: &RefundsAnswer, event: &EventView) -> Vec<String> {
    let o = OrganizerTexts::of(language);
    let amount = price(language, orders.paid_amount.unwrap_or(0), &event.currency);
    vec![
        fill(o.cancel_people, &[&number(language, orders.paid_by)]),
        fill(o.cancel_money, &[&amount]),
        fill(o.cancel_unpaid, &[&number(language, orders.open)]),
    ]
}

/// How far the refunds are; empty without any.
pub fn refunds(language: Language, orders: &RefundsAnswer, currency: &str) -> Vec<String> {
    let o = OrganizerTexts::of(language);
    let count = |count: u64| (count > 0).then(|| number(language, count));
    let owed = price(language, orders.owed_amount, currency);
    let lines = [
        count(orders.refunded).map(|count| fill(o.refunded, &[&count])),
        count(orders.refunding.saturating_sub(orders.owed)).map(|count| fill(o.refunding, &[&count])),
        count(orders.owed)
            .filter(|_| orders.paid_amount.is_some())
            .map(|count| fill(o.refunds_owed, &[&count, &owed])),
        count(orders.failed).map(|count| fill(o.refunds_failed, &[&count])),
    ];
    lines.into_iter().flatten().collect()
}

/// Closes or cancels the sale.
pub async fn act(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    if form.get("sure") != "1" {
        return Err(Failure::BadForm);
    }
    let mut input = FormState::of(form);
    let (action, reason) = (form.get("action"), known(input.text("reason")));
    match change(visitor, action, reason, id).await {
        Err(Failure::Refused(refusal)) if refusal.text("field") == Some("reason") => {
            let o = OrganizerTexts::of(visitor.language);
            input.refuse("reason", fill(o.too_long, &[&REASON_CHARS_MAX.to_string()]));
            let mut page = EndingPage::read(visitor, id).await?;
            page.input = input;
            return Ok(invalid_form(&page));
        }
        changed => changed?,
    }
    Ok(redirect(&format!("/organizer/events/{id}/live")))
}

/// `action` is one of the API's.
pub async fn set_state(visitor: &Visitor, action: &str, id: &str) -> Result<(), Failure> {
    change(visitor, action, None, id).await
}

async fn change(visitor: &Visitor, action: &str, reason: Option<String>, id: &str) -> Result<(), Failure> {
    let change = SaleRequest {
        action: Some(action.to_owned()),
        reason,
        ..SaleRequest::default()
    };
    match visitor.person()?.send(calls::sale_change(id, &change)).await {
        // The page was old: it shows the present state now.
        Err(refusal) if !refusal.is(Code::TRANSITION_ILLEGAL) => Err(refusal.into()),
        Ok(_) | Err(_) => Ok(()),
    }
}
