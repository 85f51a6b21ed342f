//! The warning of a restored cluster whose lost payments wait for an operator, and the file that ends the wait (ADR 0010).
//!
//! `usher backup reconcile --apply` runs before the first start, and must not change the restored state, which is equal on all nodes. It
//! leaves [`RECONCILED_FILE`] in one data directory, and that node brings the operator's command into the log.

use std::io::ErrorKind;
use std::sync::Arc;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::restores::RELEASE_RETURNS_ACTION;
use catalogue::{Actor, AuditEntry, Catalogue, CatalogueCommand};
use cluster::SYSTEM_GROUP;

use crate::background_task::BackgroundTask;
use crate::config::Config;
use crate::version::Raise;

/// A file in the data directory with the id of the cluster that an operator has reconciled.
pub const RECONCILED_FILE: &str = "reconciled";

pub(crate) const WARNING: &str = "the cluster was restored, and keeps the money of lost orders until an operator has reconciled it \
     (usher backup reconcile --admin HOST:PORT --apply). Never reconcile a copy for a test";

const PAUSE: Duration = Duration::from_millis(200);
const WARNING_INTERVAL: Duration = Duration::from_mins(10);

/// Runs until no payments are held. `None` if the cluster was not restored.
pub(crate) fn spawn(
    config: &Config,
    context: &Context,
    raise: &Arc<Raise>,
) -> Option<BackgroundTask> {
    if config.origin_cluster_id() == config.cluster_id {
        return None;
    }
    let (is_reconciled, context, raise) = (is_reconciled(config), context.clone(), raise.clone());
    Some(BackgroundTask::spawn(async move {
        // The replica is empty until it has loaded or received the restored state, and a later entry may have ended the wait.
        raise.wait_for(SYSTEM_GROUP).await;
        let (backend, deadline) = (&context.backend, context.config.limits.deadline);
        while backend.catch_up(SYSTEM, deadline).await.is_err() {
            tokio::time::sleep(PAUSE).await;
        }
        while read_catalogue(&*context.backend, Catalogue::returns_are_held) {
            if !is_reconciled {
                tracing::warn!("{WARNING}");
                tokio::time::sleep(WARNING_INTERVAL).await;
                continue;
            }
            if let Err(problem) = release(&context).await {
                tracing::debug!(?problem, "the operator's reconciliation is recorded later");
            }
            tokio::time::sleep(PAUSE).await;
        }
    }))
}

fn is_reconciled(config: &Config) -> bool {
    let path = config.data_dir.join(RECONCILED_FILE);
    match std::fs::read_to_string(&path) {
        Ok(text) => text.trim() == config.cluster_id.to_string(),
        Err(error) if error.kind() == ErrorKind::NotFound => false,
        Err(error) => {
            tracing::error!(%error, path = %path.display(), "the record of the reconciliation cannot be read");
            false
        }
    }
}

async fn release(context: &Context) -> Result<(), Problem> {
    let entry = AuditEntry {
        id: context.random_id(),
        actor: Actor::CommandLine,
        request: String::new(),
        action: RELEASE_RETURNS_ACTION.to_owned(),
        about: "reconciled before the first start".to_owned(),
    };
    let command = CatalogueCommand::HoldReturns { are_held: false };
    let proposed =
        context
            .backend
            .propose_catalogue(entry, command, context.config.limits.deadline);
    let outcome = proposed.await?.outcome.map(drop);
    outcome.map_err(|rejection| Problem::new(Code::INTERNAL, rejection.to_string()))
}
