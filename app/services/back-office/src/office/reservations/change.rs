//! Extending, moving, changing and renewing a reservation.
//!
//! A later deadline changes the order itself. Everything else opens an order with the same number in its place: at the
//! same event in one log entry, and at another event before the earlier order ends. So the customer has seats at every
//! moment.

use std::sync::Arc;

use api_types::orders::currency;
use api_types::problem::{Code, Problem};
use api_types::reservations::{ReservationChange, ReservationView};
use base::auth::AuditContext;
use base::idempotency::RequestKey;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use ledger::limits::HOLD_EXTENSION_MS_MAX;
use ledger::orders::Order;
use ledger::{Command, Timestamp};
use sale::orders::{FoundOrder, unknown_order};

use super::create::{announce, event_to_reserve};
use super::hand_over::hand_over;
use super::open::Opening;
use super::record::Request;
use super::{deadline, find, lines};

/// Changes an unpaid reservation. With `until`, it renews an expired one.
///
/// # Errors
/// After a refusal the reservation is as it was. After `OUTCOME_UNKNOWN`, the same request completes the change.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    id: &str,
    wanted: ReservationChange,
) -> Result<ReservationView, Problem> {
    let (found, from) = find::reservation(context, &caller, id).await?;
    let record = target_event(context, &caller, &found, &from, &wanted)?;
    let request = Request::new(context, audit, key);
    let opening = Opening {
        request: &request,
        caller: &caller,
        record: &record,
        buyer: found.buyer(),
        replaces: Some(&found),
    };
    let repeated = opening.repeated().await?;
    let is_repeated = repeated.is_some();
    let order = match repeated {
        Some(order) => order,
        None => {
            let order = match wanted.until {
                Some(_) => find::open_or_expired(context, &found)?,
                None => find::open(&found)?,
            };
            find::require_customer(context, &caller, &from, order.id).await?;
            find::require_unpaid(&order)?;
            let until = new_deadline(&order, &record, &wanted, context.backend.now())?;
            match lines::edit(&order, &from, &opening, &wanted, until)? {
                Some(content) => Box::pin(opening.open(&content)).await?,
                None => extend(&request, &order, until).await?,
            }
        }
    };
    Box::pin(complete(&opening, &order, is_repeated)).await?;
    announce(&request, &record, &order, wanted.send_email)
        .await
        .map_err(find::unfinished)
}

/// The event of the reservation after the change.
fn target_event(
    context: &Context,
    caller: &Caller,
    found: &FoundOrder,
    from: &EventRecord,
    wanted: &ReservationChange,
) -> Result<Arc<EventRecord>, Problem> {
    let same = text::id(from.plan.event.0);
    let record = event_to_reserve(context, caller, wanted.event_id.as_ref().unwrap_or(&same))?;
    if record.organizer != from.organizer {
        return Err(Problem::field("event_id", "an event of the same house"));
    }
    if record.plan.rules.currency != from.plan.rules.currency {
        let detail = format!("an event with prices in {}", currency(from));
        return Err(Problem::field("event_id", detail));
    }
    let now = context.backend.now();
    let has_ended = matches!(found, FoundOrder::Closed(_));
    let is_over = record.details.over_at().is_some_and(|end| end <= now);
    if is_over && (has_ended || record.plan.event != from.plan.event) {
        return Err(Problem::new(Code::SALE_CLOSED, "the event is over").at("event_id"));
    }
    Ok(record)
}

/// The deadline at `record`. An outage can have extended the order beyond the requested time, and beyond the limit.
fn new_deadline(
    order: &Order,
    record: &EventRecord,
    wanted: &ReservationChange,
    now: Timestamp,
) -> Result<Timestamp, Problem> {
    let present = order.until.min(deadline::latest(record, now));
    let until = wanted.until.as_deref();
    let until = until.map_or(Ok(present), |until| deadline::read_until(until, record, now))?;
    if until.plus_ms(HOLD_EXTENSION_MS_MAX) < present {
        return Err(Problem::field("until", "not before the present deadline"));
    }
    Ok(until.max(present))
}

async fn extend(request: &Request<'_>, before: &Order, until: Timestamp) -> Result<Order, Problem> {
    if until <= before.until {
        return Ok(before.clone());
    }
    let (context, order) = (request.context, before.id);
    let about = format!("{} until {}", text::id(order.0), text::time(until));
    request.record("reservation.extend", order, about, None).await?;
    let outcome = find::decide(context, order, Command::ExtendOrder { order, until }).await?;
    outcome.map_err(rejections::problem)?;
    let extended = find::current(context, order).await.map_err(find::unfinished)?;
    extended.ok_or_else(unknown_order)
}

/// Ends what is left of the order that `order` replaces, if it replaces one.
async fn complete(opening: &Opening<'_>, order: &Order, is_repeated: bool) -> Result<(), Problem> {
    let earlier = opening.replaces.map(FoundOrder::id);
    let Some(earlier) = earlier.filter(|id| *id != order.id) else {
        return Ok(());
    };
    let request = opening.request;
    if opening.instead_of().is_none() {
        hand_over(request.context, opening.record, earlier, order, is_repeated).await?;
    }
    opening.copy_file(order.id, true).await.map_err(find::unfinished)?;
    request.context.forget_orders(opening.buyer, vec![earlier]).await;
    Ok(())
}
