//! Debts: refunds that the box office has to pay out.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use crate::orders::{ExpectedPrice, Price};
use crate::schema::ToSchema;

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PayoutRequest {
    /// The whole debt of the order (`money.owed`). If it has changed, nothing is recorded, and the answer is
    /// `PRICE_CHANGED`.
    pub amount: ExpectedPrice,
    /// Absent: each part is paid out with its original payment method, and an online payment by bank transfer.
    #[schema(pattern = "^(cash|card|transfer)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<String>,
    /// Pays out despite the holds `dispute`, `overdrawn`, `crossed_refund`, `unknown_refund` and `unsettled_refund`,
    /// which otherwise refuse it with `PAYMENT_DISPUTED`. Send it only after checking that the buyer has not got the
    /// money back.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub despite_dispute: bool,
}

/// A reason for which refunds or payouts of an order wait.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RefundHoldView {
    pub reason: HoldReason,
    /// The order that has the cause: this one, or another of the same purchase.
    pub order_id: String,
    /// Whether it stops the payout of the order's debts. Otherwise only a refund at the provider waits, or nothing is
    /// owed.
    pub stops_payout: bool,
    /// What ends the hold, in English.
    pub detail: String,
}

/// A refusal names it in the member `hold`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum HoldReason {
    /// The shop was restored, and has not been resumed.
    ShopClosed,
    /// The order's shard is being repaired.
    Repair,
    /// A rolling upgrade is not finished. It holds only money that was paid online.
    Upgrade,
    /// After a restore or a repair, the provider's settlement report is missing.
    SettlementReport,
    /// The order has open `suspensions`.
    Suspension,
    /// After a restore, an admin has to decide about a refund.
    RestoreDecision,
    /// A refund without an answer has crossed another one. It ends with the provider's webhook.
    CrossedRefund,
    /// After a restore, a lost payout file may have paid the debt.
    PayoutFiles,
    /// The provider may have made the refund without reporting it.
    UnknownRefund,
    /// The provider has refunded money that could not be offset against what is owed.
    UnsettledRefund,
    /// The buyer may have got the money back through a chargeback or a refund before an exchange.
    Dispute,
    /// The buyer has got back more than was left of the purchase.
    Overdrawn,
}

impl HoldReason {
    /// Whether a clerk can pay out anyway, with `despite_dispute`.
    pub fn can_be_overridden(self) -> bool {
        matches!(
            self,
            Self::CrossedRefund | Self::UnknownRefund | Self::UnsettledRefund | Self::Dispute | Self::Overdrawn
        )
    }
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct DebtList {
    /// Oldest first, at most 200.
    pub debts: Vec<DebtView>,
    /// The sum of all debts in each currency, also of those that are not listed.
    pub totals: Vec<Price>,
    /// Whether there are debts that are not listed.
    pub more: bool,
}

/// The debt of one order.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct DebtView {
    pub order_id: String,
    pub event_id: String,
    /// Name of the event.
    pub event: String,
    /// The buyer's name or email address. Absent if neither is known, and for roles without the right `people`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer: Option<String>,
    pub amount: Price,
    /// How the money was paid: `cash`, `card`, `transfer`, or `online` if the payment provider cannot refund it.
    pub methods: Vec<Cow<'static, str>>,
    /// When the oldest part became due.
    pub since: String,
    /// Whether the order's payment is suspended, so that the debt cannot be paid out now. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub suspended: bool,
}
