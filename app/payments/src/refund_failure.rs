//! The rule that ends the retries of a failed refund. An abandoned refund of €30 becomes a debt of €30 to the buyer,
//! which a clerk pays out.

use std::time::Duration;

use ledger::payments::{PaymentResult, RefundError};
use ledger::{Command, OrderId};

use crate::AttemptName;

/// The number of failures at which a refund is abandoned. It is reached about four days after the first failure.
const FAILURES_MAX: u8 = 10;
/// The period within which most payment methods other than cards can be refunded. Usher has to track this limit itself,
/// because Stripe documents no error code for a refund that comes too late.
const REFUND_PERIOD: Duration = Duration::from_hours(180 * 24);

/// The failure reason of a refund that was refused because the payment itself failed after it was accepted, like an
/// unpaid direct debit.
pub(crate) const PAYMENT_BOUNCED: &str = "payment_bounced";

/// The prefix of a failure reason which means that the provider would refuse the refund again.
pub(crate) const REFUND_REJECTED: &str = "rejected: ";
/// The failure reason of a refund whose payment belongs to a replaced account, which may have returned the money. The
/// ledger stores it, and a payout is held for it, so the text must not change.
pub const ACCOUNT_REPLACED: &str = "rejected: the account was replaced; look at the former one";
/// The failure reason of a refund whose money the buyer's bank has already taken back with a chargeback.
const PAYMENT_DISPUTED: &str = "charge_disputed";
/// The payment provider's reasons for a failed refund which mean that the buyer's bank has already taken the payment
/// back with a chargeback.
const DISPUTE_REASONS: [&str; 3] = [
    PAYMENT_DISPUTED,
    "charge_for_pending_refund_disputed",
    "refund_disputed_payment",
];

/// The reason code of a refund that has failed because the merchant's account at the payment provider has too little
/// money.
const NO_FUNDS: &str = "insufficient_funds";
/// The words, in lower case, with which Adyen reports that the merchant's account has too little money for a refund.
const NO_FUNDS_TEXT: &str = "insufficient in-process funds";

/// Failure reasons after which a refund is not retried. Reasons that concern disputes or a lack of funds are handled
/// separately. The sandbox provider uses the same codes as Stripe wherever Stripe has one.
const FINAL_REASONS: [&str; 4] = [
    "charge_not_refundable",
    "refund_period_expired",
    // The refund was cancelled in the provider's dashboard.
    "merchant_request",
    PAYMENT_BOUNCED,
];

/// Whether a refund has failed because the provider's account has too little money, so that it can succeed after a
/// top-up. `reason` is the stored failure reason: Usher's code, or Adyen's own text if release 0.5 has stored it.
pub fn lacks_funds(reason: &str) -> bool {
    matches!(reason, NO_FUNDS | "balance_insufficient") || reason.to_lowercase().contains(NO_FUNDS_TEXT)
}

/// Converts Adyen's text about a refund that was refused, or has failed for good, into the failure reason that the
/// ledger stores.
pub(crate) fn reason_of_text(text: &str) -> String {
    let words = text.to_lowercase();
    if words.contains(NO_FUNDS_TEXT) {
        NO_FUNDS.to_owned()
    } else if words.contains("disputed") {
        PAYMENT_DISPUTED.to_owned()
    } else if words.contains("already partially") {
        format!("{REFUND_REJECTED}a part was refunded at Adyen; deduct it before a payout")
    } else {
        format!("{REFUND_REJECTED}{text}")
    }
}

/// One failure of a refund, from the answer to a call or from a webhook.
#[derive(Clone, Debug)]
pub struct RefundFailure {
    pub order: OrderId,
    pub attempt: AttemptName,
    /// How often the refund had failed before.
    pub failures: u8,
    /// The provider's code for the cause of the failure.
    pub reason: String,
    /// Whether the ledger has recorded a dispute for the order.
    pub is_disputed: bool,
    /// Whether the payment's account awaits its reconciliation after a restore or a repair. The lost entries may then
    /// have seen this failure, and staff may have paid the refund in another way, so it is not retried.
    pub is_unreconciled: bool,
}

impl RefundFailure {
    /// Builds the command that records the refund's failure in the ledger. `now_s` is the current time in seconds since
    /// the Unix epoch.
    pub fn command(self, now_s: u64) -> Command {
        let AttemptName { number, opened_s } = self.attempt;
        if self.is_final(now_s) {
            Command::AbandonRefund {
                order: self.order,
                attempt: number,
                opened_s,
                failures: self.failures,
                reason: self.reason,
            }
        } else {
            Command::RecordRefund {
                order: self.order,
                attempt: number,
                opened_s,
                failures: self.failures,
                result: PaymentResult::Refused { reason: self.reason },
            }
        }
    }

    /// The failure for a report about a refund that has an id.
    pub fn error(self, now_s: u64) -> RefundError {
        RefundError {
            is_final: self.is_final(now_s),
            reason: self.reason,
        }
    }

    fn is_final(&self, now_s: u64) -> bool {
        // Until the ledger knows what the bank has taken, a debt would tell a clerk to pay it a second time.
        if DISPUTE_REASONS.contains(&&*self.reason) {
            return self.is_disputed;
        }
        // Orders of earlier cluster versions do not have the time.
        let opened_s = u64::from(self.attempt.opened_s);
        let is_expired = opened_s > 0 && now_s.saturating_sub(opened_s) > REFUND_PERIOD.as_secs();
        is_expired
            || self.is_unreconciled
            || self.failures >= FAILURES_MAX - 1
            || lacks_funds(&self.reason)
            || FINAL_REASONS.contains(&&*self.reason)
            || self.reason.starts_with(REFUND_REJECTED)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lack_of_funds_has_one_stored_reason() {
        let text = "Insufficient in-process funds on account";
        assert_eq!(reason_of_text(text), "insufficient_funds");
        let stored_before = format!("{REFUND_REJECTED}{text}");
        let reasons = ["insufficient_funds", "balance_insufficient", &stored_before];
        assert!(reasons.into_iter().all(lacks_funds));
        assert!(!lacks_funds(&reason_of_text("Insufficient balance on payment")));
    }

    #[test]
    fn retries_end_for_final_reasons_after_180_days_and_at_the_tenth_failure() {
        let is_abandoned = |reason: &str, failures, opened_s, days: u64| {
            let failure = RefundFailure {
                order: OrderId(7),
                attempt: AttemptName { number: 1, opened_s },
                failures,
                reason: reason.to_owned(),
                is_disputed: failures == 3,
                is_unreconciled: failures == 4,
            };
            let command = failure.command(9 + days * 86_400);
            matches!(command, Command::AbandonRefund { .. })
        };
        assert!(!is_abandoned("declined", 8, 9, 180));
        assert!(is_abandoned("declined", 9, 9, 0));
        assert!(is_abandoned("declined", 0, 9, 181));
        assert!(!is_abandoned("declined", 0, 0, 181));
        assert!(is_abandoned("insufficient_funds", 0, 9, 0));
        assert!(is_abandoned(ACCOUNT_REPLACED, 0, 9, 0));
        // Only with four failures is the account not reconciled.
        assert!(is_abandoned("declined", 4, 9, 0));
        assert!(!is_abandoned("charge_disputed", 4, 9, 0));
        // Only with three failures does the ledger know the dispute.
        assert!(is_abandoned("charge_disputed", 3, 9, 0));
        assert!(!is_abandoned("charge_disputed", 20, 9, 181));
    }
}
