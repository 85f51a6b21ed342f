//! Queries about the state of a shard, and access to its feed.

use crate::buyers::{Buyer, BuyerKey};
use crate::change::Change;
use crate::due::Due;
use crate::events::EventState;
use crate::ids::*;
use crate::limits::CLOCK_INTERVAL_MS_MAX;
use crate::messages::Outbox;
use crate::orders::{ClosedOrder, Order};
use crate::outcome::Rejection;
use crate::payments::{Attempt, AttemptKey};
use crate::queue::WaitingRoom;
use crate::seats::{Counts, SeatTable, Ticket, TicketState, Tickets};
use crate::state::Ledger;
use crate::{shard_generation, version};

/// Number of entries in each table of a shard, for metrics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sizes {
    pub events: usize,
    /// The number of legs whose seats are held, pinned or sold.
    pub legs: usize,
    /// Number of tickets, void ones included.
    pub tickets: usize,
    /// Number of orders that are not closed.
    pub orders: usize,
    /// Number of orders that have ended but are still kept in memory, so that a repeated request gets the same answer.
    pub orders_closed: usize,
    /// Number of refused orders that are still remembered.
    pub orders_refused: usize,
    pub buyers: usize,
    /// Number of payment attempts.
    pub payments: usize,
    /// Number of unacknowledged messages to other shards.
    pub messages: usize,
    pub deadlines: usize,
}

impl Ledger {
    /// The time at which the leader should next propose a `Tick`, the command that handles passed deadlines; `None`
    /// while there is no deadline.
    ///
    /// While holds exist, the result is at most [`CLOCK_INTERVAL_MS_MAX`] after the ledger's clock. Log entries then
    /// follow each other at least that often, so the ledger can treat a longer gap between entries as an outage.
    pub fn next_due(&self) -> Option<Timestamp> {
        let all = [self.due.next(), self.refund_due(), self.transactions.next_deadline()];
        let due = all.into_iter().flatten().min();
        let due = due.filter(|_| self.closed_since.is_none())?;
        let holds_exist = self
            .due
            .iter()
            .any(|(_, due)| matches!(due, Due::Order(_) | Due::Leg(_)));
        Some(if holds_exist {
            due.min(self.clock.now.plus_ms(CLOCK_INTERVAL_MS_MAX))
        } else {
            due
        })
    }

    pub fn shard(&self) -> ShardId {
        self.shard
    }

    /// The cluster version that is in effect in this shard. It selects the rules by which the shard applies commands.
    pub fn version(&self) -> u16 {
        self.version
    }

    /// The shard's generation, which each repair raises; 0 until the first one.
    pub fn generation(&self) -> u8 {
        shard_generation::of(self.feed_sequence())
    }

    /// The time at which this shard was closed for a repair; `None` unless a repair is in progress. The time is taken
    /// from the ledger clock of the surviving replica from which the repair has started.
    pub fn closed_since(&self) -> Option<Timestamp> {
        self.closed_since
    }

    /// The ledger's clock: the latest stamp applied.
    pub fn now(&self) -> Timestamp {
        self.clock.now
    }

    pub fn event(&self, event: EventId) -> Option<&EventState> {
        self.events.get(&event)
    }

    /// Whether the event's seats are in several shards, and the cluster version allows commands across shards.
    pub(crate) fn is_spread(&self, event: EventId) -> bool {
        self.has_transactions() && self.event(event).is_some_and(|it| it.plan.is_spread())
    }

    /// All installed events, by id.
    pub fn events(&self) -> impl Iterator<Item = &EventState> + '_ {
        self.events.values()
    }

    /// An order that is not closed.
    pub fn order(&self, order: OrderId) -> Option<&Order> {
        self.orders.get(&order)
    }

    /// Returns the order `id` if it has been paid, even if it was refunded afterwards. An unknown, closed or unpaid
    /// order results in a rejection. Below cluster version 5, the result is always the rejection `VersionOld`.
    pub(crate) fn paid_order(&self, id: OrderId) -> Result<&Order, Rejection> {
        if self.version < version::JOURNAL {
            return Err(Rejection::VersionOld);
        }
        let Some(order) = self.orders.get(&id) else {
            let closed = self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
            return Err(Rejection::OrderClosed { why: closed.why });
        };
        if order.was_paid() {
            Ok(order)
        } else {
            Err(Rejection::RefundImpossible)
        }
    }

    /// The summary of an order that has ended unpaid. `None` if there is no such order, or if the ledger has already
    /// discarded its summary.
    pub fn closed_order(&self, order: OrderId) -> Option<&ClosedOrder> {
        self.closed.get(order)
    }

    /// The remembered closed orders, oldest first.
    pub fn closed_orders(&self) -> impl Iterator<Item = &ClosedOrder> + '_ {
        self.closed.iter()
    }

    /// Orders that are not closed, sorted by id on each call.
    pub fn orders(&self) -> Vec<&Order> {
        self.orders.sorted()
    }

    /// The orders of an event that are not closed, in no particular order.
    pub fn orders_of(&self, event: EventId) -> impl Iterator<Item = &Order> {
        self.orders.of_event(event, 0).map(|(_, order)| order)
    }

    /// A buyer's orders for an event that are not closed; a subset of [`Self::orders_of`]. The lookup uses an index if
    /// the event has areas, and otherwise scans all orders.
    pub fn orders_of_buyer(&self, event: EventId, buyer: BuyerId) -> Vec<&Order> {
        self.orders.of_buyer(event, buyer)
    }

    /// A buyer's state at an event: how much of the purchase limit they have used, and their session. Only the buyer's
    /// home shard has this state.
    pub fn buyer(&self, event: EventId, buyer: BuyerId) -> Buyer {
        self.buyers.get(BuyerKey { event, buyer })
    }

    /// A payment attempt of an order, by its number from 1.
    pub fn attempt(&self, order: OrderId, attempt: u8) -> Option<&Attempt> {
        self.payments.get(AttemptKey { order, attempt })
    }

    pub fn seats(&self) -> &SeatTable {
        &self.seats
    }

    /// The tickets of this shard's seats.
    pub fn tickets(&self) -> Tickets<'_> {
        Tickets {
            table: &self.tickets,
            seats: &self.seats,
        }
    }

    pub(crate) fn valid_ticket(&self, id: TicketId) -> Result<Ticket, Rejection> {
        let ticket = self.tickets().get(id);
        let valid = ticket.filter(|ticket| ticket.state == TicketState::Valid);
        valid.ok_or(Rejection::TicketUnknown)
    }

    /// An event's waiting room; `None` if another shard keeps it.
    pub fn waiting_room(&self, event: EventId) -> Option<&WaitingRoom> {
        self.waiting_rooms.get(&event)
    }

    /// Unacknowledged messages to one shard.
    pub fn outbox(&self, to: ShardId) -> Option<&Outbox> {
        self.outboxes.get(to)
    }

    /// The shard's outboxes, each with the id of the shard that receives its messages. Empty outboxes are included, and
    /// so is the outbox for the shard's messages to itself.
    pub fn outboxes(&self) -> impl Iterator<Item = (ShardId, &Outbox)> + '_ {
        self.outboxes.iter()
    }

    /// Number of the last message applied from a shard; 0 before the first.
    pub fn received_through(&self, from: ShardId) -> u64 {
        self.inboxes.last(from)
    }

    /// Seats of an event in this shard, by status.
    pub fn counts(&self, event: EventId) -> Counts {
        self.seats.counts(event)
    }

    /// The number of an event's seats in this shard by status, like [`Self::counts`], but without extras. Available
    /// capacity that several areas share through a capacity pool is counted only once.
    pub fn admission_counts(&self, event: EventId) -> Counts {
        let plan = self.event(event).map(|state| &state.plan);
        let Some(plan) = plan.filter(|plan| plan.has_areas()) else {
            return self.counts(event);
        };
        let (mut total, is_admission) = (Counts::default(), |it| !plan.is_extra(it));
        let sections = self.seats.sections(event);
        for section in sections.filter(|it| is_admission(it.key().section)) {
            total.add(&section.counts());
        }
        let counts = self.seats.section_counts(event);
        Counts {
            available: plan.places_left(counts, crate::events::ALL_PERCENT, is_admission),
            ..total
        }
    }

    pub fn sizes(&self) -> Sizes {
        Sizes {
            events: self.events.len(),
            legs: self.seats.legs_count(),
            tickets: self.tickets().len(),
            orders: self.orders.len(),
            orders_closed: self.closed.len(),
            orders_refused: self.refused.len(),
            buyers: self.buyers.len(),
            payments: self.payments.len(),
            messages: self.outboxes.iter().map(|(_, outbox)| outbox.len()).sum(),
            deadlines: self.due.len(),
        }
    }

    /// Number of commands ever applied; snapshots keep it.
    pub fn applied(&self) -> u64 {
        self.applied
    }

    /// Sets whether changes are buffered until [`Ledger::take_changes`]. Off by default and after a restore.
    pub fn keep_changes(&mut self, keep: bool) {
        self.feed.set_buffering(keep);
    }

    /// Removes the buffered changes of the shard's change feed and returns them, oldest first. The last change has the
    /// number [`Ledger::feed_sequence`].
    pub fn take_changes(&mut self) -> std::vec::Drain<'_, Change> {
        self.feed.drain()
    }

    /// The sequence number of the latest change that this shard has recorded in its feed; 0 if it has recorded none.
    pub fn feed_sequence(&self) -> u64 {
        self.feed.recorded()
    }

    pub(crate) fn record_change(&mut self, change: Change) {
        self.feed.record(&mut self.seats.changes, change);
    }
}
