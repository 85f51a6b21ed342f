//! The box office's file on an order: clerks' notes, an email address that replaces the buyer's, and the tickets that
//! were printed although the event has rotating codes.
//!
//! All of it is about the buyer, so it is deleted with the buyer's other data, or some time after the event.

use bytes::Bytes;
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::{BuyerId, OrderId, TicketId, Timestamp};

use crate::limits::{NOTE_BYTES_MAX, PROFILE_BYTES_MAX};
use crate::owners::{Record, Store};
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OrderFile {
    /// Oldest first.
    pub notes: Vec<Note>,
    /// Encrypted by [`crate::secrets::PeopleSecrets::seal`]. Empty: mails go to the buyer's own address.
    pub mail_to: Bytes,
    /// When everything is deleted.
    pub until: Timestamp,
    /// Of each ticket the latest print.
    pub printed: Vec<PrintedTicket>,
    /// Pro forma invoices, oldest first. They never change. From cluster version 5 on.
    pub pro_formas: Vec<Note>,
}

/// A ticket that admits on paper only, as long as its code has this revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PrintedTicket {
    pub ticket: TicketId,
    pub revision: u16,
}

impl OrderFile {
    pub fn is_printed(&self, ticket: TicketId, revision: u16) -> bool {
        self.printed.contains(&PrintedTicket { ticket, revision })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// Chosen by the API server, so that a repeated command adds one note.
    pub id: u128,
    pub author: BuyerId,
    /// Encrypted by [`crate::secrets::PeopleSecrets::seal`].
    pub content: Bytes,
    /// The time of the log entry that has added it.
    pub at: Timestamp,
}

impl People {
    /// `None` if the box office keeps nothing about this order of `person`.
    pub fn order_file(&self, person: BuyerId, order: OrderId) -> Option<&OrderFile> {
        self.order_files.get(&(person, order))
    }

    /// What the box office keeps about the orders of a person.
    pub fn order_files_of(&self, person: BuyerId) -> impl Iterator<Item = (OrderId, &OrderFile)> {
        let all = (person, OrderId(0))..=(person, OrderId(u128::MAX));
        let files = self.order_files.range(all);
        files.map(|((_, order), file)| (*order, file))
    }

    /// The files of all orders from this key on.
    pub fn order_files_from(&self, from: (BuyerId, OrderId)) -> impl Iterator<Item = ((BuyerId, OrderId), &OrderFile)> {
        let files = self.order_files.range(from..);
        files.map(|(key, file)| (*key, file))
    }

    /// The first person from this id on about whose orders the box office keeps something.
    pub fn first_order_file_from(&self, from: BuyerId) -> Option<BuyerId> {
        let mut files = self.order_files.range((from, OrderId(0))..);
        files.next().map(|((person, _), _)| *person)
    }

    pub(crate) fn add_note(&mut self, key: (BuyerId, OrderId), note: &Note, until: Timestamp) -> PeopleOutcome {
        if note.content.len() > NOTE_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        let known = self.order_files.get(&key);
        let notes = known.map_or(&[][..], |file| &file.notes);
        if notes.iter().any(|known| known.id == note.id) {
            return Ok(PeopleAcceptance::OrderFileSaved);
        }
        if notes.len() >= self.limits.notes_per_order {
            return Err(PeopleRejection::NotesMax);
        }
        let at = self.now;
        let note = Note { at, ..note.clone() };
        self.change_order_file(key, until, |file| file.notes.push(note))
    }

    pub(crate) fn remove_note(&mut self, key: (BuyerId, OrderId), note: u128) -> PeopleOutcome {
        if self.order_files.contains_key(&key) {
            self.change_order_file(key, Timestamp(0), |file| {
                file.notes.retain(|known| known.id != note);
            })
        } else {
            Ok(PeopleAcceptance::OrderFileSaved)
        }
    }

    /// Replaces the address for the mails about an order. With an empty one, they go to the buyer's own.
    pub(crate) fn set_mail_to(&mut self, key: (BuyerId, OrderId), address: &Bytes, until: Timestamp) -> PeopleOutcome {
        if address.len() > PROFILE_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        self.change_order_file(key, until, |file| file.mail_to = address.clone())
    }

    pub(crate) fn print_tickets(
        &mut self,
        key: (BuyerId, OrderId),
        tickets: &[PrintedTicket],
        until: Timestamp,
    ) -> PeopleOutcome {
        if tickets.len() > usize::from(SEATS_PER_ORDER_MAX) {
            return Err(PeopleRejection::TooLarge);
        }
        let printed_max = self.limits.printed;
        self.change_order_file(key, until, |file| {
            let is_new = |known: &PrintedTicket| {
                let mut tickets = tickets.iter();
                tickets.any(|printed| printed.ticket == known.ticket)
            };
            file.printed.retain(|known| !is_new(known));
            file.printed.extend(tickets);
            // Moved tickets have other ids.
            let extra = file.printed.len().saturating_sub(printed_max);
            file.printed.drain(..extra);
        })
    }

    /// The file is kept until the later of its present end and `until`.
    pub(crate) fn change_order_file(
        &mut self,
        key: (BuyerId, OrderId),
        until: Timestamp,
        change: impl FnOnce(&mut OrderFile),
    ) -> PeopleOutcome {
        if !self.order_files.contains_key(&key) && self.order_files.len() >= self.limits.order_files {
            return Err(PeopleRejection::Full);
        }
        let mut file = self.remove_order_file(key).unwrap_or_default();
        file.until = file.until.max(until);
        change(&mut file);
        let is_empty =
            file.notes.is_empty() && file.mail_to.is_empty() && file.printed.is_empty() && file.pro_formas.is_empty();
        if !is_empty && file.until > self.now {
            self.insert_order_file(key, file);
        }
        Ok(PeopleAcceptance::OrderFileSaved)
    }

    pub(crate) fn insert_order_file(&mut self, key: (BuyerId, OrderId), file: OrderFile) {
        self.order_files_by_end.insert((file.until, key.0, key.1));
        self.order_files.insert(key, file);
    }

    pub(crate) fn remove_order_file(&mut self, key: (BuyerId, OrderId)) -> Option<OrderFile> {
        let file = self.order_files.remove(&key)?;
        self.order_files_by_end.remove(&(file.until, key.0, key.1));
        let record = Record::of_order(Store::OrderFiles, key);
        self.owners.note_removal(record);
        Some(file)
    }

    pub(crate) fn forget_order_files_of(&mut self, person: BuyerId) {
        let orders: Vec<OrderId> = self.order_files_of(person).map(|(order, _)| order).collect();
        for order in orders {
            self.remove_order_file((person, order));
        }
    }
}
