//! Offline verification of tickets with the published keys, as it is done at a venue's entrance.
//!
//! This deliberately shares no code with the server that issues the tickets, so that a bug there cannot hide
//! itself.

use std::collections::BTreeMap;

use api_types::tickets::TicketView;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ed25519_dalek::{Signature, VerifyingKey};
use ops::verify::online::client_record::plain_id;
use serde::Deserialize;

/// The published keys by their id.
#[derive(Clone, Debug, Default)]
pub struct TicketKeys {
    keys: BTreeMap<String, VerifyingKey>,
}

/// The reason why a ticket is not valid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Invalid {
    #[error("the token cannot be read")]
    Malformed,
    #[error("it is signed with key {key_id}, which is not published")]
    UnknownKey { key_id: String },
    #[error("the signature does not match")]
    BadSignature,
    /// The signature is valid, but the payload names another ticket, order or event.
    #[error("it belongs to another ticket, order or event")]
    Mismatch,
}

#[derive(Deserialize)]
struct Payload {
    #[serde(rename = "v")]
    version: u32,
    #[serde(rename = "t")]
    ticket_id: String,
    #[serde(rename = "o")]
    order_id: String,
    #[serde(rename = "e")]
    event_id: String,
    #[serde(rename = "k")]
    key_id: String,
}

impl TicketKeys {
    /// Parses the body of `GET /.well-known/usher-ticket-keys.json`; `None` if it is malformed.
    pub fn parse(document: &[u8]) -> Option<Self> {
        #[derive(Deserialize)]
        struct Document {
            keys: Vec<Key>,
        }
        #[derive(Deserialize)]
        struct Key {
            key_id: String,
            alg: String,
            public_key: String,
        }
        let document: Document = serde_json::from_slice(document).ok()?;
        let mut keys = BTreeMap::new();
        for key in document.keys.into_iter().filter(|key| key.alg == "Ed25519") {
            let bytes = URL_SAFE_NO_PAD.decode(key.public_key).ok()?;
            let bytes: [u8; 32] = bytes.try_into().ok()?;
            keys.insert(key.key_id, VerifyingKey::from_bytes(&bytes).ok()?);
        }
        Some(Self { keys })
    }

    /// Checks the ticket's signature, and that it was issued for this order and event.
    pub fn verify(&self, ticket: &TicketView, order: &str, event: &str) -> Result<(), Invalid> {
        let (payload, signature) = ticket.token.split_once('.').ok_or(Invalid::Malformed)?;
        let decode = |text: &str| URL_SAFE_NO_PAD.decode(text).map_err(|_| Invalid::Malformed);
        let signed = payload.as_bytes();
        let payload: Payload = serde_json::from_slice(&decode(payload)?).map_err(|_| Invalid::Malformed)?;
        let signature = Signature::from_slice(&decode(signature)?).map_err(|_| Invalid::Malformed)?;
        let key = self.keys.get(&payload.key_id);
        let key = key.ok_or_else(|| Invalid::UnknownKey {
            key_id: payload.key_id.clone(),
        })?;
        key.verify_strict(signed, &signature)
            .map_err(|_| Invalid::BadSignature)?;
        let same = |a: &str, b: &str| plain_id(a) == plain_id(b);
        let matches = payload.version == 1
            && same(&payload.ticket_id, &ticket.ticket_id)
            && same(&payload.order_id, order)
            && same(&payload.event_id, event)
            && same(&ticket.order_id, order);
        if matches { Ok(()) } else { Err(Invalid::Mismatch) }
    }
}

#[cfg(test)]
mod tests {
    use ed25519_dalek::{Signer, SigningKey};
    use serde_json::json;

    use super::*;

    fn signed(key: &SigningKey, payload: &serde_json::Value) -> TicketView {
        let first = URL_SAFE_NO_PAD.encode(payload.to_string());
        let signature = key.sign(first.as_bytes());
        let token = format!("{first}.{}", URL_SAFE_NO_PAD.encode(signature.to_bytes()));
        let ticket = json!({
            "ticket_id": payload["t"], "order_id": payload["o"], "event_id": payload["e"], "section": "A", "status": "valid",
            "code": "", "short_code": "", "revision": 0, "token": token, "key_id": payload["k"],
        });
        serde_json::from_value(ticket).unwrap()
    }

    #[test]
    fn only_an_unchanged_ticket_of_this_order_signed_by_a_published_key_is_valid() {
        let key = SigningKey::from_bytes(&[7; 32]);
        let public = URL_SAFE_NO_PAD.encode(key.verifying_key().as_bytes());
        let document = json!({"keys": [{"key_id": "k1", "alg": "Ed25519", "public_key": public}]});
        let keys = TicketKeys::parse(document.to_string().as_bytes()).unwrap();
        let payload = json!({"v": 1, "t": "t1", "o": "o1", "e": "e1", "s": "A-1-1", "k": "k1"});
        let ticket = signed(&key, &payload);
        assert_eq!(keys.verify(&ticket, "o1", "e1"), Ok(()));
        assert_eq!(keys.verify(&ticket, "o2", "e1"), Err(Invalid::Mismatch));
        assert_eq!(keys.verify(&ticket, "o1", "e2"), Err(Invalid::Mismatch));

        let forged = signed(&SigningKey::from_bytes(&[8; 32]), &payload);
        assert_eq!(keys.verify(&forged, "o1", "e1"), Err(Invalid::BadSignature));
        let mut unknown = payload.clone();
        unknown["k"] = json!("k9");
        let unknown = keys.verify(&signed(&key, &unknown), "o1", "e1");
        assert_eq!(
            unknown,
            Err(Invalid::UnknownKey {
                key_id: "k9".to_owned()
            })
        );
        let truncated = TicketView {
            token: ticket.token[..20].to_owned(),
            ..ticket
        };
        assert_eq!(keys.verify(&truncated, "o1", "e1"), Err(Invalid::Malformed));
    }
}
