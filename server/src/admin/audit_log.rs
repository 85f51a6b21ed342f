//! The audit log of operators' and organizers' changes, as this node's replica has it.

use std::sync::Arc;

use axum::Json;
use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use catalogue::feed::FeedError;
use catalogue::{Actor, AuditRecord};
use cluster::SYSTEM_GROUP;
use raft_node::feed::Feed;
use serde::{Deserialize, Serialize};

use super::{Admin, problem};
use crate::audit_records;
use crate::machines::Replicas;

/// Records in one response.
const RECORDS_MAX: usize = 1_000;

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct AuditLogQuery {
    /// Number of the first wanted record.
    from: u64,
    /// Time of the first wanted record, in ms since the epoch.
    since_ms: u64,
}

/// Response of `GET /admin/trail`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AuditLogView {
    /// Number of the oldest record that the cluster still has.
    pub first: u64,
    /// `from` for the next page.
    pub next: u64,
    /// Whether there is a next page already. With `since_ms`, a page before it can be empty.
    pub more: bool,
    /// Oldest first.
    pub records: Vec<AuditRecordView>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditRecordView {
    /// Counts from 1, without gaps.
    pub number: u64,
    /// Time of the log entry (RFC 3339).
    pub at: String,
    /// The same in ms since the epoch.
    pub at_ms: u64,
    /// How the actor was authenticated: `unproven` (no certificate), `certificate`, `key`, `person` or
    /// `command line`.
    pub by: String,
    /// Name of the certificate or key, or id of the person.
    pub name: String,
    pub role: String,
    /// Id of the API key, if one was used.
    pub key: Option<String>,
    /// Kind of the change, for programs: `node.drain`.
    pub action: String,
    /// The change in words.
    pub about: String,
    /// Id of the request, as in logs.
    pub request: String,
}

pub(super) async fn show(State(admin): State<Arc<Admin>>, Query(query): Query<AuditLogQuery>) -> Response {
    let feed = admin.node.feed(SYSTEM_GROUP);
    let page = match &feed {
        Some(feed) => page(&admin.replicas, feed, &query).await,
        None => Err(FeedError::Unavailable),
    };
    match page {
        Ok(view) => Json(view).into_response(),
        Err(_) => {
            let detail = "this node is still fetching older records; try again, or use another node";
            problem(StatusCode::SERVICE_UNAVAILABLE, "NOT_READY", detail.to_owned())
        }
    }
}

/// The state has the newest records, and the feed the earlier ones.
async fn page(replicas: &Replicas, feed: &Feed, query: &AuditLogQuery) -> Result<AuditLogView, FeedError> {
    let is_wanted = |record: &&AuditRecord| record.number >= query.from && record.at.0 >= query.since_ms;
    let (mut view, earlier_end) = replicas.catalogue.read(|catalogue, _, _| {
        let audit_log = catalogue.audit_log();
        let records = audit_log.records();
        let mut records = records.filter(is_wanted).map(AuditRecordView::of);
        let page: Vec<_> = records.by_ref().take(RECORDS_MAX).collect();
        let more = records.next().is_some();
        let oldest = audit_log.records().next();
        let view = AuditLogView {
            first: oldest.map_or(1, |record| record.number),
            next: match (more, page.last()) {
                (true, Some(last)) => last.number + 1,
                _ => audit_log.next_number(),
            },
            more,
            records: page,
        };
        (view, oldest.filter(is_wanted).map_or(0, |it| it.number))
    });
    view.first = view.first.min(feed.range().start);
    let earlier = audit_records::read(feed, query.from, earlier_end, RECORDS_MAX).await?;
    if let Some(last) = earlier.last() {
        (view.next, view.more) = (last.number + 1, true);
        let records = earlier.iter().filter(is_wanted);
        view.records = records.map(AuditRecordView::of).collect();
    }
    Ok(view)
}

impl AuditRecordView {
    fn of(record: &AuditRecord) -> Self {
        let entry = &record.entry;
        let (by, name, role, key) = match &entry.actor {
            Actor::Unproven => ("unproven", String::new(), "", None),
            Actor::Certificate { name, role } => ("certificate", name.clone(), role.as_str(), None),
            Actor::Key { id, name, role } => ("key", name.clone(), role.as_str(), Some(id.to_string())),
            Actor::Person { id, role } => ("person", catalogue::text::id(*id), role.as_str(), None),
            Actor::CommandLine => ("command line", String::new(), "", None),
            Actor::Cluster => ("cluster", String::new(), "", None),
        };
        Self {
            number: record.number,
            at: catalogue::text::time(record.at),
            at_ms: record.at.0,
            by: by.to_owned(),
            name,
            role: role.to_owned(),
            key,
            action: entry.action.clone(),
            about: entry.about.clone(),
            request: entry.request.clone(),
        }
    }
}
