//! Incremental updates of each event's sales figures ([`Takings`]).
//!
//! The figures are derived from the paid orders and their payments, so they are recalculated when a ledger is restored.
//! No decision of the ledger depends on them.
//!
//! They take 24 bytes for each minute and section with sales, and an invariant compares them with the orders. The read
//! model could count them without that memory, but it lags in a rush and is missing while it is rebuilt. Pages poll the
//! figures, because a stream would need a second way to write every number.

use std::collections::BTreeMap;

use super::takings::{Earned, Origin, Sold, Takings, minute_of};
use crate::ids::*;
use crate::journal::Posting;
use crate::mail::MailReason;
use crate::orders::Order;
use crate::payments::AttemptState;
use crate::seats::SeatMask;
use crate::state::Ledger;

/// Maximum number of unsent emails that are examined when a report searches for orders whose tickets have not been
/// emailed yet.
const MAILS_SCANNED_MAX: usize = 1_000;

/// For each leg of an order that has valid tickets: its section, and the number and price of those tickets.
fn sold_by(order: &Order) -> impl Iterator<Item = (SectionNo, Sold)> + '_ {
    let legs = order.legs.iter().enumerate().filter(|_| order.is_paid());
    legs.filter_map(|(number, leg)| {
        let left = SeatMask::first(leg.count()).without(order.returned_seats(number));
        let sold = Sold {
            tickets: left.count().into(),
            price: order.price_of(number, left),
        };
        (sold.tickets > 0).then_some((leg.section()?, sold))
    })
}

fn origin_of(order: &Order) -> Origin {
    Origin {
        phase: order.phase_number(),
        source: order.source,
    }
}

fn add(takings: &mut Takings, order: &Order, minute: u32, earned: Earned) {
    let origin = origin_of(order);
    sold_by(order).for_each(|(section, sold)| takings.add(minute, origin, section, sold));
    takings.add_earned(minute, origin.phase, earned);
}

fn remove(takings: &mut Takings, order: &Order, minute: u32, earned: Earned) {
    let origin = origin_of(order);
    sold_by(order).for_each(|(section, sold)| takings.remove(minute, origin, section, sold));
    takings.remove_earned(minute, origin.phase, earned);
}

/// Changes the figures of an event, and removes them if they are empty afterwards.
fn change(all: &mut BTreeMap<EventId, Takings>, event: EventId, change: impl FnOnce(&mut Takings)) {
    let takings = all.entry(event).or_default();
    change(takings);
    if *takings == Takings::default() {
        all.remove(&event);
    }
}

impl Ledger {
    /// The sales figures of an event, counted over the orders whose home is this shard. `None` if these have no tickets
    /// and no income.
    pub fn takings(&self, event: EventId) -> Option<&Takings> {
        self.takings.get(&event)
    }

    /// Adds an order to its event's sales figures, if it is or was paid. `income` is that of its postings.
    pub(crate) fn count_sale(&mut self, id: OrderId, income: i128) {
        if let Some(order) = self.orders.get(&id)
            && let Some((minute, earned)) = self.earned_by(order, income)
        {
            change(&mut self.takings, order.event, |takings| {
                add(takings, order, minute, earned)
            });
        }
    }

    pub(crate) fn uncount_sale(&mut self, id: OrderId, income: i128) {
        if let Some(order) = self.orders.get(&id)
            && let Some((minute, earned)) = self.earned_by(order, income)
        {
            change(&mut self.takings, order.event, |takings| {
                remove(takings, order, minute, earned)
            });
        }
    }

    /// The minute in which an order counts, and its sums. `None` if it was never paid.
    fn earned_by(&self, order: &Order, income: i128) -> Option<(u32, Earned)> {
        if !order.was_paid() {
            return None;
        }
        // A refund of the whole order overwrites the time of its payment.
        let minute = self
            .minute_of_sale(order)
            .unwrap_or_else(|| minute_of(order.opened_at()));
        let event = order.event;
        let admissions = sold_by(order).filter(|&(section, _)| !self.is_extra(SectionKey { event, section }));
        let tickets = admissions.map(|(_, sold)| sold.tickets).sum();
        Some((minute, Earned { tickets, income }))
    }

    /// The minute in which an order was paid. `None` if it is not paid.
    fn minute_of_sale(&self, order: &Order) -> Option<u32> {
        if !order.is_paid() {
            return None;
        }
        let payment = self.payments.get(order.payment_key());
        let payment = payment.filter(|payment| payment.state == AttemptState::Captured);
        // Free tickets have no payment.
        Some(minute_of(payment.map_or(order.opened_at(), |payment| payment.since)))
    }

    /// The orders of an event whose ticket email has not been sent yet, and that were paid before the time `before`.
    /// Times are compared in whole minutes.
    pub fn tickets_not_mailed(&self, event: EventId, before: Timestamp) -> impl Iterator<Item = OrderId> + '_ {
        let due = self.mails_due_of(event).take(MAILS_SCANNED_MAX);
        let tickets = due.filter(|(_, reason)| *reason == MailReason::Tickets);
        tickets.filter_map(move |(order, _)| {
            let minute = self.minute_of_sale(order)?;
            (minute < minute_of(before)).then_some(order.id)
        })
    }

    /// The orders of an event that still wait for the payment provider's final answer to a request made before the time
    /// `before`. Oldest first.
    pub fn orders_stuck_in_payment(&self, event: EventId, before: Timestamp) -> impl Iterator<Item = OrderId> + '_ {
        let stuck = self.all_orders_stuck_in_payment(before);
        stuck.filter(move |(of, _)| *of == event).map(|(_, id)| id)
    }

    /// [`Self::orders_stuck_in_payment`] of all events.
    pub fn all_orders_stuck_in_payment(&self, before: Timestamp) -> impl Iterator<Item = (EventId, OrderId)> + '_ {
        let stuck = self.payments.pending_before(before);
        stuck.filter_map(|key| Some((self.orders.get(&key.order)?.event, key.order)))
    }

    /// Whether the stored sales figures equal the figures that result from counting all paid orders again.
    pub(crate) fn takings_are_consistent(&self) -> bool {
        let mut counted: BTreeMap<EventId, Takings> = BTreeMap::new();
        for order in self.orders() {
            let income = self.postings(order).iter().map(Posting::income).sum();
            if let Some((minute, earned)) = self.earned_by(order, income) {
                change(&mut counted, order.event, |takings| add(takings, order, minute, earned));
            }
        }
        counted == self.takings
    }
}
