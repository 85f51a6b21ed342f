//! Reading the orders of an event and of the same house's other events. Each ledger lock is held briefly, so that a sale
//! does not wait.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use api_types::problem::Problem;
use catalogue::EventRecord;
use ledger::outcome::OrderPhase;
use ledger::payments::AttemptState;
use ledger::seats::TicketUse;
use ledger::{EventId, OrderId, ShardId};

use super::paid_orders::{PaidOrder, PaidOrders};
use crate::Context;
use crate::review::paid_orders::KnownEvent;

/// Events of the house beside the one that is reviewed, those nearest to it.
const OTHER_EVENTS_MAX: usize = 60;

/// Sold seats of these other events. More would take seconds.
const OTHER_SEATS_MAX: u32 = 300_000;

/// Orders whose payments are read at once.
const SLICE: usize = 500;

impl KnownEvent {
    fn of(record: &EventRecord) -> Self {
        let rules = &record.plan.rules;
        Self {
            name: record.name.clone(),
            starts_at: record.details.starts_at,
            seats_max: rules.buyer_seats_max,
            opens_at: rules.queue.is_none().then_some(rules.opens_at),
        }
    }
}

/// The event itself is the first one of the result.
pub fn read(context: &Context, record: &EventRecord) -> Result<PaidOrders, Problem> {
    let records = events(context, record)?;
    let numbers = records.iter().enumerate();
    let numbers: BTreeMap<EventId, usize> = numbers
        .map(|(number, record)| (record.plan.event, number))
        .collect();
    let ids: BTreeSet<EventId> = numbers.keys().copied().collect();
    let mut orders = Vec::new();
    let mut uses: BTreeMap<OrderId, TicketUse> = BTreeMap::new();
    for shard in context.router()?.shards() {
        let from = orders.len();
        context.every_order(shard, |order| {
            let number = numbers.get(&order.event);
            let is_paid = order.phase() == OrderPhase::Paid && !order.is_by_office();
            if let Some(event) = number.copied().filter(|_| is_paid) {
                orders.push(PaidOrder {
                    id: order.id,
                    buyer: order.buyer,
                    event,
                    opened_at: order.opened_at(),
                    paid_at: None,
                    seats: order.seat_count(),
                    refused: 0,
                    card: None,
                    used: 0,
                    passed_on: 0,
                });
            }
        })?;
        let cards = context.read(shard, |ledger, _| ledger.instruments_of(&ids))?;
        for order in &mut orders[from..] {
            order.card = cards.get(&order.id).copied();
        }
        for slice in orders[from..].chunks_mut(SLICE) {
            add_payments(context, shard, slice)?;
        }
        let used = context.read(shard, |ledger, _| ledger.tickets().used_by_order(&ids))?;
        // Seats of an order can be in several shards.
        for (order, part) in used {
            let whole = uses.entry(order).or_default();
            whole.used = whole.used.saturating_add(part.used);
            whole.passed_on = whole.passed_on.saturating_add(part.passed_on);
        }
    }
    for order in &mut orders {
        if let Some(tickets) = uses.get(&order.id) {
            (order.used, order.passed_on) = (tickets.used, tickets.passed_on);
        }
    }
    let events = records
        .iter()
        .map(|record| crate::review::paid_orders::KnownEvent::of(record));
    Ok(PaidOrders::new(events.collect(), orders))
}

/// The event, and the others of its house that are nearest to it in time.
fn events(context: &Context, record: &EventRecord) -> Result<Vec<Arc<EventRecord>>, Problem> {
    let time = |record: &EventRecord| {
        let starts_at = record.details.starts_at;
        starts_at.unwrap_or(record.plan.rules.opens_at)
    };
    let distance = |other: &EventRecord| time(other).0.abs_diff(time(record).0);
    let all = context.backend.events().into_iter();
    let mut of_house: Vec<_> = all
        .filter(|other| other.organizer == record.organizer)
        .collect();
    let is_other = |other: &EventRecord| other.plan.event != record.plan.event;
    of_house.sort_by_cached_key(|other| (is_other(other), distance(other), other.plan.event));
    of_house.truncate(1 + OTHER_EVENTS_MAX);
    let mut left = OTHER_SEATS_MAX;
    let mut chosen = Vec::with_capacity(of_house.len());
    for other in of_house {
        if is_other(&other) {
            let mut sold = 0;
            for shard in context.router()?.shards() {
                sold += context.read(shard, |ledger, _| ledger.counts(other.plan.event).sold)?;
            }
            match left.checked_sub(sold) {
                Some(rest) => left = rest,
                None => break,
            }
        }
        chosen.push(other);
    }
    Ok(chosen)
}

fn add_payments(
    context: &Context,
    shard: ShardId,
    orders: &mut [PaidOrder],
) -> Result<(), Problem> {
    context.read(shard, |ledger, _| {
        for known in orders {
            let Some(order) = ledger.order(known.id) else {
                continue;
            };
            let attempts = 1..=order.attempts;
            let attempts = attempts.filter_map(|number| ledger.attempt(known.id, number));
            for attempt in attempts {
                match attempt.state {
                    AttemptState::Declined => known.refused = known.refused.saturating_add(1),
                    AttemptState::Captured => known.paid_at = Some(attempt.since),
                    _ => {}
                }
            }
        }
    })
}
