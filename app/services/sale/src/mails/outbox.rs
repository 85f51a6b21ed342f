//! Queueing of emails in the outbox of the people's store, from which the leader of the system group sends them.

use api_types::problem::Problem;
use base::Context;
use bytes::Bytes;
use ledger::{BuyerId, EventId, OrderId, Timestamp};
use mail::Queued;
use people::PeopleCommand;

/// How long the email with transferred tickets is worth sending. The recipient also has them in their account.
pub(super) const TICKETS_MS: u64 = 14 * 86_400_000;

/// `mail` is encrypted, see [`people::Mail`]. It counts for the house of `event`.
pub async fn queue_mail(
    context: &Context,
    event: EventId,
    person: BuyerId,
    mail: Bytes,
    until: Timestamp,
) -> Result<(), Problem> {
    if !context.config.shop.sends_mail {
        return Ok(());
    }
    let command = PeopleCommand::SendMail {
        person,
        mail,
        until,
    };
    context.store_for(event, None, command).await.map(drop)
}

/// Queues an email with the tickets of an order that were transferred to a person.
pub async fn queue_tickets(
    context: &Context,
    event: EventId,
    holder: BuyerId,
    order: OrderId,
) -> Result<(), Problem> {
    let mail = Queued::seal_tickets(order, &context.config.people, context.random_bytes());
    let until = context.backend.now().plus_ms(TICKETS_MS);
    queue_mail(context, event, holder, mail, until).await
}
