//! The link in the email about a transfer, which shows event, sender and ticket types before signing in.
//!
//! Its token is encrypted and authenticated, so nothing is stored and it cannot be guessed. It grants no right to accept, and shows
//! nothing unless the sender has a pending transfer to the recipient for the event.

use api_types::problem::Problem;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::{BuyerId, EventId, TicketId};
use people::secrets::Purpose;

use crate::Context;
use crate::office::{Contact, contact};
use crate::tickets::show::ticket_type;

pub(super) struct OfferLink {
    pub sender: BuyerId,
    pub recipient: BuyerId,
    pub event: EventId,
    pub message: String,
}

impl OfferLink {
    pub fn seal(&self, context: &Context) -> String {
        let ids = [self.sender.0, self.recipient.0, self.event.0].map(u128::to_be_bytes);
        let plain = [ids.as_flattened(), self.message.as_bytes()].concat();
        let secrets = &context.config.people;
        URL_SAFE_NO_PAD.encode(secrets.seal(Purpose::TransferLink, context.random_bytes(), &plain))
    }

    fn open(context: &Context, token: &str) -> Option<Self> {
        let sealed = URL_SAFE_NO_PAD.decode(token).ok()?;
        let plain = context.config.people.open(Purpose::TransferLink, &sealed)?;
        let (sender, rest) = plain.split_first_chunk()?;
        let (recipient, rest) = rest.split_first_chunk()?;
        let (event, message) = rest.split_first_chunk()?;
        Some(Self {
            sender: BuyerId(u128::from_be_bytes(*sender)),
            recipient: BuyerId(u128::from_be_bytes(*recipient)),
            event: EventId(u128::from_be_bytes(*event)),
            message: String::from_utf8(message.to_vec()).ok()?,
        })
    }
}

/// A pending transfer.
pub struct OfferPreview {
    pub event: EventId,
    /// Name, or else email address.
    pub sender: Option<String>,
    /// Each ticket with the name of its type.
    pub tickets: Vec<(TicketId, Option<String>)>,
    /// The sender's message, which is only for the signed-in recipient.
    pub message: String,
}

/// `None` for an invalid token, and for a transfer that has ended.
pub async fn preview(context: &Context, token: &str) -> Result<Option<OfferPreview>, Problem> {
    let Some(link) = OfferLink::open(context, token) else {
        return Ok(None);
    };
    let Some(record) = context.backend.event(link.event) else {
        return Ok(None);
    };
    let mut tickets = Vec::new();
    for (ticket, own) in context.handed_to(link.recipient)? {
        let is_linked = ticket.buyer == link.sender && ticket.section.event == link.event;
        if is_linked && own.offer_to(link.recipient).is_some() {
            tickets.push((ticket.id, ticket_type(context, &record, &ticket).await?));
        }
    }
    Ok((!tickets.is_empty()).then(|| OfferPreview {
        event: link.event,
        sender: contact(context, link.sender).map(Contact::called),
        tickets,
        message: link.message,
    }))
}
