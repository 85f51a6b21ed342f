//! Restores from backups, and recoveries. Both lose the newest changes of the old cluster, although buyers and the
//! payment provider have seen their effects.

use ledger::{ShardId, Timestamp};

use crate::{Catalogue, CatalogueAcceptance, CatalogueOutcome, version};

/// Action in the audit log: the cluster was created from a backup.
pub const RESTORE_ACTION: &str = "cluster.restore";
/// Action in the audit log: the cluster was created from surviving nodes.
pub const RECOVER_ACTION: &str = "cluster.recover";
/// Action in the audit log: the ledgers contain the refunds and chargebacks that the provider has made after the cut.
pub const RECONCILE_ACTION: &str = "cluster.reconcile";
/// Action in the audit log: an operator has allowed refunds without a reconciliation.
pub const SKIP_ACTION: &str = "cluster.skip_reconciliation";
/// Action in the audit log: the reconciliation needs a settlement report of this time.
pub const AWAIT_REPORT_ACTION: &str = "cluster.await_report";
/// Action in the audit log: a shard is repaired from a copy that lags.
pub const REPAIR_ACTION: &str = "shard.repair";

/// Action in the audit log: as [`RECONCILE_ACTION`], for one payment account while others are still missing.
pub const RECONCILE_ACCOUNT_ACTION: &str = "cluster.reconcile_account";
/// Action in the audit log: the restored shop is closed.
pub const HOLD_RETURNS_ACTION: &str = "cluster.hold_lost_payments";
/// Action in the audit log: the restored shop was resumed, and the payments of lost orders are returned.
pub const RELEASE_RETURNS_ACTION: &str = "cluster.return_lost_payments";

/// The details of the record [`RECONCILE_ACCOUNT_ACTION`]. `restores` is the number of [`Catalogue::restores`] before
/// the account's list was read, so that the record does not count for a later loss.
pub fn about_reconciled_account(name: &str, restores: usize) -> String {
    format!("account {name}, after restore or repair {restores}")
}

/// The start of a new series of document numbers. The old cluster may have issued further numbers of the earlier
/// series.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restore {
    /// Hash of the new cluster's id.
    pub mark: u32,
    /// For each shard from 1 on, the last second of its restored state, since the Unix epoch.
    pub cuts_s: Vec<u32>,
    /// For each shard from 1 on, the [series of ticket codes](ledger::Ledger::code_series) of its restored state. Codes
    /// of later series depend on `mark`. Empty for a repair, and below cluster version 8.
    pub code_series: Vec<u32>,
}

impl Restore {
    /// Whether a shard's document from this second was issued after the restore.
    pub fn precedes(&self, shard: ShardId, at_s: u32) -> bool {
        self.cut_s(shard).is_some_and(|cut_s| cut_s < at_s)
    }

    /// `None` if the shard was not affected. A repair has `u32::MAX` for the other shards.
    fn cut_s(&self, shard: ShardId) -> Option<u32> {
        let cut_s = self.cuts_s.get(usize::from(shard.0).checked_sub(1)?);
        cut_s.copied().filter(|it| *it < u32::MAX)
    }
}

impl Catalogue {
    /// Oldest first, with one for each repair of a shard. Restores below [`version::RESTORES`] are not recorded.
    pub fn restores(&self) -> &[Restore] {
        &self.restores
    }

    /// Whether the provider may have returned money that the restored ledgers do not know. Refunds wait then, except
    /// those of payments whose [account is reconciled](Self::is_account_reconciled).
    pub fn awaits_reconciliation(&self) -> bool {
        if self.version() >= version::RESTORES {
            return self.is_unreconciled;
        }
        self.version() >= ledger::version::FOREIGN_REFUNDS_COUNTED && self.audit_log_ends_unreconciled()
    }

    /// Whether the ledgers have all money that the provider has returned at this account. If newer records evict the
    /// account's own from the audit log, it is reconciled again.
    pub fn is_account_reconciled(&self, name: &str) -> bool {
        if !self.awaits_reconciliation() {
            return true;
        }
        let about = about_reconciled_account(name, self.restores.len());
        let mut entries = self.audit_log.records().rev().map(|it| &it.entry);
        entries.any(|it| it.action == RECONCILE_ACCOUNT_ACTION && it.about == about)
    }

    /// Whether the cluster was restored, and has not been resumed yet. Until then it may be a copy for a test, so it
    /// sells, sends and refunds nothing. A restore raises the version first; one by an earlier release has not closed
    /// the shop.
    pub fn is_closed(&self) -> bool {
        self.holds_returns && self.version() >= version::REFUND_FACTS
    }

    /// What the state records from [`version::RETURNS_HELD`] on.
    pub(crate) fn audit_log_ends_held(&self) -> bool {
        if self.restores.is_empty() {
            return false;
        }
        let mut records = self.audit_log.records().rev();
        let newest = records.find_map(|record| match record.entry.action.as_str() {
            HOLD_RETURNS_ACTION => Some(true),
            RELEASE_RETURNS_ACTION => Some(false),
            _ => None,
        });
        newest.unwrap_or(false)
    }

    /// The last second before a shard's latest restore or repair, since the Unix epoch; 0 if it has had none.
    pub fn latest_cut_s(&self, shard: ShardId) -> u32 {
        let mut restores = self.restores.iter().rev();
        restores.find_map(|it| it.cut_s(shard)).unwrap_or(0)
    }

    /// The time of the record [`AWAIT_REPORT_ACTION`], unless entries were lost or reconciled after it.
    pub fn awaits_report_since(&self) -> Option<Timestamp> {
        let mut records = self.audit_log.records().rev();
        records.find_map(|record| match record.entry.action.as_str() {
            AWAIT_REPORT_ACTION => Some(Some(record.at)),
            RESTORE_ACTION | RECOVER_ACTION | REPAIR_ACTION | RECONCILE_ACTION | SKIP_ACTION => Some(None),
            _ => None,
        })?
    }

    /// A restore by an earlier release has left only a record in the audit log, which newer records can evict.
    pub(crate) fn audit_log_ends_unreconciled(&self) -> bool {
        if self.origin_cluster_id.is_none() {
            return false;
        }
        let mut records = self.audit_log.records().rev();
        let newest = records.find_map(|record| match record.entry.action.as_str() {
            RESTORE_ACTION | RECOVER_ACTION => Some(true),
            RECONCILE_ACTION | SKIP_ACTION => Some(false),
            _ => None,
        });
        newest.unwrap_or(false)
    }

    pub(crate) fn record_restore(&mut self, restore: &Restore) -> CatalogueOutcome {
        if self.restores.last() != Some(restore) {
            self.restores.push(restore.clone());
            self.is_unreconciled = true;
        }
        Ok(CatalogueAcceptance::OriginClusterSet)
    }
}
