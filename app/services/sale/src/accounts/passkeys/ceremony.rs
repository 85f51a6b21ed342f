//! Verification of passkey registrations and assertions (WebAuthn Level 3, sections 7.1 and 7.2).
//!
//! Attestation is not requested: which device holds a key makes no difference. Without it, a new key is what the browser
//! reports for its own user, and needs no proof.

use std::net::IpAddr;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use rustls_pki_types::{SignatureVerificationAlgorithm, SubjectPublicKeyInfoDer};
use serde::Deserialize;
use sha2::{Digest, Sha256};
use webpki::RawPublicKeyEntity;
use webpki::ring::{ECDSA_P256_SHA256, ED25519, RSA_PKCS1_2048_8192_SHA256};

/// The algorithms that browsers are asked for, the preferred one first (COSE): ES256, EdDSA, RS256.
pub const ALGORITHMS: [(i32, &dyn SignatureVerificationAlgorithm); 3] = [
    (-7, ECDSA_P256_SHA256),
    (-8, ED25519),
    (-257, RSA_PKCS1_2048_8192_SHA256),
];

/// Hash of the relying party, flags and counter.
const AUTHENTICATOR_BYTES_MIN: usize = 37;

const PERSON_PRESENT: u8 = 1;

/// By a PIN, a fingerprint or a face: the second factor beside the device.
const PERSON_VERIFIED: u8 = 4;

/// For whom passkeys are valid: the shop, as browsers know it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RelyingParty {
    /// The host name.
    pub id: String,
    /// `https://`, host and port.
    pub origin: String,
}

impl RelyingParty {
    /// `None` if the address has no host name: browsers create no passkeys for IP addresses. A node on this machine is also
    /// known as `localhost`.
    pub fn of(public_url: &str) -> Option<Self> {
        let url = public_url.trim_end_matches('/').to_ascii_lowercase();
        let uri: http::Uri = url.parse().ok()?;
        let host = uri.host()?;
        let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
        let id = match address {
            Err(_) => host,
            Ok(address) if address.is_loopback() => "localhost",
            Ok(_) => return None,
        };
        Some(Self {
            id: id.to_owned(),
            origin: url.replacen(host, id, 1),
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
    /// Checks everything but the signature, and returns the challenge. `kind` is `webauthn.create` or `webauthn.get`.
    pub fn check(&self, kind: &str, shop: &RelyingParty) -> Result<Vec<u8>, &'static str> {
        let client: ClientData = serde_json::from_slice(self.client_data)
            .map_err(|_| "client_data is not what browsers write")?;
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

    /// Whether the key (`SubjectPublicKeyInfo` in DER) has signed this.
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

#[cfg(test)]
mod tests {
    use catalogue::text::parse_hex;

    use super::*;

    /// Test vectors of WebAuthn Level 3 (W3C), 16.2 and 16.11: public key, authenticator data, client data, signature.
    const VECTORS: [[&str; 4]; 2] = [
        [
            "3059301306072a8648ce3d020106082a8648ce3d03010703420004\
             afefa16f97ca9b2d23eb86ccb64098d20db90856062eb249c33a9b672f26df61\
             930a56b87a2fca66334b03458abf879717c12cc68ed73290af2e2664796b9220",
            "bfabc37432958b063360d3ad6461c9c4735ae7f8edd46592a5e0f01452b2e4b51900000000",
            "7b2274797065223a22776562617574686e2e676574222c226368616c6c656e6765223a224f63446e55685158756c5455506f334a5558\
             543049393770767a7a59425039745a63685879617630314167222c226f726967696e223a2268747470733a2f2f6578616d706c652e6f\
             7267222c2263726f73734f726967696e223a66616c73657d",
            "3046022100f50a4e2e4409249c4a853ba361282f09841df4dd4547a13a87780218deffcd380221008480ac0f0b93538174f575bf11a1\
             dd5d78c6e486013f937295ea13653e331e87",
        ],
        [
            "302a300506032b657003210044e06ddd331c36a8dc667bab52bcae63486c916aa5e339e6acebaa84934bf832",
            "bfabc37432958b063360d3ad6461c9c4735ae7f8edd46592a5e0f01452b2e4b50100000000",
            "7b2274797065223a22776562617574686e2e676574222c226368616c6c656e6765223a2269566c583442786a4f6d6d44534b4c596f78\
             70557439736e364d48454f7943413135726947514a6e763949222c226f726967696e223a2268747470733a2f2f6578616d706c652e6f\
             7267222c2263726f73734f726967696e223a66616c73657d",
            "f5c59c7e46c34f6f8cc197101ddf9934fa2595f68eb1913a637e8419eb9ba4cfdfc48f85393bc0d40b011f0d6fecb097d6607525713223\
             a0dc0d453993dae00b",
        ],
    ];

    #[test]
    fn the_signatures_of_the_standards_test_vectors_are_valid_and_changed_ones_are_not() {
        let shop = RelyingParty::of("https://example.org").expect("a host name");
        for vector in VECTORS {
            let [key, authenticator, client, signature] =
                vector.map(|part| parse_hex(part).expect("hexadecimal digits"));
            let ceremony = Ceremony {
                client_data: &client,
                authenticator_data: &authenticator,
            };
            assert!(is_public_key(&key) && ceremony.is_signed(&key, &signature));
            // The vectors lack the owner's verification, which staff needs.
            let unverified = ceremony.check("webauthn.get", &shop);
            assert!(unverified.is_err_and(|why| why.contains("PIN")));

            let mut verified = authenticator.clone();
            verified[32] |= PERSON_VERIFIED;
            let changed = Ceremony {
                client_data: &client,
                authenticator_data: &verified,
            };
            assert!(!changed.is_signed(&key, &signature));
            assert_eq!(
                changed.check("webauthn.get", &shop).map(|it| it.len()),
                Ok(32)
            );
            assert!(changed.check("webauthn.create", &shop).is_err());
            let other = RelyingParty::of("https://example.com").expect("a host name");
            assert!(changed.check("webauthn.get", &other).is_err());
            let short = Ceremony {
                client_data: &client,
                authenticator_data: &verified[..36],
            };
            assert!(short.check("webauthn.get", &shop).is_err());
            assert!(!ceremony.is_signed(&key[..key.len() - 1], &signature));
        }
    }

    #[test]
    fn passkeys_need_a_host_name() {
        let id = |url| RelyingParty::of(url).map(|shop| shop.id);
        assert_eq!(
            id("https://Tickets.example:8443").as_deref(),
            Some("tickets.example")
        );
        let local = RelyingParty::of("http://127.0.0.1:8080").expect("this machine");
        assert_eq!(
            (&*local.id, &*local.origin),
            ("localhost", "http://localhost:8080")
        );
        for address in ["http://192.0.2.1:8080", "https://[2001:db8::1]", "", "/"] {
            assert_eq!(id(address), None, "{address}");
        }
    }
}
