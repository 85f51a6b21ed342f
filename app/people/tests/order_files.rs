//! Notes, email address and printed tickets of an order.

use bytes::Bytes;
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::version::NEWEST;
use ledger::{BuyerId, OrderId, TicketId, Timestamp};
use people::codec::{restore, save};
use people::limits::{NOTE_BYTES_MAX, NOTES_PER_ORDER_MAX, PRINTED_MAX};
use people::{Note, People, PeopleAcceptance, PeopleCommand, PeopleRejection, PrintedTicket};

use crate::common::{ANN, NOW, indexed_records};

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
    assert_eq!((&file.mail_to[..], file.until.0), (&b"ann@example.org"[..], 5_000));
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
    assert_eq!(indexed_records(&people, "order_files"), 2);

    let nothing = PeopleCommand::FinishMails { numbers: Vec::new() };
    assert!(people.apply(Timestamp(5_000), NEWEST, &nothing).is_ok());
    assert!(people.order_file(ANN, OrderId(1)).is_none());
    assert!(people.order_file(ANN, OrderId(2)).is_some());
    let erased = people.apply(NOW, NEWEST, &PeopleCommand::Erase { person: ANN });
    assert_eq!(erased, Ok(PeopleAcceptance::PersonErased));
    assert_eq!(indexed_records(&people, "order_files"), 0);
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
    apply(&mut people, 1_000, &print(vec![printed(7, 1), printed(8, 1)]));
    apply(&mut people, 1_100, &print(vec![printed(7, 3)]));
    let file = people.order_file(ANN, OrderId(1)).expect("a file");
    for (ticket, revision, is_printed) in [(7, 1, false), (7, 3, true), (8, 1, true), (8, 2, false)] {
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
    assert_eq!(people.apply(NOW, NEWEST, &large), Err(PeopleRejection::TooLarge));
    assert!(people.order_file(ANN, OrderId(2)).is_none());
}
