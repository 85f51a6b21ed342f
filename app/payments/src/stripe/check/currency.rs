//! Check that a Stripe account accepts payments in a currency.

use ledger::Money;
use ledger::payments::PaymentRef;

use super::{NOTHING, Reply, message_of};
use crate::Verdict::{NotChecked, Stops, Works};
use crate::stripe::Stripe;
use crate::stripe::amounts::to_stripe;
use crate::{Finding, PaymentCall};

/// An amount that is valid in every currency that Stripe charges.
const PAYABLE: Money = Money(10_000_000);

impl Stripe {
    /// Checks that Stripe accepts payments in a currency. It sends the parameters of a real payment, but with an amount
    /// that is too small and a token that does not exist, so nothing is charged.
    pub(super) async fn check_currency(&self, currency: &str) -> Finding {
        let finding = |verdict, text: String| Finding::new(verdict, "currency", format!("{currency}: {text}"));
        let call = PaymentCall {
            key: NOTHING.to_owned(),
            order: NOTHING.to_owned(),
            amount: PAYABLE,
            currency: currency.to_owned(),
            method: format!("ctoken_{NOTHING}"),
            reference: PaymentRef::default(),
            ..PaymentCall::default()
        };
        let smallest = [1, 10, 100]
            .into_iter()
            .find_map(|amount| to_stripe(Money(amount), currency));
        let (Ok(form), Some(smallest)) = (self.creation(&call), smallest) else {
            return finding(Stops, "none of payments.methods can charge it".to_owned());
        };
        let fields = form.split('&').map(|field| {
            if field.starts_with("amount=") {
                format!("amount={smallest}")
            } else {
                field.to_owned()
            }
        });
        let form = fields.collect::<Vec<_>>().join("&");
        let path = "/v1/payment_intents";
        let body = match self.ask("POST", path, &form, "payment_intent_write").await {
            Some(Reply::Refused(body)) => body,
            // A missing permission is reported by a finding of its own.
            Some(Reply::Forbidden(_) | Reply::Done(_)) | None => {
                return finding(NotChecked, "Stripe did not look at a payment".to_owned());
            }
        };
        match body["error"]["code"].as_str() {
            // Stripe refused only the deliberately invalid amount or token.
            Some("amount_too_small" | "resource_missing") => finding(Works, "payments are accepted".to_owned()),
            _ => finding(Stops, format!("payments are refused: {}", message_of(&body))),
        }
    }
}
