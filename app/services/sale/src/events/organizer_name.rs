//! The public name of an event's organizer.

use catalogue::{EventRecord, text};
use sha2::{Digest, Sha256};

/// The same for all events of an organizer, and permanent, because it is part of URLs on other websites. 16 hexadecimal digits, from
/// which the person's own id cannot be derived.
pub(crate) fn organizer_name(record: &EventRecord) -> String {
    public_name(record.organizer)
}

/// [`organizer_name`] of the events of a house.
pub(crate) fn public_name(house: u128) -> String {
    let hash = Sha256::new_with_prefix("usher organizer ");
    let hash = hash.chain_update(house.to_be_bytes());
    text::hex(&hash.finalize()[..8])
}
