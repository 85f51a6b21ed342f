//! `/admin/backup`: what a backup copies from a node. These are the commit indexes of its groups (*marks*), snapshot
//! files (*bases*), log entries, older audit records, and the files to which the state refers. See `ops::backup`.
//!
//! Each response has a limited size and is read from a file or from memory, so a backup does not delay the
//! node.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use axum::body::Body;
use axum::extract::{Query, State};
use axum::http::{Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodRouter, get, post};
use axum::{Json, Router};
use bytes::BytesMut;
use catalogue::feed::{AuditFact, encode_audit_facts};
use cluster::SYSTEM_GROUP;
use futures::future::join_all;
use raft_node::ReadError;
use raft_node::backup::{ExportError, SnapshotFile};
use raft_node::blobs::{BlobError, BlobKey, BlobKind};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::access::{self, Route};
use super::{Admin, problem};
use crate::audit_records;
use crate::backup_violations::Violation;

/// Approximate size of one response.
const PIECE_BYTES: usize = 1 << 20;
/// Audit records in one response. Each has at most 1.4 kB.
const AUDIT_PIECE_RECORDS: usize = 1_000;
const READ_INDEX_TIMEOUT: Duration = Duration::from_secs(5);
/// The same for a shard that has no majority according to the links.
const LOST_SHARD_TIMEOUT: Duration = Duration::from_millis(500);
/// Snapshot files that are kept open, at most one per group. All are closed when there are more.
const OPEN_FILES_MAX: usize = 8_192;

pub struct Backups {
    admin: Arc<Admin>,
    /// The snapshot file last offered, by group. It stays open and readable when a newer snapshot replaces
    /// it. A restarted node has none, and the backup must begin the group again.
    bases: Mutex<BTreeMap<u32, SnapshotFile>>,
}

impl Backups {
    pub(super) fn new(admin: Arc<Admin>) -> Arc<Self> {
        Arc::new(Self {
            admin,
            bases: Mutex::default(),
        })
    }

    fn bases(&self) -> MutexGuard<'_, BTreeMap<u32, SnapshotFile>> {
        self.bases.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Response of `GET /admin/backup/marks`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommitIndexesView {
    pub node_id: u64,
    pub cluster_id: Uuid,
    /// The cluster in which the state was created: see `Config::origin_cluster_id`.
    pub lineage: Uuid,
    pub release: String,
    /// Number of shards; 0 before the cluster is initialized.
    pub shards: u16,
    /// The system group, and each of these shards of which the node has a replica.
    pub groups: Vec<GroupCommitIndex>,
    /// The node's `backup.key_file`, as an absolute path. Releases before 0.7.0 do not name it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key_file: Option<String>,
    /// The [`key_id`] of each key in that file. Empty if the node cannot read it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub key_ids: Vec<String>,
}

/// Identifies a key of backups without revealing it.
pub fn key_id(key: &[u8; 32]) -> String {
    let hash = Sha256::new().chain_update(b"usher backup key id").chain_update(key);
    catalogue::text::hex(&hash.finalize())
}

fn key_ids(key_file: &std::path::Path) -> Vec<String> {
    match std::fs::read_to_string(key_file) {
        Ok(text) => {
            let keys = text.split_whitespace().filter_map(crate::root_secret::parse_hex);
            keys.map(|key| key_id(&key)).collect()
        }
        Err(error) => {
            tracing::warn!(%error, "backup.key_file cannot be read");
            Vec::new()
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupCommitIndex {
    pub group: u32,
    /// Every entry that was acknowledged before the request has at most this index.
    pub index: u64,
    /// The shard has no majority, so `index` is only the last entry that this node or a peer has applied. Only with
    /// `?lost_shards=true`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_unconfirmed: bool,
}

/// Response of `GET /admin/backup/base?group=G`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BaseView {
    /// Index of the first entry after the snapshot; 0 if there is no snapshot.
    pub next: u64,
    /// Length of the file.
    pub bytes: u64,
}

/// Although they change nothing, the `GET` routes need the permission to write: they return the whole state,
/// including hashes of keys.
pub(super) const ROUTES: &[Route<Arc<Backups>>] = &[
    route("/admin/backup/marks", || get(marks)),
    route("/admin/backup/base", || get(base)),
    route("/admin/backup/base/piece", || get(piece)),
    route("/admin/backup/log", || get(log)),
    route("/admin/backup/file", || get(file)),
    route("/admin/backup/audit", || get(audit)),
    access::write(Method::POST, "/admin/backup/violations", || post(report)),
];

const fn route(path: &'static str, handler: fn() -> MethodRouter<Arc<Backups>>) -> Route<Arc<Backups>> {
    access::write(Method::GET, path, handler)
}

pub(super) fn router(admin: Arc<Admin>) -> Router {
    let router = access::router(ROUTES, &admin.api);
    router.with_state(Backups::new(admin))
}

#[derive(Deserialize)]
struct MarksQuery {
    /// Whether the caller understands [`GroupCommitIndex::is_unconfirmed`].
    #[serde(default)]
    lost_shards: bool,
}

async fn marks(State(backups): State<Arc<Backups>>, Query(query): Query<MarksQuery>) -> Response {
    let Admin { config, node, .. } = &*backups.admin;
    let (client, shards) = (node.client(), backups.admin.shards());
    // Shards that are being added have no data yet.
    let is_used = |group: &u32| *group <= u32::from(shards);
    let lost = node.lost_majorities();
    let is_lost = |group: u32| query.lost_shards && group != SYSTEM_GROUP && lost.iter().any(|it| it.group == group);
    let requests = node.groups().into_iter().filter(is_used).map(|group| {
        let client = client.clone();
        let timeout = if is_lost(group) {
            LOST_SHARD_TIMEOUT
        } else {
            READ_INDEX_TIMEOUT
        };
        async move { (group, client.read_index(group, timeout).await) }
    });
    let mut groups = Vec::new();
    for (group, answer) in join_all(requests).await {
        let mark = |index, is_unconfirmed| GroupCommitIndex {
            group,
            index,
            is_unconfirmed,
        };
        match answer {
            Ok(index) => groups.push(mark(index, false)),
            Err(ReadError::NoLeader) if is_lost(group) => {
                let mut index = node.applied(group).map_or(0, |it| it.borrow().index);
                while let Some(last) = node.backup_entries_of_peers(group, index + 1).await.pop() {
                    index = last.at.index;
                }
                groups.push(mark(index, true));
            }
            Err(error) => {
                let detail = format!("group {group}: {error}; try again, or use another node");
                return problem(StatusCode::SERVICE_UNAVAILABLE, "NO_LEADER", detail);
            }
        }
    }
    let key_file = config.backup.key_file.as_ref();
    let key_file = key_file.map(|it| std::path::absolute(it).unwrap_or_else(|_| it.clone()));
    Json(CommitIndexesView {
        node_id: config.node_id,
        cluster_id: config.cluster_id,
        lineage: config.origin_cluster_id(),
        release: env!("CARGO_PKG_VERSION").to_owned(),
        shards,
        groups,
        key_ids: key_file.as_deref().map(key_ids).unwrap_or_default(),
        key_file: key_file.map(|it| it.display().to_string()),
    })
    .into_response()
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct BaseQuery {
    group: u32,
}

async fn base(State(backups): State<Arc<Backups>>, Query(query): Query<BaseQuery>) -> Response {
    match backups.admin.node.backup_snapshot(query.group).await {
        Ok(None) => Json(BaseView { next: 0, bytes: 0 }).into_response(),
        Ok(Some(base)) => {
            let (next, bytes) = (base.next, base.bytes);
            let mut bases = backups.bases();
            if bases.len() >= OPEN_FILES_MAX {
                bases.clear();
            }
            bases.insert(query.group, base);
            Json(BaseView { next, bytes }).into_response()
        }
        Err(error) => export_error(&error),
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PieceQuery {
    group: u32,
    next: u64,
    offset: u64,
}

async fn piece(State(backups): State<Arc<Backups>>, Query(query): Query<PieceQuery>) -> Response {
    let open = backups.bases().get(&query.group).cloned();
    let Some(base) = open.filter(|base| base.next == query.next) else {
        let detail = "that snapshot is no longer open; request the base again".to_owned();
        return problem(StatusCode::GONE, "BASE_GONE", detail);
    };
    match base.read(query.offset, PIECE_BYTES).await {
        Ok(bytes) => {
            if query.offset + bytes.len() as u64 >= base.bytes {
                // Read completely. If it was replaced meanwhile, closing it frees its disk space.
                backups.bases().remove(&query.group);
            }
            octets(Body::from(bytes))
        }
        Err(error) => {
            let detail = error.to_string();
            problem(StatusCode::INTERNAL_SERVER_ERROR, "BASE_UNREADABLE", detail)
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LogQuery {
    group: u32,
    from: u64,
    upto: u64,
}

async fn log(State(backups): State<Arc<Backups>>, Query(query): Query<LogQuery>) -> Response {
    let LogQuery { group, from, upto } = query;
    let node = &backups.admin.node;
    match node.backup_entries(group, from, upto, PIECE_BYTES) {
        Ok(mut entries) => {
            if entries.is_empty() && node.lost_majorities().iter().any(|it| it.group == group) {
                entries = node.backup_entries_of_peers(group, from).await;
                entries.retain(|entry| entry.at.index <= upto);
            }
            let mut bytes = BytesMut::with_capacity(PIECE_BYTES);
            entries.iter().for_each(|entry| entry.encode_to(&mut bytes));
            octets(Body::from(bytes.freeze()))
        }
        Err(error) => export_error(&error),
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FileQuery {
    /// As in a data directory.
    directory: String,
    id: String,
    offset: u64,
}

/// A piece of an archived event, a hall plan or a picture; empty at its end. The file is verified, and repaired from a
/// peer, before its first piece.
async fn file(State(backups): State<Arc<Backups>>, Query(query): Query<FileQuery>) -> Response {
    let mut kinds = BlobKind::ALL.into_iter();
    let kind = kinds.find(|kind| kind.directory() == query.directory);
    let Some((kind, id)) = kind.zip(catalogue::text::parse_id(&query.id)) else {
        let detail = "directory and id: must name a file of the archive or a document".to_owned();
        return problem(StatusCode::BAD_REQUEST, "QUERY_INVALID", detail);
    };
    let (blobs, key, offset) = (backups.admin.node.blobs(), BlobKey { kind, id }, query.offset);
    let read = async {
        if offset == 0 {
            blobs.check(key).await?;
        }
        blobs
            .read_range(key, offset..offset.saturating_add(PIECE_BYTES as u64))
            .await
    };
    match read.await {
        Ok(bytes) => octets(Body::from(bytes)),
        Err(error @ BlobError::Unavailable) => problem(StatusCode::GONE, "FILE_GONE", error.to_string()),
        Err(error) => problem(StatusCode::INTERNAL_SERVER_ERROR, "FILE_UNREADABLE", error.to_string()),
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AuditQuery {
    from: u64,
    end: u64,
}

/// The next audit records with these numbers, encoded as facts; empty if this node has no more. Those that it is still
/// fetching are left out, because a backup must not wait for them.
async fn audit(State(backups): State<Arc<Backups>>, Query(query): Query<AuditQuery>) -> Response {
    let Some(feed) = backups.admin.node.feed(SYSTEM_GROUP) else {
        return export_error(&ExportError::NoGroup(SYSTEM_GROUP));
    };
    let gap = feed.gaps().into_iter().find(|gap| gap.contains(&query.from));
    let from = gap.map_or(query.from, |gap| gap.end);
    match audit_records::read(&feed, from, query.end, AUDIT_PIECE_RECORDS).await {
        Ok(records) => {
            let facts = records.into_iter().map(|record| AuditFact { record, event: None });
            octets(Body::from(encode_audit_facts(&Vec::from_iter(facts))))
        }
        Err(error) => problem(StatusCode::SERVICE_UNAVAILABLE, "NOT_READY", error.to_string()),
    }
}

/// Records the violated invariants of a backup that was just taken. An empty list ends the alarm.
async fn report(State(backups): State<Arc<Backups>>, Json(violations): Json<Vec<Violation>>) -> Response {
    let shards = 1..=backups.admin.shards();
    if !violations.iter().all(|found| shards.contains(&found.shard)) {
        let detail = "shard: must be one of this node's shards".to_owned();
        return problem(StatusCode::NOT_FOUND, "GROUP_UNKNOWN", detail);
    }
    backups.admin.violations.replace(&violations);
    StatusCode::NO_CONTENT.into_response()
}

fn octets(body: Body) -> Response {
    ([(header::CONTENT_TYPE, "application/octet-stream")], body).into_response()
}

fn export_error(error: &ExportError) -> Response {
    let (status, code) = match error {
        ExportError::NoGroup(_) => (StatusCode::NOT_FOUND, "GROUP_UNKNOWN"),
        ExportError::Quarantined(_) => (StatusCode::SERVICE_UNAVAILABLE, "NOT_READY"),
        ExportError::Purged { .. } => (StatusCode::GONE, "LOG_GONE"),
        ExportError::Storage(_) => (StatusCode::INTERNAL_SERVER_ERROR, "BASE_UNREADABLE"),
    };
    problem(status, code, error.to_string())
}
