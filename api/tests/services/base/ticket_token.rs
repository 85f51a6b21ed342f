//! Signing and verification of ticket tokens.

use base::config::TicketKey;
use base::keys::tickets::{TicketFacts, TicketKeys, verify};
use ledger::{EventId, OrderId, TicketId};

fn keys(seed: u8) -> TicketKeys {
    let key = TicketKey {
        key_id: "k".into(),
        seed: [seed; 32],
    };
    TicketKeys::new(&[key]).expect("a key")
}

#[test]
fn a_token_is_valid_only_unchanged_and_with_its_own_key() {
    let facts = TicketFacts {
        ticket: TicketId(1),
        order: OrderId(2),
        event: EventId(3),
        label: "A-1-2",
    };
    let token = keys(1).sign(&facts);
    assert_eq!(token, keys(1).sign(&facts));
    assert_eq!(verify(&token, keys(1).published()).expect("valid").s, "A-1-2");
    assert_eq!(verify(&token, keys(2).published()), None);
    for at in 0..token.len() {
        let mut bytes = token.clone().into_bytes();
        bytes[at] ^= 1;
        let forged = String::from_utf8_lossy(&bytes).into_owned();
        assert_eq!(verify(&forged, keys(1).published()), None, "byte {at}");
    }
}
