//! The question about tax before a house's first event with prices, because issued receipts never change.
//!
//! An admin's answer is saved for the house. That of another member holds for one event.

use api_types::client::calls;
use api_types::events::{ChangeRequest, EventView};
use api_types::houses::HouseView;
use api_types::receipts::Tax;
use web::shop::{Caller, Refusal};

use super::draft::Draft;
use super::houses;
use super::owner::{Detail, Owner};

/// Whether publishing has to wait for an answer. `event` is what the draft would become.
pub async fn is_open(caller: &Caller, draft: &Draft, event: &EventView) -> Result<bool, Refusal> {
    let rates = draft.about().and_then(|it| it.get("tax")?.get("rates")?.as_array());
    if rates.is_some_and(|rates| !rates.is_empty()) || !has_price(event) {
        return Ok(false);
    }
    Ok(!has_decided(&houses::own(&draft.publisher(caller)).await?))
}

/// Whether a change that gives a free event its first price has to wait for an answer. The house's own rate is no
/// answer here, because it does not reach published events.
pub async fn is_open_for_change(caller: &Caller, event: &EventView, change: &ChangeRequest) -> Result<bool, Refusal> {
    if has_price(event) || !sets_price(change) {
        return Ok(false);
    }
    let tax: Tax = caller.send(calls::event_tax(&event.event_id)).await?;
    Ok(tax.rates.is_empty() && !houses::of_event(caller, &event.event_id).await?.declines_tax)
}

fn has_price(event: &EventView) -> bool {
    let mut prices = event
        .sections
        .iter()
        .flat_map(|it| it.type_prices.iter().chain([&it.price]));
    prices.any(|price| *price > 0)
}

fn sets_price(change: &ChangeRequest) -> bool {
    let mut prices = change.ticket_types.iter().flat_map(|it| it.prices.values());
    prices.any(|price| price.0 > 0)
}

fn has_decided(house: &HouseView) -> bool {
    house.tax.is_some() || house.declines_tax
}

/// Saves an answer for the house of `publisher`, unless it has decided before. A house has one rate and no fee.
pub async fn answer(publisher: &Caller, mut tax: Tax) -> Result<(), Refusal> {
    let house = houses::own(publisher).await?;
    if has_decided(&house) || !houses::may(&house, "house") {
        return Ok(());
    }
    tax.rates.truncate(1);
    tax.fee = None;
    Owner::House(Box::new(house))
        .set(publisher, Detail::Tax(Box::new(tax)), None)
        .await
}
