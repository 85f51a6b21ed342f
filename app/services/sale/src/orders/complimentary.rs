//! Check that the caller has the right to issue the complimentary tickets that an order would have after a change.

use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::identity::{Caller, Role};
use catalogue::EventRecord;
use ledger::Money;
use ledger::orders::Order;

use super::conditions::Place;

/// Checks that the caller may change an order so that it has the complimentary tickets `after`. `before` is the order
/// before the change.
///
/// Staff with the right `orders` may issue any complimentary ticket. Other callers may only replace an existing
/// complimentary ticket with a ticket for the same event and with the same or a lower list price. For example, a
/// cashier can move a guest from a seat of €40 to a seat of €30, but not to a seat of €50 or to another date.
pub fn require_right(
    context: &Context,
    caller: &Caller,
    record: &EventRecord,
    before: Option<&Order>,
    after: &[Place],
) -> Result<(), Problem> {
    let before = before.filter(|order| order.event == record.plan.event);
    let lines = before.map_or(Vec::new(), Order::lines).into_iter();
    let lines = lines.filter(|line| line.is_complimentary);
    let before = Vec::from_iter(lines.map(|line| (line.section, line.price.ticket_type)));
    let is_covered = |are_extras: bool| {
        let [before, after] = [&before[..], after].map(|it| list_prices(record, it, are_extras));
        after.len() <= before.len() && after.iter().zip(&before).all(|(new, old)| new <= old)
    };
    if is_covered(false) && is_covered(true) {
        return Ok(());
    }
    let required = context.require(caller, Task::Orders, record);
    required.map_err(|problem| match caller.role {
        Role::Buyer if problem.code() == Code::FORBIDDEN => {
            let detail = "only the box office changes a complimentary ticket";
            Problem::new(Code::FORBIDDEN, detail)
        }
        _ => problem,
    })
}

/// Returns the list prices of the tickets in `places`, highest first. If `are_extras` is true, only extras such as
/// parking are included. Otherwise, only admission tickets are included.
fn list_prices(record: &EventRecord, places: &[Place], are_extras: bool) -> Vec<Option<Money>> {
    let plan = &record.plan;
    let places = places.iter().filter(|it| plan.is_extra(it.0) == are_extras);
    let prices = places.map(|(section, kind)| plan.section(*section)?.price_of_type(*kind));
    let mut prices: Vec<_> = prices.collect();
    prices.sort_unstable_by(|one, next| next.cmp(one));
    prices
}
