//! Takes a backup of a running cluster.
//!
//! 1. Each group's node opens its newest snapshot file and keeps it open for the download.
//! 2. The commit index of each group is read twice. Everything acknowledged before the backup began is within
//!    the first answers, and everything that led to it is within the second ones ([`cut`]). Step 1 comes
//!    first, because a snapshot that is newer than the second answers would depend on entries that no other
//!    group's log contains.
//! 3. The logs are downloaded up to the second answers, before they are purged, and then the snapshots.
//! 4. The entries are applied up to the first answers, and then further until the cut is consistent.
//! 5. The files to which the state refers are downloaded. Nodes keep a file for a day after its last use. Those that no
//!    reachable node has are listed in the manifest. A full backup also gets the audit records before its snapshot.
//! 6. The log files are truncated at the cut, and the manifest is written.
//! 7. The nodes are told which invariants the saved state violates, and raise an alarm if there are any.
//!
//! A shard without a majority has no commit index. Its longest copy is saved, and the manifest names the shard.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use cluster::SYSTEM_GROUP;
use raft_node::backup::LogEntry;
use raft_node::blobs::BlobKey;
use server::blobs::referenced;

use super::chain::{self, Chain};
use super::cluster_state::ClusterState;
use super::encryption::Keys;
use super::files::missing_file;
use super::log_file::{self, Reader};
use super::manifest::{
    self, FORMAT, FORMAT_WITH_FILES, FORMAT_WITHOUT_FILES, GroupRecord, Manifest, MissingFile, Part, Previous,
};
use super::sources::{CommitIndexes, Nodes};
use super::{BackupError, audit_log, cut, digest};

#[derive(Debug)]
pub struct Created {
    pub manifest: Manifest,
    /// SHA-256 of the manifest, hex.
    pub hash: String,
    /// Number of entries after the first commit indexes that were needed for a consistent cut.
    pub extra_entries: u64,
    /// The reason why a full backup was made although an incremental one was requested.
    pub full_because: Option<String>,
    /// The nodes that raise no alarm although the backup has violations, each with the reason.
    pub not_alarmed: Vec<String>,
}

struct Download {
    /// The commit indexes that the backup must reach.
    required: CommitIndexes,
    /// Index of the first entry of each group's log file.
    first_entries: BTreeMap<u32, u64>,
    /// See [`Manifest::lost_shards`].
    lost_shards: BTreeSet<u32>,
}

/// How often a full backup is started again, because a log was purged or a node restarted during the
/// download.
const ATTEMPTS_MAX: usize = 5;

/// Takes a backup into `dir`, which must not exist or be empty, from the nodes with these admin addresses.
/// With `since` the backup contains only what came after that backup, if the cluster's logs still reach back
/// to it.
///
/// # Errors
/// After any error `dir` is as it was before.
pub async fn create(dir: &Path, addresses: &[String], since: Option<&Path>) -> Result<Created, BackupError> {
    let previous = since.map(Chain::open_state).transpose()?;
    if let Some(previous) = &previous {
        let parent_of = |dir: &Path| -> Option<PathBuf> {
            let parent = dir.parent().filter(|parent| !parent.as_os_str().is_empty());
            fs::canonicalize(parent.unwrap_or(Path::new("."))).ok()
        };
        let newest = &previous.newest().dir;
        let newest = fs::canonicalize(newest).map_err(BackupError::file(newest))?;
        if parent_of(dir).as_deref() != newest.parent() {
            return Err(BackupError::Invalid(format!(
                "--to {}: an incremental backup must be in the same directory as the backup it continues: {}",
                dir.display(),
                newest.parent().unwrap_or(&newest).display()
            )));
        }
    }
    let was_created = create_empty_dir(dir)?;
    let created = take_from_any(dir, addresses, previous).await;
    if created.is_err() {
        remove_files(dir);
        if was_created {
            // Best effort: a directory without a manifest is refused as a backup.
            let _ = fs::remove_dir(dir);
        }
    }
    created
}

/// The file on this machine with the key of these nodes' backups. `None` if they have no key.
///
/// # Errors
/// The path that the nodes name has no key here, or another one. A restore would not read such a backup.
pub async fn key_file_of(addresses: &[String]) -> Result<Option<PathBuf>, BackupError> {
    let Some((path, ids)) = Nodes::new(addresses)?.commit_indexes().await?.key_file else {
        return Ok(None);
    };
    let why = match Keys::read(Path::new(&path)) {
        Ok(keys) if keys.encrypts_with_one_of(&ids) => return Ok(Some(path.into())),
        Ok(_) => format!("{path} has a key here that the nodes do not confirm"),
        Err(error) => format!("its key cannot be read here: {error}"),
    };
    Err(BackupError::Invalid(format!(
        "the cluster encrypts its backups, but {why}. Name a copy with --key-file, or use --key-file none for an \
         unencrypted backup"
    )))
}

/// Creates `dir` unless it exists and is empty. Returns whether it was created.
fn create_empty_dir(dir: &Path) -> Result<bool, BackupError> {
    match fs::read_dir(dir) {
        Ok(mut listed) => match listed.next() {
            None => Ok(false),
            Some(_) => Err(BackupError::NotEmpty {
                path: dir.to_owned(),
                reason: if dir.join(manifest::HASH_FILE).exists() {
                    "it contains a backup already. Name another directory".to_owned()
                } else {
                    "it is not empty. Name another directory".to_owned()
                },
            }),
        },
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
            fs::create_dir_all(dir).map_err(BackupError::file(dir))?;
            Ok(true)
        }
        Err(error) => Err(BackupError::file(dir)(error)),
    }
}

/// Removes the files of an unfinished backup, as far as possible.
fn remove_files(dir: &Path) {
    for file in fs::read_dir(dir).into_iter().flatten().flatten() {
        let _ = fs::remove_file(file.path());
    }
}

/// Starts again, with the next node first, if a node fails during the download.
async fn take_from_any(dir: &Path, addresses: &[String], previous: Option<Chain>) -> Result<Created, BackupError> {
    let nodes = Nodes::new(addresses)?;
    let mut retries = addresses.len();
    loop {
        let sources = nodes.commit_indexes().await?;
        match take(dir, &nodes, sources, previous.clone()).await {
            Err(BackupError::Node(_) | BackupError::Cluster(_)) if retries > 0 => retries -= 1,
            result => return result,
        }
        remove_files(dir);
        nodes.prefer_next();
    }
}

async fn take(
    dir: &Path,
    nodes: &Nodes,
    sources: CommitIndexes,
    mut previous: Option<Chain>,
) -> Result<Created, BackupError> {
    let created_at = now();
    let (mut download, mut full_because) = (None, None);
    if let Some(chain) = &previous {
        let cluster = chain.newest().manifest.cluster_id;
        if cluster != sources.view.cluster_id {
            return Err(BackupError::Invalid(format!(
                "--since: that is a backup of cluster {cluster}, but the nodes belong to cluster {}",
                sources.view.cluster_id
            )));
        }
        let earlier = &chain.newest().manifest;
        let since = if earlier.shards != sources.view.shards {
            Err("shards were added since the previous backup".to_owned())
        } else if !earlier.lost_shards.is_subset(&sources.lost_shards()) {
            // A repaired shard may continue another copy than the saved one.
            Err("a shard has a majority again since the previous backup".to_owned())
        } else {
            download_since(dir, nodes, chain)
                .await?
                .map_err(|group| format!("the log of group {group} no longer reaches back to the previous backup"))
        };
        match since {
            Ok(complete) => download = Some(complete),
            Err(why) => {
                full_because = Some(why);
                previous = None;
                remove_files(dir);
            }
        }
    }
    let Download {
        required,
        first_entries,
        lost_shards,
    } = match download {
        Some(download) => download,
        None => download_full(dir, nodes, &sources).await?,
    };

    let mut state = match &previous {
        Some(chain) => chain.load()?,
        None => ClusterState::empty(required.view.shards),
    };
    let has_snapshot = |first_entry: u64| previous.is_none() && first_entry > 0;
    let (mut remaining, mut used) = (BTreeMap::new(), BTreeSet::new());
    for (&group, &first_entry) in &first_entries {
        if has_snapshot(first_entry) {
            let path = dir.join(manifest::snapshot_file(group));
            let bytes = fs::read(&path).map_err(BackupError::file(&path))?;
            let cluster = required.view.cluster_id.as_u128();
            let loaded = state.load_snapshot(cluster, group, bytes.into());
            loaded.map_err(|error| BackupError::part(&path, error))?;
        }
        let last = cut::last_required_index(required.groups[&group].index);
        remaining.insert(group, apply_log(dir, group, last, &mut state, &mut used)?);
    }
    let entries = |state: &ClusterState| -> u64 {
        let groups = state.groups.values();
        groups.map(|group| group.next()).sum()
    };
    let required_entries = entries(&state);
    cut::make_consistent(&mut state, &remaining).map_err(|error| BackupError::Inconsistent(error.to_string()))?;
    if state.shards_in_catalogue() != required.view.shards || state.groups.len() != required.groups.len() {
        let why = "shards were added during the backup: take it again";
        return Err(BackupError::Cluster(why.to_owned()));
    }
    chain::check_consistency(&state, &lost_shards)?;

    let (files, missing_files) = download_files(dir, nodes, previous.as_ref(), &state, used).await?;
    let source = &nodes.clients[sources.groups[&SYSTEM_GROUP].node];
    let audit_log = match previous {
        Some(_) => None,
        None => audit_log::download(source, &state, dir).await?,
    };
    let mut groups = Vec::new();
    for (&group, &first_entry) in &first_entries {
        let snapshot = has_snapshot(first_entry);
        groups.push(finish_group(dir, group, first_entry, snapshot, &state)?);
    }
    let manifest = Manifest {
        format: if !lost_shards.is_empty() {
            FORMAT
        } else if files.is_empty() && missing_files.is_empty() {
            FORMAT_WITHOUT_FILES
        } else {
            FORMAT_WITH_FILES
        },
        created_at,
        cluster_id: required.view.cluster_id,
        lineage: required.view.lineage,
        release: env!("CARGO_PKG_VERSION").to_owned(),
        shards: required.view.shards,
        previous: previous.as_ref().map(reference_to).transpose()?,
        groups,
        violations: state.violations(),
        files,
        missing_files,
        lost_shards,
        audit_log,
    };
    let hash = manifest.write(dir)?;
    let mut not_alarmed = nodes.report(&manifest.violations).await;
    if manifest.violations.is_empty() {
        // A node that is down has forgotten the previous report.
        not_alarmed.clear();
    }
    Ok(Created {
        manifest,
        hash,
        extra_entries: entries(&state) - required_entries,
        full_because,
        not_alarmed,
    })
}

async fn download_full(dir: &Path, nodes: &Nodes, sources: &CommitIndexes) -> Result<Download, BackupError> {
    for _ in 0..ATTEMPTS_MAX {
        if let Some(download) = try_download_full(dir, nodes, sources).await? {
            return Ok(download);
        }
        remove_files(dir);
    }
    Err(BackupError::Cluster(format!(
        "{ATTEMPTS_MAX} attempts failed, because a log was purged before it was downloaded, or a node restarted. Try \
         again when the load is lower, or from a machine that is closer to the nodes"
    )))
}

/// `None`: a log was purged or a node restarted, so new snapshots and new commit indexes are needed.
async fn try_download_full(
    dir: &Path,
    nodes: &Nodes,
    sources: &CommitIndexes,
) -> Result<Option<Download>, BackupError> {
    let mut snapshots = BTreeMap::new();
    for (&group, source) in &sources.groups {
        snapshots.insert(group, nodes.open_snapshot(source.node, group).await?);
    }
    let (required, limit) = (nodes.commit_indexes().await?, nodes.commit_indexes().await?);
    let mut first_entries = BTreeMap::new();
    for (&group, snapshot) in &snapshots {
        let (node, last) = (sources.groups[&group].node, limit.groups[&group].index);
        let path = dir.join(manifest::log_file(group));
        let log = nodes.download_log(node, group, snapshot.next..=last, &path);
        if !log.await? {
            return Ok(None);
        }
        first_entries.insert(group, snapshot.next);
    }
    for (group, snapshot) in snapshots {
        if snapshot.next == 0 {
            continue;
        }
        let node = sources.groups[&group].node;
        let path = dir.join(manifest::snapshot_file(group));
        let downloaded = nodes.download_snapshot(node, group, snapshot, &path);
        if !downloaded.await? {
            return Ok(None);
        }
    }
    Ok(Some(Download {
        lost_shards: &required.lost_shards() | &limit.lost_shards(),
        required,
        first_entries,
    }))
}

/// `Err(group)`: the log of this group no longer reaches back to the previous backup.
async fn download_since(dir: &Path, nodes: &Nodes, previous: &Chain) -> Result<Result<Download, u32>, BackupError> {
    let (required, limit) = (nodes.commit_indexes().await?, nodes.commit_indexes().await?);
    let mut first_entries = BTreeMap::new();
    for record in &previous.newest().manifest.groups {
        let (group, first) = (record.group, record.index + 1);
        let source = &limit.groups[&group];
        let path = dir.join(manifest::log_file(group));
        let log = nodes.download_log(source.node, group, first..=source.index, &path);
        if !log.await? {
            return Ok(Err(group));
        }
        first_entries.insert(group, first);
    }
    Ok(Ok(Download {
        lost_shards: &required.lost_shards() | &limit.lost_shards(),
        required,
        first_entries,
    }))
}

/// Downloads the files that the previous backups lack. Those that were `used` only before the cut serve restore points,
/// and are left out if the nodes have removed them. Also returns the files that the state needs and no reachable node
/// has.
async fn download_files(
    dir: &Path,
    nodes: &Nodes,
    previous: Option<&Chain>,
    state: &ClusterState,
    mut used: BTreeSet<BlobKey>,
) -> Result<(Vec<Part>, Vec<MissingFile>), BackupError> {
    let needed = referenced(&state.replicas);
    used.extend(&needed);
    let saved = previous.map(Chain::files).unwrap_or_default();
    let (mut parts, mut missing) = (Vec::new(), Vec::new());
    for key in saved.missing(&used).collect::<Vec<_>>() {
        let part = nodes.download_file(key, dir).await?;
        if part.is_none() && needed.contains(&key) {
            missing.push(missing_file(state, key));
        }
        parts.extend(part);
    }
    Ok((parts, missing))
}

/// Applies a downloaded log up to index `last`, and returns the entries after it. Adds the files to which the state
/// refers on the way to `used`.
fn apply_log(
    dir: &Path,
    group: u32,
    last: u64,
    state: &mut ClusterState,
    used: &mut BTreeSet<BlobKey>,
) -> Result<Vec<LogEntry>, BackupError> {
    let path = dir.join(manifest::log_file(group));
    let mut log = Reader::open(&path)?;
    let (mut remaining, mut noted) = (Vec::new(), None);
    while let Some(entry) = log.next()? {
        if group == SYSTEM_GROUP {
            let revision = state.replicas.catalogue.read(|catalogue, _, _| catalogue.revision());
            if noted.replace(revision) != Some(revision) {
                used.extend(referenced(&state.replicas));
            }
        }
        if entry.at.index > last {
            remaining.push(entry);
            continue;
        }
        let applied = state.apply(group, &entry);
        applied.map_err(|error| BackupError::part(&path, error))?;
    }
    Ok(remaining)
}

/// Truncates a group's log at the cut, and describes the group for the manifest.
fn finish_group(
    dir: &Path,
    group: u32,
    log_from: u64,
    has_snapshot: bool,
    state: &ClusterState,
) -> Result<GroupRecord, BackupError> {
    let last = state.group(group).last().ok_or_else(|| {
        BackupError::Cluster(format!(
            "the log of group {group} is empty, because the cluster is being initialized. Try again"
        ))
    })?;
    log_file::truncate(&dir.join(manifest::log_file(group)), last.index)?;
    let part = |file: String| {
        let path = dir.join(&file);
        let (bytes, sha256) = digest::of_file(&path).map_err(BackupError::file(&path))?;
        Ok::<_, BackupError>(Part { file, bytes, sha256 })
    };
    let snapshot = has_snapshot.then(|| part(manifest::snapshot_file(group)));
    Ok(GroupRecord {
        group,
        index: last.index,
        term: last.term,
        digest: state.digest(group),
        snapshot: snapshot.transpose()?,
        log_from,
        log: part(manifest::log_file(group))?,
    })
}

fn reference_to(chain: &Chain) -> Result<Previous, BackupError> {
    let newest = chain.newest();
    let dir = fs::canonicalize(&newest.dir).map_err(BackupError::file(&newest.dir))?;
    let name = dir.file_name().and_then(|name| name.to_str());
    let name = name.ok_or_else(|| {
        let dir = dir.display();
        BackupError::Invalid(format!("--since {dir}: its name is not valid UTF-8"))
    })?;
    Ok(Previous {
        name: name.to_owned(),
        sha256: newest.hash.clone(),
    })
}

/// RFC 3339, in whole seconds.
fn now() -> String {
    format!("{:.0}", jiff::Timestamp::now())
}
