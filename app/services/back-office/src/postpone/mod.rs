//! Postponement of an event, with a preview of each time that moves.
//!
//! Phases and reservations are saved before the event. A request that fails in between has therefore announced nothing,
//! and its repetition still finds the distance by which the other times move.
//!
//! One command for all would be a transaction across groups. Times are not stored relative to the start, because a tier
//! that has ended would open again. The request repeats the results of its preview: the event's version covers neither
//! phases nor the passing of time. A plain change of the start still moves an event, as released programs expect, but
//! keeps the opening of the sale, phases, promo codes and reservations.
//!
//! | module | contents |
//! |---|---|
//! | `timetable` | every time of the event, before and after |
//! | `orders` | the deadlines of unpaid orders, and the people who get an email |

mod orders;
mod timetable;

use std::sync::Arc;

use after_sale::holders::resales::reschedule_resales;
use api_types::events::{ChangeQuery, PostponeRequest, Postponement, REASON_CHARS_MAX};
use api_types::problem::{Code, FieldCause, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::text_fields::lines;
use catalogue::{CatalogueCommand, CorrectEvent, EventRecord, text};
use ledger::Timestamp;
use ledger::events::Sale;
use sale::events::tour::Members;

use self::orders::Unpaid;
use self::timetable::Timetable;
use crate::events::announcement::announced_change;
use crate::events::areas::plan_sections;
use crate::events::change::save;
use crate::events::production::catch_up;
use crate::events::resale_laws;
use crate::letters::manage::check_limit;
use crate::office::reservations::deadline::{extend_reservation, shorten_reservations};
use crate::phases::reschedule::move_phases;

/// Five years. A longer delay is probably a mistyped year, and its emails could not be recalled.
const DELAY_MS_MAX: u64 = 5 * 366 * 24 * 3_600_000;

/// Moves an event and its times to another start. With `check`, it only answers with the preview.
///
/// # Errors
/// `VERSION_CONFLICT` if a time differs from `expected`. After an unknown outcome, the same request completes the
/// postponement.
pub async fn postpone(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    ChangeQuery { check }: ChangeQuery,
    request: PostponeRequest,
) -> Result<Postponement, Problem> {
    let event = base::events::parse_event_id(event_id)?;
    catch_up(context).await?;
    let record = context.event_to_change(event).await?;
    context.require(&caller, Task::Sale, &record)?;
    let (start, reason) = read_request(&request, &record, context.backend.now())?;
    context.catch_up_event(&record.plan).await?;
    let (mut members, unpaid) = (Members::of(context, &record), Unpaid::of(context, &record)?);
    let may_sell = |night: &Arc<EventRecord>| context.require(&caller, Task::Sale, night).is_ok();
    let may_move_phases = members.nights.iter().all(may_sell);
    let may_extend = context.require(&caller, Task::Counter, &record).is_ok();

    let is_scheduled = context.is_scheduled(&record);
    let mut table = Timetable::new(&record, is_scheduled, start, context.backend.now());
    table.add_phases(&members, may_move_phases);
    table.add_orders(&record, &unpaid, may_extend);
    table.choose(&request)?;
    let times = table.view();
    let has_conflict = times.iter().any(|time| time.conflicts);
    if !has_conflict {
        command(context, &record, &table, &reason)?;
    }
    if check {
        let (own, version) = (context.clone(), record.plan.version);
        let count = move || orders::notified(&own, &record);
        let notified = Some(context.calculations.run(None, count).await??);
        return Ok(Postponement {
            version,
            times,
            notified,
        });
    }
    if has_conflict {
        let detail = "some times would change places; the preview marks them with `conflicts`";
        return Err(Problem::field("moves", detail));
    }

    let moved = Arc::new(table.apply(&record)?);
    for night in members.nights.iter_mut().filter(|it| it.plan.event == event) {
        night.clone_from(&moved);
    }
    let changes = table.phase_changes(&members);
    Box::pin(move_phases(context, &audit, &members, &changes)).await?;
    if table.extends_reservations() {
        for order in &unpaid.reservations {
            let until = table.reservation_deadline(&moved, order.until);
            if until > order.until {
                Box::pin(extend_reservation(context, &moved, order, until)).await?;
            }
        }
    }
    let about = format!("{} postponed to {}", text::id(event.0), text::time(start));
    let entry = audit.entry(context, "event.change", about);
    let change = |record: &EventRecord| command(context, record, &table, &reason);
    let version = save(context, event, &entry, change).await?;
    reschedule_resales(context, event).await?;
    Box::pin(crate::office::delayed::reschedule(context, event)).await?;
    Box::pin(shorten_reservations(context, event)).await?;
    Ok(Postponement {
        version,
        times,
        notified: None,
    })
}

/// The new start, and the reason.
fn read_request(
    request: &PostponeRequest,
    record: &EventRecord,
    now: Timestamp,
) -> Result<(Timestamp, String), Problem> {
    check_movable(record, now)?;
    let start = text::parse_time(&request.starts_at);
    let start = start.ok_or_else(|| Problem::field("starts_at", "an RFC 3339 time since 1970"))?;
    if start <= now {
        return Err(Problem::invalid("starts_at", FieldCause::TimeInPast));
    }
    if start.since_ms(record.details.starts_at.unwrap_or(now)) > DELAY_MS_MAX {
        return Err(Problem::field(
            "starts_at",
            "at most five years after the present start",
        ));
    }
    let (given, max) = (request.reason.as_deref(), REASON_CHARS_MAX);
    let reason = lines(given.unwrap_or_default(), max);
    let reason = reason.ok_or_else(|| Problem::invalid("reason", FieldCause::TextInvalid { max }))?;
    Ok((start, reason))
}

fn check_movable(record: &EventRecord, now: Timestamp) -> Result<(), Problem> {
    let detail = match record.details.starts_at {
        _ if record.plan.rules.sale == Sale::Cancelled => "the event is cancelled",
        None => "the event has no date; set `about.starts_at` instead",
        Some(start) if start <= now => "the event has begun",
        Some(_) => return Ok(()),
    };
    Err(Problem::new(Code::TRANSITION_ILLEGAL, detail))
}

/// The command that moves the times in the event's own record; `None` if it already has the new start.
fn command(
    context: &Context,
    record: &EventRecord,
    table: &Timetable,
    reason: &str,
) -> Result<Option<CatalogueCommand>, Problem> {
    if table.is_done(record) {
        return Ok(None);
    }
    check_movable(record, context.backend.now())?;
    if !reason.is_empty() {
        // A reason is free text for all holders. Postponements have no counter, but each one adds a version of the
        // invoiced details.
        let changes = record.details.invoiced_before.len();
        check_limit(context, &[record.plan.event], changes).map_err(|it| it.at("reason"))?;
    }
    let EventRecord {
        mut plan,
        name,
        venue,
        details,
        ..
    } = table.apply(record)?;
    resale_laws::check(&details)?;
    plan_sections(&[], &details, plan.first_shard(), &mut plan.sections)?;
    let change = announced_change(context, record, name, venue, details)?;
    Ok(change.map(|mut change| {
        reason.clone_into(&mut change.details.change_reason);
        CatalogueCommand::CorrectEvent(Box::new(CorrectEvent {
            change,
            rules: plan.rules,
            sections: plan.sections,
        }))
    }))
}
