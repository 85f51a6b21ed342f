//! Encryption of personal data, and derivation of pseudonyms and sign-in codes.

use people::SignInId;
use people::address::Address;
use people::secrets::{PeopleSecrets, Purpose};
use sha2::{Digest, Sha256};

fn secrets(cluster: u8) -> PeopleSecrets {
    PeopleSecrets::new(|label| {
        let hash = Sha256::new().chain_update([cluster]).chain_update(label);
        hash.finalize().into()
    })
}

#[test]
fn sealed_data_opens_only_with_its_key_and_purpose_and_undamaged() {
    let (ours, other) = (secrets(1), secrets(2));
    let sealed = ours.seal(Purpose::Profile, [7; 12], b"ann@example.org");
    let opened = ours.open(Purpose::Profile, &sealed);
    assert_eq!(opened.as_deref(), Some(&b"ann@example.org"[..]));
    assert!(!sealed.windows(3).any(|part| part == b"ann"));
    assert_eq!(ours.open(Purpose::Mail, &sealed), None);
    assert_eq!(other.open(Purpose::Profile, &sealed), None);
    for at in 0..sealed.len() {
        let mut damaged = sealed.to_vec();
        damaged[at] ^= 1;
        assert_eq!(ours.open(Purpose::Profile, &damaged), None, "byte {at}");
        assert_eq!(ours.open(Purpose::Profile, &sealed[..at]), None, "length {at}");
    }
}

#[test]
fn pseudonyms_and_codes_depend_on_the_cluster() {
    let address = |text| Address::parse(text).expect("an address");
    let ann = secrets(1).person_id(&address("ann@gmail.com"));
    assert_eq!(secrets(1).person_id(&address("A.nn+x@gmail.com")), ann);
    assert_ne!(secrets(1).person_id(&address("anne@gmail.com")), ann);
    assert_ne!(secrets(2).person_id(&address("ann@gmail.com")), ann);
    let codes = (0..200).map(|id| secrets(1).code(SignInId(id), 6));
    let codes: Vec<String> = codes.collect();
    assert!(codes.iter().all(|code| code.len() == 6));
    assert!(codes.iter().any(|code| code.starts_with('0')));
}
