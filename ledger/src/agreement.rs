//! Consistency checks between the shards of an event. The checks are valid only while no message between the shards is
//! in transit.

use std::collections::BTreeMap;

use crate::ids::{EventId, ShardId};
use crate::messages::Message;
use crate::orders::OrderState;
use crate::quotas::Counter;
use crate::seats::{LegState, TicketState};
use crate::state::Ledger;

type Shards<'a> = BTreeMap<ShardId, &'a Ledger>;

/// Compares the states of an event's shards, and returns a description of each contradiction.
///
/// Returns `None` if the states cannot be compared yet. That is the case if a shard has not installed the event, or if
/// a message between the shards is in transit. Messages about the number of remaining tickets (stock) are ignored.
pub fn disagreements(ledgers: &[&Ledger], event: EventId) -> Option<Vec<String>> {
    let shards: Shards<'_> = ledgers.iter().map(|it| (it.shard, *it)).collect();
    for shard in ledgers.iter().find_map(|it| it.event(event))?.plan.shards() {
        shards.get(&shard)?.event(event)?;
    }
    let mut wrong = Vec::new();
    for ledger in ledgers {
        for (to, outbox) in ledger.outboxes() {
            let next = shards.get(&to)?.received_through(ledger.shard) + 1;
            if !outbox
                .from(next, usize::MAX)
                .1
                .all(|it| matches!(it, Message::Stock { .. } | Message::ReportStock { .. }))
            {
                return None;
            }
        }
        wrong.extend(
            ledger
                .pending_transactions()
                .map(|it| format!("nothing answers {it:?}")),
        );
        wrong.extend(ledger.prepared_steps().map(|it| format!("nothing finishes {it:?}")));
        check_seats(ledger, &shards, event, &mut wrong)?;
    }
    check_counts(&shards, event, &mut wrong);
    Some(wrong)
}

/// Checks that every ticket of a paid order is valid, and that every valid ticket belongs to a paid order. Also checks
/// that no seat has more than one valid ticket (P1, P2). Violations are added to `wrong`. Returns `None` if a needed
/// shard is not in `shards`.
fn check_seats(ledger: &Ledger, shards: &Shards<'_>, event: EventId, wrong: &mut Vec<String>) -> Option<()> {
    for order in ledger.orders_of(event).filter(|order| order.is_paid()) {
        for ticket in order.tickets() {
            if shards.get(&ticket.shard())?.valid_ticket(ticket).is_err() {
                wrong.push(format!("{} has paid for the invalid {ticket:?}", order.id));
            }
        }
    }
    let mut seats = BTreeMap::new();
    for ticket in ledger
        .tickets()
        .sorted_of(event)
        .iter()
        .filter(|it| it.state == TicketState::Valid)
    {
        let order = shards.get(&ticket.order.home())?.order(ticket.order);
        let order = order.filter(|it| matches!(it.state(), OrderState::Committed { .. } | OrderState::Paid));
        if !order.is_some_and(|order| order.tickets().any(|id| id == ticket.id)) {
            wrong.push(format!("no order has paid for {ticket:?}"));
        }
        if let Some(other) = ticket
            .seat
            .and_then(|seat| seats.insert((ticket.section, seat), ticket.id))
        {
            wrong.push(format!("{other:?} has the seat of {ticket:?}"));
        }
    }
    for leg in ledger.seats.legs_of(event).filter(|it| it.state != LegState::Releasing) {
        let order = shards.get(&leg.key.order.home())?.order(leg.key.order);
        let known = order.and_then(|order| order.legs.get(usize::from(leg.key.leg)));
        let agrees = match known.map(|it| it.held(leg.key.leg)) {
            Some(Some(held)) => (held.section, held.seats, held.generation) == (leg.section, leg.seats, leg.generation),
            Some(None) => true,
            // A late request of a forgotten order. The hold ends by itself.
            None => order.is_none() && leg.state == LegState::Held,
        };
        if !agrees {
            wrong.push(format!("{leg:?} is {known:?} at home"));
        }
    }
    Some(())
}

/// Checks that the shards agree on the data behind purchase limits (P7). All shards must record the same home shard for
/// a buyer. A shard that enforces a limit must know the current ticket counts of the other shards.
fn check_counts(shards: &Shards<'_>, event: EventId, wrong: &mut Vec<String>) {
    let mut homes = BTreeMap::new();
    for ledger in shards.values() {
        for (_, claimant, home) in ledger.quotas.homes_of(event) {
            if *homes.entry(claimant).or_insert(home) != home {
                wrong.push(format!("{claimant:?} has two homes"));
            }
        }
    }
    let [used, known] = reported_counts(shards, event);
    if used != known {
        wrong.push(format!("shards count {used:?}, and their keepers know {known:?}"));
    }
}

/// Collects the ticket counts behind an event's purchase limits and promo code limits, for a consistency check.
///
/// Each shard counts its own tickets and reports the count to the shard that enforces the limit. The first map has the
/// original counts, and the second map has the reported copies. The two maps must be equal. Their keys are (enforcing
/// shard, counter, counting shard).
pub(crate) fn reported_counts(shards: &Shards<'_>, event: EventId) -> [BTreeMap<(ShardId, Counter, ShardId), u32>; 2] {
    let (mut used, mut known) = (BTreeMap::new(), BTreeMap::new());
    for (shard, ledger) in shards {
        let vouchers = ledger.vouchers.counts.keys().map(|(_, counter)| *counter);
        let claimants = ledger.quotas.homes_of(event).map(|(_, it, _)| Counter::Of(it));
        for counter in vouchers.chain(claimants) {
            if let (Some(keeper), count @ 1..) = (ledger.other_keeper(event, counter), ledger.own_count(event, counter))
            {
                used.insert((keeper, counter, *shard), count);
            }
        }
        known.extend(
            ledger
                .quotas
                .counts_of(event)
                .map(|(_, counter, from, count)| ((*shard, counter, from), count)),
        );
    }
    [used, known]
}
