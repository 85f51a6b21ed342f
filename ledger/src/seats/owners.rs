//! Ownership of tickets: transferred ones, pending transfers and resale listings.

use std::collections::{BTreeMap, BTreeSet};

use super::{Ticket, TicketTable, Tickets};
use crate::due::{Due, DueIndex};
use crate::ids::*;

/// A person who can become the holder of a ticket.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TicketOffer {
    pub to: BuyerId,
    /// End of the offer.
    pub until: Timestamp,
}

/// A ticket is for sale, and valid until another buyer has paid for its seat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Resale {
    /// When its holder gets it back.
    pub until: Timestamp,
    /// The part of the price that the organizer keeps, in hundredths of a percent.
    pub kept_share: u16,
}

/// Whose ticket it is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ownership {
    /// `None`: the buyer of the order.
    pub holder: Option<BuyerId>,
    pub offer: Option<TicketOffer>,
    /// Not together with an offer.
    pub resale: Option<Resale>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Owners {
    by_ticket: BTreeMap<TicketId, Ownership>,
    /// Holders, and people to whom a ticket is offered.
    by_person: BTreeSet<(BuyerId, TicketId)>,
}

impl Ownership {
    /// Without an offer that has ended.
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
        self.holder
            .into_iter()
            .chain(self.offer.map(|offer| offer.to))
    }
}

impl Owners {
    pub(super) fn get(&self, ticket: TicketId) -> Ownership {
        self.by_ticket.get(&ticket).copied().unwrap_or_default()
    }

    fn set(&mut self, ticket: TicketId, ownership: Ownership) {
        let before = match ownership == Ownership::default() {
            true => self.by_ticket.remove(&ticket),
            false => self.by_ticket.insert(ticket, ownership),
        };
        for person in before.into_iter().flat_map(Ownership::people) {
            self.by_person.remove(&(person, ticket));
        }
        self.by_person
            .extend(ownership.people().map(|person| (person, ticket)));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.by_ticket.is_empty()
    }

    pub(super) fn all(&self) -> &BTreeMap<TicketId, Ownership> {
        &self.by_ticket
    }
}

impl TicketTable {
    pub(crate) fn set_ownership(
        &mut self,
        ticket: TicketId,
        ownership: Ownership,
        due: &mut DueIndex,
    ) {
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

    pub(crate) fn set_resale(
        &mut self,
        ticket: TicketId,
        resale: Option<Resale>,
        due: &mut DueIndex,
    ) {
        let own = self.owners.get(ticket);
        if own.resale != resale {
            self.set_ownership(ticket, Ownership { resale, ..own }, due);
        }
    }
}

impl<'a> Tickets<'a> {
    /// The buyer of a ticket's order, who may have passed it on.
    pub fn bought_by(&self, ticket: TicketId) -> Option<BuyerId> {
        self.sold(ticket).map(|ticket| ticket.buyer)
    }

    pub fn ownership(&self, ticket: TicketId) -> Ownership {
        self.table.owners.get(ticket)
    }

    /// The tickets that are sold on, by id.
    pub fn resales(self) -> impl Iterator<Item = (TicketId, Resale)> + 'a {
        let all = self.table.owners.by_ticket.iter();
        all.filter_map(|(ticket, own)| Some((*ticket, own.resale?)))
    }

    /// Tickets that a person got from others, and that others offer them, by id.
    pub fn handed_to(self, person: BuyerId) -> impl Iterator<Item = (Ticket, Ownership)> + 'a {
        let all = (person, TicketId(0))..=(person, TicketId(u128::MAX));
        let known = self.table.owners.by_person.range(all);
        known.filter_map(move |(_, id)| Some((self.get(*id)?, self.ownership(*id))))
    }
}
