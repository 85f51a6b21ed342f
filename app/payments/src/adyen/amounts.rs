//! Converts amounts between the minor units of ISO 4217, which Usher uses, and Adyen's
//! (<https://docs.adyen.com/development-resources/currency-codes>).

use ledger::Money;
use serde_json::{Value, json};

/// The number of decimals that Adyen uses for a currency, minus the number in ISO 4217.
fn further_decimals(currency: &str) -> i8 {
    match currency {
        "CLP" | "ISK" => 2,
        "CVE" | "IDR" => -2,
        _ => 0,
    }
}

/// Converts minor units into Adyen's unit: 500 ISK become 50,000. Returns `None` if that unit cannot express the
/// amount, such as 10.50 IDR, for which Adyen has no decimals.
pub(super) fn to_adyen(Money(amount): Money, currency: &str) -> Option<u64> {
    match further_decimals(currency) {
        0 => Some(amount),
        1.. => amount.checked_mul(100),
        _ => amount.is_multiple_of(100).then_some(amount / 100),
    }
}

/// Converts an amount from Adyen's unit into the currency's minor units (ISO 4217), with rounding. Example: Adyen uses
/// two decimals for ISK, although the currency has none. Adyen's amount 50,050 means 500.50 ISK, which is rounded
/// to 501.
pub(super) fn from_adyen(amount: u64, currency: &str) -> Money {
    Money(match further_decimals(currency) {
        0 => amount,
        1.. => amount.saturating_add(50) / 100,
        _ => amount.saturating_mul(100),
    })
}

/// Builds the JSON object for an amount in a request to Adyen. Returns `None` if Adyen's unit cannot express the
/// amount.
pub(super) fn write(amount: Money, currency: &str) -> Option<Value> {
    Some(json!({"currency": currency, "value": to_adyen(amount, currency)?}))
}

/// Reads a decimal number of a report as minor units, rounded: `12.345` EUR are 1,235 cents. An empty cell is 0.
pub(super) fn read_decimal(text: &str, currency: &str) -> Option<i64> {
    let (sign, digits) = match text.strip_prefix('-') {
        Some(digits) => (-1, digits),
        None => (1, text),
    };
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let decimals = locale::format::decimals(currency) as usize + 1;
    let fraction = fraction.get(..decimals).unwrap_or(fraction);
    let tenths: i64 = format!("0{whole}{fraction:0<decimals$}").parse().ok()?;
    Some(sign * (tenths.checked_add(5)? / 10))
}
