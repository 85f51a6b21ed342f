//! Changes of tickets that are in a different shard than their order. Each change is a step of a cross-shard
//! transaction. The tickets are locked until the transaction is decided, so that a ticket cannot be transferred or used
//! while it is being returned.

use crate::ids::{BuyerId, ShardId, TicketId, Timestamp};
use crate::outcome::Rejection;
use crate::quotas::{Claimant, Counter};
use crate::seats::{Ownership, SeatMask, Ticket};
use crate::state::Ledger;
use crate::step::{Answer, Grant, HeldTicket, Step, TicketChange, by_shard};
use crate::transactions::Lock;

impl Ledger {
    /// The tickets among `ids` that this shard checks and changes itself, without asking another shard.
    pub(super) fn own_tickets(&self, ids: &[TicketId]) -> Vec<TicketId> {
        ids.iter()
            .copied()
            .filter(|id| self.shard_of(*id) == self.shard)
            .collect()
    }

    /// The shard that checks and changes a ticket. If the ticket's id names an unknown shard, the result is this shard,
    /// because a message to the unknown one would never be delivered.
    fn shard_of(&self, id: TicketId) -> ShardId {
        let mut sections = self.events().flat_map(|event| &event.plan.sections);
        let shard = id.shard();
        if shard != self.shard && self.has_transactions() && sections.any(|it| it.shard == shard) {
            shard
        } else {
            self.shard
        }
    }

    /// Asks other shards to prepare `change` for the tickets in `ids` that they store. Returns the tickets that those
    /// shards will change.
    pub(super) fn ask_for_tickets(
        &mut self,
        ids: &[TicketId],
        change: TicketChange,
    ) -> Result<Vec<HeldTicket>, Rejection> {
        self.check_unlocked(ids.iter().copied().map(Lock::Ticket))?;
        let groups = by_shard(ids.iter().map(|id| (self.shard_of(*id), *id)), self.shard);
        let steps = groups
            .into_iter()
            .map(|(shard, tickets)| (shard, Step::Tickets { tickets, change }));
        Ok(self.ask(steps)?.into_iter().flat_map(|grant| grant.tickets).collect())
    }

    /// Prepares [`Step::Tickets`]: checks that this shard's tickets can be returned, moved or transferred.
    pub(crate) fn prepare_tickets(&mut self, ids: &[TicketId], change: TicketChange) -> Answer {
        self.check_unlocked(ids.iter().copied().map(Lock::Ticket))?;
        let tickets = match change {
            TicketChange::Return { holder } => self.unused_tickets(ids, holder),
            TicketChange::Move => self.unused_tickets(ids, None),
            TicketChange::Accept { to } => self.tickets_to_accept(ids, to),
            TicketChange::Give { from, to } => self.tickets_to_give(ids, from, to),
        }?;
        if tickets.iter().any(|it| self.archive.is_sealed(it.section.event)) {
            return Err(Rejection::EventSealed);
        }
        let tickets: Vec<_> = tickets.iter().filter_map(|it| self.held_ticket(it.id)).collect();
        self.recount_recipient(&tickets, change);
        Ok(Grant {
            tickets,
            ..Grant::default()
        })
    }

    pub(crate) fn unused_tickets(&self, ids: &[TicketId], holder: Option<BuyerId>) -> Result<Vec<Ticket>, Rejection> {
        let unused = |id: &TicketId| match self.valid_ticket(*id)? {
            ticket if holder.is_some_and(|it| it != ticket.buyer) => Err(Rejection::TicketNotOfHolder),
            _ if self.is_used(*id) => Err(Rejection::TicketUsed),
            ticket => Ok(ticket),
        };
        ids.iter().map(unused).collect()
    }

    /// Carries out [`Step::Tickets`]: voids the prepared tickets, or gives them their new holder.
    pub(crate) fn change_tickets(&mut self, tickets: &[HeldTicket], change: TicketChange, now: Timestamp) {
        self.recount_recipient(tickets, change);
        for HeldTicket { id, .. } in tickets {
            match change {
                TicketChange::Return { .. } => self.void_ticket(*id, now),
                TicketChange::Move => {
                    self.void_ticket(*id, now);
                    self.tickets.set_ownership(*id, Ownership::default(), &mut self.due);
                }
                TicketChange::Accept { to } | TicketChange::Give { to, .. } => {
                    // The organizer can refund a ticket at any time.
                    if let Ok(ticket) = self.valid_ticket(*id) {
                        self.change_holder(&ticket, to);
                    }
                }
            }
        }
    }

    /// Marks the ticket count of a transfer's recipient as changed, so that their purchase limit is updated.
    /// Transferred tickets count towards that limit as soon as the transfer is prepared.
    pub(crate) fn recount_recipient(&mut self, tickets: &[HeldTicket], change: TicketChange) {
        if let TicketChange::Accept { to } = change {
            self.quotas
                .changed
                .extend(tickets.iter().map(|it| (it.event, Counter::person(to))));
        }
    }

    pub(super) fn held_ticket(&self, id: TicketId) -> Option<HeldTicket> {
        let Ticket { section, buyer, .. } = self.tickets().sold(id)?;
        let (event, holder) = (section.event, self.tickets().ownership(id).holder);
        let home = holder.and_then(|holder| self.home_of(event, Claimant::Person(holder)));
        Some(HeldTicket {
            id,
            event,
            buyer,
            holder,
            home,
        })
    }

    /// Voids a ticket and makes its seat available. Does nothing unless the ticket is valid and belongs to this shard.
    pub(crate) fn void_ticket(&mut self, id: TicketId, now: Timestamp) {
        if let Ok(ticket) = self.valid_ticket(id) {
            let (leg, seat) = (ticket.leg_key(), SeatMask::of(ticket.ordinal));
            self.seats
                .return_seats(leg, seat, now, &mut self.tickets, &mut self.due);
        }
    }
}
