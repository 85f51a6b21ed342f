//! A counter by which tasks notice that events have changed, without comparing them.

use crate::{Catalogue, CatalogueCommand};

/// Not part of the state: replicas that were restored from different snapshots have different numbers, and are equal.
#[derive(Clone, Copy, Debug, Default, Eq)]
pub(crate) struct Revision(pub(crate) u64);

impl PartialEq for Revision {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Catalogue {
    /// Changes with the cluster version, events, their installations, houses, documents and the archive. It begins
    /// again when the replica is restored from a snapshot.
    pub fn revision(&self) -> u64 {
        self.revision.0
    }

    /// Counts every command but the frequent ones that change none of these.
    pub(crate) fn count_revision(&mut self, command: &CatalogueCommand) {
        self.revision.0 += u64::from(!matches!(
            command,
            CatalogueCommand::AddAuditEntry
                | CatalogueCommand::BindIdempotencyKey(_)
                | CatalogueCommand::ReleaseIdempotencyKey(_)
                | CatalogueCommand::RecordDeliveries { .. }
                | CatalogueCommand::StoreInboxItem(_)
                | CatalogueCommand::RemoveInboxItem { .. }
                | CatalogueCommand::SaveExpectation { .. }
                | CatalogueCommand::ReportAlarms { .. }
                | CatalogueCommand::RecordAlarmsMailed { .. }
                | CatalogueCommand::RecordResaleWatch { .. }
                | CatalogueCommand::SaveDraft { .. }
                | CatalogueCommand::CloseTill { .. }
                | CatalogueCommand::CreateKey { .. }
                | CatalogueCommand::RecordScannerContact { .. }
        ));
    }
}
