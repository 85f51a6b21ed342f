//! One hash over the whole ledger. Equal states have equal digests, on every replica and through snapshots. A
//! replica whose digest differs has diverged and must stop.

use std::hash::{Hash, Hasher};

use crate::digest::Digest;
use crate::ledger::Ledger;
use crate::version;

impl Ledger {
    /// Digest of the whole state. Walks and sorts all of it, so it is expensive.
    pub fn digest(&self) -> [u8; 32] {
        let mut digest = Digest::new();
        digest.put_u16(self.shard.0);
        digest.put_time(self.clock.now);
        digest.put_u64(self.applied);
        digest.put_u64(self.feed_sequence());
        put_all(
            &mut digest,
            "events",
            self.events
                .values()
                .map(|state| (&state.plan, state.waiting_room_due)),
        );
        digest.put_table("rooms", self.waiting_rooms.len());
        self.waiting_rooms
            .values()
            .for_each(|room| room.digest(&mut digest));
        self.seats.digest(&mut digest);
        self.tickets().digest(&mut digest);
        put_all(&mut digest, "orders", self.orders().into_iter());
        put_all(&mut digest, "closed orders", self.closed.iter());
        put_all(&mut digest, "buyers", self.buyers.sorted().into_iter());
        put_all(&mut digest, "attempts", self.payments.sorted().into_iter());
        put_all(&mut digest, "outboxes", self.outboxes.iter());
        put_all(&mut digest, "inboxes", self.inboxes.iter());
        put_all(&mut digest, "due", self.due.iter());
        // Replicas of earlier releases have no version, and no state of later versions.
        if self.version > version::OLDEST {
            digest.put_u16(self.version);
            put_all(&mut digest, "refused orders", self.refused.iter());
            put_all(&mut digest, "removed events", self.removed_events.iter());
            put_all(&mut digest, "unpaid orders", self.unpaid.iter());
            put_all(&mut digest, "instruments", self.instruments.iter());
        }
        // Below the version of doors, there are none.
        if !self.doors.is_empty() {
            put_all(&mut digest, "doors", self.doors.iter());
        }
        let records = self.tickets().records();
        if !records.is_empty() {
            put_all(&mut digest, "ticket records", records.iter());
        }
        if !self.tickets.old_codes.is_empty() {
            put_all(
                &mut digest,
                "old codes",
                [&self.tickets.old_codes].into_iter(),
            );
        }
        if self.imported.iter().next().is_some() {
            put_all(&mut digest, "imported tickets", self.imported.iter());
        }
        if !self.balances.is_empty() {
            put_all(&mut digest, "credit", self.balances.iter());
        }
        digest.finish()
    }
}

impl Digest {
    /// Writes a value as its [`Hash`] does.
    pub(crate) fn put_hash(&mut self, value: &impl Hash) {
        value.hash(&mut DigestHasher(self));
    }
}

fn put_all(digest: &mut Digest, name: &str, entries: impl Iterator<Item = impl Hash>) {
    let mut count = 0;
    digest.put_bytes(name.as_bytes());
    for entry in entries {
        entry.hash(&mut DigestHasher(digest));
        count += 1;
    }
    digest.put_u64(count);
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
