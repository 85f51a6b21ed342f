//! The emails with the tickets of an event that is protected against resale.
//!
//! They use the reminders' queue, which has one entry for each person. That entry is the email of the person's first
//! order. The emails of further orders are put into the outbox before the entry is finished, so a change of leader can
//! repeat one, but loses none.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use ledger::mail::MailReason;
use ledger::{BuyerId, EventId, OrderId};
use mail::{Message, NoMessage, TicketWriter};
use people::HouseId;
use sale::mails::HolderMails;
use sale::mails::outbox::queue_tickets;
use sale::tickets::delivery::delivered_later;

use super::reminder::EventReminder;

/// Emails all tickets at once after the protection was turned off, unless they were sent. `before` is the event with
/// the protection.
pub(crate) async fn deliver_now(context: &Context, before: &EventRecord) -> Result<(), Problem> {
    let now = context.backend.now();
    if EventReminder::delivery_of(before, now).is_some_and(|it| it.is_stored(context)) {
        return Ok(());
    }
    let delivery = EventReminder::delivery_at(before.plan.event, now);
    delivery.store(context, HouseId(before.organizer)).await
}

/// The email of the first of a person's orders.
pub(super) async fn first_message(
    context: &Context,
    delivery: EventReminder,
    person: BuyerId,
    orders: &BTreeSet<OrderId>,
) -> Result<Message, NoMessage> {
    let record = context.backend.event(delivery.event);
    let record = record.filter(|record| delivery.is_present_delivery(record));
    let (record, order) = record.zip(orders.first()).ok_or(NoMessage::NotWanted)?;
    if delivered_later(context, *order, &record).is_some() {
        return Err(NoMessage::NotNow("the tickets are withheld".to_owned()));
    }
    let context = context.clone();
    let writer = HolderMails { context };
    writer.tickets(*order, person, MailReason::Tickets).await
}

/// Queues the emails of a person's other orders.
pub(super) async fn queue_others(
    context: &Context,
    event: EventId,
    person: BuyerId,
    orders: &BTreeSet<OrderId>,
) -> Result<(), Problem> {
    for order in orders.iter().skip(1) {
        queue_tickets(context, event, person, *order).await?;
    }
    Ok(())
}
