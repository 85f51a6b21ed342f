//! Findings of a repair that operators have to know about.

use crate::credit::Account;
use crate::events::{EventPlan, Layout, Sale};
use crate::ids::{EventId, OrderId, SectionKey, SectionNo};
use crate::outcome::LegSeats;
use crate::payments::PaymentRef;

/// An inconsistency that was found during the repair of a shard, such as sold seats whose order is lost. A repair runs
/// in several rounds, and more than one round can report the same inconsistency.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// Seats whose order was lost, and which were or may have been sold. The repair will free these seats. The caller
    /// must block them before it applies the repair's steps, so that they are not sold a second time.
    LostSeats {
        order: OrderId,
        section: SectionKey,
        seats: LegSeats,
    },
    /// A paid order is lost, and its seats are unknown. Any seat of this event that looks unsold in the repaired shard
    /// may belong to it, so the sale has to be paused.
    UnknownSeats { event: EventId },
    /// The repair has found a payment whose order was lost. The repair cancels or refunds that payment.
    LostPayment { order: OrderId, reference: PaymentRef },
    /// An order was cancelled during its payment, because its seats have been released or belong to another order. The
    /// buyer gets the money back.
    Cancelled { order: OrderId },
    /// A paid order has lost the seats of some tickets, because the lost log entries had returned, moved or resold
    /// these tickets. The repair refunds them. `tickets` is their number.
    Refunded { order: OrderId, tickets: usize },
    /// `order` records an exchange with the order `other`, but `other` has no record of it.
    LostExchange { order: OrderId, other: OrderId },
    /// A standing area, or one of its capacity pools, has more valid tickets than places. Some tickets must have been
    /// returned in the lost log entries, but the repair cannot tell which.
    Overbooked { section: SectionKey, tickets: u32 },
    /// The store credit in an account differs from the balance that follows from the orders. `surplus` is the
    /// difference in minor units: positive if the account has too much credit, and negative if credit is missing.
    Credit { account: Account, surplus: i128 },
    /// A repair has skipped this event when it compared the shards, because only some of the shards have archived or
    /// restored the event.
    PartlyArchived { event: EventId },
}

/// A change to an event that the repair of a shard requires, so that the seats of lost orders are not sold twice:
/// blocking seats, or pausing the sale.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    Block {
        event: EventId,
        section: SectionNo,
        seats: LegSeats,
    },
    Pause {
        event: EventId,
    },
}

impl Finding {
    pub fn measure(&self) -> Option<Measure> {
        match *self {
            Self::LostSeats { section, seats, .. } => Some(Measure::Block {
                event: section.event,
                section: section.section,
                seats,
            }),
            Self::UnknownSeats { event } => Some(Measure::Pause { event }),
            _ => None,
        }
    }
}

impl Measure {
    pub fn event(&self) -> EventId {
        match self {
            Self::Block { event, .. } | Self::Pause { event } => *event,
        }
    }

    /// Applies this corrective measure of a repair to an event's plan. The caller has to raise the plan's version. A
    /// measure must be applied only once, because each call reduces the capacity of the affected standing area and of
    /// its capacity pools again, to a minimum of one place.
    pub fn apply(&self, plan: &mut EventPlan) {
        let Self::Block { section, seats, .. } = self else {
            if !plan.rules.sale.is_over() {
                plan.rules.sale = Sale::Paused;
            }
            return;
        };
        let shared = plan.area(*section).map(|it| it.pools.clone());
        let areas = plan.sections.iter_mut().flat_map(|it| &mut it.area);
        for pool in areas.flat_map(|area| &mut area.pools) {
            if shared.as_ref().is_some_and(|it| it.contains(pool)) {
                pool.capacity = lowered(pool.capacity, seats.count().into());
            }
        }
        let section = plan.sections.get_mut(usize::from(section.0));
        match (section.map(|it| &mut it.layout), seats) {
            (Some(Layout::Seated(grid)), LegSeats::Numbered(seats)) => {
                for seat in seats.as_slice() {
                    if let (true, Err(at)) = (grid.has_seat(*seat), grid.blocked.binary_search(seat)) {
                        grid.blocked.insert(at, *seat);
                    }
                }
            }
            (Some(Layout::Standing { capacity }), LegSeats::Standing(count)) => {
                *capacity = lowered(*capacity, (*count).into());
            }
            _ => {}
        }
    }
}

/// One place stays, unless imported tickets occupy all of them already.
fn lowered(capacity: u32, places: u32) -> u32 {
    capacity.saturating_sub(places).max(capacity.min(1))
}
