//! Incremental updates of the [`Takings`] of events.
//!
//! They follow from the paid orders and their payments, so a restored ledger counts again. No decision depends on them.

use std::collections::BTreeMap;

use super::takings::{Sold, Takings, minute_of};
use crate::ids::*;
use crate::ledger::Ledger;
use crate::mail::MailReason;
use crate::orders::{Order, OrderState};
use crate::payments::{AttemptKey, AttemptState};
use crate::seats::SeatMask;

/// Bounds the search for tickets that are still to be emailed.
const MAILS_SCANNED_MAX: usize = 1_000;

/// The valid tickets of each leg.
fn sold_by(order: &Order) -> impl Iterator<Item = (SectionNo, Sold)> + '_ {
    let legs = order.legs.iter().enumerate();
    legs.filter_map(|(number, leg)| {
        let left = SeatMask::first(leg.count()).without(order.returned_seats(number));
        let sold = Sold {
            tickets: left.count().into(),
            price: order.price_of(number, left),
        };
        Some((leg.section()?, sold)).filter(|_| sold.tickets > 0)
    })
}

impl Ledger {
    /// `None` if the event has no paid orders here.
    pub fn takings(&self, event: EventId) -> Option<&Takings> {
        self.takings.get(&event)
    }

    /// Counts an order that is paid, and no other.
    pub(crate) fn count_sale(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id)
            && let Some((minute, money)) = self.payment_of_sale(order)
        {
            let takings = self.takings.entry(order.event).or_default();
            takings.add_money(money);
            sold_by(order).for_each(|(section, sold)| takings.add(minute, section, sold));
        }
    }

    /// Counts a fee that the organizer retains. It stays counted after its order is refunded.
    pub(crate) fn count_fee(&mut self, event: EventId, amount: u64) {
        self.takings.entry(event).or_default().add_money(amount);
    }

    fn uncount_sale(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id)
            && let Some((minute, money)) = self.payment_of_sale(order)
            && let Some(takings) = self.takings.get_mut(&order.event)
        {
            takings.remove_money(money);
            sold_by(order).for_each(|(section, sold)| takings.remove(minute, section, sold));
            if *takings == Takings::default() {
                self.takings.remove(&order.event);
            }
        }
    }

    /// Applies `change` to the state, tickets or payments of a paid order, and replaces the order's share of the takings.
    pub(crate) fn recount_sale<R>(
        &mut self,
        id: OrderId,
        change: impl FnOnce(&mut Self) -> R,
    ) -> R {
        self.uncount_sale(id);
        let result = change(self);
        self.count_sale(id);
        result
    }

    /// The minute in which an order was paid, and what is left of the money. `None` if it is not paid.
    fn payment_of_sale(&self, order: &Order) -> Option<(u32, u64)> {
        if order.state() != OrderState::Paid {
            return None;
        }
        let payment = self.payments.get(AttemptKey {
            order: order.id,
            attempt: order.attempts,
        });
        let payment = payment.filter(|payment| payment.state == AttemptState::Captured);
        // Free tickets have no payment.
        let at = payment.map_or(order.opened_at(), |payment| payment.since);
        Some((minute_of(at), self.payments.kept_of(order)))
    }

    /// Orders of an event that were paid in a minute before `before`, and whose tickets are still to be mailed.
    pub fn tickets_not_mailed(
        &self,
        event: EventId,
        before: Timestamp,
    ) -> impl Iterator<Item = OrderId> + '_ {
        let due = self.mails_due().take(MAILS_SCANNED_MAX);
        let tickets = due
            .filter(move |(order, reason)| order.event == event && *reason == MailReason::Tickets);
        tickets.filter_map(move |(order, _)| {
            let (minute, _) = self.payment_of_sale(order)?;
            (minute < minute_of(before)).then_some(order.id)
        })
    }

    /// Orders of an event about which the payment provider was asked before `before`, without a final answer yet. Oldest first.
    pub fn orders_stuck_in_payment(
        &self,
        event: EventId,
        before: Timestamp,
    ) -> impl Iterator<Item = OrderId> + '_ {
        let is_of_event = move |order: &Order| order.event == event;
        let stuck = self.payments.pending_before(before).map(|key| key.order);
        stuck.filter(move |id| self.orders.get(id).is_some_and(is_of_event))
    }

    /// Counts all orders, after a restore.
    pub(crate) fn count_sales(&mut self) {
        let is_paid = |order: &Order| (order.state() == OrderState::Paid).then_some(order.id);
        for order in self.orders.find_some(usize::MAX, is_paid) {
            self.count_sale(order);
        }
        for (event, amount) in self.kept_fees() {
            self.count_fee(event, amount);
        }
    }

    /// Fees that were retained for returned tickets.
    fn kept_fees(&self) -> Vec<(EventId, u64)> {
        let mut fees = Vec::new();
        self.payments.each(|key, payment| {
            if payment.state == AttemptState::Kept
                && let Some(order) = self.orders.get(&key.order)
            {
                fees.push((order.event, payment.amount));
            }
        });
        fees
    }

    /// Whether the takings are those of the orders that are paid now.
    pub(crate) fn takings_are_consistent(&self) -> bool {
        let mut counted: BTreeMap<EventId, Takings> = BTreeMap::new();
        for order in self.orders() {
            if let Some((minute, money)) = self.payment_of_sale(order) {
                let takings = counted.entry(order.event).or_default();
                takings.add_money(money);
                sold_by(order).for_each(|(section, sold)| takings.add(minute, section, sold));
            }
        }
        for (event, amount) in self.kept_fees() {
            counted.entry(event).or_default().add_money(amount);
        }
        counted == self.takings
    }
}
