//! A canonical hash, so that replicas can compare their states.
//!
//! Every table writes its entries in an order that does not depend on its history. Numbers are big-endian,
//! byte strings are preceded by their length, and tables by a name and a count, so different states write
//! different bytes.

use std::hash::{Hash, Hasher};

use sha2::{Digest as _, Sha256};

use crate::ids::{EventId, LegKey, OrderId, SectionKey, Timestamp};

#[derive(Clone, Default)]
pub struct Digest {
    hasher: Sha256,
}

impl Digest {
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds the header of a table to the digest: the table's name and its number of entries.
    pub fn put_table(&mut self, name: &str, count: usize) {
        self.put_bytes(name.as_bytes());
        self.put_u64(count as u64);
    }

    pub fn put_u8(&mut self, value: u8) {
        self.hasher.update([value]);
    }

    pub fn put_bool(&mut self, value: bool) {
        self.put_u8(u8::from(value));
    }

    pub fn put_u16(&mut self, value: u16) {
        self.hasher.update(value.to_be_bytes());
    }

    pub fn put_u32(&mut self, value: u32) {
        self.hasher.update(value.to_be_bytes());
    }

    pub fn put_u64(&mut self, value: u64) {
        self.hasher.update(value.to_be_bytes());
    }

    pub fn put_u128(&mut self, value: u128) {
        self.hasher.update(value.to_be_bytes());
    }

    /// Writes the length, then the bytes.
    pub fn put_bytes(&mut self, bytes: &[u8]) {
        self.put_u64(bytes.len() as u64);
        self.hasher.update(bytes);
    }

    pub fn put_time(&mut self, at: Timestamp) {
        self.put_u64(at.0);
    }

    pub fn put_time_option(&mut self, at: Option<Timestamp>) {
        self.put_bool(at.is_some());
        self.put_time(at.unwrap_or_default());
    }

    pub fn put_event(&mut self, event: EventId) {
        self.put_u128(event.0);
    }

    pub fn put_order(&mut self, order: OrderId) {
        self.put_u128(order.0);
    }

    pub fn put_leg(&mut self, leg: LegKey) {
        self.put_order(leg.order);
        self.put_u8(leg.leg);
    }

    pub fn put_section(&mut self, key: SectionKey) {
        self.put_event(key.event);
        self.put_u16(key.section.0);
    }

    pub fn finish(self) -> [u8; 32] {
        self.hasher.finalize().into()
    }

    /// Adds a value to the digest through its [`Hash`] implementation.
    pub(crate) fn put_hash(&mut self, value: &impl Hash) {
        value.hash(&mut DigestHasher(self));
    }

    /// Writes the name of a table, its entries, and their number.
    pub(crate) fn put_all(&mut self, name: &str, entries: impl IntoIterator<Item: Hash>) {
        let mut count = 0;
        self.put_bytes(name.as_bytes());
        for entry in entries {
            self.put_hash(&entry);
            count += 1;
        }
        self.put_u64(count);
    }

    /// Adds a table to the state digest like [`Self::put_all`], but adds nothing if the table is empty. Replicas that
    /// run an older release without this table then compute the same digest.
    pub(crate) fn put_unless_empty(&mut self, name: &str, entries: impl IntoIterator<Item: Hash>) {
        let mut entries = entries.into_iter().peekable();
        if entries.peek().is_some() {
            self.put_all(name, entries);
        }
    }
}

/// Writes a type's derived [`Hash`] into the digest: numbers and texts in the order of its fields, each in a
/// fixed width. The order of fields and variants of the hashed types is therefore part of the digest.
struct DigestHasher<'a>(&'a mut Digest);

impl Hasher for DigestHasher<'_> {
    fn write(&mut self, bytes: &[u8]) {
        self.0.put_bytes(bytes);
    }

    fn write_u8(&mut self, value: u8) {
        self.0.put_u8(value);
    }

    fn write_u16(&mut self, value: u16) {
        self.0.put_u16(value);
    }

    fn write_u32(&mut self, value: u32) {
        self.0.put_u32(value);
    }

    fn write_u64(&mut self, value: u64) {
        self.0.put_u64(value);
    }

    fn write_u128(&mut self, value: u128) {
        self.0.put_u128(value);
    }

    fn write_usize(&mut self, value: usize) {
        self.0.put_u64(value as u64);
    }

    fn finish(&self) -> u64 {
        unreachable!("only the whole digest is finished")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moving_a_byte_from_one_string_to_the_next_changes_the_digest() {
        let digest = |texts: [&str; 2]| {
            let mut digest = Digest::new();
            texts.iter().for_each(|text| digest.put_bytes(text.as_bytes()));
            digest.finish()
        };
        assert_ne!(digest(["ab", "c"]), digest(["a", "bc"]));
        assert_eq!(digest(["ab", "c"]), digest(["ab", "c"]));
    }
}
