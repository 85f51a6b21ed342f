//! Purchase limits per buyer (P7).
//!
//! All orders of a buyer for an event are opened in the buyer's home shard, so that shard can check the limit alone. If
//! the buyer receives a ticket or an order in another shard, that shard reports it to the home shard (`quotas/`).

mod cooldown;
mod mailboxes;
mod unpaid;

use std::collections::BTreeMap;

pub use self::unpaid::Unpaid;
pub(crate) use self::unpaid::UnpaidOrders;
use crate::command::QueuePass;
use crate::ids::{BuyerId, EventId, PackedId, Timestamp};
use crate::outcome::Rejection;
use crate::quotas::Counter;
use crate::slab::{Keyed, Slab};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BuyerKey {
    pub event: EventId,
    pub buyer: BuyerId,
}

/// One direction of the link between an account and its mailbox. An event's list is sorted, and has both directions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MailboxLink {
    pub from: BuyerId,
    pub to: BuyerId,
}

/// The period in which a buyer may choose seats after admission from the waiting room. It begins with the buyer's first
/// order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    /// The buyer's index in the waiting room.
    pub index: u64,
    pub until: Timestamp,
}

/// The state of one buyer at one event: the seats that count towards the purchase limit, and the buyer's period for
/// choosing seats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Buyer {
    /// The number of seats in the buyer's paid and unpaid orders for the event. Closed and refunded orders are not
    /// counted.
    pub seats: u16,
    /// The buyer's period for choosing seats; `None` until the buyer has used a queue pass. The session is tied to one
    /// waiting room entry, so a buyer who joins the queue twice cannot get a second session.
    pub session: Option<Session>,
}

/// The state of each buyer who has opened an order or used a queue pass, by event.
#[derive(Clone, Debug, Default)]
pub struct Buyers {
    events: BTreeMap<EventId, Slab<BuyerRecord>>,
    /// The buyers' purchase limit counters that the present command has changed, so that the new counts can be
    /// reported.
    pub(crate) changed: Vec<(EventId, Counter)>,
}

/// The compact stored form of a [`Buyer`], together with the ids of the event and the buyer. It takes 40 bytes.
#[derive(Clone, Copy, Debug)]
struct BuyerRecord {
    buyer: PackedId,
    /// The buyer's index in the waiting room. This field and `until` describe the buyer's session, and mean nothing if
    /// `has_session` is `false`.
    index: u64,
    until: Timestamp,
    seats: u16,
    has_session: bool,
}

const _: () = assert!(size_of::<Option<BuyerRecord>>() <= 40);

impl Keyed for BuyerRecord {
    type Key = BuyerId;

    fn key(&self) -> BuyerId {
        BuyerId(self.buyer.id())
    }
}

impl BuyerRecord {
    fn new(BuyerId(id): BuyerId, buyer: Buyer) -> Self {
        let (index, until) = match buyer.session {
            Some(Session { index, until }) => (index, until),
            None => (0, Timestamp::default()),
        };
        Self {
            buyer: PackedId::of(id),
            index,
            until,
            seats: buyer.seats,
            has_session: buyer.session.is_some(),
        }
    }

    fn buyer(&self) -> Buyer {
        let (index, until) = (self.index, self.until);
        Buyer {
            seats: self.seats,
            session: self.has_session.then_some(Session { index, until }),
        }
    }
}

impl Buyers {
    /// A buyer's state at an event: the seats that count towards the purchase limit, and the period for choosing seats.
    /// An unknown buyer has the default state.
    pub fn get(&self, key: BuyerKey) -> Buyer {
        let buyers = self.events.get(&key.event);
        buyers
            .and_then(|buyers| buyers.get(&key.buyer))
            .map(BuyerRecord::buyer)
            .unwrap_or_default()
    }

    pub(crate) fn len(&self) -> usize {
        self.events.values().map(Slab::len).sum()
    }

    /// All buyers by event and id, sorted on each call.
    pub(crate) fn sorted(&self) -> Vec<(BuyerKey, Buyer)> {
        let Self { events, changed: _ } = self;
        events.keys().flat_map(|event| self.sorted_of(*event)).collect()
    }

    /// Returns the buyers of an event, sorted by id. Each call sorts them again.
    pub(crate) fn sorted_of(&self, event: EventId) -> impl Iterator<Item = (BuyerKey, Buyer)> + '_ {
        let records = self.events.get(&event).into_iter().flat_map(Slab::sorted);
        records.map(move |record| {
            let buyer = record.key();
            (BuyerKey { event, buyer }, record.buyer())
        })
    }

    pub(crate) fn set(&mut self, key: BuyerKey, buyer: Buyer) {
        let buyers = self.events.entry(key.event).or_default();
        buyers.put(BuyerRecord::new(key.buyer, buyer));
    }

    /// Checks a queue pass, and returns the buyer's session (the period for choosing seats) that the pass starts or
    /// continues. The buyer can open several orders in one session. An expired session can start again only if everyone
    /// in the waiting room has been admitted.
    ///
    /// A session is tied to the waiting room entry whose pass started it, and a pass for any other entry is refused.
    /// `may_be_lost` lifts this restriction. Set it if a rollback may have lost the buyer's original entry, so that the
    /// buyer had to join again.
    ///
    /// A session does not end during a pause of this shard, which has begun at `paused_since`.
    pub(crate) fn check_pass(
        &self,
        key: BuyerKey,
        pass: Option<QueuePass>,
        may_be_lost: bool,
        paused_since: Option<Timestamp>,
        now: Timestamp,
    ) -> Result<Session, Rejection> {
        let session_now = paused_since.unwrap_or(now);
        let pass = pass.ok_or(Rejection::PassRequired)?;
        let new = Session {
            index: pass.index,
            until: pass.until,
        };
        let session = match self.get(key).session {
            Some(session) if session.index != pass.index && !may_be_lost => {
                return Err(Rejection::PassSpent);
            }
            // A pass that was issued again must not prolong the session while others wait.
            Some(session) if session_now < session.until || !pass.nobody_waits => {
                probes::reached(probes::Mark::PassUsedAgain);
                let until = session.until;
                Session { until, ..new }
            }
            Some(_) => {
                probes::reached(probes::Mark::SessionBeganAgain);
                new
            }
            None => new,
        };
        if session_now >= session.until || now >= pass.until {
            return Err(Rejection::PassExpired);
        }
        Ok(session)
    }

    /// Checks whether the buyer may take `seats` more.
    pub(crate) fn check_allowance(&self, key: BuyerKey, seats: u16, max: u16) -> Result<(), Rejection> {
        let left = max.saturating_sub(self.get(key).seats);
        if seats > left {
            probes::reached(probes::Mark::AllowanceRefused);
            Err(Rejection::BuyerSeatsMax { left })
        } else {
            Ok(())
        }
    }

    /// Counts `seats` towards the buyer's purchase limit, and stores the session that the buyer's queue pass has
    /// started. The caller must have checked the limit and the pass.
    ///
    /// While a new order replaces an old order, the seats of both are counted briefly, and the `u16` counter may wrap
    /// around. The count is correct again once [`Self::give_back`] has subtracted the old order's seats.
    pub(crate) fn take(&mut self, key: BuyerKey, seats: u16, session: Option<Session>) {
        // An order of extras leaves no record, so that giving them back and taking them again changes nothing.
        if seats == 0 && session.is_none() {
            return;
        }
        let mut buyer = self.get(key);
        buyer.seats = buyer.seats.wrapping_add(seats);
        buyer.session = session.or(buyer.session);
        self.changed.push((key.event, Counter::person(key.buyer)));
        self.set(key, buyer);
    }

    /// Ends the buyer's session, if there is one.
    pub(crate) fn end_session(&mut self, key: BuyerKey, now: Timestamp) {
        let mut buyer = self.get(key);
        if let Some(session) = &mut buyer.session {
            session.until = session.until.min(now);
            self.set(key, buyer);
        }
    }

    /// Gives the sessions that were running when a pause began at `since` the same remaining time from `now` on.
    pub(crate) fn extend_sessions(&mut self, event: EventId, since: Timestamp, now: Timestamp) {
        for (key, mut buyer) in Vec::from_iter(self.sorted_of(event)) {
            if let Some(session) = buyer.session.as_mut().filter(|it| since < it.until) {
                session.until = session.until.plus_ms(now.since_ms(since));
                self.set(key, buyer);
            }
        }
    }

    pub(crate) fn forget_event(&mut self, event: EventId) {
        self.events.remove(&event);
    }

    /// Stops counting `seats` towards the buyer's purchase limit, so that the buyer can reserve that many again.
    pub(crate) fn give_back(&mut self, key: BuyerKey, seats: u16) {
        let Some(buyers) = self.events.get_mut(&key.event) else {
            return;
        };
        let Some(no) = buyers.find(&key.buyer) else {
            return;
        };
        let record = buyers.at_mut(no);
        record.seats = record.seats.wrapping_sub(seats);
        self.changed.push((key.event, Counter::person(key.buyer)));
        if record.buyer() == Buyer::default() {
            buyers.take(no);
        }
    }
}
