//! Tokens of the cluster's own sessions: JSON Web Tokens signed with EdDSA (RFC 8037), whose subject is a person's id.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ed25519_dalek::{Signer, SigningKey};
use ledger::{BuyerId, Timestamp};
use people::SessionId;
use serde_json::json;

use super::Role;

/// The `iss` of these tokens.
pub const SESSION_ISSUER: &str = "usher/sessions";

pub struct SessionTokens(SigningKey);

impl SessionTokens {
    pub fn new(seed: &[u8; 32]) -> Self {
        Self(SigningKey::from_bytes(seed))
    }

    /// The key with which the tokens are verified.
    pub fn public_key(&self) -> [u8; 32] {
        self.0.verifying_key().to_bytes()
    }

    /// The token is valid from `now` until `until`, in whole seconds.
    pub fn sign(
        &self,
        person: BuyerId,
        role: Role,
        session: SessionId,
        now: Timestamp,
        until: Timestamp,
    ) -> String {
        let claims = json!({
            "iss": SESSION_ISSUER,
            "sub": format!("{:032x}", person.0),
            "role": role.name(),
            "sid": format!("{:032x}", session.0),
            "iat": now.0 / 1_000,
            "exp": until.0 / 1_000,
        });
        let header = URL_SAFE_NO_PAD.encode(br#"{"alg":"EdDSA","typ":"JWT"}"#);
        let message = format!("{header}.{}", URL_SAFE_NO_PAD.encode(claims.to_string()));
        let signature = self.0.sign(message.as_bytes()).to_bytes();
        format!("{message}.{}", URL_SAFE_NO_PAD.encode(signature))
    }
}
