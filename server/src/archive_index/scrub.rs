//! The index as the scrubber reads it: all runs in one check, because they are few and are merged meanwhile.

use std::io;

use futures::future::BoxFuture;
use raft_node::scrub::{Checked, Source};

use super::run::ENTRY_BYTES;
use super::{ArchiveIndex, DIRECTORY};

impl Source for ArchiveIndex {
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>> {
        Box::pin(async { Ok(vec![format!("{DIRECTORY}/*")]) })
    }

    /// The indexer builds discarded runs again, and has a metric for what is still missing.
    fn check<'a>(&'a self, _: &'a str) -> BoxFuture<'a, Checked> {
        Box::pin(async move {
            let entries: u64 = self.lock().runs.iter().map(|run| run.entries).sum();
            Checked {
                bytes: entries * ENTRY_BYTES as u64,
                damaged: ArchiveIndex::check(self).await as u64,
                error: None,
            }
        })
    }
}
