//! Tickets and their signed codes, which a gate verifies without a network.
//!
//! A token is `base64url(payload) "." base64url(signature)`. The signature is Ed25519 over the ASCII text of
//! the first part. The payload names the key; the public keys are at `/.well-known/usher-ticket-keys.json`.
//! QR codes contain a shorter form ([`code`]).

use std::sync::Arc;

use api_types::tickets::{PublishedKey, TicketKeySet};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bounded_cache::Cache;
use bytes::Bytes;
use catalogue::text;
use ed25519_dalek::{Signature, SignatureError, Signer, SigningKey, VerifyingKey};
use ledger::{EventId, OrderId, TicketId};
use serde::{Deserialize, Serialize};

use super::code::{self, CodeFacts};
use super::code_reader::CodeReader;
use crate::config::TicketKey;

/// An entry takes up to 500 bytes.
const SIGNATURES_MAX: usize = 4_096;

/// The content of a ticket's token. Gates depend on the field names: they never change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TicketPayload {
    /// Version of this layout: 1.
    pub v: u8,
    /// Id of the ticket.
    pub t: String,
    /// Id of the order.
    pub o: String,
    /// Id of the event.
    pub e: String,
    /// The place as people read it. With a hall plan it is what is painted there, as in `Stalls F 12`; without one, the
    /// id of the seat. In a standing section it is the section's name. The ticket's type follows after a comma, if the
    /// event has types.
    pub s: String,
    /// Id of the key that signed the token.
    pub k: String,
}

/// The ticket data that a token contains.
pub struct TicketFacts<'a> {
    pub ticket: TicketId,
    pub order: OrderId,
    pub event: EventId,
    /// See [`TicketPayload::s`].
    pub label: &'a str,
}

/// Signs tickets.
pub struct TicketKeys {
    key_id: String,
    signer: CachedSigner,
    reader: CodeReader,
    set: Arc<TicketKeySet>,
    document: Bytes,
}

/// A purchase shows each ticket several times within a minute, and Ed25519 gives the same message the same signature.
struct CachedSigner {
    key: SigningKey,
    signatures: Cache<Vec<u8>, Signature>,
}

impl Signer<Signature> for CachedSigner {
    fn try_sign(&self, message: &[u8]) -> Result<Signature, SignatureError> {
        Ok(self.signatures.get_or_insert_with(message, || self.key.sign(message)))
    }
}

impl TicketKeys {
    /// The first key signs, all are published.
    pub fn new(keys: &[TicketKey]) -> Result<Self, String> {
        let newest = keys.first().ok_or("ticket_keys: at least one is needed")?;
        let published = keys.iter().map(|key| PublishedKey {
            key_id: key.key_id.clone(),
            alg: "Ed25519".to_owned(),
            public_key: URL_SAFE_NO_PAD.encode(SigningKey::from_bytes(&key.seed).verifying_key().as_bytes()),
        });
        let set = TicketKeySet {
            keys: published.collect(),
        };
        let document = serde_json::to_vec(&set).map_err(|error| error.to_string())?;
        Ok(Self {
            key_id: newest.key_id.clone(),
            signer: CachedSigner {
                key: SigningKey::from_bytes(&newest.seed),
                signatures: Cache::new(SIGNATURES_MAX),
            },
            reader: CodeReader::new(set.clone()),
            set: Arc::new(set),
            document: document.into(),
        })
    }

    /// Id of the key that signs.
    pub fn key_id(&self) -> &str {
        &self.key_id
    }

    pub fn published(&self) -> &TicketKeySet {
        &self.set
    }

    /// The published keys in JSON.
    pub fn document(&self) -> Bytes {
        self.document.clone()
    }

    /// The code of a ticket, without the address before it.
    pub fn code(&self, facts: &CodeFacts) -> String {
        code::sign(facts, &self.key_id, &self.signer)
    }

    /// Reads codes that this shop has signed.
    pub fn reader(&self) -> &CodeReader {
        &self.reader
    }

    /// The token of a ticket. Signing is deterministic: the same ticket always has the same token.
    pub fn sign(&self, facts: &TicketFacts<'_>) -> String {
        let payload = TicketPayload {
            v: 1,
            t: text::id(facts.ticket.0),
            o: text::id(facts.order.0),
            e: text::id(facts.event.0),
            s: facts.label.to_owned(),
            k: self.key_id.clone(),
        };
        let json = serde_json::to_vec(&payload).expect("a payload of strings is JSON");
        let message = URL_SAFE_NO_PAD.encode(json);
        let signature = self.signer.sign(message.as_bytes());
        format!("{message}.{}", URL_SAFE_NO_PAD.encode(signature.to_bytes()))
    }
}

/// The content of a token, if one of `keys` has signed it. A gate needs neither a network nor a clock for
/// this.
pub fn verify(token: &str, keys: &TicketKeySet) -> Option<TicketPayload> {
    let (message, signature) = token.split_once('.')?;
    let payload: TicketPayload = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(message).ok()?).ok()?;
    let key = keys
        .keys
        .iter()
        .find(|key| key.key_id == payload.k && key.alg == "Ed25519")?;
    let public: [u8; 32] = URL_SAFE_NO_PAD.decode(&key.public_key).ok()?.try_into().ok()?;
    let signature = Signature::from_slice(&URL_SAFE_NO_PAD.decode(signature).ok()?).ok()?;
    let key = VerifyingKey::from_bytes(&public).ok()?;
    key.verify_strict(message.as_bytes(), &signature).ok()?;
    (payload.v == 1).then_some(payload)
}
