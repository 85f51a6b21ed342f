//! Rules from the terms of a heading to its possible meanings.
//!
//! Most rules list all terms that may occur, so `Seat ID`, `Event name` and `Code of conduct` match none.

use api_types::imports::ColumnMeaning as Meaning;

use super::choices::ListKind;
use super::content::{has_digit, is_listed};
use super::terms::Term::*;
use super::terms::Terms;

/// Among columns with the same meaning, the highest rating wins.
pub type Rating = u8;

/// A column of codes with a lower rating may have internal ids instead.
pub const CODE_CERTAIN: Rating = 5;
/// A column that is only called `ID` or `Ticket`.
pub const CODE_UNLIKELY: Rating = 1;
/// The exact name of a meaning, as in the manual.
const DOCUMENTED: Rating = 9;

/// The meanings in the order in which they are tried against the column's cells.
pub fn meanings(kind: ListKind, heading: &str) -> Vec<(Meaning, Rating)> {
    let terms = Terms::of(heading);
    let mut found = Vec::new();
    found.extend(validity(kind, &terms, heading).map(|meaning| (meaning, 1)));
    found.extend(code(&terms, heading).map(|rating| (Meaning::Code, rating)));
    found.extend(seat(&terms));
    found.extend(person(&terms));
    found.extend(ticket_type(&terms).map(|rating| (Meaning::TicketType, rating)));
    found.extend(quantity(kind, &terms, heading));
    found.retain(|(meaning, _)| kind.meanings().contains(meaning));
    found
}

fn validity(kind: ListKind, terms: &Terms, heading: &str) -> Option<Meaning> {
    let beside = [
        Ticket, Barcode, Code, Order, Payment, Holder, Status, State, Date, Timestamp, Negation, Number,
    ];
    let is_negated = terms.has(Negation) || heading.to_lowercase().starts_with("no ");
    let is_void = terms.is(Void, &beside)
        || terms.is(Void, &[Amount, Reason, Ticket])
        || terms.is(Due, &[Amount, Payment]) && kind == ListKind::Tickets;
    // As in `Will you attend?`.
    let asks_for_reply = kind == ListKind::Guests && heading.ends_with('?') && terms.is(Reply, &[Event, Unknown]);
    // Guests pay nothing, and `Valid on` is the day of the event.
    let is_valid = terms.is(Paid, &beside) && kind == ListKind::Tickets
        || (terms.is(Valid, &beside) || terms.is(Reply, &beside)) && !terms.has_any(&[Date, Timestamp])
        || asks_for_reply;
    if is_void || is_valid {
        return Some(if is_void == is_negated {
            Meaning::ValidIf
        } else {
            Meaning::VoidIf
        });
    }
    let is_foreign = terms.has_any(&[
        Email, Messaging, CheckIn, Address, Buyer, Date, Timestamp, Event, Setting, Other, Note,
    ]);
    (terms.has_any(&[Status, State]) && !is_foreign).then_some(Meaning::Status)
}

fn code(terms: &Terms, heading: &str) -> Option<Rating> {
    let has_number = terms.has_any(&[Number, Id]);
    // `QR-0047` is a code and not a heading.
    let is_worded = !has_digit(heading);
    let rules = [
        (heading == "code", DOCUMENTED),
        (terms.is(Barcode, &[Code, Ticket, Number, Holder, CheckIn]), 8),
        (
            terms.is(Code, &[Ticket, CheckIn]) && terms.has_any(&[Ticket, CheckIn]),
            7,
        ),
        (terms.is(Code, &[]), CODE_CERTAIN),
        (
            terms.is(Barcode, &[Code, Ticket, Number, Id, Link, Unknown]) && is_worded,
            4,
        ),
        (
            terms.is(Public, &[Id, Code, Ticket, Holder]) && terms.has_any(&[Id, Code]),
            4,
        ),
        (terms.is(Ticket, &[Number]) && has_number, 3),
        (terms.is(Ticket, &[Number, Id]) && has_number, 2),
        (
            terms.is(Code, &[Ticket, Holder, Number, Unknown]) && is_worded,
            CODE_UNLIKELY,
        ),
        (terms.is(Id, &[]) || terms.is(Ticket, &[]), CODE_UNLIKELY),
    ];
    rules
        .into_iter()
        .find_map(|(applies, rating)| applies.then_some(rating))
}

fn seat(terms: &Terms) -> Vec<(Meaning, Rating)> {
    let beside = [Seat, Ticket, Number, Name, Label];
    if terms.is(Rang, &beside) {
        vec![(Meaning::Row, 1), (Meaning::Section, 1)]
    } else if terms.is(Row, &beside) {
        vec![(Meaning::Row, 2)]
    } else if terms.is(Section, &beside) || terms.is(Section, &[Code]) {
        vec![(Meaning::Section, 2)]
    } else if terms.is(Seat, &beside) {
        vec![(Meaning::Seat, 2 + Rating::from(terms.has(Number)))]
    } else if terms.is(Seat, &[Section, Row, Holder, Number, Unknown]) {
        vec![(Meaning::Seat, 1)]
    } else {
        Vec::new()
    }
}

/// The rating tells whose name or address it is: the holder's ranks above the buyer's.
fn person(terms: &Terms) -> Option<(Meaning, Rating)> {
    let whose = match (terms.has_any(&[Buyer, Order]), terms.has(Holder)) {
        (true, _) => 2,
        (false, false) => 3,
        (false, true) => 4,
    };
    let beside = [Name, Holder, Buyer, Order, Ticket];
    let parts = [
        (First, Meaning::FirstName),
        (Middle, Meaning::MiddleName),
        (Last, Meaning::LastName),
    ];
    if let Some((_, part)) = parts.iter().find(|(term, _)| terms.is(*term, &beside)) {
        Some((*part, whose))
    } else if terms.is(Email, &[Address, Holder, Buyer, Order, Ticket]) {
        Some((Meaning::Email, whose))
    } else if terms.is(Ticket, &[Name]) {
        None
    } else if terms.is(Name, &beside) || terms.is(First, &[Last, Name, Holder]) {
        Some((Meaning::Name, whose))
    } else if terms.is(Holder, &[Ticket]) {
        Some((Meaning::Name, 2))
    } else {
        let is_name = terms.is(Buyer, &[]) || terms.is(Name, &[Buyer, Address, Ticket, Date]);
        is_name.then_some((Meaning::Name, 1))
    }
}

fn ticket_type(terms: &Terms) -> Option<Rating> {
    if terms.is(Type, &[Ticket, Name, Label]) {
        return Some(3 + Rating::from(terms.has(Ticket)));
    }
    let is_type = terms.is(Ticket, &[Name, Label]) || terms.is(Type, &[Seat, Other]);
    is_type.then_some(1 + Rating::from(terms.has(Ticket)))
}

/// Whether a heading counts guests, which lists of replies use for companions only. `People` and `Total guests` count
/// the whole party.
pub fn names_guests(heading: &str) -> bool {
    let (words, terms) = (charts::formats::words(heading), Terms::of(heading));
    let is_guests = |word: &String| is_listed("guests gaste invites invitados ospiti invitati gasten", word);
    words.iter().any(is_guests) && !terms.has_any(&[Ticket, Amount])
}

fn quantity(kind: ListKind, terms: &Terms, heading: &str) -> Option<(Meaning, Rating)> {
    let beside = [Quantity, Ticket, Holder, Number, Name, Amount];
    let words = charts::formats::words(heading);
    // `Number of tickets` and `Nombre` count; `Ticket number` and `Guest no.` do not.
    let is_plural = words.last().is_some_and(|word| {
        word.ends_with(['s', 'i']) || word.ends_with("en") || is_listed("people gaste persone", word)
    });
    let counts = is_plural && (terms.is(Ticket, &beside) || terms.is(Holder, &beside)) || words == ["nombre"];
    if terms.is(Companion, &beside) || words == ["plus", "1"] {
        Some((Meaning::Companions, 1))
    } else if terms.is(Quantity, &beside) {
        Some((Meaning::Quantity, 3))
    } else if kind == ListKind::Tickets {
        None
    } else if counts {
        Some((Meaning::Quantity, 2))
    } else if terms.is(Adult, &beside) {
        Some((Meaning::Quantity, 1))
    } else if terms.is(Child, &beside) {
        Some((Meaning::Companions, 1))
    } else {
        (terms.has(Quantity) && terms.has(Ticket)).then_some((Meaning::Quantity, 1))
    }
}
