//! The last contact of scanners, replicated in the catalogue. No request waits for it.
//!
//! It is recorded once a minute, so 600 scanners cause about ten commands a second, without audit records or facts.
//! Times in each node's memory would be wrong after a restart, and the last scan cannot tell a quiet door from a lost
//! connection.

use std::convert::Infallible;

use base::Context;
use catalogue::{CatalogueCommand, KeyId, KeyRecord, KeyRole};
use ledger::Timestamp;

/// The age at which a stored contact is replaced.
const INTERVAL_MS: u64 = 60_000;

/// Stores the present time for a scanner, unless a recent one is stored. After a failure, a later request tries again.
pub(super) fn record(context: &Context, id: KeyId, key: &KeyRecord) {
    let now = context.backend.now();
    let is_listed = key.role == KeyRole::Gate && key.event.is_some();
    let is_recent = |at: Timestamp| at.0.abs_diff(now.0) < INTERVAL_MS;
    if !is_listed || key.last_contact_at.is_some_and(is_recent) {
        return;
    }
    let Ok(()) = context.proposed_contacts.get(id, now, || {
        if context.tasks.spawn(propose(context.live(), id, now)).is_err() {
            tracing::debug!(key = %id, "too many tasks to record a scanner's contact");
        }
        Ok::<(), Infallible>(())
    });
}

async fn propose(context: Context, key: KeyId, at: Timestamp) {
    let command = CatalogueCommand::RecordScannerContact { key, at };
    let deadline = context.config.limits.deadline;
    let proposed = context.backend.propose_own_change(command, deadline).await;
    match proposed.map(|committed| committed.outcome) {
        Ok(Ok(_)) => {}
        failure => tracing::debug!(%key, ?failure, "a scanner's contact was not recorded"),
    }
}
