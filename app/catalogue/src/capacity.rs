//! Sizes of the stores that all houses share, and the share of one house (ADR 0086).

use ledger::limits::{EVENTS_MAX, SECTIONS_PER_CLUSTER_MAX};

use super::audit_log::AUDIT_RECORDS_MAX;
use super::document_caps::{DOCUMENT_FILES_BYTES_MAX, DOCUMENTS_BYTES_MAX};
use super::drafts::{DRAFTS_BYTES_MAX, DRAFTS_PER_ORGANIZER_MAX};
use super::houses::HOUSES_BYTES_MAX;
use super::subscriptions::SUBSCRIPTIONS_MAX;

/// A house can use this many times as much of a store as remains available.
const OWN_PER_AVAILABLE: usize = 7;
/// A house can always use one of this many parts of a store, unless the store is full.
const PARTS: usize = 100;

/// Every cluster uses [`Capacity::default`]; tests choose sizes that a few commands reach.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Capacity {
    pub events: usize,
    /// Ids of deleted events, which take 16 bytes each for ever. Sized for ten years: 270 a day.
    pub deleted_events: usize,
    pub sections: usize,
    /// Hall plans and pictures.
    pub documents: usize,
    /// Bytes of those in memory.
    pub document_bytes: usize,
    /// Bytes of all of them, from cluster version 5 on.
    pub document_file_bytes: u64,
    pub drafts_per_house: usize,
    pub draft_bytes: usize,
    /// Bytes of the texts of all houses.
    pub house_bytes: usize,
    pub subscriptions: usize,
    pub audit_records: usize,
    /// A stored key takes about 200 bytes of memory.
    pub idempotency_keys: usize,
    pub idempotency_keys_per_caller: usize,
}

impl Default for Capacity {
    fn default() -> Self {
        Self {
            events: EVENTS_MAX,
            deleted_events: 1_000_000,
            sections: SECTIONS_PER_CLUSTER_MAX,
            documents: 20_000,
            document_bytes: DOCUMENTS_BYTES_MAX,
            document_file_bytes: DOCUMENT_FILES_BYTES_MAX,
            drafts_per_house: DRAFTS_PER_ORGANIZER_MAX,
            draft_bytes: DRAFTS_BYTES_MAX,
            house_bytes: HOUSES_BYTES_MAX,
            subscriptions: SUBSCRIPTIONS_MAX,
            audit_records: AUDIT_RECORDS_MAX,
            idempotency_keys: 100_000,
            idempotency_keys_per_caller: 5_000,
        }
    }
}

/// Use of a store as it would be after a command.
#[derive(Clone, Copy, Debug)]
pub(super) struct Usage {
    /// By the house that sends the command.
    pub own: usize,
    /// By all houses, that one included.
    pub total: usize,
}

impl Usage {
    /// The most that a house can use of a store of this size while the others use `others`.
    pub(super) fn share(size: usize, others: usize) -> usize {
        let available = size.saturating_sub(others);
        let share = available.saturating_mul(OWN_PER_AVAILABLE) / (OWN_PER_AVAILABLE + 1);
        share.max(size / PARTS).min(available)
    }

    /// Whether the house leaves room for others in a store of this size: it can take 7/8 of what the others have left (a dynamic
    /// threshold, as in Choudhury and Hahne, 1998).
    pub(super) fn is_within_share(self, size: usize) -> bool {
        let available = size.saturating_sub(self.total);
        self.own <= (size / PARTS).max(available.saturating_mul(OWN_PER_AVAILABLE))
    }
}
