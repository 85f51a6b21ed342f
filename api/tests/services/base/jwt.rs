//! Verification of JSON Web Tokens.

use base::config::{ApiConfig, Issuer, IssuerKey};
use base::identity::{Identities, person_id};
use base::parts::{SessionTokens, sign_jwt};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ed25519_dalek::{Signer, SigningKey};
use ledger::Timestamp;
use serde_json::{Value, json};

const NOW: Timestamp = Timestamp(1_000_000_000);
const SECRET: &[u8] = &[7; 32];

/// Each check takes a new one, so that no result comes from the cache of verified tokens.
fn identities() -> Identities {
    let public = SigningKey::from_bytes(&[9; 32]).verifying_key().to_bytes();
    let issuer = |name: &str, key| Issuer {
        name: name.into(),
        key_id: None,
        key,
    };
    let mut config = ApiConfig::from_secret("cluster", &[1; 32], true);
    config.issuers = vec![
        issuer("hs", IssuerKey::Hs256(SECRET.to_vec())),
        issuer("ed", IssuerKey::EdDsa(public)),
    ];
    Identities::new(&config, &SessionTokens::new(&config)).expect("good keys")
}

fn claims(change: impl FnOnce(&mut Value)) -> Value {
    let mut claims = json!({"iss": "hs", "sub": "ann", "role": "buyer", "exp": 1_000_060});
    change(&mut claims);
    claims
}

fn token_with(header: &str, claims: &Value, sign: impl FnOnce(&[u8]) -> Vec<u8>) -> String {
    let message = format!(
        "{}.{}",
        URL_SAFE_NO_PAD.encode(header),
        URL_SAFE_NO_PAD.encode(claims.to_string())
    );
    format!("{message}.{}", URL_SAFE_NO_PAD.encode(sign(message.as_bytes())))
}

#[test]
fn a_signing_key_makes_only_buyers_except_on_a_development_node() {
    for dev in [false, true] {
        let mut config = ApiConfig::from_secret("cluster", &[1; 32], dev);
        config.issuers[0].key = IssuerKey::Hs256(SECRET.to_vec());
        let identities = Identities::new(&config, &SessionTokens::new(&config)).expect("good keys");
        for role in ["buyer", "organizer", "operator", "gate"] {
            let claims = claims(|c| (c["iss"], c["role"]) = (json!("usher"), json!(role)));
            let verified = identities.verify(&sign_jwt(SECRET, &claims), NOW);
            assert_eq!(verified.is_ok(), dev || role == "buyer", "{role}");
        }
    }
}

#[test]
fn a_valid_token_identifies_its_person_with_either_algorithm() {
    let hs = identities()
        .verify(&sign_jwt(SECRET, &claims(|_| ())), NOW)
        .expect("valid");
    assert_eq!(hs.person, person_id("hs", "ann"));
    let signer = SigningKey::from_bytes(&[9; 32]);
    let ed = token_with(r#"{"alg":"EdDSA"}"#, &claims(|c| c["iss"] = json!("ed")), |message| {
        signer.sign(message).to_bytes().to_vec()
    });
    assert_eq!(
        identities().verify(&ed, NOW).expect("valid").person,
        person_id("ed", "ann")
    );
}

#[test]
fn a_public_key_is_not_accepted_as_a_shared_secret_nor_alg_none() {
    let public = SigningKey::from_bytes(&[9; 32]).verifying_key().to_bytes();
    let confused = sign_jwt(&public, &claims(|c| c["iss"] = json!("ed")));
    assert!(identities().verify(&confused, NOW).is_err());
    for header in [r#"{"alg":"none"}"#, r#"{"alg":"HS512"}"#, r#"{"alg":"hs256"}"#] {
        let token = token_with(header, &claims(|_| ()), |_| Vec::new());
        assert!(identities().verify(&token, NOW).is_err(), "{header}");
    }
    // One issuer's key cannot sign tokens of another issuer.
    assert!(
        identities()
            .verify(&sign_jwt(SECRET, &claims(|c| c["iss"] = json!("ed"))), NOW)
            .is_err()
    );
}

#[test]
fn a_token_expires_at_exp_and_may_start_a_minute_in_the_future() {
    let at = |now: u64, change: fn(&mut Value)| {
        identities()
            .verify(&sign_jwt(SECRET, &claims(change)), Timestamp(now * 1_000))
            .is_ok()
    };
    assert!(at(1_000_059, |_| ()));
    assert!(!at(1_000_060, |_| ()));
    assert!(at(1_000_000, |c| c["nbf"] = json!(1_000_060)));
    assert!(!at(1_000_000, |c| c["nbf"] = json!(1_000_061)));
}

#[test]
fn a_token_with_one_flipped_bit_is_invalid() {
    let token = sign_jwt(SECRET, &claims(|_| ()));
    for at in 0..token.len() {
        for bit in 0..8 {
            let mut bytes = token.clone().into_bytes();
            bytes[at] ^= 1 << bit;
            if let Ok(text) = String::from_utf8(bytes) {
                assert!(identities().verify(&text, NOW).is_err(), "byte {at} bit {bit}");
            }
        }
    }
}
