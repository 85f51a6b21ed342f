//! The payment methods that a house can choose (`payments.methods`), and what each of them can do.
//!
//! Names are those of Stripe's API. Sources: <https://docs.stripe.com/payments/payment-methods/payment-method-support>
//! and the page of each method.
//!
//! A SEPA direct debit counts as paid when it is ordered, and a bounce voids its tickets. Waiting for the bank would
//! pin the seats for two weeks, and a paid debit can be taken back for eight more. The house bears that risk, so the
//! method is off unless the settings name it.

use std::time::Duration;

use ledger::Money;
use serde_json::Value;

use super::amounts;
use crate::SettingError;
use crate::{NotPayable, Purchase};

const FIELD: &str = "payments.methods";
const DEFAULT: &[&str] = &["card"];

/// The kinds of Stripe payment methods, which differ in when the buyer's money is taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// The money is authorized first, and captured after the seats are sold.
    ReservesFirst,
    /// The money is captured as soon as the buyer confirms the payment. It is refunded if the seats cannot be sold.
    TakesAtOnce,
    /// A direct debit, whose failure the bank reports only days later.
    ReportsLater,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Method {
    pub(super) name: &'static str,
    pub(super) kind: Kind,
    /// The ISO 4217 codes of the currencies that the method supports; empty for all that Stripe charges.
    currencies: &'static [&'static str],
    /// Whether Stripe's minimum amount applies to the method. For example, €0.30 can be paid with iDEAL, but a card
    /// needs at least €0.50.
    has_minimum: bool,
}

const fn method(name: &'static str, kind: Kind, currencies: &'static [&'static str]) -> Method {
    Method {
        name,
        kind,
        currencies,
        has_minimum: true,
    }
}

const PAYPAL_CURRENCIES: &[&str] = &[
    "AUD", "CAD", "CHF", "CZK", "DKK", "EUR", "GBP", "HKD", "NOK", "NZD", "PLN", "SEK", "SGD", "USD",
];

pub(super) static METHODS: [Method; 7] = [
    method("card", Kind::ReservesFirst, &[]),
    method("paypal", Kind::ReservesFirst, PAYPAL_CURRENCIES),
    Method {
        has_minimum: false,
        ..method("ideal", Kind::TakesAtOnce, &["EUR"])
    },
    method("bancontact", Kind::TakesAtOnce, &["EUR"]),
    method("eps", Kind::TakesAtOnce, &["EUR"]),
    method("twint", Kind::TakesAtOnce, &["CHF"]),
    method("sepa_debit", Kind::ReportsLater, &["EUR"]),
];

/// The time that a bank may need to report a failed direct debit (14 business days), rounded up. Direct debits are not
/// offered if the event starts sooner than this, because unpaid tickets could then not be cancelled before the event.
const REPORTED_WITHIN: Duration = Duration::from_hours(21 * 24);

/// A suffix that Usher appends to Stripe's payment token to record that the buyer must not pay by direct debit. The
/// suffix is unambiguous, because Stripe's tokens contain no `#`.
const NOT_LATER: &str = "#not_later";

/// Whether Stripe's payment method `type` is a direct debit, whose failure is reported days later.
pub(super) fn reports_later(kind: &Value) -> bool {
    let named = METHODS.iter().find(|method| kind == method.name);
    named.is_some_and(|method| method.kind == Kind::ReportsLater)
}

/// Looks up the payment methods whose names the setting `payments.methods` lists.
pub(super) fn chosen(
    names: Option<&[String]>,
    is_live: bool,
    shop_url: &str,
) -> Result<Vec<&'static Method>, SettingError> {
    let wrong = |reason: String| SettingError::new(FIELD, reason);
    let names: Vec<&str> = match names {
        Some(names) => names.iter().map(String::as_str).collect(),
        None => DEFAULT.to_vec(),
    };
    if names.is_empty() {
        return Err(wrong("must name at least one method, as in card".to_owned()));
    }
    let mut methods: Vec<&'static Method> = Vec::new();
    for name in names {
        let Some(method) = METHODS.iter().find(|method| method.name == name) else {
            let known: Vec<&str> = METHODS.iter().map(|method| method.name).collect();
            let known = known.join(", ");
            return Err(wrong(format!("{name:?} is not one of: {known}")));
        };
        if methods.contains(&method) {
            return Err(wrong(format!("names {name} twice")));
        }
        // Banks send buyers back to this address.
        if name != "card" && is_live && !shop_url.starts_with("https://") {
            let why = "buyers come back from their bank to the shop, so public_url must be set and start with https://";
            return Err(wrong(format!("{name}: {why}")));
        }
        methods.push(method);
    }
    Ok(methods)
}

/// The methods with which a purchase can be paid.
pub(super) fn payable(
    methods: &[&'static Method],
    purchase: &Purchase<'_>,
) -> Result<Vec<&'static Method>, NotPayable> {
    let Purchase { amount, currency, .. } = *purchase;
    if amounts::to_stripe(amount, currency).is_none() {
        return Err(NotPayable::Unsupported);
    }
    let is_soon = purchase.starts_in.is_some_and(|left| left < REPORTED_WITHIN);
    let fits = |method: &&&'static Method| {
        let is_known = method.currencies.is_empty() || method.currencies.contains(&currency);
        is_known && !(is_soon && method.kind == Kind::ReportsLater)
    };
    let minimum = |method: &Method| {
        if method.has_minimum {
            amounts::minimum(currency)
        } else {
            Money(1)
        }
    };
    let fitting: Vec<&'static Method> = methods.iter().filter(fits).copied().collect();
    let lowest = fitting.iter().map(|method| minimum(method)).min();
    let minimum_of_all = lowest.ok_or(NotPayable::Unsupported)?;
    if amount < minimum_of_all {
        return Err(NotPayable::BelowMinimum {
            minimum: minimum_of_all,
        });
    }
    let enough = fitting.into_iter().filter(|method| amount >= minimum(method));
    Ok(enough.collect())
}

/// Returns Stripe's payment token in the form that the ledger stores. If the event starts too soon to allow direct
/// debits, the suffix `NOT_LATER` is appended. The payment worker relies on this suffix, because the worker does not
/// know the event's date.
pub(super) fn mark(token: &str, methods: &[&'static Method], purchase: &Purchase<'_>) -> String {
    let at_any_time = Purchase {
        starts_in: None,
        ..*purchase
    };
    if payable(methods, purchase) == payable(methods, &at_any_time) {
        token.to_owned()
    } else {
        format!("{token}{NOT_LATER}")
    }
}

/// Splits a stored token into Stripe's token and whether direct debits are allowed for the payment.
pub(super) fn unmark(marked: &str) -> (&str, bool) {
    match marked.strip_suffix(NOT_LATER) {
        Some(token) => (token, false),
        None => (marked, true),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(methods: &[&'static Method]) -> Vec<&'static str> {
        methods.iter().map(|method| method.name).collect()
    }

    fn choose(names: &[&str]) -> Result<Vec<&'static Method>, SettingError> {
        let names: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
        chosen(Some(&names), true, "https://shop.example")
    }

    #[test]
    fn settings_that_cannot_work_are_refused_with_the_reason() {
        assert_eq!(names(&chosen(None, true, "http://a").unwrap()), ["card"]);
        assert_eq!(names(&choose(&["ideal", "card"]).unwrap()), ["ideal", "card"]);
        for (wrong, reason) in [
            (&[][..], "at least one"),
            (&["cards"], "\"cards\" is not one of: card, paypal, ideal"),
            (&["card", "card"], "twice"),
        ] {
            let error = choose(wrong).unwrap_err();
            assert_eq!(error.field, FIELD);
            assert!(error.reason.contains(reason), "{error}");
        }
        let ideal = ["ideal".to_owned()];
        let error = chosen(Some(&ideal), true, "http://127.0.0.1:8080").unwrap_err();
        assert!(error.reason.contains("public_url"), "{error}");
        assert!(chosen(Some(&ideal), false, "http://127.0.0.1:8080").is_ok());
    }

    #[test]
    fn buyers_see_the_methods_that_fit_currency_price_and_date() {
        let methods = choose(&["card", "ideal", "twint", "sepa_debit"]).unwrap();
        let days = |days: u64| Some(Duration::from_hours(days * 24));
        let offered = |amount, currency, starts_in| {
            let purchase = Purchase {
                amount: Money(amount),
                currency,
                starts_in,
            };
            let marked = mark("ctoken_1", &methods, &purchase);
            let (token, may_report_later) = unmark(&marked);
            assert_eq!(token, "ctoken_1");
            payable(&methods, &purchase).map(|methods| (names(&methods), may_report_later))
        };
        let all = vec!["card", "ideal", "sepa_debit"];
        assert_eq!(offered(5_000, "EUR", None), Ok((all.clone(), true)));
        assert_eq!(offered(5_000, "EUR", days(22)), Ok((all, true)));
        let soon = offered(5_000, "EUR", days(20));
        assert_eq!(soon, Ok((vec!["card", "ideal"], false)));
        let swiss = offered(5_000, "CHF", days(1));
        assert_eq!(swiss, Ok((vec!["card", "twint"], true)));
        // iDEAL has no minimum.
        assert_eq!(offered(30, "EUR", days(1)), Ok((vec!["ideal"], true)));
        let below = NotPayable::BelowMinimum { minimum: Money(50) };
        assert_eq!(offered(49, "CHF", None), Err(below));
        assert_eq!(offered(5_124, "KWD", None), Err(NotPayable::Unsupported));
    }
}
