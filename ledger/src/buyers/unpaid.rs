//! Cooldown after repeated unpaid holds (P7).
//!
//! Without a cooldown, one person could block seats by reserving them again and again. So each buyer has two limits for
//! an event or a whole tour: the number of unpaid orders, and their seat-time (seats multiplied by the time for which
//! they were held). The seat-time limit lets a buyer try once more after a hold of the maximum number of seats has
//! expired.
//!
//! A buyer who reaches either limit cannot order for twice the length of a hold. Each further cooldown is three times
//! as long as the previous one. If the event has a waiting room, a cooldown also ends the buyer's session.
//!
//! The first payment that a buyer fails to confirm with their bank is not counted, because banking apps can fail. Later
//! unconfirmed payments count as unpaid orders. A buyer could otherwise block seats by starting payments and never
//! confirming them.
//!
//! If a cooldown did not end the session, the last seats would go round among those who never pay: with 20 % attackers,
//! a sale took 1.3 to 1.6 times as long without that rule, and 1.1 to 1.2 times with it. The buyer can reserve again
//! when the queue is empty, so no seats stay unsold. The limits follow from the event's rules and need no setting. They
//! are replicated, because a new leader would otherwise refill them. Honest buyers who miss the deadline of a full
//! order can meet them too.
//!
//! Seats of unpaid orders return at a random time, and reserving is limited to about one attempt a second, so a program
//! is no faster than a person. Offering them to the next people in the queue would need those to answer in time.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};

use super::BuyerKey;
use crate::clock::Rewind;
use crate::events::EventRules;
use crate::ids::{BuyerId, EventId, Timestamp};
use crate::limits::{HOLD_MS_MAX, UNPAID_FULL_HOLDS_MAX, UNPAID_ORDERS_MAX};
use crate::version;

/// The record of one buyer's unpaid holds at an event. It decides when the buyer gets a cooldown, during which they
/// cannot order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Unpaid {
    /// Number of the buyer's orders that have ended unpaid since the buyer's latest cooldown began. A cooldown is a
    /// period in which the buyer cannot order.
    pub orders: u16,
    /// The sum, over the unpaid orders since the latest cooldown began, of the number of seats times the milliseconds
    /// they were held.
    pub seat_ms: u64,
    /// Number of cooldowns that the buyer has had.
    pub pauses: u8,
    /// End of the latest cooldown.
    pub paused_until: Timestamp,
    /// Whether the buyer has ever started a payment and then not confirmed it with their bank.
    pub has_unconfirmed: bool,
    /// Sum of the durations of the person's orders that waited for a bank transfer and ended unpaid. From cluster
    /// version 7 on.
    pub transfer_ms: u64,
}

impl Hash for Unpaid {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            orders,
            seat_ms,
            pauses,
            paused_until,
            has_unconfirmed,
            transfer_ms,
        } = self;
        (orders, seat_ms, pauses, paused_until).hash(state);
        // Replicas of earlier releases do not have these fields, and must have the same digest.
        if *has_unconfirmed {
            has_unconfirmed.hash(state);
        }
        if *transfer_ms > 0 {
            transfer_ms.hash(state);
        }
    }
}

impl Unpaid {
    /// Counts an unpaid order that has held `seats` for `held_ms`. Returns `true` if it starts a cooldown.
    fn add(&mut self, seats: u16, held_ms: u64, full_holds_max: u64, rules: &EventRules, now: Timestamp) -> bool {
        self.orders = self.orders.saturating_add(1);
        self.seat_ms += u64::from(seats) * held_ms;
        // A buyer who may have many seats, such as an agency, may also hold many.
        let orders_max = UNPAID_ORDERS_MAX.max(rules.buyer_seats_max);
        let full_hold = u64::from(rules.buyer_seats_max).saturating_mul(rules.hold_ms);
        if self.orders < orders_max && self.seat_ms < full_holds_max * full_hold {
            return false;
        }
        let pauses = self.pauses.saturating_add(1);
        let pause_ms = 3u64
            .saturating_pow(u32::from(pauses) - 1)
            .saturating_mul(2 * rules.hold_ms)
            .min(HOLD_MS_MAX);
        *self = Self {
            orders: 0,
            seat_ms: 0,
            pauses,
            paused_until: now.plus_ms(pause_ms),
            ..*self
        };
        true
    }
}

/// The records of buyers' unpaid orders, by event and buyer. They are used to start a cooldown after repeated unpaid
/// holds. A buyer's record is stored only in that buyer's home shard.
#[derive(Clone, Debug, Default)]
pub(crate) struct UnpaidOrders(BTreeMap<BuyerKey, Unpaid>);

impl UnpaidOrders {
    pub(super) fn get(&self, key: BuyerKey) -> Option<Unpaid> {
        self.0.get(&key).copied()
    }

    /// Counts an order that ended unpaid after it had held `seats` for `held_ms`. Returns `true` if it starts a
    /// cooldown.
    ///
    /// `version`: the cluster version by which the shard decides.
    pub(crate) fn add(
        &mut self,
        key: BuyerKey,
        seats: u16,
        held_ms: u64,
        rules: &EventRules,
        version: u16,
        now: Timestamp,
    ) -> bool {
        let full_holds_max = if version >= version::FULL_HOLD_REPEATED {
            UNPAID_FULL_HOLDS_MAX
        } else {
            1
        };
        let unpaid = self.0.entry(key).or_default();
        unpaid.add(seats, held_ms, full_holds_max, rules, now)
    }

    /// Records that a buyer has started a payment and not confirmed it with their bank. Returns `true` if this is the
    /// buyer's first unconfirmed payment, which does not count towards a cooldown.
    pub(crate) fn is_first_unconfirmed(&mut self, key: BuyerKey) -> bool {
        let unpaid = self.0.entry(key).or_default();
        !std::mem::replace(&mut unpaid.has_unconfirmed, true)
    }

    /// Adjusts the ends of the buyers' cooldowns after a reset of the clock.
    pub(crate) fn rewind(&mut self, rewind: Rewind, sealed: &BTreeSet<EventId>) {
        for (_, unpaid) in self.0.iter_mut().filter(|(key, _)| !sealed.contains(&key.event)) {
            unpaid.paused_until = rewind.keep_remaining(unpaid.paused_until);
        }
    }

    pub(crate) fn restore(&mut self, key: BuyerKey, unpaid: Unpaid) {
        self.0.insert(key, unpaid);
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (BuyerKey, Unpaid)> + '_ {
        let Self(buyers) = self;
        buyers.iter().map(|(key, unpaid)| (*key, *unpaid))
    }

    /// The buyers who have had unpaid orders at an event, with their records, sorted by id.
    pub(crate) fn of_event(&self, event: EventId) -> impl Iterator<Item = (BuyerKey, Unpaid)> + '_ {
        let key = |id| BuyerKey {
            event,
            buyer: BuyerId(id),
        };
        let people = self.0.range(key(0)..=key(u128::MAX));
        people.map(|(key, unpaid)| (*key, *unpaid))
    }

    pub(crate) fn forget_event(&mut self, event: EventId) {
        for (key, _) in self.of_event(event).collect::<Vec<_>>() {
            self.0.remove(&key);
        }
    }
}
