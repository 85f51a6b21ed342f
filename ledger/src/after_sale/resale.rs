//! Resale listings. At any time, the seller has either a valid ticket or a refund.
//!
//! While a ticket is listed, its seat is for sale and the ticket stays valid. A new buyer buys the seat with an
//! ordinary order. The log entry that commits that order also voids the seller's ticket and begins the seller's refund
//! (`resale_refunds.rs`).

use super::ReturnTerms;
use super::returns::Returned;
use crate::ids::*;
use crate::orders::Order;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::payments::kept_part;
use crate::seats::{Pins, Resale, Ticket};
use crate::state::Ledger;
use crate::step::{Answer, Grant, Step};
use crate::{Money, PlaceMask, version};

/// Interval between attempts to remove an expired listing while another order holds its seat.
const RETRY_MS: u64 = 10_000;

impl Ledger {
    /// Handles [`Command::ResellTicket`](crate::Command::ResellTicket): lists a ticket for resale, changes the end of
    /// its listing, or removes the listing.
    ///
    /// A later end needs the checks of a new listing, because a listing that has ended stays while another order holds
    /// its seat.
    pub(crate) fn resell_ticket(
        &mut self,
        id: TicketId,
        holder: BuyerId,
        resale: Option<Resale>,
        now: Timestamp,
    ) -> Outcome {
        let ticket = self.valid_ticket(id)?;
        if ticket.buyer != holder {
            return Err(Rejection::TicketNotOfHolder);
        }
        let own = self.tickets().ownership(id);
        match (resale, own.resale) {
            (None, None) => {}
            (Some(_), Some(_)) if self.version < version::LISTINGS_RESCHEDULED => {}
            (Some(Resale { until, .. }), Some(known)) if until <= known.until => {
                let resale = Some(Resale { until, ..known });
                self.tickets.set_resale(id, resale, &mut self.due);
                if until <= now {
                    self.resale_due(id, now);
                }
            }
            (None, Some(_)) => {
                if !self.take_off_sale(&ticket, now) {
                    return Err(Rejection::TicketBeingBought);
                }
                self.tickets.set_resale(id, None, &mut self.due);
            }
            (Some(resale), known) => {
                let (terms, until) = self.check_listing(&ticket, resale.until, now)?;
                let order = ticket.order;
                let price = if order.home() == self.shard {
                    self.check_seller(order, id)?
                } else {
                    self.ask_one(order.home(), Step::List { order, ticket: id })?.price
                };
                if terms.kept_share != resale.kept_share {
                    let price = price - kept_part(price, terms.kept_share);
                    return Err(Rejection::PriceChanged { price });
                }
                if own.offer.is_some_and(|offer| now < offer.until) {
                    return Err(Rejection::TicketOffered);
                }
                self.commit_steps();
                let resale = Some(Resale { until, ..resale });
                self.tickets.set_resale(id, resale, &mut self.due);
                if known.is_none() {
                    self.seats.put_on_sale(&ticket, now, &mut self.due);
                    probes::reached(probes::Mark::TicketOnSale);
                }
            }
        }
        Ok(Acceptance::TicketRenewed {
            revision: self.tickets.revision(id),
        })
    }

    /// Ends a ticket's resale listing, so that its seat is no longer for sale. Returns `false` if another order holds
    /// the seat.
    fn take_off_sale(&mut self, ticket: &Ticket, now: Timestamp) -> bool {
        self.seats.take_off_sale(ticket, self.version, now, &mut self.due)
    }

    /// The resale terms that would apply if this ticket were listed for resale until `until`. `None` if the ticket
    /// cannot be listed, is already listed, or has a pending transfer.
    pub fn resale_terms(&self, id: TicketId, until: Timestamp) -> Option<ReturnTerms> {
        let own = self.tickets().ownership(id).at(self.clock.now);
        let (terms, _) = self
            .check_listing(&self.valid_ticket(id).ok()?, until, self.clock.now)
            .ok()?;
        (own.resale.is_none() && own.offer.is_none()).then_some(terms)
    }

    /// The refund that the seller would get if the ticket `id` were resold. The ticket's order must be in this shard.
    /// `None` if the order does not allow a resale.
    pub fn refund_if_resold(&self, order: OrderId, id: TicketId, terms: ReturnTerms) -> Option<Returned> {
        self.check_seller(order, id).ok()?;
        let order = self.orders.get(&order)?;
        let (leg, ordinal) = order.place_of(id)?;
        Some(self.stated_refund(order, PlaceMask::of(order.place(leg, ordinal)), terms))
    }

    /// Finds the first ticket among `ids` that cannot be withdrawn from resale, because another buyer is holding its
    /// seat. Returns `None` if all of the tickets can be withdrawn.
    ///
    /// General admission listings are interchangeable, so only a certain number of them can be withdrawn in each
    /// section. Tickets that come earlier in `ids` use up that number first.
    pub fn first_being_bought(&self, ids: &[TicketId]) -> Option<Ticket> {
        let tickets = ids.iter().filter_map(|id| self.tickets().get(*id));
        let on_sale: Vec<Ticket> = tickets.filter(|ticket| self.seats.is_on_sale(ticket)).collect();
        let is_taken = |(number, ticket): &(usize, &Ticket)| match ticket.seat {
            Some(seat) => self.seats.leg_of_seat(ticket.section, seat).is_some(),
            None => {
                let before = on_sale[..*number]
                    .iter()
                    .filter(|other| other.section == ticket.section);
                let section = self.seats.section(ticket.section);
                let removable = section.map_or(0, |it| self.seats.removable_listings(it, self.version));
                removable as usize <= before.count()
            }
        };
        on_sale.iter().enumerate().find(is_taken).map(|(_, ticket)| *ticket)
    }

    /// Number of seats of an unpaid order that come from resale listings in this shard.
    pub fn resold_seats(&self, order: &Order) -> u8 {
        if order.is_sold() || self.seats.has_none_on_sale() {
            return 0;
        }
        let event = order.event;
        let resold = order.held_legs().into_iter().filter_map(|leg| {
            let section = leg.section;
            let key = SectionKey { event, section };
            self.seats.resold_by(key, &leg.seats, Pins::Unsold, Some(order.id))
        });
        resold.map(|resold| resold.count as u8).sum()
    }

    /// Checks that a ticket can be listed for resale. Conditions on the ticket's order are checked separately. Returns
    /// the resale terms and the time at which the listing ends.
    fn check_listing(
        &self,
        ticket: &Ticket,
        until: Timestamp,
        now: Timestamp,
    ) -> Result<(ReturnTerms, Timestamp), Rejection> {
        let event = self.events.get(&ticket.section.event);
        let plan = &event.ok_or(Rejection::EventUnknown)?.plan;
        let rules = plan.rules.after_sale;
        let until = match rules.ends_at {
            Timestamp(0) => until,
            ends_at => until.min(ends_at),
        };
        let is_here = ticket.order.home() == self.shard && !plan.is_spread();
        let terms = rules
            .resale
            .filter(|_| now < until && (is_here || self.is_spread(plan.event)));
        let terms = terms.ok_or(Rejection::ReturnsEnded)?;
        // The money goes back to the payment of the order.
        if self.tickets().bought_by(ticket.id) != Some(ticket.buyer) {
            return Err(Rejection::TicketNotOfHolder);
        }
        if self.is_used(ticket.id) {
            return Err(Rejection::TicketUsed);
        }
        let area = plan.area(ticket.section.section);
        if self.seats.is_kept_back(ticket) || area.is_some_and(|it| !it.allows_resale()) {
            Err(Rejection::ReturnsEnded)
        } else {
            Ok((terms, until))
        }
    }

    /// Checks that the seller's order, whose home is this shard, allows `ticket` to be listed for resale. Returns the
    /// ticket's price.
    fn check_seller(&self, order: OrderId, ticket: TicketId) -> Result<Money, Rejection> {
        let order = self.orders.get(&order).ok_or(Rejection::TicketNotOfHolder)?;
        if self.bears_loss(order) {
            return Err(Rejection::ReturnsEnded);
        }
        self.check_not_suspended(order.id)?;
        self.check_payment_numbers(order)?;
        Ok(order.ticket_price(ticket).map_or(Money::ZERO, |seat| seat.price))
    }

    /// Prepares [`Step::List`]: checks that a paid order allows one of its tickets to be listed for resale. Returns the
    /// ticket's price to the shard that lists the ticket.
    pub(crate) fn prepare_listing(&self, order: OrderId, ticket: TicketId) -> Answer {
        let price = self.check_seller(order, ticket)?;
        if self.order(order).is_some_and(Order::is_paid) {
            Ok(Grant {
                price,
                ..Grant::default()
            })
        } else {
            Err(Rejection::RefundImpossible)
        }
    }

    /// Handles `Due::Resale`: ends a ticket's listing, or tries again later if another order holds its seat.
    pub(crate) fn resale_due(&mut self, id: TicketId, now: Timestamp) {
        let Some(resale) = self.tickets().ownership(id).resale else {
            return;
        };
        let ticket = self.tickets().get(id);
        let is_back = ticket.is_none_or(|ticket| self.take_off_sale(&ticket, now));
        let until = now.plus_ms(RETRY_MS);
        let resale = (!is_back).then_some(Resale { until, ..resale });
        self.tickets.set_resale(id, resale, &mut self.due);
    }

    /// Removes the listing of a ticket that was scanned for entry, or whose payment is disputed.
    pub(crate) fn end_resale(&mut self, id: TicketId) {
        if self.tickets().ownership(id).resale.is_some() {
            probes::reached(probes::Mark::UsedWhileOnSale);
            self.resale_due(id, self.clock.now);
        }
    }
}
