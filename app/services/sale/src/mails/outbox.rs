//! Queueing of emails in the outbox of the people's store, from which the leader of the system group sends them.

use api_types::problem::Problem;
use base::Context;
use bytes::Bytes;
use catalogue::EventRecord;
use ledger::{BuyerId, EventId, OrderId, Timestamp};
use locale::Language;
use mail::{EventText, Message, Queued};
use people::{HouseId, PeopleCommand};

use crate::brand::{Brand, Letterhead};
use crate::email::Email;

/// How long an email with transferred tickets may wait in the outbox before it is dropped. The recipient does not lose
/// the tickets then, because they are also shown in the recipient's account.
pub(super) const TICKETS_MS: u64 = 14 * 86_400_000;

/// Encrypts an email about an event to the address `to` for the outbox. It gets its [`Letterhead`] when it is sent.
pub fn seal_email(context: &Context, record: &EventRecord, language: Language, to: String, email: &Email) -> Bytes {
    // This message is sent as it is if the event is gone by then.
    let brand = Brand::of_house(context, HouseId(record.organizer));
    let message = Message {
        to,
        subject: email.subject.clone(),
        text: email.plain(),
        sender: brand.as_ref().and_then(Brand::sender).map(str::to_owned),
        reply_to: brand.as_ref().and_then(Brand::reply_to),
        ..Message::default()
    };
    let mut text = EventText::new(record.plan.event, language.code(), message);
    text.layout = Some(serde_json::to_value(email).expect("texts can be written as JSON"));
    text.seal(&context.config.people, context.random_bytes())
}

/// Lays out an email that [`seal_email`] has queued. It stays plain text if its event was archived or deleted since.
pub(super) fn with_letterhead(context: &Context, text: EventText) -> Message {
    let Some(record) = text.event().and_then(|event| context.backend.event(event)) else {
        return text.message;
    };
    let (language, message) = (Language::parse(&text.language), text.message);
    // Another release may have queued no layout, or an unknown one. The plain text is complete in both cases.
    let layout = text.layout.and_then(|it| serde_json::from_value(it).ok());
    let email = layout.unwrap_or_else(|| Email {
        headline: message.subject.clone(),
        subject: message.subject,
        lead: message.text,
        ..Email::default()
    });
    Letterhead::of_event(context, &record, language.unwrap_or_default()).message(message.to, &email)
}

/// Queues an encrypted email (see [`people::Mail`]) in the outbox. The email counts towards the outbox quota of the
/// event's house.
///
/// The email is dropped if it has not been sent by `until`. That time must be a deadline from a replicated log, or come
/// from [`Context::mail_expiry`].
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
    let command = PeopleCommand::SendMail { person, mail, until };
    context.store_for(event, None, command).await.map(drop)
}

/// Queues an email with the tickets of an order that were transferred to a person.
pub async fn queue_tickets(context: &Context, event: EventId, holder: BuyerId, order: OrderId) -> Result<(), Problem> {
    let mail = Queued::seal_tickets(order, &context.config.people, context.random_bytes());
    let until = context.mail_expiry(TICKETS_MS).await?;
    queue_mail(context, event, holder, mail, until).await
}
