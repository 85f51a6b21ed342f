//! Debts: refunds that a clerk has to pay out, because the buyer paid at the box office or because the payment provider
//! cannot refund the money. A debt stays open until a clerk records the payout.

use super::attempt::{AttemptKey, AttemptState};
use super::till::OfficeWay;
use crate::Money;
use crate::ids::Timestamp;
use crate::orders::Order;
use crate::state::Ledger;

/// Money that is owed to the buyer of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Debt {
    pub key: AttemptKey,
    /// The amount that the organizer owes to the buyer.
    pub amount: Money,
    /// The box office's payment method with which the buyer had paid the owed money. `None` if the buyer paid online,
    /// or if the money comes from exchanged tickets that were paid with several methods.
    pub way: Option<OfficeWay>,
    pub since: Timestamp,
}

impl Ledger {
    pub fn debts_of(&self, order: &Order) -> Vec<Debt> {
        let attempts = self.payments.of_order(order);
        let owed = attempts.filter(|(_, attempt)| attempt.state == AttemptState::Owed);
        owed.map(|(key, attempt)| Debt {
            key,
            amount: attempt.amount,
            way: attempt.office_way(),
            since: attempt.since,
        })
        .collect()
    }
}
