//! Sizes of the stores that all houses share. The share of one house follows from [`people::shares`].

use ledger::limits::{EVENTS_MAX, SECTIONS_PER_CLUSTER_MAX};

use super::audit_log::AUDIT_RECORDS_MAX;
use super::document_caps::{DOCUMENT_FILES_BYTES_MAX, DOCUMENTS_BYTES_MAX};
use super::drafts::{DRAFTS_BYTES_MAX, DRAFTS_PER_ORGANIZER_MAX};
use super::houses::HOUSES_BYTES_MAX;
use super::subscriptions::SUBSCRIPTIONS_MAX;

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
    /// Bytes of the translations of all events.
    pub translation_bytes: usize,
    pub subscriptions: usize,
    /// Payment webhooks that wait for their shard. Each takes about 500 bytes of memory.
    pub inbox_items: usize,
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
            translation_bytes: 256 << 20,
            subscriptions: SUBSCRIPTIONS_MAX,
            inbox_items: 100_000,
            audit_records: AUDIT_RECORDS_MAX,
            idempotency_keys: 100_000,
            idempotency_keys_per_caller: 5_000,
        }
    }
}
