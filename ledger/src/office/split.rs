//! Splitting of a box office reservation into two orders, so that another customer can pay for some of its seats (P2).
//!
//! The original reservation keeps its id and its store credit. The deadline, ticket types, promo code and agreed prices
//! carry over to both orders. One log entry frees the seats and holds them again, so no other buyer can take them in
//! between.

use probes::planted;

use crate::PlaceMask;
use crate::buyers::BuyerKey;
use crate::change::OrderRef;
use crate::command::SplitOrder;
use crate::ids::*;
use crate::orders::{Order, Part, RemoteLegs, leg_keys};
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;
use crate::vouchers::VoucherUse;

impl Ledger {
    /// Handles [`Command::SplitOrder`](crate::Command::SplitOrder): moves some seats of a reservation into a new order.
    pub(crate) fn split_order(&mut self, split: &SplitOrder, now: Timestamp) -> Outcome {
        if let Some(known) = self.orders.get(&split.part) {
            probes::reached(probes::Mark::RepeatedCommand);
            return if known.buyer == split.buyer && split.part != split.order {
                Ok(known.acceptance())
            } else {
                Err(Rejection::OrderExistsWithDifferentContent)
            };
        }
        if let Some(closed) = self.closed.get(split.part) {
            return Err(Rejection::OrderClosed { why: closed.why });
        }
        let before = self.order_to_split(split, now)?.clone();
        let (given, kept) = (
            Part::of(&before, split.places),
            Part::of(&before, PlaceMask::ALL.without(split.places)),
        );
        let key = |buyer| BuyerKey {
            event: before.event,
            buyer,
        };
        let seats = self.admissions_among(&before, split.places);
        self.buyers.check_allowance(key(split.buyer), seats, u16::MAX)?;
        self.seats.check_unused(split.part, 0..given.legs_count())?;
        // Below this version, the seats that are split off lose their discount.
        let voucher = voucher_of(&before, &given).filter(|_| self.version >= version::JOURNAL);
        if let Some(used) = voucher.filter(|_| split.buyer != before.buyer) {
            self.check_voucher_limit(&before, used.places.count().into(), split.buyer)?;
        }
        let new = OrderRef {
            order: split.part,
            event: before.event,
            buyer: split.buyer,
        };
        let remote = self.ask_to_regroup(&before, &[(before.reference(), &kept), (new, &given)])?;

        // Nothing below refuses the split.
        self.commit_steps();
        let claims = self.seats.take_claims(leg_keys(before.id));
        self.free_seats(&before, now);
        if !planted!(SplitKeepsAllowance) {
            self.buyers.give_back(key(before.buyer), seats);
        }
        self.buyers.take(key(split.buyer), seats, None);
        self.keep_part(&before, &kept, &remote, now);
        let acceptance = self.open_part(&before, new, &given, voucher, &remote, now);
        let legs = leg_keys(before.id).chain(leg_keys(new.order));
        self.seats.give_claims(claims, legs);
        probes::reached(probes::Mark::OrderSplit);
        Ok(acceptance)
    }

    fn order_to_split(&self, split: &SplitOrder, now: Timestamp) -> Result<&Order, Rejection> {
        let buyer = self.orders.get(&split.order).map(|order| order.buyer);
        let order = self.own_held_order(split.order, buyer.unwrap_or(split.buyer))?;
        self.check_new_order(order, split.part, now)?;
        let all = order.places_left();
        let is_part = !split.places.is_empty() && split.places.is_within(all) && split.places != all;
        let is_as_seen = order.seat_count() == split.seats;
        if order.is_by_office() && is_part && is_as_seen {
            Ok(order)
        } else {
            Err(Rejection::OrderInvalid)
        }
    }

    /// Reduces a reservation that is being split to the seats in `kept`, and updates its prices, promo code and credit.
    fn keep_part(&mut self, before: &Order, kept: &Part, remote: &RemoteLegs, now: Timestamp) {
        let legs = self.hold_part(before.reference(), kept, remote, before.until, now);
        let voucher = voucher_of(before, kept);
        self.vouchers.give_back(before, before.voucher_tickets());
        let order = self.orders.get_mut(&before.id).expect("it is being split");
        order.legs = legs;
        order.set_voucher(voucher);
        self.vouchers.add(order);
        self.price_part(before.id, before, kept);
        self.spend_credit_again(before.id);
    }
}

/// The promo code use for a new order that is split off from `order` with the seats in `part`. It covers those seats of
/// `part` to which the code applied in `order`. `None` if the code applied to none of these seats.
fn voucher_of(order: &Order, part: &Part) -> Option<VoucherUse> {
    let used = order.voucher()?;
    let covered = (0..).zip(&part.places);
    let covered = covered.filter(|(_, from)| used.covers(usize::from(**from)));
    let places: PlaceMask = covered.map(|(place, _)| place).collect();
    (!places.is_empty()).then_some(VoucherUse { places, ..used })
}
