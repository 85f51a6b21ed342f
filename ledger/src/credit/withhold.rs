//! Withholding of store credit to cover a loss (ADR 0111). When a ticket that was paid with credit is refunded, the
//! buyer normally gets the credit back. The credit is withheld while it is needed to cover a chargeback.
//!
//! Example: ticket A was paid with €50 of credit, and ticket B with €50 by card. Ticket B was refunded, but the buyer's
//! bank has also charged back €30. A refund of ticket A then gives back only €20 of credit. The buyer gets the other
//! €30 if the organizer wins the dispute.
//!
//! If ticket A was exchanged, its credit has moved to a new order, which does not know of the chargeback. The command
//! `ClaimCredit` then reserves the €30 in the new order.

use crate::Money;
use crate::ids::OrderId;
use crate::orders::Order;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Gives the buyer back `amount` of the store credit with which an order was paid, plus any credit that was
    /// withheld earlier.
    ///
    /// Two amounts are withheld from this sum. The first is the credit that is needed to cover a chargeback of this
    /// order. The second is the credit that `ClaimCredit` has reserved for a loss in another order.
    ///
    /// Example: €50 of credit are to be given back, and the order has a chargeback of €30 that nothing else covers. The
    /// buyer gets €20.
    pub(crate) fn return_spent_credit(&mut self, id: OrderId, amount: Money) {
        let order = self.orders.get(&id);
        let Some((order, mut credit)) = order.and_then(|order| Some((order, order.credit()?))) else {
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

    /// The part of an order's chargebacks that the organizer cannot cover with the order's refundable money or retained
    /// fees. Example: with a chargeback of €50, refundable money of €20 and a fee of €5, the result is €25.
    ///
    /// `unreturned` is store credit that paid for void tickets and has not yet gone back to the buyer. The order's
    /// retained fees include this credit, although it is not a fee, so it is subtracted from them first. Example: with
    /// retained fees of €55 and `unreturned` of €50, only €5 count as fees. Credit that was withdrawn from the buyer
    /// does count as a fee.
    pub fn disputes_beyond_fees(&self, order: &Order, unreturned: Money) -> Money {
        let fees = self.retained_fees(order).saturating_sub(unreturned);
        self.uncovered_disputes(order).saturating_sub(fees)
    }

    /// Whether an order has a chargeback or a bounced payment, or credit that is reserved for another order's loss. Its
    /// tickets then cannot be returned, resold or exchanged.
    pub(crate) fn bears_loss(&self, order: &Order) -> bool {
        self.is_disputed(order.id) || order.credit().is_some_and(|it| it.claimed.is_positive())
    }

    /// Handles [`Command::ClaimCredit`](crate::Command::ClaimCredit): reserves up to `amount` of the store credit with
    /// which an order was paid, to cover a loss such as a chargeback in another order. A refund does not give reserved
    /// credit back. Example: a ticket was paid with €50 of credit, and €30 are reserved, so its refund gives back €20.
    ///
    /// # Errors
    /// `PaymentStale` if the order has no credit.
    pub(crate) fn claim_credit(&mut self, id: OrderId, amount: Money) -> Outcome {
        if self.version < version::CREDIT_WITHHELD {
            return Err(Rejection::VersionOld);
        }
        let credit = self.paid_order(id)?.credit();
        let mut credit = credit.ok_or(Rejection::PaymentStale)?;
        credit.claimed = amount.min(credit.spent);
        self.begin_posting(id);
        let order = self.orders.get_mut(&id).ok_or(Rejection::OrderUnknown)?;
        order.set_credit(Some(credit));
        self.return_spent_credit(id, Money::ZERO);
        self.payment_acceptance(id)
    }
}
