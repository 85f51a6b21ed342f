//! The task that logs this node's problems, and keeps its report of them in the catalogue.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use base::Context;
use base::alarms::{Alarm, AlarmKind, Severity};
use catalogue::alarms::bounded;
use catalogue::backend::read_catalogue;
use catalogue::{CatalogueCommand, version};
use tokio::time::{Instant, sleep};

use crate::admin::{Admin, alarm_checks};
use crate::background_task::BackgroundTask;
use crate::start_checks::StartChecks;

const INTERVAL: Duration = Duration::from_secs(2);
/// A shorter problem, such as an election, causes no log entry.
const LASTING_MIN: Duration = Duration::from_secs(5);
/// Causes contain figures that change all the time.
const CAUSES_INTERVAL: Duration = Duration::from_mins(10);

/// Adds the member's checks and the metric to the list. They work until the task is dropped.
pub(crate) fn spawn(admin: Admin, checks: Arc<StartChecks>) -> BackgroundTask {
    let admin = Arc::new(admin);
    // The context owns these functions, and `admin` owns the context.
    let (checked, measured) = (Arc::downgrade(&admin), Arc::downgrade(&admin));
    let (context, node) = (&admin.context, admin.config.node_id);
    context.alarms.set_node(node);
    let check = move || checked.upgrade().map(|admin| alarm_checks(&admin)).unwrap_or_default();
    context.alarms.add_check(check);
    context.metrics.add(move |registry| {
        if let Some(admin) = measured.upgrade() {
            crate::metrics::problem_metrics(&admin.context.own_alarms(), registry);
        }
    });
    BackgroundTask::spawn(async move {
        let (mut lasting, mut reported_at) = (Lasting::default(), Instant::now());
        loop {
            sleep(INTERVAL).await;
            let alarms = lasting.follow(admin.context.own_alarms());
            // The time of a node whose clock is in doubt must not become the beginning of a problem.
            let may_report = checks.missing().is_none();
            let with_causes = reported_at.elapsed() >= CAUSES_INTERVAL;
            if may_report && report(&admin.context, node, alarms, with_causes).await {
                reported_at = Instant::now();
            }
        }
    })
}

#[derive(Default)]
struct Lasting {
    first_seen: BTreeMap<AlarmKind, Instant>,
    logged: BTreeSet<AlarmKind>,
}

impl Lasting {
    /// Returns the alarms that have lasted for [`LASTING_MIN`], and logs their beginnings and ends.
    fn follow(&mut self, mut alarms: Vec<Alarm>) -> Vec<Alarm> {
        let (now, present) = (Instant::now(), kinds(&alarms));
        self.first_seen.retain(|kind, _| present.contains(kind));
        alarms.retain(|it| now - *self.first_seen.entry(it.kind).or_insert(now) >= LASTING_MIN);
        for Alarm { kind, cause } in alarms.iter().filter(|it| !self.logged.contains(&it.kind)) {
            let (severity, kind) = (kind.severity(), kind.name());
            match severity {
                Severity::Risk => tracing::info!(kind, cause, "the shop has a risk"),
                _ => tracing::warn!(kind, cause, "a problem has begun"),
            }
        }
        for kind in self.logged.difference(&present) {
            tracing::info!(kind = kind.name(), "a problem has ended");
        }
        self.logged = kinds(&alarms);
        bounded(&alarms)
    }
}

fn kinds(alarms: &[Alarm]) -> BTreeSet<AlarmKind> {
    alarms.iter().map(|it| it.kind).collect()
}

/// Proposes the report if the recorded one has other kinds, or `with_causes` other causes. Returns whether it was
/// committed.
async fn report(context: &Context, node: u64, alarms: Vec<Alarm>, with_causes: bool) -> bool {
    let is_outdated = read_catalogue(&*context.backend, |catalogue| {
        let recorded = catalogue.alarms().report(node);
        catalogue.version() >= version::ALARMS
            && catalogue.registry().node(node).is_some()
            && (kinds(recorded) != kinds(&alarms) || (with_causes && recorded != alarms))
    });
    if !is_outdated {
        return false;
    }
    let (at, deadline) = (context.backend.now(), context.config.limits.deadline);
    let command = CatalogueCommand::ReportAlarms { node, alarms, at };
    let committed = context.backend.propose_own_change(command, deadline).await;
    if let Err(error) = &committed {
        tracing::debug!(%error, "this node's problems are reported later");
    }
    committed.is_ok()
}
