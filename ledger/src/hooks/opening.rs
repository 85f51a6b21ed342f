//! Hooks through which the box office, promo codes and the waiting list take part in opening a new order.

use crate::command::{OfficeOrder, OpenOrder, Want};
use crate::events::{EventPlan, Sale};
use crate::ids::*;
use crate::orders::{Admission, Order};
use crate::outcome::Rejection;
use crate::state::Ledger;
use crate::vouchers::Redemption;

/// The special rights with which a new order is opened: those of the box office, and those that a promo code grants.
/// Most orders have neither.
pub(crate) struct Privileges {
    office: Option<OfficeOrder>,
    voucher: Option<Redemption>,
}

impl Privileges {
    pub(crate) fn are_any(&self) -> bool {
        self.office.is_some() || self.voucher.is_some()
    }

    /// The blocked seats that this order may take, among those that it requests. A box office order may take all of
    /// them. An order with a promo code may take the seats that are set aside for that code.
    pub(crate) fn unblocked(&self, want: &Want) -> Vec<SeatNo> {
        match (want, &self.office, &self.voucher) {
            (Want::Seats { seats, .. }, Some(_), _) => seats.as_slice().to_vec(),
            (Want::Seats { section, seats }, _, Some(voucher)) => voucher.kept_of(*section, seats.as_slice()),
            _ => Vec::new(),
        }
    }

    /// The terms of a box office order; `None` for a buyer's own order.
    pub(crate) fn office(&self) -> Option<&OfficeOrder> {
        self.office.as_ref()
    }

    /// Decides whether an order may be opened although the event is not on sale. `why` is the rejection that an
    /// ordinary order gets.
    ///
    /// - `Ok(false)`: a box office order is allowed without a further check, unless the event is cancelled.
    /// - `Ok(true)`: an order with a promo code before the sale opens is allowed if [`Self::check_presale`] also
    ///   passes.
    /// - `Err(why)`: all other orders are rejected.
    pub(crate) fn check_outside_sale(&self, plan: &EventPlan, why: Rejection) -> Result<bool, Rejection> {
        match (&self.office, &self.voucher) {
            (Some(_), _) if plan.rules.sale != Sale::Cancelled => Ok(false),
            (None, Some(_)) if why == Rejection::SaleNotOpen => Ok(true),
            _ => Err(why),
        }
    }

    /// Checks that the order's promo code gives access to `section`, an area that can only be bought with a code. The
    /// code must also have enough uses left for the order.
    pub(crate) fn check_unlocks(
        &self,
        plan: &EventPlan,
        open: &OpenOrder,
        section: SectionNo,
    ) -> Result<(), Rejection> {
        let voucher = self.voucher.as_ref().filter(|it| it.unlocks(section));
        let voucher = voucher.ok_or(Rejection::AreaNotOnSale { section })?;
        voucher.check_left(plan, open)
    }

    /// Checks that the order's promo code grants presale access to all admission tickets in the order.
    pub(crate) fn check_presale(&self, plan: &EventPlan, open: &OpenOrder, now: Timestamp) -> Result<(), Rejection> {
        match &self.voucher {
            Some(voucher) if voucher.opens_early(plan, open, now)? => {
                probes::reached(probes::Mark::BoughtEarly);
                Ok(())
            }
            _ => Err(Rejection::SaleNotOpen),
        }
    }
}

impl Ledger {
    pub(crate) fn privileges(&self, open: &OpenOrder, now: Timestamp) -> Privileges {
        Privileges {
            office: self.office_terms(open),
            voucher: self.find_redemption(open, now),
        }
    }

    /// Checks whether a box office order may be opened, and returns the terms that apply to it. A box office order
    /// needs no queue pass, and is exempt from the limits for buyers. Returns `None` for all other orders.
    pub(crate) fn special_terms(
        &self,
        plan: &EventPlan,
        open: &OpenOrder,
        privileges: &Privileges,
        now: Timestamp,
    ) -> Result<Option<Admission>, Rejection> {
        let admit = |office| self.admit_office(plan, open, office, now);
        privileges.office().map(admit).transpose()
    }

    /// Asks how many more tickets can be bought with a new order's promo code, if another shard counts the code's uses.
    /// The answer is stored in `privileges`.
    ///
    /// Returns `true` if another shard has answered. The caller must then check the order again with the updated
    /// number.
    pub(crate) fn confirm_privileges(
        &mut self,
        open: &OpenOrder,
        replaced: Option<&Order>,
        privileges: &mut Privileges,
    ) -> Result<bool, Rejection> {
        match &mut privileges.voucher {
            Some(voucher) => self.confirm_redemption(open, replaced, voucher),
            None => Ok(false),
        }
    }

    /// Refuses a buyer's order for seats in a section that is reserved for the waiting list, unless the order's promo
    /// code unlocks those seats.
    pub(crate) fn check_reserved_sections(
        &self,
        plan: &EventPlan,
        open: &OpenOrder,
        privileges: &Privileges,
    ) -> Result<(), Rejection> {
        self.check_standby_seats(plan, open, privileges.voucher.as_ref())
    }

    /// Called before a new order holds its seats. Unblocks the requested seats that the order may take because it comes
    /// from the box office or has a promo code for them. Seats that the order then does not hold are blocked again at
    /// the end of the command.
    pub(crate) fn before_seats_held(&mut self, open: &OpenOrder, privileges: &Privileges) -> Result<(), Rejection> {
        if privileges.office.is_some() {
            self.unblock_requested_seats(open.event, &open.legs);
        }
        match &privileges.voucher {
            Some(voucher) => self.unblock_voucher_seats(open, voucher),
            None => Ok(()),
        }
    }

    /// The earlier box office reservation that a clerk changes or renews by opening this new order. `None` if the new
    /// order is not a box office order, or continues no reservation. The new order needs no queue pass to take over the
    /// seats of that reservation.
    pub(crate) fn continued_without_pass<'a>(
        &'a self,
        open: &OpenOrder,
        replaced: Option<&'a Order>,
        privileges: &Privileges,
    ) -> Option<&'a Order> {
        privileges.office.as_ref()?;
        replaced.or_else(|| self.renewed_by(open))
    }

    pub(crate) fn on_order_opened(
        &mut self,
        open: &OpenOrder,
        replaced: Option<&Order>,
        privileges: &Privileges,
        now: Timestamp,
    ) {
        let (id, renewed) = (open.order, self.renewed_by(open).cloned());
        if let Some(office) = &privileges.office
            && let Some(order) = self.orders.get_mut(&id)
        {
            order.set_by_office(true);
            self.price_reservation(id, renewed.as_ref().or(replaced), office);
        }
        if let Some(voucher) = &privileges.voucher {
            self.redeem_voucher(id, voucher);
        }
        if let Some(earlier) = replaced {
            self.exempt_from_transfer_budget(earlier.id);
        }
        if let Some(expired) = renewed {
            self.close_expired(expired.id, now);
            self.on_order_replaced(&expired, open);
        }
    }
}
