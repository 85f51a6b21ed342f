//! Refunds of resale tickets whose seats are sold to another order, in the log entry of that sale.
//!
//! A sale cannot be undone half way, so its refunds are planned and checked in a dry run before it.

use probes::planted;

use super::fees::Fee;
use crate::ids::*;
use crate::ledger::Ledger;
use crate::mail::MailReason;
use crate::orders::{Order, OrderState};
use crate::outcome::{LegSeats, Rejection};
use crate::seats::Ticket;

/// Resale tickets of one order that are refunded together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ResaleRefund {
    pub(crate) order: OrderId,
    tickets: Vec<TicketId>,
    /// The part of the price that the organizer keeps, in hundredths of a percent.
    kept_share: u16,
}

/// Refunds that have succeeded in a dry run.
#[derive(Debug, Default)]
pub(crate) struct CheckedRefunds(Vec<ResaleRefund>);

impl Ledger {
    /// One refund for each ticket that becomes void if these seats are sold.
    ///
    /// # Errors
    /// A seat cannot be sold, because its ticket was used meanwhile.
    pub(crate) fn plan_resale_refunds(
        &self,
        event: EventId,
        seats: impl Iterator<Item = (SectionNo, LegSeats)>,
    ) -> Result<Vec<ResaleRefund>, Rejection> {
        let mut all = Vec::new();
        if self.seats.has_none_on_sale() {
            return Ok(all);
        }
        for (section, seats) in seats {
            let key = SectionKey { event, section };
            let Some(resold) = self.seats.resold_by(key, &seats) else {
                continue;
            };
            let before = all.len();
            let fit = resold.tickets.iter().filter(|ticket| self.can_void(ticket));
            all.extend(fit.take(resold.count).map(|ticket| self.refund_of(ticket)));
            if all.len() - before < resold.count {
                let seat = resold.tickets.iter().find_map(|ticket| ticket.seat);
                return Err(match seat {
                    Some(seat) => Rejection::SeatNotAvailable { section, seat },
                    None => Rejection::NotEnoughSeats { left: 0 },
                });
            }
        }
        Ok(all)
    }

    fn can_void(&self, ticket: &Ticket) -> bool {
        let order = self.orders.get(&ticket.order);
        let is_refundable = |order: &Order| {
            order.state() == OrderState::Paid && self.check_payment_numbers(order).is_ok()
        };
        order.is_some_and(is_refundable) && !self.is_used(ticket.id)
    }

    fn refund_of(&self, ticket: &Ticket) -> ResaleRefund {
        let resale = self.tickets().ownership(ticket.id).resale;
        ResaleRefund {
            order: ticket.order,
            tickets: vec![ticket.id],
            kept_share: resale.map_or(0, |resale| resale.kept_share),
        }
    }

    /// Finds refunds for which the orders have enough payment numbers: one for each ticket, or else one for each order and fee.
    ///
    /// # Errors
    /// `Overloaded` if neither fits.
    pub(crate) fn check_resale_refunds(
        &self,
        refunds: Vec<ResaleRefund>,
        now: Timestamp,
    ) -> Result<CheckedRefunds, Rejection> {
        if refunds.is_empty() {
            return Ok(CheckedRefunds::default());
        }
        let dry_run = |refunds: Vec<ResaleRefund>| {
            let mut copy = self.dry_run_copy(refunds.iter().map(|refund| refund.order));
            let made = refunds
                .iter()
                .try_for_each(|refund| copy.refund_resold(refund, now));
            made.map(|()| CheckedRefunds(refunds))
        };
        dry_run(refunds.clone()).or_else(|_| dry_run(combined(refunds)))
    }

    /// Voids tickets whose seats were just sold to another order, and begins their refunds.
    pub(crate) fn apply_resale_refunds(&mut self, refunds: CheckedRefunds, now: Timestamp) {
        for refund in refunds.0 {
            planted!(ResoldTicketAdmits => continue);
            // Going on without the refund would leave two valid tickets for one seat.
            self.refund_resold(&refund, now)
                .expect("the same steps have succeeded in the dry run");
            self.schedule_mail(refund.order, MailReason::Resold);
            probes::reached(probes::Mark::TicketResold);
        }
    }

    fn refund_resold(&mut self, refund: &ResaleRefund, now: Timestamp) -> Result<(), Rejection> {
        self.refund_tickets_less_fee(
            refund.order,
            &refund.tickets,
            Fee::share(refund.kept_share),
            now,
        )
        .map(drop)
    }
}

/// Joins the refunds that have the same order and fee.
fn combined(refunds: Vec<ResaleRefund>) -> Vec<ResaleRefund> {
    let mut all: Vec<ResaleRefund> = Vec::new();
    for refund in refunds {
        let key = |of: &ResaleRefund| (of.order, of.kept_share);
        match all.iter_mut().find(|known| key(known) == key(&refund)) {
            Some(known) => known.tickets.extend(refund.tickets),
            None => all.push(refund),
        }
    }
    all
}
