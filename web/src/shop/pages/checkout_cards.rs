//! The order at a festival's checkout: a card for each ticket with its questions, followed by the extras.

use api_types::events::{AreaKind, EventView};
use api_types::orders::SeatView;

use super::holders::{Field, Holders};
use crate::shop::Language;
use crate::shop::categories::letter_of;
use crate::shop::format::price;
use crate::shop::texts::fill;
use crate::texts::{HolderTexts, PageTexts};

pub struct Card {
    /// Letter of a ticket's colour; `None` for an extra or a donation.
    pub letter: Option<&'static str>,
    /// With the quantity, if the card stands for several.
    pub name: String,
    /// The ticket type; empty if there is none.
    pub kind: String,
    pub price: String,
    /// `Ticket 1 of 3`; empty without questions.
    pub position: String,
    pub fields: Vec<Field>,
}

/// Moves the fields of the single `tickets` from `holders` into their cards. Equal tickets without questions share a
/// card.
pub fn cards(language: Language, event: &EventView, tickets: &[SeatView], holders: Option<&mut Holders>) -> Vec<Card> {
    let (t, h) = (PageTexts::of(language), HolderTexts::of(language));
    let mut own = holders.map_or(Vec::new(), |it| {
        Vec::from_iter(it.groups.extract_if(.., |group| group.ticket.is_some()))
    });
    // The first ticket of each card, its number among the admissions, the card's quantity and its fields.
    let mut lines: Vec<(&SeatView, usize, u64, Vec<Field>)> = Vec::new();
    let mut admissions = 0;
    for (at, ticket) in tickets.iter().enumerate() {
        admissions += usize::from(!ticket.is_extra());
        let group = own.iter_mut().find(|it| it.ticket == Some(at));
        let fields = group.map_or(Vec::new(), |it| std::mem::take(&mut it.fields));
        let mut equal = lines.iter().map(|it| it.3.is_empty() && is_equal(it.0, ticket));
        match equal.position(|it| it).filter(|_| fields.is_empty()) {
            Some(known) => lines[known].2 += 1,
            None => lines.push((ticket, admissions, 1, fields)),
        }
    }
    let is_donation = |ticket: &SeatView| ticket.kind() == Some(AreaKind::Donation);
    lines.sort_by_key(|it| (it.0.is_extra(), is_donation(it.0)));
    let cards = lines.into_iter().map(|(ticket, number, count, fields)| {
        let name = event.label(ticket.area().unwrap_or(ticket.section()));
        let kind = ticket.ticket_type().map(|it| event.label(it));
        let kind = t.type_label(kind, ticket.is_complimentary());
        let is_ticket = !ticket.is_extra();
        Card {
            letter: is_ticket.then(|| letter_of(event, ticket.section())),
            name: if count == 1 || is_donation(ticket) {
                name.to_owned()
            } else {
                format!("{count} × {name}")
            },
            kind: kind.filter(|_| is_ticket).unwrap_or_default(),
            price: match (ticket.price() + ticket.credit()) * count {
                0 => t.free.to_owned(),
                amount => price(language, amount, &event.currency),
            },
            position: if is_ticket && !fields.is_empty() {
                fill(h.ticket_of, &[&number.to_string(), &admissions.to_string()])
            } else {
                String::new()
            },
            fields,
        }
    });
    cards.collect()
}

fn is_equal(one: &SeatView, other: &SeatView) -> bool {
    one.section() == other.section()
        && one.ticket_type() == other.ticket_type()
        && one.price() + one.credit() == other.price() + other.credit()
}
