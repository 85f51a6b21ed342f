//! Tokens of the cluster's own sessions: JSON Web Tokens whose subject is a person's id.
//!
//! They are signed with HS256, because a sale has more people than a cache of verified tokens can hold (ADR 0102). Below cluster
//! version [`SESSION_MACS`] they are signed with EdDSA (RFC 8037). Both kinds are accepted at every version.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::version::SESSION_MACS;
use ed25519_dalek::{Signer, SigningKey};
use ledger::{BuyerId, Timestamp};
use people::{HouseId, SessionId};
use serde_json::json;

use super::{Role, jwt};
use crate::config::{ApiConfig, Issuer, IssuerKey};

/// The `iss` of these tokens.
pub const SESSION_ISSUER: &str = "usher/sessions";

/// `{"alg":"HS256","kid":"usher/sessions"}` in base64url. Tokens with this header are not cached.
pub(super) const MAC_HEADER: &str = "eyJhbGciOiJIUzI1NiIsImtpZCI6InVzaGVyL3Nlc3Npb25zIn0";

pub struct SessionTokens {
    signing_key: SigningKey,
    mac_key: [u8; 32],
}

/// The content of a token. It is valid from `issued_at` until `until`, in whole seconds.
pub struct SessionClaims {
    pub person: BuyerId,
    pub role: Role,
    pub session: SessionId,
    /// See [`super::Caller::house`].
    pub house: Option<HouseId>,
    pub issued_at: Timestamp,
    pub until: Timestamp,
}

impl SessionTokens {
    pub fn new(config: &ApiConfig) -> Self {
        Self {
            signing_key: SigningKey::from_bytes(&config.session_key),
            mac_key: config.session_mac_key,
        }
    }

    /// The keys with which the tokens are verified.
    pub(super) fn issuers(&self) -> [Issuer; 2] {
        let public_key = self.signing_key.verifying_key().to_bytes();
        let keys = [
            IssuerKey::Hs256(self.mac_key.to_vec()),
            IssuerKey::EdDsa(public_key),
        ];
        keys.map(|key| Issuer {
            name: SESSION_ISSUER.to_owned(),
            key_id: None,
            key,
        })
    }

    /// A token that all nodes accept at this cluster version.
    pub fn sign(&self, claims: &SessionClaims, version: u16) -> String {
        let house = claims.house;
        let mut claims = json!({
            "iss": SESSION_ISSUER,
            "sub": format!("{:032x}", claims.person.0),
            "role": claims.role.name(),
            "sid": format!("{:032x}", claims.session.0),
            "iat": claims.issued_at.0 / 1_000,
            "exp": claims.until.0 / 1_000,
        });
        if let Some(house) = house {
            claims["usher_house"] = format!("{:032x}", house.0).into();
        }
        if version >= SESSION_MACS {
            return jwt::sign_with_header(&self.mac_key, MAC_HEADER, &claims);
        }
        let claims = URL_SAFE_NO_PAD.encode(claims.to_string());
        let header = URL_SAFE_NO_PAD.encode(br#"{"alg":"EdDSA","typ":"JWT"}"#);
        let message = format!("{header}.{claims}");
        let signature = self.signing_key.sign(message.as_bytes()).to_bytes();
        format!("{message}.{}", URL_SAFE_NO_PAD.encode(signature))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::identity::Identities;

    const NOW: Timestamp = Timestamp(1_000_000_000);
    const CLAIMS: SessionClaims = SessionClaims {
        person: BuyerId(5),
        role: Role::Buyer,
        session: SessionId(6),
        house: Some(HouseId(7)),
        issued_at: NOW,
        until: Timestamp(NOW.0 + 60_000),
    };

    fn cluster(secret: u8) -> (SessionTokens, Identities) {
        let config = ApiConfig::from_secret("cluster", &[secret; 32], true);
        let sessions = SessionTokens::new(&config);
        let identities = Identities::new(&config, &sessions).expect("good keys");
        (sessions, identities)
    }

    #[test]
    fn tokens_of_both_cluster_versions_are_valid_in_their_cluster_until_they_expire() {
        let ((sessions, own), (_, other)) = (cluster(1), cluster(2));
        for (version, algorithm) in [(SESSION_MACS - 1, "EdDSA"), (SESSION_MACS, "HS256")] {
            let token = sessions.sign(&CLAIMS, version);
            let (header, _) = token.split_once('.').expect("a JWT");
            let header = URL_SAFE_NO_PAD.decode(header).expect("base64url");
            let header: serde_json::Value = serde_json::from_slice(&header).expect("JSON");
            assert_eq!(header["alg"], algorithm);

            let caller = own.verify(&token, NOW).expect("valid");
            assert_eq!(caller.person, CLAIMS.person);
            assert_eq!(caller.session, Some(CLAIMS.session));
            assert_eq!(caller.house, CLAIMS.house);
            assert!(!caller.is_program);
            assert!(own.verify(&token, CLAIMS.until).is_err());
            assert!(other.verify(&token, NOW).is_err());
        }
    }

    #[test]
    fn the_key_that_programs_sign_with_cannot_sign_a_session() {
        let config = ApiConfig::from_secret("cluster", &[1; 32], true);
        let IssuerKey::Hs256(secret) = &config.issuers[0].key else {
            panic!("the cluster's own issuer has a shared secret");
        };
        let forger = SessionTokens {
            mac_key: secret[..].try_into().expect("32 bytes"),
            ..SessionTokens::new(&config)
        };
        let token = forger.sign(&CLAIMS, SESSION_MACS);
        assert!(cluster(1).1.verify(&token, NOW).is_err());
    }
}
