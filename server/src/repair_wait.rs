//! The cause for which a running repair waits. The system group's leader records it in the audit log, so that every
//! node can name it.

use std::time::Duration;

use base::Context;
use catalogue::backend::read_catalogue;
use catalogue::restores::REPAIR_ACTION;
use catalogue::{Actor, AuditEntry, Catalogue};
use tokio::time::Instant;

const WAIT_ACTION: &str = "shard.repair_waits";
/// Every repair waits for a moment, for example for the first leader of its shard.
const RECORD_AFTER: Duration = Duration::from_secs(5);

/// `None` unless a repair is running.
pub(crate) fn cause(catalogue: &Catalogue) -> Option<String> {
    if !catalogue.repairs().is_running {
        return None;
    }
    let entries = catalogue.audit_log().records().rev().map(|it| &it.entry);
    let mut of_repair = entries.take_while(|it| it.action != REPAIR_ACTION);
    let newest = of_repair.find(|it| it.action == WAIT_ACTION);
    Some(
        newest
            .map_or("comparison of the shards", |it| it.about.as_str())
            .to_owned(),
    )
}

/// The cause of the leader's latest failed try, and the start of the first try in a row that had it.
#[derive(Default)]
pub(crate) struct WaitRecorder(Option<(String, Instant)>);

impl WaitRecorder {
    /// Notes a failed try that began at `start`, and records its cause if that has lasted.
    pub(crate) async fn note(&mut self, context: &Context, new: String, start: Instant) {
        let same = self.0.take().filter(|(known, _)| *known == new);
        let since = same.map_or(start, |(_, since)| since);
        self.0 = Some((new.clone(), since));
        let recorded = read_catalogue(&*context.backend, cause);
        if since.elapsed() < RECORD_AFTER || recorded.is_none_or(|it| it == new) {
            return;
        }
        let entry = AuditEntry {
            id: context.random_id(),
            actor: Actor::Cluster,
            request: String::new(),
            action: WAIT_ACTION.to_owned(),
            about: new,
        };
        if let Err(problem) = context.add_audit_entry(entry).await {
            tracing::debug!(?problem, "the cause of a repair's wait is recorded later");
        }
    }
}
