//! Payment references, which buyers quote in bank transfers, and the search for the orders that a bank statement refers
//! to.
//!
//! A reference is the order number followed by 40 bits of a hash of the buyer and the order number. When the box office
//! changes an order, the order gets a new id but keeps its buyer and number (ADR 0113), so its reference stays valid. A
//! reference is not secret: it only identifies the order that a transfer pays for.

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::Problem;
use bank::Reference;
use base::Context;
use base::input::id_of_key;
use ledger::orders::Order;
use people::HouseId;

const NUMBER_MASK: u128 = 0xff_ffff;
const HASH_BITS: u32 = 40;

/// An order that was found by its payment reference.
pub struct Referenced {
    pub order: Order,
    /// Whether the order is a reservation that has expired and can still be renewed. If so, the field `order` holds the
    /// order as it was just before it expired.
    pub is_expired: bool,
}

/// The payment reference that a buyer quotes in the bank transfer for `order`.
pub fn reference(order: &Order) -> Reference {
    let number = (order.id.0 & NUMBER_MASK) as u64;
    let hash = id_of_key("usher payment reference 1", order.buyer.0, &number.to_string());
    Reference::of_number(number << HASH_BITS | hash as u64 & ((1 << HASH_BITS) - 1))
}

/// Extracts the order number from the payment reference of a bank transfer; `None` if the reference does not have the
/// format that Usher issues.
pub fn order_number(reference: &Reference) -> Option<u128> {
    Some((reference.number()? >> HASH_BITS).into())
}

/// Finds the orders of a house that have these payment references, in the local replicas. Several orders share a
/// reference only if they have the same buyer and order number; unpaid orders are then listed first, sold ones next and
/// expired ones last. Cancelled orders and archived events are not searched.
///
/// The search visits all orders of the house, so it must not run on the threads of requests.
pub fn orders_of(
    context: &Context,
    house: HouseId,
    references: &[Reference],
) -> Result<BTreeMap<Reference, Vec<Referenced>>, Problem> {
    let wanted: BTreeSet<&Reference> = references.iter().collect();
    let numbers: BTreeSet<u128> = references.iter().filter_map(order_number).collect();
    let mut found = BTreeMap::<Reference, Vec<Referenced>>::new();
    let mut visit = |order: &Order, is_expired| {
        let own = numbers.contains(&(order.id.0 & NUMBER_MASK)).then(|| reference(order));
        if let Some(own) = own.filter(|own| wanted.contains(own)) {
            let (order, all) = (order.clone(), found.entry(own).or_default());
            // An order can expire between two reads, and is then visited twice.
            all.retain(|known| known.order.id != order.id);
            all.push(Referenced { order, is_expired });
        }
    };
    let events = context.backend.events();
    for record in events.iter().filter(|it| it.organizer == house.0) {
        let event = record.plan.event;
        for shard in record.plan.shards() {
            let mut next = Some(0);
            while let Some(cursor) = next {
                next = context.read(shard, |ledger, _| {
                    ledger.visit_orders_of(event, cursor, &mut |order: &Order| visit(order, false))
                })?;
            }
            context.read(shard, |ledger, _| {
                let expired = ledger.expired_reservations_of(event);
                expired.for_each(|order| visit(order, true));
            })?;
        }
    }
    for all in found.values_mut() {
        all.sort_by_key(|it| (it.is_expired, it.order.is_sold(), it.order.id));
    }
    Ok(found)
}
