//! The kinds of files that this crate stores: how each is listed, verified and repaired.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;

use super::{Checked, Kind, Source, on_io_thread};
use crate::blobs::{self, BlobError, BlobKey, BlobKind, Blobs};
use crate::context::NodeContext;
use crate::feed::Feed;
use crate::feed::scrub::Presence;
use crate::group::Group;
use crate::log_limit;
use crate::node::Node;
use crate::platform::Platform;
use crate::storage::read_back::{damage, is_damage};
use crate::storage::{ADMISSION_MARKER, IDENTITY_PATH, IdentityFile, LogFiles, ORIGIN_FILE, StorageError};

/// How long the scrubber waits for peers to send the facts of a damaged segment. They are still fetched afterwards.
const FETCH_TIMEOUT: Duration = Duration::from_secs(15);
const FETCH_POLL_INTERVAL: Duration = Duration::from_millis(100);

pub(super) fn of(node: &Node) -> Vec<(Kind, Arc<dyn Source>)> {
    let context = || node.context.clone();
    let log = Log(node.context.platform.clone(), node.log_files.clone());
    let metadata = Metadata(context(), node.identity_file.clone());
    let blobs = |kind| Arc::new(BlobFiles(node.blobs().clone(), kind));
    vec![
        (Kind::Log, Arc::new(log)),
        (Kind::Snapshot, Arc::new(Snapshots(context()))),
        (Kind::Metadata, Arc::new(metadata)),
        (Kind::Feed, Arc::new(FeedSegments(context()))),
        (Kind::Archive, blobs(BlobKind::Archive)),
        (Kind::Document, blobs(BlobKind::Document)),
    ]
}

/// Runs `repair` if the verification of a file has found damage. `verified` is otherwise the file's size.
async fn repair_if_damaged(
    file: &str,
    verified: io::Result<u64>,
    repair: impl Future<Output = io::Result<()>>,
) -> Checked {
    let (bytes, damaged, error) = match verified {
        Ok(bytes) => (bytes, 0, None),
        Err(error) if !is_damage(&error) => (0, 0, Some(error)),
        Err(error) => {
            tracing::error!(file, %error, "a file is damaged");
            (0, 1, repair.await.err())
        }
    };
    Checked {
        bytes,
        damaged,
        error: error.map(|error| error.to_string()),
    }
}

struct Log(Platform, LogFiles);

impl Source for Log {
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>> {
        Box::pin(self.1.list())
    }

    fn check<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Checked> {
        Box::pin(async move {
            let (files, path) = (self.1.clone(), name.to_owned());
            let verified = on_io_thread(&self.0, async move { files.verify(&path).await }).await;
            repair_if_damaged(name, verified, self.1.replace(name)).await
        })
    }
}

/// The newest snapshot of each group, under a name that does not change with it.
struct Snapshots(Arc<NodeContext>);

fn snapshot_name(group: &Group) -> String {
    format!("snapshots/{:08x}-*.snap", group.id)
}

impl Source for Snapshots {
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>> {
        let groups = self.0.groups.all().into_iter();
        let groups = groups.filter(|group| group.snapshots.newest().is_some());
        let names = groups.map(|group| snapshot_name(&group)).collect();
        Box::pin(std::future::ready(Ok(names)))
    }

    fn check<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Checked> {
        let mut groups = self.0.groups.all().into_iter();
        let group = groups.find(|group| snapshot_name(group) == name);
        Box::pin(async move {
            let Some(group) = group else {
                return Checked::default();
            };
            let store = group.snapshots.clone();
            let verify = async move {
                let Some(file) = store.open_newest().await.map_err(StorageError::into_io)? else {
                    return Ok(0);
                };
                file.evict_cache();
                store.verify().await.map_err(damage)?;
                Ok(file.bytes)
            };
            let verified = on_io_thread(&self.0.platform, verify).await;
            let rewrite = async { log_limit::rewrite(&group).await.map_err(io::Error::other) };
            repair_if_damaged(name, verified, rewrite).await
        })
    }
}

#[derive(Clone)]
struct Metadata(Arc<NodeContext>, Arc<IdentityFile>);

impl Metadata {
    async fn check_now(&self, name: &str) -> Checked {
        let Self(context, identity) = self;
        let (admission, disk) = (&context.admission, &*context.platform.disk);
        if name == IDENTITY_PATH {
            return repair_if_damaged(name, identity.verify().await, identity.rewrite()).await;
        }
        if name == ADMISSION_MARKER {
            let verified = admission.verify_file(disk).await;
            return repair_if_damaged(name, verified, admission.rewrite_file(disk)).await;
        }
        if name == ORIGIN_FILE {
            let origins = context.links.origins();
            let verified = origins.verify_file(disk).await;
            return repair_if_damaged(name, verified, origins.rewrite_file(disk)).await;
        }
        let feed = feeds(context).find(|feed| feed.first_path() == name);
        match feed {
            Some(feed) => repair_if_damaged(name, feed.verify_first().await, feed.rewrite_first()).await,
            None => Checked::default(),
        }
    }
}

impl Source for Metadata {
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>> {
        let fixed = [IDENTITY_PATH, ADMISSION_MARKER].map(str::to_owned);
        let has_origin = self.0.links.origins().own().is_some();
        let names = feeds(&self.0)
            .map(|feed| feed.first_path())
            .chain(fixed)
            .chain(has_origin.then(|| ORIGIN_FILE.to_owned()))
            .collect();
        Box::pin(std::future::ready(Ok(names)))
    }

    fn check<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Checked> {
        let (metadata, name) = (self.clone(), name.to_owned());
        let check = async move { Ok(metadata.check_now(&name).await) };
        Box::pin(async move {
            let checked = on_io_thread(&self.0.platform, check).await;
            checked.unwrap_or_else(|error| Checked {
                error: Some(error.to_string()),
                ..Checked::default()
            })
        })
    }
}

fn feeds(context: &NodeContext) -> impl Iterator<Item = Feed> {
    let groups = context.groups.all().into_iter();
    groups.map(|group| group.feed.clone())
}

struct FeedSegments(Arc<NodeContext>);

impl FeedSegments {
    /// Returns when the facts of a discarded segment are durable again.
    async fn await_fetched(&self, feed: &Feed, name: &str) -> io::Result<()> {
        let until = self.0.platform.clock.monotonic() + FETCH_TIMEOUT;
        loop {
            match feed.presence(name) {
                Some(Presence::Present) | None => return feed.write().await,
                Some(Presence::Lost) => return Err(io::Error::other("no node has its facts")),
                Some(Presence::Missing) if self.0.platform.clock.monotonic() >= until => {
                    return Err(io::Error::other("no node has sent its facts yet"));
                }
                Some(Presence::Missing) => tokio::time::sleep(FETCH_POLL_INTERVAL).await,
            }
        }
    }
}

impl Source for FeedSegments {
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>> {
        let names = feeds(&self.0).flat_map(|feed| feed.segment_paths()).collect();
        Box::pin(std::future::ready(Ok(names)))
    }

    fn check<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Checked> {
        let found = feeds(&self.0).find_map(|feed| Some((feed.clone(), feed.presence(name)?)));
        Box::pin(async move {
            let (feed, verified) = match found {
                Some((feed, Presence::Present)) => {
                    let (own, path) = (feed.clone(), name.to_owned());
                    let verify = async move { own.verify_segment(&path).await };
                    (feed, on_io_thread(&self.0.platform, verify).await)
                }
                Some((feed, Presence::Missing)) => (feed, Err(damage("it was set aside"))),
                // It has expired, or nothing can be done any more.
                Some((_, Presence::Lost)) | None => return Checked::default(),
            };
            repair_if_damaged(name, verified, self.await_fetched(&feed, name)).await
        })
    }
}

struct BlobFiles(Blobs, BlobKind);

impl Source for BlobFiles {
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>> {
        let mut keys = self.0.referenced();
        keys.extend(self.0.list().into_iter().map(|blob| blob.key));
        keys.extend(self.0.damaged());
        let keys = keys.into_iter().filter(|key| key.kind == self.1);
        let names = keys.map(|key| key.to_string()).collect();
        Box::pin(std::future::ready(Ok(names)))
    }

    fn check<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Checked> {
        let Self(blobs, kind) = self;
        let key = name.rsplit('/').next().and_then(|id| BlobKey::parse(*kind, id));
        let was_stored = key.is_some_and(|key| blobs.has(key) || blobs.damaged().contains(&key));
        // Any other blob was removed because it is not needed.
        let key = key.filter(|key| was_stored || blobs.is_referenced(*key));
        Box::pin(async move {
            let Some(key) = key else {
                return Checked::default();
            };
            let (bytes, damaged, error) = match blobs.check(key).await {
                Ok(blobs::Checked::Intact { bytes }) => (bytes, 0, None),
                // The first copy of a new blob is not a repair.
                Ok(blobs::Checked::Repaired { bytes }) => (bytes, u64::from(was_stored), None),
                Err(error @ BlobError::Unavailable) => (0, 1, Some(error)),
                Err(error) => (0, u64::from(!blobs.has(key)), Some(error)),
            };
            Checked {
                bytes,
                damaged,
                error: error.map(|error| error.to_string()),
            }
        })
    }
}
