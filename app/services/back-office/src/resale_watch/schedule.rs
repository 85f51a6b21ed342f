//! The times of an event's automatic reviews: at sell-out, and 30 seconds after the 32nd, 64th, 128th and so on paid
//! order, because not every sale sells out. A ring that buys between two of these numbers is reviewed two minutes after
//! the orders have grown by a twentieth, and when they pause.

use catalogue::ResaleWatch;
use ledger::Timestamp;

const FIRST_MILESTONE: u32 = 32;

/// A ring buys within seconds, and the review should see all of it. This is also the least time between two reviews at
/// sell-out.
const DELAY_MS: u64 = 30_000;

/// A further sell-out counts if the orders have grown by more than one in this number. Each returned ticket causes one.
const GROWTH_SHARE: u32 = 20;

/// Orders have paused if none has come for this long.
const PAUSE_MS: u64 = 300_000;

/// The time from the growth of a running sale to its review. The live page is to report a ring within four minutes.
const GROWTH_DELAY_MS: u64 = 120_000;

/// With fewer orders, one family would have a tenth of the tickets.
const PAUSE_ORDERS_MIN: u32 = 16;

pub struct Schedule {
    orders: u32,
    /// The highest milestone that `orders` have reached. It falls with refunds, so that a ring is reviewed again if it
    /// returns.
    milestone: u32,
    /// Milestones with the times of their reviews, the earliest first.
    waiting: Vec<(Timestamp, u32)>,
    /// The fewest orders since the latest review at sell-out.
    sold_out_orders: u32,
    sell_out_due: Option<Timestamp>,
    next_sell_out_min: Timestamp,
    /// The time of the latest order, if the orders have grown enough for a review at a pause. That counts like one at
    /// sell-out.
    grown_at: Option<Timestamp>,
    /// The fewest orders since the latest review or the beginning of this leadership, and when they had grown enough
    /// for another review.
    reviewed_orders: u32,
    outgrown_at: Option<Timestamp>,
}

/// A time that lies more than the delay ahead was set before a correction of the clock.
fn has_come(at: Timestamp, now: Timestamp) -> bool {
    at <= now || at.since_ms(now) > DELAY_MS
}

impl Schedule {
    pub fn after(done: &ResaleWatch) -> Self {
        Self {
            orders: 0,
            milestone: done.milestone,
            waiting: Vec::new(),
            sold_out_orders: done.sold_out_orders,
            sell_out_due: None,
            next_sell_out_min: Timestamp(0),
            grown_at: None,
            reviewed_orders: u32::MAX,
            outgrown_at: None,
        }
    }

    /// `orders` is the present number of paid orders.
    pub fn observe(&mut self, orders: u32, is_sold_out: bool, now: Timestamp) {
        let milestone = if orders < FIRST_MILESTONE {
            0
        } else {
            1 << orders.ilog2()
        };
        if milestone > self.milestone {
            self.waiting.push((now.plus_ms(DELAY_MS), milestone));
        }
        let is_new = orders != self.orders;
        (self.orders, self.milestone) = (orders, milestone);
        self.sold_out_orders = self.sold_out_orders.min(orders);
        let has_grown = orders - self.sold_out_orders > self.sold_out_orders / GROWTH_SHARE;
        if is_new {
            self.grown_at = (has_grown && orders >= PAUSE_ORDERS_MIN).then_some(now);
        }
        self.reviewed_orders = self.reviewed_orders.min(orders);
        if milestone > 0 && orders - self.reviewed_orders > self.reviewed_orders / GROWTH_SHARE {
            self.outgrown_at.get_or_insert(now);
        }
        if is_sold_out && has_grown {
            let at = self.next_sell_out_min.max(now);
            self.sell_out_due.get_or_insert(at);
        }
    }

    /// The latest time of a review that has come; `None` if none is due.
    pub fn due(&self, now: Timestamp) -> Option<Timestamp> {
        let times = self.waiting.iter().map(|(at, _)| *at);
        let times = times.chain(self.sell_out_due);
        let due = times.filter(|at| has_come(*at, now));
        let outgrown_at = (self.outgrown_at).filter(|at| at.0.abs_diff(now.0) >= GROWTH_DELAY_MS);
        due.chain(outgrown_at).chain(self.paused_at(now)).max()
    }

    fn paused_at(&self, now: Timestamp) -> Option<Timestamp> {
        self.grown_at.filter(|at| at.0.abs_diff(now.0) >= PAUSE_MS)
    }

    /// Ends all that was due at `now`, when a review began, and notes it in `done`.
    pub fn finish(&mut self, now: Timestamp, done: &mut ResaleWatch) {
        (self.reviewed_orders, self.outgrown_at) = (self.orders, None);
        for (_, milestone) in self.waiting.extract_if(.., |(at, _)| has_come(*at, now)) {
            done.milestone = milestone;
        }
        let is_sold_out = self.sell_out_due.take_if(|at| has_come(*at, now)).is_some();
        if is_sold_out || self.paused_at(now).is_some() {
            self.grown_at = None;
            (self.sold_out_orders, done.sold_out_orders) = (self.orders, self.orders);
            self.next_sell_out_min = now.plus_ms(DELAY_MS);
        }
    }
}
