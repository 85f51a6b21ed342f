//! Number of tickets that were reserved or bought with each voucher, and of those that wait for a bank transfer.
//!
//! The counts follow from the orders, so snapshots leave them out.

use std::collections::{BTreeMap, BTreeSet};

use super::Counter;
use crate::PlaceMask;
use crate::ids::*;
use crate::orders::{Order, OrderState};
use crate::vouchers::VoucherCode;

/// Counts of the tickets in this shard's orders that use a promo code or wait for a bank transfer.
#[derive(Clone, Debug, Default)]
pub(crate) struct VoucherUses {
    /// Number of tickets by event and counter. Counts of 0 are not stored.
    pub(crate) counts: BTreeMap<(EventId, Counter), u32>,
    /// The orders that wait for a bank transfer, by event and buyer.
    pub(crate) transfers: BTreeSet<(EventId, BuyerId, OrderId)>,
    /// The ticket counters, such as the uses of a promo code, that have changed while the current command is being
    /// applied.
    pub(crate) changed: Vec<(EventId, Counter)>,
}

/// The two counters that a ticket with a promo code increases. The first counts all uses of the promo code. The second
/// counts the uses of the individual code, or the buyer's uses if all buyers share one code.
pub(crate) fn voucher_counters(code: VoucherCode, buyer: BuyerId) -> [Counter; 2] {
    let holder = match code.single {
        0 => buyer.0,
        single => single.into(),
    };
    let voucher = code.voucher;
    [Counter::Voucher(voucher), Counter::Code { voucher, holder }]
}

impl VoucherUses {
    pub(crate) fn get(&self, event: EventId, counter: Counter) -> u32 {
        self.counts.get(&(event, counter)).copied().unwrap_or(0)
    }

    /// Adds an order's tickets to the usage count of its promo code. Called when the order's seats are held, and when
    /// the order is restored from a snapshot.
    pub(crate) fn add(&mut self, order: &Order) {
        if is_counted(order) {
            self.change(order, |count| count + order.voucher_tickets());
        }
        for link in order.exchanges() {
            self.add_exchanged(order, link.places);
        }
    }

    /// Makes exchanged tickets count permanently against the limits of the order's promo code, because the tickets for
    /// the new date can keep the discount. `places` identifies the exchanged tickets in `order`.
    pub(crate) fn add_exchanged(&mut self, order: &Order, places: PlaceMask) {
        let covered = order
            .voucher()
            .map_or(PlaceMask::NONE, |used| used.places.among(places));
        self.change(order, |count| count + u32::from(covered.count()));
    }

    /// Subtracts `tickets` from the ticket counts to which the order contributes, such as the uses of its promo code.
    /// It is called when the order ends or some of its tickets are returned.
    pub(crate) fn give_back(&mut self, order: &Order, tickets: u32) {
        self.change(order, |count| count.saturating_sub(tickets));
    }

    pub(crate) fn forget_event(&mut self, event: EventId) {
        self.transfers.retain(|(of, ..)| *of != event);
        let last = Counter::Code {
            voucher: u16::MAX,
            holder: u128::MAX,
        };
        let all = (event, Counter::Voucher(0))..=(event, last);
        self.counts.extract_if(all, |_, _| true).for_each(drop);
    }

    fn change(&mut self, order: &Order, change: impl Fn(u32) -> u32) {
        let code = order.voucher().map(|used| used.code);
        let Some(code) = code.filter(|code| *code != VoucherCode::COMPLIMENTARY) else {
            return;
        };
        for counter in voucher_counters(code, order.buyer) {
            self.change_count((order.event, counter), &change);
        }
    }

    /// Adds an order to the index of orders that wait for a bank transfer, and counts its seats towards the event's
    /// limit of unpaid transfers. Called when an order begins to wait for a transfer, and when an order is restored
    /// from a snapshot.
    pub(crate) fn add_bank_transfer(&mut self, order: &Order) {
        if order.awaits_bank_transfer() {
            self.transfers.insert((order.event, order.buyer, order.id));
        }
        if let seats @ 1.. = u32::from(order.unpaid_transfer_seats()) {
            self.change_count((order.event, Counter::BankTransfers), |it| it + seats);
        }
    }

    /// Removes an order's seats from the count of seats that are reserved for unpaid bank transfers. Called when the
    /// order has ended or is about to be sold.
    pub(crate) fn remove_bank_transfer(&mut self, order: &Order) {
        self.transfers.remove(&(order.event, order.buyer, order.id));
        if let seats @ 1.. = u32::from(order.unpaid_transfer_seats()) {
            let key = (order.event, Counter::BankTransfers);
            self.change_count(key, |it| it.saturating_sub(seats));
        }
    }

    fn change_count(&mut self, key: (EventId, Counter), change: impl Fn(u32) -> u32) {
        let count = change(self.counts.remove(&key).unwrap_or(0));
        if count > 0 {
            self.counts.insert(key, count);
        }
        self.changed.push(key);
    }
}

impl Order {
    /// Number of the order's tickets to which its promo code applies, not counting returned tickets.
    pub fn voucher_tickets(&self) -> u32 {
        let Some(used) = self.voucher() else { return 0 };
        let mut before = 0;
        let mut returned = 0;
        for (number, leg) in self.legs.iter().enumerate() {
            returned |= self.returned_seats(number).0.checked_shl(before).unwrap_or(0);
            before += u32::from(leg.count());
        }
        used.places.without(PlaceMask(returned)).count().into()
    }
}

/// Whether an order's tickets count for its voucher: those of an order that is being refunded or was refunded do not.
fn is_counted(order: &Order) -> bool {
    !matches!(order.state(), OrderState::Refunding | OrderState::Refunded)
}
