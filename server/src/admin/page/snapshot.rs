//! The snapshot of the cluster that the operators' page shows.
//!
//! A node knows everything about its own replicas and machine. About the others it knows what their leaders
//! report (progress) and what they answer themselves (release). The page marks which node responds.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use api_types::events::EventSummary;
use catalogue::EventRecord;
use cluster::plan::{GroupObservation, dry_run};
use ledger::ShardId;
use sale::events::browse::summaries;
use sale::events::tour::Members;
use serde::Serialize;
use tokio::time::Instant;

use crate::admin::{Admin, GroupView, MembersView, StatusView};
use crate::membership::{ClusterObservation, READINESS_LIMITS, observe_cluster};
use crate::metric_rates::{ApiRates, Scrape, ScrapePair};
use crate::version::{Survey, survey_within};

/// Events in a snapshot: the newest ones.
const EVENTS_MAX: usize = 100;
/// Limits how long a snapshot waits for a node that does not answer.
const ANSWER_TIMEOUT: Duration = Duration::from_millis(1_000);
/// Number of snapshot intervals over which rates and latencies are computed.
const RATE_INTERVALS: usize = 5;

#[derive(Debug, Serialize)]
pub(super) struct ClusterSnapshot {
    /// Time by the clock of the node that responds.
    at: String,
    /// The node that responds.
    node: StatusView,
    /// Absent before the cluster is initialized.
    members: Option<MembersView>,
    /// Absent while the system group has no leader.
    releases: Option<Survey>,
    /// Why `releases` is absent.
    releases_problem: Option<String>,
    groups: Vec<GroupSnapshot>,
    events: Vec<EventSnapshot>,
    /// Number of older events that are left out.
    events_more: usize,
    /// Requests at the node that responds; absent in the first snapshot.
    api: Option<ApiSnapshot>,
    /// Payments with a pending request to the provider.
    payments_owed: f64,
    /// Messages between shards that have not been acknowledged.
    messages_owed: f64,
}

/// A group as its leader describes it, and this node's replica of it.
#[derive(Debug, Serialize)]
struct GroupSnapshot {
    group: u32,
    leader: Option<u64>,
    /// Newest term known to this node.
    term: Option<u64>,
    last_log: Option<u64>,
    /// Whether a change of voters is in progress.
    changing: bool,
    /// Whether it has pending work on this node and makes no progress.
    stuck: bool,
    replicas: Vec<ReplicaSnapshot>,
    /// Role of this node's replica.
    role: Option<String>,
    /// Index of the last entry applied on this node.
    applied: Option<u64>,
    /// Entries after this node's newest snapshot file.
    since_snapshot: Option<u64>,
    /// Number of seats; absent for the system group.
    places: Option<u64>,
    /// Number of open and sold orders; absent for the system group.
    orders: Option<usize>,
}

#[derive(Debug, Serialize)]
struct ReplicaSnapshot {
    node: u64,
    votes: bool,
    lag: u64,
    heard_ms: Option<u64>,
}

#[derive(Debug, Serialize)]
struct EventSnapshot {
    #[serde(flatten)]
    summary: EventSummary,
    /// Held seats whose payment is in progress. They are not released before the provider has answered.
    pinned: u64,
    queue: Option<QueueSnapshot>,
    /// The phases of its tour that have not ended, each with its name.
    phases: Vec<(String, QueueSnapshot)>,
}

#[derive(Debug, Serialize)]
struct QueueSnapshot {
    joined: u64,
    /// Queue positions up to this one have been admitted.
    admitted: u64,
    waiting: u64,
    admit_per_minute: u32,
}

#[derive(Clone, Debug, Serialize)]
struct ApiSnapshot {
    /// Time over which the rates are computed.
    seconds: f64,
    reserves_per_s: f64,
    granted_per_s: f64,
    pays_per_s: f64,
    /// Latency of reservations; absent if there were none, or if it is above the histogram's range.
    p50_ms: Option<f64>,
    p99_ms: Option<f64>,
    provider: ProviderSnapshot,
}

/// What the payment provider does with the calls of this node.
#[derive(Clone, Debug, Serialize)]
struct ProviderSnapshot {
    calls_per_s: f64,
    refused_per_s: f64,
    unanswered_per_s: f64,
    /// Latency of authorizations, as above.
    p50_ms: Option<f64>,
    p99_ms: Option<f64>,
}

/// Builds snapshots and keeps the counters of the last ones, for rates.
pub(super) struct SnapshotBuilder {
    admin: Arc<Admin>,
    scrapes: VecDeque<(Instant, Scrape)>,
}

impl SnapshotBuilder {
    pub(super) fn new(admin: Arc<Admin>) -> Self {
        Self {
            admin,
            scrapes: VecDeque::new(),
        }
    }

    pub(super) async fn build(&mut self) -> ClusterSnapshot {
        let admin = self.admin.clone();
        let client = admin.node.client();
        let (observed, releases) = tokio::join!(
            observe_cluster(&client, &admin.replicas),
            survey_within(&client, &admin.replicas, ANSWER_TIMEOUT),
        );
        let node = StatusView::of(&admin);
        let members = observed.as_ref().map(|observed| {
            let (registry, groups) = (observed.registry.clone(), observed.groups.clone());
            let remaining = dry_run(registry, groups, READINESS_LIMITS);
            MembersView::of(&admin, observed, &remaining)
        });
        let (releases, releases_problem) = match releases {
            Ok(releases) => (Some(releases), None),
            Err(reason) => (None, Some(reason)),
        };
        let (events, events_more) = events(&admin);
        let scrape = Scrape::parse(&admin.api.metrics.render());
        let payments_owed = scrape.sum("usher_ledger_payments_owed", &[]);
        let messages_owed = scrape.sum("usher_ledger_messages_owed", &[]);
        let api = self.api(scrape);
        ClusterSnapshot {
            at: catalogue::text::time(admin.context.backend.now()),
            groups: groups(&admin, &node, observed.as_ref()),
            node,
            members,
            releases,
            releases_problem,
            events,
            events_more,
            api,
            payments_owed,
            messages_owed,
        }
    }

    fn api(&mut self, now: Scrape) -> Option<ApiSnapshot> {
        self.scrapes.push_back((Instant::now(), now));
        if self.scrapes.len() > RATE_INTERVALS + 1 {
            self.scrapes.pop_front();
        }
        let (first, last) = (self.scrapes.front()?, self.scrapes.back()?);
        let seconds = (last.0 - first.0).as_secs_f64();
        let pair = ScrapePair {
            before: &first.1,
            now: &last.1,
        };
        let rates = ApiRates::between(&[pair], seconds);
        let millis = |s: Option<f64>| s.filter(|s| s.is_finite()).map(|s| s * 1e3);
        (self.scrapes.len() > 1).then(|| ApiSnapshot {
            seconds,
            reserves_per_s: rates.reserves_per_s,
            granted_per_s: rates.granted_per_s,
            pays_per_s: rates.pays_per_s,
            p50_ms: millis(rates.reserve_p50_s),
            p99_ms: millis(rates.reserve_p99_s),
            provider: ProviderSnapshot {
                calls_per_s: rates.provider.calls_per_s,
                refused_per_s: rates.provider.refused_per_s,
                unanswered_per_s: rates.provider.unanswered_per_s,
                p50_ms: millis(rates.provider.p50_s),
                p99_ms: millis(rates.provider.p99_s),
            },
        })
    }
}

fn groups(admin: &Admin, node: &StatusView, observed: Option<&ClusterObservation>) -> Vec<GroupSnapshot> {
    let mut groups: BTreeMap<u32, (Option<&GroupView>, Option<&GroupObservation>)> = BTreeMap::new();
    for group in &node.groups {
        groups.entry(group.group).or_default().0 = Some(group);
    }
    for (group, seen) in observed.into_iter().flat_map(|observed| &observed.groups) {
        groups.entry(*group).or_default().1 = seen.as_ref();
    }
    let stuck = admin.node.health().stuck();
    let stuck: BTreeSet<u32> = stuck.iter().filter_map(|stuck| stuck.group).collect();
    let groups = groups.into_iter().map(|(group, (here, seen))| {
        let ledger = u16::try_from(group).ok().map(ShardId);
        let ledger = ledger.and_then(|shard| admin.replicas.ledgers.get(shard));
        let sizes = ledger.map(|ledger| {
            ledger.read(|ledger, _, _| {
                let counts = ledger.events().map(|event| ledger.admission_counts(event.plan.event));
                let places = counts.map(|counts| u64::from(counts.capacity())).sum();
                (places, ledger.sizes().orders)
            })
        });
        GroupSnapshot {
            group,
            leader: seen.map(|seen| seen.leader),
            term: here.map(|here| here.term),
            last_log: seen.map(|seen| seen.last_log),
            changing: seen.is_some_and(|seen| seen.configs.len() > 1 || !seen.settled),
            stuck: stuck.contains(&group),
            replicas: seen.map(replicas).unwrap_or_default(),
            role: here.map(|here| here.role.clone()),
            applied: here.map(|here| here.applied),
            since_snapshot: here.map(|here| here.last_log.saturating_sub(here.snapshot)),
            places: sizes.map(|(places, _)| places),
            orders: sizes.map(|(_, orders)| orders),
        }
    });
    groups.collect()
}

fn replicas(seen: &GroupObservation) -> Vec<ReplicaSnapshot> {
    let voters = seen.voters();
    let replicas = seen.replicas.iter().map(|(&node, replica)| ReplicaSnapshot {
        node,
        votes: voters.contains(&node),
        lag: seen.lag(node),
        heard_ms: if node == seen.leader { Some(0) } else { replica.heard_ms },
    });
    replicas.collect()
}

/// The newest events, and the number of older ones.
fn events(admin: &Admin) -> (Vec<EventSnapshot>, usize) {
    // It fails before the cluster is initialized, and on nodes that lack a replica.
    let mut records = admin.context.backend.events();
    let age = |record: &Arc<EventRecord>| (record.created_at, record.plan.event);
    let more = records.len().saturating_sub(EVENTS_MAX);
    if more > 0 {
        records.select_nth_unstable_by_key(more, age);
    }
    records[more..].sort_by_key(age);
    let Ok(newest) = summaries(&admin.context, &records[more..]) else {
        return (Vec::new(), 0);
    };
    let snapshots = newest.into_iter().map(|summary| {
        let event = catalogue::text::parse_event(&summary.event_id);
        let record = event.and_then(|event| admin.context.backend.event(event));
        EventSnapshot {
            pinned: record.as_ref().map_or(0, |record| pinned(admin, record)),
            phases: record.as_ref().map_or_else(Vec::new, |it| phases(admin, it)),
            queue: record.and_then(|record| queue(admin, &record)),
            summary,
        }
    });
    (snapshots.collect(), more)
}

fn pinned(admin: &Admin, record: &EventRecord) -> u64 {
    let ledgers = admin.replicas.ledgers.values();
    let each = ledgers.map(|ledger| ledger.read(|ledger, _, _| ledger.admission_counts(record.plan.event)));
    each.map(|counts| u64::from(counts.pinned)).sum()
}

fn phases(admin: &Admin, night: &EventRecord) -> Vec<(String, QueueSnapshot)> {
    let now = admin.context.backend.now();
    if night.plan.rules.phases_until() <= now {
        return Vec::new();
    }
    let phases = Members::of(&admin.context, night).phases.into_iter();
    let running = phases.filter(|it| !it.plan.rules.has_phase_ended(now));
    let rooms = running.filter_map(|it| Some((it.name.clone(), queue(admin, &it)?)));
    rooms.collect()
}

fn queue(admin: &Admin, record: &EventRecord) -> Option<QueueSnapshot> {
    let rules = &record.plan.rules;
    rules.queue.as_ref()?;
    let ledger = admin.replicas.ledgers.get(rules.waiting_room_shard)?;
    ledger.read(|ledger, _, _| {
        let status = ledger.waiting_room(record.plan.event)?.status(rules);
        Some(QueueSnapshot {
            joined: status.joined,
            admitted: status.admitted,
            waiting: status.waiting,
            admit_per_minute: status.admit_per_minute,
        })
    })
}
