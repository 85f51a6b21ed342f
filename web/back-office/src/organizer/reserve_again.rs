//! A new reservation of the seats that a refund has freed.
//!
//! The log entry that begins a refund also frees the seats, so there is nothing that could be cancelled.
//!
//! Refunds are therefore confirmed beforehand. An undo would need a refund that waits: in the browser it is lost with
//! the page, and in the log it is a state that doors, lists, receipts and limits would all have to know.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::halls::PlaceView;
use api_types::office::OfficeRequest;
use catalogue::text;
use web::shop::places::{self, names};
use web::shop::texts::fill;
use web::shop::{Form, PageResult, Visitor, redirect};

use super::orders::find_one;
use crate::texts::{OfficeTexts, PageTexts};

/// How long the seats of a refund are kept for the same customer, if the clerk has chosen the wrong ticket.
const KEPT_MS: u64 = 2 * 24 * 3_600_000;

/// The freed seats, whose ids are separated by commas, in words for a button; empty if there are none.
pub fn freed(visitor: &Visitor, event: &EventView, freed: &str) -> String {
    let f = OfficeTexts::of(visitor.language);
    let places = freed.split(',');
    let places: Vec<PlaceView> = places
        .filter_map(|id| places::of_seat(&visitor.shop, event, id))
        .collect();
    if places.is_empty() {
        String::new()
    } else {
        let seats = names(PageTexts::of(visitor.language), &places);
        fill(f.reserve_again, &[&seats])
    }
}

/// Reserves the seats again, for the same person.
pub async fn act(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let caller = visitor.person()?;
    let line = find_one(visitor, id).await?;
    let order = caller.send(calls::order_show(id)).await?;
    let seats = form.get("freed").split(',');
    let seats = seats.filter(|seat| !seat.is_empty()).map(str::to_owned);
    let request = OfficeRequest {
        event_id: order.event_id,
        seat_ids: seats.collect(),
        email: Some(line.email).filter(|email| !email.is_empty()),
        language: visitor.language,
        until: Some(text::time(visitor.shop.now().plus_ms(KEPT_MS))),
        ..OfficeRequest::default()
    };
    let call = calls::office_reserve(&request).key(form.get("key"));
    let reserved = caller.send(call).await?.order_id;
    Ok(redirect(&format!("/organizer/orders/{reserved}?done=reserved")))
}
