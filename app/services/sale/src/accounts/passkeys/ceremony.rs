//! Verification of passkey registrations and assertions (WebAuthn Level 3, sections 7.1 and 7.2).
//!
//! Attestation is not requested, because it does not matter which device holds a passkey. A registration therefore
//! accepts the public key that the signed-in user's browser reports, without further proof.
//!
//! A user could only lie about their own key, and organizations that allow only certain devices have an identity
//! provider. Signature counters are ignored, because passkeys on several devices always send 0.

use base::origin::Origin;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use rustls_pki_types::{SignatureVerificationAlgorithm, SubjectPublicKeyInfoDer};
use serde::Deserialize;
use sha2::{Digest, Sha256};
use webpki::RawPublicKeyEntity;
use webpki::ring::{ECDSA_P256_SHA256, ED25519, RSA_PKCS1_2048_8192_SHA256};

/// The signature algorithms that Usher accepts for passkeys, each with its COSE identifier. In order of preference,
/// they are ES256, EdDSA and RS256.
pub const ALGORITHMS: [(i32, &dyn SignatureVerificationAlgorithm); 3] = [
    (-7, ECDSA_P256_SHA256),
    (-8, ED25519),
    (-257, RSA_PKCS1_2048_8192_SHA256),
];

/// Length of the fixed part of WebAuthn's authenticator data: hash of the relying party's id, flags and counter.
const AUTHENTICATOR_BYTES_MIN: usize = 37;

const PERSON_PRESENT: u8 = 1;

/// WebAuthn's flag "user verified": the device has checked a PIN, a fingerprint or a face as the second factor.
const PERSON_VERIFIED: u8 = 4;

/// The WebAuthn relying party: the site for which passkeys are valid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RelyingParty {
    /// The shop's host name, which is WebAuthn's relying party id.
    pub id: String,
    /// The shop's origin, as browsers write it.
    pub origin: String,
}

impl RelyingParty {
    /// The relying party of the shop at `public_url`. `None` for an IP address, for which browsers create no passkeys;
    /// a loopback address becomes `localhost`.
    pub fn of(public_url: &str) -> Option<Self> {
        let origin = Origin::parse(public_url)?;
        let origin = match origin.address() {
            None => origin,
            Some(address) if address.is_loopback() => origin.with_host("localhost")?,
            Some(_) => return None,
        };
        Some(Self {
            id: origin.host().to_owned(),
            origin: origin.to_string(),
        })
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ClientData {
    #[serde(rename = "type")]
    kind: String,
    challenge: String,
    origin: String,
    #[serde(default)]
    cross_origin: bool,
}

/// The data that the browser and the authenticator return for a passkey.
pub struct Ceremony<'a> {
    pub client_data: &'a [u8],
    pub authenticator_data: &'a [u8],
}

impl Ceremony<'_> {
    /// Validates the data that a browser has returned for a passkey: its purpose, the shop's origin, and that the
    /// device has verified its owner. The signature is not checked here. Returns the challenge that the data contains.
    /// `kind` is the expected purpose: `webauthn.create` for registering a passkey, or `webauthn.get` for using it.
    pub fn check(&self, kind: &str, shop: &RelyingParty) -> Result<Vec<u8>, &'static str> {
        let client: ClientData =
            serde_json::from_slice(self.client_data).map_err(|_| "client_data is not what browsers write")?;
        if client.kind != kind {
            return Err("the passkey was used for another purpose");
        }
        if client.origin != shop.origin || client.cross_origin {
            return Err("the passkey was used at another address");
        }
        let Some((hash, [flags, ..])) = self.authenticator_data.split_at_checked(32) else {
            return Err("authenticator_data is too short");
        };
        if self.authenticator_data.len() < AUTHENTICATOR_BYTES_MIN {
            return Err("authenticator_data is too short");
        }
        if hash != Sha256::digest(&shop.id).as_slice() {
            return Err("the passkey belongs to another shop");
        }
        let needed = PERSON_PRESENT | PERSON_VERIFIED;
        if flags & needed != needed {
            return Err("the device has not verified its owner by a PIN, a fingerprint or a face");
        }
        URL_SAFE_NO_PAD
            .decode(client.challenge)
            .map_err(|_| "the challenge is not in Base64")
    }

    /// Whether `signature` is a valid signature of this ceremony's data by `public_key` (`SubjectPublicKeyInfo` in
    /// DER).
    pub fn is_signed(&self, public_key: &[u8], signature: &[u8]) -> bool {
        let public_key = SubjectPublicKeyInfoDer::from(public_key);
        let Ok(key) = RawPublicKeyEntity::try_from(&public_key) else {
            return false;
        };
        let mut signed = self.authenticator_data.to_vec();
        signed.extend(Sha256::digest(self.client_data));
        let by = |algorithm| key.verify_signature(algorithm, &signed, signature).is_ok();
        ALGORITHMS.into_iter().any(|(_, algorithm)| by(algorithm))
    }
}

/// Whether a public key can be used with one of [`ALGORITHMS`].
pub fn is_public_key(public_key: &[u8]) -> bool {
    RawPublicKeyEntity::try_from(&SubjectPublicKeyInfoDer::from(public_key)).is_ok()
}
