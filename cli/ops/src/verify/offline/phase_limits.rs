//! P7: the limits of admissions and the shares of sale phases, counted from the tickets and holds of the orders.
//!
//! Orders of the box office and orders without a pass can exceed both, and extras count towards neither.

use std::collections::BTreeMap;

use catalogue::text;
use ledger::command::QueuePass;
use ledger::events::{ALL_PERCENT, EventPlan};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::queue::Entry;
use ledger::{BuyerId, EventId, Ledger, PlaceMask, SectionNo};

use crate::backup::cut;
use crate::verify::report::{Promise, VerificationReport};

pub(super) fn check(ledgers: &[&Ledger], report: &mut VerificationReport) {
    check_admissions(ledgers, report);
    let mut nights = BTreeMap::new();
    for ledger in ledgers {
        let events = ledger.events().map(|it| &it.plan);
        nights.extend(events.map(|plan| (plan.event, (*ledger, plan))));
    }
    for (ledger, night) in nights.into_values().filter(|(_, it)| !it.is_phase()) {
        let phases = ledger.phases(night.event);
        for phase in phases.filter(|it| ceiling(it) < ALL_PERCENT) {
            check_share(ledgers, night, phase, report);
        }
    }
}

/// The orders with one pass have no more seats than one person may have, also if they have different buyers.
fn check_admissions(ledgers: &[&Ledger], report: &mut VerificationReport) {
    // The seats and their limit, by the scope of a pass and its index, and by its owner if the index can have had two.
    let mut passes: BTreeMap<(EventId, u64, Option<BuyerId>), (u32, u16)> = BTreeMap::new();
    for ledger in ledgers {
        for order in ledger.orders() {
            let state = ledger.event(order.event);
            let Some((plan, index)) = state.map(|it| &it.plan).zip(order.pass_index()) else {
                continue;
            };
            if matches!(order.phase(), OrderPhase::Refunding | OrderPhase::Refunded) {
                continue;
            }
            // The pass of a phase covers all nights, except while they are archived.
            let scope = if order.phase_number() > 0 && ledger.archive_mark(plan.event).is_none() {
                plan.tour_id()
            } else {
                plan.event
            };
            let owner = order.pass_owner().map_or(order.buyer, |it| it.buyer);
            let owner = is_index_reused(ledgers, ledger, order).then_some(owner);
            let (seats, max) = passes.entry((scope, index, owner)).or_default();
            *seats += u32::from(order.admission_count(plan));
            *max = plan.rules.buyer_seats_max.max(*max);
        }
    }
    for ((event, index, _), (seats, max)) in passes {
        if seats > max.into() {
            let (event, (phase, index)) = (text::id(event.0), QueuePass::phase_and_index(index));
            let room = match phase {
                0 => format!("the waiting room of event {event}"),
                number => format!("phase {number} of event {event}"),
            };
            let found = format!("admission {index} of {room} has {seats} seats, {max} allowed");
            report.add_violation(Promise::P7, found);
        }
    }
}

/// Whether a rollback has lost a roster entry with the index of an order's pass, so that a later entry can have the
/// same.
fn is_index_reused(ledgers: &[&Ledger], home: &Ledger, order: &Order) -> bool {
    cut::admitted_by(home, order).is_some_and(|(plan, index)| {
        let mut rooms = ledgers.iter().filter_map(|it| it.waiting_room(plan.event));
        rooms.any(|room| room.has_lost(Entry::from_number(index)))
    })
}

/// A capacity to which a share applies: a pool, or a section that is in none.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Capacity {
    is_pool: bool,
    number: u16,
    places: u32,
}

/// The valid tickets of a capacity that were sold under a ceiling, and the void tickets of other sales. The first can
/// exceed the share by the second, because a full share still sells resale tickets.
#[derive(Default)]
struct Sold {
    valid: u32,
    void_of_others: u32,
}

/// The valid tickets that phases have sold up to the ceiling of `phase`, listed ones included, are within that ceiling.
fn check_share(ledgers: &[&Ledger], night: &EventPlan, phase: &EventPlan, report: &mut VerificationReport) {
    let percent = ceiling(phase);
    let mut sold: BTreeMap<Capacity, Sold> = BTreeMap::new();
    for ledger in ledgers {
        for order in ledger.orders_of(night.event) {
            let own = ledger.phase(night.event, order.phase_number());
            let is_limited = own.is_some_and(|it| ceiling(it) <= percent);
            // Clerks move tickets regardless of shares.
            let valid = order.valid_places().among(order.opened_places());
            let void = if order.was_paid() {
                order.void_places()
            } else {
                PlaceMask::NONE
            };
            let void = if is_limited {
                void.without(order.opened_places())
            } else {
                void
            };
            for (place, (section, _)) in (0..).zip(order.held_seats()) {
                for capacity in capacities(night, section) {
                    let sum = sold.entry(capacity).or_default();
                    sum.valid += u32::from(is_limited && valid.contains(place));
                    sum.void_of_others += u32::from(void.contains(place));
                }
            }
        }
    }
    for (capacity, sum) in sold {
        let share = u64::from(capacity.places) * u64::from(percent) / 100;
        if u64::from(sum.valid.saturating_sub(sum.void_of_others)) <= share {
            continue;
        }
        let kind = if capacity.is_pool { "pool" } else { "section" };
        let found = format!(
            "phases have sold {} valid tickets of {kind} {} of event {} within a share of {share}",
            sum.valid,
            u32::from(capacity.number) + 1,
            text::id(night.event.0),
        );
        match phase.version {
            1 => report.add_violation(Promise::P7, found),
            _ => report.not_judged(Promise::P7, format!("{found}, which may have been lowered")),
        }
    }
}

fn ceiling(phase: &EventPlan) -> u8 {
    let terms = phase.rules.phase();
    terms.map_or(ALL_PERCENT, |it| it.ceiling_percent)
}

fn capacities(night: &EventPlan, section: SectionNo) -> Vec<Capacity> {
    let Some(plan) = night.section(section).filter(|_| !night.is_extra(section)) else {
        return Vec::new();
    };
    let pools = plan.area.iter().flat_map(|area| &area.pools);
    let pools = pools.map(|pool| Capacity {
        is_pool: true,
        number: pool.number,
        places: pool.capacity,
    });
    let mut all: Vec<Capacity> = pools.collect();
    if all.is_empty() {
        all.push(Capacity {
            is_pool: false,
            number: section.0,
            places: plan.layout.capacity(),
        });
    }
    all
}
