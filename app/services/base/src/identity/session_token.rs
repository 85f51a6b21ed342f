//! Tokens of the cluster's own sessions: JSON Web Tokens whose subject is a person's id.
//!
//! They are signed with HS256, because a sale has more people than a cache of verified tokens can hold. Tokens that
//! were signed with EdDSA (RFC 8037) before an upgrade are accepted until they expire.
//!
//! Verifying EdDSA took more CPU time than the rest of a join, and caching two million tokens would take 1 GB on each
//! node. The price is that every node which verifies a token, also a front, can sign one.

use ed25519_dalek::SigningKey;
use ledger::{BuyerId, Timestamp};
use people::{HouseId, SessionId};
use serde_json::json;
use sha2::{Digest, Sha256};

use super::{AddressKeys, Role, jwt};
use crate::config::{ApiConfig, Issuer, IssuerKey};

/// The `iss` of these tokens.
pub const SESSION_ISSUER: &str = "usher/sessions";

/// `{"alg":"HS256","kid":"usher/sessions"}` in base64url. Tokens with this header have a cache of their own.
pub(super) const MAC_HEADER: &str = "eyJhbGciOiJIUzI1NiIsImtpZCI6InVzaGVyL3Nlc3Npb25zIn0";

pub struct SessionTokens {
    /// Verifies the tokens that were signed with EdDSA.
    public_key: [u8; 32],
    mac_key: [u8; 32],
    /// Differs between a cluster and the copies that are restored from its backups.
    cluster_key: [u8; 32],
}

/// The content of a token. It is valid from `issued_at` until `until`, in whole seconds.
pub struct SessionClaims {
    pub person: BuyerId,
    pub role: Role,
    pub session: SessionId,
    /// See [`super::Caller::house`].
    pub house: Option<HouseId>,
    pub address: AddressKeys,
    pub issued_at: Timestamp,
    pub until: Timestamp,
}

impl SessionTokens {
    pub fn new(config: &ApiConfig) -> Self {
        Self {
            public_key: SigningKey::from_bytes(&config.session_key).verifying_key().to_bytes(),
            mac_key: config.session_mac_key,
            cluster_key: Sha256::new()
                .chain_update(config.session_mac_key)
                .chain_update(&config.present_cluster)
                .finalize()
                .into(),
        }
    }

    /// The keys with which the tokens are verified.
    pub(super) fn issuers(&self) -> [Issuer; 3] {
        let keys = [
            IssuerKey::Hs256(self.mac_key.to_vec()),
            IssuerKey::Hs256(self.cluster_key.to_vec()),
            IssuerKey::EdDsa(self.public_key),
        ];
        keys.map(|key| Issuer {
            name: SESSION_ISSUER.to_owned(),
            key_id: None,
            key,
        })
    }

    pub fn sign(&self, claims: &SessionClaims) -> String {
        Self::sign_with(&self.mac_key, claims)
    }

    /// A token that no other cluster of the lineage accepts. A restored shop may be a test copy, which must not open
    /// the real one.
    pub fn sign_for_this_cluster(&self, claims: &SessionClaims) -> String {
        Self::sign_with(&self.cluster_key, claims)
    }

    fn sign_with(key: &[u8; 32], claims: &SessionClaims) -> String {
        let ids = [
            ("usher_house", claims.house.map(|house| house.0)),
            ("usher_mailbox", claims.address.mailbox.map(|id| id.0)),
            ("usher_domain", claims.address.domain.map(u128::from)),
        ];
        let mut claims = json!({
            "iss": SESSION_ISSUER,
            "sub": format!("{:032x}", claims.person.0),
            "role": claims.role.name(),
            "sid": format!("{:032x}", claims.session.0),
            "iat": claims.issued_at.0 / 1_000,
            "exp": claims.until.0 / 1_000,
        });
        for (name, id) in ids {
            if let Some(id) = id {
                claims[name] = format!("{id:032x}").into();
            }
        }
        jwt::sign_with_header(key, MAC_HEADER, &claims)
    }
}
