//! Sales figures of an event by time, section, sale phase and source, for dashboards.

use std::collections::BTreeMap;

use crate::Money;
use crate::ids::*;

const MINUTE_MS: u64 = 60_000;

/// In every time zone, a day begins with a quarter of an hour.
const QUARTER_MINUTES: u32 = 15;

/// Tickets that were sold and not returned.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sold {
    pub tickets: u32,
    /// The total price of the tickets that were sold and not returned.
    pub price: Money,
}

/// The sale phase and the source through which an order was placed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Origin {
    /// Number of the phase; 0 for an order without the pass of a phase.
    pub phase: u8,
    pub source: SourceId,
}

/// The sums of some orders that were paid. Refunds and chargebacks lower the sums of their order, whenever they happen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Earned {
    /// Valid tickets, without extras.
    pub tickets: u32,
    /// The income in the journal, in minor units ([`Totals::income`](crate::journal::Totals::income)).
    pub income: i128,
}

/// Sales of one event through the orders of one home shard. `count_sales.rs` keeps it up to date.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Takings {
    /// The sold tickets by minute of their payment (since the Unix epoch), by section and by number of the sale phase.
    sold: BTreeMap<(u32, SectionNo, u8), Sold>,
    /// The number of the same tickets over all time.
    by_origin: BTreeMap<(Origin, SectionNo), u32>,
    /// The sums by the quarter of an hour of the payment (since the Unix epoch) and by number of the sale phase. No
    /// entry is all zero.
    earned: BTreeMap<(u32, u8), Earned>,
    orders: u32,
}

impl Takings {
    /// The number of paid orders with a valid ticket. Extras are no tickets.
    pub fn orders(&self) -> u32 {
        self.orders
    }

    /// The event's sales from the given time on, grouped by the minute of their payment, oldest first. A minute and
    /// section can have an entry for each sale phase.
    pub fn sold_from(&self, from: Timestamp) -> impl Iterator<Item = (Timestamp, SectionNo, Sold)> + '_ {
        let sold = self.sold_in_phases_from(from);
        sold.map(|(at, section, _, sold)| (at, section, sold))
    }

    /// Like [`Self::sold_from`], with the number of the sale phase as in [`Origin`].
    pub fn sold_in_phases_from(&self, from: Timestamp) -> impl Iterator<Item = (Timestamp, SectionNo, u8, Sold)> + '_ {
        let sold = self.sold.range((minute_of(from), SectionNo(0), 0)..);
        sold.map(|(&(minute, section, phase), sold)| {
            let at = Timestamp(u64::from(minute) * MINUTE_MS);
            (at, section, phase, *sold)
        })
    }

    /// The number of sold tickets for each origin and section.
    pub fn by_origin(&self) -> impl Iterator<Item = (Origin, SectionNo, u32)> + '_ {
        let totals = self.by_origin.iter();
        totals.map(|(&(origin, section), tickets)| (origin, section, *tickets))
    }

    /// Tickets and income from the quarter of an hour of `from` on, oldest first. Each entry has the beginning of a
    /// quarter of an hour, and the number of the sale phase as in [`Origin`].
    pub fn earned_from(&self, from: Timestamp) -> impl Iterator<Item = (Timestamp, u8, Earned)> + '_ {
        let earned = self.earned.range((minute_of(from) / QUARTER_MINUTES, 0)..);
        earned.map(|(&(quarter, phase), earned)| {
            let minute = u64::from(quarter) * u64::from(QUARTER_MINUTES);
            (Timestamp(minute * MINUTE_MS), phase, *earned)
        })
    }

    /// `earned` are the sums of one order.
    pub(super) fn add_earned(&mut self, minute: u32, phase: u8, earned: Earned) {
        self.orders = self.orders.saturating_add((earned.tickets > 0).into());
        self.change_earned(minute, phase, |sum| {
            sum.tickets = sum.tickets.saturating_add(earned.tickets);
            sum.income += earned.income;
        });
    }

    pub(super) fn remove_earned(&mut self, minute: u32, phase: u8, earned: Earned) {
        self.orders = self.orders.saturating_sub((earned.tickets > 0).into());
        self.change_earned(minute, phase, |sum| {
            sum.tickets = sum.tickets.saturating_sub(earned.tickets);
            sum.income -= earned.income;
        });
    }

    fn change_earned(&mut self, minute: u32, phase: u8, change: impl FnOnce(&mut Earned)) {
        let key = (minute / QUARTER_MINUTES, phase);
        let sum = self.earned.entry(key).or_default();
        change(sum);
        if *sum == Earned::default() {
            self.earned.remove(&key);
        }
    }

    pub(super) fn add(&mut self, minute: u32, origin: Origin, section: SectionNo, sold: Sold) {
        *self.by_origin.entry((origin, section)).or_default() += sold.tickets;
        let key = (minute, section, origin.phase);
        let sum = self.sold.entry(key).or_default();
        sum.tickets += sold.tickets;
        sum.price = sum.price.saturating_add(sold.price);
    }

    pub(super) fn remove(&mut self, minute: u32, origin: Origin, section: SectionNo, sold: Sold) {
        if let Some(tickets) = self.by_origin.get_mut(&(origin, section)) {
            *tickets = tickets.saturating_sub(sold.tickets);
            if *tickets == 0 {
                self.by_origin.remove(&(origin, section));
            }
        }
        let key = (minute, section, origin.phase);
        if let Some(sum) = self.sold.get_mut(&key) {
            sum.tickets = sum.tickets.saturating_sub(sold.tickets);
            sum.price = sum.price.saturating_sub(sold.price);
            if sum.tickets == 0 {
                self.sold.remove(&key);
            }
        }
    }
}

pub(super) fn minute_of(at: Timestamp) -> u32 {
    u32::try_from(at.0 / MINUTE_MS).unwrap_or(u32::MAX)
}
