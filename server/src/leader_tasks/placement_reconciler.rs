//! Reconciles the cluster with the desired placement of voters and leaders: observes every group, applies the
//! first safe step, and repeats. The leader of the system group runs it; its successor continues from the
//! observed state.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use cluster::SYSTEM_GROUP;
use cluster::plan::next_steps;
use futures::future::BoxFuture;
use raft_node::blobs::Blobs;
use raft_node::{LeaderTask, Leadership};
use tokio::time::Instant;

use crate::machines::Replicas;
use crate::membership::{
    LeaderCooldown, READINESS_LIMITS, ReconcilerStatus, apply_step, defer_for_facts, defer_removals, observe_cluster,
};
use crate::node_config::StepObserver;

/// Pause after a step that clients do not notice, until its effect can be observed.
const PAUSE_AFTER_STEP: Duration = Duration::from_millis(100);
/// Pause after a step that delays requests. With 50 ms all leaders of a cluster moved within a second, in
/// which every sixth reservation was slow.
const PAUSE_AFTER_DISTURBANCE: Duration = Duration::from_millis(300);
/// Longest time between observations while a step waits for a node to answer or to catch up.
const BLOCKED_INTERVAL: Duration = Duration::from_millis(500);
/// Longest time between observations when the placement is as desired.
const IDLE_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Clone)]
pub struct PlacementReconciler {
    pub replicas: Arc<Replicas>,
    pub blobs: Blobs,
    pub status: Arc<ReconcilerStatus>,
    pub step_observer: Option<StepObserver>,
}

impl LeaderTask for PlacementReconciler {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let reconciler = self.clone();
        Box::pin(async move {
            if lead.group != SYSTEM_GROUP {
                return;
            }
            let Some(mut applied) = lead.client.applied(lead.group) else {
                return;
            };
            reconciler.status.reset();
            let mut term = Term::default();
            loop {
                let seen = Some(reconciler.replicas.catalogue_revision());
                match reconcile(&lead, &reconciler, &mut term).await {
                    Pause::Fixed(pause) => tokio::time::sleep(pause).await,
                    Pause::UntilRegistryChange(pause_max) => {
                        // Most entries are sign-ins, and each observation asks the leaders of all groups.
                        let changed = reconciler.replicas.next_catalogue_revision(&mut applied, seen);
                        let _ = tokio::time::timeout(pause_max, changed).await;
                    }
                }
            }
        })
    }
}

/// What is remembered between steps, for as long as this node leads.
#[derive(Default)]
struct Term {
    /// The reasons logged last, so that they are logged only when they change.
    logged: String,
    /// The failures that were logged since the last successful step.
    failures: BTreeSet<String>,
    cooldown: LeaderCooldown,
}

/// Time until the next observation.
enum Pause {
    Fixed(Duration),
    /// At most this long; shorter when the registry changes.
    UntilRegistryChange(Duration),
}

/// Applies the first step that succeeds.
async fn reconcile(
    lead: &Leadership,
    PlacementReconciler {
        replicas,
        blobs,
        status,
        step_observer,
    }: &PlacementReconciler,
    Term {
        logged,
        failures,
        cooldown,
    }: &mut Term,
) -> Pause {
    let Some(observed) = observe_cluster(&lead.client, replicas).await else {
        return Pause::UntilRegistryChange(IDLE_INTERVAL);
    };
    let now = Instant::now();
    cooldown.observe(&observed, now);
    let mut plan = next_steps(&observed.registry, &observed.groups, READINESS_LIMITS);
    let mut deferred = defer_removals(blobs, replicas, &observed.registry, &mut plan.steps).await;
    deferred.extend(defer_for_facts(&lead.client, &observed, &mut plan.steps).await);
    let awaits_files = !deferred.is_empty();
    plan.blocked.extend(deferred);
    let blocked: Vec<String> = plan.blocked.iter().map(ToString::to_string).collect();
    let blocked = blocked.join("; ");
    if blocked != *logged {
        tracing::info!(blocked, "placement");
        *logged = blocked;
    }
    // The steps of different groups are independent: a failure in one group does not delay the others.
    let steps = plan.steps.iter();
    for step in steps.filter(|step| !cooldown.delays(&observed, step, now)) {
        if let Some(observer) = step_observer {
            observer(step);
        }
        match apply_step(&lead.client, replicas, &observed, step).await {
            Ok(()) => {
                tracing::info!(%step, "placement step applied");
                failures.clear();
                status.record_success(step.to_string());
                cooldown.record_transfer(step);
                return Pause::Fixed(if step.affects_clients() {
                    PAUSE_AFTER_DISTURBANCE
                } else {
                    PAUSE_AFTER_STEP
                });
            }
            Err(reason) => {
                if failures.insert(format!("{step}: {reason}")) {
                    tracing::info!(%step, reason, "placement step failed");
                }
                status.record_failure(step.to_string(), &reason);
            }
        }
    }
    if awaits_files {
        // Each observation asks all nodes about all files.
        return Pause::Fixed(BLOCKED_INTERVAL);
    }
    Pause::UntilRegistryChange(if plan.is_finished() {
        IDLE_INTERVAL
    } else {
        BLOCKED_INTERVAL
    })
}
