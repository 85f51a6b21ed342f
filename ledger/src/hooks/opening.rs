//! Hooks for opening and closing an unpaid order.

use crate::command::{OfficeOrder, OpenOrder, Want};
use crate::event::{EventPlan, Sale};
use crate::ids::*;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::state::Ledger;
use crate::vouchers::Redemption;

/// The rights of a new order beyond those of an ordinary buyer. Most orders have none.
pub(crate) struct Privileges {
    office: Option<OfficeOrder>,
    voucher: Option<Redemption>,
}

impl Privileges {
    pub(crate) fn are_any(&self) -> bool {
        self.office.is_some() || self.voucher.is_some()
    }

    /// Those of the requested seats that the order may have although they are blocked.
    pub(crate) fn unblocked(&self, want: &Want) -> Vec<SeatNo> {
        match (want, &self.office, &self.voucher) {
            (Want::Seats { seats, .. }, Some(_), _) => seats.as_slice().to_vec(),
            (Want::Seats { section, seats }, _, Some(voucher)) => {
                voucher.kept_of(*section, seats.as_slice())
            }
            _ => Vec::new(),
        }
    }

    /// `None` unless the box office opens the order.
    pub(crate) fn office(&self) -> Option<&OfficeOrder> {
        self.office.as_ref()
    }

    /// Checks an order that the state of the sale refuses with `why`. Returns whether the order goes on as a presale, which
    /// [`Self::check_presale`] has to confirm.
    pub(crate) fn check_outside_sale(
        &self,
        plan: &EventPlan,
        why: Rejection,
    ) -> Result<bool, Rejection> {
        match (&self.office, &self.voucher) {
            (Some(_), _) if plan.rules.sale != Sale::Cancelled => Ok(false),
            (None, Some(_)) if why == Rejection::SaleNotOpen => Ok(true),
            _ => Err(why),
        }
    }

    /// Checks that the voucher gives access to all `seats` seats of the order before the sale opens.
    pub(crate) fn check_presale(
        &self,
        open: &OpenOrder,
        seats: u16,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        match &self.voucher {
            Some(voucher) if voucher.opens_early(open, seats, now)? => {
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

    /// Asks other shards about the privileges that they limit. Returns whether the order has to be checked again.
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

    /// Refuses a buyer's order for seats that are available, but reserved for others.
    pub(crate) fn check_reserved_sections(
        &self,
        plan: &EventPlan,
        open: &OpenOrder,
        privileges: &Privileges,
    ) -> Result<(), Rejection> {
        self.check_waitlist(plan, open, privileges.voucher.as_ref())
    }

    /// Unblocks the requested seats to which the order is entitled. Those that it does not get are blocked again at the end of the
    /// command.
    pub(crate) fn before_seats_held(
        &mut self,
        open: &OpenOrder,
        privileges: &Privileges,
    ) -> Result<(), Rejection> {
        if privileges.office.is_some() {
            self.unblock_requested_seats(open.event, &open.legs);
        }
        match &privileges.voucher {
            Some(voucher) => self.unblock_voucher_seats(open, voucher),
            None => Ok(()),
        }
    }

    pub(crate) fn on_order_opened(
        &mut self,
        id: OrderId,
        replaced: Option<&Order>,
        privileges: &Privileges,
    ) {
        if let Some(office) = &privileges.office
            && let Some(order) = self.orders.get_mut(&id)
        {
            order.set_by_office(true);
            self.price_reservation(id, replaced, office);
        }
        if let Some(voucher) = &privileges.voucher {
            self.redeem_voucher(id, voucher);
        }
    }

    /// `earlier` has ended, and has returned its credit. A changed reservation spends it again.
    pub(crate) fn on_order_replaced(&mut self, earlier: &Order, open: &OpenOrder) {
        if let Some(credit) = earlier.credit().filter(|_| open.has_tickets()) {
            self.spend_credit(open.order, Some(credit.issuer));
        }
    }

    /// `order` has ended unpaid, and was removed.
    pub(crate) fn on_order_closed(&mut self, order: &Order) {
        self.vouchers.give_back(order, order.voucher_tickets());
        self.release_credit(order);
    }
}
