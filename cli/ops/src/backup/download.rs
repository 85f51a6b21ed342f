//! Downloads the snapshots, logs and files of a backup from the nodes' admin listeners, in pieces with a deadline
//! each.

use std::fs::File;
use std::io::Write;
use std::ops::RangeInclusive;
use std::path::Path;
use std::time::Duration;

use raft_node::backup::LogEntry;
use raft_node::blobs::BlobKey;
use server::admin::backup::BaseView;
use server::backup_violations::Violation;
use tokio::time::Instant;

use super::files::is_hash_of;
use super::log_file::Writer;
use super::manifest::{self, Part};
use super::sources::Nodes;
use super::{BackupError, digest};
use crate::admin_client::AdminClient;

/// How long a replica may take to apply the entries that its leader has committed.
const REPLICA_LAG_MAX: Duration = Duration::from_secs(20);
/// A silent node must not delay a backup that is complete.
const REPORT_TIMEOUT: Duration = Duration::from_secs(3);
const REPLICA_POLL_INTERVAL: Duration = Duration::from_millis(20);

impl Nodes {
    /// Sends the violations of a backup to all nodes. Returns the errors of those that did not record them.
    pub(super) async fn report(&self, violations: &[Violation]) -> Vec<String> {
        let body = serde_json::to_string(violations).expect("violations are plain data");
        let clients = self.clients.iter();
        let body = &body;
        let reports = clients.map(|client| async move {
            let sent = client.post("/admin/backup/violations", body);
            match tokio::time::timeout(REPORT_TIMEOUT, sent).await {
                Ok(answer) => answer.err().map(|error| error.to_string()),
                Err(_) => Some(format!("{}: no answer", client.name())),
            }
        });
        let errors = futures::future::join_all(reports).await.into_iter().flatten();
        errors.chain(self.unresolved.iter().cloned()).collect()
    }

    /// Makes a node keep a group's newest snapshot file open until it is downloaded.
    pub(super) async fn open_snapshot(&self, node: usize, group: u32) -> Result<BaseView, BackupError> {
        let path = format!("/admin/backup/base?group={group}");
        Ok(self.clients[node].get_json(&path).await?)
    }

    /// Writes an opened snapshot to a file. `false`: the node has restarted and no longer has it open.
    pub(super) async fn download_snapshot(
        &self,
        node: usize,
        group: u32,
        snapshot: BaseView,
        into: &Path,
    ) -> Result<bool, BackupError> {
        let mut file = File::create_new(into).map_err(BackupError::file(into))?;
        let mut offset = 0;
        while offset < snapshot.bytes {
            let path = format!(
                "/admin/backup/base/piece?group={group}&next={}&offset={offset}",
                snapshot.next
            );
            let piece = get(&self.clients[node], &path).await?;
            let Some(piece) = piece.filter(|piece| !piece.is_empty()) else {
                return Ok(false);
            };
            file.write_all(&piece).map_err(BackupError::file(into))?;
            offset += piece.len() as u64;
        }
        file.sync_all().map_err(BackupError::file(into))?;
        Ok(true)
    }

    /// Writes an archived event, a hall plan or a picture into a backup's directory, from the first node that sends it
    /// intact. `None`: the nodes that have answered, and their peers, do not have it.
    pub(super) async fn download_file(&self, key: BlobKey, dir: &Path) -> Result<Option<Part>, BackupError> {
        let file = manifest::blob_file(key);
        let path = dir.join(&file);
        let (mut is_gone, mut failure) = (false, None);
        for (_, client) in self.by_preference() {
            match get_file(client, key, &path).await {
                Ok(true) => {
                    let (bytes, sha256) = digest::of_file(&path).map_err(BackupError::file(&path))?;
                    if is_hash_of(key, &sha256) {
                        return Ok(Some(Part { file, bytes, sha256 }));
                    }
                    failure = Some(client.unexpected(format!("a damaged copy of {key}")));
                }
                Ok(false) => is_gone = true,
                Err(BackupError::Node(error)) => failure = Some(error),
                Err(error) => return Err(error),
            }
            std::fs::remove_file(&path).map_err(BackupError::file(&path))?;
        }
        match failure {
            Some(error) if !is_gone => Err(error.into()),
            _ => Ok(None),
        }
    }

    /// Writes these entries of a group's log to a file. `false`: the first of them were purged.
    pub(super) async fn download_log(
        &self,
        node: usize,
        group: u32,
        entries: RangeInclusive<u64>,
        into: &Path,
    ) -> Result<bool, BackupError> {
        let client = &self.clients[node];
        let (first, last) = entries.into_inner();
        let mut log = Writer::create(into, first)?;
        let mut progress_at = Instant::now();
        while log.next() <= last {
            let Some(entries) = get_entries(client, group, log.next(), last).await? else {
                return Ok(false);
            };
            if entries.is_empty() {
                // This replica has not applied the entries that its leader has committed.
                if progress_at.elapsed() > REPLICA_LAG_MAX {
                    return Err(BackupError::Cluster(format!(
                        "{}: its replica of group {group} does not reach entry {last}. Name another node (--admin)",
                        client.name()
                    )));
                }
                tokio::time::sleep(REPLICA_POLL_INTERVAL).await;
                continue;
            }
            for entry in &entries {
                if entry.at.index != log.next() {
                    return Err(BackupError::Cluster(format!(
                        "{} sent entry {} of group {group} instead of entry {}",
                        client.name(),
                        entry.at.index,
                        log.next()
                    )));
                }
                log.add(entry)?;
            }
            progress_at = Instant::now();
        }
        log.finish()?;
        Ok(true)
    }
}

/// `false`: the node has no intact copy, and gets none from its peers.
async fn get_file(client: &AdminClient, key: BlobKey, into: &Path) -> Result<bool, BackupError> {
    let mut file = File::create_new(into).map_err(BackupError::file(into))?;
    let (directory, id, mut offset) = (key.kind.directory(), key.id, 0);
    loop {
        let path = format!("/admin/backup/file?directory={directory}&id={id:032x}&offset={offset}");
        let Some(piece) = get(client, &path).await? else {
            return Ok(false);
        };
        if piece.is_empty() {
            file.sync_all().map_err(BackupError::file(into))?;
            return Ok(true);
        }
        file.write_all(&piece).map_err(BackupError::file(into))?;
        offset += piece.len();
    }
}

/// The next entries up to index `last`, as many as the node sends at once. `None`: they were purged.
async fn get_entries(
    client: &AdminClient,
    group: u32,
    first: u64,
    last: u64,
) -> Result<Option<Vec<LogEntry>>, BackupError> {
    let path = format!("/admin/backup/log?group={group}&from={first}&upto={last}");
    let Some(body) = get(client, &path).await? else {
        return Ok(None);
    };
    let (mut rest, mut entries) = (&body[..], Vec::new());
    loop {
        match LogEntry::read(&mut rest) {
            Ok(Some(entry)) => entries.push(entry),
            Ok(None) => return Ok(Some(entries)),
            Err(error) => {
                let reason = format!("{}: {path}: {error}", client.name());
                return Err(BackupError::Cluster(reason));
            }
        }
    }
}

/// The response's body; `None` for 410 Gone.
pub(super) async fn get(client: &AdminClient, path: &str) -> Result<Option<Vec<u8>>, BackupError> {
    let (status, body) = client.get_bytes(path).await?;
    match status {
        200 => Ok(Some(body)),
        410 => Ok(None),
        _ => {
            let answer = format!("{status} {}", String::from_utf8_lossy(&body));
            Err(BackupError::Node(client.unexpected(answer)))
        }
    }
}
