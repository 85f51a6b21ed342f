//! A buyer's entries for an event, which outlive the order.
//!
//! The cookie of the current order has its quantities, ticket types and promo code, for one session. Names, answers and
//! the billing address stay in the people's store under the order's id. `seats/successor.rs` applies all of them to the
//! next order, and records the differences, which the checkout names.
//!
//! The entries apply for a day. A replicated record would follow the buyer to another browser, but every reservation
//! would write to the system group. Names are not in the cookie, because they can exceed it and an erasure would not
//! reach them.

use api_types::events::EventView;
use api_types::orders::{OrderView, SeatView, TicketAnswers};
use serde::{Deserialize, Serialize};

use crate::shop::Visitor;
use crate::shop::areas::{counted_name, product_name};
use crate::shop::format::price;
use crate::shop::texts::fill;
use crate::shop::visitor::session;
use crate::texts::EntryTexts;

pub const LIFETIME_S: u64 = 24 * 3_600;

/// The id of a seat or the name of a standing section, the name of the ticket type or an empty text, and the quantity.
pub type Line = (String, String, u8);

#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Entries {
    /// See [`session::name`].
    session: String,
    until_s: u64,
    /// In the sequence of the order's answers.
    pub lines: Vec<Line>,
    /// Empty without a promo code.
    pub code: String,
    /// In minor units, with the part that credit pays.
    pub total: u64,
    pub differences: Vec<Difference>,
    /// Whether a checkout has shown the order and its differences.
    pub is_shown: bool,
    /// The number of tickets whose `lines` were too long for the cookie.
    pub unlisted: usize,
    /// Whether answers were sent after the order had ended. `late_entries.rs` keeps them.
    pub has_late_answers: bool,
}

/// An entry of the earlier attempt that the order lacks.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Difference {
    Code(String),
    TicketType(String),
    /// With section and quantity.
    Extra(String, u8),
    /// Some names or answers have no ticket.
    Answers,
    /// The people's store did not answer in time, or a cookie had no room.
    NotCopied,
    /// The earlier total for as many tickets.
    Total(u64),
}

fn session_of(visitor: &Visitor) -> String {
    session::name(visitor.caller().token.as_deref().unwrap_or_default())
}

/// Place and ticket type of a seat, or of equal standing places.
pub fn ticket_of(seat: &SeatView) -> (&str, &str) {
    let place = seat.seat_id().unwrap_or(seat.section());
    (place, seat.ticket_type().unwrap_or_default())
}

fn lines(seats: &[SeatView]) -> Vec<Line> {
    let each = seats.iter();
    counted(each.flat_map(|it| std::iter::repeat_n(ticket_of(it), it.ticket_count().into())))
}

fn counted<'a>(tickets: impl Iterator<Item = (&'a str, &'a str)>) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    for (place, kind) in tickets {
        match lines.last_mut() {
            Some(last) if last.0 == place && last.1 == kind => last.2 = last.2.saturating_add(1),
            _ => lines.push((place.to_owned(), kind.to_owned(), 1)),
        }
    }
    lines
}

/// Place and ticket type of each ticket.
fn tickets(lines: &[Line]) -> Vec<(&str, &str)> {
    let mut tickets = Vec::new();
    for (place, kind, count) in lines {
        tickets.extend(std::iter::repeat_n((&**place, &**kind), (*count).into()));
    }
    tickets
}

/// One entry for each ticket, in the sequence of the order's answers.
///
/// An order's view counts equal places of a section together, so its sequence can differ from the one by which answers
/// and ticket types are stored. Without `answers`, the view's sequence is kept.
pub fn single_tickets(order: &OrderView, answers: &[TicketAnswers]) -> Vec<SeatView> {
    let mut left: Vec<&SeatView> = order.seat_of_each_ticket().collect();
    let (mut tickets, mut answers) = (Vec::new(), answers.iter());
    while let Some(section) = left.first().map(|it| it.section().to_owned()) {
        let kind = answers.next().and_then(|it| it.ticket_type.as_deref());
        let is_next = |it: &&SeatView| it.section() == section && it.ticket_type() == kind;
        let at = left.iter().position(is_next).unwrap_or(0);
        let mut ticket = left.remove(at).clone();
        if let SeatView::Standing(places) = &mut ticket {
            places.count = 1;
        }
        tickets.push(ticket);
    }
    tickets
}

fn total(seats: &[SeatView]) -> u64 {
    let each = |it: &SeatView| (it.price() + it.credit()) * u64::from(it.ticket_count());
    seats.iter().map(each).sum()
}

/// Whether a place is the section of an extra or a donation.
pub fn is_extra(event: &EventView, place: &str) -> bool {
    let name = product_name(event, place);
    event.areas.iter().any(|it| it.name == name && it.is_extra())
}

impl Entries {
    pub fn new(visitor: &Visitor, seats: &[SeatView], code: &str) -> Self {
        Self {
            session: session_of(visitor),
            until_s: visitor.shop.now().0 / 1_000 + LIFETIME_S,
            lines: lines(seats),
            code: code.to_owned(),
            total: total(seats),
            ..Self::default()
        }
    }

    /// The entries without the names of places and ticket types. The next checkout says that details are missing.
    pub fn abridged(mut self) -> Self {
        self.unlisted += self.tickets().len();
        self.lines.clear();
        for difference in &mut self.differences {
            if matches!(difference, Difference::TicketType(_) | Difference::Extra(..)) {
                *difference = Difference::NotCopied;
            }
        }
        self.differences.dedup();
        self
    }

    /// Gives the tickets these `types`, if there is one for each.
    pub fn set_types(&mut self, types: &[String]) {
        let tickets = self.tickets();
        if tickets.len() == types.len() {
            let typed = tickets.into_iter().zip(types).map(|((place, old), new)| {
                // An empty one belongs to an extra.
                (place, if old.is_empty() { old } else { new.as_str() })
            });
            self.lines = counted(typed);
        }
    }

    pub fn belong_to(&self, visitor: &Visitor) -> bool {
        visitor.shop.now().0 / 1_000 < self.until_s && self.session == session_of(visitor)
    }

    /// Place and ticket type of each ticket and extra.
    pub fn tickets(&self) -> Vec<(&str, &str)> {
        tickets(&self.lines)
    }

    /// The present entries of a held order. The `known` ones contribute their sequence, and the differences that still
    /// apply.
    pub fn of_order(visitor: &Visitor, event: &EventView, order: &OrderView, known: Option<Self>) -> Self {
        let code = order.voucher.as_ref().map_or("", |used| &used.code);
        let mut entries = Self::new(visitor, &order.seats, code);
        let Some(known) = known else {
            return entries;
        };
        let [mut one, mut other] = [known.tickets(), entries.tickets()];
        one.sort_unstable();
        other.sort_unstable();
        let has_same_tickets = one == other;
        // A buyer who changes the order has read the differences.
        if !known.is_shown || has_same_tickets && known.code == entries.code {
            let has_extra = |section: &str| {
                let name = product_name(event, section);
                order.seats.iter().any(|it| it.area() == Some(name))
            };
            let applies = |it: &Difference| match it {
                Difference::Code(_) => code.is_empty(),
                Difference::Extra(section, _) => !has_extra(section),
                Difference::Total(earlier) => *earlier != total(&order.seats),
                Difference::TicketType(_) | Difference::Answers | Difference::NotCopied => true,
            };
            entries.differences = known.differences.into_iter().filter(applies).collect();
        }
        if has_same_tickets {
            entries.lines = known.lines;
        }
        entries.is_shown = known.is_shown;
        entries
    }

    /// Records that the checkout shows these `tickets`, which are in the sequence of the answers.
    pub fn shown_with(self, tickets: &[SeatView]) -> Self {
        Self {
            lines: lines(tickets),
            is_shown: true,
            ..self
        }
    }

    /// The entries after the checkout's form has changed the order. Its ticket `types` are in the sequence of the
    /// answers.
    pub fn changed_to(&self, order: &OrderView, types: Vec<String>) -> Self {
        let mut seats = single_tickets(order, &[]);
        let has_types = !types.is_empty();
        for (seat, name) in seats.iter_mut().zip(types) {
            if let SeatView::Standing(places) = seat {
                places.ticket_type = Some(name);
            }
        }
        let code = order.voucher.as_ref().map_or("", |used| &used.code);
        let mut changed = Self {
            code: code.to_owned(),
            total: total(&order.seats),
            ..self.clone()
        };
        if has_types {
            (changed.lines, changed.unlisted) = (lines(&seats), 0);
        }
        if changed != *self {
            changed.differences.clear();
        }
        changed
    }

    /// The differences as sentences.
    pub fn notices(&self, visitor: &Visitor, event: &EventView) -> Vec<String> {
        let e = EntryTexts::of(visitor.language);
        let money = |amount| price(visitor.language, amount, &event.currency);
        let sentence = |it: &Difference| match it {
            Difference::Code(code) => fill(e.code, &[code]),
            Difference::TicketType(name) => fill(e.ticket_type, &[event.label(name)]),
            Difference::Extra(section, count) => fill(e.extra, &[&counted_name(event, section, (*count).into())]),
            Difference::Answers => e.answers.to_owned(),
            Difference::NotCopied => e.not_copied.to_owned(),
            Difference::Total(earlier) => fill(e.total, &[&money(self.total), &money(*earlier)]),
        };
        self.differences.iter().map(sentence).collect()
    }
}
