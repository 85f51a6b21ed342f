//! Distribution of an order's postings over its seats.
//!
//! The order list and the sales list add up these entries, and the entries of an order add up to its income. An entry
//! has the time of its posting, so past days do not change. Tickets that change without a posting take the time of
//! their document. Free tickets have neither, and take their [`VoidTime`], or that of their sale if an earlier
//! release has changed them.

use ledger::invoices::Invoice;
use ledger::journal::{Posting, PostingKind, VoidTime};
use ledger::orders::Order;
use ledger::{PlaceMask, SectionNo, Timestamp};

/// A seat or a standing place of an order. Amounts are in minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seat {
    pub section: SectionNo,
    pub ticket_type: u8,
    /// Without a reduction.
    pub full_price: i64,
    pub price: i64,
    /// Whether its ticket has another seat now.
    pub is_moved: bool,
}

/// In the order of the lines of a day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EntryKind {
    Sale,
    Move,
    Refund,
    /// No ticket became void, or more was refunded than the tickets had cost.
    OtherRefund,
    FailedPayment,
    Chargeback,
    ChargebackReversed,
    /// A refund is no longer owed, because the customer's bank has taken the money.
    Offset,
}

/// A change of the tickets that are sold, or of the income.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    pub at: Timestamp,
    pub kind: EntryKind,
    /// `None` for money that belongs to the order as a whole.
    pub seat: Option<Seat>,
    pub tickets: i64,
    /// Minor units; negative if the income falls.
    pub amount: i64,
}

/// An amount as lists, closings and statements show it: signed, and limited to 64 bits.
pub fn whole(amount: impl Into<i128>) -> i64 {
    let amount: i128 = amount.into();
    amount.clamp(i64::MIN.into(), i64::MAX.into()) as i64
}

/// The seats of an order by their places, returned and moved ones included.
pub fn seats(order: &Order) -> Vec<Seat> {
    let (mut seats, moved) = (Vec::new(), order.moved_places());
    for leg in order.held_legs() {
        for ordinal in 0..leg.seats.count() as u8 {
            let price = order.seat_price(leg.leg.into(), ordinal);
            seats.push(Seat {
                section: leg.section,
                ticket_type: price.map_or(0, |price| price.ticket_type),
                full_price: whole(leg.price_each.0),
                price: whole(price.map_or(leg.price_each, |price| price.price).0),
                is_moved: moved.overlaps(only(seats.len())),
            });
        }
    }
    seats
}

/// Empty until the order is paid.
pub fn entries(order: &Order, postings: &[Posting], void_times: &[VoidTime]) -> Vec<Entry> {
    if !order.was_paid() {
        return Vec::new();
    }
    let seats = seats(order);
    let mut distribution = Distribution {
        since: vec![order.ordered_at(); seats.len()],
        seats,
        invoice: order.invoice().unwrap_or_default(),
        postings: postings.iter().map(|it| (*it, whole(it.income()))).collect(),
        void_times: void_times.to_vec(),
        entries: Vec::new(),
    };
    distribution.add_sale(order.opened_places(), order.ordered_at());
    for moved in order.moves() {
        let places = moved.from.iter().zip(usize::from(moved.to)..);
        let (from, to) = places.fold((PlaceMask::NONE, PlaceMask::NONE), |(all_from, all_to), (from, to)| {
            (all_from.with(PlaceMask::of(*from)), all_to.with(only(to)))
        });
        distribution.add_move(from, to);
    }
    distribution.add_returns(order.void_places());
    distribution.finish()
}

/// The set that has only the place with this index.
fn only(place: usize) -> PlaceMask {
    u8::try_from(place).map_or(PlaceMask::NONE, PlaceMask::of)
}

/// The entries of one order while they are collected.
struct Distribution {
    seats: Vec<Seat>,
    /// When each seat was sold, or a ticket was moved to it.
    since: Vec<Timestamp>,
    invoice: Invoice,
    /// Each with the part of its income that is not in an entry yet.
    postings: Vec<(Posting, i64)>,
    void_times: Vec<VoidTime>,
    entries: Vec<Entry>,
}

impl Distribution {
    fn add_sale(&mut self, places: PlaceMask, ordered_at: Timestamp) {
        let is_sale = |posting: &Posting| posting.kind.is_purchase() && posting.seats.overlaps(places);
        let mut postings = self.postings.iter().map(|(posting, _)| posting);
        let at = postings.find(|it| is_sale(it)).map_or(ordered_at, |it| it.at);
        let price = self.add_seats(EntryKind::Sale, at, places, 1);
        let (paid, _) = self.take(price, is_sale);
        self.add_money(EntryKind::Sale, at, paid - price);
    }

    fn add_move(&mut self, from: PlaceMask, to: PlaceMask) {
        let difference = self.price(to) - self.price(from);
        // Surcharges of earlier releases name no seats, or those of the sale.
        let (posted, posted_at) = self.take(difference, |posting| {
            if difference > 0 {
                posting.kind == PostingKind::Payment
            } else {
                posting.seats.overlaps(from)
            }
        });
        let mut further = self.invoice.further.iter();
        let invoiced = further.find(|further| further.seats.overlaps(to));
        let sold_at = self.places(from).map(|place| self.since[place]).max();
        let at = posted_at
            .or(invoiced.map(|further| further.issued.at()))
            .or(self.voided_at(from))
            .or(sold_at)
            .unwrap_or_default();
        self.add_seats(EntryKind::Move, at, from, -1);
        self.add_seats(EntryKind::Move, at, to, 1);
        // A lower price is not refunded again if the money has gone back in advance.
        self.add_money(EntryKind::Move, at, posted - difference);
    }

    fn add_returns(&mut self, places: PlaceMask) {
        for place in self.places(places) {
            let seat = self.seats[place];
            let (mut tickets, mut price) = (-1, seat.price);
            // The price of one seat can go back to several payments.
            for (posting, left) in &mut self.postings {
                let amount = (*left).clamp(-price, 0);
                let is_named = posting.seats.overlaps(only(place)) && !posting.kind.is_purchase();
                if !is_named || (tickets, amount) == (0, 0) {
                    continue;
                }
                self.entries.push(Entry {
                    at: posting.at,
                    kind: match posting.kind {
                        PostingKind::FailedPayment => EntryKind::FailedPayment,
                        _ => EntryKind::Refund,
                    },
                    seat: Some(seat),
                    tickets,
                    amount,
                });
                (*left, price, tickets) = (*left - amount, price + amount, 0);
            }
            if tickets != 0 {
                let at = self.voided_at(only(place)).unwrap_or(self.since[place]);
                self.entries.push(Entry {
                    at,
                    kind: EntryKind::Refund,
                    seat: Some(seat),
                    tickets,
                    amount: 0,
                });
            }
        }
    }

    /// Adds the money that belongs to no seat.
    fn finish(mut self) -> Vec<Entry> {
        for (posting, left) in std::mem::take(&mut self.postings) {
            let kind = match posting.kind {
                PostingKind::Payment => EntryKind::Sale,
                PostingKind::FailedPayment => EntryKind::FailedPayment,
                PostingKind::Chargeback if posting.is_reversal => EntryKind::ChargebackReversed,
                PostingKind::Chargeback => EntryKind::Chargeback,
                PostingKind::Offset => EntryKind::Offset,
                _ => EntryKind::OtherRefund,
            };
            self.add_money(kind, posting.at, left);
        }
        self.entries
    }

    /// Takes up to `amount` from the wanted postings that have its sign. Returns what they had, and the time of the
    /// first one.
    fn take(&mut self, amount: i64, is_wanted: impl Fn(&Posting) -> bool) -> (i64, Option<Timestamp>) {
        let (mut taken, mut first) = (0, None);
        for (posting, left) in &mut self.postings {
            let missing = amount - taken;
            let part = (*left).clamp(missing.min(0), missing.max(0));
            if part != 0 && is_wanted(posting) {
                (*left, taken) = (*left - part, taken + part);
                first = first.or(Some(posting.at));
            }
        }
        (taken, first)
    }

    /// Adds (`tickets` is 1) or removes (-1) each of these seats at its price. Returns the sum of the prices.
    fn add_seats(&mut self, kind: EntryKind, at: Timestamp, places: PlaceMask, tickets: i64) -> i64 {
        for place in self.places(places) {
            let seat = self.seats[place];
            self.since[place] = at;
            self.entries.push(Entry {
                at,
                kind,
                seat: Some(seat),
                tickets,
                amount: tickets * seat.price,
            });
        }
        self.price(places)
    }

    fn add_money(&mut self, kind: EntryKind, at: Timestamp, amount: i64) {
        if amount != 0 {
            self.entries.push(Entry {
                at,
                kind,
                seat: None,
                tickets: 0,
                amount,
            });
        }
    }

    fn places(&self, mask: PlaceMask) -> impl Iterator<Item = usize> + use<> {
        (0..self.seats.len()).filter(move |place| mask.overlaps(only(*place)))
    }

    fn price(&self, places: PlaceMask) -> i64 {
        let prices = self.places(places).map(|place| self.seats[place].price);
        prices.sum()
    }

    fn voided_at(&self, places: PlaceMask) -> Option<Timestamp> {
        let mut corrections = self.invoice.corrections.iter();
        let correction = corrections.find(|correction| correction.seats.overlaps(places));
        let stored = self.void_times.iter().rfind(|it| it.seats.overlaps(places));
        correction.map(|it| it.issued.at()).or(stored.map(|it| it.at))
    }
}
