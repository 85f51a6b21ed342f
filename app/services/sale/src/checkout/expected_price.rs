//! The price that a buyer expects when they pay. The ticket types of an order, and with them its price, can change between the
//! moment at which the buyer saw it and the payment.

use api_types::orders::{ExpectedPrice, Price};
use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use ledger::outcome::OrderPhase;
use ledger::{OrderId, Rejection, version};
use serde_json::json;

use crate::orders::{FoundOrder, find};

/// The amount that the ledger compares when the payment begins. A shard of an earlier cluster version cannot, so the price is
/// compared here.
pub(crate) async fn check_expected_price(
    expected_price: ExpectedPrice,
    context: &Context,
    order: OrderId,
) -> Result<Option<u64>, Problem> {
    let home = order.home();
    let is_compared = context.read(home, |ledger, _| {
        ledger.version() >= version::PRICE_EXPECTED
    })?;
    if !is_compared {
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(home, deadline).await?;
    }
    let Some(FoundOrder::Open(found)) = find::read_local(context, order)?.0 else {
        return Ok(None);
    };
    let price = Price::of(&*context.event(found.event)?, found.amount());
    let is_same = expected_price
        .currency
        .is_none_or(|known| known == price.currency)
        && (is_compared || expected_price.amount == price.amount);
    match found.phase() {
        // The price is not known before all seats are held.
        OrderPhase::Opening if !is_compared => Err(rejections::problem(Rejection::OrderNotHeldYet)),
        OrderPhase::Held if !is_same => Err(changed(&price)),
        _ => Ok(Some(expected_price.amount).filter(|_| is_compared)),
    }
}

/// The refusal of a payment whose price has changed. Nothing is charged.
pub(crate) fn changed(price: &Price) -> Problem {
    let Price { amount, currency } = price;
    Problem::new(
        Code::PRICE_CHANGED,
        "nothing was charged; the order has another price",
    )
    .with("price", json!({ "amount": amount, "currency": currency }))
}
