//! Ticket transfers: the holder offers a ticket and the recipient accepts, or the box office reassigns it.
//!
//! One log entry changes the holder and invalidates earlier codes, so a ticket has one valid code at any time (P11).

use crate::change::Change;
use crate::ids::*;
use crate::limits::SEATS_PER_ORDER_MAX;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::quotas::Counter;
use crate::scan::Movement;
use crate::seats::{Ownership, Ticket, TicketOffer};
use crate::state::Ledger;
use crate::step::{HeldTicket, TicketChange};

impl Ledger {
    /// Handles [`Command::OfferTicket`](crate::Command::OfferTicket): offers a ticket to another person, or withdraws
    /// the offer.
    pub(crate) fn offer_ticket(
        &mut self,
        id: TicketId,
        holder: BuyerId,
        offer: Option<TicketOffer>,
        now: Timestamp,
    ) -> Outcome {
        let ticket = self.valid_ticket(id)?;
        if ticket.buyer != holder {
            return Err(Rejection::TicketNotOfHolder);
        }
        let known = self.tickets().ownership(id);
        let offer = match offer {
            None => None,
            Some(offer) => {
                let ends_at = self.check_transfer(&ticket, now)?;
                let until = match ends_at {
                    Timestamp(0) => offer.until,
                    ends_at => offer.until.min(ends_at),
                };
                if until <= now || offer.to == holder {
                    return Err(Rejection::OfferEnded);
                }
                let other = known.offer.filter(|known| known.to != offer.to);
                if other.is_some_and(|other| now < other.until) || known.resale.is_some() {
                    return Err(Rejection::TicketOffered);
                }
                Some(TicketOffer { until, ..offer })
            }
        };
        let ownership = Ownership { offer, ..known };
        self.tickets.set_ownership(id, ownership, &mut self.due);
        if offer != known.offer && self.version >= crate::version::BOOKINGS {
            self.record_change(Change::TicketOffered {
                event: ticket.section.event,
                ticket: id,
                offer,
            });
        }
        Ok(Acceptance::TicketRenewed {
            revision: self.tickets.revision(id),
        })
    }

    /// Handles [`Command::AcceptTicket`](crate::Command::AcceptTicket): completes the transfer of one ticket, and
    /// returns its new revision.
    pub(crate) fn accept_ticket(&mut self, id: TicketId, buyer: BuyerId) -> Outcome {
        self.accept_tickets(&[id], buyer)?;
        let revision = self.tickets.revision(id);
        Ok(Acceptance::TicketRenewed { revision })
    }

    /// Handles [`Command::AcceptTickets`](crate::Command::AcceptTickets): completes the transfer of several tickets,
    /// all or none.
    pub(crate) fn accept_tickets(&mut self, ids: &[TicketId], buyer: BuyerId) -> Outcome {
        if ids.len() > usize::from(SEATS_PER_ORDER_MAX) {
            return Err(Rejection::Malformed);
        }

        let others = self.ask_for_tickets(ids, TicketChange::Accept { to: buyer })?;
        self.check_accepted_elsewhere(&others, buyer)?;
        let own = self
            .tickets_to_accept(&self.own_tickets(ids), buyer)
            .map_err(|why| match why {
                // The tickets in other shards are already counted, but are refused too, so they are added to what is
                // left.
                Rejection::BuyerSeatsMax { left } => {
                    let others = others.iter().filter(|ticket| ticket.buyer != buyer).count();
                    Rejection::BuyerSeatsMax {
                        left: left.saturating_add(others as u16),
                    }
                }
                why => why,
            })?;
        self.commit_steps();
        for ticket in own {
            self.change_holder(&ticket, buyer);
        }
        Ok(Acceptance::Acknowledged)
    }

    /// The tickets that `buyer` would receive by accepting the transfer of the tickets `ids`. Tickets that the buyer
    /// already holds are left out.
    ///
    /// # Errors
    /// The rejection that [`Command::AcceptTickets`](crate::Command::AcceptTickets) would get.
    pub fn tickets_to_accept(&self, ids: &[TicketId], buyer: BuyerId) -> Result<Vec<Ticket>, Rejection> {
        if ids.len() > usize::from(SEATS_PER_ORDER_MAX) {
            return Err(Rejection::Malformed);
        }
        let now = self.clock.now;
        let mut tickets: Vec<Ticket> = Vec::with_capacity(ids.len());
        for id in ids {
            let ticket = self.valid_ticket(*id)?;
            if ticket.buyer == buyer || tickets.contains(&ticket) {
                probes::reached(probes::Mark::RepeatedCommand);
                continue;
            }
            let offer = self.tickets().ownership(*id).at(now).offer_to(buyer);
            offer.ok_or(Rejection::OfferEnded)?;
            self.check_transfer(&ticket, now)?;
            self.check_recipient_limit(&ticket, buyer, &tickets)?;
            self.next_revision(*id)?;
            tickets.push(ticket);
        }
        Ok(tickets)
    }

    /// Handles [`Command::GiveTickets`](crate::Command::GiveTickets): the box office reassigns tickets to another
    /// person. The event's transfer rules and purchase limits do not apply to the box office.
    pub(crate) fn give_tickets(&mut self, ids: &[TicketId], from: BuyerId, to: BuyerId) -> Outcome {
        let own = self.tickets_to_give(&self.own_tickets(ids), from, to)?;
        self.ask_for_tickets(ids, TicketChange::Give { from, to })?;
        self.commit_steps();
        for ticket in own {
            probes::reached(probes::Mark::TicketGiven);
            self.change_holder(&ticket, to);
        }
        Ok(Acceptance::Acknowledged)
    }

    /// The tickets that the box office would reassign from `from` to `to`, without those that `to` holds already.
    ///
    /// # Errors
    /// The rejection of [`Command::GiveTickets`](crate::Command::GiveTickets).
    pub fn tickets_to_give(&self, ids: &[TicketId], from: BuyerId, to: BuyerId) -> Result<Vec<Ticket>, Rejection> {
        let mut tickets: Vec<Ticket> = Vec::with_capacity(ids.len());
        for id in ids {
            let ticket = self.valid_ticket(*id)?;
            if ticket.buyer == to || tickets.contains(&ticket) {
                probes::reached(probes::Mark::RepeatedCommand);
                continue;
            }
            if ticket.buyer != from {
                return Err(Rejection::TicketNotOfHolder);
            }
            if self.is_used(*id) {
                return Err(Rejection::TicketUsed);
            }
            if self.tickets().ownership(*id).resale.is_some() {
                return Err(Rejection::TicketOffered);
            }
            self.next_revision(*id)?;
            tickets.push(ticket);
        }
        Ok(tickets)
    }

    /// Gives a ticket a new holder and a new code, and ends any offer. Returns the new revision.
    pub(super) fn change_holder(&mut self, ticket: &Ticket, holder: BuyerId) -> u16 {
        let id = ticket.id;
        let sold_to = self.tickets().sold(id).map(|ticket| ticket.buyer);
        let ownership = Ownership {
            // A ticket that comes back to its buyer is an ordinary one again.
            holder: Some(holder).filter(|holder| Some(*holder) != sold_to),
            ..Ownership::default()
        };
        self.tickets.set_ownership(id, ownership, &mut self.due);
        let revision = match self.next_revision(id) {
            Ok(next) if !probes::planted!(PassedOnCodeAdmits) => next,
            // The caller has checked that there is a next one.
            _ => self.tickets.revision(id),
        };
        self.tickets.set_revision(id, revision);
        probes::reached(probes::Mark::TicketPassedOn);
        self.record_change(Change::TicketPassedOn {
            event: ticket.section.event,
            ticket: id,
            revision,
            holder: (self.version >= crate::version::BOOKINGS).then_some(holder),
        });
        revision
    }

    /// Checks that a ticket can be transferred now. Returns the end of the event's transfer period, or 0 if it has
    /// none.
    fn check_transfer(&self, ticket: &Ticket, now: Timestamp) -> Result<Timestamp, Rejection> {
        let event = self.events.get(&ticket.section.event);
        let rules = event.ok_or(Rejection::EventUnknown)?.plan.rules.after_sale;
        if rules.is_personal {
            return Err(Rejection::TicketPersonal);
        }
        if rules.has_ended(now) {
            return Err(Rejection::OfferEnded);
        }
        if self.is_used(ticket.id) {
            Err(Rejection::TicketUsed)
        } else {
            Ok(rules.ends_at)
        }
    }

    /// Checks that a ticket transfer keeps the recipient `buyer` within the purchase limit, when the `tickets` are
    /// stored in other shards. The buyer's ticket count already includes these tickets, because the other shards
    /// reported them when they prepared the transfer.
    fn check_accepted_elsewhere(&self, tickets: &[HeldTicket], buyer: BuyerId) -> Result<(), Rejection> {
        let new = || tickets.iter().filter(|ticket| ticket.buyer != buyer);
        for event in new().map(|ticket| ticket.event) {
            let state = self.events.get(&event).ok_or(Rejection::EventUnknown)?;
            let (counter, mailbox) = (Counter::person(buyer), self.other_accounts(event, buyer));
            // A ticket that another account of the mailbox has bought or holds adds nothing, but is counted at both.
            let is_own = |it: &HeldTicket| mailbox.iter().any(|id| *id == it.buyer || Some(*id) == it.holder);
            let of_event = || new().filter(move |it| it.event == event);
            let own = of_event().filter(|it| is_own(it)).count() as u32;
            let added = of_event().count() as u32 - own;
            if added == 0 {
                continue;
            }
            // An extra is counted at neither, and only its own shard can tell it from an admission ticket.
            let mut areas = state.plan.sections.iter().flat_map(|section| &section.area);
            let counted_twice = if areas.any(|area| area.is_extra()) { 0 } else { own };
            let others = self.count_of_other_accounts(event, counter);
            let others = others.saturating_sub(counted_twice);
            let (has, max) = (
                self.count(event, counter).saturating_add(others),
                u32::from(state.plan.rules.buyer_seats_max),
            );
            if has > max {
                let left = (max + added).saturating_sub(has) as u16;
                return Err(Rejection::BuyerSeatsMax { left });
            }
        }
        Ok(())
    }

    /// Checks that `buyer` stays within the purchase limit after receiving `ticket`. `others` are the tickets that the
    /// buyer receives earlier in the same command.
    fn check_recipient_limit(&self, ticket: &Ticket, buyer: BuyerId, others: &[Ticket]) -> Result<(), Rejection> {
        let event = ticket.section.event;
        let mailbox = self.other_accounts(event, buyer);
        // A ticket that moves between the accounts of one mailbox gives it no further ticket.
        let is_added = |it: &Ticket| !self.is_extra(it.section) && !mailbox.contains(&it.buyer);
        if !is_added(ticket) {
            return Ok(());
        }
        let max = self.events.get(&event);
        let max = max.map_or(0, |event| event.plan.rules.buyer_seats_max);
        let received = self.other_tickets_of(event, buyer);
        let of_mailbox = self.count_of_other_accounts(event, Counter::person(buyer));
        let of_mailbox = u16::try_from(of_mailbox).unwrap_or(u16::MAX);
        let bought = self.buyer(event, buyer).seats.saturating_add(of_mailbox);
        // A ticket that returns to the buyer of its order, or to their mailbox, is among the bought ones.
        let is_back = |ticket: &Ticket| {
            let bought_by = self.tickets().bought_by(ticket.id);
            bought_by.is_some_and(|it| it == buyer || mailbox.contains(&it))
        };
        let has = bought.saturating_sub(is_back(ticket).into());
        let tour = |it: &Ticket| Some(self.events.get(&it.section.event)?.plan.tour_id());
        let counts = |it: &&Ticket| tour(it) == tour(ticket) && is_added(it);
        let others = others.iter().filter(counts);
        let left = max.saturating_sub(has).saturating_sub(received);
        if others.filter(|other| !is_back(other)).count() < usize::from(left) {
            Ok(())
        } else {
            Err(Rejection::BuyerSeatsMax { left })
        }
    }

    /// Whether the ticket was scanned for entry. `false` for tickets of other shards.
    pub(crate) fn is_used(&self, id: TicketId) -> bool {
        let ticket = self.tickets().get(id);
        let scans = ticket.map_or(Vec::new(), |ticket| self.tickets().scans(&ticket));
        scans.iter().any(|scan| scan.is(Movement::Entry))
    }
}
