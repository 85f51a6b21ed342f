//! Box office reservations: their ticket types, changes of their deadline, and moves to other events (ADR 0113).
//!
//! One log entry holds the seats and sets the ticket types and complimentary tickets, so a reservation has the agreed
//! price from the start. To change its tickets, the box office replaces the reservation with a new order
//! (`orders/replace.rs`).

use crate::command::{CloseReason, OfficeOrder, OpenOrder, VoucherCode};
use crate::events::EventPlan;
use crate::ids::*;
use crate::limits::OFFICE_HOLD_MS_MAX;
use crate::orders::Order;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;
use crate::vouchers::VoucherUse;

impl Ledger {
    /// Handles [`Command::ExtendOrder`](crate::Command::ExtendOrder): moves the deadline of a reservation to a later
    /// time.
    pub(crate) fn extend_reservation(&mut self, id: OrderId, until: Timestamp, now: Timestamp) -> Outcome {
        let order = self.held_reservation(id, now)?;
        if self.version < version::RESERVATIONS || until > now.plus_ms(OFFICE_HOLD_MS_MAX) {
            return Err(Rejection::OrderInvalid);
        }
        if until <= order.until {
            return Ok(order.acceptance());
        }
        if order.legs.iter().any(|leg| self.outboxes.is_full(leg.shard)) {
            return Err(Rejection::Overloaded);
        }
        let legs = order.held_legs();
        self.postpone_deadline(id, order.opened_at()..until);
        Ok(Acceptance::OrderHeld { until, legs })
    }

    /// Handles [`Command::ShortenOrder`](crate::Command::ShortenOrder): moves the deadline of a reservation to an
    /// earlier time. The deadline is also moved while a payment is in progress, because that payment may still fail.
    pub(crate) fn shorten_reservation(&mut self, id: OrderId, until: Timestamp, now: Timestamp) -> Outcome {
        if self.version < version::RESERVATIONS_RENEWED {
            return Err(Rejection::VersionOld);
        }
        let order = self.orders.get(&id).ok_or(Rejection::OrderUnknown)?;
        if !order.is_reservation() || until <= now {
            return Err(Rejection::OrderInvalid);
        }
        if until < order.until && !order.is_sold() {
            self.set_deadline(id, order.opened_at()..until);
        }
        self.orders
            .get(&id)
            .map(Order::acceptance)
            .ok_or(Rejection::OrderUnknown)
    }

    /// Handles [`Command::HandOverOrder`](crate::Command::HandOverOrder): ends a reservation because the order
    /// `successor` at another event takes its place. A reservation can be handed over to only one order.
    pub(crate) fn hand_over_reservation(&mut self, id: OrderId, successor: OrderId, now: Timestamp) -> Outcome {
        if self.version < version::RESERVATIONS_RENEWED {
            return Err(Rejection::VersionOld);
        }
        let has_ended_now = match self.orders.get(&id) {
            Some(order) if !order.is_reservation() => return Err(Rejection::OrderInvalid),
            Some(order) => {
                let order = order.clone();
                self.exempt_from_transfer_budget(id);
                self.pass_to_successor(&order, successor);
                self.close_order(id, order.buyer, CloseReason::Cancelled, now)?;
                true
            }
            None => {
                if let Some(expired) = self.expired_reservation(id).cloned() {
                    self.pass_to_successor(&expired, successor);
                }
                self.close_expired(id, now)
            }
        };
        let closed = *self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
        let handed_over = closed.handed_over(successor);
        if !has_ended_now && closed != handed_over {
            return Err(Rejection::OrderClosed { why: closed.why });
        }
        self.closed.remember(handed_over);
        Ok(Acceptance::OrderClosed)
    }

    fn held_reservation(&self, id: OrderId, now: Timestamp) -> Result<&Order, Rejection> {
        let buyer = self.orders.get(&id).map_or(BuyerId(0), |order| order.buyer);
        match self.own_held_order(id, buyer)? {
            order if !order.is_reservation() => Err(Rejection::OrderInvalid),
            order if now >= order.until => Err(Rejection::HoldExpired),
            order => Ok(order),
        }
    }

    /// Checks the ticket types and complimentary tickets that the box office has chosen for a new order. If the order
    /// replaces or renews a reservation, that reservation must have the same event and buyer. The caller must already
    /// have validated the order's legs.
    pub(super) fn check_reservation(
        &self,
        plan: &EventPlan,
        open: &OpenOrder,
        office: &OfficeOrder,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        if office.types.is_empty() && office.complimentary.is_empty() {
            return Ok(());
        }
        let seats: u16 = open.legs.iter().map(|leg| leg.want.count()).sum();
        let highest = office.types.iter().copied().max().unwrap_or(0);
        let is_valid = self.version >= version::RESERVATIONS
            && office.types.len() == usize::from(seats)
            && plan.sections.iter().all(|it| it.price_of_type(highest).is_some())
            && office.complimentary.places().all(|place| u16::from(place) < seats)
            && (office.complimentary.is_empty() || open.voucher.is_none());
        // Otherwise a customer who has paid a moment ago would get the seats twice.
        let earlier = match self.renewed_by(open) {
            Some(expired) => Some(Ok(expired)),
            None => open.instead_of.map(|id| self.held_reservation(id, now)),
        };
        let is_own = |order: &Order| (order.event, order.buyer) == (open.event, open.buyer);
        if earlier.transpose()?.is_none_or(is_own) && is_valid {
            Ok(())
        } else {
            Err(Rejection::OrderInvalid)
        }
    }

    /// Sets the ticket types, complimentary tickets and prices of a box office order that has just been opened.
    /// [`Self::check_reservation`] must have accepted these terms.
    pub(crate) fn price_reservation(&mut self, id: OrderId, replaced: Option<&Order>, office: &OfficeOrder) {
        if !office.types.is_empty()
            && let Some(order) = self.orders.get_mut(&id)
            && let Some(state) = self.events.get(&order.event)
        {
            if let Some(earlier) = replaced {
                order.keep_prices_of(earlier, &state.plan);
            }
            let free = (!office.complimentary.is_empty()).then_some(VoucherUse {
                code: VoucherCode::COMPLIMENTARY,
                places: office.complimentary,
            });
            order.set_voucher(free);
            let priced = order.set_prices(&state.plan, &office.types, free, self.version);
            priced.expect("each seat has a type that all sections have");
        }
    }
}
