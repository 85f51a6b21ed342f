//! A new reservation.

use std::collections::BTreeSet;
use std::sync::Arc;

use api_types::problem::{Code, Problem};
use api_types::reservations::{ReservationRequest, ReservationView};
use base::Context;
use base::auth::{AuditContext, Task};
use base::idempotency::RequestKey;
use base::identity::Caller;
use catalogue::{EventRecord, text};
use ledger::orders::Order;
use sale::orders::FoundOrder;

use super::deadline::{fit, read_until};
use super::open::{Content, Opening, Source};
use super::record::Request;
use super::seats::Wish;
use super::{documents, find, tickets, view};
use crate::office::customer::Customer;
use crate::office::reminders::remind_of;

/// Reserves the tickets of a customer or a group as one order.
pub async fn create(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    event: &str,
    wanted: ReservationRequest,
) -> Result<ReservationView, Problem> {
    let record = event_to_reserve(context, &caller, event)?;
    // This is known before the customer is stored.
    if wanted.tickets.iter().any(|it| it.complimentary && it.count > 0) {
        context.require(&caller, Task::Orders, &record)?;
    }
    let customer = Customer::read(context, Some(&wanted.name), wanted.email.as_deref(), wanted.language)?;
    let name = customer.name.as_deref();
    let name = name.ok_or_else(|| Problem::field("name", "the customer or the group"))?;
    let request = Request::new(context, audit, key);
    let opening = Opening {
        request: &request,
        caller: &caller,
        record: &record,
        buyer: customer.buyer(record.plan.event, &request.key),
        replaces: None,
    };
    let order = match opening.repeated().await? {
        Some(order) => order,
        None => {
            let kinds = tickets::read(&record, &wanted.tickets, &[], &[])?;
            let wish = Wish::read(&record, &wanted.seat_ids, &wanted.sections, kinds.len())?;
            let until = read_until(&wanted.until, &record, context.backend.now())?;
            let profile = customer.sealed_profile(context);
            let content = Content {
                source: Source::Entered { name, profile },
                tickets: tickets::continued(&kinds, &[], &[]),
                kept: Vec::new(),
                wish: wish.unwrap_or(Wish::Together(BTreeSet::new())),
                until,
            };
            Box::pin(opening.open(&content)).await?
        }
    };
    announce(&request, &record, &order, wanted.send_email)
        .await
        .map_err(find::unfinished)
}

/// An event at which the caller can reserve seats.
pub(super) fn event_to_reserve(context: &Context, caller: &Caller, id: &str) -> Result<Arc<EventRecord>, Problem> {
    let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event");
    let record = context.event_on_sale(text::parse_event(id).ok_or_else(unknown)?)?;
    context.require(caller, Task::Counter, &record)?;
    if context.is_archive() {
        return Err(Problem::new(Code::SALE_CLOSED, "the sale has ended"));
    }
    Ok(record)
}

/// Plans the reminder of a new or changed reservation, and may send its confirmation.
pub(super) async fn announce(
    request: &Request<'_>,
    record: &EventRecord,
    order: &Order,
    sends_email: bool,
) -> Result<ReservationView, Problem> {
    // A change of the event's times may have missed an order that was being opened.
    let order = &fit(request.context, order).await?;
    let found = FoundOrder::Open(Box::new(order.clone()));
    remind_of(request.context, record, &found).await?;
    if sends_email {
        Box::pin(documents::send(request, record, order)).await?;
    }
    view::of(request.context, record, order, true)
}
