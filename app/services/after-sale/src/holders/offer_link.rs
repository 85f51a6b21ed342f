//! The link in the email about a transfer, which shows event, sender and ticket types before signing in.
//!
//! Its token is encrypted and authenticated, so nothing is stored and it cannot be guessed. It grants no right to
//! accept, and shows nothing unless the sender has a pending transfer to the recipient for the event.

use api_types::after_sale::OfferPreview;
use api_types::problem::{Code, Problem};
use base::Context;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::text;
use ledger::{BuyerId, EventId};
use people::HouseId;
use people::secrets::Purpose;
use sale::orders::contact::{Contact, contact};
use sale::tickets::show::ticket_type;

use super::offers::handed_to;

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

/// # Errors
/// `OFFER_ENDED` for an invalid token, for a transfer that has ended, and for one that the domain of `house` does not
/// show.
pub async fn preview(
    context: &Context,
    house: Option<HouseId>,
    caller: Option<BuyerId>,
    token: &str,
) -> Result<OfferPreview, Problem> {
    let ended = || Problem::new(Code::OFFER_ENDED, "the link has no pending transfer");
    let link = OfferLink::open(context, token).filter(|it| context.shows(house, it.event));
    let link = link.ok_or_else(ended)?;
    let record = context.backend.event(link.event).ok_or_else(ended)?;
    let (mut ticket_ids, mut ticket_types) = (Vec::new(), Vec::new());
    for (ticket, own) in handed_to(context, link.recipient)? {
        let is_linked = ticket.buyer == link.sender && ticket.section.event == link.event;
        if is_linked && own.offer_to(link.recipient).is_some() {
            ticket_ids.push(text::id(ticket.id.0));
            ticket_types.push(ticket_type(context, &record, &ticket).await?);
        }
    }
    if ticket_ids.is_empty() {
        return Err(ended());
    }
    let (ticket_ids, words) = if caller == Some(link.recipient) {
        (ticket_ids, link.message)
    } else {
        Default::default()
    };
    Ok(OfferPreview {
        event_id: text::id(link.event.0),
        from: contact(context, link.sender).map(Contact::called),
        ticket_types,
        ticket_ids,
        words,
    })
}
