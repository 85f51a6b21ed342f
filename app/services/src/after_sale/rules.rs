//! An event's rules for transfers, returns and resale: validation and conversion to the API's types.

use api_types::after_sale::{AfterSaleRules, Jurisdiction, ReturnRules};
use api_types::problem::Problem;
use catalogue::{EventDetails, EventRecord, text};
use ledger::after_sale::{Returned, WHOLE};
use ledger::event::{AfterSale, EventPlan, Sale};
use ledger::{BuyerId, OrderId, TicketId, Timestamp};

use super::laws;
use crate::Context;

/// Resales end before the doors open, so that stewards without a connection know every ticket.
pub const RESALE_BEFORE_DOORS_MS: u64 = 3_600_000;

/// For events without a date.
const WITHOUT_DATE_MS: u64 = 365 * 86_400_000;

/// Checks the rules and writes them into `details`.
///
/// # Errors
/// The first field that is not valid.
pub(crate) fn apply_rules(
    rules: &AfterSaleRules,
    details: &mut EventDetails,
) -> Result<(), Problem> {
    for (name, terms) in [("returns", rules.returns), ("resale", rules.resale)] {
        if terms.is_some_and(|terms| terms.kept > WHOLE) {
            let field = format!("about.after_sale.{name}.kept");
            return Err(Problem::field(field, format!("0 to {WHOLE}")));
        }
    }
    if rules.resale.is_some_and(|terms| terms.as_credit) {
        let detail = "false: whoever sells a ticket on gets money";
        return Err(Problem::field("about.after_sale.resale.as_credit", detail));
    }
    let time = |name: &str, given: &Option<String>| {
        let field = format!("about.after_sale.{name}");
        let invalid = || Problem::field(field, "an RFC 3339 time since 1970");
        let at = given.as_deref();
        at.map(|at| text::parse_time(at).ok_or_else(invalid))
            .transpose()
    };
    details.returns_end_at = time("returns_end_at", &rules.returns_end_at)?;
    details.after_sale = AfterSale {
        is_personal: !rules.pass_on,
        ends_at: time("ends_at", &rules.ends_at)?.unwrap_or_default(),
        returns: rules.returns.map(ReturnRules::terms),
        resale: rules.resale.map(ReturnRules::terms),
        law: rules.law.map(Jurisdiction::law),
    };
    Ok(())
}

/// # Errors
/// The chosen law forbids a rule, or resale at this event has to wait for the end of an upgrade.
pub fn check_rules(
    context: &Context,
    plan: &EventPlan,
    details: &EventDetails,
) -> Result<(), Problem> {
    if details.after_sale.resale.is_some() && plan.is_spread() {
        context.require_feature(plan, ledger::version::AFTER_SALE)?;
    }
    laws::check(details)
}

/// What `holder` gets for tickets of an order under the terms of its purchase, whatever the deadline. `None` if they cannot be returned.
pub(crate) fn stated_refund(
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
    let is_lost = refund.credit > 0
        && is_by_office
        && buyer != holder
        && context.order_profile(buyer, id)?.is_none();
    Ok((!is_lost).then_some(refund))
}

/// Whether it is too late to return an order's tickets. The ledger does not know when an event takes place, and a shard learns of a cancellation
/// later than the catalogue, so the API decides this. After a cancellation every buyer gets the whole price.
pub(crate) fn have_returns_ended(
    context: &Context,
    record: &EventRecord,
    order: OrderId,
) -> Result<bool, Problem> {
    let bought_at = context.read(order.home(), |ledger, _| {
        let order = ledger.order(order);
        order.map_or(Vec::new(), |order| {
            ledger.times_of_purchase(order).collect()
        })
    })?;
    let now = context.backend.now();
    let is_cancelled = record.plan.rules.sale == Sale::Cancelled;
    Ok(is_cancelled || !record.details.is_in_return_period(&bought_at, now))
}

/// When tickets that are sold on come back to their holders.
pub(crate) fn end_of_resale(details: &EventDetails, now: Timestamp) -> Timestamp {
    match details.doors_at.or(details.starts_at) {
        Some(doors) => Timestamp(doors.0.saturating_sub(RESALE_BEFORE_DOORS_MS)),
        None => now.plus_ms(WITHOUT_DATE_MS),
    }
}
