//! Event name, venue, time, seller and tax as they were when an order was paid.

use api_types::problem::{Code, Problem};
use base::Context;
use base::context::replicas::CURRENT_MS_MAX;
use catalogue::version::DOCUMENTS_FIXED;
use catalogue::{EventDetails, EventRecord, InvoiceFacts};
use ledger::events::Sale;
use ledger::invoices::Invoice;

use crate::events::about::place_line;

/// So long before its opening, a sale counts as open.
const MARGIN_MS: u64 = 60_000;

/// So many changes are kept without a look at the orders. Further ones count towards the limit only if there can be an invoice.
const ALWAYS_KEPT: usize = 32;

pub(super) fn facts(name: &str, venue: &String, details: &EventDetails) -> InvoiceFacts {
    InvoiceFacts {
        name: name.to_owned(),
        place: place_line([venue, &details.address, &details.town].map(Some)),
        starts_at: details.starts_at,
        time_zone: details.time_zone.clone(),
        seller: match details.seller.is_empty() {
            true => details.shop_name.clone(),
            false => details.seller.clone(),
        },
        tax: details.tax.clone(),
    }
}

/// The details printed on invoices with this [`Invoice::facts`](ledger::invoices::Invoice::facts); `None` if this replica has not applied the
/// change yet that the order's shard knows.
pub fn of_invoice(record: &EventRecord, number: u8) -> Option<InvoiceFacts> {
    let before = &record.details.invoiced_before;
    match usize::from(number) {
        present if present == before.len() => {
            Some(facts(&record.name, &record.venue, &record.details))
        }
        earlier => before.get(earlier).cloned(),
    }
}

/// The facts of an order's first invoice.
///
/// # Errors
/// `NOT_READY` if this replica lacks the facts of any of the order's invoices.
pub fn of_order(record: &EventRecord, invoice: &Invoice) -> Result<InvoiceFacts, Problem> {
    let known = record.details.invoiced_before.len();
    let mut further = invoice.further.iter();
    let has_all = further.all(|further| usize::from(further.facts) <= known);
    let first = of_invoice(record, invoice.facts).filter(|_| has_all);
    first.ok_or_else(not_received)
}

/// The refusal of a request that needs what [`of_invoice`] lacks.
fn not_received() -> Problem {
    let detail = "this node has not received the event's latest change";
    Problem::new(Code::NOT_READY, detail).retry_after_s(1)
}

/// The value for [`EventDetails::shop_name`]; `None` below the cluster version that stores it.
pub fn shop_name(context: &Context) -> Option<String> {
    (context.backend.version() >= DOCUMENTS_FIXED).then(|| context.config.shop.name.clone())
}

/// Preserves the details printed on existing invoices if `after` changes them.
///
/// # Errors
/// It was changed too often.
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
    if let Some(shop_name) = shop_name(context) {
        let earlier = after.invoiced_before.iter_mut().chain([&mut before]);
        for unnamed in earlier.filter(|it| it.seller.is_empty()) {
            unnamed.seller.clone_from(&shop_name);
        }
        after.shop_name = shop_name;
    }
    let kept = after.invoiced_before.len();
    if facts(name, venue, after) == before || (kept >= ALWAYS_KEPT && is_unsold(context, record)) {
        return Ok(());
    }
    if kept >= usize::from(u8::MAX) {
        let detail =
            "name, place, time, seller and tax were changed 255 times, and invoices keep each";
        return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail));
    }
    after.invoiced_before.push(before);
    Ok(())
}

/// Whether the sale has not opened, and current replicas of all shards show that the box office has no order either.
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
