//! Risk and trust signals, derived only from data that all orders have.
//!
//! A sign is seldom a proof: families share a card, and fans come to many evenings. So limits are set where honest buyers rarely are,
//! and `trial` shows how many of those who showed a sign have come to the event.

use std::collections::{BTreeMap, BTreeSet};

use catalogue::ReviewSign;
use ledger::{BuyerId, Timestamp};

use super::addresses::Pattern;
use super::paid_orders::{PaidOrder, PaidOrders};

/// People who pay with one card. Two can be a couple, unless they have more tickets than one person may have.
const CARD_PEOPLE_MIN: usize = 3;

const AT_ONCE_PEOPLE_MIN: usize = 3;

const AT_ONCE_MS: u64 = 60_000;

const COMING_EVENTS_MIN: usize = 5;

const COMING_TICKETS_MIN: u32 = 10;

const PASSED_ON_MIN: u32 = 6;

const REFUSED_MIN: u32 = 3;

/// Between choosing seats and the payment. People need longer, also with the wallet of their phone.
const FAST_MS: u64 = 10_000;

/// Between the opening of the sale and the payment.
const FAST_SINCE_OPENING_MS: u64 = 20_000;

/// Where fewer seats are the limit, everybody takes as many.
const SEATS_MAX_MIN: u16 = 4;

const REGULAR_MS: u64 = 180 * 24 * 3_600_000;

const REGULAR_EVENTS_MIN: usize = 3;

/// A signal with its evidence. Fields that do not apply to it are 0 or empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Signal {
    pub sign: ReviewSign,
    /// How many people, tickets or payments, or seconds.
    pub count: u32,
    pub events: u32,
    /// An event to which somebody has come, or the first and the last address.
    pub names: Vec<String>,
}

impl Signal {
    fn new(sign: ReviewSign, count: impl TryInto<u32>) -> Self {
        Self {
            sign,
            count: count.try_into().unwrap_or(u32::MAX),
            events: 0,
            names: Vec::new(),
        }
    }

    fn at_events(self, events: usize) -> Self {
        Self {
            events: u32::try_from(events).unwrap_or(u32::MAX),
            ..self
        }
    }

    fn with_names<'a>(self, names: impl IntoIterator<Item = &'a String>) -> Self {
        Self {
            names: names.into_iter().cloned().collect(),
            ..self
        }
    }
}

/// A group of orders with everything that is known.
struct Review<'a> {
    all: &'a PaidOrders,
    group: &'a [&'a PaidOrder],
    buyers: BTreeSet<BuyerId>,
    /// When the first seats were chosen. What happened later does not speak for the buyer.
    from: Timestamp,
}

/// The signs of a group, which is not empty.
pub fn signals(
    all: &PaidOrders,
    group: &[&PaidOrder],
    patterns: &BTreeMap<BuyerId, Pattern>,
) -> Vec<Signal> {
    let review = Review {
        all,
        group,
        buyers: group.iter().map(|order| order.buyer).collect(),
        from: group.first().map_or(Timestamp(0), |order| order.opened_at),
    };
    let pattern = review.buyers.iter().find_map(|buyer| patterns.get(buyer));
    let pattern = pattern.map(|pattern| {
        let found = Signal::new(ReviewSign::AddressPattern, pattern.count);
        found.with_names([&pattern.first, &pattern.last])
    });
    let found = [
        review.shared_card(),
        pattern,
        review.passed_on(),
        review.at_once(),
        review.many_events(),
        review.refused(),
        review.fast(),
        review.many_tickets(),
        review.came_before(),
        review.regular(),
    ];
    found.into_iter().flatten().collect()
}

impl Review<'_> {
    /// All orders of these people, also for other events.
    fn orders(&self) -> impl Iterator<Item = &PaidOrder> {
        let buyers = self.buyers.iter();
        buyers.flat_map(|buyer| self.all.of_buyer(*buyer))
    }

    fn seats_max(&self) -> u16 {
        let first = self.group.first();
        first.map_or(u16::MAX, |order| self.all.events[order.event].seats_max)
    }

    fn shared_card(&self) -> Option<Signal> {
        let people = self.buyers.len();
        let seats: u32 = self.group.iter().map(|order| u32::from(order.seats)).sum();
        let has_more = people > 1 && seats > u32::from(self.seats_max());
        let is_shared = people >= CARD_PEOPLE_MIN || has_more;
        is_shared.then(|| Signal::new(ReviewSign::SharedCard, people))
    }

    fn at_once(&self) -> Option<Signal> {
        let took = self.group.last()?.opened_at.since_ms(self.from);
        let is_signal = self.buyers.len() >= AT_ONCE_PEOPLE_MIN && took <= AT_ONCE_MS;
        is_signal.then(|| Signal::new(ReviewSign::AtOnce, took.div_ceil(1_000)))
    }

    fn passed_on(&self) -> Option<Signal> {
        let tickets: u32 = self.orders().map(|order| u32::from(order.passed_on)).sum();
        (tickets >= PASSED_ON_MIN).then(|| Signal::new(ReviewSign::PassedOn, tickets))
    }

    fn many_events(&self) -> Option<Signal> {
        let is_coming = |order: &&PaidOrder| {
            let starts_at = self.all.starts_at(order);
            starts_at.is_none_or(|starts_at| starts_at > self.from)
        };
        let coming: Vec<&PaidOrder> = self.orders().filter(is_coming).collect();
        let events: BTreeSet<usize> = coming.iter().map(|order| order.event).collect();
        let tickets: u32 = coming.iter().map(|order| u32::from(order.seats)).sum();
        let is_signal = events.len() >= COMING_EVENTS_MIN && tickets >= COMING_TICKETS_MIN;
        is_signal.then(|| Signal::new(ReviewSign::ManyEvents, tickets).at_events(events.len()))
    }

    fn refused(&self) -> Option<Signal> {
        let refused = self.group.iter().map(|order| u32::from(order.refused));
        let refused: u32 = refused.sum();
        (refused >= REFUSED_MIN).then(|| Signal::new(ReviewSign::RefusedPayments, refused))
    }

    fn fast(&self) -> Option<Signal> {
        let opens_at = |order: &PaidOrder| {
            let opens_at = self.all.events[order.event].opens_at?;
            (opens_at <= order.opened_at).then_some(opens_at)
        };
        let is_fast = |order: &&&PaidOrder| {
            let since_opening = opens_at(order).zip(order.paid_at);
            let since_opening = since_opening.map(|(opens_at, paid_at)| paid_at.since_ms(opens_at));
            order.paid_within_ms().is_some_and(|took| took <= FAST_MS)
                || since_opening.is_some_and(|took| took <= FAST_SINCE_OPENING_MS)
        };
        let fast = self.group.iter().find(is_fast)?;
        let took = fast.paid_within_ms()?;
        Some(Signal::new(ReviewSign::Fast, took.div_ceil(1_000)))
    }

    fn many_tickets(&self) -> Option<Signal> {
        let max = self.seats_max();
        let of_buyer = |buyer: &BuyerId| -> u32 {
            let own = self.group.iter().filter(|order| order.buyer == *buyer);
            own.map(|order| u32::from(order.seats)).sum()
        };
        let most = self.buyers.iter().map(of_buyer).max()?;
        let is_signal = max >= SEATS_MAX_MIN && most >= u32::from(max);
        is_signal.then(|| Signal::new(ReviewSign::ManyTickets, most))
    }

    /// Whether half of these people have come before. Otherwise one honest account could cover many others.
    fn came_before(&self) -> Option<Signal> {
        let came = |order: &&PaidOrder| {
            let starts_at = self.all.starts_at(order);
            order.has_come() && starts_at.is_some_and(|starts_at| starts_at < self.from)
        };
        let came: Vec<&PaidOrder> = self.orders().filter(came).collect();
        let people: BTreeSet<BuyerId> = came.iter().map(|order| order.buyer).collect();
        let events: BTreeSet<usize> = came.iter().map(|order| order.event).collect();
        let latest = came.iter().max_by_key(|order| self.all.starts_at(order))?;
        let name = &self.all.events[latest.event].name;
        let found = Signal::new(ReviewSign::CameBefore, people.len());
        let is_signal = people.len() * 2 >= self.buyers.len();
        is_signal.then(|| found.at_events(events.len()).with_names([name]))
    }

    /// Whether half of these people have had tickets for several events over half a year.
    fn regular(&self) -> Option<Signal> {
        let is_regular = |buyer: &&BuyerId| {
            let orders = self.all.of_buyer(**buyer);
            let before = orders.iter().filter(|order| order.opened_at <= self.from);
            let events: BTreeSet<usize> = before.map(|order| order.event).collect();
            let first = orders
                .first()
                .map(|order| self.from.since_ms(order.opened_at));
            events.len() >= REGULAR_EVENTS_MIN && first.is_some_and(|since| since >= REGULAR_MS)
        };
        let people = self.buyers.iter().filter(is_regular).count();
        let is_signal = people > 0 && people * 2 >= self.buyers.len();
        is_signal.then(|| Signal::new(ReviewSign::Regular, people))
    }
}

#[cfg(test)]
pub mod tests {
    use ledger::{Instrument, OrderId};

    use super::*;
    use crate::review::paid_orders::KnownEvent;

    const DAY_MS: u64 = 24 * 3_600_000;
    /// When the reviewed orders are opened.
    const NOW: u64 = 400 * DAY_MS;

    /// Two tickets for the first event, paid after two minutes.
    pub fn order(id: u128, buyer: u128) -> PaidOrder {
        PaidOrder {
            id: OrderId(id),
            buyer: BuyerId(buyer),
            event: 0,
            opened_at: Timestamp(NOW),
            paid_at: Some(Timestamp(NOW + 120_000)),
            seats: 2,
            refused: 0,
            card: None,
            used: 0,
            passed_on: 0,
        }
    }

    fn at(event: usize, order: PaidOrder) -> PaidOrder {
        PaidOrder { event, ..order }
    }

    /// Event 0 is reviewed, 1 to 3 were 300, 200 and 100 days before, and the others are later.
    fn events() -> Vec<KnownEvent> {
        let days = [410, 100, 200, 300, 420, 430, 440, 450];
        let event = |(id, day): (u32, u64)| KnownEvent {
            name: format!("Evening {id}"),
            starts_at: Some(Timestamp(day * DAY_MS)),
            seats_max: 4,
            opens_at: Some(Timestamp(NOW - DAY_MS)),
        };
        (0..).zip(days).map(event).collect()
    }

    /// The signs of all orders for the first event, as one group.
    fn found(orders: &[PaidOrder]) -> Vec<(ReviewSign, u32, u32)> {
        let all = PaidOrders::new(events(), orders.to_vec());
        let mut group: Vec<&PaidOrder> = all.of_event(0).collect();
        group.sort_unstable_by_key(|order| (order.opened_at, order.id));
        let found = signals(&all, &group, &BTreeMap::new()).into_iter();
        found
            .map(|found| (found.sign, found.count, found.events))
            .collect()
    }

    #[test]
    fn couples_families_and_guests_of_an_evening_show_no_sign() {
        assert_eq!(found(&[order(1, 1)]), []);
        let card = |id, buyer| PaidOrder {
            card: Some(Instrument(7)),
            refused: 1,
            ..order(id, buyer)
        };
        assert_eq!(found(&[card(1, 1), card(2, 2)]), []);
        let passed_on = PaidOrder {
            passed_on: 2,
            ..order(1, 1)
        };
        assert_eq!(found(&[passed_on]), []);
    }

    #[test]
    fn one_card_for_many_accounts_that_choose_at_once_is_a_sign() {
        let card = |id: u128, after_ms| PaidOrder {
            card: Some(Instrument(7)),
            opened_at: Timestamp(NOW + after_ms),
            refused: 1,
            ..order(id, id)
        };
        let expected = [
            (ReviewSign::SharedCard, 3, 0),
            (ReviewSign::AtOnce, 9, 0),
            (ReviewSign::RefusedPayments, 3, 0),
        ];
        assert_eq!(
            found(&[card(1, 0), card(2, 4_000), card(3, 9_000)]),
            expected
        );
        let slow = found(&[card(1, 0), card(2, 4_000), card(3, 60_001)]);
        assert_eq!(slow, [expected[0], expected[2]]);
    }

    #[test]
    fn programs_pay_faster_than_people() {
        let paid = |after_ms| PaidOrder {
            paid_at: Some(Timestamp(NOW + after_ms)),
            ..order(1, 1)
        };
        assert_eq!(found(&[paid(10_000)]), [(ReviewSign::Fast, 10, 0)]);
        assert_eq!(found(&[paid(10_001)]), []);
    }

    #[test]
    fn who_has_come_before_speaks_for_themselves() {
        let old = |id, event, used, passed_on| PaidOrder {
            opened_at: Timestamp(50 * DAY_MS),
            used,
            passed_on,
            ..at(event, order(id, 1))
        };
        let came = [old(1, 1, 2, 0), old(2, 2, 1, 0), order(3, 1)];
        let expected = [(ReviewSign::CameBefore, 1, 2), (ReviewSign::Regular, 1, 0)];
        assert_eq!(found(&came), expected);
        // Others have used the tickets.
        let sold = [old(1, 1, 2, 2), old(2, 2, 2, 2), order(3, 1)];
        assert_eq!(found(&sold), [expected[1]]);
        // One guest does not cover three strangers.
        let group = [old(1, 1, 2, 0), order(3, 1), order(4, 2), order(5, 3)];
        let found = found(&group);
        let covers = |(sign, ..): &(ReviewSign, u32, u32)| sign.speaks_for_buyer();
        assert!(!found.iter().any(covers), "{found:?}");
    }

    #[test]
    fn tickets_for_many_coming_evenings_are_a_sign() {
        let coming = [0, 4, 5, 6, 7].map(|event| at(event, order(event as u128, 1)));
        assert_eq!(found(&coming), [(ReviewSign::ManyEvents, 10, 5)]);
        assert_eq!(found(&coming[..4]), []);
        let all = PaidOrder {
            seats: 4,
            passed_on: 4,
            ..order(1, 1)
        };
        let other = PaidOrder {
            passed_on: 2,
            ..at(4, order(2, 1))
        };
        let expected = [
            (ReviewSign::PassedOn, 6, 0),
            (ReviewSign::ManyTickets, 4, 0),
        ];
        assert_eq!(found(&[all, other]), expected);
    }
}
