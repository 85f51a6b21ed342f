//! Refund of exchanged money to the online payment from which it came, after the new order's event was cancelled (ADR
//! 0111).
//!
//! The carried part of the old order's payment becomes an ordinary refund. The link records it as a loss, which
//! `CarryLoss` sets against the new order's debt. If the refund fails, it becomes a debt of the old order.

use crate::Money;
use crate::ids::OrderId;
use crate::journal::Account;
use crate::orders::Order;
use crate::outcome::{Outcome, Rejection};
use crate::payments::{Attempt, AttemptState, Claim, Purpose, RefundDetails, SuspensionCause};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Whether an exchange has paid an order with money that was at least partly paid online.
    pub fn has_exchanged_online_money(&self, order: &Order) -> bool {
        let own = self.payments.get(order.payment_key());
        own.is_some_and(|it| it.account() == Account::Exchanges && it.office_way().is_none())
    }

    /// What an order owes its buyer of the money that an exchange has brought. Surcharges are left out.
    pub fn exchanged_debt(&self, order: &Order) -> Money {
        if self.has_exchanged_online_money(order) {
            self.sum_of_parts(order, &[AttemptState::Owed])
        } else {
            Money::ZERO
        }
    }

    /// The money that an exchange has carried from `order` to `new`, and that can go back to an online payment.
    /// Example: a chargeback has taken 20 of the 50 that were carried, so the result is 30.
    pub fn refundable_by_exchange(&self, order: &Order, new: OrderId) -> Money {
        let own = self.payments.get(order.payment_key());
        let link = order.later_exchanges().find(|it| it.order == new);
        let link = link.filter(|_| own.is_some_and(|it| it.office_way().is_none()));
        link.map_or(Money::ZERO, |link| {
            let parts = self.carried_parts(order, link).into_iter();
            let carried: Money = parts.map(|(_, amount)| amount).sum();
            carried.saturating_sub(link.loss.disputed())
        })
    }

    /// Whether an order is suspended while its money goes back to the payment of an earlier order.
    pub fn awaits_exchange_refund(&self, order: OrderId) -> bool {
        let mut all = self.suspensions_of(order).iter();
        all.any(|it| it.is_open && it.cause == SuspensionCause::Exchange)
    }

    /// Handles [`Command::RefundExchange`](crate::Command::RefundExchange).
    ///
    /// # Errors
    /// `NothingOwed` if the order was not paid online, or if the exchange has no money left.
    pub(crate) fn refund_exchange(&mut self, id: OrderId, new: OrderId, amount: Money, request: u64) -> Outcome {
        if self.version < version::REFUND_FACTS {
            return Err(Rejection::VersionOld);
        }
        let order = self.paid_order(id)?;
        if request == 0 {
            return Err(Rejection::OrderInvalid);
        }
        if self.postings_of_request(id, request).flows().next().is_some() {
            probes::reached(probes::Mark::RepeatedCommand);
            return self.payment_acceptance(id);
        }
        let amount = amount.min(self.refundable_by_exchange(order, new));
        let own = self.payments.get(order.payment_key());
        if amount.is_zero() || !own.is_some_and(Attempt::is_online) {
            return Err(Rejection::NothingOwed);
        }
        self.dry_run_copy([id]).claim_carried(id, new, amount)?;
        self.claim_carried(id, new, amount)
    }

    fn claim_carried(&mut self, id: OrderId, new: OrderId, amount: Money) -> Outcome {
        let order = self.paid_order(id)?;
        let link = order.later_exchanges().find(|it| it.order == new);
        let link = *link.ok_or(Rejection::OrderUnknown)?;
        let (parts, state) = (self.carried_parts(order, &link), self.new_refund_call(id));
        // The cancelled event is not this order's, so the purpose is that of any return.
        let claim = Claim {
            purpose: Purpose::Tickets,
            places: link.places,
            fee: Money::ZERO,
        };
        self.begin_posting(id);
        let mut left = amount;
        for (part, _) in parts {
            left -= self.take_from_payment(part, left, state, |it| {
                *it = RefundDetails {
                    claim,
                    ..RefundDetails::default()
                };
            })?;
        }
        let order = self.orders.get_mut(&id).ok_or(Rejection::OrderUnknown)?;
        order.change_losses(|it| it.order == new, |loss| loss.refunded += amount);
        self.payment_acceptance(id)
    }
}
