//! Links to the page for extras (`seats/extras.rs`).

use api_types::events::{Area, EventView};
use api_types::orders::OrderView;

use super::code::Offer;
use crate::shop::areas::sells_extras;
use crate::shop::own_path::encode;
use crate::shop::{Refusal, Visitor};
use crate::texts::ProductTexts;

/// The address of the page; with the id of an unpaid order, of the step that adds extras to it.
pub fn path(event: &str, order: Option<&str>) -> String {
    let query = order.map(|id| format!("?order={}", encode(id)));
    format!("/e/{event}/extras{}", query.unwrap_or_default())
}

/// The address of the step for an unpaid order; `None` if it has nothing to choose there.
pub async fn step(visitor: &Visitor, event: &EventView, order: &OrderView) -> Result<Option<String>, Refusal> {
    if order.is_reservation() || !event.areas.iter().any(Area::is_extra) {
        return Ok(None);
    }
    let has_choice = order.seats.iter().any(|it| it.is_extra())
        || sells_extras(event, &[])
        || sells_extras(event, Offer::names(Offer::of_order(visitor, order).await?.as_ref()));
    Ok(has_choice.then(|| path(&event.event_id, Some(&order.order_id))))
}

/// The link to extras for holders of tickets, with its text.
pub fn link(visitor: &Visitor, event: &EventView, unlocked: &[String]) -> Option<(&'static str, String)> {
    let label = ProductTexts::of(visitor.language).buy_extras;
    sells_extras(event, unlocked).then(|| (label, path(&event.event_id, None)))
}
