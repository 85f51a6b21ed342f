//! Tickets for Google Wallet: links with a signed token (RFC 7519), as Google's "Google Wallet API JWT" describes it.
//!
//! A token that contains a ticket exceeds Google's safe length of 1,800 characters. A short one names a ticket that the
//! caller has stored through Google's REST API.
//!
//! Google keeps the first ticket with an id, whatever a later link contains. The id therefore contains a hash of the
//! ticket, and a changed ticket is a new one for Google.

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

/// Where [`ServiceAccount::token_request`] is sent.
pub const TOKEN_URL: &str = "https://oauth2.googleapis.com/token";

/// A link that works once its class and its object are stored at Google.
pub struct ShortLink {
    pub class: Value,
    pub object: Value,
    pub url: String,
}

impl ServiceAccount {
    /// A link that contains the whole ticket. `now_s`: seconds since the Unix epoch.
    pub fn link(&self, ticket: &Ticket, design: &Design<'_>, now_s: u64) -> String {
        let (class, object) = object::ticket(self.issuer(), ticket, design);
        let payload = json!({ "eventTicketClasses": [class], "eventTicketObjects": [object] });
        self.save_url(&payload, design, now_s)
    }

    /// A link that contains only the ticket's ids.
    pub fn short_link(&self, ticket: &Ticket, design: &Design<'_>, now_s: u64) -> ShortLink {
        let (class, object) = object::ticket(self.issuer(), ticket, design);
        let ids = json!({ "id": object["id"], "classId": class["id"] });
        let url = self.save_url(&json!({ "eventTicketObjects": [ids] }), design, now_s);
        ShortLink { class, object, url }
    }

    /// The form that requests an access token for the REST API (RFC 7523).
    pub fn token_request(&self, now_s: u64) -> String {
        let assertion = self.sign(&json!({
            "iss": self.email(),
            "scope": "https://www.googleapis.com/auth/wallet_object.issuer",
            "aud": TOKEN_URL,
            "iat": now_s,
            "exp": now_s + 3_600,
        }));
        format!("grant_type=urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer&assertion={assertion}")
    }

    fn save_url(&self, payload: &Value, design: &Design<'_>, now_s: u64) -> String {
        let token = self.sign(&json!({
            "iss": self.email(),
            "aud": "google",
            "typ": "savetowallet",
            "iat": now_s,
            "origins": design.origin.into_iter().collect::<Vec<_>>(),
            "payload": payload,
        }));
        format!("https://pay.google.com/gp/v/save/{token}")
    }

    fn sign(&self, claims: &Value) -> String {
        let header = json!({ "alg": "RS256", "typ": "JWT", "kid": self.key_id() });
        let message = format!("{}.{}", encode(&header), encode(claims));
        let signature = URL_SAFE_NO_PAD.encode(self.key().sign(message.as_bytes()));
        format!("{message}.{signature}")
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
