//! Secrets and signatures of Standard Webhooks. Secrets are derived when they are needed, and never stored.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use catalogue::subscriptions::{Scheme, Subscription};
use catalogue::text;
use ed25519_dalek::{Signer, SigningKey};
use hmac::{Hmac, KeyInit, Mac};
use ledger::Timestamp;
use sha2::{Digest, Sha256};

fn hmac(key: &[u8], content: &[u8]) -> [u8; 32] {
    let mut mac = Hmac::<Sha256>::new_from_slice(key).expect("HMAC takes keys of any length");
    mac.update(content);
    mac.finalize().into_bytes().into()
}

fn secret(root: &[u8; 32], subscription: &Subscription, generation: u128) -> [u8; 32] {
    let ids = [subscription.id.0, generation].map(u128::to_be_bytes);
    hmac(root, ids.as_flattened())
}

/// The receiver's verification key: the current secret, or its public key.
pub(super) fn verification_key(root: &[u8; 32], subscription: &Subscription) -> String {
    let secret = secret(root, subscription, subscription.generation);
    match subscription.scheme {
        Scheme::Hmac => format!("whsec_{}", STANDARD.encode(secret)),
        Scheme::Ed25519 => {
            let public = SigningKey::from_bytes(&secret).verifying_key();
            format!("whpk_{}", STANDARD.encode(public.as_bytes()))
        }
    }
}

/// The header `webhook-signature`: signatures with the present secret, and with each earlier one that has not expired.
/// Ed25519 has two forms, and libraries know either: `v1a` signs the content, and `v2a` the hash of the subscription's
/// id and the content.
pub(super) fn signatures(
    root: &[u8; 32],
    subscription: &Subscription,
    id: &str,
    now: Timestamp,
    body: &[u8],
) -> String {
    let content = [format!("{id}.{}.", now.0 / 1_000).as_bytes(), body].concat();
    let previous = subscription.previous_secrets.iter().rev();
    let previous = previous.filter(|old| now < old.expires_at).map(|old| old.generation);
    let sign = |generation| {
        let secret = secret(root, subscription, generation);
        match subscription.scheme {
            Scheme::Hmac => format!("v1,{}", STANDARD.encode(hmac(&secret, &content))),
            Scheme::Ed25519 => {
                let key = SigningKey::from_bytes(&secret);
                let endpoint = format!("{}.", text::id(subscription.id.0));
                let hash = Sha256::new_with_prefix(endpoint).chain_update(&content).finalize();
                let [v1a, v2a] = [&content[..], &hash[..]].map(|signed| STANDARD.encode(key.sign(signed).to_bytes()));
                format!("v1a,{v1a} v2a,{v2a}")
            }
        }
    };
    let generations = std::iter::once(subscription.generation).chain(previous);
    generations.map(sign).collect::<Vec<_>>().join(" ")
}
