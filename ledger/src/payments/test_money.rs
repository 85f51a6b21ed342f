//! Payments with a provider's test keys, in which no money has moved (ADR 0138).
//!
//! The ledger only records which payments these are, and numbers their invoices apart. A service voids their orders
//! when the shop goes live.

use super::attempt::{Attempt, AttemptKey};
use super::dispute_types::{Dispute, DisputeStatus};
use crate::ids::OrderId;
use crate::orders::Order;
use crate::state::Ledger;
use crate::{Money, version};

/// Marks the payment method of a test payment. A buyer's token has no space, so it cannot imitate this.
const PREFIX: &str = "test ";

/// The method for [`Command::StartPayment`](crate::Command::StartPayment) at an account with test keys. It needs
/// [`version::TEST_PAYMENTS`].
pub fn test_method(method: &str) -> String {
    format!("{PREFIX}{method}")
}

/// Removes the mark of [`test_method`] from a method, and returns whether it had one.
pub(super) fn split_test_method(method: &str, version: u16) -> (&str, bool) {
    let unmarked = method.strip_prefix(PREFIX);
    let unmarked = unmarked.filter(|_| version >= version::TEST_PAYMENTS);
    (unmarked.unwrap_or(method), unmarked.is_some())
}

impl Ledger {
    /// Whether an attempt is a test payment, or a part of one.
    pub fn is_test_payment(&self, key: AttemptKey) -> bool {
        let payment = self.payments.get(self.payment_of(key));
        payment.is_some_and(|it| it.rare.is_test())
    }

    /// Whether an order was sold for test money, which an exchange can have brought from another order.
    pub fn is_test_order(&self, order: &Order) -> bool {
        // An order can become free after its test card was declined.
        let has_bought = |it: &Attempt| it.rare.is_test() && (it.captured || !order.was_paid());
        let payment = self.payments.get(order.payment_key());
        order.is_sold() && payment.is_some_and(has_bought)
    }

    /// The test money of a paid order that has neither been refunded nor charged back.
    pub fn test_money(&self, order: &Order) -> Money {
        let parts = self.parts_of_payment(order).map(|(_, it)| it.amount);
        if self.is_test_order(order) {
            parts
                .sum::<Money>()
                .saturating_sub(self.reported_refunds(order.id))
                .saturating_sub(self.disputed_amount(order.id))
        } else {
            Money::ZERO
        }
    }

    /// The chargebacks of an order's test payment that are not reversed.
    pub fn test_chargebacks(&self, order: &Order) -> Vec<Dispute> {
        let disputes = self.disputes_of(order.id).iter();
        let taken = disputes.filter(|it| it.status == DisputeStatus::ChargedBack && it.transfer_clerk.is_none());
        taken.filter(|_| self.is_test_order(order)).cloned().collect()
    }

    /// The orders with valid tickets whose money came from a provider, also through an exchange, and has no mark. Below
    /// [`version::TEST_PAYMENTS`], test payments got none either.
    pub fn unmarked_online_orders(&self) -> Vec<&Order> {
        let is_unmarked = |it: &Attempt| it.captured && it.office_way().is_none() && !it.rare.is_test();
        let mut orders = self.orders();
        orders.retain(|it| it.is_paid() && self.payments.get(it.payment_key()).is_some_and(is_unmarked));
        orders
    }

    pub fn test_orders(&self) -> impl Iterator<Item = &Order> {
        self.payments.test_keys().filter_map(|key| {
            let order = self.orders.get(&key.order)?;
            (order.payment_key() == key && self.is_test_order(order)).then_some(order)
        })
    }

    /// The test orders that still have tickets, test money, a chargeback or an unfinished refund.
    pub fn open_test_orders(&self) -> impl Iterator<Item = &Order> {
        self.test_orders().filter(|order| {
            !order.was_paid()
                || order.is_paid()
                || self.test_money(order).is_positive()
                || !self.test_chargebacks(order).is_empty()
                || self.money_of(order).pending.is_positive()
        })
    }

    /// Marks the payment of an order that an exchange has paid with test money.
    pub(crate) fn mark_test_order(&mut self, id: OrderId) {
        let key = self.orders.get(&id).map(Order::payment_key);
        if let Some(mut payment) = key.and_then(|key| self.payments.get(key)).cloned() {
            payment.rare = payment.rare.with_test(true);
            self.payments.insert(id, payment);
        }
    }
}
