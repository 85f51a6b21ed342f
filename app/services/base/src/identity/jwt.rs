//! Verification of JSON Web Tokens (RFC 7519) signed with HS256 or EdDSA. The configuration fixes the
//! algorithm of each key; a token whose `alg` differs is refused (RFC 8725 §3.1).

use std::borrow::Cow;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ed25519_dalek::{Signature, VerifyingKey};
use hmac::{Hmac, KeyInit, Mac};
use ledger::{BuyerId, Timestamp};
use people::{HouseId, SessionId};
use serde::Deserialize;
use sha2::Sha256;

use super::session_token::SESSION_ISSUER;
use super::{AddressKeys, Caller, Role, person_id};
use crate::config::{Issuer, IssuerKey};

const TOKEN_BYTES_MAX: usize = 4_096;

/// How far the clock of an issuer may run ahead of the cluster's.
const CLOCK_AHEAD_S_MAX: u64 = 60;

/// A configured key, prepared for verification.
pub struct Key {
    issuer: String,
    key_id: Option<String>,
    verifier: Verifier,
}

enum Verifier {
    Hs256(Hmac<Sha256>),
    EdDsa(Box<VerifyingKey>),
}

impl Key {
    /// # Errors
    /// The reason why the key cannot be used.
    pub fn new(issuer: &Issuer) -> Result<Self, String> {
        let verifier = match &issuer.key {
            IssuerKey::Hs256(secret) if secret.len() < 32 => {
                return Err(format!("issuer {}: an HS256 secret needs 32 bytes", issuer.name));
            }
            IssuerKey::Hs256(secret) => Verifier::Hs256(hmac(secret)),
            IssuerKey::EdDsa(bytes) => VerifyingKey::from_bytes(bytes)
                .map(|key| Verifier::EdDsa(Box::new(key)))
                .map_err(|_| format!("issuer {}: not an Ed25519 key", issuer.name))?,
        };
        Ok(Self {
            issuer: issuer.name.clone(),
            key_id: issuer.key_id.clone(),
            verifier,
        })
    }

    /// Whether a token with this header can be signed with this key.
    fn matches(&self, header: &Header<'_>) -> bool {
        let algorithm = match self.verifier {
            Verifier::Hs256(_) => "HS256",
            Verifier::EdDsa(_) => "EdDSA",
        };
        let has_id = |id: &String| header.kid.as_ref().is_none_or(|kid| kid == id);
        header.alg == algorithm && self.key_id.as_ref().is_none_or(has_id)
    }

    fn verify(&self, message: &[u8], signature: &[u8]) -> bool {
        match &self.verifier {
            // `verify_slice` compares in constant time.
            Verifier::Hs256(mac) => mac.clone().chain_update(message).verify_slice(signature).is_ok(),
            Verifier::EdDsa(key) => {
                Signature::from_slice(signature).is_ok_and(|signature| key.verify_strict(message, &signature).is_ok())
            }
        }
    }
}

/// An HMAC-SHA256 to clone for each message.
pub fn hmac(secret: &[u8]) -> Hmac<Sha256> {
    Hmac::new_from_slice(secret).expect("HMAC takes keys of any length")
}

#[derive(Deserialize)]
struct Header<'a> {
    #[serde(borrow)]
    alg: Cow<'a, str>,
    kid: Option<String>,
    /// Extensions that the verifier must support (RFC 7515 §4.1.11). This one supports none.
    crit: Option<serde_json::Value>,
}

#[derive(Deserialize)]
struct Claims<'a> {
    #[serde(borrow)]
    iss: Cow<'a, str>,
    #[serde(borrow)]
    sub: Cow<'a, str>,
    #[serde(borrow)]
    role: Cow<'a, str>,
    exp: u64,
    nbf: Option<u64>,
    iat: Option<u64>,
    /// The session, in tokens of the cluster's own sessions.
    sid: Option<String>,
    /// The house, in tokens of the sessions at its domain.
    usher_house: Option<String>,
    /// The [`AddressKeys`], in tokens of the cluster's own sessions.
    usher_mailbox: Option<String>,
    usher_domain: Option<String>,
}

/// The caller that `token` identifies.
///
/// # Errors
/// A human-readable reason why the token is invalid.
pub fn verify(keys: &[Key], token: &str, now: Timestamp) -> Result<Caller, &'static str> {
    if token.len() > TOKEN_BYTES_MAX {
        return Err("the token is too long");
    }
    let (message, signature) = token.rsplit_once('.').ok_or("the token is not a JWT")?;
    let (header, claims) = message.split_once('.').ok_or("the token is not a JWT")?;
    let decode = |text: &str| URL_SAFE_NO_PAD.decode(text).map_err(|_| "the token is not a JWT");
    let signature = decode(signature)?;
    let header = decode(header)?;
    let header: Header<'_> = serde_json::from_slice(&header).map_err(|_| "the token's header is malformed")?;
    if header.crit.is_some() {
        return Err("the token needs an extension that is not supported");
    }
    let key = keys
        .iter()
        .find(|key| key.matches(&header) && key.verify(message.as_bytes(), &signature))
        .ok_or("the token's signature is not valid")?;
    let claims = decode(claims)?;
    let claims: Claims<'_> = serde_json::from_slice(&claims).map_err(|_| "the token's claims are malformed")?;
    let now_s = now.0 / 1_000;
    let is_past = |at: Option<u64>| at.is_none_or(|at| at <= now_s.saturating_add(CLOCK_AHEAD_S_MAX));
    if claims.iss != key.issuer {
        return Err("the token's issuer is not the key's");
    }
    if claims.exp <= now_s {
        return Err("the token has expired");
    }
    if !is_past(claims.nbf) || !is_past(claims.iat) {
        return Err("the token is not valid yet");
    }
    let role = Role::parse(&claims.role).ok_or("the token's role is unknown")?;
    if claims.sub.is_empty() {
        return Err("the token has no subject");
    }
    let until = Timestamp(claims.exp.saturating_mul(1_000));
    let mut address = AddressKeys::default();
    let (person, session) = if claims.iss == SESSION_ISSUER {
        let id = |text: &str| u128::from_str_radix(text, 16).ok();
        address.mailbox = claims.usher_mailbox.as_deref().and_then(id).map(BuyerId);
        let domain = claims.usher_domain.as_deref().and_then(id);
        address.domain = domain.and_then(std::num::NonZero::new);
        let person = id(&claims.sub).map(BuyerId);
        let session = claims.sid.as_deref().and_then(id).map(SessionId);
        (person.ok_or("the token's subject is not an id")?, session)
    } else {
        (person_id(&claims.iss, &claims.sub), None)
    };
    let house = claims.usher_house.as_deref().map(|house| {
        let id = u128::from_str_radix(house, 16);
        id.map(HouseId).map_err(|_| "the token's house is not an id")
    });
    Ok(Caller {
        house: house.transpose()?,
        person,
        role,
        until,
        is_program: session.is_none(),
        session,
        key: None,
        event: None,
        address,
    })
}

/// Signs claims with HS256.
pub fn sign(secret: &[u8], claims: &serde_json::Value) -> String {
    let header = URL_SAFE_NO_PAD.encode(br#"{"alg":"HS256","typ":"JWT"}"#);
    sign_with_header(secret, &header, claims)
}

/// Signs claims with HS256. `header` is in base64url.
pub(super) fn sign_with_header(secret: &[u8], header: &str, claims: &serde_json::Value) -> String {
    let message = format!("{header}.{}", URL_SAFE_NO_PAD.encode(claims.to_string()));
    let tag = hmac(secret).chain_update(message.as_bytes()).finalize().into_bytes();
    format!("{message}.{}", URL_SAFE_NO_PAD.encode(tag))
}
