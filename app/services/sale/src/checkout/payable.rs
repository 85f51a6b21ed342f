//! Check that the provider can charge an order's price, before the payment begins.

use std::time::Duration;

use api_types::orders::currency;
use api_types::problem::{Code, Problem};
use base::Context;
use ledger::Money;
use ledger::outcome::OrderPhase;
use locale::Language;
use locale::format::price;
use payments::{NotPayable, PaymentGateway, Purchase};

use crate::orders::FoundOrder;

/// Checks that the provider can charge a held order's price, and returns the payment method as the ledger stores it.
/// For example, an order of €0.30 is refused if the provider's minimum is €0.50.
///
/// # Errors
/// `AMOUNT_NOT_PAYABLE` if no payment method can charge the order's price.
pub(crate) fn bind(
    context: &Context,
    gateway: &dyn PaymentGateway,
    found: &FoundOrder,
    method: String,
) -> Result<String, Problem> {
    let FoundOrder::Open(order) = found else {
        return Ok(method);
    };
    if order.phase() != OrderPhase::Held || order.amount().is_zero() {
        return Ok(method);
    }
    // A node whose catalogue lags behind takes payments as well.
    let Ok(event) = context.event(order.event) else {
        return Ok(method);
    };
    let currency = currency(&event);
    let now = context.backend.now();
    let starts_in = event.details.starts_at.map(|at| at.since_ms(now));
    let purchase = Purchase {
        amount: order.amount(),
        currency: &currency,
        starts_in: starts_in.map(Duration::from_millis),
    };
    gateway.bind(&method, &purchase).map_err(|why| {
        let (code, shown) = (Code::AMOUNT_NOT_PAYABLE, |amount: Money| {
            price(Language::EN, amount.0, &currency)
        });
        match why {
            NotPayable::BelowMinimum { minimum } => {
                let detail = format!("{} or more can be paid online", shown(minimum));
                Problem::new(code, detail).with("minimum", minimum.0)
            }
            NotPayable::Unsupported => {
                let detail = format!("the payment provider cannot charge {}", shown(purchase.amount));
                Problem::new(code, detail)
            }
            NotPayable::NoProvider => no_provider(),
        }
    })
}

/// The refusal of an online payment in a shop without a payment provider.
pub(crate) fn no_provider() -> Problem {
    let detail = "online payment is not available: the shop has no payment provider";
    Problem::new(Code::AMOUNT_NOT_PAYABLE, detail)
}
