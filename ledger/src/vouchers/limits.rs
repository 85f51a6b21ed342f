//! Limits on the number of tickets that can be bought with a promo code. The event's first shard counts these tickets
//! for all shards, so only that shard can answer this module's queries.

use std::collections::BTreeMap;

use super::{Voucher, VoucherCode};
use crate::ids::{BuyerId, EventId};
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::quotas::{Counter, voucher_counters};
use crate::state::Ledger;

impl Voucher {
    /// The two limits on the number of tickets that apply when `buyer` uses the promo code `code`. Each limit is
    /// returned as a counter and its maximum:
    ///
    /// 1. [`Self::tickets_max`] limits all uses of the voucher together.
    /// 2. [`Self::tickets_each_max`] limits the uses of `code` if it is an individual code. If all buyers share one
    ///    code, it limits the uses by `buyer`.
    pub(super) fn limits(&self, code: VoucherCode, buyer: BuyerId) -> [(Counter, u32); 2] {
        let [all, each] = voucher_counters(code, buyer);
        let tickets_max = if probes::planted!(VoucherUsedTooOften) {
            u32::MAX
        } else {
            self.tickets_max
        };
        [(all, tickets_max), (each, self.tickets_each_max.into())]
    }
}

impl Ledger {
    /// Number of tickets for which this buyer can still use a promo code.
    pub fn voucher_left(&self, event: EventId, voucher: &Voucher, code: VoucherCode, buyer: BuyerId) -> u32 {
        self.quota_left(event, &voucher.limits(code, buyer))
    }

    /// Number of tickets bought or reserved with each individual code of a voucher, by the code's number. Unused codes
    /// are left out.
    pub fn used_single_codes(&self, event: EventId, voucher: u16) -> BTreeMap<u32, u32> {
        let [first, last] = [0, u32::MAX.into()].map(|holder| Counter::Code { voucher, holder });
        let own = self.vouchers.counts.range((event, first)..=(event, last));
        let own = own.map(|((_, counter), tickets)| (*counter, *tickets));
        let mut used = BTreeMap::new();
        for (counter, tickets) in own.chain(self.quotas.range(event, first..=last)) {
            if let Counter::Code { holder, .. } = counter {
                *used.entry(holder as u32).or_default() += tickets;
            }
        }
        used
    }

    /// The per-buyer limit of an order's shared promo code, as the counter of `buyer` and its maximum. Returns `None`
    /// if the order has no shared code. Individual codes are limited per code instead of per buyer.
    pub(crate) fn shared_code_limit(&self, order: &Order, buyer: BuyerId) -> Option<(Counter, u32)> {
        let code = order.voucher().filter(|used| used.code.single == 0)?.code;
        let voucher = self.events.get(&order.event)?.plan.rules.voucher(code.voucher)?;
        let [_, each] = voucher.limits(code, buyer);
        Some(each)
    }

    /// Checks that `buyer` can take over an order's `tickets` without exceeding the per-buyer limit of the order's
    /// shared promo code.
    pub(crate) fn check_voucher_limit(&mut self, order: &Order, tickets: u32, buyer: BuyerId) -> Result<(), Rejection> {
        let Some(limit) = self.shared_code_limit(order, buyer) else {
            return Ok(());
        };
        match self.quota(order.event, &[limit], tickets)? {
            left if left < tickets => Err(Rejection::VoucherUsedUp { left }),
            _ => Ok(()),
        }
    }
}
