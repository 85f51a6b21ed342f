//! Data for the verifier: digests of replicas, their orders and sold seats, the archive, and the feed of changes.

use std::collections::BTreeMap;
use std::sync::Arc;

use after_sale::history::feed::ShardPage;
use axum::Json;
use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use catalogue::archive::ArchivedEvent;
use catalogue::archive::file::EventFile;
use catalogue::blobs::BlobKey;
use ledger::ShardId;
use raft_node::blobs::{BlobError, BlobKind};
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;

use super::{Admin, problem};
use crate::archive_view::{ArchiveView, ArchivedFileView};
use crate::blobs::{node_key, referenced};
use crate::verification_view::{self, VerificationView};

/// A replica in the response of `GET /admin/digests`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DigestView {
    pub group: u32,
    /// Index of the last entry applied.
    pub applied: u64,
    /// SHA-256 of the state, hex.
    pub digest: String,
}

#[derive(Deserialize)]
pub(super) struct DigestQuery {
    /// All of this node's shards, if absent.
    group: Option<u32>,
}

pub(super) async fn digests(State(admin): State<Arc<Admin>>, Query(query): Query<DigestQuery>) -> Response {
    let hex = |digest: [u8; 32]| digest.iter().map(|byte| format!("{byte:02x}")).collect();
    let digests = move || -> Vec<DigestView> {
        let wanted = |shard: &ShardId| query.group.is_none_or(|group| group == u32::from(shard.0));
        let ledgers = admin.replicas.ledgers.iter();
        let ledgers = ledgers.filter(|(shard, _)| wanted(shard));
        let ledgers = ledgers.map(|(shard, replica)| {
            let (ledger, applied, _) = replica.copy();
            DigestView {
                group: shard.0.into(),
                applied,
                digest: hex(ledger.digest()),
            }
        });
        ledgers.collect()
    };
    respond_blocking("DIGEST_FAILED", digests).await
}

pub(super) async fn replica(
    State(admin): State<Arc<Admin>>,
    Query(query): Query<BTreeMap<String, String>>,
) -> Response {
    let group = query.get("group").and_then(|group| group.parse().ok());
    let Some(replica) = group.and_then(|group| admin.replicas.ledgers.get(ShardId(group))) else {
        let detail = "group: must be one of this node's shards".to_owned();
        return problem(StatusCode::NOT_FOUND, "GROUP_UNKNOWN", detail);
    };
    let replicas = admin.replicas.clone();
    let view = move || -> VerificationView {
        let record = |event| {
            replicas
                .catalogue
                .read(|catalogue, _, _| catalogue.event(event).cloned())
        };
        let (ledger, applied, _) = replica.copy();
        verification_view::view(&ledger, applied, &record)
    };
    respond_blocking("AUDIT_FAILED", view).await
}

pub(super) async fn archive(State(admin): State<Arc<Admin>>) -> Response {
    let view = move || {
        let mut missing = referenced(&admin.replicas);
        missing.retain(|key| key.kind == BlobKind::Document && !admin.node.blobs().has(*key));
        ArchiveView {
            missing_documents: missing.iter().map(ToString::to_string).collect(),
            ..ArchiveView::of(&admin.replicas)
        }
    };
    respond_blocking("AUDIT_FAILED", view).await
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ArchivedQuery {
    event: String,
}

/// Reads the file from the disk, and not from the cache of open archives.
pub(super) async fn archived_file(State(admin): State<Arc<Admin>>, Query(query): Query<ArchivedQuery>) -> Response {
    let Some(archived) = find_archived(&admin, &query.event) else {
        return not_archived();
    };
    let key = node_key(BlobKey::archive(archived.contents.file));
    let bytes = match admin.node.blobs().read(key).await {
        Ok(bytes) => bytes,
        Err(error @ BlobError::Unavailable) => {
            return Json(ArchivedFileView::unreadable(format!("{key}: {error}"))).into_response();
        }
        Err(error) => {
            return problem(StatusCode::INTERNAL_SERVER_ERROR, "AUDIT_FAILED", error.to_string());
        }
    };
    let view = move || match EventFile::decode(bytes) {
        Ok(file) => ArchivedFileView::of(&archived, &file),
        Err(error) => ArchivedFileView::unreadable(error),
    };
    respond_blocking("AUDIT_FAILED", view).await
}

pub(super) fn find_archived(admin: &Admin, event: &str) -> Option<Arc<ArchivedEvent>> {
    admin
        .context
        .backend
        .archived_event(catalogue::text::parse_event(event)?)
}

pub(super) fn not_archived() -> Response {
    let detail = "event: must be the id of an archived event".to_owned();
    problem(StatusCode::GONE, "NOT_ARCHIVED", detail)
}

/// Changes in one response.
const CHANGES_MAX: usize = 10_000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct FeedQuery {
    group: u16,
    #[serde(default = "first_change")]
    from: u64,
    #[serde(default = "default_limit")]
    limit: usize,
}

fn first_change() -> u64 {
    1
}

fn default_limit() -> usize {
    1_000
}

pub(super) async fn feed(State(admin): State<Arc<Admin>>, Query(query): Query<FeedQuery>) -> Response {
    let shard = ShardId(query.group);
    if admin.replicas.ledgers.get(shard).is_none() {
        let detail = "group: must be one of this node's shards".to_owned();
        return problem(StatusCode::NOT_FOUND, "GROUP_UNKNOWN", detail);
    }
    let limit = query.limit.min(CHANGES_MAX);
    let view = async {
        let page = ShardPage::read(&admin.context, shard, query.from, limit).await?;
        page.view(&admin.context, admin.shards(), None).await
    };
    match view.await {
        Ok(view) => Json(view).into_response(),
        Err(_) => {
            let detail = "this node cannot read the feed now".to_owned();
            problem(StatusCode::SERVICE_UNAVAILABLE, "NOT_READY", detail)
        }
    }
}

/// Requests that may copy a ledger at the same time. A copy can take hundreds of megabytes.
static COPIES: Semaphore = Semaphore::const_new(2);

/// Responds with the result of `read`, which copies a ledger and may take long.
pub(super) async fn respond_blocking<T: Serialize + Send + 'static>(
    error_code: &'static str,
    read: impl FnOnce() -> T + Send + 'static,
) -> Response {
    answer_blocking(error_code, move || Json(read())).await
}

/// As [`respond_blocking`], for a `read` that can fail.
pub(super) async fn answer_blocking<T: IntoResponse + Send + 'static>(
    error_code: &'static str,
    read: impl FnOnce() -> T + Send + 'static,
) -> Response {
    let _copying = COPIES.acquire().await;
    match run_blocking(read).await {
        Ok(result) => result.into_response(),
        Err(error) => problem(StatusCode::INTERNAL_SERVER_ERROR, error_code, error.to_string()),
    }
}

/// Runs `work` on a thread of its own, because it would delay other requests.
#[allow(
    deprecated,
    reason = "the simulator marks it as deprecated because it runs it in place"
)]
async fn run_blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, tokio::task::JoinError> {
    tokio::task::spawn_blocking(work).await
}
