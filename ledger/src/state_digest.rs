//! One hash over the whole ledger. Equal states have equal digests, on every replica and through snapshots. A
//! replica whose digest differs has diverged and must stop.
//!
//! Every hand-written digest or `Hash` destructures its value without `..`, so a new field does not compile until it is hashed or
//! explicitly left out.

use std::hash::{Hash, Hasher};

use crate::clock::Clock;
use crate::digest::Digest;
use crate::events::EventState;
use crate::journal::Journal;
use crate::ledger::Ledger;
use crate::transactions::Transactions;
use crate::version;

impl Ledger {
    /// Digest of the whole state. Walks and sorts all of it, so it is expensive.
    pub fn digest(&self) -> [u8; 32] {
        let Self {
            shard,
            version: ledger_version,
            clock: Clock { now },
            events,
            removed_events,
            waiting_rooms,
            seats,
            tickets,
            doors,
            imported,
            orders,
            closed,
            expired,
            refused,
            buyers,
            unpaid,
            instruments,
            balances,
            payments,
            outboxes,
            inboxes,
            due,
            feed,
            journal:
                Journal {
                    stored: postings,
                    // Empty between commands.
                    open: _,
                    // It follows from the postings.
                    index: _,
                },
            disputes,
            earlier_terms,
            archive,
            quotas,
            transactions:
                Transactions {
                    last: last_transaction,
                    pending,
                    prepared,
                    decided,
                    // Two indexes, and what is empty between commands.
                    subjects: _,
                    locks: _,
                    run: _,
                },
            closed_since,
            applied,
            // Not part of the state.
            entropy: _,
            // These follow from the orders and their payments.
            mails_due: _,
            mails_refused: _,
            takings: _,
            invoices: _,
            vouchers: _,
        } = self;
        let mut digest = Digest::new();
        digest.put_u16(shard.0);
        digest.put_time(*now);
        digest.put_u64(*applied);
        digest.put_u64(feed.recorded());
        put_all(
            &mut digest,
            "events",
            events.values().map(
                |EventState {
                     plan,
                     waiting_room_due,
                 }| (plan, waiting_room_due),
            ),
        );
        digest.put_table("rooms", waiting_rooms.len());
        waiting_rooms
            .values()
            .for_each(|room| room.digest(&mut digest));
        seats.digest(&mut digest);
        self.tickets().digest(&mut digest);
        put_all(&mut digest, "orders", orders.sorted().into_iter());
        put_all(&mut digest, "closed orders", closed.iter());
        put_all(&mut digest, "buyers", buyers.sorted().into_iter());
        put_all(&mut digest, "attempts", payments.sorted().into_iter());
        put_all(&mut digest, "outboxes", outboxes.iter());
        put_all(&mut digest, "inboxes", inboxes.iter());
        put_all(&mut digest, "due", due.iter());
        // Replicas of earlier releases have no version, and no state of later versions.
        if *ledger_version > version::OLDEST {
            digest.put_u16(*ledger_version);
            put_all(&mut digest, "refused orders", refused.iter());
            put_all(&mut digest, "removed events", removed_events.iter());
            put_all(&mut digest, "unpaid orders", unpaid.iter());
            put_all(&mut digest, "instruments", instruments.iter());
        }
        // Below the version of doors, there are none.
        if !doors.is_empty() {
            put_all(&mut digest, "doors", doors.iter());
        }
        let records = self.tickets().records();
        if !records.is_empty() {
            put_all(&mut digest, "ticket records", records.iter());
        }
        if !tickets.old_codes.is_empty() {
            put_all(&mut digest, "old codes", [&tickets.old_codes].into_iter());
        }
        if imported.iter().next().is_some() {
            put_all(&mut digest, "imported tickets", imported.iter());
        }
        if expired.iter().next().is_some() {
            put_all(&mut digest, "expired reservations", expired.iter());
        }
        if !balances.is_empty() {
            put_all(&mut digest, "credit", balances.iter());
        }
        if !postings.is_empty() {
            put_all(&mut digest, "postings", postings.iter());
        }
        if !disputes.is_empty() {
            put_all(&mut digest, "disputes", disputes.iter());
        }
        if !earlier_terms.is_empty() {
            put_all(&mut digest, "earlier terms", earlier_terms.iter());
        }
        if !archive.is_unused() {
            put_all(&mut digest, "archive", [archive].into_iter());
        }
        if quotas.homes().next().is_some() || quotas.counts().next().is_some() {
            put_all(&mut digest, "homes", quotas.homes());
            put_all(&mut digest, "counts", quotas.counts());
        }
        if *last_transaction > 0 || !prepared.is_empty() {
            digest.put_u64(*last_transaction);
            put_all(&mut digest, "pending", pending.values());
            put_all(&mut digest, "prepared", prepared.values());
            put_all(&mut digest, "decided", decided.values());
        }
        if let Some(since) = closed_since {
            put_all(&mut digest, "closed since", [since].into_iter());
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
