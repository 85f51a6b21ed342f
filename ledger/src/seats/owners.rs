//! Ownership of tickets: transferred ones, pending transfers and resale listings.

use std::collections::{BTreeMap, BTreeSet};

use super::{Ticket, TicketTable, Tickets};
use crate::due::{Due, DueIndex};
use crate::ids::*;

/// A pending transfer: the person who can accept a ticket, and the deadline for that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TicketOffer {
    pub to: BuyerId,
    /// The deadline until which the recipient can accept the transfer of the ticket.
    pub until: Timestamp,
}

/// The resale listing of a ticket, which stays valid until another buyer has paid for its seat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Resale {
    /// The end of the listing, after which the seat is no longer for sale.
    pub until: Timestamp,
    /// The percentage of the ticket's price that the organizer keeps when the ticket is resold, in hundredths of a
    /// percent: 1,000 means 10 %.
    pub kept_share: u16,
}

/// The holder of a ticket, and its pending transfer or resale listing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ownership {
    /// The holder after a transfer; `None` if the buyer of the order holds the ticket.
    pub holder: Option<BuyerId>,
    pub offer: Option<TicketOffer>,
    /// The ticket's resale listing. A ticket cannot be listed while a transfer offer is open.
    pub resale: Option<Resale>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Owners {
    by_ticket: BTreeMap<TicketId, Ownership>,
    /// The tickets of each person who has received one, or to whom one is offered.
    by_person: BTreeSet<(BuyerId, TicketId)>,
}

impl Ownership {
    /// The ownership at `now`, without a transfer offer that has expired.
    pub fn at(self, now: Timestamp) -> Self {
        Self {
            offer: self.offer.filter(|offer| now < offer.until),
            ..self
        }
    }

    pub fn offer_to(self, person: BuyerId) -> Option<TicketOffer> {
        self.offer.filter(|offer| offer.to == person)
    }

    fn people(self) -> impl Iterator<Item = BuyerId> {
        self.holder.into_iter().chain(self.offer.map(|offer| offer.to))
    }
}

impl Owners {
    pub(super) fn get(&self, ticket: TicketId) -> Ownership {
        self.by_ticket.get(&ticket).copied().unwrap_or_default()
    }

    fn set(&mut self, ticket: TicketId, ownership: Ownership) {
        let before = if ownership == Ownership::default() {
            self.by_ticket.remove(&ticket)
        } else {
            self.by_ticket.insert(ticket, ownership)
        };
        for person in before.into_iter().flat_map(Ownership::people) {
            self.by_person.remove(&(person, ticket));
        }
        self.by_person.extend(ownership.people().map(|person| (person, ticket)));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.by_ticket.is_empty()
    }

    pub(super) fn all(&self) -> &BTreeMap<TicketId, Ownership> {
        &self.by_ticket
    }
}

impl TicketTable {
    pub(crate) fn set_ownership(&mut self, ticket: TicketId, ownership: Ownership, due: &mut DueIndex) {
        if let Some(resale) = self.owners.get(ticket).resale {
            due.clear(resale.until, Due::Resale(ticket));
        }
        if let Some(resale) = ownership.resale {
            due.set(resale.until, Due::Resale(ticket));
        }
        let before = self.owners.get(ticket).holder;
        if before != ownership.holder {
            let both = before.into_iter().chain(ownership.holder);
            self.changed_holders.extend(both.map(|it| (it, ticket)));
        }
        self.owners.set(ticket, ownership);
    }

    pub(crate) fn set_resale(&mut self, ticket: TicketId, resale: Option<Resale>, due: &mut DueIndex) {
        let own = self.owners.get(ticket);
        if own.resale != resale {
            self.set_ownership(ticket, Ownership { resale, ..own }, due);
        }
    }
}

impl<'a> Tickets<'a> {
    /// The buyer of a ticket's order, even if the ticket was transferred since; `None` for an unknown ticket.
    pub fn bought_by(&self, ticket: TicketId) -> Option<BuyerId> {
        self.sold(ticket).map(|ticket| ticket.buyer)
    }

    pub fn ownership(&self, ticket: TicketId) -> Ownership {
        self.table.owners.get(ticket)
    }

    /// The tickets that are listed for resale, sorted by id.
    pub fn resales(self) -> impl Iterator<Item = (TicketId, Resale)> + 'a {
        let all = self.table.owners.by_ticket.iter();
        all.filter_map(|(ticket, own)| Some((*ticket, own.resale?)))
    }

    /// The tickets that were transferred to a person, and the tickets that are offered to that person for a transfer.
    /// Sorted by id.
    pub fn handed_to(self, person: BuyerId) -> impl Iterator<Item = (Ticket, Ownership)> + 'a {
        let all = (person, TicketId(0))..=(person, TicketId(u128::MAX));
        let known = self.table.owners.by_person.range(all);
        known.filter_map(move |(_, id)| Some((self.get(*id)?, self.ownership(*id))))
    }
}
