//! The sale of a published event: opening, pausing, closing and cancelling it, and how fast its waiting room admits people.

use axum::response::Response;
use locale::format::{fill, price};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::json;

use super::event::EventPage;
use super::limits::{RATE_MAX, count};
use super::texts::OrganizerTexts;
use super::typed::Typed;
use crate::shop::Shop;
use crate::shop::answers::{Event, Sale};
use crate::shop::format::number;
use crate::shop::render::redirect;
use crate::shop::texts::Language;
use crate::shop::visitor::{Failure, Form, Visitor};

/// Orders of an event by what has become of their money, as the API counts them.
#[derive(Default, Deserialize)]
pub struct Orders {
    /// People who have a paid order.
    paid_by: u64,
    /// In minor units.
    paid_amount: u64,
    refunding: u64,
    refunded: u64,
    failed: u64,
    /// Orders that are neither paid nor over.
    open: u64,
    #[serde(default)]
    pub ended_reservations: Vec<EndedReservation>,
}

/// A reservation of the box office that the cancellation has ended.
#[derive(Deserialize)]
pub struct EndedReservation {
    pub number: String,
    pub name: Option<String>,
    pub email: Option<String>,
    pub seats: String,
    pub notes: Vec<String>,
}

impl Orders {
    /// Whom a cancellation concerns, and the money that goes back.
    pub fn concerned(&self, language: Language, event: &Event) -> Vec<String> {
        let o = OrganizerTexts::of(language);
        let amount = price(language, self.paid_amount, &event.currency);
        vec![
            fill(o.cancel_people, &[&number(language, self.paid_by)]),
            fill(o.cancel_money, &[&amount]),
            fill(o.cancel_unpaid, &[&number(language, self.open)]),
        ]
    }

    /// How far the refunds are; empty without any.
    pub fn refunds(&self, language: Language) -> Vec<String> {
        let o = OrganizerTexts::of(language);
        let counts = [
            (o.refunded, self.refunded),
            (o.refunding, self.refunding),
            (o.refunds_failed, self.failed),
        ];
        let counts = counts.into_iter().filter(|(_, count)| *count > 0);
        counts
            .map(|(words, count)| fill(words, &[&number(language, count)]))
            .collect()
    }
}

/// Names and texts of the buttons for the next states of a sale.
pub fn buttons(o: &'static OrganizerTexts, sale: Sale) -> Vec<(&'static str, &'static str)> {
    match sale {
        Sale::Scheduled => vec![("open", o.open_sale)],
        Sale::Open | Sale::SoldOut => vec![("pause", o.pause_sale)],
        Sale::Paused => vec![("resume", o.resume_sale)],
        Sale::Closed | Sale::Cancelled => Vec::new(),
    }
}

/// Opens, pauses, resumes, closes or cancels the sale.
pub async fn act(
    shop: &Shop,
    visitor: &Visitor,
    form: &Form,
    id: &str,
) -> Result<Response, Failure> {
    let action = form.get("action");
    if matches!(action, "close" | "cancel") && form.get("sure") != "1" {
        return Err(Failure::BadForm);
    }
    set_state(shop, visitor, action, id).await?;
    Ok(redirect(&format!("/organizer/events/{id}")))
}

/// `action` is one of the API's.
pub async fn set_state(
    shop: &Shop,
    visitor: &Visitor,
    action: &str,
    id: &str,
) -> Result<(), Failure> {
    let change = json!({ "action": action });
    let path = format!("/api/v1/events/{id}/sale");
    let changed = shop
        .api
        .patch::<IgnoredAny>(visitor.person()?, &path, &change);
    match changed.await {
        // The page was old: it shows the present state now.
        Err(refusal) if !refusal.is("TRANSITION_ILLEGAL") => Err(refusal.into()),
        Ok(_) | Err(_) => Ok(()),
    }
}

/// Changes how many people the waiting room admits within a minute.
pub async fn change_rate(
    shop: &Shop,
    visitor: &Visitor,
    form: &Form,
    id: &str,
) -> Result<Response, Failure> {
    let mut typed = Typed::of(form);
    match set_rate(shop, visitor, &mut typed, id).await? {
        true => Ok(redirect(&format!("/organizer/events/{id}?done=saved"))),
        false => EventPage::refuse(shop, visitor, id, &["rate"], &typed).await,
    }
}

/// Whether the rate in the form was accepted. Otherwise the reason is noted at its field.
pub async fn set_rate(
    shop: &Shop,
    visitor: &Visitor,
    typed: &mut Typed,
    id: &str,
) -> Result<bool, Failure> {
    let o = OrganizerTexts::of(visitor.language);
    let Some(rate) = count(o, typed, "rate", RATE_MAX) else {
        typed.refuse("rate", o.no_number);
        return Ok(false);
    };
    let change = json!({ "admit_per_minute": rate });
    let path = format!("/api/v1/events/{id}/sale");
    let changed = shop
        .api
        .patch::<IgnoredAny>(visitor.person()?, &path, &change);
    match changed.await {
        Ok(_) => Ok(true),
        Err(refusal) if refusal.text("field") == Some("admit_per_minute") => {
            typed.refuse("rate", o.rate_high);
            Ok(false)
        }
        Err(refusal) => Err(refusal.into()),
    }
}
