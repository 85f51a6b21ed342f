//! Captures and refunds that fail after Adyen has reported them as successful, and their repetition by Adyen.
//!
//! A failure stays until the caller lets Adyen repeat it. Each action fails if the payment's state does not allow it.

use crate::{Account, Event, Refund, State};

/// What the Customer Area shows for a failure that Adyen repeats. The guide does not promise these words in a webhook.
pub const TECHNICAL_ISSUE: &str = "Capture rejected by card scheme because of a technical issue.";

/// A card scheme's refusal of a capture or refund.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failure {
    /// `refusalReasonCode`, from Adyen's list of refusal reasons.
    pub code: &'static str,
    /// `refusalReason`.
    pub name: &'static str,
    /// The scheme's own text, for `reason` and `refusalReasonRaw`.
    pub raw: &'static str,
}

impl Failure {
    /// Technical issues, which Adyen repeats for up to ten days.
    pub const ACQUIRER_ERROR: Self = Self::new("4", "Acquirer Error", "Timeout at the acquirer");
    pub const ISSUER_UNAVAILABLE: Self = Self::new("9", "Issuer Unavailable", "91 : No answer");
    /// The buyer has withdrawn the authorisation.
    pub const REVOKED: Self = Self::new("26", "Revocation Of Auth", "R1 : Stopped by the holder");
    pub const EXPIRED_CARD: Self = Self::new("6", "Expired Card", "54 : The card has expired");

    pub const ALL: [Self; 4] = [
        Self::ACQUIRER_ERROR,
        Self::ISSUER_UNAVAILABLE,
        Self::REVOKED,
        Self::EXPIRED_CARD,
    ];

    const fn new(code: &'static str, name: &'static str, raw: &'static str) -> Self {
        Self { code, name, raw }
    }
}

impl Account {
    /// The webhook has no refusal code.
    pub fn fail_capture(&mut self, payment: &str) -> Result<(), String> {
        self.fail_capture_because(payment, "Capture Failed")
    }

    /// The webhook has this reason, and no refusal code.
    pub fn fail_capture_because(&mut self, payment: &str, reason: &str) -> Result<(), String> {
        self.undo_capture(payment, reason, None)
    }

    pub fn fail_capture_with(&mut self, payment: &str, failure: Failure) -> Result<(), String> {
        self.undo_capture(payment, failure.raw, Some(failure))
    }

    fn undo_capture(&mut self, payment: &str, reason: &str, failure: Option<Failure>) -> Result<(), String> {
        let at = self.position(payment)?;
        let known = &mut self.payments[at];
        if known.state != State::Captured || known.charged_back() > 0 {
            return Err("the payment is not captured, or is charged back".to_owned());
        }
        known.state = State::CaptureFailed;
        let event = self.capture_event(at, "CAPTURE_FAILED").because(reason);
        self.announce(at, Event { failure, ..event }, "CaptureFailed");
        Ok(())
    }

    /// Adyen repeats a failed capture with success, under the same PSP reference.
    pub fn recapture(&mut self, payment: &str) -> Result<(), String> {
        let at = self.position(payment)?;
        if self.payments[at].state != State::CaptureFailed {
            return Err("the capture has not failed".to_owned());
        }
        self.payments[at].state = State::Captured;
        let event = self.capture_event(at, "CAPTURE");
        self.announce(at, event.because(self.repetition_reason), "Settled");
        Ok(())
    }

    fn capture_event(&self, at: usize, code: &'static str) -> Event {
        let payment = &self.payments[at];
        let (reference, merchant_reference) = &payment.capture;
        let event = self.bank_event(at, code);
        event.about(reference, merchant_reference, payment.value)
    }

    /// The card scheme rejects a refund. The webhook has no refusal code.
    pub fn fail_refund(&mut self, refund: &str) -> Result<(), String> {
        let (at, event) = self.undo_refund(refund, "REFUND_FAILED")?;
        self.announce(at, event.because("Refund Failed"), "RefundFailed");
        Ok(())
    }

    pub fn fail_refund_with(&mut self, refund: &str, failure: Failure) -> Result<(), String> {
        let (at, mut event) = self.undo_refund(refund, "REFUND_FAILED")?;
        event.failure = Some(failure);
        self.announce(at, event.because(failure.raw), "RefundFailed");
        Ok(())
    }

    /// The buyer's bank sends a refund back.
    pub fn reverse_refund(&mut self, refund: &str) -> Result<(), String> {
        let (at, event) = self.undo_refund(refund, "REFUNDED_REVERSED")?;
        self.refund_mut(refund)?.1.is_reversed = true;
        self.announce(at, event.because("Refund Failed"), "RefundedReversed");
        Ok(())
    }

    /// Adyen repeats a failed refund with success, under the same PSP reference. The guides promise no new check of the
    /// payment's balance, so the buyer gets this refund in addition to any that was made meanwhile.
    pub fn repeat_refund(&mut self, refund: &str) -> Result<(), String> {
        let (at, known) = self.refund_mut(refund)?;
        if !known.has_failed || known.is_reversed {
            return Err("no card scheme has rejected the refund".to_owned());
        }
        known.has_failed = false;
        let known = known.clone();
        let event = self.refund_event(at, &known, "REFUND");
        self.announce(at, event.because(self.repetition_reason), "Refunded");
        Ok(())
    }

    fn undo_refund(&mut self, refund: &str, code: &'static str) -> Result<(usize, Event), String> {
        let (at, known) = self.refund_mut(refund)?;
        if std::mem::replace(&mut known.has_failed, true) {
            return Err("the refund has failed before".to_owned());
        }
        let known = known.clone();
        Ok((at, self.refund_event(at, &known, code)))
    }

    fn refund_event(&self, at: usize, refund: &Refund, code: &'static str) -> Event {
        let event = self.bank_event(at, code);
        event.about(&refund.reference, &refund.merchant_reference, refund.value)
    }

    /// A refund, and the position of its payment.
    pub(crate) fn refund_mut(&mut self, refund: &str) -> Result<(usize, &mut Refund), String> {
        let at = self.position_of_part(refund)?;
        let mut refunds = self.payments[at].refunds.iter_mut();
        let known = refunds.find(|it| it.reference == refund);
        Ok((at, known.ok_or("no such refund")?))
    }

    /// Adds an event, and its line of the type `kind` to the next report.
    fn announce(&mut self, at: usize, event: Event, kind: &'static str) {
        self.book(at, kind, &event.reference, &event.merchant_reference, event.value);
        self.emit_modification(at, event);
    }
}
