//! The public name of an event's organizer.

use catalogue::{EventRecord, text};
use sha2::{Digest, Sha256};

/// The public name of an event's organizer: 16 hexadecimal digits that do not reveal the organizer's id. It must never
/// change, because it is part of URLs on other websites.
pub(crate) fn organizer_name(record: &EventRecord) -> String {
    public_name(record.organizer)
}

/// The public name of a house in URLs, see [`organizer_name`].
pub(crate) fn public_name(house: u128) -> String {
    let hash = Sha256::new_with_prefix("usher organizer ");
    let hash = hash.chain_update(house.to_be_bytes());
    text::hex(&hash.finalize()[..8])
}
