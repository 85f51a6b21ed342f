//! Backups of all groups, and their restore with the entries that `usher backup restore` appends.

use catalogue::backend::{SaleBackend, Shards};
use catalogue::restores::{HOLD_RETURNS_ACTION, RESTORE_ACTION};
use catalogue::{Actor, AuditEntry, CatalogueCommand, Restore};
use ledger::{Acceptance, Command, Stamp, Timestamp};

use super::backend::{LocalBackend, State};

pub struct Backup {
    state: State,
    at: Timestamp,
}

impl LocalBackend {
    pub fn back_up(&self) -> Backup {
        let at = self.now();
        let state = self.lock().clone();
        Backup { state, at }
    }

    /// Takes all groups back to the backup. The clock keeps its time. No server may be running on this backend.
    pub fn restore_backup(&self, backup: &Backup) {
        let mut id = [0; 16];
        self.entropy(&mut id);
        let id = u128::from_be_bytes(id);
        let entry = |id, action: &str| AuditEntry {
            id,
            actor: Actor::CommandLine,
            request: String::new(),
            action: action.to_owned(),
            about: String::new(),
        };
        let mut state = backup.state.clone();
        state.is_restored = true;
        let clocks = state.ledgers.iter().map(|(it, _)| (it.shard(), it.now()));
        let clocks: Vec<_> = clocks.collect();
        let mark = id as u32;
        let cuts_s = clocks.iter().map(|(_, at)| (at.0 / 1_000) as u32).collect();
        let code_series = state.ledgers.iter().map(|(it, _)| it.code_series().into()).collect();
        let restore = Restore {
            mark,
            cuts_s,
            code_series,
        };
        let origin_cluster_id = 1;
        for (entry, command) in [
            (
                Some(entry(id ^ 1, HOLD_RETURNS_ACTION)),
                CatalogueCommand::HoldReturns { are_held: true },
            ),
            (
                Some(entry(id, RESTORE_ACTION)),
                CatalogueCommand::SetOriginCluster { origin_cluster_id },
            ),
            (None, CatalogueCommand::RecordRestore(restore)),
        ] {
            let applied = state.apply_catalogue(backup.at, entry.as_ref(), &command);
            applied.expect("the cluster version has restores");
        }
        *self.lock() = state;
        for (shard, at) in clocks {
            let (entropy, rollback) = ([0; 32], Command::RecordRollback { mark });
            let recorded = self.apply_stamped(shard, Stamp { at, entropy }, &rollback);
            assert_eq!(recorded.outcome, Ok(Acceptance::Acknowledged));
        }
    }

    pub(crate) fn is_restored(&self) -> bool {
        self.lock().is_restored
    }
}
