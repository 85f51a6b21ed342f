//! History entries for exchanges.

use api_types::orders::Price;
use api_types::problem::Problem;
use base::Context;
use catalogue::{EventRecord, text};
use ledger::PlaceMask;
use ledger::journal::Totals;
use ledger::orders::Order;
use sale::orders::contact::{Contact, contact};

use super::entry::Entries;

pub fn add(context: &Context, record: &EventRecord, order: &Order, entries: &mut Entries) -> Result<(), Problem> {
    for link in order.exchanges() {
        let carried = context.read(order.id.home(), |ledger, _| {
            let postings = ledger.postings(order);
            Totals::of(postings.iter().filter(|it| it.seats == link.places))
                .money()
                .exchanged
        })?;
        let (kind, price) = match link.places {
            PlaceMask::NONE => ("exchanged_from", None),
            _ => ("exchanged_to", Some(Price::of(record, carried.0))),
        };
        entries.add(link.at, kind, |entry| {
            entry.order_id = Some(text::id(link.order.0));
            entry.by = contact(context, link.clerk).map(Contact::called);
            entry.price = price;
        });
    }
    Ok(())
}
