//! Snapshots of the event details that invoices print: name, venue, time, seller, tax rates and the days of areas. An
//! invoice keeps the details that applied when its order was paid.

use api_types::problem::{Code, Problem};
use base::Context;
use base::context::replicas::CURRENT_MS_MAX;
use catalogue::{AreaDetails, EventDetails, EventRecord, InvoiceFacts, InvoicedArea};
use ledger::events::Sale;
use ledger::invoices::Invoice;
use ledger::orders::Order;

use crate::events::about::place_line;

/// Safety margin for clock differences between nodes. An event is treated as possibly having invoices from this many
/// milliseconds before its sale opens.
const MARGIN_MS: u64 = 60_000;

/// Limits needless growth of an event's history of invoice details, such as name, venue and seller. Until the history
/// has this many versions, every edit of those details adds one. After that, an edit adds a version only if the event
/// may already have orders, whose invoices need the old details.
const ALWAYS_KEPT: usize = 32;

pub(super) fn facts(name: &str, venue: &String, details: &EventDetails) -> InvoiceFacts {
    let area = |area: &AreaDetails| InvoicedArea {
        days: area.days.clone(),
        starts_at: details.days_of_area(area).next().map(|day| day.starts_at),
        tax_rate: area.tax_rate.clone(),
    };
    InvoiceFacts {
        name: name.to_owned(),
        place: place_line([venue, &details.address, &details.town].map(Some)),
        starts_at: details.starts_at,
        time_zone: details.time_zone.clone(),
        seller: if details.seller.is_empty() {
            details.shop_name.clone()
        } else {
            details.seller.clone()
        },
        tax: details.tax.clone(),
        areas: details.areas.iter().map(area).collect(),
    }
}

/// The event details printed on invoices whose [`Invoice::facts`](ledger::invoices::Invoice::facts) is `number`. `None`
/// if the local catalogue replica does not have that version of the event yet.
pub fn of_invoice(record: &EventRecord, number: u8) -> Option<InvoiceFacts> {
    let present = || facts(&record.name, &record.venue, &record.details);
    let since = record.details.invoiced_before.get(usize::from(number)..)?;
    let Some((own, later)) = since.split_first() else {
        return Some(present());
    };
    // An area that was added later takes its details from the first version that has it.
    let mut own = own.clone();
    let present = (own.areas.len() < record.details.areas.len()).then(present);
    for later in later.iter().chain(&present) {
        let added = later.areas.iter().skip(own.areas.len());
        own.areas.extend(added.cloned());
    }
    Some(own)
}

/// The event details, such as name, venue and seller, that are printed on an order's first invoice.
///
/// # Errors
/// `NOT_READY` if this replica does not yet have one of the order's sections, or the version of the event details that
/// one of the order's invoices uses.
pub fn of_order(record: &EventRecord, order: &Order, invoice: &Invoice) -> Result<InvoiceFacts, Problem> {
    let known = record.details.invoiced_before.len();
    let (mut further, mut legs) = (invoice.further.iter(), order.held_legs().into_iter());
    let has_all = further.all(|further| usize::from(further.facts) <= known)
        && legs.all(|leg| record.plan.section(leg.section).is_some());
    let first = of_invoice(record, invoice.facts).filter(|_| has_all);
    first.ok_or_else(not_received)
}

/// Builds the error `NOT_READY` for the case that an invoice refers to a version of the event that this node has not
/// received yet.
pub fn not_received() -> Problem {
    let detail = "this node has not received the event's latest change";
    Problem::new(Code::NOT_READY, detail).retry_after_s(1)
}

/// Keeps existing invoices unchanged when an event is edited. `after` are the event's details after the edit. If the
/// edit alters anything that invoices print, the previous values are added to the history in `after`.
///
/// # Errors
/// `TRANSITION_ILLEGAL` if 255 versions are stored already.
pub fn keep(
    context: &Context,
    record: &EventRecord,
    name: &str,
    venue: &String,
    after: &mut EventDetails,
) -> Result<(), Problem> {
    if (name, venue, &*after) == (record.name.as_str(), &record.venue, &record.details) {
        return Ok(());
    }
    let mut before = facts(&record.name, &record.venue, &record.details);
    let earlier = after.invoiced_before.iter_mut().chain([&mut before]);
    for unnamed in earlier.filter(|it| it.seller.is_empty()) {
        unnamed.seller.clone_from(&context.config.shop.name);
    }
    after.shop_name = context.seller_of_house(record.organizer);
    let kept = after.invoiced_before.len();
    let present = facts(name, venue, after);
    // No invoice names an area that is being added, unless it was a standing section without days and rate before.
    let added = after.areas.iter().zip(&present.areas).skip(before.areas.len());
    before.areas.extend(added.map(|(area, stated)| {
        if area.sections().any(|it| record.plan.section(it).is_some()) {
            InvoicedArea::default()
        } else {
            stated.clone()
        }
    }));
    if present == before || (kept >= ALWAYS_KEPT && is_unsold(context, record)) {
        return Ok(());
    }
    if kept >= usize::from(u8::MAX) {
        let detail = "name, place, time, seller and tax were changed 255 times, and invoices keep each";
        return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail));
    }
    after.invoiced_before.push(before);
    Ok(())
}

/// Whether it is certain that an event has no orders yet. That requires that its sale has not opened, and that
/// up-to-date replicas of all shards have no order for it, not even from the box office.
fn is_unsold(context: &Context, record: &EventRecord) -> bool {
    let (event, rules) = (record.plan.event, &record.plan.rules);
    let is_unused = |shard| {
        context.read(shard, |ledger, freshness| {
            freshness.age_ms <= CURRENT_MS_MAX && !ledger.has_orders_of(event)
        }) == Ok(true)
    };
    let router = context.backend.router();
    rules.sale == Sale::Scheduled
        && rules.tour.is_none()
        && context.backend.now().plus_ms(MARGIN_MS) < rules.opens_at
        && router.is_some_and(|router| router.shards().all(is_unused))
}
