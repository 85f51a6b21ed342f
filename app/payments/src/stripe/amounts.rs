//! Converts amounts between the minor units of ISO 4217, which Usher uses, and Stripe's "smallest units". Every amount
//! that is sent to Stripe, read from Stripe, or given to Stripe's payment form is converted here.
//!
//! Both units are the same for most currencies. The exceptions are listed at <https://docs.stripe.com/currencies>. That
//! page also lists HUF and TWD, but only for payouts, so their amounts need no conversion.

use ledger::Money;

/// How Stripe writes the amounts of a currency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Rule {
    /// Stripe uses the minor unit of ISO 4217, and the amount in that unit must be a multiple of `multiple_of`. For
    /// example, KWD has three decimals and needs multiples of 10, so 5.120 KWD can be charged but 5.124 KWD cannot.
    Same { multiple_of: u64 },
    /// The currency has no decimals, but Stripe expects two: 5 ISK are sent as 500.
    TwoZerosMore,
    /// The currency has two decimals in ISO 4217, but Stripe expects none: 500.00 MGA are sent as 500.
    TwoZerosLess,
    /// Stripe does not support this currency. Amounts in it are refused, because guessing the currency's unit could
    /// charge the wrong price.
    Unsupported,
}

fn rule(currency: &str) -> Rule {
    match currency {
        "ISK" | "UGX" => Rule::TwoZerosMore,
        "MGA" => Rule::TwoZerosLess,
        "BHD" | "JOD" | "KWD" | "OMR" | "TND" => Rule::Same { multiple_of: 10 },
        "IQD" | "LYD" | "CLF" | "UYW" => Rule::Unsupported,
        _ => Rule::Same { multiple_of: 1 },
    }
}

/// Stripe's amount for `amount`. `None` if Stripe cannot charge it, whatever the payment method.
pub(super) fn to_stripe(Money(amount): Money, currency: &str) -> Option<u64> {
    match rule(currency) {
        Rule::Same { multiple_of } => amount.is_multiple_of(multiple_of).then_some(amount),
        Rule::TwoZerosMore => amount.checked_mul(100),
        Rule::TwoZerosLess => amount.is_multiple_of(100).then_some(amount / 100),
        Rule::Unsupported => None,
    }
}

/// Converts an amount from Stripe's unit to minor units. A fee can have decimals that the currency lacks: 145.50 ISK
/// become 146.
pub(super) fn from_stripe(amount: u64, currency: &str) -> Money {
    Money(match rule(currency) {
        Rule::Same { .. } | Rule::Unsupported => amount,
        Rule::TwoZerosMore => amount.saturating_add(50) / 100,
        Rule::TwoZerosLess => amount.saturating_mul(100),
    })
}

/// The smallest amount that Stripe charges in a currency, such as €0.50.
///
/// This minimum applies if the account is paid out in the same currency. Otherwise Stripe applies the minimum of the
/// payout currency, which Usher does not check in advance.
pub(super) fn minimum(currency: &str) -> Money {
    Money(match currency {
        "USD" | "AUD" | "BRL" | "CAD" | "CHF" | "EUR" | "INR" | "NZD" | "SGD" | "JPY" => 50,
        "GBP" => 30,
        "AED" | "MYR" | "PLN" | "RON" => 200,
        "DKK" => 250,
        "NOK" | "SEK" => 300,
        "HKD" => 400,
        "MXN" | "THB" => 1_000,
        "CZK" => 1_500,
        "HUF" => 17_500,
        _ => 1,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Amounts are converted correctly to Stripe's units and back. The cases are the examples from Stripe's
    /// documentation, and the currencies for which Stripe uses a different number of decimals than the shop.
    #[test]
    fn stripe_gets_and_reports_the_amount_that_the_shop_shows() {
        let rows = [
            // 10.99 USD, 500 JPY.
            ("USD", 1_099, 1_099),
            ("JPY", 500, 500),
            // "To charge 5 ISK, provide an amount value of 500."
            ("ISK", 5, 500),
            ("UGX", 5, 500),
            // Forints have two decimals in a charge: 1,200.50 HUF.
            ("HUF", 120_050, 120_050),
            ("TWD", 80_045, 80_045),
            // 50,000.00 MGA.
            ("MGA", 5_000_000, 50_000),
            ("KWD", 5_120, 5_120),
        ];
        for (currency, amount, stripe) in rows {
            assert_eq!(to_stripe(Money(amount), currency), Some(stripe), "{currency}");
            assert_eq!(from_stripe(stripe, currency), Money(amount), "{currency}");
        }
        // Stripe knows neither fils nor iraimbilanja.
        assert_eq!(to_stripe(Money(5_124), "KWD"), None);
        assert_eq!(to_stripe(Money(5_000_020), "MGA"), None);
        assert_eq!(to_stripe(Money(1_000), "IQD"), None);
        assert_eq!(to_stripe(Money::MAX, "ISK"), None);
        // A fee of 145.50 ISK.
        assert_eq!(from_stripe(14_550, "ISK"), Money(146));
    }
}
