//! Check of the price that the buyer saw against the order's current price.
//!
//! A change of ticket types can change the price before the payment. If the buyer saw €40 and the order now costs €50,
//! the payment is refused and nothing is charged.

use api_types::orders::{ExpectedPrice, Price};
use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::EventRecord;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{Money, OrderId};
use serde_json::json;

use crate::orders::{FoundOrder, find};

/// Prepares the check that an order still costs what the buyer saw, so that a buyer who saw €40 is not charged €50.
///
/// Returns the expected amount, which the ledger compares with the price when the payment begins. Returns `None` if the
/// order has ended.
pub(crate) fn check_expected_price(
    expected_price: ExpectedPrice,
    context: &Context,
    order: OrderId,
) -> Result<Option<Money>, Problem> {
    let Some(FoundOrder::Open(found)) = find::read_local(context, order)?.0 else {
        return Ok(None);
    };
    let price = Price::of(&*context.event(found.event)?, found.amount().0);
    let is_same = expected_price.currency.is_none_or(|known| known == price.currency);
    match found.phase() {
        OrderPhase::Held if !is_same => Err(changed(&price)),
        _ => Ok(Some(Money(expected_price.amount))),
    }
}

/// The price for the ledger to compare, so that a held order is paid with the ticket types whose conditions were
/// checked. Another request can change them until the payment begins.
pub(crate) fn as_checked(record: &EventRecord, order: &Order, expected: Option<Money>) -> Result<Money, Problem> {
    match expected {
        Some(expected) if expected != order.amount() => Err(changed(&Price::of(record, order.amount().0))),
        _ => Ok(order.amount()),
    }
}

/// The refusal of a payment whose price has changed. Nothing is charged.
pub(crate) fn changed(price: &Price) -> Problem {
    let Price { amount, currency } = price;
    Problem::new(Code::PRICE_CHANGED, "nothing was charged; the order has another price")
        .with("price", json!({ "amount": amount, "currency": currency }))
}
