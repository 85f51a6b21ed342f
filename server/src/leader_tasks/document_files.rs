//! Conversion into files of the hall plans and pictures that were stored below cluster version 5, by the leader of the
//! system group.

use std::time::Duration;

use back_office::halls::files::move_to_files;
use base::Context;
use cluster::SYSTEM_GROUP;
use futures::future::BoxFuture;
use raft_node::{LeaderTask, Leadership};

/// Pause between two looks at the catalogue.
const PAUSE: Duration = Duration::from_secs(2);
const PAUSE_AFTER_FAILURE: Duration = Duration::from_secs(15);

pub struct DocumentFilesTask {
    pub context: Context,
}

impl LeaderTask for DocumentFilesTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let context = self.context.clone();
        Box::pin(async move {
            if lead.group != SYSTEM_GROUP {
                return;
            }
            loop {
                tokio::time::sleep(PAUSE).await;
                match move_to_files(&context).await {
                    Ok(0) => {}
                    Ok(count) => {
                        tracing::info!(count, "hall plans and pictures were moved into files")
                    }
                    Err(problem) => {
                        tracing::info!(?problem, "hall plans and pictures are moved into files later");
                        tokio::time::sleep(PAUSE_AFTER_FAILURE).await;
                    }
                }
            }
        })
    }
}
