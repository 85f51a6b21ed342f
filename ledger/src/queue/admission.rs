//! Admission from the waiting room, by a cursor that only moves forward through the queue positions (P6).
//!
//! Buyers with a position below the cursor are admitted. A token bucket limits the cursor to the event's admission
//! rate. The bucket holds the tokens for one second, or for one buyer if that is more, so that no rush follows a pause
//! or an outage.
//!
//! When few seats are left, admission is limited to two buyers per available seat, less the admitted buyers who are
//! still choosing. The number of buyers who are still choosing is an estimate, because buyers who give up send no
//! message. In that estimate, an admitted buyer without an order counts less as time passes. Otherwise a few people who
//! have left would keep the last seats from everyone who waits.
//!
//! All times here are readings of the waiting room's [`TurnClock`](super::TurnClock).
//!
//! Shards report how long their buyers took from admission to a first order, and a buyer counts as gone after three
//! times that. A fixed time cannot fit both programs and people, or a stadium and a club. Admitting more whenever
//! reservations pause would send dozens to one seat, and admitting before seats return would reveal the moment.

use std::collections::VecDeque;

use probes::planted;

use super::calls::Calls;
use crate::ids::Timestamp;
use crate::limits::{ADMISSION_INTERVAL_MS, PASS_DURATION_MS};
use crate::seats::FirstOrders;

/// The tokens that admitting one buyer takes from the token bucket. At a rate of `n` buyers per minute, the bucket
/// gains `n` tokens per millisecond.
const CREDIT_PER_BUYER: u64 = 60_000;
/// Capacity of the admission token bucket: it holds the tokens that accrue in this many milliseconds, and at least
/// enough for one buyer.
const BURST_MS: u64 = 1_000;
/// Longest time after admission from the waiting room during which a buyer without an order is assumed to be still
/// choosing seats.
const CHOOSING_MS_MAX: u64 = 600_000;
/// Assumed time from a buyer's admission to their order, until the first order gives a measurement.
const TYPICAL_CHOOSING_MS: u64 = 60_000;
/// Lower limit of the estimated time from a buyer's admission to their order. A shorter time cannot be observed,
/// because shards report their orders and available seats only once per second.
const TYPICAL_CHOOSING_MS_MIN: u64 = 1_000;
/// An admitted buyer no longer counts as choosing seats after this multiple of the typical time to an order.
const CHOOSING_TIMES_MAX: u64 = 3;
/// Number of buyers that the waiting room admits for each available seat. It is more than one, because not every
/// admitted buyer buys a ticket.
pub const BUYERS_PER_SEAT: u64 = 2;
/// Time between two attempts to admit buyers while too few seats are available to admit more.
const SCARCE_STOCK_INTERVAL_MS: u64 = 1_000;
/// How long the history of the admission cursor is kept. The time is twice the validity of a queue pass, so older
/// history could only concern passes that have expired.
const MARKS_RETENTION_MS: u64 = 2 * PASS_DURATION_MS;

/// One entry in the history of a waiting room's admission: the position of the cursor at a point in time, with the
/// counts of that moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct CursorMark {
    pub at: Timestamp,
    pub cursor: u64,
    /// Number of seats that were available when this entry of the waiting room's admission history was recorded.
    pub available: u64,
    /// Number of admitted buyers who had opened an order when this position of the admission cursor was recorded.
    pub first_orders: u64,
    /// Number of queue positions that the cursor had skipped up to this step because their email address was not
    /// verified; see [`Calls`].
    pub passed: u64,
    pub late_admitted: u64,
}

impl CursorMark {
    /// Total number of buyers who had been admitted when this position of the cursor was recorded.
    pub fn admitted(&self) -> u64 {
        self.progress().saturating_sub(self.passed)
    }

    /// A number that orders the entries of the admission history, because it grows from each entry to the next. It is
    /// the cursor's position, plus the number of buyers who were admitted after the cursor had skipped them for an
    /// unverified email address.
    pub(super) fn progress(&self) -> u64 {
        self.cursor + self.late_admitted
    }
}

/// The inputs from which a waiting room calculates how many buyers to admit next.
#[derive(Clone, Copy, Debug)]
pub(super) struct Terms {
    /// The admission rate, in buyers per minute.
    pub(super) rate: u64,
    /// Buyers in the waiting room, admitted ones included.
    pub(super) joined: u64,
    pub(super) available: u64,
    pub(super) hold_ms: u64,
    /// How many admitted buyers have opened an order, and how long they took in total. `None` if the cluster version is
    /// too old to count these orders.
    pub(super) first_orders: Option<FirstOrders>,
}

impl Terms {
    fn first_orders_count(&self) -> u64 {
        self.first_orders.map_or(0, |orders| u64::from(orders.count))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Admission {
    pub(super) cursor: u64,
    /// The number of tokens in the token bucket that limits how fast buyers are admitted from the waiting room.
    /// Admitting one buyer takes [`CREDIT_PER_BUYER`] tokens.
    pub(super) credit: u64,
    /// The time at which `credit`, the token bucket that limits the admission rate, was last updated.
    pub(super) stepped_at: Timestamp,
    /// The positions of the cursor over time, oldest first.
    pub(super) marks: VecDeque<CursorMark>,
    pub(super) calls: Calls,
}

impl Admission {
    /// Starts admission after the draw.
    pub(super) fn open(&mut self, now: Timestamp, available: u64) {
        self.stepped_at = now;
        self.marks.push_back(CursorMark {
            at: now,
            cursor: self.cursor,
            available,
            ..CursorMark::default()
        });
    }

    /// Moves the cursor and returns the number of buyers admitted.
    ///
    /// `is_verified` returns whether the buyer at a position has verified their email address. It is `None` if all
    /// have.
    pub(super) fn step(&mut self, is_verified: Option<&dyn Fn(u64) -> bool>, terms: Terms, now: Timestamp) -> u64 {
        let earned = now.since_ms(self.stepped_at).saturating_mul(terms.rate);
        // The bucket may hold a fraction of a buyer more, which a slightly late step has earned.
        let full = CREDIT_PER_BUYER.max(terms.rate * BURST_MS) + CREDIT_PER_BUYER - 1;
        self.credit = self.credit.saturating_add(earned).min(full);
        self.stepped_at = self.stepped_at.max(now);
        let allowed = (self.credit / CREDIT_PER_BUYER).min(self.servable(terms, now));
        let (before, cursor) = (self.progress(), &mut self.cursor);
        let admitted = match is_verified {
            Some(is_verified) => self.calls.step(cursor, allowed, is_verified, terms, now),
            None => {
                let admitted = allowed.min(terms.joined - *cursor);
                *cursor += admitted;
                admitted
            }
        };
        if admitted == 0 && self.cursor > 0 && planted!(CursorMovesBack) {
            self.cursor -= 1;
            let cursor = self.cursor;
            for mark in &mut self.marks {
                mark.cursor = mark.cursor.min(cursor);
            }
        }
        if self.progress() > before {
            self.credit -= admitted * CREDIT_PER_BUYER;
            self.mark(now, terms);
        }
        admitted
    }

    /// The earliest time at which the waiting room may admit another buyer. `None` if waiting alone does not help: the
    /// admission rate is 0, no seats are available, or the queue is empty.
    pub(super) fn next_step(&self, terms: Terms, now: Timestamp) -> Option<Timestamp> {
        let is_empty = terms.joined == self.cursor && self.calls.late_waiting() == 0;
        if terms.rate == 0 || terms.available == 0 || is_empty {
            return None;
        }
        let missing_credit = CREDIT_PER_BUYER.saturating_sub(self.credit);
        let after_ms = if self.servable(terms, now) == 0 {
            probes::reached(probes::Mark::AdmissionWaitsForStock);
            SCARCE_STOCK_INTERVAL_MS
        } else {
            missing_credit.div_ceil(terms.rate).max(ADMISSION_INTERVAL_MS)
        };
        Some(self.stepped_at.plus_ms(after_ms).max(now))
    }

    /// The time at which the admission cursor passed a queue position; `None` if it has not yet.
    ///
    /// Only the last [`MARKS_RETENTION_MS`] of the cursor's history are kept. For a position that was passed earlier,
    /// the result can be later than the true time, but is still old enough for the queue pass to count as expired.
    pub(super) fn reached(&self, position: u64) -> Option<Timestamp> {
        let at = self.marks.partition_point(|mark| mark.cursor <= position);
        self.marks.get(at).map(|mark| mark.at)
    }

    /// The admission time of a buyer who verified their email address after the cursor had skipped them; `None` while
    /// the buyer waits. `late` is the buyer's index among all buyers who verified late. For an admission that is older
    /// than the cursor's stored history, the result can be later than the true time; see [`Self::reached`].
    pub(super) fn reached_late(&self, late: u32) -> Option<Timestamp> {
        let is_earlier = |mark: &CursorMark| mark.late_admitted <= late.into();
        let at = self.marks.partition_point(is_earlier);
        self.marks.get(at).map(|mark| mark.at)
    }

    /// The cursor's present position, plus the number of skipped buyers who later verified their email address and were
    /// admitted.
    pub(super) fn progress(&self) -> u64 {
        self.cursor + self.calls.late_admitted
    }

    /// How many more buyers the waiting room can admit, given the number of available seats. Admitted buyers who are
    /// probably still choosing seats are deducted.
    fn servable(&self, terms: Terms, now: Timestamp) -> u64 {
        let choosing = match terms.first_orders {
            Some(first_orders) => self.choosing(first_orders, now),
            None => match self.choosing_by_stock(terms, now) {
                Some(choosing) => choosing,
                None => return 0,
            },
        };
        (terms.available * BUYERS_PER_SEAT).saturating_sub(choosing)
    }

    /// Estimates how many admitted buyers are still choosing seats. Each admitted buyer without an order has a weight
    /// that starts at 1 and falls linearly to 0. It reaches 0 after three times the typical time from admission to
    /// order.
    fn choosing(&self, first_orders: FirstOrders, now: Timestamp) -> u64 {
        let typical_ms = first_orders
            .choosing_ms
            .checked_div(first_orders.count.into())
            .unwrap_or(TYPICAL_CHOOSING_MS)
            .clamp(TYPICAL_CHOOSING_MS_MIN, CHOOSING_MS_MAX / CHOOSING_TIMES_MAX);
        let window_ms = CHOOSING_TIMES_MAX * typical_ms;
        let (mut admitted, mut weighted, mut ordered_before) = (0, 0, 0);
        let newest_first = self.marks.iter().rev();
        for (mark, before) in newest_first.clone().zip(newest_first.skip(1)) {
            let left_ms = window_ms.saturating_sub(now.since_ms(mark.at));
            if left_ms == 0 {
                break;
            }
            let count = mark.admitted().saturating_sub(before.admitted());
            admitted += count;
            weighted += count * left_ms;
            ordered_before = before.first_orders;
        }
        let ordered = u64::from(first_orders.count).saturating_sub(ordered_before);
        let left = admitted.saturating_sub(ordered);
        let weight = u128::from(weighted) * u128::from(left);
        let all = u128::from(admitted) * u128::from(window_ms);
        u64::try_from(weight.checked_div(all).unwrap_or(0)).unwrap_or(u64::MAX)
    }

    /// Estimates how many admitted buyers are still choosing seats, for old cluster versions that do not count orders.
    /// The estimate is the number of buyers admitted recently (at most one hold duration ago), less the number of seats
    /// taken in the same time. `None` before admission has opened.
    fn choosing_by_stock(&self, terms: Terms, now: Timestamp) -> Option<u64> {
        let window_ms = terms.hold_ms.min(CHOOSING_MS_MAX);
        let old = self.marks.partition_point(|mark| now.since_ms(mark.at) >= window_ms);
        let before = self.marks.get(old.saturating_sub(1))?;
        let recent = self.cursor - before.cursor;
        let served = before.available.saturating_sub(terms.available);
        Some(recent.saturating_sub(served))
    }

    fn mark(&mut self, now: Timestamp, terms: Terms) {
        self.marks.push_back(CursorMark {
            at: now,
            cursor: self.cursor,
            available: terms.available,
            first_orders: terms.first_orders_count(),
            passed: self.calls.passed,
            late_admitted: self.calls.late_admitted,
        });
        // The first mark covers all earlier positions.
        while self
            .marks
            .get(1)
            .is_some_and(|mark| now.since_ms(mark.at) > MARKS_RETENTION_MS)
        {
            self.marks.pop_front();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TERMS: Terms = Terms {
        rate: 600,
        joined: 10_000,
        available: 50_000,
        hold_ms: 600_000,
        first_orders: None,
    };

    fn opened() -> Admission {
        let mut admission = Admission::default();
        admission.open(Timestamp(1_000), TERMS.available);
        admission
    }

    /// Test helper that advances the admission cursor at each time when it is due, from the time `from` until the time
    /// `end`.
    fn run(admission: &mut Admission, terms: Terms, from: u64, end: u64) {
        let mut now = Timestamp(from);
        while let Some(next) = admission.next_step(terms, now).filter(|next| next.0 <= end) {
            assert!(next >= now);
            now = next;
            admission.step(None, terms, now);
        }
    }

    #[test]
    fn the_cursor_keeps_the_rate_over_a_minute_and_never_passes_the_last_buyer() {
        for rate in [1, 7, 600, 6_000, 100_000] {
            let terms = Terms {
                rate,
                joined: 1_000_000,
                ..TERMS
            };
            let mut admission = opened();
            run(&mut admission, terms, 1_000, 61_000);
            // The last step may be up to one interval before the end of the minute.
            assert!(
                admission.cursor <= rate && admission.cursor + rate / 200 >= rate,
                "{rate}"
            );
        }
        let mut admission = opened();
        run(&mut admission, Terms { joined: 30, ..TERMS }, 1_000, 61_000);
        assert_eq!(admission.cursor, 30);
        assert_eq!(
            admission.next_step(Terms { joined: 30, ..TERMS }, Timestamp(61_000)),
            None
        );
    }

    #[test]
    fn an_outage_is_followed_by_one_seconds_worth_of_admissions_at_most() {
        let mut admission = opened();
        assert_eq!(admission.step(None, TERMS, Timestamp(1_000 + 3_600_000)), 10);
        assert_eq!(admission.step(None, TERMS, Timestamp(1_000 + 3_600_100)), 1);
    }

    #[test]
    fn a_rate_of_zero_admits_no_one_and_schedules_no_step() {
        let mut admission = opened();
        let terms = Terms { rate: 0, ..TERMS };
        assert_eq!(admission.step(None, terms, Timestamp(100_000)), 0);
        assert_eq!(admission.next_step(terms, Timestamp(100_000)), None);
    }

    #[test]
    fn no_one_is_admitted_without_available_seats_and_few_with_few() {
        let mut admission = opened();
        let none = Terms { available: 0, ..TERMS };
        run(&mut admission, none, 1_000, 100_000);
        assert_eq!(
            (admission.cursor, admission.next_step(none, Timestamp(100_000))),
            (0, None)
        );

        // Five seats: ten buyers are admitted. The others wait until those have had the duration of a hold to
        // choose.
        let mut admission = Admission::default();
        admission.open(Timestamp(1_000), 5);
        let few = Terms { available: 5, ..TERMS };
        run(&mut admission, few, 1_000, 300_000);
        assert_eq!(admission.cursor, 10);
        run(&mut admission, few, 300_000, 640_000);
        assert_eq!(admission.cursor, 20);

        // Two seats are sold: two buyers fewer are choosing, and two seats fewer are available.
        let fewer = Terms { available: 3, ..TERMS };
        assert_eq!(admission.servable(fewer, Timestamp(640_000)), 0);
    }

    /// Simulates a sale of 40 seats to 100,000 waiting people. Each admitted person chooses for about half a minute;
    /// some leave without an order, and some return their seats. Returns the longest time for which seats were
    /// available but none was taken, and the number of people admitted.
    fn longest_idle_time(counts_orders: bool) -> (u64, u64) {
        const SEATS: u64 = 40;
        let mut random = 7u64;
        let mut next = move |below: u64| {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (random >> 33) % below
        };
        let mut admission = Admission::default();
        admission.open(Timestamp(0), SEATS);
        let (mut available, mut sold) = (SEATS, 0);
        let mut first_orders = FirstOrders::default();
        // When admitted people order, and when held seats return.
        let (mut choosing, mut returning) = (Vec::new(), Vec::new());
        let (mut taken_at, mut longest) = (0, 0);
        for now in (0..3_600_000u64).step_by(250) {
            let terms = Terms {
                rate: 6_000,
                joined: 100_000,
                available,
                hold_ms: 600_000,
                first_orders: counts_orders.then_some(first_orders),
            };
            for _ in 0..admission.step(None, terms, Timestamp(now)) {
                let takes_ms = 5_000 + next(50_000);
                if next(10) < 6 {
                    choosing.push((now + takes_ms, takes_ms));
                }
            }
            choosing.retain(|(at, takes_ms)| {
                if *at > now || available == 0 {
                    return *at > now;
                }
                available -= 1;
                first_orders.add(FirstOrders {
                    count: 1,
                    choosing_ms: *takes_ms,
                });
                match next(4) {
                    0 => returning.push(now + 60_000),
                    _ => sold += 1,
                }
                taken_at = now;
                false
            });
            returning.retain(|at| {
                let is_held = *at > now;
                available += u64::from(!is_held);
                is_held
            });
            match available {
                0 => taken_at = now,
                _ => longest = longest.max(now - taken_at),
            }
            if sold == SEATS {
                break;
            }
        }
        assert_eq!((sold, available), (SEATS, 0), "the last seat is sold");
        (longest, admission.cursor)
    }

    #[test]
    fn free_seats_do_not_wait_for_people_who_gave_up() {
        let (by_stock, _) = longest_idle_time(false);
        let (by_orders, admitted) = longest_idle_time(true);
        assert!(by_stock >= 400_000, "{by_stock}");
        // Somebody who is admitted for the last seat may need a minute, and may leave too.
        assert!(by_orders <= 120_000, "{by_orders}");
        assert!(admitted <= 400, "{admitted} people came for 40 seats");
    }

    #[test]
    fn the_time_of_admission_is_exact_or_longer_ago_than_a_pass_is_valid() {
        let mut admission = opened();
        run(&mut admission, TERMS, 1_000, 61_000);
        let first = admission.reached(0).expect("position 0 was admitted");
        assert_eq!(first, Timestamp(1_250));
        let later = admission.reached(599).expect("position 599 was admitted");
        assert!(first < later && later <= Timestamp(61_000));
        assert_eq!(admission.reached(admission.cursor), None);
        let end = 61_000 + 3 * PASS_DURATION_MS;
        let all = Terms {
            joined: 100_000,
            ..TERMS
        };
        run(&mut admission, all, 61_000, end);
        let floor = admission.reached(0).expect("position 0 was admitted");
        assert!(floor.plus_ms(PASS_DURATION_MS) < Timestamp(end));
        assert!(admission.marks.len() <= (MARKS_RETENTION_MS / ADMISSION_INTERVAL_MS) as usize + 2);
    }
}
