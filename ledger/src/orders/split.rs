//! Splits a reservation of the box office in one log entry, so that somebody else pays for some of its seats (P2).
//!
//! The reservation keeps its id, its voucher and its credit. Both orders have its deadline, its ticket types and the prices that were
//! shown. Within the command the seats are free, and are held again by one of the two.

use probes::planted;

use super::moves::mask;
use super::{LegList, Order, OrderLeg, OrderState, VoucherUse};
use crate::buyers::BuyerKey;
use crate::change::{Change, OrderRef};
use crate::command::{HoldLeg, LegWant, OpenOrder, SplitOrder, Want};
use crate::due::Due;
use crate::ids::*;
use crate::ledger::Ledger;
use crate::outcome::{HeldLeg, LegSeats, Outcome, Rejection};
use crate::seat_list::SeatList;

/// Some seats of an order, leg by leg.
struct Part {
    /// Their places in that order.
    places: Vec<u8>,
    /// The leg from which they come, and the request for them.
    legs: Vec<(HeldLeg, LegWant)>,
}

impl Part {
    fn of(order: &Order, places: u64) -> Self {
        let mut part = Self {
            places: Vec::new(),
            legs: Vec::new(),
        };
        for leg in order.held_legs() {
            let place = |ordinal: u8| order.place(leg.leg.into(), ordinal);
            let ordinals = 0..leg.seats.count() as u8;
            let ordinals: Vec<u8> = ordinals
                .filter(|at| places >> place(*at) & 1 == 1)
                .collect();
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
            let shard = order.id.home();
            part.legs.push((leg, LegWant { shard, want }));
        }
        part
    }

    fn wants(&self) -> Vec<LegWant> {
        self.legs.iter().map(|(_, want)| want.clone()).collect()
    }
}

impl Ledger {
    /// Handles [`Command::SplitOrder`](crate::Command::SplitOrder).
    pub(crate) fn split_order(&mut self, split: &SplitOrder, now: Timestamp) -> Outcome {
        if let Some(known) = self.orders.get(&split.part) {
            probes::reached(probes::Mark::RepeatedCommand);
            return match known.buyer == split.buyer && split.part != split.order {
                true => Ok(known.receipt()),
                false => Err(Rejection::OrderExistsWithDifferentContent),
            };
        }
        if let Some(closed) = self.closed.get(split.part) {
            return Err(Rejection::OrderClosed { why: closed.why });
        }
        let before = self.order_to_split(split, now)?.clone();
        let (given, kept) = (
            Part::of(&before, split.places),
            Part::of(&before, !split.places),
        );
        let key = |buyer| BuyerKey {
            event: before.event,
            buyer,
        };
        let seats = given.places.len() as u16;
        self.buyers
            .check_allowance(key(split.buyer), seats, u16::MAX)?;
        // Nothing below refuses the split.
        let legs: Vec<LegKey> = (0..before.legs.len())
            .map(|leg| before.leg_key(leg))
            .collect();
        let all = Part::of(&before, u64::MAX).wants();
        self.seats.lend(&legs, &all, now, &mut self.due);
        if !planted!(SplitKeepsAllowance) {
            self.buyers.give_back(key(before.buyer), seats);
        }
        self.buyers.take(key(split.buyer), seats, None);
        self.keep_part(&before, &kept, now);
        self.open_part(&before, split, &given, now);
        probes::reached(probes::Mark::OrderSplit);
        let part = self.orders.get(&split.part);
        Ok(part.expect("it was just opened").receipt())
    }

    fn order_to_split(&self, split: &SplitOrder, now: Timestamp) -> Result<&Order, Rejection> {
        let buyer = self.orders.get(&split.order).map(|order| order.buyer);
        let order = self.own_held_order(split.order, buyer.unwrap_or(split.buyer))?;
        if now >= order.until {
            return Err(Rejection::HoldExpired);
        }
        if split.part.home() != self.shard {
            return Err(Rejection::WrongShard);
        }
        let all = order.places_left();
        let is_part = split.places != 0 && split.places & !all == 0 && split.places != all;
        let is_as_seen = order.seat_count() == split.seats;
        match order.is_by_office() && order.is_local() && is_part && is_as_seen {
            true => Ok(order),
            false => Err(Rejection::OrderInvalid),
        }
    }

    /// Gives the reservation the seats that stay with it.
    fn keep_part(&mut self, before: &Order, kept: &Part, now: Timestamp) {
        let legs = self.hold_part(before.reference(), kept, before.until, now);
        let voucher = before.voucher().map(|used| {
            let covered = (0..).zip(&kept.places);
            let covered = covered.filter(|(_, from)| used.covers(usize::from(**from)));
            let places = mask(covered.map(|(place, _)| place));
            VoucherUse { places, ..used }
        });
        let voucher = voucher.filter(|used| used.places != 0);
        self.vouchers.give_back(before, before.voucher_tickets());
        let order = self.orders.get_mut(&before.id).expect("it is being split");
        order.legs = legs;
        order.set_voucher(voucher);
        self.vouchers.add(order);
        self.price_part(before.id, before, kept);
        self.spend_credit_again(before.id);
    }

    /// Opens the order of the other person.
    fn open_part(&mut self, before: &Order, split: &SplitOrder, given: &Part, now: Timestamp) {
        let (event, until) = (before.event, before.until);
        let order = OrderRef {
            order: split.part,
            event,
            buyer: split.buyer,
        };
        self.record_change(Change::OrderOpened { order });
        let legs = self.hold_part(order, given, until, now);
        self.record_change(Change::OrderHeld { order, until });
        let open = OpenOrder {
            order: split.part,
            event,
            buyer: split.buyer,
            pass: None,
            legs: given.wants(),
            instead_of: None,
            voucher: None,
            office: None,
        };
        let mut part = Order::new(&open, legs, OrderState::Held, now, until, self.version);
        part.set_by_office(true);
        self.due.set(until, Due::Order(part.id));
        self.orders.insert(part);
        self.price_part(split.part, before, given);
    }

    fn hold_part(
        &mut self,
        order: OrderRef,
        part: &Part,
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
            };
            let held = self
                .seats
                .hold(&hold, now, &mut self.due, false, self.version)?;
            let price_each = before.price_each;
            let held = HeldLeg { price_each, ..held };
            Ok::<_, Rejection>(OrderLeg::held_at_once(want, &held))
        });
        legs.expect("the seats were freed by this command")
    }

    /// Gives the seats of an order the types and prices that they had `before`.
    fn price_part(&mut self, id: OrderId, before: &Order, part: &Part) {
        let all = before.ticket_types();
        let types = part.places.iter().map(|place| all[usize::from(*place)]);
        let shown = part.legs.iter();
        let shown = shown.filter_map(|(leg, _)| before.shown_prices().get(usize::from(leg.leg)));
        let order = self.orders.get_mut(&id).expect("it has the seats");
        order.set_shown_prices(shown.cloned().collect());
        let state = self.events.get(&order.event).expect("it has orders");
        let priced = order.set_prices(&state.plan, &types.collect::<Vec<_>>(), order.voucher());
        priced.expect("the seats had these ticket types already");
    }
}
