//! Signatures of webhooks: `Usher-Signature: t=<seconds>,v1=<hex>`, where `v1` is the HMAC-SHA256 of
//! `"<seconds>." + body`. Several `v1` values are accepted, so that a secret can be replaced without an outage.

use catalogue::text;
use hmac::{Hmac, KeyInit, Mac};
use ledger::Timestamp;
use sha2::Sha256;

/// Name of the HTTP header that carries a webhook's signature.
pub const SIGNATURE_HEADER: &str = "usher-signature";
/// The maximum age of a signature, in seconds. Older signatures are refused, so that a recorded webhook cannot be
/// replayed later.
const AGE_S_MAX: u64 = 300;
const SIGNATURES_MAX: usize = 8;

/// The header's value for a body sent at `at_s` (Unix time in seconds).
pub fn webhook_signature(secret: &[u8], at_s: u64, body: &[u8]) -> String {
    let tag = mac(secret, &at_s.to_string(), body).finalize();
    format!("t={at_s},v1={}", text::hex(&tag.into_bytes()))
}

/// Verifies the signature header of a webhook. The header must contain a signature of `body` by one of `secrets`, and
/// its timestamp must be within five minutes of `now`.
///
/// # Errors
/// A text that explains why the signature is refused, for the error response.
pub fn verify_webhook(secrets: &[Vec<u8>], header: &str, body: &[u8], now: Timestamp) -> Result<(), &'static str> {
    const MALFORMED: &str = "the signature header is malformed";
    let mut at_text = "";
    let mut tags: Vec<Vec<u8>> = Vec::new();
    for piece in header.split(',') {
        match piece.trim().split_once('=') {
            Some(("t", text)) => at_text = text,
            Some(("v1", text)) => tags.extend(text::parse_hex(text)),
            _ => {}
        }
        if tags.len() > SIGNATURES_MAX {
            return Err(MALFORMED);
        }
    }
    let at_s: u64 = at_text.parse().map_err(|_| MALFORMED)?;
    let has_signed = |secret: &Vec<u8>| {
        let mac = mac(secret, at_text, body);
        tags.iter().any(|tag| mac.clone().verify_slice(tag).is_ok())
    };
    if !secrets.iter().any(has_signed) {
        return Err("the signature is not valid");
    }
    if (now.0 / 1_000).abs_diff(at_s) > AGE_S_MAX {
        return Err("the signature is too old");
    }
    Ok(())
}

fn mac(secret: &[u8], at_text: &str, body: &[u8]) -> Hmac<Sha256> {
    Hmac::<Sha256>::new_from_slice(secret)
        .expect("HMAC accepts keys of every length")
        .chain_update(at_text)
        .chain_update(".")
        .chain_update(body)
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp(1_000_000_000);

    #[test]
    fn signature_is_valid_for_its_body_its_secret_and_five_minutes() {
        let secrets = vec![b"old".to_vec(), b"new".to_vec()];
        let check = |secret: &[u8], at: u64, body: &[u8]| {
            verify_webhook(&secrets, &webhook_signature(secret, at, b"body"), body, NOW).is_ok()
        };
        assert!(check(b"old", 1_000_000, b"body") && check(b"new", 1_000_000, b"body"));
        assert!(!check(b"other", 1_000_000, b"body") && !check(b"new", 1_000_000, b"bodY"));
        assert!(check(b"new", 999_700, b"body") && !check(b"new", 999_699, b"body"));
        assert!(check(b"new", 1_000_300, b"body") && !check(b"new", 1_000_301, b"body"));
        for header in ["", "t=1", "v1=00", "t=x,v1=00", "t=1000000,v1="] {
            assert!(verify_webhook(&secrets, header, b"body", NOW).is_err(), "{header}");
        }
    }
}
