//! Tickets for Google Wallet: links that contain the ticket in a signed token (RFC 7519), as Google's "Google Wallet API JWT"
//! describes it. Nothing is sent to Google before the holder opens the link.
//!
//! Google keeps the first ticket with an id, whatever a later link contains. The id therefore contains a hash of the ticket, and a
//! changed ticket is a new one for Google.

mod account;
mod object;

pub use account::{AccountError, ServiceAccount};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::Serialize;
use serde_json::{Value, json};

use crate::Ticket;

/// What a link says beside the ticket.
pub struct Design<'a> {
    /// BCP 47 code of the ticket's texts.
    pub language: &'a str,
    /// Address of the house's logo, which Google loads. Begins with `https://`.
    pub logo: Option<&'a str>,
    /// The shop, as in `https://tickets.example`.
    pub origin: Option<&'a str>,
}

impl ServiceAccount {
    /// The link that adds a ticket to its holder's wallet. `now_s`: seconds since the Unix epoch.
    pub fn link(&self, ticket: &Ticket, design: &Design<'_>, now_s: u64) -> String {
        let (class, object) = object::ticket(self.issuer(), ticket, design);
        let header = json!({ "alg": "RS256", "typ": "JWT", "kid": self.key_id() });
        let claims = json!({
            "iss": self.email(),
            "aud": "google",
            "typ": "savetowallet",
            "iat": now_s,
            "origins": design.origin.into_iter().collect::<Vec<_>>(),
            "payload": { "eventTicketClasses": [class], "eventTicketObjects": [object] },
        });
        let message = format!("{}.{}", encode(&header), encode(&claims));
        let signature = URL_SAFE_NO_PAD.encode(self.key().sign(message.as_bytes()));
        format!("https://pay.google.com/gp/v/save/{message}.{signature}")
    }
}

fn encode(value: &Value) -> String {
    URL_SAFE_NO_PAD.encode(value.to_string())
}

/// A text with its language (`LocalizedString`).
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Text<'a> {
    default_value: TextValue<'a>,
}

#[derive(Serialize)]
struct TextValue<'a> {
    language: &'a str,
    value: &'a str,
}
