//! Membership of events in productions (ADR 0110).
//!
//! Requests name another event, never a production's id. So only events of the same house can share one.

use std::sync::Arc;

use api_types::problem::Problem;
use api_types::productions::PRODUCTION_DATES_MAX;
use base::auth::Task;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::blocks::is_blocked;
use catalogue::{CatalogueRejection, EventDetails, EventRecord, ProductionId, text};
use ledger::EventId;

use super::shift::Shift;
use crate::vouchers::inherit::{copy_to, is_inherited};

/// The dates that are not archived, the earliest first.
pub(crate) fn dates(context: &Context, production: ProductionId) -> Vec<Arc<EventRecord>> {
    let mut dates = context.live().backend.events();
    dates.retain(|it| it.production() == production);
    dates.sort_by_key(|it| (it.details.starts_at, it.plan.event));
    dates
}

/// Waits for the dates and changes that other nodes have acknowledged.
pub(crate) async fn catch_up(context: &Context) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    context.live().backend.catch_up(SYSTEM, deadline).await?;
    Ok(())
}

/// Makes a new event a date of the event `original`, with its promo codes and its terms for bank transfer.
pub(super) async fn inherit(
    context: &Context,
    caller: &Caller,
    original: &str,
    record: &mut EventRecord,
) -> Result<(), Problem> {
    catch_up(context).await?;
    // A draft can outlive the event from which it was copied.
    let is_deleted = |event| read_catalogue(&*context.backend, |it| it.is_deleted(event));
    if text::parse_event(original).is_some_and(is_deleted) {
        return Ok(());
    }
    let original = joinable(context, caller, record, original).await?;
    record.details.production = Some(original.production());
    check_date(context, record.plan.event, &record.venue, &record.details)?;
    record.plan.rules.bank_transfer = original.plan.rules.bank_transfer;
    inherit_blocks(&original, record);
    let (now, vouchers) = (context.backend.now(), original.plan.rules.vouchers.iter());
    for voucher in vouchers.filter(|it| is_inherited(it, now)) {
        let copy = copy_to(voucher, &original, record);
        record.plan.rules.vouchers.extend(copy);
    }
    Ok(())
}

/// Seats that are blocked at both dates get the same names. Release times keep their distance from the start.
fn inherit_blocks(original: &EventRecord, record: &mut EventRecord) {
    let base_names = |it: &EventRecord| it.section_names[..it.plan.base_section_count()].to_vec();
    if original.details.chart != record.details.chart || base_names(original) != base_names(record) {
        return;
    }
    let start = record.details.starts_at.unwrap_or(record.plan.rules.opens_at);
    let shift = Shift::new(&original.details, original.plan.rules.opens_at, start);
    record.details.blocks = shift.details(&original.details).blocks;
    let sections = &record.plan.sections;
    record.details.retain_named_seats(|seat| is_blocked(sections, seat));
}

/// Refuses a date that the production has already. The catalogue also decides between concurrent requests.
pub(crate) fn check_date(
    context: &Context,
    event: EventId,
    venue: &str,
    details: &EventDetails,
) -> Result<(), Problem> {
    if read_catalogue(&*context.live().backend, |it| it.has_same_date(event, venue, details)) {
        Err(rejections::catalogue(CatalogueRejection::DateExists))
    } else {
        Ok(())
    }
}

/// The production of `event` after a request with this `date_of`; `None` if it stays.
pub(super) async fn after_change(
    context: &Context,
    caller: &Caller,
    event: EventId,
    date_of: &str,
) -> Result<Option<ProductionId>, Problem> {
    catch_up(context).await?;
    let record = context.event_to_change(event).await?;
    context.require(caller, Task::Sale, &record)?;
    if date_of.is_empty() {
        let dates = dates(context, record.production());
        let has_others = dates.iter().any(|it| it.plan.event != event);
        return Ok(has_others.then(|| ProductionId(context.random_id())));
    }
    let other = joinable(context, caller, &record, date_of).await?;
    Ok(Some(other.production()).filter(|it| *it != record.production()))
}

/// The event `other`, if the caller may add `record` to its production.
async fn joinable(
    context: &Context,
    caller: &Caller,
    record: &EventRecord,
    other: &str,
) -> Result<Arc<EventRecord>, Problem> {
    let unknown = || Problem::field("date_of", "no event of the same house");
    let other = text::parse_event(other).and_then(|it| context.any_event(it));
    let other = other
        .filter(|it| it.organizer() == record.organizer)
        .ok_or_else(unknown)?;
    let other = context.whole_record(&other).await?;
    context.require(caller, Task::Sale, &other)?;
    let mut dates = dates(context, other.production());
    dates.retain(|it| it.plan.event != record.plan.event);
    if dates.len() >= PRODUCTION_DATES_MAX {
        let detail = format!("at most {PRODUCTION_DATES_MAX} dates; archive past ones");
        return Err(Problem::field("date_of", detail));
    }
    Ok(other)
}
