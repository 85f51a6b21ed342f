//! Seats that one command moves from a held order to another order. The seats keep their deadline, their ticket types
//! and the prices that the buyer was shown.

use super::RemoteLegs;
use super::{LegList, Order, OrderLeg, OrderState};
use crate::PlaceMask;
use crate::change::{Change, OrderRef};
use crate::command::{HoldLeg, LegWant, OpenOrder, QueuePass, Want};
use crate::due::Due;
use crate::ids::*;
use crate::limits::LEGS_PER_ORDER_MAX;
use crate::outcome::{Acceptance, HeldLeg, LegSeats, Rejection};
use crate::seat_list::SeatList;
use crate::state::Ledger;
use crate::vouchers::VoucherUse;

/// The keys of all legs that an unpaid order can have.
pub(crate) fn leg_keys(order: OrderId) -> impl Iterator<Item = LegKey> {
    (0..LEGS_PER_ORDER_MAX as u8).map(move |leg| LegKey { order, leg })
}

/// A selection of an order's seats that is taken out of the order, grouped by leg.
pub(crate) struct Part {
    /// The indexes that the selected seats have in the order from which they are taken.
    pub(crate) places: Vec<u8>,
    /// The seats that are taken out of an order, grouped by leg. Each entry has the order's original leg, and a seat
    /// request for exactly the seats that are taken from that leg.
    legs: Vec<(HeldLeg, LegWant)>,
}

impl Part {
    pub(crate) fn of(order: &Order, places: PlaceMask) -> Self {
        let mut part = Self {
            places: Vec::new(),
            legs: Vec::new(),
        };
        for leg in order.held_legs() {
            let place = |ordinal: u8| order.place(leg.leg.into(), ordinal);
            let ordinals = 0..leg.seats.count() as u8;
            let ordinals: Vec<u8> = ordinals.filter(|at| places.contains(place(*at))).collect();
            if ordinals.is_empty() {
                continue;
            }
            part.places.extend(ordinals.iter().copied().map(place));
            let section = leg.section;
            let want = match leg.seats {
                LegSeats::Standing(_) => Want::Standing {
                    section,
                    count: ordinals.len() as u8,
                },
                LegSeats::Numbered(all) => {
                    let seats = ordinals.iter().map(|at| all.as_slice()[usize::from(*at)]);
                    let seats = SeatList::new(&seats.collect::<Vec<_>>());
                    let seats = seats.expect("no more than the leg has");
                    Want::Seats { section, seats }
                }
            };
            let shard = order.legs[usize::from(leg.leg)].shard;
            part.legs.push((leg, LegWant { shard, want }));
        }
        part
    }

    pub(crate) fn legs_count(&self) -> usize {
        self.legs.len()
    }

    pub(super) fn wants(&self) -> Vec<LegWant> {
        self.legs.iter().map(|(_, want)| want.clone()).collect()
    }
}

impl Ledger {
    /// Checks that a new order with the id `new` can take over seats of the order `before`. The hold of `before` must
    /// not have expired, and this shard must be the new order's home.
    pub(crate) fn check_new_order(&self, before: &Order, new: OrderId, now: Timestamp) -> Result<(), Rejection> {
        if now >= before.until {
            return Err(Rejection::HoldExpired);
        }
        if new.home() == self.shard {
            Ok(())
        } else {
            Err(Rejection::WrongShard)
        }
    }

    /// Frees the seats that a held order has in this shard. The caller must hold these seats again within the same
    /// command.
    pub(crate) fn free_seats(&mut self, order: &Order, now: Timestamp) {
        for leg in 0..order.legs.len() {
            self.seats.undo_hold(order.leg_key(leg), now, &mut self.due);
        }
    }

    /// Opens the held order `order` with the seats `given`, which it takes over from the order `before`. Both have the
    /// same deadline.
    pub(crate) fn open_part(
        &mut self,
        before: &Order,
        order: OrderRef,
        given: &Part,
        voucher: Option<VoucherUse>,
        remote: &RemoteLegs,
        now: Timestamp,
    ) -> Acceptance {
        let until = before.until;
        self.record_change(Change::OrderOpened { order });
        let legs = self.hold_part(order, given, remote, until, now);
        self.record_change(Change::OrderHeld { order, until });
        // The new order keeps the pass, so that its seats still count against it and for its phase.
        let owner = self.pass_owner_after(before);
        let keeps_pass = owner.is_some() || before.phase_number() > 0;
        let index = before.pass_index().filter(|_| keeps_pass);
        let open = OpenOrder {
            order: order.order,
            event: order.event,
            buyer: order.buyer,
            pass: index.map(|index| QueuePass {
                index,
                until,
                nobody_waits: false,
            }),
            legs: given.wants(),
            instead_of: None,
            voucher: None,
            office: None,
            source: before.source,
        };
        let mut part = Order::new(&open, legs, OrderState::Held, now, until, self.version);
        part.set_by_office(before.is_by_office());
        part.set_voucher(voucher);
        part.set_pass_owner(owner);
        self.vouchers.add(&part);
        self.due.set(until, Due::Order(part.id));
        let acceptance = part.acceptance();
        self.orders.insert(part);
        self.price_part(order.order, before, given);
        acceptance
    }

    pub(crate) fn hold_part(
        &mut self,
        order: OrderRef,
        part: &Part,
        remote: &RemoteLegs,
        until: Timestamp,
        now: Timestamp,
    ) -> LegList {
        let legs = LegList::make(part.legs.len(), |number| {
            let (before, want) = &part.legs[number];
            let hold = HoldLeg {
                leg: LegKey {
                    order: order.order,
                    leg: number as u8,
                },
                event: order.event,
                buyer: order.buyer,
                want: want.want.clone(),
                until,
                phase: 0,
            };
            let held = match remote.get(&hold.leg) {
                Some(held) => *held,
                None => self.seats.hold(&hold, now, &mut self.due, false, self.version)?,
            };
            let price_each = before.price_each;
            let held = HeldLeg { price_each, ..held };
            Ok::<_, Rejection>(OrderLeg::held_at_once(want, &held))
        });
        legs.expect("the seats were freed by this command")
    }

    /// Prices the order `id`, which holds some of the seats of the earlier order `before`. Each seat keeps the ticket
    /// type and price that it had in `before`.
    pub(crate) fn price_part(&mut self, id: OrderId, before: &Order, part: &Part) {
        let all = before.ticket_types();
        let types = part.places.iter().map(|place| all[usize::from(*place)]);
        let shown = part.legs.iter();
        let shown = shown.filter_map(|(leg, _)| before.shown_prices().get(usize::from(leg.leg)));
        let order = self.orders.get_mut(&id).expect("it has the seats");
        order.set_shown_prices(shown.cloned().collect());
        let state = self.events.get(&order.event).expect("it has orders");
        let priced = order.set_prices(&state.plan, &types.collect::<Vec<_>>(), order.voucher(), self.version);
        priced.expect("the seats had these ticket types already");
    }
}
