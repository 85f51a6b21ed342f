//! Evaluation of an event's rules for returns and resale at a given time.

use api_types::problem::Problem;
use base::Context;
use catalogue::{EventDetails, EventRecord};
use ledger::after_sale::Returned;
use ledger::events::Sale;
use ledger::{BuyerId, OrderId, TicketId, Timestamp};

/// Resale ends this many milliseconds before the doors open. A resale creates a new ticket, and scanners that work
/// offline need time to download it.
pub const RESALE_BEFORE_DOORS_MS: u64 = 3_600_000;

/// How long a resale listing lasts if the event has no date.
const WITHOUT_DATE_MS: u64 = 365 * 86_400_000;

/// Calculates what would be refunded if `holder` returned `tickets`. The refund terms from the time of purchase apply,
/// and the deadline for returns is not checked. For example, if the house keeps 10 %, a ticket of €50 gives a refund of
/// €45. `None` if the tickets cannot be returned.
pub fn stated_refund(
    context: &Context,
    id: OrderId,
    tickets: &[TicketId],
    holder: BuyerId,
) -> Result<Option<Returned>, Problem> {
    let found = context.read(id.home(), |ledger, _| {
        let order = ledger.order(id)?;
        let refund = ledger.refund_by_rules(id, tickets)?;
        Some((refund, order.buyer, order.is_by_office()))
    })?;
    let Some((refund, buyer, is_by_office)) = found else {
        return Ok(None);
    };
    // Credit goes to the order's buyer. A customer who has left no email address at the counter could never spend it.
    let is_lost =
        refund.credit.is_positive() && is_by_office && buyer != holder && context.order_profile(buyer, id)?.is_none();
    Ok((!is_lost).then_some(refund))
}

/// Whether it is too late for a holder to return an order's tickets. This is checked here because the ledger does not
/// store the event's date.
///
/// Tickets of a cancelled event cannot be returned either, because a return could cost the buyer money. If the house
/// keeps 10 % on returns, returning a ticket of €50 would refund €45, whereas the cancellation refunds all €50.
pub fn have_returns_ended(context: &Context, record: &EventRecord, order: OrderId) -> Result<bool, Problem> {
    let bought_at = context.read(order.home(), |ledger, _| {
        let order = ledger.order(order);
        order.map_or(Vec::new(), |order| ledger.times_of_purchase(order).collect())
    })?;
    let now = context.backend.now();
    let is_cancelled = record.plan.rules.sale == Sale::Cancelled;
    Ok(is_cancelled || !record.details.is_in_return_period(&bought_at, now))
}

/// The time at which unsold resale listings end and their tickets go back to the holders.
pub fn end_of_resale(details: &EventDetails, now: Timestamp) -> Timestamp {
    match details.doors_at.or(details.starts_at) {
        Some(doors) => Timestamp(doors.0.saturating_sub(RESALE_BEFORE_DOORS_MS)),
        None => now.plus_ms(WITHOUT_DATE_MS),
    }
}
