//! The input and the result of one round of a shard repair. A round compares the ledgers of all shards, and produces
//! findings for the operator and steps that correct the differences.

use std::collections::BTreeMap;

use super::finding::Finding;
use crate::command::RepairStep;
use crate::events::EventPlan;
use crate::ids::*;
use crate::messages::Message;
use crate::orders::Order;
use crate::seats::{Leg, LegState};
use crate::state::Ledger;

/// The result of one comparison of the shards during a repair: findings and correcting steps. The caller has to act on
/// the findings first, and then apply the steps in order.
#[derive(Debug, Default)]
pub struct Round {
    pub findings: Vec<Finding>,
    /// The correcting steps, each with the shard that has to apply it. A shard rejects a step if its state has changed
    /// since the step was planned. The next round of the repair then plans the correction again.
    pub steps: Vec<(ShardId, RepairStep)>,
    /// Whether messages between shards still have to be delivered before the repair can continue with its next round of
    /// comparing the shards.
    pub waits: bool,
}

impl Round {
    pub(super) fn has_work(&self) -> bool {
        self.waits || !self.steps.is_empty()
    }

    /// Adds a step that makes the shard `to` handle a lost message of the shard `from`.
    pub(super) fn handle(&mut self, from: ShardId, to: &Ledger, message: Message) {
        let received = to.received_through(from);
        let step = RepairStep::Handle {
            from,
            received,
            message,
        };
        self.steps.push((to.shard, step));
    }

    /// Ends an order that is not paid yet.
    pub(super) fn end_order(&mut self, order: &Order) {
        let (is_sold, order) = (order.is_sold(), order.id);
        let step = RepairStep::EndOrder { order, is_sold };
        self.steps.push((order.home(), step));
    }

    /// Adds a `LostSeats` finding to the repair's report, which says that an order has lost the seats of `leg`. Seats
    /// whose tickets the buyer had already returned are left out.
    pub(super) fn lose_seats(&mut self, leg: &Leg) {
        let (event, section) = (leg.event, leg.section);
        let seats = leg.seats.without(leg.returned);
        if seats.count() > 0 {
            self.findings.push(Finding::LostSeats {
                order: leg.key.order,
                section: SectionKey { event, section },
                seats,
            });
        }
    }
}

pub(super) struct Shards<'a>(pub(super) BTreeMap<ShardId, &'a Ledger>);

impl<'a> Shards<'a> {
    pub(super) fn all(&self) -> impl Iterator<Item = &'a Ledger> + '_ {
        self.0.values().copied()
    }

    pub(super) fn closed(&self) -> impl Iterator<Item = &'a Ledger> + '_ {
        self.all().filter(|it| it.closed_since.is_some())
    }

    pub(super) fn get(&self, shard: ShardId) -> Option<&'a Ledger> {
        self.0.get(&shard).copied()
    }

    pub(super) fn is_closed(&self, shard: ShardId) -> bool {
        self.get(shard).is_some_and(|it| it.closed_since.is_some())
    }

    /// Whether the shards `one` and `other` may have data that contradict each other. This is possible if they are two
    /// different shards and at least one of them is being repaired after losing log entries.
    pub(super) fn may_differ(&self, one: ShardId, other: ShardId) -> bool {
        one != other && (self.is_closed(one) || self.is_closed(other))
    }

    pub(super) fn order(&self, id: OrderId) -> Option<&'a Order> {
        self.get(id.home())?.order(id)
    }

    /// The plans of the events that have a shard under repair.
    pub(super) fn events(&self) -> impl Iterator<Item = &'a EventPlan> + '_ {
        let plans = self.all().flat_map(Ledger::events).map(|it| &it.plan);
        let plans: BTreeMap<EventId, &EventPlan> = plans.map(|it| (it.event, it)).collect();
        let plans = plans.into_values();
        plans.filter(|plan| plan.shards().into_iter().any(|it| self.is_closed(it)))
    }

    /// Whether the event is installed in all shards that own its sections.
    pub(super) fn is_complete(&self, plan: &EventPlan) -> bool {
        let has_event = |shard| self.get(shard).and_then(|it| it.event(plan.event));
        plan.shards().into_iter().all(|it| has_event(it).is_some())
    }

    /// The messages of `from` that `to` has not applied, with their numbers.
    pub(super) fn undelivered(from: &'a Ledger, to: &Ledger) -> impl Iterator<Item = (u64, &'a Message)> + use<'a> {
        let next = to.received_through(from.shard) + 1;
        from.outbox(to.shard).into_iter().flat_map(move |outbox| {
            let (first, messages) = outbox.from(next, usize::MAX);
            (first..).zip(messages)
        })
    }

    /// The legs of an order, collected from all shards. Legs that are releasing their seats are left out.
    pub(super) fn legs_of(&self, order: &Order) -> impl Iterator<Item = Leg> {
        let legs = order.legs.iter().enumerate();
        let legs = legs.filter_map(|(at, it)| self.get(it.shard)?.seats.leg(order.leg_key(at)));
        legs.filter(|leg| leg.state != LegState::Releasing)
    }

    /// Plans the repair steps that take seats away from an order. A paid order loses the given `tickets`. An unpaid
    /// order ends.
    pub(super) fn evict(&self, order: &Order, tickets: Vec<TicketId>, round: &mut Round) {
        let id = order.id;
        if order.is_paid() {
            let successors = self
                .all()
                .flat_map(|it| it.orders.find_some(1, |it| successor_of(order, it)));
            let keeps_money = successors.count() > 0;
            round.findings.push(Finding::Refunded {
                order: id,
                tickets: tickets.len(),
            });
            let step = RepairStep::Refund {
                order: id,
                tickets,
                keeps_money,
            };
            return round.steps.push((id.home(), step));
        }
        if order.accepts_payment_results() {
            round.findings.push(Finding::Cancelled { order: id });
        }
        let sold = self.legs_of(order).filter(|it| it.state == LegState::Sold);
        sold.for_each(|leg| round.lose_seats(&leg));
        round.end_order(order);
    }
}

/// Detects an exchange that only one side has recorded. Returns `Some` if the order `other` was created by exchanging
/// tickets of `order`, but `order` has no record of that exchange.
fn successor_of(order: &Order, other: &Order) -> Option<()> {
    let is_recorded = || order.exchanges().iter().any(|it| it.order == other.id);
    (other.exchanged_from()?.order == order.id && !is_recorded()).then_some(())
}
