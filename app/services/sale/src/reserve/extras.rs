//! Limits for the extras of an online order.
//!
//! Purchase limits bound a buyer's orders with admissions. Orders of extras alone use no allowance and need no pass, so their extras
//! count together with those of the buyer's other unpaid orders.

use api_types::problem::{Code, Problem};
use api_types::reserve::ReserveRequest;
use base::Context;
use catalogue::{AreaDetails, EventRecord};
use ledger::limits::SEATS_PER_LEG_MAX;
use ledger::{BuyerId, OrderId, SectionNo};

use crate::orders::conditions::{self, Need};

/// The section of each requested place that is an extra.
fn requested(record: &EventRecord, request: &ReserveRequest) -> Vec<SectionNo> {
    let wants = request.general_admission.iter();
    let named = wants.filter_map(|it| Some((record.section_no(&it.section)?, it.count)));
    let extras = named.filter(|(section, _)| record.plan.is_extra(*section));
    extras
        .flat_map(|(section, count)| std::iter::repeat_n(section, count.into()))
        .collect()
}

/// Whether a request has extras and no admission.
pub(super) fn are_alone(record: &EventRecord, request: &ReserveRequest) -> bool {
    let is_extra = |name| {
        record
            .section_no(name)
            .is_some_and(|it| record.plan.is_extra(it))
    };
    let wants = &request.general_admission;
    (1..=ledger::limits::LEGS_PER_ORDER_MAX).contains(&wants.len())
        && request.seat_ids.is_empty()
        && wants.iter().all(|it| is_extra(&it.section))
}

/// The first requested extra whose limit per order is exceeded by the request plus the `held` places, together with that limit. `None`
/// if all are within their limits.
fn above_max<'a>(
    record: &'a EventRecord,
    request: &ReserveRequest,
    held: &[SectionNo],
) -> Option<(&'a AreaDetails, usize)> {
    let wanted = requested(record, request);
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
    above_max(record, request, &[]).map_or(Ok(()), |(area, max)| {
        let problem = Problem::new(
            Code::TOO_MANY_SEATS,
            format!("at most {max} of this extra in one order"),
        );
        Err(problem.with("max", max).with("area", &*area.name))
    })
}

/// Checks a request that has only extras ([`are_alone`]): the buyer must hold a ticket where one is needed, and stay within the limits
/// over all unpaid orders. The order `ignored`, which the request replaces or has opened, is not counted.
pub(super) async fn check_alone(
    context: &Context,
    record: &EventRecord,
    request: &ReserveRequest,
    buyer: BuyerId,
    ignored: Option<OrderId>,
) -> Result<(), Problem> {
    let places = Vec::from_iter(requested(record, request).into_iter().map(|it| (it, 0)));
    conditions::check_order(context, record, buyer, &places, &[Need::Ticket]).await?;
    context.catch_up_event(&record.plan).await?;
    let mut held = Vec::new();
    for shard in record.plan.shards() {
        context.read(shard, |ledger, _| {
            let orders = ledger.orders_of_buyer(record.plan.event, buyer).into_iter();
            let unpaid =
                orders.filter(|it| !it.is_sold() && !it.is_by_office() && Some(it.id) != ignored);
            for leg in unpaid.flat_map(|it| it.legs.iter()) {
                held.extend((0..leg.count()).filter_map(|_| leg.named_section()));
            }
        })?;
    }
    above_max(record, request, &held).map_or(Ok(()), |(area, max)| {
        let detail =
            format!("at most {max} of this extra in your unpaid orders; pay or cancel them first");
        Err(Problem::new(Code::ALLOWANCE_EXCEEDED, detail).with("area", &*area.name))
    })
}
