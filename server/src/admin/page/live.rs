//! `GET /admin/live`: a stream of cluster snapshots (`text/event-stream`).
//!
//! One task builds the snapshots while at least one stream is open, and all streams send the same bytes. A
//! slow client misses snapshots and delays no other. Streams end when the node stops.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use api::event_stream;
use axum::Extension;
use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::Response;
use bytes::Bytes;
use catalogue::Actor;
use futures::StreamExt;
use futures::stream::unfold;
use serde::Deserialize;
use serde_json::json;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep};

use super::Page;
use super::snapshot::SnapshotBuilder;
use crate::admin::access::{Identity, Permission};
use crate::admin::{Admin, problem};

/// Streams at once. Each sends some kilobytes a second.
const STREAMS_MAX: usize = 16;
const SNAPSHOT_INTERVAL: Duration = Duration::from_secs(1);
/// Snapshots of a large cluster take long to build. The pause between them is at least this many times as
/// long.
const PAUSE_FACTOR: u32 = 4;

#[derive(Default)]
pub(super) struct Subscriptions {
    builder: Mutex<Option<BuilderTask>>,
    /// Number of open streams.
    count: AtomicUsize,
}

struct BuilderTask {
    /// The newest snapshot as an event of the stream; empty before the first.
    events: watch::Receiver<Bytes>,
    task: JoinHandle<()>,
}

impl Drop for BuilderTask {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl Subscriptions {
    /// The snapshots of the running task, which is started if necessary.
    fn events(&self, admin: &Arc<Admin>) -> watch::Receiver<Bytes> {
        let mut builder = self.builder.lock().unwrap_or_else(PoisonError::into_inner);
        let running = builder.as_ref().filter(|builder| !builder.task.is_finished());
        if let Some(running) = running {
            return running.events.clone();
        }
        let (sender, events) = watch::channel(Bytes::new());
        let task = tokio::spawn(build_snapshots(admin.clone(), sender));
        *builder = Some(BuilderTask {
            events: events.clone(),
            task,
        });
        events
    }
}

/// Counts one open stream. Dropping the last one ends the builder task.
struct Subscription(Arc<Page>);

impl Subscription {
    /// `None` if there are too many.
    fn new(page: Arc<Page>) -> Option<Self> {
        let before = page.subscriptions.count.fetch_add(1, Ordering::AcqRel);
        let subscription = Self(page);
        (before < STREAMS_MAX).then_some(subscription)
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        let Subscriptions { builder, count } = &self.0.subscriptions;
        // Under the lock: a stream that opens now either finds the running task or starts a new one.
        let mut builder = builder.lock().unwrap_or_else(PoisonError::into_inner);
        if count.fetch_sub(1, Ordering::AcqRel) == 1 {
            *builder = None;
        }
    }
}

async fn build_snapshots(admin: Arc<Admin>, sender: watch::Sender<Bytes>) {
    let mut builder = SnapshotBuilder::new(admin);
    loop {
        let started = Instant::now();
        let snapshot = builder.build().await;
        let json = serde_json::to_string(&snapshot).expect("plain data with string keys");
        sender.send_replace(format!("event: picture\ndata: {json}\n\n").into());
        let elapsed = started.elapsed();
        sleep(SNAPSHOT_INTERVAL.saturating_sub(elapsed).max(elapsed * PAUSE_FACTOR)).await;
    }
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct StreamQuery {
    /// Number of snapshots after which the stream ends; unlimited if absent.
    pictures: Option<usize>,
}

pub(super) async fn stream(
    State(page): State<Arc<Page>>,
    Extension(identity): Extension<Identity>,
    Query(query): Query<StreamQuery>,
) -> Response {
    let Some(subscription) = Subscription::new(page.clone()) else {
        let detail = format!("{STREAMS_MAX} pages of this node are open already; close one of them");
        return problem(StatusCode::SERVICE_UNAVAILABLE, "WATCHERS_MAX", detail);
    };
    let mut events = page.subscriptions.events(&page.admin);
    // Sends the newest snapshot at once, if there is one.
    events.mark_changed();
    let snapshots = unfold((events, subscription), next_snapshot).take(query.pictures.unwrap_or(usize::MAX));
    event_stream(page.admin.context.backend.clone(), hello(&identity), snapshots)
}

type Snapshots = (watch::Receiver<Bytes>, Subscription);

/// `None` when no more snapshots are built.
async fn next_snapshot((mut events, subscription): Snapshots) -> Option<(Bytes, Snapshots)> {
    loop {
        events.changed().await.ok()?;
        let event = events.borrow_and_update().clone();
        if !event.is_empty() {
            return Some((event, (events, subscription)));
        }
    }
}

/// Tells the page how the operator is authenticated, and whether changes are allowed.
fn hello(identity: &Identity) -> Bytes {
    let who = match identity.actor() {
        Actor::Certificate { name, role } => format!("certificate {name} ({role})"),
        Actor::Key { name, role, .. } => format!("key {name} ({role})"),
        Actor::Unproven | Actor::Person { .. } | Actor::CommandLine | Actor::Cluster => "unproven".to_owned(),
    };
    let changes = identity.permission() == Permission::Write;
    let data = json!({ "who": who, "changes": changes });
    format!("event: hello\ndata: {data}\n\n").into()
}
