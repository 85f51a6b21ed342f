//! Standing areas of closed shards that have more orders than places, because the copy lacks the end of some orders.

use super::finding::Finding;
use super::shards::{Round, Shards};
use crate::events::Layout;
use crate::ids::{SectionKey, SectionNo};
use crate::seats::{Leg, LegState};
use crate::state::Ledger;

pub(super) fn compare(shards: &Shards<'_>, round: &mut Round) {
    for ledger in shards.closed() {
        for plan in ledger.events().map(|it| &it.plan) {
            for (number, planned) in (0..).zip(&plan.sections) {
                if let Layout::Standing { capacity } = planned.layout {
                    let (event, section) = (plan.event, SectionNo(number));
                    fit(
                        shards,
                        ledger,
                        SectionKey { event, section },
                        capacity,
                        round,
                    );
                }
            }
        }
    }
}

/// Ends the oldest unsold order, or else refunds a listed ticket whose place is taken.
fn fit(shards: &Shards<'_>, ledger: &Ledger, key: SectionKey, capacity: u32, round: &mut Round) {
    let Some(counts) = ledger.seats.section(key).map(|it| it.counts()) else {
        return;
    };
    let listed: Vec<_> = ledger.seats.tickets_on_sale(key).collect();
    let taken = counts.held + counts.pinned + counts.sold;
    if taken + listed.len() as u32 <= capacity {
        return;
    }
    let legs = ledger.seats.legs_of(key.event);
    let legs = legs.filter(|leg| leg.section == key.section && leg.state != LegState::Sold);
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
            Some(order)
                if order.awaits_payment() && !order.is_local() && !order.has_listed_seats() =>
            {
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
    if counts.sold > capacity {
        let (section, tickets) = (key, counts.sold - capacity);
        round
            .findings
            .push(Finding::Overbooked { section, tickets });
    }
}
