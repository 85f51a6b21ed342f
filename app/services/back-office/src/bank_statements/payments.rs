//! Index from a payer or a text to the orders that a payment has paid. A reversal repeats both, and may name no order
//! or another one.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry::{Occupied, Vacant};

use api_types::bank::BankParty;
use api_types::problem::Problem;
use ledger::{Money, OrderId};
use serde::{Deserialize, Serialize};

use super::records::{Books, Content, Entry, Record};

/// Orders in one record. A clerk names any others.
pub(super) const ORDERS_MAX: usize = 28;

/// The order, the low bits of the id of the entry that has paid it, and [`Entry::subject`].
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Booked(pub u128, pub u64, pub u64);

/// The latest bookings of the payments with one amount, and one payer or subject.
#[derive(Serialize, Deserialize)]
pub(super) struct Bookings(Vec<Booked>);

impl Content for Bookings {
    const TAG: u8 = 7;
}

/// The IBAN, or else the name. Empty if a statement has neither.
pub(super) fn payer(party: &BankParty) -> &str {
    if party.iban.is_empty() {
        &party.name
    } else {
        &party.iban
    }
}

fn payer_id(books: &Books, party: &BankParty, amount: Money) -> Option<u128> {
    let payer = Some(payer(party)).filter(|it| !it.is_empty())?;
    Some(books.id_of(&format!("paid {amount} by {payer}")))
}

fn subject_id(books: &Books, subject: u64, amount: Money) -> Option<u128> {
    (subject != 0).then(|| books.id_of(&format!("paid {amount} for {subject}")))
}

/// The bookings of payments with this amount: those with the same subject, and those of the same payer.
pub(super) fn find(books: &Books, amount: Money, subject: u64, party: &BankParty) -> Result<[Vec<Booked>; 2], Problem> {
    let read = |id: Option<u128>| -> Result<Vec<Booked>, Problem> {
        let record = id.map(|id| books.get::<Bookings>(id)).transpose()?;
        Ok(record.flatten().map_or(Vec::new(), |it| it.content.0))
    };
    Ok([
        read(subject_id(books, subject, amount))?,
        read(payer_id(books, party, amount))?,
    ])
}

/// Notes in `changed` that an entry has paid an order.
pub(super) fn add(
    books: &Books,
    changed: &mut BTreeMap<u128, Record<Bookings>>,
    entry: &Record<Entry>,
    order: OrderId,
) -> Result<(), Problem> {
    let (amount, subject) = (entry.content.stated(), entry.content.subject);
    // The reference alone finds its own order.
    let is_plain = subject == books.subject(entry.content.reference.as_deref());
    let by_subject = subject_id(books, subject, amount).filter(|_| !is_plain);
    for id in by_subject.into_iter().chain(payer_id(books, &entry.party, amount)) {
        let new = || Record::new(id, Bookings(Vec::new()), BankParty::default());
        let record = match changed.entry(id) {
            Occupied(known) => known.into_mut(),
            Vacant(free) => free.insert(books.get(id)?.unwrap_or_else(new)),
        };
        let all = &mut record.content.0;
        all.retain(|it| it.0 != order.0);
        all.push(Booked(order.0, entry.id as u64, subject));
        all.drain(..all.len().saturating_sub(ORDERS_MAX));
    }
    Ok(())
}
