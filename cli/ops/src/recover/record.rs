//! `recovery.json` in a recovered data directory: which data the new cluster was made of, for later
//! investigation.

use std::collections::BTreeSet;
use std::io::Write;
use std::path::Path;

use serde::Serialize;
use uuid::Uuid;

use super::{RecoverError, RecoveredGroup, Recovery, UnreadMember};

const FILE: &str = "recovery.json";

/// Persisted: field names do not change.
#[derive(Clone, Debug, Serialize)]
pub struct Record {
    /// The cluster that lost its majority.
    pub of_cluster: Uuid,
    /// The new cluster.
    pub as_cluster: Uuid,
    /// When the recovery was made, RFC 3339.
    pub at: String,
    /// The release that made it.
    pub release: &'static str,
    /// Nodes whose data was used.
    pub survivors: BTreeSet<u64>,
    /// Members that could have had more.
    pub unread: Vec<UnreadMember>,
    pub groups: Vec<RecoveredGroup>,
    /// See [`Recovery::warnings`].
    pub doubts: Vec<String>,
}

impl Record {
    pub(super) fn new(recovery: &Recovery, as_cluster: Uuid) -> Self {
        Self {
            of_cluster: recovery.cluster_id(),
            as_cluster,
            at: jiff::Timestamp::now().to_string(),
            release: env!("CARGO_PKG_VERSION"),
            survivors: recovery.survivors.clone(),
            unread: recovery.unread.clone(),
            groups: recovery.groups.clone(),
            doubts: recovery.warnings.clone(),
        }
    }

    /// Writes and syncs the file in `dir`.
    pub(super) fn write(&self, dir: &Path) -> Result<(), RecoverError> {
        let path = dir.join(FILE);
        let text = serde_json::to_string_pretty(self).expect("a record is plain data");
        let written = std::fs::File::create(&path).and_then(|mut file| {
            file.write_all(text.as_bytes())?;
            file.sync_all()
        });
        written.map_err(|source| RecoverError::File { path, source })
    }
}
