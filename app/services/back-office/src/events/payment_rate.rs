//! Limit of a waiting room's admission rate: what the accounts of its house can serve together.

use api_types::problem::{Code, FieldCause, Problem};
use base::Context;
use catalogue::backend::read_catalogue;
use ledger::EventId;
use ledger::events::EventRules;
use payments::PaymentGateway;

/// Most people buy within this time after the opening.
const RUSH_MS: u64 = 3_600_000;

/// A rate that was lowered is at least this part of what the account serves, also if other events use all of it:
/// payments above the limit are delayed and not lost.
const LEAST_PART: u64 = 10;

/// Lowers the rate at which a waiting room admits people to what the house's accounts can serve. Events that open at
/// about the same time and have an account in common share the limit.
///
/// # Errors
/// The rate is above what may be asked for. `field` names it in the request. `NOT_READY` if this node can use no
/// account of the house.
pub(crate) fn fit(
    context: &Context,
    event: EventId,
    house: u128,
    rules: &mut EventRules,
    field: &str,
) -> Result<(), Problem> {
    if rules.queue.is_some()
        && let Err(name) = context.accounts.of_house(house)
    {
        let detail = format!("this node's settings lack the payment account `{name}`");
        return Err(Problem::new(Code::NOT_READY, detail));
    }
    let accepted = sum_of_limits(context, house, |it| it.orders_per_minute_accepted());
    let Some((served, accepted)) = served(context, house).zip(accepted) else {
        return Ok(());
    };
    let accounts = |house| {
        let usable = context.accounts.of_house(house).into_iter();
        usable.flat_map(|(first, second)| std::iter::once(first).chain(second))
    };
    let events: Vec<_> = read_catalogue(&*context.backend, |it| it.events().cloned().collect());
    let shares_account = |other| accounts(other).any(|it| accounts(house).any(|own| own.name == it.name));
    let others = events.iter().filter(|it| shares_account(it.organizer));
    let others = others.map(|record| &record.plan);
    // The waiting rooms of a tour's nights stay closed during its phases.
    let tour = rules.phase().and(rules.tour.as_ref()).map(|it| it.id);
    let others =
        others.filter(|it| it.is_phase() || Some(it.tour_id()) != tour && it.rules.phases_until() <= it.rules.opens_at);
    let others = others.filter(|plan| {
        let apart_ms = plan.rules.opens_at.0.abs_diff(rules.opens_at.0);
        plan.event != event && !plan.rules.sale.is_over() && apart_ms < RUSH_MS
    });
    let others: u64 = others.map(|plan| rate_of(&plan.rules)).sum();
    let left = |limit: u32| u64::from(limit).saturating_sub(others);
    let asked = rate_of(rules);
    if asked > left(accepted) {
        let max = left(accepted);
        return Err(Problem::invalid(
            field,
            FieldCause::AdmissionRateTooHigh { max, served },
        ));
    }
    let least = u64::from(served).div_ceil(LEAST_PART);
    let fitting = asked.min(left(served).max(least));
    if let Some(queue) = &mut rules.queue
        && fitting < asked
    {
        tracing::info!(asked, fitting, "the payment account serves fewer people a minute");
        queue.admit_per_minute = u32::try_from(fitting).unwrap_or(u32::MAX);
    }
    Ok(())
}

/// The orders per minute that the accounts of a house serve together. `None` if one of them has no limit.
pub(crate) fn served(context: &Context, house: u128) -> Option<u32> {
    sum_of_limits(context, house, |it| it.orders_per_minute())
}

fn sum_of_limits(context: &Context, house: u128, limit: fn(&dyn PaymentGateway) -> Option<u32>) -> Option<u32> {
    let (first, second) = context.accounts.of_house(house).ok()?;
    let mut accounts = std::iter::once(first).chain(second);
    accounts.try_fold(0, |sum: u32, it| Some(sum.saturating_add(limit(&*it.gateway)?)))
}

fn rate_of(rules: &EventRules) -> u64 {
    let queue = rules.queue.as_ref();
    queue.map_or(0, |queue| queue.admit_per_minute.into())
}
