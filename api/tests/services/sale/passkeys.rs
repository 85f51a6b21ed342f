//! Verification of passkey assertions, and the relying party.

use catalogue::text::parse_hex;
use sale::parts::{Ceremony, RelyingParty, is_public_key};

/// The flag UV in the authenticator data.
const PERSON_VERIFIED: u8 = 4;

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
        let [key, authenticator, client, signature] = vector.map(|part| parse_hex(part).expect("hexadecimal digits"));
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
        assert_eq!(changed.check("webauthn.get", &shop).map(|it| it.len()), Ok(32));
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

/// With `:443` in `public_url`, every passkey was refused.
#[test]
fn passkeys_are_bound_to_the_origin_that_browsers_send() {
    let shop = RelyingParty::of("https://tickets.example:443").expect("a host name");
    assert_eq!(
        (&*shop.id, &*shop.origin),
        ("tickets.example", "https://tickets.example")
    );
}

#[test]
fn passkeys_need_a_host_name() {
    let id = |url| RelyingParty::of(url).map(|shop| shop.id);
    assert_eq!(id("https://Tickets.example:8443").as_deref(), Some("tickets.example"));
    let local = RelyingParty::of("http://127.0.0.1:8080").expect("this machine");
    assert_eq!((&*local.id, &*local.origin), ("localhost", "http://localhost:8080"));
    for address in ["http://192.0.2.1:8080", "https://[2001:db8::1]", "", "/"] {
        assert_eq!(id(address), None, "{address}");
    }
}
