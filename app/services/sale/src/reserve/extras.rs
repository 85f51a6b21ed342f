//! Quantity limits for extras, such as parking, in online orders.
//!
//! An order that contains only extras needs no queue pass and does not count towards the event's purchase limits. To
//! keep one buyer from holding all extras, each extra's limit per order is then applied to the sum of the buyer's
//! unpaid orders.

use api_types::problem::{Code, Problem};
use api_types::reserve::ReserveRequest;
use base::Context;
use catalogue::{AreaDetails, EventRecord};
use ledger::limits::SEATS_PER_LEG_MAX;
use ledger::orders::Order;
use ledger::{BuyerId, OrderId, SectionNo};

use crate::orders::conditions::{self, Need};

/// Returns the sections of the extras in a hold request, with one entry for each requested unit.
fn requested(record: &EventRecord, request: &ReserveRequest) -> Vec<SectionNo> {
    let wants = request.general_admission.iter();
    let named = wants.filter_map(|it| Some((record.section_no(&it.section)?, it.count)));
    let extras = named.filter(|(section, _)| record.plan.is_extra(*section));
    extras
        .flat_map(|(section, count)| std::iter::repeat_n(section, count.into()))
        .collect()
}

/// Whether a hold request contains only extras, such as parking, and no admission tickets.
pub(super) fn are_alone(record: &EventRecord, request: &ReserveRequest) -> bool {
    let is_extra = |name| record.section_no(name).is_some_and(|it| record.plan.is_extra(it));
    let wants = &request.general_admission;
    (1..=ledger::limits::LEGS_PER_ORDER_MAX).contains(&wants.len())
        && request.seat_ids.is_empty()
        && wants.iter().all(|it| is_extra(&it.section))
}

/// Finds the first extra in `wanted` that exceeds its limit per order, and returns the extra and its limit. The units
/// in `held`, which the buyer already holds, count towards the limit. Returns `None` if no limit is exceeded.
fn above_max<'a>(
    record: &'a EventRecord,
    wanted: &[SectionNo],
    held: &[SectionNo],
) -> Option<(&'a AreaDetails, usize)> {
    wanted.iter().find_map(|section| {
        let area = record.details.area_of(*section)?;
        let max = area.order_max.map_or(SEATS_PER_LEG_MAX, usize::from);
        let own = wanted
            .iter()
            .chain(held)
            .filter(|it| area.sections().any(|tier| tier == **it));
        (own.count() > max).then_some((area, max))
    })
}

pub(super) fn check_max(record: &EventRecord, request: &ReserveRequest) -> Result<(), Problem> {
    above_max(record, &requested(record, request), &[]).map_or(Ok(()), |(area, max)| {
        let problem = Problem::new(
            Code::TOO_MANY_SEATS,
            format!("at most {max} of this extra in one order"),
        );
        Err(problem.with("max", max).with("area", &*area.name))
    })
}

/// Checks a hold request that contains only extras ([`are_alone`]). If an extra requires an admission ticket, the buyer
/// must have one. The requested extras and those in the buyer's unpaid orders must together stay within each extra's
/// limit. The order `ignored` is not counted; it is the order that this request replaces or has just opened.
pub(super) async fn check_alone(
    context: &Context,
    record: &EventRecord,
    request: &ReserveRequest,
    buyer: BuyerId,
    ignored: Option<OrderId>,
) -> Result<(), Problem> {
    check_wanted(context, record, &requested(record, request), buyer, ignored).await
}

/// As [`check_alone`], for a buyer who takes over `order` under the id `new_order`. An order with an admission ticket
/// always passes.
pub(super) async fn check_taken_over(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    buyer: BuyerId,
    new_order: OrderId,
) -> Result<(), Problem> {
    if order.admission_count(&record.plan) > 0 {
        return Ok(());
    }
    let wanted = Vec::from_iter(order.held_seats().into_iter().map(|(section, _)| section));
    check_wanted(context, record, &wanted, buyer, Some(new_order)).await
}

async fn check_wanted(
    context: &Context,
    record: &EventRecord,
    wanted: &[SectionNo],
    buyer: BuyerId,
    ignored: Option<OrderId>,
) -> Result<(), Problem> {
    let places = Vec::from_iter(wanted.iter().map(|it| (*it, 0)));
    conditions::check_order(context, record, buyer, &places, &[Need::Ticket]).await?;
    context.catch_up_event(&record.plan).await?;
    let mut held = Vec::new();
    for shard in record.plan.shards() {
        context.read(shard, |ledger, _| {
            let orders = ledger.orders_of_buyer(record.plan.event, buyer).into_iter();
            let unpaid = orders.filter(|it| !it.is_sold() && !it.is_by_office() && Some(it.id) != ignored);
            for leg in unpaid.flat_map(|it| it.legs.iter()) {
                held.extend((0..leg.count()).filter_map(|_| leg.named_section()));
            }
        })?;
    }
    above_max(record, wanted, &held).map_or(Ok(()), |(area, max)| {
        let detail = format!("at most {max} of this extra in your unpaid orders; pay or cancel them first");
        Err(Problem::new(Code::ALLOWANCE_EXCEEDED, detail).with("area", &*area.name))
    })
}
