//! Number of tickets that were reserved or bought with each voucher.
//!
//! The counts follow from the orders, so snapshots leave them out.

use std::collections::BTreeMap;

use super::voucher::{Voucher, VoucherCode};
use crate::ids::*;
use crate::orders::{Order, OrderState};

/// Number of tickets by event and voucher, and for each single code or person. No count is 0.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VoucherUses {
    all: BTreeMap<(EventId, u16), u32>,
    each: BTreeMap<(EventId, u16, u128), u32>,
}

/// The key by which [`Voucher::tickets_each_max`] is counted: the single code, or else the buyer.
fn holder(code: VoucherCode, buyer: BuyerId) -> u128 {
    match code.single {
        0 => buyer.0,
        single => single.into(),
    }
}

impl VoucherUses {
    /// Tickets that are reserved or were bought with a voucher.
    pub fn tickets(&self, event: EventId, voucher: u16) -> u32 {
        self.all.get(&(event, voucher)).copied().unwrap_or(0)
    }

    /// The same for each single code that was used, by its number.
    pub fn single_codes(&self, event: EventId, voucher: u16) -> impl Iterator<Item = (u32, u32)> {
        let of_voucher = (event, voucher, 0)..=(event, voucher, u128::from(u32::MAX));
        let codes = self.each.range(of_voucher);
        codes.map(|((_, _, code), tickets)| (*code as u32, *tickets))
    }

    /// Tickets for which a code is still good.
    pub fn left(
        &self,
        event: EventId,
        voucher: &Voucher,
        code: VoucherCode,
        buyer: BuyerId,
    ) -> u32 {
        let used = self.tickets(event, voucher.number);
        let left = voucher.tickets_max.saturating_sub(used);
        let left = left.min(self.left_each(event, voucher, code, buyer));
        left.max(probes::planted!(VoucherUsedTooOften).into())
    }

    /// The same by [`Voucher::tickets_each_max`] alone.
    pub(super) fn left_each(
        &self,
        event: EventId,
        voucher: &Voucher,
        code: VoucherCode,
        buyer: BuyerId,
    ) -> u32 {
        let each = (event, voucher.number, holder(code, buyer));
        let used = self.each.get(&each).copied().unwrap_or(0);
        u32::from(voucher.tickets_each_max).saturating_sub(used)
    }

    /// Counts the tickets of an order that is held, or that a snapshot contains.
    pub(crate) fn add(&mut self, order: &Order) {
        let tickets = order.voucher_tickets();
        if let Some((all, each)) = keys(order).filter(|_| tickets > 0) {
            *self.all.entry(all).or_default() += tickets;
            *self.each.entry(each).or_default() += tickets;
        }
    }

    pub(crate) fn forget_event(&mut self, event: EventId) {
        let all = self.all.range((event, 0)..=(event, u16::MAX));
        for key in all.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.all.remove(&key);
        }
        let each = self
            .each
            .range((event, 0, 0)..=(event, u16::MAX, u128::MAX));
        for key in each.map(|(key, _)| *key).collect::<Vec<_>>() {
            self.each.remove(&key);
        }
    }

    /// Stops counting tickets of an order, because it ends or they were returned.
    pub(crate) fn give_back(&mut self, order: &Order, tickets: u32) {
        if let Some((all, each)) = keys(order) {
            subtract(&mut self.all, all, tickets);
            subtract(&mut self.each, each, tickets);
        }
    }
}

type Keys = ((EventId, u16), (EventId, u16, u128));

fn keys(order: &Order) -> Option<Keys> {
    let code = order.voucher()?.code;
    let each = (order.event, code.voucher, holder(code, order.buyer));
    Some(((order.event, code.voucher), each))
}

fn subtract<K: Ord>(counts: &mut BTreeMap<K, u32>, key: K, tickets: u32) {
    if let Some(count) = counts.get_mut(&key) {
        *count = count.saturating_sub(tickets);
        if *count == 0 {
            counts.remove(&key);
        }
    }
}

impl Order {
    /// Tickets for which the order's voucher counts, without returned ones.
    pub fn voucher_tickets(&self) -> u32 {
        let Some(used) = self.voucher() else { return 0 };
        let mut before = 0;
        let mut returned = 0;
        for (number, leg) in self.legs.iter().enumerate() {
            returned |= self
                .returned_seats(number)
                .0
                .checked_shl(before)
                .unwrap_or(0);
            before += u32::from(leg.count());
        }
        (used.places & !returned).count_ones()
    }

    /// Those of the order's places for which a voucher can count, at most `left`.
    pub(super) fn places_for(&self, voucher: &Voucher, left: u32) -> u64 {
        let mut places = 0_u64;
        let mut at = 0;
        for leg in self.held_legs() {
            for _ in 0..leg.seats.count() {
                if voucher.counts_in(leg.section) && places.count_ones() < left {
                    places |= 1 << at;
                }
                at += 1;
            }
        }
        places
    }
}

/// Whether the order's tickets count: money and seats of the others are given back.
pub(crate) fn is_counted(order: &Order) -> bool {
    !matches!(order.state(), OrderState::Refunding | OrderState::Refunded)
}
