//! Progress of an event's refunds.

use catalogue::text;
use ledger::payments::{Attempt, AttemptKey, AttemptState};
use serde::{Deserialize, Serialize};

use crate::office::EndedReservation;
use crate::schema::ToSchema;

/// Paid orders of an event, by refund state. Refunded orders are counted as long as the cluster keeps them.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct RefundsAnswer {
    /// Paid, and not refunded.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub paid: u64,
    /// Number of buyers with a paid order.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub paid_by: u64,
    /// The money that a cancellation refunds, in minor units of the event's currency: the price of the valid tickets,
    /// less what was refunded or charged back of it. Absent without the right `revenue`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub paid_amount: Option<u64>,
    /// The refund is in progress, or is owed.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub refunding: u64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub refunded: u64,
    /// Orders that are neither paid nor ended.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub open: u64,
    /// Refunds that the payment provider has accepted and carries out later, for example when your account there has
    /// money.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub waiting: u64,
    /// Refunds that have failed. Their orders are counted above as well.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub failed: u64,
    /// Orders for which the box office has to pay out a refund. They are counted above as well. Absent if there are
    /// none.
    #[serde(default, skip_serializing_if = "is_zero")]
    #[schema(required = false, minimum = 0, maximum = 9007199254740991i64)]
    pub owed: u64,
    /// The sum of these debts, in minor units. Absent if there are none, and without the right `revenue`.
    #[serde(default, skip_serializing_if = "is_zero")]
    #[schema(required = false, minimum = 0, maximum = 9007199254740991i64)]
    pub owed_amount: u64,
    /// Orders whose refunds have become debts because your account at the provider lacked funds, and which the sale's
    /// action `retry_refunds` repeats. They are counted in `owed` as well. Absent if there are none.
    #[serde(default, skip_serializing_if = "is_zero")]
    #[schema(required = false, minimum = 0, maximum = 9007199254740991i64)]
    pub unfunded: u64,
    /// The failed refunds, at most 200. Empty without the right `revenue`.
    pub failures: Vec<FailedRefundView>,
    /// Unpaid reservations of the box office that the cancellation has ended, at most 1,000. Absent if there are none,
    /// and for callers who may not see customers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub ended_reservations: Vec<EndedReservation>,
}

fn is_zero(number: &u64) -> bool {
    *number == 0
}

/// A refund that has not reached the buyer, for example because their card was closed. It is retried at `next_try`, or
/// immediately if the order is refunded again. If you refund the money with another method, record that with
/// `paid_otherwise` (`POST /api/v1/orders/{id}/refund`), so that the buyer does not get it twice.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct FailedRefundView {
    pub order_id: String,
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    /// The payment provider's reason.
    pub reason: String,
    /// How often the refund has failed.
    #[schema(minimum = 1, maximum = 255)]
    pub failures: u8,
    /// Time of the next attempt. With `owed` there is none, and this is the time of the last one.
    pub next_try: String,
    /// The provider cannot make this refund, so it has become a debt that the box office pays out. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub owed: bool,
}

impl FailedRefundView {
    pub fn of(key: AttemptKey, attempt: &Attempt) -> Option<Self> {
        let refund = attempt.rare.refund()?;
        let owed = attempt.state == AttemptState::Owed;
        Some(Self {
            order_id: text::id(key.order.0),
            amount: attempt.amount.0,
            currency: attempt.currency.iter().copied().map(char::from).collect(),
            reason: refund.reason.as_str().to_owned(),
            failures: refund.failures,
            next_try: text::time(if owed { attempt.since } else { refund.next }),
            owed,
        })
    }
}
