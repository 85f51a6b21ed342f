//! The task that adds archived events to the index, and merges runs of similar size, so that their number grows
//! logarithmically.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;
use std::time::Duration;

use catalogue::archive::file::read_keys;
use catalogue::backend::Backend;
use catalogue::text;
use raft_node::Client;
use raft_node::platform::Disk;
use tokio::task::JoinHandle;
use tokio::time::sleep;

use super::run::{Run, Source};
use super::{ArchiveIndex, DIRECTORY};

const POLL: Duration = Duration::from_millis(100);
const RETRY_PAUSE: Duration = Duration::from_secs(2);
/// Keys that are sorted in memory for one run, apart from those of its last event.
const BATCH_KEYS: usize = 500_000;
/// Runs of one size class that are merged. Each class is this many times as large as the one before.
const FAN_IN: u64 = 8;
const SMALLEST_CLASS_ENTRIES: u64 = 4_096;
/// Names the format: files with another ending are removed.
const ENDING: &str = ".run1";

/// Stops when it is dropped.
pub struct Indexer(JoinHandle<()>);

impl Indexer {
    pub fn spawn(index: Arc<ArchiveIndex>, backend: Arc<dyn Backend>, client: Client) -> Self {
        let mut task = Task {
            index,
            backend,
            next_number: None,
        };
        Self(tokio::spawn(async move {
            loop {
                match task.update().await {
                    Ok(()) => client.wait_for_round(POLL).await,
                    Err(error) => {
                        tracing::warn!(%error, "the index of the archive is incomplete");
                        sleep(RETRY_PAUSE).await;
                    }
                }
            }
        }))
    }
}

impl Drop for Indexer {
    fn drop(&mut self) {
        self.0.abort();
    }
}

struct Task {
    index: Arc<ArchiveIndex>,
    backend: Arc<dyn Backend>,
    /// Of the next run's file; `None` until the directory is read.
    next_number: Option<u64>,
}

impl Task {
    async fn update(&mut self) -> io::Result<()> {
        let index = self.index.clone();
        let (indexed, discarded) = {
            let state = index.lock();
            (state.generation, state.discarded)
        };
        let changed = index.catalogue.read(|catalogue, _, _| {
            let archive = catalogue.archive();
            let sources = archive.events().map(|it| (it.event, it.contents.file));
            let generation = archive.generation();
            (indexed < Some(generation)).then(|| (generation, sources.collect::<Vec<Source>>()))
        });
        let Some((generation, wanted)) = changed else {
            return Ok(());
        };
        let wanted: BTreeSet<Source> = wanted.into_iter().collect();
        if !wanted.is_empty() {
            self.open_runs().await?;
        }
        let mut missing = wanted.clone();
        for run in &index.lock().runs {
            for source in &run.sources {
                missing.remove(source);
            }
        }
        let added = self.add(missing).await;
        if added.is_ok() {
            let mut state = index.lock();
            if state.discarded == discarded {
                state.generation = Some(generation);
            }
        }
        self.merge(Arc::new(wanted)).await.and(added)
    }

    async fn open_runs(&mut self) -> io::Result<()> {
        if self.next_number.is_some() {
            return Ok(());
        }
        let opened = self.index.on_disk(|disk| async move {
            let (mut runs, mut next_number) = (Vec::new(), 0);
            for name in disk.list(DIRECTORY).await? {
                let path = format!("{DIRECTORY}/{name}");
                let number = name.strip_suffix(ENDING).and_then(|it| it.parse().ok());
                next_number = next_number.max(number.map_or(0, |it: u64| it.saturating_add(1)));
                match Run::open(&*disk, path.clone()).await {
                    Ok(run) if number.is_some() => runs.push(Arc::new(run)),
                    _ => {
                        tracing::info!(path, "an unusable file of the archive's index is replaced");
                        disk.remove(&path).await?;
                    }
                }
            }
            Ok((runs, next_number))
        });
        let (runs, next_number) = opened.await?;
        self.index.lock().runs = runs;
        self.next_number = Some(next_number);
        Ok(())
    }

    fn next_path(&mut self) -> String {
        let number = self.next_number.get_or_insert(0);
        *number += 1;
        format!("{DIRECTORY}/{:012}{ENDING}", *number - 1)
    }

    /// A file that cannot be read does not keep the others out of the index.
    async fn add(&mut self, missing: BTreeSet<Source>) -> io::Result<()> {
        let count = missing.len();
        self.index.lock().missing = count;
        let (mut batch, mut batch_keys, mut result) = (Vec::new(), 0, Ok(()));
        for (done, source) in (1..).zip(missing) {
            match read_keys(self.backend.blobs(), source.1).await {
                Ok(keys) => {
                    batch_keys += keys.len();
                    batch.push((source, keys));
                }
                Err(error) => {
                    let event = text::id(source.0.0);
                    result = Err(io::Error::other(format!("event {event}: {error}")));
                }
            }
            if !batch.is_empty() && (batch_keys >= BATCH_KEYS || done == count) {
                let (events, path) = (std::mem::take(&mut batch), self.next_path());
                let owned = path.clone();
                let create = |disk: Arc<dyn Disk>| async move { Run::create(&*disk, owned, events).await };
                let run = self.written(self.index.on_disk(create).await, path).await?;
                let mut state = self.index.lock();
                state.missing -= run.sources.len();
                state.runs.push(run);
                batch_keys = 0;
            }
        }
        result
    }

    async fn merge(&mut self, wanted: Arc<BTreeSet<Source>>) -> io::Result<()> {
        while let Some(runs) = self.full_class() {
            let path = self.next_path();
            let owned = (path.clone(), runs.clone(), wanted.clone());
            let merged = self.index.on_disk(|disk| async move {
                let (path, runs, wanted) = owned;
                let merged = Run::merge(&*disk, path, &runs, &wanted).await?;
                disk.sync_dir(DIRECTORY).await.map(|()| merged)
            });
            let merged = merged.await;
            if merged.as_ref().is_err_and(|it| it.kind() == io::ErrorKind::InvalidData) {
                self.index.check().await;
            }
            let merged = self.written(merged, path).await?;
            {
                let mut state = self.index.lock();
                let is_merged = |run: &Arc<Run>| runs.iter().any(|it| Arc::ptr_eq(it, run));
                state.runs.retain(|run| !is_merged(run));
                state.runs.push(merged);
            }
            for run in runs {
                self.index.remove(run.path.clone()).await;
            }
        }
        Ok(())
    }

    /// Removes what a failed write has left.
    async fn written(&self, run: io::Result<Run>, path: String) -> io::Result<Arc<Run>> {
        if run.is_err() {
            self.index.remove(path).await;
        }
        run.map(Arc::new)
    }

    /// The runs of the smallest size class that has too many.
    fn full_class(&self) -> Option<Vec<Arc<Run>>> {
        let mut classes: BTreeMap<u32, Vec<Arc<Run>>> = BTreeMap::new();
        for run in &self.index.lock().runs {
            let class = run.entries.max(SMALLEST_CLASS_ENTRIES).ilog(FAN_IN);
            classes.entry(class).or_default().push(run.clone());
        }
        let mut classes = classes.into_values();
        classes.find(|runs| runs.len() as u64 >= FAN_IN)
    }
}
