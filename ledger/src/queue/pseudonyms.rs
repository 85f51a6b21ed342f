//! The names of people and groups in a published roster: hashes with the event's secret.

use sha2::{Digest as _, Sha256};

use crate::ids::BuyerId;

/// The name of a group in one waiting room's published roster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct GroupTag(pub u128);

impl GroupTag {
    /// The tag of entries without a group.
    pub const NONE: Self = Self(0);

    /// `key` is the event's secret, so a domain has another tag at each event. `domain` is the keyed hash of the
    /// group's domain.
    pub fn new(key: &[u8; 32], domain: u128) -> Self {
        Self(keyed_id(b"usher group 1", key, domain).max(1))
    }
}

/// The pseudonym of a person in the published roster of an event. `key` is the event's secret
/// ([`DrawRules::Public`](crate::events::DrawRules::Public)), so a person has another pseudonym at each event, and
/// others cannot compute it.
pub fn pseudonym(key: &[u8; 32], buyer: BuyerId) -> u128 {
    keyed_id(b"usher pseudonym 1", key, buyer.0)
}

fn keyed_id(label: &[u8], key: &[u8; 32], id: u128) -> u128 {
    let mut hash = Sha256::new();
    hash.update(label);
    hash.update(key);
    hash.update(id.to_be_bytes());
    let hash: [u8; 32] = hash.finalize().into();
    let (half, _) = hash.split_first_chunk().expect("a hash has 32 bytes");
    u128::from_be_bytes(*half)
}
