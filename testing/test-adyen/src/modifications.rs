//! Captures, refunds and reversals. A call is only confirmed as received; an event has its result.

use serde_json::{Value, json};

use crate::api::{Refusal, amount_of, reference_of};
use crate::{Account, Event, Payment, Refund, State};

const NO_BALANCE: &str = "Insufficient balance on payment";
/// The reason of a refund that has to be sent again after a top-up.
pub const NO_FUNDS: &str = "Insufficient in-process funds on account for refunding this payment";

/// Why this amount cannot be refunded.
fn refund_refusal(payment: &Payment, value: u64) -> Option<&'static str> {
    let is_empty = payment.balance() == 0;
    let gone = (payment.refunded() > 0, payment.charged_back() > 0);
    Some(match (payment.state, gone) {
        (State::Authorised, _) => "Transaction hasn't been captured, refund not possible",
        (State::Cancelled | State::CaptureFailed, _) => NO_BALANCE,
        _ if value <= payment.balance() => return None,
        (_, (true, false)) if is_empty => "Already fully refunded, no balance available for new requested refund",
        (_, (false, true)) if is_empty => "Already fully disputed, no balance available for new requested refund",
        (_, (true, true)) => "Partially refunded and partially disputed, no balance available for new requested refund",
        (_, (true, false)) => "Already partially refunded, new requested refund amount too high",
        (_, (false, true)) => "Already partially disputed, new requested refund amount too high",
        (_, (false, false)) => "Requested refund amount too high",
    })
}

impl Account {
    /// `kind` is the last part of the path.
    pub(crate) fn modify(&mut self, payment: &str, kind: &str, body: &Value) -> Result<Value, Refusal> {
        let unknown = Refusal(422, "167", "Original pspReference required for this operation");
        let at = self.position(payment).map_err(|_| unknown)?;
        let (reference, merchant_reference) = (self.new_reference(), reference_of(body)?);
        let known = &self.payments[at];
        let (code, (value, currency)) = match kind {
            "captures" => ("CAPTURE", amount_of(body)?),
            "refunds" => ("REFUND", amount_of(body)?),
            _ => ("CANCEL_OR_REFUND", (known.value, &*known.currency)),
        };
        let mut event = Event::of(known, code, self.now_ms);
        event = event.about(&reference, merchant_reference, value);
        let refusal = match code {
            _ if currency != known.currency => Some("Modification in different currency than authorisation".to_owned()),
            "CAPTURE" => self.capture(at, &event),
            "CANCEL_OR_REFUND" if known.is_open() => {
                event.action = "cancel";
                self.payments[at].state = State::Cancelled;
                None
            }
            _ => {
                event.action = if code == "REFUND" { "" } else { "refund" };
                let refusal = self.refund(at, &event);
                let refused = refusal.as_ref().map(|_| event.value);
                self.payments[at].refused_refunds.extend(refused);
                refusal
            }
        };
        if let Some(reason) = refusal {
            event = event.refused(&reason);
        }
        self.emit_modification(at, event);
        let mut answer = body.clone();
        answer["paymentPspReference"] = json!(payment);
        (answer["pspReference"], answer["status"]) = (json!(reference), json!("received"));
        Ok(answer)
    }

    /// Returns the reason of a refusal.
    fn capture(&mut self, at: usize, event: &Event) -> Option<String> {
        let payment = &self.payments[at];
        let refusal = if !payment.is_open() {
            Some(NO_BALANCE.to_owned())
        } else if event.value != payment.value {
            Some("Only possible to capture the full amount".to_owned())
        } else {
            self.capture_refusal.take()
        };
        if refusal.is_none() {
            self.take_money(at, &event.reference, &event.merchant_reference);
        }
        refusal
    }

    pub(crate) fn take_money(&mut self, at: usize, capture: &str, merchant_reference: &str) {
        let payment = &mut self.payments[at];
        payment.state = State::Captured;
        payment.capture = (capture.to_owned(), merchant_reference.to_owned());
        let value = payment.value;
        self.book(at, "Settled", capture, merchant_reference, value);
    }

    /// Returns the reason of a refusal.
    fn refund(&mut self, at: usize, event: &Event) -> Option<String> {
        let refusal = refund_refusal(&self.payments[at], event.value).map(str::to_owned);
        let refusal = refusal.or_else(|| self.lacks_funds.then(|| NO_FUNDS.to_owned()));
        let refusal = refusal.or_else(|| self.refund_refusal.take());
        if refusal.is_none() {
            self.positions.insert(event.reference.clone(), at);
            self.payments[at].refunds.push(Refund {
                reference: event.reference.clone(),
                merchant_reference: event.merchant_reference.clone(),
                value: event.value,
                has_failed: false,
                is_reversed: false,
            });
            self.book(at, "Refunded", &event.reference, &event.merchant_reference, event.value);
        }
        refusal
    }

    /// A person makes a refund, and keeps the payment's merchant reference. Returns its PSP reference.
    ///
    /// # Errors
    /// Why it is refused.
    pub fn refund_in_customer_area(&mut self, payment: &str, amount: u64) -> Result<String, String> {
        let (at, reference) = (self.position(payment)?, self.new_reference());
        let known = &self.payments[at];
        let event = Event::of(known, "REFUND", self.now_ms);
        let event = event.about(&reference, &known.merchant_reference, amount);
        if let Some(reason) = self.refund(at, &event) {
            return Err(reason);
        }
        self.emit_modification(at, event);
        Ok(reference)
    }
}
