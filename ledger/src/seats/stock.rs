//! Reports that tell an event's waiting room how many seats remain in this shard (the *stock*). At most one report per
//! second is sent for each event.
//!
//! When seats change their status, a report is scheduled as `Due::Stock`. [`SeatTable::take_stock_report`] then returns
//! the seat counts, unless they equal those of the last report. The waiting room starts with the counts from the
//! event's plan, so no report is needed before the first change.

use std::hash::{Hash, Hasher};

use super::SeatTable;
use super::section::Counts;
use crate::due::{Due, DueIndex};
use crate::events::{EventPlan, EventRules};
use crate::ids::*;
use crate::limits::STOCK_REPORT_INTERVAL_MS;

/// Remaining seats of an event in one shard.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stock {
    pub available: u32,
    /// Held or pinned seats, which may become available again.
    pub held: u32,
    pub first_orders: FirstOrders,
}

/// Statistics for the waiting room: how many admitted buyers of this home shard have opened their first order, and how
/// long they took. They are collected from cluster version
/// [`FIRST_ORDERS_COUNTED`](crate::version::FIRST_ORDERS_COUNTED) on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FirstOrders {
    pub count: u32,
    /// The time from a buyer's admission by the waiting room to that buyer's first order, in milliseconds, summed over
    /// all buyers in `count`.
    pub choosing_ms: u64,
}

impl FirstOrders {
    pub fn add(&mut self, other: Self) {
        self.count = self.count.saturating_add(other.count);
        self.choosing_ms = self.choosing_ms.saturating_add(other.choosing_ms);
    }
}

impl Hash for FirstOrders {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self { count, choosing_ms } = self;
        // Replicas of earlier releases do not count them, and must have the same digest.
        if *self != Self::default() {
            (count, choosing_ms).hash(state);
        }
    }
}

impl From<&Counts> for Stock {
    fn from(counts: &Counts) -> Self {
        Self {
            available: counts.available,
            held: counts.held + counts.pinned,
            ..Self::default()
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct StockReporter {
    /// Whether stock reports are sent for the event. They are sent if the event has a waiting room or belongs to a
    /// tour.
    pub(super) enabled: bool,
    /// Whether the event has areas (products without numbered seats). An area can have its own sale period, so a stock
    /// report may be scheduled far ahead, for the start or the end of that period.
    pub(super) has_areas: bool,
    /// The numbers of remaining seats that were last reported to the waiting room.
    pub(super) reported: Stock,
    pub(super) reported_at: Timestamp,
    /// The time at which the next report of remaining seats to the waiting room is due.
    pub(super) due_at: Option<Timestamp>,
    /// Statistics on how quickly buyers choose seats: the number of admitted buyers who have opened their first order,
    /// and their time from admission to that order. The waiting room gets these figures with the next report of
    /// remaining seats.
    pub(super) first_orders: FirstOrders,
}

impl StockReporter {
    pub(super) fn is_needed(rules: &EventRules) -> bool {
        rules.queue.is_some() || rules.tour.is_some()
    }

    pub(super) fn new(plan: &EventPlan) -> Self {
        Self {
            enabled: Self::is_needed(&plan.rules),
            has_areas: false,
            reported: Stock::default(),
            reported_at: Timestamp(0),
            due_at: None,
            first_orders: FirstOrders::default(),
        }
    }

    /// Schedules a report of the remaining seats to the waiting room after seats have changed. Does nothing if a report
    /// is already scheduled for an earlier time.
    pub(super) fn schedule(&mut self, event: EventId, now: Timestamp, due: &mut DueIndex) {
        // Only the report of a phase for the end of a night is due later than this.
        let soon = now.plus_ms(STOCK_REPORT_INTERVAL_MS);
        if !self.enabled || self.due_at.is_some_and(|at| at <= soon) && !self.has_areas {
            return;
        }
        let at = now.max(self.reported_at.plus_ms(STOCK_REPORT_INTERVAL_MS));
        if self.due_at.is_none_or(|known| at < known) {
            if let Some(later) = self.due_at.replace(at) {
                due.clear(later, Due::Stock(event));
            }
            due.set(at, Due::Stock(event));
        }
    }
}

impl SeatTable {
    /// Handles `Due::Stock`: returns the report of remaining seats to send to the waiting room, or `None` if nothing
    /// has changed since the last report.
    ///
    /// By default, the report has the sum of the seat counts of the event's sections. For a tour's sale phase or an
    /// event with areas, the caller calculates the figures and passes them in `derived`.
    pub fn take_stock_report(&mut self, event: EventId, derived: Option<Stock>, now: Timestamp) -> Option<Stock> {
        let event_at = self.event_index.get(&event).copied()?;
        let event = &mut self.events[event_at as usize];
        event.stock.due_at = None;
        let stock = Stock {
            first_orders: event.stock.first_orders,
            ..derived.unwrap_or(Stock::from(&event.counts))
        };
        if !event.stock.enabled || stock == event.stock.reported {
            return None;
        }
        event.stock.reported = stock;
        event.stock.reported_at = now;
        Some(stock)
    }

    /// Adds one buyer to the waiting room's statistics of first orders. `choosing_ms` is the time from the buyer's
    /// admission by the waiting room to the buyer's first order, in milliseconds.
    pub(crate) fn count_first_order(&mut self, event: EventId, choosing_ms: u64, now: Timestamp, due: &mut DueIndex) {
        if let Some(event_at) = self.event_index.get(&event) {
            let stock = &mut self.events[*event_at as usize].stock;
            let count = 1;
            stock.first_orders.add(FirstOrders { count, choosing_ms });
            stock.schedule(event, now, due);
        }
    }

    pub(crate) fn schedule_stock_report(&mut self, event: EventId, now: Timestamp, due: &mut DueIndex) {
        if let Some(event_at) = self.event_index.get(&event) {
            self.events[*event_at as usize].stock.schedule(event, now, due);
        }
    }

    /// Schedules a report of the remaining seats to the waiting room even if no seat has changed. This is used when the
    /// last report may have been lost.
    pub(crate) fn report_stock_again(&mut self, event: EventId, now: Timestamp, due: &mut DueIndex) {
        if let Some(event_at) = self.event_index.get(&event) {
            let stock = &mut self.events[*event_at as usize].stock;
            stock.reported.available = u32::MAX;
            stock.schedule(event, now, due);
        }
    }

    /// When the next stock report of an event is due.
    pub fn stock_due(&self, event: EventId) -> Option<Timestamp> {
        self.event(event)?.stock.due_at
    }
}
