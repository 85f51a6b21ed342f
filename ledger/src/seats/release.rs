//! Randomly delayed release of the seats of orders that end unpaid.
//!
//! A hold ends at a known time. If its seats were free at that moment, programs that ask at exactly this time would get
//! them, and people would not. The random delay comes from the log entry, so all replicas have the same one.

use sha2::{Digest as _, Sha256};

use super::SeatTable;
use super::legs::LegState;
use super::seat::SeatStatus;
use crate::due::{Due, DueIndex};
use crate::ids::{LegKey, Timestamp};

impl SeatTable {
    /// Ends an unsold leg. Its seats become available within the event's release window
    /// ([`EventRules::release_window_ms`](crate::events::EventRules::release_window_ms)).
    ///
    /// `entropy`: the random bytes of the log entry.
    pub fn release_unsold(&mut self, leg: LegKey, entropy: &[u8; 32], now: Timestamp, due: &mut DueIndex) {
        let Some(no) = self.legs.find(leg) else {
            return;
        };
        let record = self.legs.get(no).clone();
        if matches!(record.state, LegState::Sold | LegState::Releasing) {
            return;
        }
        let event_at = self.sections[record.section as usize].event_at();
        let window_ms = self.events[event_at].release_window_ms;
        if window_ms == 0 {
            self.remove(no, now, due);
            return;
        }
        if record.ends_by_itself() {
            due.clear(record.until, Due::Leg(leg));
        }
        if record.state == LegState::Pinned {
            self.transition(&record, no, SeatStatus::Pinned, SeatStatus::Held, now, due);
        }
        self.end_claim(&record);
        let until = now.plus_ms(delay_ms(leg, entropy, window_ms));
        let changed = self.legs.get_mut(no);
        changed.state = LegState::Releasing;
        changed.until = until;
        due.set(until, Due::Leg(leg));
        probes::reached(probes::Mark::ReleasedLater);
    }
}

/// A random delay from 0 to `window_ms` milliseconds, derived separately for each leg from the log entry's random
/// bytes.
fn delay_ms(leg: LegKey, entropy: &[u8; 32], window_ms: u32) -> u64 {
    let mut hash = Sha256::new();
    hash.update(entropy);
    hash.update(leg.order.0.to_be_bytes());
    hash.update([leg.leg]);
    let hash: [u8; 32] = hash.finalize().into();
    let (number, _) = hash.split_first_chunk().expect("a hash has 32 bytes");
    u64::from_be_bytes(*number) % (u64::from(window_ms) + 1)
}
