//! Redemption of vouchers, for a new order or for a held order.
//!
//! A voucher that is limited to 100 tickets covers exactly 100 tickets, however many people use it at once (see
//! `quotas/`). Reserved tickets count against the limit until their order ends. Returned tickets do not count.

use super::voucher::{Discount, Voucher, VoucherCode};
use super::voucher_use::VoucherUse;
use crate::PlaceMask;
use crate::command::{OpenOrder, Want};
use crate::events::{Audience, EventPlan, Sale};
use crate::ids::*;
use crate::orders::Order;
use crate::outcome::{LegSeats, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

/// The use of a promo code (voucher) for an order: the voucher, the code, and the number of tickets for which the code
/// is still valid.
pub(crate) struct Redemption {
    voucher: Voucher,
    code: VoucherCode,
    /// Number of tickets for which the promo code can still be used. If another shard counts the code's uses, this is
    /// only an upper bound until that shard has answered.
    left: u32,
}

impl Ledger {
    /// Handles [`Command::UseVoucher`](crate::Command::UseVoucher): applies a promo code to a held order, or removes
    /// it, and prices the order again.
    pub(crate) fn use_voucher(
        &mut self,
        id: OrderId,
        buyer: BuyerId,
        code: Option<VoucherCode>,
        now: Timestamp,
    ) -> Outcome {
        let order = match code {
            Some(VoucherCode::COMPLIMENTARY) => self.own_held_order(id, buyer)?,
            _ => self.changeable_order(id, buyer)?,
        };
        if self.version < version::VOUCHERS || !(order.is_local() || self.has_transactions()) {
            return Err(Rejection::VoucherUnknown);
        }
        // Some tickets of a group can be complimentary already.
        let is_partial = code == Some(VoucherCode::COMPLIMENTARY)
            && self.version >= version::RESERVATIONS
            && order.voucher().is_some_and(|used| used.places != order.places_left());
        if order.voucher().map(|used| used.code) == code && !is_partial {
            return self.payment_acceptance(id);
        }
        let event = order.event;
        let plan = &self.events.get(&event).ok_or(Rejection::EventUnknown)?.plan;
        if self.version >= version::NEEDED_VOUCHERS_KEPT
            && code != Some(VoucherCode::COMPLIMENTARY)
            && order.needs_voucher(plan)
        {
            return Err(Rejection::VoucherNeeded);
        }
        let used = match code {
            // Only the box office can send this code.
            Some(VoucherCode::COMPLIMENTARY) => Some(VoucherUse {
                code: VoucherCode::COMPLIMENTARY,
                places: (0..order.seat_count() as u8).collect(),
            }),
            Some(code) => {
                let voucher = find(plan, code)?;
                if voucher.is_over(now) {
                    return Err(Rejection::VoucherOver);
                }
                let (all, voucher) = (order.places_for(plan, voucher), &voucher.clone());
                let wanted = u32::from(all.count()).max(1);
                let left = self.quota(event, &voucher.limits(code, buyer), wanted)?;
                if left == 0 {
                    probes::reached(probes::Mark::VoucherUsedUp);
                    return Err(Rejection::VoucherUsedUp { left });
                }
                let places = first_places(all, left);
                if places.is_empty() || voucher.discount == Discount::Nothing {
                    return Err(Rejection::VoucherNotForSeats);
                }
                Some(VoucherUse { code, places })
            }
            None => None,
        };
        self.commit_steps();
        self.set_voucher(id, used);
        self.payment_acceptance(id)
    }

    /// Checks an order that replaces the order `earlier`. If the new order requests seats that are reserved for the
    /// voucher of `earlier`, it must use the same promo code.
    pub(crate) fn check_voucher_seats(&self, earlier: &Order, open: &OpenOrder) -> Result<(), Rejection> {
        let is_kept = |voucher: &Voucher, want: &Want| match want {
            Want::Seats { section, seats } => !voucher.kept_of(*section, seats.as_slice()).is_empty(),
            Want::Standing { .. } | Want::Best { .. } => false,
        };
        let is_other_code = open.voucher != earlier.voucher().map(|used| used.code);
        let state = self.events.get(&earlier.event);
        match state.and_then(|state| earlier.voucher_in(&state.plan)) {
            Some(voucher)
                if self.version >= version::NEEDED_VOUCHERS_KEPT
                    && is_other_code
                    && open.legs.iter().any(|leg| is_kept(voucher, &leg.want)) =>
            {
                Err(Rejection::VoucherNeeded)
            }
            _ => Ok(()),
        }
    }

    /// Replaces the promo code of a held order with `used`, updates the codes' usage counts, and prices the order
    /// again.
    fn set_voucher(&mut self, id: OrderId, used: Option<VoucherUse>) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        let Some(state) = self.events.get(&order.event) else {
            return;
        };
        self.vouchers.give_back(order, order.voucher_tickets());
        order.set_voucher(used);
        self.vouchers.add(order);
        let types = order.ticket_types();
        let priced = order.set_prices(&state.plan, &types, used, self.version);
        priced.expect("the order has these ticket types already");
        self.spend_credit_again(id);
    }

    /// Looks up the voucher for a new order's promo code, and how many tickets the code can still cover. Returns `None`
    /// if the order has no code, or the code is unknown, expired or otherwise unusable. This is not an error, so that a
    /// buyer does not lose seats only because a discount is unavailable.
    pub(crate) fn find_redemption(&self, open: &OpenOrder, now: Timestamp) -> Option<Redemption> {
        let code = open.voucher.filter(|_| self.version >= version::VOUCHERS)?;
        let plan = &self.events.get(&open.event)?.plan;
        let is_local = open.legs.iter().all(|leg| leg.shard == self.shard);
        let voucher = find(plan, code).ok()?;
        // A changed reservation keeps the discount that was agreed.
        let is_at_counter = open.office.is_some() && self.version >= version::LINE_TERMS;
        let earlier = open.instead_of.filter(|_| open.has_tickets() || is_at_counter);
        let earlier = earlier.and_then(|id| self.orders.get(&id).or(self.renewed_by(open)));
        let agreed = earlier.and_then(Order::voucher);
        let is_valid = !voucher.is_over(now) || agreed.is_some_and(|used| used.code == code);
        let is_usable = (is_local || self.has_transactions()) && is_valid;
        let left = self.voucher_left(open.event, voucher, code, open.buyer);
        is_usable.then(|| Redemption {
            voucher: voucher.clone(),
            code,
            left,
        })
    }

    /// Asks the shard that counts a voucher's uses for how many tickets of a new order the voucher can still be used.
    /// Stores the answer in `redemption`. Returns `false`, and does nothing, if this shard counts the uses itself.
    pub(crate) fn confirm_redemption(
        &mut self,
        open: &OpenOrder,
        replaced: Option<&Order>,
        redemption: &mut Redemption,
    ) -> Result<bool, Rejection> {
        let Redemption { voucher, code, left } = redemption;
        let mut limits = voucher.limits(*code, open.buyer);
        if self.other_keeper(open.event, limits[0].0).is_none() {
            return Ok(false);
        }
        // An order that cannot have its seats must not keep the last tickets from others meanwhile.
        for leg in open.legs.iter().filter(|leg| leg.shard == self.shard) {
            self.seats.check_available(open.event, &leg.want, self.version)?;
        }
        if let Some(order) = replaced
            && let Some(used) = order.voucher()
            && used.code.voucher == code.voucher
        {
            // The keeper still counts the order that is being replaced.
            let counted = voucher.limits(used.code, order.buyer).map(|(counter, _)| counter);
            for (_, max) in limits.iter_mut().filter(|(it, _)| counted.contains(it)) {
                *max = max.saturating_add(order.voucher_tickets());
            }
        }
        let state = self.events.get(&open.event);
        let wanted = voucher.tickets_in(&state.ok_or(Rejection::EventUnknown)?.plan, open);
        *left = self.quota(open.event, &limits, wanted)?;
        Ok(true)
    }

    /// Lets an order have seats that are kept for holders of its voucher.
    pub(crate) fn unblock_voucher_seats(&mut self, open: &OpenOrder, redemption: &Redemption) -> Result<(), Rejection> {
        let mut kept = Vec::new();
        for leg in &open.legs {
            if let Want::Seats { section, seats } = &leg.want {
                kept.push((*section, redemption.voucher.kept_of(*section, seats.as_slice())));
            }
        }
        let count: usize = kept.iter().map(|(_, seats)| seats.len()).sum();
        if count > redemption.left as usize {
            return Err(Rejection::VoucherUsedUp { left: redemption.left });
        }
        for (section, seats) in kept.into_iter().filter(|(_, seats)| !seats.is_empty()) {
            let event = open.event;
            self.seats.unblock(SectionKey { event, section }, &seats);
        }
        Ok(())
    }

    /// Applies a promo code to an order that has just been opened. Each ticket takes one use of the code. If too few
    /// uses are left, the code applies only to the first eligible tickets.
    pub(crate) fn redeem_voucher(&mut self, id: OrderId, redemption: &Redemption) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        let state = self.events.get(&order.event);
        let all = state.map_or(PlaceMask::NONE, |it| order.places_for(&it.plan, &redemption.voucher));
        let places = first_places(all, redemption.left);
        let code = redemption.code;
        if !places.is_empty() {
            self.set_voucher(id, Some(VoucherUse { code, places }));
        }
    }
}

impl Order {
    /// Whether the order depends on its voucher for its seats. This is the case if the seats are reserved for the
    /// voucher's holders, or were held during the voucher's presale. It is never the case for orders of the box office.
    ///
    /// The voucher must not be removed from such an order, because the buyer would keep the seats and could use the
    /// code again.
    pub fn needs_voucher(&self, plan: &EventPlan) -> bool {
        let Some(voucher) = self.voucher_in(plan) else {
            return false;
        };
        let is_early =
            voucher.opens_at.is_some() && plan.rules.sale != Sale::Open && self.ordered_at() < plan.rules.opens_at;
        let has_kept_seats = self.held_legs().iter().any(|leg| match &leg.seats {
            LegSeats::Numbered(seats) => !voucher.kept_of(leg.section, seats.as_slice()).is_empty(),
            LegSeats::Standing(_) => plan.area(leg.section).is_some_and(|it| it.audience == Audience::Code),
        });
        !self.is_by_office() && (is_early || has_kept_seats)
    }

    fn voucher_in<'a>(&self, plan: &'a EventPlan) -> Option<&'a Voucher> {
        plan.rules.voucher(self.voucher()?.code.voucher)
    }

    /// Mask of the order's places in sections to which a voucher applies.
    fn places_for(&self, plan: &EventPlan, voucher: &Voucher) -> PlaceMask {
        let legs = self.held_legs().into_iter();
        let sections = legs.flat_map(|leg| (0..leg.seats.count()).map(move |_| leg.section));
        let counted = (0..).zip(sections).filter(|(_, it)| voucher.counts_in(plan, *it));
        counted.map(|(place, _)| place).collect()
    }
}

impl Voucher {
    pub fn counts_in(&self, plan: &EventPlan, section: SectionNo) -> bool {
        self.sections.is_empty() && !plan.is_extra(section) || self.sections.contains(&section)
    }

    /// Number of the places in a new order's request that would count as uses of this voucher.
    fn tickets_in(&self, plan: &EventPlan, open: &OpenOrder) -> u32 {
        let wanted = open.legs.iter().map(|leg| match &leg.want {
            Want::Seats { section, seats } if !self.counts_in(plan, *section) => {
                self.kept_of(*section, seats.as_slice()).len() as u32
            }
            Want::Standing { section, .. } if !self.counts_in(plan, *section) => 0,
            want => want.count().into(),
        });
        wanted.sum()
    }
}

/// Keeps only the `count` lowest-numbered places of the mask `places`.
fn first_places(places: PlaceMask, count: u32) -> PlaceMask {
    places.places().take(count as usize).collect()
}

fn find(plan: &EventPlan, code: VoucherCode) -> Result<&Voucher, Rejection> {
    let voucher = plan.rules.voucher(code.voucher);
    let voucher = voucher.filter(|voucher| voucher.has_code(code));
    voucher.ok_or(Rejection::VoucherUnknown)
}

impl Redemption {
    /// The seats among `seats` that are reserved for holders of the voucher.
    pub(crate) fn kept_of(&self, section: SectionNo, seats: &[SeatNo]) -> Vec<SeatNo> {
        self.voucher.kept_of(section, seats)
    }

    /// Whether all of these seats are kept for holders of the voucher.
    pub(crate) fn unlocks_seats(&self, section: SectionNo, seats: &[SeatNo]) -> bool {
        self.voucher.kept_of(section, seats).len() == seats.len()
    }

    /// Whether the voucher's presale lets this order be opened before the general sale.
    ///
    /// # Errors
    /// The presale has begun, but the voucher does not apply to all requested admission tickets, or has too few uses
    /// left.
    pub(crate) fn opens_early(&self, plan: &EventPlan, open: &OpenOrder, now: Timestamp) -> Result<bool, Rejection> {
        if !self.voucher.opens_early(now) {
            return Ok(false);
        }
        let counts = |it: &SectionNo| self.voucher.counts_in(plan, *it) || plan.is_extra(*it);
        let is_covered = |want: &Want| match want {
            Want::Seats { section, .. } | Want::Standing { section, .. } => counts(section),
            Want::Best { sections, .. } => sections.iter().all(counts),
        };
        if !open.legs.iter().all(|leg| is_covered(&leg.want)) {
            return Err(Rejection::VoucherNotForSeats);
        }
        self.check_left(plan, open).map(|()| true)
    }

    /// Whether the voucher explicitly lists this section. A hidden area can be bought only with a voucher that lists
    /// it.
    pub(crate) fn unlocks(&self, section: SectionNo) -> bool {
        self.voucher.sections.contains(&section)
    }

    /// Checks that the promo code has enough uses left for all requested places to which it applies.
    pub(crate) fn check_left(&self, plan: &EventPlan, open: &OpenOrder) -> Result<(), Rejection> {
        if self.voucher.tickets_in(plan, open) > self.left {
            probes::reached(probes::Mark::VoucherUsedUp);
            return Err(Rejection::VoucherUsedUp { left: self.left });
        }
        Ok(())
    }
}
