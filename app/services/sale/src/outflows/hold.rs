//! Reasons for which an outflow has to wait. None of them is stored: each follows from the present state, and ends with
//! its cause.

use api_types::debts::{HoldReason, RefundHoldView};
use api_types::problem::{Code, Problem};
use catalogue::text;
use ledger::OrderId;
use serde_json::json;

use super::outflow::Exit;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Hold {
    pub reason: HoldReason,
    /// The order that has the cause: the held one, or another of its purchase.
    pub order: OrderId,
}

impl Hold {
    pub fn closes_any(&self, exits: &[Exit]) -> bool {
        exits.iter().any(|exit| closes(self.reason, *exit))
    }

    pub fn problem(&self) -> Problem {
        problem(self.reason)
    }

    /// `open` are the exits of what the order owes.
    pub fn view(&self, open: &[Exit]) -> RefundHoldView {
        let mut payouts = open.iter().filter(|exit| exit.is_payout());
        RefundHoldView {
            stops_payout: payouts.any(|exit| closes(self.reason, *exit)),
            reason: self.reason,
            order_id: text::id(self.order.0),
            detail: problem(self.reason).detail().to_owned(),
        }
    }
}

pub(super) fn closes(reason: HoldReason, exit: Exit) -> bool {
    use Exit::{Call, Conversion, HolderClaim, Online, Transfer};
    match reason {
        HoldReason::ShopClosed | HoldReason::Repair | HoldReason::Suspension | HoldReason::RestoreDecision => true,
        HoldReason::Upgrade => matches!(exit, Call | Conversion | Online),
        HoldReason::SettlementReport | HoldReason::UnsettledRefund | HoldReason::CrossedRefund => exit.is_at_once(),
        HoldReason::Dispute => matches!(exit, HolderClaim | Transfer | Online),
        HoldReason::Overdrawn => exit.is_payout(),
        HoldReason::UnknownRefund => exit == Online,
        HoldReason::PayoutFiles => matches!(exit, Transfer | Online),
    }
}

/// The refusal, whose detail says what ends the hold.
pub(super) fn problem(reason: HoldReason) -> Problem {
    let (code, detail) = match reason {
        HoldReason::ShopClosed => (
            Code::SHOP_CLOSED,
            "the shop is closed after a restore, until its admin resumes it",
        ),
        HoldReason::Repair => (
            Code::NOT_READY,
            "refunds and payouts wait until the repair of a shard has ended",
        ),
        HoldReason::Upgrade => (
            Code::NOT_READY,
            "money that was paid online waits until the upgrade is finished (`usher cluster upgrade --finish`)",
        ),
        HoldReason::SettlementReport => (
            Code::NOT_READY,
            "the provider may have returned money that a restore or repair has lost; this waits for its settlement report",
        ),
        HoldReason::Suspension => (
            Code::PAYMENT_SUSPENDED,
            "the payment is suspended until the provider has ended its retries, or a clerk has decided about a debit on the bank statement",
        ),
        HoldReason::RestoreDecision => (
            Code::PAYMENT_SUSPENDED,
            "the payment is suspended until an admin has decided about a refund that a restore has left unclear",
        ),
        HoldReason::Dispute => (
            Code::PAYMENT_DISPUTED,
            "the buyer may have got this money back through the payment provider; check `disputed_origin` of the history, and send `despite_dispute` to pay anyway",
        ),
        HoldReason::Overdrawn => (
            Code::PAYMENT_DISPUTED,
            "the buyer has already got back more than was left of this purchase; check `disputed_origin` of the history, and send `despite_dispute` to pay anyway",
        ),
        HoldReason::UnknownRefund => (
            Code::PAYMENT_DISPUTED,
            "the provider may have made this refund without reporting it; check its dashboard, and send `despite_dispute` to pay anyway",
        ),
        HoldReason::UnsettledRefund => (
            Code::PAYMENT_DISPUTED,
            "the provider has refunded money that could not be offset against what is owed; check its dashboard, and send `despite_dispute` to pay anyway",
        ),
        HoldReason::CrossedRefund => (
            Code::PAYMENT_DISPUTED,
            "a refund without an answer has crossed another one, and the provider may have made both; check its dashboard, and send `despite_dispute` to pay anyway",
        ),
        HoldReason::PayoutFiles => (
            Code::BANK_CHECK_NEEDED,
            "the bank may have payout files that were created after the backup; import the statements that show their transfers, and then dismiss the notice `restored`",
        ),
    };
    Problem::new(code, detail).with("hold", json!(reason))
}
