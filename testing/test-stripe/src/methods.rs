//! Payment methods: their types, and the test methods of <https://docs.stripe.com/testing>.

use serde_json::{Value, json};

use crate::LIVE_MODE;

/// What happens to payments with a method.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Behaviour {
    Succeeds,
    /// `code` and `decline_code` of the error.
    Declines(&'static str, Option<&'static str>),
    /// The buyer has to confirm each payment with the bank.
    AsksBuyer,
    /// The payment is `processing` until [`Account::settle`](crate::Account::settle).
    DecidedLater,
    /// Refunds are `pending` at first.
    RefundsArePending,
    /// Refunds are `succeeded` at first, and [`Account::settle_refunds`](crate::Account::settle_refunds) makes them
    /// `failed`.
    RefundsFail,
}

/// Id, card number, and behaviour.
#[rustfmt::skip] // it is a table
pub const PAYMENT_METHODS: [(&str, &str, Behaviour); 12] = [
    ("pm_card_visa", "4242424242424242", Behaviour::Succeeds),
    ("pm_card_mastercard", "5555555555554444", Behaviour::Succeeds),
    ("pm_card_visa_chargeDeclined", "4000000000000002", Behaviour::Declines("card_declined", Some("generic_decline"))),
    ("pm_card_visa_chargeDeclinedInsufficientFunds", "4000000000009995", Behaviour::Declines("card_declined", Some("insufficient_funds"))),
    ("pm_card_chargeDeclinedExpiredCard", "4000000000000069", Behaviour::Declines("expired_card", None)),
    ("pm_card_chargeDeclinedProcessingError", "4000000000000119", Behaviour::Declines("processing_error", None)),
    ("pm_card_chargeCustomerFail", "4000000000000341", Behaviour::Declines("card_declined", Some("generic_decline"))),
    ("pm_card_threeDSecure2Required", "4000000000003220", Behaviour::AsksBuyer),
    ("pm_card_authenticationRequiredOnSetup", "4000002500003155", Behaviour::AsksBuyer),
    ("pm_card_authenticationRequired", "4000002760003184", Behaviour::AsksBuyer),
    ("pm_card_pendingRefund", "4000000000007726", Behaviour::RefundsArePending),
    ("pm_card_refundFail", "4000000000005126", Behaviour::RefundsFail),
];

/// What a type of payment method can do (<https://docs.stripe.com/payments/payment-methods/payment-method-support>).
pub(crate) struct MethodType {
    pub(crate) name: &'static str,
    /// Separated by spaces; empty for all.
    currencies: &'static str,
    can_reserve: bool,
    /// The buyer confirms payments on a page of the bank or the wallet.
    pub(crate) redirects: bool,
    /// The outcome is known days later.
    pub(crate) is_delayed: bool,
}

const fn method_type(name: &'static str, currencies: &'static str) -> MethodType {
    MethodType {
        name,
        currencies,
        can_reserve: false,
        redirects: true,
        is_delayed: false,
    }
}

const PAYPAL: &str = "eur gbp usd chf czk dkk nok pln sek aud cad hkd nzd sgd";
const KLARNA: &str = "eur gbp usd chf czk dkk nok pln ron sek aud cad nzd";

pub(crate) const METHOD_TYPES: [MethodType; 10] = [
    MethodType {
        can_reserve: true,
        redirects: false,
        ..method_type("card", "")
    },
    MethodType {
        can_reserve: true,
        redirects: false,
        ..method_type("link", "")
    },
    MethodType {
        can_reserve: true,
        ..method_type("paypal", PAYPAL)
    },
    MethodType {
        can_reserve: true,
        ..method_type("klarna", KLARNA)
    },
    method_type("bancontact", "eur"),
    method_type("eps", "eur"),
    method_type("ideal", "eur"),
    method_type("p24", "eur pln"),
    MethodType {
        redirects: false,
        is_delayed: true,
        ..method_type("sepa_debit", "eur")
    },
    method_type("twint", "chf"),
];

impl MethodType {
    pub(crate) fn find(name: &str) -> Option<&'static Self> {
        METHOD_TYPES.iter().find(|known| known.name == name)
    }

    /// Whether Stripe offers this type for a payment.
    pub(crate) fn fits(&self, currency: &str, capture_method: &str) -> bool {
        let mut currencies = self.currencies.split(' ');
        (self.currencies.is_empty() || currencies.any(|known| known == currency))
            && (self.can_reserve || capture_method != "manual")
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PaymentMethod {
    pub(crate) id: String,
    /// Name of its [`MethodType`].
    pub(crate) kind: &'static str,
    pub(crate) behaviour: Behaviour,
    /// The same for every use of a card.
    pub(crate) fingerprint: String,
}

impl PaymentMethod {
    pub(crate) fn json(&self) -> Value {
        let mut object = self.details();
        object["id"] = json!(self.id);
        object["object"] = json!("payment_method");
        object["livemode"] = json!(LIVE_MODE);
        object["customer"] = Value::Null;
        object["metadata"] = json!({});
        object
    }

    /// What is the same in PaymentMethods and in previews of ConfirmationTokens.
    pub(crate) fn details(&self) -> Value {
        let mut details = json!({ "type": self.kind, "billing_details": {
            "address": null, "email": null, "name": null, "phone": null, "tax_id": null,
        } });
        details[self.kind] = match self.kind {
            "card" => {
                json!({ "brand": "visa", "country": "DE", "exp_month": 12, "exp_year": 2040, "funding": "credit",
                              "fingerprint": self.fingerprint, "last4": "4242" })
            }
            "sepa_debit" => {
                json!({ "country": "DE", "fingerprint": self.fingerprint, "last4": "3000" })
            }
            _ => json!({}),
        };
        details
    }
}
