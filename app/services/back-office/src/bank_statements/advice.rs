//! Reasons of listed payments, by the present state of their orders.
//!
//! An entry keeps the reason of its last comparison. Its order can be paid in another way since, get another price, or
//! end.

use api_types::bank::{BankEntryView, BankReason};
use api_types::problem::Problem;
use bank::Reference;
use sale::bank_transfer::orders_of;

use super::records::{Books, Entry, Record};
use super::{booking, debits};

/// It searches the orders of the house, so it must not run on the threads of requests.
pub(super) fn views(books: &Books, entries: &[Record<Entry>]) -> Result<Vec<BankEntryView>, Problem> {
    let references: Vec<Reference> = entries.iter().filter_map(awaited_order).collect();
    let orders = if references.is_empty() {
        Default::default()
    } else {
        orders_of(&books.context, books.house, &references)?
    };
    let view = |entry: &Record<Entry>| {
        let mut view = debits::view(books, entry)?;
        let Some(reference) = awaited_order(entry) else {
            return Ok(view);
        };
        let Some(found) = orders.get(&reference).and_then(|all| all.first()) else {
            // The order was cancelled, or its event is archived. An excess can be the rest of a booking.
            view.reason = view
                .reason
                .filter(|it| *it == BankReason::Excess)
                .or(Some(BankReason::Late));
            return Ok(view);
        };
        let claim = books.claim(found.order.id)?.content;
        if !(claim.is_taken && entry.content.reason == BankReason::Excess) {
            let mut entry = entry.clone();
            let standing = booking::relate(&books.context, &mut entry, &found.order)?;
            view.reason = booking::obstacle(&entry.content, &claim, standing);
            view.price = entry.content.price;
        }
        Ok(view)
    };
    entries.iter().map(view).collect()
}

/// The reference of the entry's order, if the entry is listed because it differs from the price.
fn awaited_order(entry: &Record<Entry>) -> Option<Reference> {
    use BankReason::{Currency, Excess, Short};
    let entry = &entry.content;
    let differs = matches!(entry.reason, Short | Excess | Currency) && entry.restores.is_none();
    Reference::parse(entry.reference.as_deref().filter(|_| differs)?)
}
