//! Reading the orders of an event and of the same house's other events. Each ledger lock is held briefly, so that a
//! sale does not wait.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use base::Context;
use base::archive::{AnyEvent, OpenEvent};
use base::rejections::unknown_event;
use catalogue::EventRecord;
use ledger::command::CloseReason;
use ledger::outcome::OrderPhase;
use ledger::payments::AttemptState;
use ledger::{BuyerId, EventId, LegKey, ShardId};
use sale::orders::every::orders_of_event;

use super::paid_orders::{KnownEvent, PaidOrder, PaidOrders};

/// Events of the house beside the one that is reviewed, those nearest to it.
const OTHER_EVENTS_MAX: usize = 60;

/// Sold seats of these other events. More would take seconds.
const OTHER_SEATS_MAX: u32 = 300_000;

/// Archived ones among these other events.
const FILES_MAX: usize = 10;

/// Orders whose payments, or legs whose tickets, are read at once.
const SLICE: usize = 500;

impl KnownEvent {
    fn of(record: &EventRecord) -> Self {
        let rules = &record.plan.rules;
        Self {
            name: record.name.clone(),
            starts_at: record.details.starts_at,
            seats_max: rules.buyer_seats_max,
            opens_at: (rules.queue.is_none() && rules.phases_until() <= rules.opens_at).then_some(rules.opens_at),
        }
    }
}

/// `events` are those of [`events`].
pub(super) fn read(events: &[OpenEvent]) -> Result<PaidOrders, Problem> {
    let (mut orders, mut live) = (Vec::new(), BTreeMap::new());
    for (number, event) in events.iter().enumerate() {
        let id = event.record.plan.event;
        if event.context.is_archive() {
            orders.extend(orders_of(&event.context, events, &[(id, number)].into())?);
        } else {
            live.insert(id, number);
        }
    }
    if let Some(event) = events.first() {
        orders.extend(orders_of(&event.context.live(), events, &live)?);
    }
    events.iter().try_for_each(OpenEvent::check_unmoved)?;
    let events = events.iter().map(|event| KnownEvent::of(&event.record));
    Ok(PaidOrders::new(events.collect(), orders))
}

/// `numbers`: events of this context, with their positions in `events`. Extras are no tickets, so orders of extras
/// alone are left out.
fn orders_of(
    context: &Context,
    events: &[OpenEvent],
    numbers: &BTreeMap<EventId, usize>,
) -> Result<Vec<PaidOrder>, Problem> {
    let mut orders = Vec::new();
    // Seats of an order can be in several shards. Each leg has the position of its order.
    let mut legs: BTreeMap<ShardId, Vec<(usize, LegKey)>> = BTreeMap::new();
    let mut declined: BTreeMap<(BuyerId, usize), u8> = BTreeMap::new();
    for shard in context.router()?.shards() {
        let from = orders.len();
        for (&id, &event) in numbers {
            let record = &events[event].record;
            orders_of_event(context, shard, id, |order| {
                let seats = order.admission_count(&record.plan);
                if order.phase() == OrderPhase::Paid && !order.is_by_office() && seats > 0 {
                    for (number, leg) in order.legs.iter().enumerate() {
                        if leg.named_section().is_some_and(|it| !record.plan.is_extra(it)) {
                            let own = (orders.len(), order.leg_key(number));
                            legs.entry(leg.shard).or_default().push(own);
                        }
                    }
                    orders.push(PaidOrder {
                        id: order.id,
                        buyer: order.buyer,
                        event,
                        opened_at: order.opened_at(),
                        paid_at: None,
                        seats,
                        refused: 0,
                        card: None,
                        used: 0,
                        recipients: Vec::new(),
                    });
                }
            })?;
        }
        for slice in orders[from..].chunks_mut(SLICE) {
            add_payments(context, shard, slice)?;
        }
        // The third declined payment ends an order, and the buyer begins another. A ledger remembers ended orders for
        // an hour.
        context.read(shard, |ledger, _| {
            let closed = ledger.closed_orders();
            for closed in closed.filter(|closed| closed.why == CloseReason::Declined) {
                if let Some(event) = numbers.get(&closed.event) {
                    let count = declined.entry((closed.buyer, *event)).or_default();
                    *count = count.saturating_add(closed.attempts);
                }
            }
        })?;
    }
    for (shard, legs) in legs {
        for slice in legs.chunks(SLICE) {
            context.read(shard, |ledger, _| {
                for &(position, leg) in slice {
                    let (order, part) = (&mut orders[position], ledger.tickets().use_of_leg(leg));
                    order.used = order.used.saturating_add(part.used);
                    order.recipients.extend(part.recipients);
                }
            })?;
        }
    }
    for order in &mut orders {
        let earlier = declined.remove(&(order.buyer, order.event));
        order.refused = order.refused.saturating_add(earlier.unwrap_or(0));
    }
    Ok(orders)
}

/// The event first, and then the others of its house that are nearest to it in time.
pub(super) async fn events(context: &Context, record: &EventRecord) -> Result<Vec<OpenEvent>, Problem> {
    let time = |event: &AnyEvent| match event {
        AnyEvent::Live(live) => event.starts_at().unwrap_or(live.plan.rules.opens_at),
        AnyEvent::Archived(_) => event.starts_at().unwrap_or(event.created_at()),
    };
    let own_time = record.details.starts_at.unwrap_or(record.plan.rules.opens_at);
    let own = record.plan.event;
    let mut others = context.any_events(|event, house| house == record.organizer && event != own);
    others.sort_by_cached_key(|other| (time(other).0.abs_diff(own_time.0), other.id()));
    others.truncate(OTHER_EVENTS_MAX);
    let mut chosen = vec![context.open_event(own).await?.ok_or_else(unknown_event)?];
    let (mut seats, mut files) = (0, 0);
    for other in others {
        files += usize::from(matches!(other, AnyEvent::Archived(_)));
        if files > FILES_MAX && matches!(other, AnyEvent::Archived(_)) {
            continue;
        }
        let Some(open) = context.open_event(other.id()).await? else {
            continue;
        };
        for shard in context.router()?.shards() {
            seats += open.context.read(shard, |ledger, _| ledger.counts(other.id()).sold)?;
        }
        if seats > OTHER_SEATS_MAX {
            break;
        }
        chosen.push(open);
    }
    Ok(chosen)
}

fn add_payments(context: &Context, shard: ShardId, orders: &mut [PaidOrder]) -> Result<(), Problem> {
    context.read(shard, |ledger, _| {
        for known in orders {
            let Some(order) = ledger.order(known.id) else {
                continue;
            };
            known.card = ledger.instrument_of(known.id);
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
