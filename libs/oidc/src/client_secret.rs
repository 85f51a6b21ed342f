//! Secrets by which a provider knows that a request is from Usher.

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair};
use serde_json::json;

/// Without `Debug`, because it contains a secret.
pub enum ClientSecret {
    /// As the provider shows it.
    Text(String),
    /// Apple gives out a key, and every secret that was signed with it counts for a while.
    Apple(Box<AppleKey>),
}

pub struct AppleKey {
    /// Id of the developer account.
    team: String,
    id: String,
    pair: EcdsaKeyPair,
}

/// Apple accepts up to six months. A secret is used at once.
const APPLE_SECRET_LIFETIME_S: u64 = 300;

impl AppleKey {
    /// `pem` is the file `AuthKey_ID.p8`.
    ///
    /// # Errors
    /// The reason why the key cannot be used.
    pub fn new(team: String, id: String, pem: &[u8]) -> Result<Self, String> {
        let text = String::from_utf8_lossy(pem);
        let lines = text.lines().map(str::trim);
        let body: String = lines.filter(|line| !line.starts_with("-----")).collect();
        let der = STANDARD.decode(body);
        let der = der.map_err(|_| "the file contains no private key".to_owned())?;
        let random = SystemRandom::new();
        let pair = EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &der, &random);
        let pair = pair.map_err(|_| "the file contains no private key for ES256".to_owned())?;
        Ok(Self { team, id, pair })
    }

    fn sign(&self, client_id: &str, issuer: &str, now_s: u64) -> String {
        let header = json!({ "alg": "ES256", "kid": self.id });
        let claims = json!({
            "iss": self.team, "iat": now_s, "exp": now_s + APPLE_SECRET_LIFETIME_S,
            "aud": issuer, "sub": client_id,
        });
        let part = |value: serde_json::Value| URL_SAFE_NO_PAD.encode(value.to_string());
        let message = format!("{}.{}", part(header), part(claims));
        let signature = self.pair.sign(&SystemRandom::new(), message.as_bytes());
        let signature = signature.expect("the system has random bytes");
        format!("{message}.{}", URL_SAFE_NO_PAD.encode(signature))
    }
}

impl ClientSecret {
    pub(crate) fn at(&self, client_id: &str, issuer: &str, now_s: u64) -> String {
        match self {
            Self::Text(text) => text.clone(),
            Self::Apple(key) => key.sign(client_id, issuer, now_s),
        }
    }
}

#[cfg(test)]
mod tests {
    use ring::signature::{ECDSA_P256_SHA256_FIXED, KeyPair, UnparsedPublicKey};
    use serde_json::Value;

    use super::*;

    /// The parts of Apple's
    /// secret: <https://developer.apple.com/documentation/accountorganizationaldatasharing/creating-a-client-secret>.
    #[test]
    fn apples_secret_is_a_signed_statement_of_the_team_about_the_client() {
        let random = SystemRandom::new();
        let pkcs8 = EcdsaKeyPair::generate_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &random);
        let mut der = pkcs8.expect("a key").as_ref().to_vec();
        // Apple's files name the curve a second time, between the private and the public key (RFC 5915 §3).
        let curve = der[17..27].to_vec();
        der.splice(68..68, [&[0xa0, 10], &curve[..]].concat());
        for length in [2, 28, 30] {
            der[length] += 12;
        }
        let pem = format!(
            "-----BEGIN PRIVATE KEY-----\n{}\n-----END PRIVATE KEY-----\n",
            STANDARD.encode(der)
        );
        let key = AppleKey::new("TEAM".to_owned(), "KEY".to_owned(), pem.as_bytes());
        let key = key.expect("a usable key");
        let public = key.pair.public_key().as_ref().to_vec();
        let secret = ClientSecret::Apple(Box::new(key));
        let token = secret.at("org.example.shop", "https://appleid.apple.com", 1_000);
        let (message, signature) = token.rsplit_once('.').expect("three parts");
        let signature = URL_SAFE_NO_PAD.decode(signature).expect("Base64");
        UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, public)
            .verify(message.as_bytes(), &signature)
            .expect("the signature is valid");
        let parts = message.split('.').map(|part| {
            let bytes = URL_SAFE_NO_PAD.decode(part).expect("Base64");
            serde_json::from_slice::<Value>(&bytes).expect("JSON")
        });
        assert_eq!(
            parts.collect::<Vec<_>>(),
            [
                json!({"alg": "ES256", "kid": "KEY"}),
                json!({
                    "iss": "TEAM", "iat": 1_000, "exp": 1_300,
                    "aud": "https://appleid.apple.com", "sub": "org.example.shop",
                }),
            ]
        );
        for wrong in [
            b"text".as_slice(),
            b"-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n",
        ] {
            assert!(AppleKey::new(String::new(), String::new(), wrong).is_err());
        }
    }
}
