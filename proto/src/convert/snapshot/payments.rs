use ledger::payments::{Attempt, AttemptState, RareFields, RefundDetails};
use ledger::{Money, OrderId};

use crate::error::DecodeError;
use crate::wire::{Wire, unless_default};
use crate::{messages, numbers, v1};

numbers! {
    AttemptState {
        Authorizing = 1,
        Declined = 2,
        Cancelling = 3,
        Cancelled = 4,
        Capturing = 5,
        Captured = 6,
        Refunding = 7,
        Refunded = 8,
        Settled = 9,
        AwaitingBuyer = 10,
        Resuming = 11,
        RefundAccepted = 12,
        RefundFailed = 13,
        ReturnedOtherwise = 14,
        Kept = 15,
        Owed = 16,
        ChargedBack = 17,
        RefundSuspended = 18,
    }
}

messages! {
    RefundDetails = SavedRefund {
        seats, failures, reason, begun: begun_ms, next: next_ms, paid_by, in_dashboard, request, restored,
        claim as unless_default,
    }
}

/// The rare fields of an attempt are fields of the message.
impl Wire<v1::SavedAttempt> for (OrderId, Attempt) {
    fn encode(&self) -> v1::SavedAttempt {
        let (order, attempt) = self;
        v1::SavedAttempt {
            order: order.encode(),
            attempt: attempt.number.encode(),
            amount: attempt.amount.0,
            currency: attempt.currency.encode(),
            method: attempt.rare.method().to_owned(),
            reference: attempt.reference.encode(),
            state: attempt.state.encode(),
            unknown: attempt.unknown,
            captured: attempt.captured,
            since_ms: attempt.since.encode(),
            opened_s: attempt.opened_s.encode(),
            refund: attempt.rare.refund().map(RefundDetails::encode),
            is_test: attempt.rare.is_test(),
        }
    }

    fn decode(wire: v1::SavedAttempt, _: &'static str) -> Result<Self, DecodeError> {
        let refund = unless_default::decode(wire.refund, "SavedAttempt.refund")?;
        let attempt = Attempt {
            number: Wire::decode(wire.attempt, "SavedAttempt.attempt")?,
            amount: Money(wire.amount),
            currency: Wire::decode(wire.currency, "SavedAttempt.currency")?,
            rare: RareFields::new(wire.method.into(), refund).with_test(wire.is_test),
            reference: wire.reference.into(),
            state: Wire::decode(wire.state, "SavedAttempt.state")?,
            unknown: wire.unknown,
            captured: wire.captured,
            since: Wire::decode(wire.since_ms, "SavedAttempt.since_ms")?,
            opened_s: wire.opened_s.into(),
        };
        Ok((Wire::decode(wire.order, "SavedAttempt.order")?, attempt))
    }
}
