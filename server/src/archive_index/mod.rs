//! This node's index of the archive: from orders, tickets and people to archived events (ADR 0094).
//!
//! It consists of sorted runs on the disk, and follows from the events' files. A damaged or missing run is built again.
//!
//! Safety: a payment whose order is in no archived event is refunded. A look-up therefore states whether the index was
//! complete, and every block that it reads has a checksum.

mod indexer;
mod run;
mod scrub;

use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use catalogue::Catalogue;
use catalogue::archive::{ArchiveKey, Found};
use futures::future::BoxFuture;
use prometheus_client::registry::Registry;
use raft_node::platform::{Disk, Platform};
use tokio::time::{Instant, sleep};

pub use self::indexer::Indexer;
use self::run::Run;
use crate::shared_state::SharedState;

const DIRECTORY: &str = "archive-index";
/// Pause between two looks at whether the index has become complete.
const WAIT_PAUSE: Duration = Duration::from_millis(10);

pub struct ArchiveIndex {
    platform: Platform,
    catalogue: Arc<SharedState<Catalogue>>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    runs: Vec<Arc<Run>>,
    /// The generation of the archive whose events are all in `runs`.
    generation: Option<u64>,
    /// Number of runs that were discarded.
    discarded: u64,
    /// Archived events that are in no run, as far as the indexer has seen.
    missing: usize,
}

impl ArchiveIndex {
    /// Empty and incomplete until an [`Indexer`] runs.
    pub fn new(platform: Platform, catalogue: Arc<SharedState<Catalogue>>) -> Self {
        Self {
            platform,
            catalogue,
            state: Mutex::default(),
        }
    }

    /// See [`Backend::find_archived`](catalogue::backend::Backend::find_archived).
    pub async fn find(&self, mut keys: Vec<ArchiveKey>, wait: Duration) -> Found {
        keys.sort_unstable();
        keys.dedup();
        let (keys, until) = (Arc::new(keys), Instant::now() + wait);
        let wanted = self.catalogue.read(|it, _, _| it.archive().generation());
        loop {
            while self.lock().generation < Some(wanted) && Instant::now() < until {
                sleep(WAIT_PAUSE).await;
            }
            let found = self.find_now(&keys, wanted).await;
            if found.is_complete || Instant::now() >= until {
                return found;
            }
            sleep(WAIT_PAUSE).await;
        }
    }

    async fn find_now(&self, keys: &Arc<Vec<ArchiveKey>>, wanted: u64) -> Found {
        let (runs, mut generation) = {
            let state = self.lock();
            (state.runs.clone(), state.generation)
        };
        let mut candidates = Vec::new();
        if !runs.is_empty() {
            let keys = keys.clone();
            let search = self.on_disk(move |_| async move {
                let mut results = Vec::new();
                for run in runs {
                    results.push((run.find(&keys).await, run));
                }
                Ok(results)
            });
            let results = search.await.unwrap_or_else(|error| {
                tracing::error!(%error, "cannot search the index of the archive");
                generation = None;
                Vec::new()
            });
            for (result, run) in results {
                match result {
                    Ok(found) => candidates.extend(found),
                    Err(error) => {
                        generation = None;
                        self.discard(&run, &error).await;
                    }
                }
            }
        }
        self.catalogue.read(|catalogue, _, _| {
            let archive = catalogue.archive();
            let current = candidates
                .into_iter()
                .filter(|(_, (event, file))| (archive.event(*event)).is_some_and(|it| it.contents.file == *file));
            let mut hits: Vec<_> = current.map(|(key, (event, _))| (key, event)).collect();
            hits.sort_unstable();
            hits.dedup();
            // A replica that is being rebuilt is behind the index.
            let covered = wanted..=archive.generation();
            let is_complete = generation.is_some_and(|it| covered.contains(&it));
            Found { hits, is_complete }
        })
    }

    /// Reads all runs back, and returns the number of damaged ones. These are built again.
    pub fn check(&self) -> BoxFuture<'_, usize> {
        Box::pin(async move {
            let (runs, mut damaged) = (self.lock().runs.clone(), 0);
            for run in runs {
                let owned = run.clone();
                let verified = self.on_disk(move |disk| async move { owned.verify(&*disk).await });
                if let Err(error) = verified.await {
                    damaged += usize::from(self.discard(&run, &error).await);
                }
            }
            damaged
        })
    }

    pub(crate) fn register_metrics(&self, registry: &mut Registry) {
        let archived = self.catalogue.read(|catalogue, _, _| {
            let events = catalogue.archive().events();
            events.filter(|it| !it.is_phase()).count()
        });
        crate::metrics::archive_metrics(archived, self.lock().missing, registry);
    }

    /// Returns `false` if the run was merged or discarded before.
    async fn discard(&self, run: &Arc<Run>, error: &io::Error) -> bool {
        {
            let mut state = self.lock();
            let Some(at) = state.runs.iter().position(|it| Arc::ptr_eq(it, run)) else {
                return false;
            };
            state.runs.remove(at);
            state.generation = None;
            state.discarded += 1;
        }
        tracing::warn!(path = run.path, %error, "a file of the archive's index is built again");
        self.remove(run.path.clone()).await;
        true
    }

    async fn remove(&self, path: String) {
        let removed = self.on_disk(move |disk| async move { disk.remove(&path).await });
        match removed.await {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                tracing::warn!(%error, "cannot remove a file of the archive's index");
            }
            _ => {}
        }
    }

    /// Runs disk work beside the runtime's workers.
    async fn on_disk<T: Send + 'static, F: Future<Output = io::Result<T>> + Send + 'static>(
        &self,
        work: impl FnOnce(Arc<dyn Disk>) -> F,
    ) -> io::Result<T> {
        let work = work(self.platform.disk.clone());
        self.platform.spawner.run_io("archive-index", work).await
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
