//! Checks that a new order may reserve in the areas that it requests, and functions that tell an order's extras from
//! its admission tickets.

use probes::planted;

use super::Order;
use crate::PlaceMask;
use crate::command::{OpenOrder, Want};
use crate::events::{Area, Audience, EventPlan, NEVER};
use crate::hooks::Privileges;
use crate::ids::{OrderId, SeatNo, SectionKey, SectionNo, Timestamp};
use crate::outcome::{LegSeats, Rejection};
use crate::state::Ledger;
use crate::version;

/// Checks that a buyer can reserve in the requested areas, and returns the latest deadline that the new order may have.
///
/// An area whose sale has ended is normally refused. There is one exception, so that a buyer can add an extra to their
/// order without losing a price tier that has ended. If the new order replaces the order `replaced`, it may keep as
/// many places in the area as `replaced` has. The new order's deadline can then be no later than the deadline of
/// `replaced`.
pub(super) fn check_areas(
    plan: &EventPlan,
    open: &OpenOrder,
    replaced: Option<&Order>,
    privileges: &Privileges,
    now: Timestamp,
) -> Result<Timestamp, Rejection> {
    let mut latest = NEVER;
    for leg in &open.legs {
        let Want::Standing { section, count } = leg.want else {
            continue;
        };
        let Some(area) = plan.area(section) else {
            continue;
        };
        let is_open = matches!(area.audience, Audience::Public | Audience::Code)
            && (area.is_in_period(now) || planted!(EndedTierSells));
        if !is_open {
            let kept = replaced.filter(|order| {
                let code = order.voucher().map(|used| used.code);
                (code.is_none() || code == open.voucher) && order.place_count_in(section) >= count.into()
            });
            latest = latest.min(kept.ok_or(Rejection::AreaNotOnSale { section })?.until);
        }
        if area.audience == Audience::Code {
            privileges.check_unlocks(plan, open, section)?;
        }
    }
    Ok(latest)
}

impl Order {
    /// The section and seat number of each place that the order holds so far, including the places of returned tickets.
    /// A standing place has no seat number.
    pub fn held_seats(&self) -> Vec<(SectionNo, Option<SeatNo>)> {
        let mut all = Vec::new();
        for leg in self.held_legs() {
            match leg.seats {
                LegSeats::Standing(count) => all.extend((0..count).map(|_| (leg.section, None))),
                LegSeats::Numbered(seats) => {
                    all.extend(seats.as_slice().iter().map(|it| (leg.section, Some(*it))));
                }
            }
        }
        all
    }

    pub(super) fn place_count_in(&self, section: SectionNo) -> u16 {
        let legs = self.legs.iter().filter(|leg| leg.section() == Some(section));
        legs.map(|leg| leg.count()).sum()
    }

    /// Mask of the order's places that lie in the selected areas. An area is selected if `is_meant` returns `true` for
    /// it. The places of returned tickets are included.
    pub fn places_in_areas(&self, plan: &EventPlan, is_meant: impl Fn(&Area) -> bool) -> PlaceMask {
        let (mut places, mut first) = (PlaceMask::NONE, 0u8);
        for leg in self.legs.iter() {
            let area = leg.named_section().and_then(|it| plan.area(it));
            if area.is_some_and(&is_meant) {
                places = places.with((first..first.saturating_add(leg.count() as u8)).collect());
            }
            first = first.saturating_add(leg.count() as u8);
        }
        places
    }

    /// Number of the places that count towards purchase limits: those that were not returned, without extras.
    pub fn admission_count(&self, plan: &EventPlan) -> u16 {
        match self.places_in_areas(plan, Area::is_extra) {
            PlaceMask::NONE => self.seat_count(),
            extras => self.places_left().without(extras).count(),
        }
    }
}

impl Ledger {
    /// Copies the prices and ticket types of the replaced order `earlier` to the new order `id`, if the two orders
    /// differ only in their extras. Returns whether they were copied.
    ///
    /// An extra whose quantity has grown gets its present price. Example: the price of parking has risen from 10 to 12,
    /// and the buyer adds a second parking ticket. Both parking tickets then cost 12.
    pub(crate) fn keep_admissions(&mut self, id: OrderId, earlier: &Order) -> bool {
        let state = self
            .events
            .get(&earlier.event)
            .filter(|it| it.plan.has_areas() || self.version >= version::LINE_TERMS);
        let Some((state, order)) = state.zip(self.orders.get_mut(&id)) else {
            return false;
        };
        let plan = &state.plan;
        let typed = earlier.held_seats().into_iter().zip(earlier.ticket_types());
        let mut left: Vec<_> = typed.filter(|((section, _), _)| !plan.is_extra(*section)).collect();
        let types = order.held_seats().into_iter().map(|seat| {
            if plan.is_extra(seat.0) {
                Some(0)
            } else {
                Some(left.remove(left.iter().position(|it| it.0 == seat)?).1)
            }
        });
        let types: Option<Vec<u8>> = types.collect();
        let Some(types) = types.filter(|_| left.is_empty() && order.all_held()) else {
            return false;
        };
        let voucher = order.voucher();
        let mut increased = order.held_legs();
        increased.retain(|leg| leg.seats.count() > earlier.place_count_in(leg.section));
        order.keep_prices_of(earlier, plan);
        for leg in increased {
            order.legs[usize::from(leg.leg)].hold(&leg);
        }
        order.set_prices(plan, &types, voucher, self.version).is_some()
    }

    /// Number of an order's places that count towards purchase limits: [`Order::admission_count`] with the installed
    /// plan of its event.
    pub fn admission_count(&self, order: &Order) -> u16 {
        match self.events.get(&order.event) {
            Some(state) => order.admission_count(&state.plan),
            None => order.seat_count(),
        }
    }

    /// Returns the mask of an order's places that lie in areas for which `is_meant` returns `true`. It looks up the
    /// event's plan and calls [`Order::places_in_areas`]. The mask is empty if this shard does not have the event.
    pub(crate) fn places_in_areas(&self, order: &Order, is_meant: impl Fn(&Area) -> bool) -> PlaceMask {
        let state = self.events.get(&order.event);
        state.map_or(PlaceMask::NONE, |state| order.places_in_areas(&state.plan, is_meant))
    }

    /// Number of the places in the mask `places` that are admissions, not extras.
    pub(crate) fn admissions_among(&self, order: &Order, places: PlaceMask) -> u16 {
        let extras = self.places_in_areas(order, Area::is_extra);
        places.without(extras).count()
    }

    pub fn is_extra(&self, section: SectionKey) -> bool {
        let state = self.events.get(&section.event);
        state.is_some_and(|state| state.plan.is_extra(section.section))
    }
}
