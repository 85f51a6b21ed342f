//! Repair of overbooked standing areas. A shard under repair can have more orders than places, because the log entries
//! that ended some of the orders are lost.

use super::finding::Finding;
use super::shards::{Round, Shards};
use crate::events::Layout;
use crate::ids::{EventId, SectionKey, SectionNo};
use crate::seats::{Counts, Leg, LegState};
use crate::state::Ledger;

pub(super) fn compare(shards: &Shards<'_>, round: &mut Round) {
    for ledger in shards.closed() {
        for plan in ledger.events().map(|it| &it.plan) {
            let (event, steps) = (plan.event, round.steps.len());
            for (number, planned) in (0..).map(SectionNo).zip(&plan.sections) {
                if let Layout::Standing { capacity } = planned.layout {
                    fit(shards, ledger, event, &[number], capacity, round);
                }
            }
            for (pool, members) in plan.pools() {
                // An order that ends frees places in several pools, so the others wait for the next round.
                if round.steps.len() == steps {
                    fit(shards, ledger, event, &members, pool.capacity, round);
                }
            }
        }
    }
}

/// Plans the corrections of a repair for standing sections that together are booked beyond their `capacity`. Unsold
/// orders are ended, oldest first, until the rest fits. Tickets that are listed for resale are refunded if no place is
/// left for them. If the sold tickets alone exceed the capacity, this is reported but not corrected.
fn fit(shards: &Shards<'_>, ledger: &Ledger, event: EventId, members: &[SectionNo], capacity: u32, round: &mut Round) {
    let keys = members.iter().map(|&section| SectionKey { event, section });
    let sections: Vec<_> = keys.filter_map(|key| ledger.seats.section(key)).collect();
    let (mut counts, mut listed) = (Counts::default(), Vec::new());
    for section in &sections {
        counts.add(&section.counts());
        listed.extend(ledger.seats.tickets_on_sale(section.key()));
    }
    let taken = counts.taken();
    if taken + listed.len() as u32 <= capacity {
        return;
    }
    let legs = ledger.seats.legs_of(event);
    let legs = legs.filter(|leg| members.contains(&leg.section) && leg.state != LegState::Sold);
    let mut unsold: Vec<Leg> = legs.collect();
    unsold.sort_unstable_by_key(|leg| leg.generation);
    let (mut excess, mut promised) = (taken.saturating_sub(capacity), counts.sold);
    for leg in unsold {
        let (order, count) = (shards.order(leg.key.order), u32::from(leg.seats.count()));
        match order {
            Some(order) if excess > 0 && !order.is_sold() => {
                excess = excess.saturating_sub(count);
                shards.evict(order, Vec::new(), round);
            }
            // Its commit does not ask for listed tickets.
            Some(order) if order.accepts_payment_results() && !order.is_local() && !order.has_listed_seats() => {
                promised += count;
            }
            _ => {}
        }
    }
    let left = capacity.saturating_sub(promised) as usize;
    for ticket in listed.iter().skip(left) {
        if let Some(order) = shards.order(ticket.order) {
            shards.evict(order, vec![ticket.id], round);
        }
    }
    if counts.sold > capacity
        && let Some(fullest) = sections.iter().max_by_key(|it| it.counts().sold)
    {
        let (section, tickets) = (fullest.key(), counts.sold - capacity);
        round.findings.push(Finding::Overbooked { section, tickets });
    }
}
