//! One hash over the whole ledger. Equal states have equal digests, on every replica and through snapshots. A
//! replica whose digest differs has diverged and must stop.
//!
//! Every hand-written digest or `Hash` destructures its value without `..`, so a new field does not compile until it is
//! hashed or explicitly left out.

use super::{Ledger, TABLES};
use crate::clock::Clock;
use crate::digest::Digest;
use crate::version;

/// The tables that the cluster version [`version::OLDEST`] has, in the order in which they are written into the digest.
#[rustfmt::skip]
const OLDEST: [&str; 10] = ["events", "waiting_rooms", "seats", "orders", "closed", "buyers", "payments", "outboxes", "inboxes", "due"];
/// The tables that were added in the second-oldest cluster version. They are written into the digest directly after the
/// tables of the oldest version. All remaining tables follow in the order of their declaration.
const NEXT: [&str; 4] = ["refused", "removed_events", "unpaid", "instruments"];

impl Ledger {
    /// Digest of the whole state. Walks and sorts all of it, so it is expensive.
    pub fn digest(&self) -> [u8; 32] {
        let Clock { now } = self.clock;
        let mut digest = Digest::new();
        digest.put_u16(self.shard.0);
        digest.put_time(now);
        digest.put_u64(self.applied);
        digest.put_u64(self.feed.recorded());
        self.digest_tables(&OLDEST, &mut digest);
        // Replicas of earlier releases have no version, and no state of later versions.
        if self.version > version::OLDEST {
            digest.put_u16(self.version);
            self.digest_tables(&NEXT, &mut digest);
        }
        for (name, table) in TABLES {
            if !OLDEST.contains(name) && !NEXT.contains(name) {
                (table.digest)(self, &mut digest);
            }
        }
        digest.finish()
    }

    fn digest_tables(&self, names: &[&str], digest: &mut Digest) {
        for wanted in names {
            for (_, table) in TABLES.iter().filter(|(name, _)| name == wanted) {
                (table.digest)(self, digest);
            }
        }
    }
}
