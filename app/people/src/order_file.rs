//! What the box office keeps about an order: notes of clerks, the address to which its mails go instead of the buyer's own, and which
//! tickets it has printed although their codes change on phones.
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
    pub fn order_files_from(
        &self,
        from: (BuyerId, OrderId),
    ) -> impl Iterator<Item = ((BuyerId, OrderId), &OrderFile)> {
        let files = self.order_files.range(from..);
        files.map(|(key, file)| (*key, file))
    }

    /// The first person from this id on about whose orders the box office keeps something.
    pub fn first_order_file_from(&self, from: BuyerId) -> Option<BuyerId> {
        let mut files = self.order_files.range((from, OrderId(0))..);
        files.next().map(|((person, _), _)| *person)
    }

    pub(crate) fn add_note(
        &mut self,
        key: (BuyerId, OrderId),
        note: &Note,
        until: Timestamp,
    ) -> PeopleOutcome {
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
        match self.order_files.contains_key(&key) {
            true => self.change_order_file(key, Timestamp(0), |file| {
                file.notes.retain(|known| known.id != note);
            }),
            false => Ok(PeopleAcceptance::OrderFileSaved),
        }
    }

    /// Replaces the address for the mails about an order. With an empty one, they go to the buyer's own.
    pub(crate) fn set_mail_to(
        &mut self,
        key: (BuyerId, OrderId),
        address: &Bytes,
        until: Timestamp,
    ) -> PeopleOutcome {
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
        if !self.order_files.contains_key(&key) && self.order_files.len() >= self.limits.order_files
        {
            return Err(PeopleRejection::Full);
        }
        let mut file = self.remove_order_file(key).unwrap_or_default();
        file.until = file.until.max(until);
        change(&mut file);
        let is_empty = file.notes.is_empty()
            && file.mail_to.is_empty()
            && file.printed.is_empty()
            && file.pro_formas.is_empty();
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
        let orders: Vec<OrderId> = self
            .order_files_of(person)
            .map(|(order, _)| order)
            .collect();
        for order in orders {
            self.remove_order_file((person, order));
        }
    }
}

#[cfg(test)]
mod tests {
    use ledger::version::NEWEST;

    use super::*;
    use crate::PeopleCommand;
    use crate::codec::{restore, save};
    use crate::limits::{NOTES_PER_ORDER_MAX, PRINTED_MAX};

    const ANN: BuyerId = BuyerId(1);
    const NOW: Timestamp = Timestamp(1_000);

    fn note(order: u128, id: u128, until: u64) -> PeopleCommand {
        PeopleCommand::AddNote {
            person: ANN,
            order: OrderId(order),
            note: Note {
                id,
                author: BuyerId(7),
                content: Bytes::from_static(b"comes by wheelchair"),
                at: Timestamp(0),
            },
            until: Timestamp(until),
        }
    }

    fn mail_to(order: u128, address: &'static [u8], until: u64) -> PeopleCommand {
        PeopleCommand::SetMailTo {
            person: ANN,
            order: OrderId(order),
            address: Bytes::from_static(address),
            until: Timestamp(until),
        }
    }

    fn apply(people: &mut People, at: u64, command: &PeopleCommand) {
        let saved = people.apply(Timestamp(at), NEWEST, command);
        assert_eq!(saved, Ok(PeopleAcceptance::OrderFileSaved), "{command:?}");
    }

    #[test]
    fn notes_and_address_of_an_order_end_together_or_with_their_person() {
        let mut people = People::default();
        apply(&mut people, 1_000, &note(1, 11, 5_000));
        apply(&mut people, 1_100, &note(1, 11, 5_000));
        apply(&mut people, 1_200, &note(1, 12, 4_000));
        apply(&mut people, 1_200, &mail_to(1, b"ann@example.org", 3_000));
        apply(&mut people, 1_200, &mail_to(2, b"ann@example.org", 9_000));
        apply(&mut people, 1_200, &mail_to(3, b"ann@example.org", 9_000));
        apply(&mut people, 1_200, &mail_to(3, b"", 9_000));
        let file = people.order_file(ANN, OrderId(1)).expect("a file");
        let notes: Vec<_> = file.notes.iter().map(|note| (note.id, note.at.0)).collect();
        assert_eq!(notes, [(11, 1_000), (12, 1_200)]);
        assert_eq!(
            (&file.mail_to[..], file.until.0),
            (&b"ann@example.org"[..], 5_000)
        );
        assert!(people.order_file(ANN, OrderId(3)).is_none(), "it is empty");
        assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));
        let remove = |order, note| PeopleCommand::RemoveNote {
            person: ANN,
            order: OrderId(order),
            note,
        };
        for (order, id) in [(1, 11), (1, 11), (9, 11)] {
            apply(&mut people, 1_300, &remove(order, id));
        }
        let file = people.order_file(ANN, OrderId(1)).expect("a file");
        assert_eq!((file.notes.len(), file.notes[0].id), (1, 12));
        assert_eq!(people.order_files.len(), 2);

        let nothing = PeopleCommand::FinishMails {
            numbers: Vec::new(),
        };
        assert!(people.apply(Timestamp(5_000), NEWEST, &nothing).is_ok());
        assert!(people.order_file(ANN, OrderId(1)).is_none());
        assert!(people.order_file(ANN, OrderId(2)).is_some());
        let erased = people.apply(NOW, NEWEST, &PeopleCommand::Erase { person: ANN });
        assert_eq!(erased, Ok(PeopleAcceptance::PersonErased));
        assert!(people.order_files.iter().next().is_none() && people.order_files_by_end.is_empty());
    }

    #[test]
    fn a_ticket_is_on_paper_until_it_has_another_code() {
        let mut people = People::default();
        let printed = |ticket, revision| PrintedTicket {
            ticket: TicketId(ticket),
            revision,
        };
        let print = |tickets: Vec<PrintedTicket>| PeopleCommand::PrintTickets {
            person: ANN,
            order: OrderId(1),
            tickets,
            until: Timestamp(5_000),
        };
        apply(
            &mut people,
            1_000,
            &print(vec![printed(7, 1), printed(8, 1)]),
        );
        apply(&mut people, 1_100, &print(vec![printed(7, 3)]));
        let file = people.order_file(ANN, OrderId(1)).expect("a file");
        for (ticket, revision, is_printed) in
            [(7, 1, false), (7, 3, true), (8, 1, true), (8, 2, false)]
        {
            assert_eq!(file.is_printed(TicketId(ticket), revision), is_printed);
        }
        assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));
        for ticket in 10..300 {
            apply(&mut people, 1_200, &print(vec![printed(ticket, 1)]));
        }
        let file = people.order_file(ANN, OrderId(1)).expect("a file");
        assert_eq!(file.printed.len(), PRINTED_MAX);
        let many = vec![printed(1, 1); usize::from(SEATS_PER_ORDER_MAX) + 1];
        let refused = people.apply(NOW, NEWEST, &print(many));
        assert_eq!(refused, Err(PeopleRejection::TooLarge));
    }

    #[test]
    fn an_order_has_a_limited_number_of_notes() {
        let mut people = People::default();
        let all = NOTES_PER_ORDER_MAX as u128;
        for id in 0..all {
            apply(&mut people, 1_000, &note(1, id, 5_000));
        }
        let refused = people.apply(NOW, NEWEST, &note(1, all, 5_000));
        assert_eq!(refused, Err(PeopleRejection::NotesMax));
        apply(&mut people, 1_000, &note(1, 5, 5_000));
        let mut large = note(2, 1, 5_000);
        if let PeopleCommand::AddNote { note, .. } = &mut large {
            note.content = vec![0; NOTE_BYTES_MAX + 1].into();
        }
        assert_eq!(
            people.apply(NOW, NEWEST, &large),
            Err(PeopleRejection::TooLarge)
        );
        assert!(people.order_file(ANN, OrderId(2)).is_none());
    }
}
