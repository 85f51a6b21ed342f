//! The audit log in backups, restores and recoveries.
//!
//! A snapshot has only the newest records, so a full backup has a file with the earlier ones. All of them become the
//! feed of the new cluster's system group. They are facts without an event there, so readers of the feed do not get old
//! changes again.

use std::fs::{self, File};
use std::io::Write;
use std::path::Path;

use catalogue::backend::SYSTEM;
use catalogue::feed::{AuditFact, Fact, decode_facts, encode_audit_facts};
use catalogue::{AuditRecord, version};
use cluster::SYSTEM_GROUP;
use raft_node::feed::{Facts, read_stored};
use raft_node::platform::Platform;

use super::chain::Chain;
use super::cluster_state::ClusterState;
use super::manifest::{AUDIT_FILE, Part};
use super::{BackupError, digest};
use crate::admin_client::AdminClient;

/// Saves the records before those of `state` into the backup in `dir`. `None` if there are none, and below the cluster
/// version at which every node sends them and reads such a manifest.
pub(super) async fn download(
    node: &AdminClient,
    state: &ClusterState,
    dir: &Path,
) -> Result<Option<Part>, BackupError> {
    let end = state.first_audit_number();
    let version = state.replicas.catalogue.read(|it, _, _| it.version());
    if end <= 1 || version < version::AUDIT_BACKUPS {
        return Ok(None);
    }
    let path = dir.join(AUDIT_FILE);
    let mut file = File::create_new(&path).map_err(BackupError::file(&path))?;
    let mut from = 1;
    while from < end {
        let route = format!("/admin/backup/audit?from={from}&end={end}");
        let piece = super::download::get(node, &route).await?.unwrap_or_default();
        let Some(last) = decode(&piece, &path)?.pop() else {
            break;
        };
        file.write_all(&piece).map_err(BackupError::file(&path))?;
        from = from.max(last.number) + 1;
    }
    file.sync_all().map_err(BackupError::file(&path))?;
    let (bytes, sha256) = digest::of_file(&path).map_err(BackupError::file(&path))?;
    Ok(Some(Part {
        file: AUDIT_FILE.to_owned(),
        bytes,
        sha256,
    }))
}

fn decode(bytes: &[u8], path: &Path) -> Result<Vec<AuditRecord>, BackupError> {
    let facts = decode_facts(SYSTEM, bytes).map_err(|error| BackupError::part(path, error))?;
    let records = facts.into_iter().filter_map(|fact| match fact {
        Fact::Audit(fact) => Some(fact.record),
        Fact::Change(_) => None,
    });
    Ok(records.collect())
}

impl ClusterState {
    fn first_audit_number(&self) -> u64 {
        self.audit_records.keys().next().copied().unwrap_or(1)
    }

    fn add_earlier_audit_records(&mut self, records: Vec<AuditRecord>) {
        let end = self.first_audit_number();
        let earlier = records.into_iter().filter(|record| record.number < end);
        self.audit_records.extend(earlier.map(|record| (record.number, record)));
    }

    /// Adds the earlier records from the chain's full backup.
    pub(super) fn add_saved_audit_records(&mut self, chain: &Chain) -> Result<(), BackupError> {
        let full = &chain.backups()[0];
        if let Some(part) = &full.manifest.audit_log {
            let path = full.dir.join(&part.file);
            let bytes = fs::read(&path).map_err(BackupError::file(&path))?;
            self.add_earlier_audit_records(decode(&bytes, &path)?);
        }
        Ok(())
    }

    /// Adds the earlier records from the feeds in the data directories of stopped nodes.
    pub(crate) async fn add_stored_audit_records(
        &mut self,
        cluster: u128,
        dirs: &[std::path::PathBuf],
    ) -> Result<(), BackupError> {
        let mut records = Vec::new();
        for dir in dirs {
            let platform = Platform::os(dir).map_err(BackupError::file(dir))?;
            let stored = read_stored(&*platform.disk, cluster, SYSTEM_GROUP).await;
            for entry in stored.map_err(BackupError::file(dir))? {
                records.extend(decode(&entry.bytes, dir)?);
            }
        }
        self.add_earlier_audit_records(records);
        Ok(())
    }

    /// The facts with which a group's feed begins in a new cluster.
    pub(super) fn restored_facts(&self, group: u32) -> Vec<Facts> {
        if group != SYSTEM_GROUP {
            return Vec::new();
        }
        let facts = self.audit_records.values().map(|record| Facts {
            first: record.number,
            count: 1,
            index: 0,
            at_ms: record.at.0,
            bytes: encode_audit_facts(&[AuditFact {
                record: record.clone(),
                event: None,
            }]),
        });
        facts.collect()
    }
}
