//! Verification of identity tokens: JSON Web Tokens signed with RS256 or ES256.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::Deserialize;

use crate::claims::{Claims, Seconds};
use crate::issuer::Issuer;
use crate::jwks::PublicKey;

const TOKEN_BYTES_MAX: usize = 16_384;
/// How far the provider's clock may differ. Some tokens are valid for a minute only.
const CLOCK_DIFFERENCE_S_MAX: u64 = 60;

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TokenError {
    /// The keys were probably fetched before the provider began to use this one.
    #[error("the token is signed with a key that is not known yet")]
    KeyUnknown,
    #[error("{0}")]
    Invalid(&'static str),
}

#[derive(Deserialize)]
struct Header {
    alg: String,
    kid: Option<String>,
    /// Extensions that the verifier must support (RFC 7515 §4.1.11). This one supports none.
    crit: Option<serde_json::Value>,
}

/// What a token has to state.
pub(crate) struct Expected<'a> {
    pub(crate) issuer: &'a Issuer,
    /// The token must be for one of these.
    pub(crate) audiences: &'a [String],
    /// In tokens of a sign-in: what was sent with the request.
    pub(crate) nonce: Option<&'a str>,
    pub(crate) now_s: u64,
}

/// The claims of a valid token.
pub(crate) fn verify(keys: &[PublicKey], token: &str, expected: &Expected<'_>) -> Result<Claims, TokenError> {
    let (message, signature, header) = parse(token)?;
    if !["RS256", "ES256"].contains(&header.alg.as_str()) {
        let why = "the token is signed in another way than RS256 or ES256";
        return Err(TokenError::Invalid(why));
    }
    // The key decides about the algorithm, not the token (RFC 8725 §3.1).
    let has_signed = |key: &&PublicKey| key.algorithm() == header.alg && key.verify(message.as_bytes(), &signature);
    let is_named = |key: &&PublicKey| header.kid.is_some() && key.id == header.kid;
    let key = if keys.iter().any(|key| is_named(&key)) {
        let key = keys.iter().filter(is_named).find(has_signed);
        key.ok_or(TokenError::Invalid("the token's signature is not valid"))?
    } else {
        // Ids are optional (RFC 7515 §4.1.4). Without one, a new key cannot be told from a wrong signature.
        let may_be_meant = |key: &&PublicKey| header.kid.is_none() || key.id.is_none();
        let key = keys.iter().filter(may_be_meant).find(has_signed);
        key.ok_or(TokenError::KeyUnknown)?
    };
    let claims = message.split_once('.').map(|(_, claims)| claims);
    let claims = URL_SAFE_NO_PAD.decode(claims.unwrap_or_default()).ok();
    let claims = claims.and_then(|claims| serde_json::from_slice(&claims).ok());
    let claims = claims.ok_or(TokenError::Invalid("the token's claims are malformed"))?;
    check(claims, key, expected)
}

/// Whether a token states this issuer. Its signature is not verified.
pub(crate) fn is_from(token: &str, issuer: &Issuer) -> bool {
    #[derive(Deserialize)]
    struct Stated {
        iss: String,
        tid: Option<serde_json::Value>,
    }
    let claims = token.split('.').nth(1).filter(|_| token.len() <= TOKEN_BYTES_MAX);
    let claims = claims.and_then(|claims| URL_SAFE_NO_PAD.decode(claims).ok());
    let stated = claims.and_then(|claims| serde_json::from_slice::<Stated>(&claims).ok());
    stated.is_some_and(|Stated { iss, tid }| {
        let tenant = tid.as_ref().and_then(|tenant| tenant.as_str());
        issuer.is_stated_by_token(&iss, tenant)
    })
}

fn parse(token: &str) -> Result<(&str, Vec<u8>, Header), TokenError> {
    let malformed = TokenError::Invalid("the token is not a JWT");
    if token.len() > TOKEN_BYTES_MAX {
        return Err(TokenError::Invalid("the token is too long"));
    }
    let (message, signature) = token.rsplit_once('.').ok_or(malformed)?;
    let (header, _) = message.split_once('.').ok_or(malformed)?;
    let decode = |text| URL_SAFE_NO_PAD.decode(text).map_err(|_| malformed);
    let header: Header = serde_json::from_slice(&decode(header)?).map_err(|_| malformed)?;
    if header.crit.is_some() {
        return Err(TokenError::Invalid(
            "the token needs an extension that is not supported",
        ));
    }
    Ok((message, decode(signature)?, header))
}

fn check(claims: Claims, key: &PublicKey, expected: &Expected<'_>) -> Result<Claims, TokenError> {
    let latest = Seconds(expected.now_s.saturating_add(CLOCK_DIFFERENCE_S_MAX));
    let is_past = |at: Option<Seconds>| at.is_none_or(|at| at <= latest);
    let ended_s = claims.exp.0.saturating_add(CLOCK_DIFFERENCE_S_MAX);
    let (issuer, tenant) = (expected.issuer, claims.profile.tenant());
    let is_from_issuer = issuer.is_stated_by_token(&claims.iss, tenant)
        && issuer.is_signed_by(key.issuer.as_deref(), &claims.iss, tenant);
    let is_for_us = expected.audiences.iter().any(|audience| claims.aud.contains(audience));
    let party = claims.azp.as_ref();
    let is_party = if claims.aud.is_several() {
        party.is_some_and(|party| expected.audiences.contains(party))
    } else {
        party.is_none_or(|party| expected.audiences.contains(party))
    };
    let wrong = [
        (!is_from_issuer, "the token is from another issuer"),
        (!is_for_us || !is_party, "the token is for another application"),
        (ended_s <= expected.now_s, "the token has expired"),
        (
            !is_past(claims.nbf) || !is_past(claims.iat),
            "the token is not valid yet",
        ),
        (
            expected.nonce.is_some() && claims.nonce.as_deref() != expected.nonce,
            "the token belongs to another sign-in",
        ),
    ];
    match wrong.into_iter().find(|(wrong, _)| *wrong) {
        Some((_, why)) => Err(TokenError::Invalid(why)),
        None => Ok(claims),
    }
}

#[cfg(test)]
mod tests {
    use ring::rand::SystemRandom;
    use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair};
    use serde_json::{Value, json};

    use super::*;
    use crate::jwks;

    const NOW_S: u64 = 1_000_000;

    /// Changes the claims of a valid token.
    type Change = fn(&mut Value);

    /// A key pair, and its public key as a provider publishes it.
    fn key(id: &str) -> (EcdsaKeyPair, Value) {
        let (algorithm, random) = (&ECDSA_P256_SHA256_FIXED_SIGNING, SystemRandom::new());
        let pkcs8 = EcdsaKeyPair::generate_pkcs8(algorithm, &random).expect("a key");
        let pair = EcdsaKeyPair::from_pkcs8(algorithm, pkcs8.as_ref(), &random).expect("a key");
        let point = pair.public_key().as_ref();
        let coordinate = |bytes: &[u8]| URL_SAFE_NO_PAD.encode(bytes);
        let jwk = json!({
            "kty": "EC", "crv": "P-256", "kid": id, "use": "sig", "alg": "ES256",
            "x": coordinate(&point[1..33]), "y": coordinate(&point[33..]),
        });
        (pair, jwk)
    }

    fn keys(published: &[Value]) -> Vec<PublicKey> {
        let document = json!({ "keys": published }).to_string();
        jwks::parse(document.as_bytes()).expect("a key set")
    }

    fn token(pair: &EcdsaKeyPair, header: Value, change: impl FnOnce(&mut Value)) -> String {
        let mut claims = json!({
            "iss": "https://id.example", "aud": "usher", "sub": "1", "exp": NOW_S + 60, "iat": NOW_S,
            "nonce": "n", "email": "ann@example.org", "email_verified": true,
        });
        change(&mut claims);
        let part = |value: &Value| URL_SAFE_NO_PAD.encode(value.to_string());
        let message = format!("{}.{}", part(&header), part(&claims));
        let signature = pair.sign(&SystemRandom::new(), message.as_bytes()).expect("signed");
        format!("{message}.{}", URL_SAFE_NO_PAD.encode(signature))
    }

    fn issuer() -> Issuer {
        Issuer::new("https://id.example")
    }

    #[test]
    fn a_token_is_refused_unless_issuer_audience_times_and_nonce_are_right() {
        let (pair, jwk) = key("a");
        let keys = keys(&[jwk]);
        let audiences = ["usher".to_owned(), "app".to_owned()];
        let expected = Expected {
            issuer: &issuer(),
            audiences: &audiences,
            nonce: Some("n"),
            now_s: NOW_S,
        };
        let judge = |change: Change| {
            let token = token(&pair, json!({"alg": "ES256", "kid": "a"}), change);
            verify(&keys, &token, &expected).err().map(|error| error.to_string())
        };
        let valid: [Change; 6] = [
            |_| (),
            // Several audiences need the party for which the token was issued.
            |claims| (claims["aud"], claims["azp"]) = (json!(["other", "usher"]), json!("usher")),
            |claims| claims["azp"] = json!("app"),
            |claims| claims["iat"] = json!(NOW_S + 60),
            // The provider's clock is slower, and its times have fractions.
            |claims| claims["exp"] = json!(NOW_S - 59),
            |claims| claims["exp"] = json!(NOW_S as f64 + 0.5),
        ];
        for (number, change) in valid.into_iter().enumerate() {
            assert_eq!(judge(change), None, "{number}");
        }
        let invalid: [(Change, &str); 8] = [
            (|claims| claims["iss"] = json!("https://id.example/a"), "issuer"),
            (|claims| claims["aud"] = json!("other"), "application"),
            (|claims| claims["aud"] = json!(["other", "usher"]), "application"),
            (|claims| claims["azp"] = json!("other"), "application"),
            (|claims| claims["exp"] = json!(NOW_S - 60), "expired"),
            (|claims| claims["nbf"] = json!(NOW_S + 61), "not valid yet"),
            (|claims| claims["nonce"] = json!("old"), "another sign-in"),
            (|claims| claims["nonce"] = Value::Null, "another sign-in"),
        ];
        for (change, why) in invalid {
            let error = judge(change).unwrap_or_default();
            assert!(error.contains(why), "{why}: {error}");
        }
    }

    #[test]
    fn a_token_cannot_choose_its_algorithm_and_an_unknown_key_asks_for_new_ones() {
        let ((pair, jwk), (other, _)) = (key("a"), key("a"));
        let keys = keys(&[jwk]);
        let audiences = ["usher".to_owned()];
        let expected = Expected {
            issuer: &issuer(),
            audiences: &audiences,
            nonce: None,
            now_s: NOW_S,
        };
        let judge = |token: &str| verify(&keys, token, &expected).map(|_| ());
        let signed = |header| token(&pair, header, |_| ());
        assert_eq!(judge(&signed(json!({"alg": "ES256"}))), Ok(()), "without a key id");
        for header in [
            json!({"alg": "none"}),
            json!({"alg": "HS256", "kid": "a"}),
            json!({"alg": "RS256", "kid": "a"}),
            json!({"alg": "ES256", "kid": "a", "crit": ["x"]}),
        ] {
            let refused = judge(&signed(header.clone()));
            assert!(matches!(refused, Err(TokenError::Invalid(_))), "{header}");
        }
        let unsigned = signed(json!({"alg": "none"}));
        let unsigned = format!("{}.", unsigned.rsplit_once('.').expect("three parts").0);
        assert!(judge(&unsigned).is_err());
        let forged = token(&other, json!({"alg": "ES256", "kid": "a"}), |_| ());
        assert!(matches!(judge(&forged), Err(TokenError::Invalid(_))));
        let new = signed(json!({"alg": "ES256", "kid": "b"}));
        assert_eq!(judge(&new), Err(TokenError::KeyUnknown));
        // Without ids, a new key cannot be told from a wrong signature. Nobody could sign in until the node was
        // restarted.
        let new = token(&other, json!({"alg": "ES256"}), |_| ());
        assert_eq!(judge(&new), Err(TokenError::KeyUnknown));
        for text in ["", "a", "a.b", "a.b.c", &"A".repeat(20_000)] {
            assert!(matches!(judge(text), Err(TokenError::Invalid(_))), "{text:.20}");
        }
    }
}
