//! Spent credit that covers a loss, instead of going back with its tickets (ADR 0121).
//!
//! Example: one ticket was paid with a credit of 50, and another with 50 by card. The card's 50 were refunded, and the bank has then
//! charged back 30. The refund of the first ticket returns a credit of 20. The other 30 follow if the dispute is won.
//!
//! An order knows only its own disputes. If the first ticket was exchanged, a service *claims* the 30 in the new order.

use crate::ids::OrderId;
use crate::orders::Order;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Gives the buyer back `amount` of the store credit that an order has spent, plus any credit that was withheld earlier. Credit
    /// that is needed to cover the order's disputes or a `ClaimCredit` is withheld instead. Example: if 50 are due and 30 of a
    /// chargeback are not covered by money or fees, the buyer gets 20.
    pub(crate) fn return_spent_credit(&mut self, id: OrderId, amount: u64) {
        let order = self.orders.get(&id);
        let Some((order, mut credit)) = order.and_then(|order| Some((order, order.credit()?)))
        else {
            return;
        };
        let due = amount.saturating_add(credit.withheld);
        if self.version >= version::CREDIT_WITHHELD {
            let needed = self.disputes_beyond_fees(order, due);
            credit.withheld = due.min(needed.saturating_add(credit.claimed));
        }
        let order = self.orders.get_mut(&id).expect("it was found above");
        order.set_credit(Some(credit));
        self.grant_credit(id, credit.issuer, due - credit.withheld);
    }

    /// The part of an order's disputes that neither its money nor its retained fees cover, in minor units. Example: a chargeback of 50,
    /// against 20 of refundable money and a fee of 5, leaves 25.
    ///
    /// Withdrawn credit counts as a fee. `unreturned` does not, although the journal shows it as one: it is the store credit that paid
    /// for void tickets and has not gone back to the buyer.
    pub fn disputes_beyond_fees(&self, order: &Order, unreturned: u64) -> u64 {
        let fees = self.retained_fees(order).saturating_sub(unreturned);
        self.uncovered_disputes(order).saturating_sub(fees)
    }

    /// Whether a loss is set against an order's money or credit, so that its tickets cannot be returned, resold or exchanged.
    pub(crate) fn bears_loss(&self, order: &Order) -> bool {
        self.is_disputed(order.id) || order.credit().is_some_and(|it| it.claimed > 0)
    }

    /// Handles [`Command::ClaimCredit`](crate::Command::ClaimCredit).
    ///
    /// # Errors
    /// `PaymentStale` if the order has no credit.
    pub(crate) fn claim_credit(&mut self, id: OrderId, amount: u64) -> Outcome {
        if self.version < version::CREDIT_WITHHELD {
            return Err(Rejection::VersionOld);
        }
        let credit = self.paid_order(id)?.credit();
        let mut credit = credit.ok_or(Rejection::PaymentStale)?;
        credit.claimed = amount.min(credit.spent);
        self.begin_posting(id);
        let order = self.orders.get_mut(&id).ok_or(Rejection::OrderUnknown)?;
        order.set_credit(Some(credit));
        self.return_spent_credit(id, 0);
        self.payment_acceptance(id)
    }
}
