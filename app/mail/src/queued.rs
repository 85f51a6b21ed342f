//! Content of an email in the outbox of the people's store: the whole message, or a reference from which it is written
//! later.
//!
//! A mail with tickets is written when it is sent. Its files are too large for the log, and would be out of date if the
//! ticket has been passed on again by then. An email about an event gets its letterhead and its HTML then too, so that
//! one log entry has room for many.

use bytes::Bytes;
use catalogue::text;
use futures::future::BoxFuture;
use ledger::mail::MailReason;
use ledger::{BuyerId, EventId, OrderId};
use people::secrets::{PeopleSecrets, Purpose};
use serde::{Deserialize, Serialize};

use crate::{Message, NoMessage};

/// Without `Debug`, as [`Message`].
pub enum Queued {
    Message(Box<Message>),
    Text(Box<EventText>),
    /// The recipient's tickets of an order.
    Tickets {
        order: OrderId,
        /// `Tickets` for a new holder, and otherwise `Change` or `Move`.
        reason: MailReason,
    },
}

/// An email about an event, without its letterhead.
#[derive(Serialize, Deserialize)]
pub struct EventText {
    text_about: String,
    /// BCP 47.
    pub language: String,
    /// The parts from which the [`TicketWriter`] lays out the email. `None` if an earlier release has queued it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub layout: Option<serde_json::Value>,
    #[serde(flatten)]
    pub message: Message,
}

impl EventText {
    pub fn new(event: EventId, language: &str, message: Message) -> Self {
        Self {
            text_about: text::id(event.0),
            language: language.to_owned(),
            layout: None,
            message,
        }
    }

    pub fn event(&self) -> Option<EventId> {
        text::parse_event(&self.text_about)
    }

    /// `random` must come from a cryptographic source.
    pub fn seal(&self, secrets: &PeopleSecrets, random: [u8; 12]) -> Bytes {
        let plain = serde_json::to_vec(self).expect("texts can be written as JSON");
        secrets.seal(Purpose::Mail, random, &plain)
    }
}

/// As it is encrypted. No [`Message`] has this field.
#[derive(Serialize, Deserialize)]
struct TicketsOf {
    tickets_of: String,
    #[serde(default)]
    has_changed: bool,
    /// Whether only the seats have changed.
    #[serde(default)]
    is_move: bool,
}

/// Writes the mails of the outbox that are not written yet.
pub trait TicketWriter: Send + Sync + 'static {
    /// The tickets of `order` that belong to `holder`. `reason`: as in [`Queued::Tickets`].
    ///
    /// # Errors
    /// Why there is nothing to send.
    fn tickets(&self, order: OrderId, holder: BuyerId, reason: MailReason)
    -> BoxFuture<'_, Result<Message, NoMessage>>;

    fn with_letterhead(&self, text: EventText) -> Message;
}

impl Queued {
    /// A mail with the recipient's tickets of an order. `random` must come from a cryptographic source.
    pub fn seal_tickets(order: OrderId, secrets: &PeopleSecrets, random: [u8; 12]) -> Bytes {
        Self::seal_about(order, MailReason::Tickets, secrets, random)
    }

    /// The same for any `reason` of [`Self::Tickets`].
    pub fn seal_about(order: OrderId, reason: MailReason, secrets: &PeopleSecrets, random: [u8; 12]) -> Bytes {
        let content = TicketsOf {
            tickets_of: text::id(order.0),
            has_changed: reason != MailReason::Tickets,
            is_move: reason.is_move(),
        };
        let plain = serde_json::to_vec(&content).expect("texts can be written as JSON");
        secrets.seal(Purpose::Mail, random, &plain)
    }

    /// `None` if the content was damaged or encrypted with another key.
    pub fn open(secrets: &PeopleSecrets, sealed: &[u8]) -> Option<Self> {
        let plain = secrets.open(Purpose::Mail, sealed)?;
        if let Ok(reference) = serde_json::from_slice::<TicketsOf>(&plain) {
            let order = text::parse_order(&reference.tickets_of)?;
            let reason = match (reference.has_changed, reference.is_move) {
                (false, _) => MailReason::Tickets,
                (true, false) => MailReason::Change,
                (true, true) => MailReason::Move,
            };
            return Some(Self::Tickets { order, reason });
        }
        if let Ok(text) = serde_json::from_slice(&plain) {
            return Some(Self::Text(text));
        }
        let message = serde_json::from_slice(&plain).ok()?;
        Some(Self::Message(Box::new(message)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn written_and_unwritten_mails_are_told_apart() {
        let secrets = PeopleSecrets::new(|_| [1; 32]);
        let order = OrderId(0x0190_b1a0_7c3e_7001_8000_0000_0000_00aa);
        let sealed = Queued::seal_tickets(order, &secrets, [1; 12]);
        for given in [MailReason::Tickets, MailReason::Change, MailReason::Move] {
            let sealed = Queued::seal_about(order, given, &secrets, [1; 12]);
            let Some(Queued::Tickets { order: known, reason }) = Queued::open(&secrets, &sealed) else {
                panic!("tickets of an order");
            };
            assert_eq!((known, reason), (order, given));
        }
        let message = Message {
            subject: "Hello".to_owned(),
            ..Message::default()
        };
        let opened = Queued::open(&secrets, &message.seal(&secrets, [2; 12]));
        assert!(matches!(opened, Some(Queued::Message(known)) if known.subject == "Hello"));
        let text = EventText::new(EventId(7), "de", message.clone()).seal(&secrets, [3; 12]);
        let opened = Queued::open(&secrets, &text);
        assert!(matches!(opened, Some(Queued::Text(known)) if known.event() == Some(EventId(7))));
        let in_earlier_release = Message::open(&secrets, &text);
        assert!(in_earlier_release == Some(message));
        let other = PeopleSecrets::new(|_| [2; 32]);
        assert!(Queued::open(&other, &sealed).is_none());
    }
}
