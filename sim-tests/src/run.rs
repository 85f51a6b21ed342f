//! One run: a sale under faults, recovery, a last power failure, and the checks.
//!
//! It has two phases, as TigerBeetle's VOPR does: under faults nothing *wrong* may happen; after they have
//! ended, everything *right* has to happen within a bound.
//!
//! Before anything is sold, the cluster is formed at cluster version 1 and raised to the newest one, or to that of the
//! previous release for a rolling upgrade.
//!
//! `heals`: everything completes within the bound, because leader tasks read their work from the state.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use catalogue::backend::SYSTEM;
use catalogue::text::parse_order;
use ledger::events::EventState;
use ledger::events::Sale;
use ledger::mail::OrderMail;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::seats::LegState;
use ledger::{Command, Ledger, OrderId, ShardId};
use raft_node::Role;
use server::ledgers::SharedLedger;
use server::verification_view::{self, VerificationView};
use tokio::task::JoinHandle;

use crate::cancellations::may_be_cancelled;
use crate::checker::acked_is_durable::has_no_attempt_left;
use crate::checker::{self, Evidence, Line, RunRecord, Violation, nothing_is_left_over, replay};
use crate::final_state::FinalState;
use crate::history::History;
use crate::nemesis::{self, LEAD_AHEAD_MS_MAX};
use crate::plan::Plan;
use crate::platform::{elapsed, world_now_ms};
use crate::scenario::Kind;
use crate::steps::cross_shard_buyers::{self, UnassignedSeats};
use crate::workload::subscriber::Subscriber;
use crate::workload::{self, EventOnSale, Person, consumer};
use crate::world::crash_injector::{CrashCounts, CrashInjector};
use crate::world::phases::{self, TourSale};
use crate::world::reminders;
use crate::world::scale_out::ScaleOut;
use crate::world::{
    RunningNode, World, accounts, archivist, backups, corrupted_state, drills, formation, fronts, groups, lost_shard,
    operator, providers, refused_addresses, rolling_upgrade, unverified,
};
use crate::{feed_watch, timeline, unfinished_refunds};

/// Maximum duration of the sale and its faults, in simulated time.
const SALE_WITHIN: Duration = Duration::from_secs(900);
/// How long after the last fault a hold may remain without an order.
const NOTHING_LEFT_AFTER: Duration = Duration::from_secs(15);
/// How long the release of a leg may take to arrive from its home shard (seed 888).
const IN_TRANSIT: Duration = Duration::from_secs(2);
/// How long a cluster without faults may take until no outcome is unknown.
const SETTLE_WITHIN: Duration = Duration::from_secs(120);

/// How long a cluster without faults may take for all moves of replicas.
const MOVED_WITHIN: Duration = Duration::from_secs(300);

/// How long the gaps of feeds are waited for before they are judged. Facts that were given up are asked for once a
/// minute.
const FETCHED_WITHIN: Duration = Duration::from_secs(90);

/// [`SETTLE_WITHIN`] while a refund of an ended order pauses. No route can end that pause.
const REFUND_PAUSES_WITHIN: Duration = Duration::from_secs(3_600);

/// How long a buyer waits for the answer to a look at their order.
const LOOK_WITHIN: Duration = Duration::from_secs(3);

/// Maximum clock offset of a new leader in runs with clock jumps.
const CLOCK_JUMP_MS: u64 = 2 * 3_600_000;

/// The result of a run.
pub struct Verdict {
    pub violations: Vec<Violation>,
    /// Hash of the recorded history.
    pub trace: String,
    /// Number of recorded lines.
    pub events: u64,
    pub simulated: Duration,
    /// Number of successes that clients were told.
    pub successes: usize,
    pub paid: usize,
    /// Injected faults by row of the fault list.
    pub faults: BTreeMap<&'static str, u64>,
    /// Successful answers of each route of the public API.
    pub routes: BTreeMap<&'static str, u64>,
    /// Its other answers, by route and status.
    pub refusals: BTreeMap<(&'static str, u16), u64>,
    /// Steps at which crashes were injected.
    pub crash_counts: CrashCounts,
    /// Number of these crashes.
    pub crashes: u64,
    /// Orders across shards that were hit by a crash, by their final state.
    pub ended: BTreeMap<String, u64>,
    /// Timelines of the orders that the violations name.
    pub timelines: Vec<String>,
    /// The last recorded lines.
    pub tail: Vec<String>,
}

/// Runs a plan. Has to be called inside a madsim runtime.
pub async fn run(plan: Plan) -> Verdict {
    let Plan {
        scenario,
        faults,
        people,
        ..
    } = plan;
    let history = Arc::new(History::new(elapsed));
    let (seed, random_crash_percent) = (scenario.seed, scenario.step_crash_percent);
    let (injector, actions) = CrashInjector::new(seed, random_crash_percent, history.clone());
    tokio::spawn(injector.clone().run(actions));
    let world = World::new(scenario, injector.clone(), history.clone());
    formation::form(&world, &history).await;
    let mut violations = Vec::new();
    let scale_out = ScaleOut::new(world.clone(), history.clone());
    if tokio::time::timeout(MOVED_WITHIN, scale_out.before_sale())
        .await
        .is_err()
    {
        violations.push(stuck("a cluster without faults was not scaled out"));
    }
    let mut event = workload::create_events(&world, &history, &world.scenario).await;
    workload::create_small_event(&world, &history, &world.scenario, &mut event).await;

    let tour = workload::tour::Tour::create(world.clone(), history.clone(), &event, &world.scenario).await;
    let group = workload::groups::Group::create(world.clone(), history.clone(), &event, &world.scenario).await;
    let tour_sale = TourSale::create(&world, &history, &event).await;
    let rush = unverified::create_event(&world, &history, &event).await;
    let company = groups::create_event(&world, &history, &event).await;
    let club_night = reminders::create_event(&world, &history, &event).await;
    let past_event = archivist::create_event(&world, &history, &event).await;
    let archivist = tokio::spawn(archivist::work(world.clone(), past_event));
    world.begin_faults();
    let scale_out = tokio::spawn(scale_out.during_sale());
    let front_faults = tokio::spawn(fronts::disturb(world.clone(), history.clone()));
    let nemesis = tokio::spawn(nemesis::run(world.clone(), history.clone(), faults));
    let backups = tokio::spawn(backups::keep(world.clone(), history.clone()));
    let begun = elapsed();
    let upgrader = tokio::spawn(rolling_upgrade::keep(world.clone(), history.clone()));
    let operator = tokio::spawn(operator::work(world.clone(), history.clone()));
    let accounts = tokio::spawn(accounts::work(world.clone(), event.clone(), history.clone()));
    let (consumer, subscriber) = integrators(&world, &event, &history);
    let (scenario, watched) = (world.scenario.clone(), event.clone());
    let maps = workload::map_watcher::watch(world.clone(), history.clone(), scenario, watched);
    let mut tasks = buyers(&world, &event, &history, people).await;
    tasks.extend([
        tokio::spawn(maps),
        nemesis,
        backups,
        operator,
        accounts,
        consumer,
        archivist,
        front_faults,
    ]);
    tasks.extend(company.map(|it| tokio::spawn(groups::work(world.clone(), it, history.clone()))));
    tasks.extend(rush.map(|it| tokio::spawn(unverified::work(world.clone(), it, history.clone()))));
    tasks.extend(club_night.map(|it| tokio::spawn(reminders::work(world.clone(), it, history.clone()))));
    tasks.extend(tour.map(|tour| tokio::spawn(tour.play())));
    tasks.extend(tour_sale.map(|sale| tokio::spawn(sale.play())));
    tasks.extend(world.scenario.festival.then(|| {
        let scenario = (*world.scenario).clone();
        tokio::spawn(workload::festival::sell(
            world.clone(),
            history.clone(),
            event.clone(),
            scenario,
        ))
    }));
    if world.scenario.second_account.is_some() {
        tasks.push(tokio::spawn(providers::cause_outages(world.clone(), history.clone())));
    }
    tasks.extend(world.scenario.bank_transfers.then(|| {
        let entropy = world.scenario.entropy;
        tokio::spawn(workload::bank_transfers::sell(
            world.clone(),
            history.clone(),
            event.clone(),
            entropy,
        ))
    }));
    tasks.extend(
        (world.scenario.refused_addresses > 0)
            .then(|| tokio::spawn(refused_addresses::work(world.clone(), history.clone()))),
    );
    tasks.extend(group.map(|group| tokio::spawn(group.play())));
    let sale = async {
        for task in tasks {
            task.await.expect("a task panics only on a bug of the simulator");
        }
    };
    if tokio::time::timeout(SALE_WITHIN, sale).await.is_err() {
        violations.push(stuck("buyers were not served within the sale's time"));
    }

    world.heal();
    history.note("healed");
    let healed_at = elapsed();
    let over_by = rolling_upgrade::over_by(&world.scenario.upgrades_ms, begun, healed_at);
    match tokio::time::timeout(over_by - healed_at, upgrader).await {
        Ok(done) => done.expect("the upgrader panics only on a bug of the simulator"),
        Err(_) => violations.push(stuck("a healed cluster's upgrade did not come to its end")),
    }
    match tokio::time::timeout(MOVED_WITHIN, scale_out).await {
        Ok(done) => done.expect("the operator panics only on a bug of the simulator"),
        Err(_) => violations.push(stuck("a healed cluster's moves did not come to their end")),
    }
    let (endpoint, entropy) = (world.clone(), world.scenario.entropy);
    let joins = workload::late_joins::without_answer(endpoint, history.clone(), &event, entropy);
    violations.extend(joins.await.iter().map(|what| stuck(what)));
    if !providers::await_hosted_pages(&world).await {
        violations.push(stuck("a healed cluster does not accept a webhook"));
    }
    let paid = settle_twice(&world, &history, &event, &mut violations).await;

    let deliveries = match tokio::time::timeout(SETTLE_WITHIN, subscriber).await {
        Ok(subscriber) => match subscriber.expect("a task panics only on a bug of the simulator") {
            Some(subscriber) => Some(subscriber.finish(&world.receiver).await),
            None => None,
        },
        Err(_) => {
            violations.push(stuck("the organizer with a webhook was not served"));
            None
        }
    };

    violations.extend(world.reported_violations());
    let record = RunRecord {
        deliveries,
        ..record(&world, &history, &event, healed_at)
    };
    violations.extend(checker::check_run(&record));

    let ended = ended(&world, &history);
    let (crash_counts, crashes, _) = injector.results();
    if violations.is_empty() {
        violations.extend(corrupted_state::run(&world, &history).await);
    }
    if violations.is_empty() {
        violations.extend(match lost_shard::run(&world, &history, &event).await {
            Some(found) => found,
            None if world.scenario.refused_addresses > 0 => refused_addresses::check(&world, &history).await,
            None => drills::run(&world, &history).await,
        });
    }
    let (trace, events) = history.trace();
    let found = violations.iter().map(|violation| violation.found.as_str());
    let found: Vec<_> = found.collect();
    Verdict {
        timelines: timeline::of(&found.join("\n"), &record),
        violations,
        trace,
        events,
        simulated: elapsed(),
        successes: history.successes().len(),
        paid: paid.unwrap_or(0),
        faults: world.fault_counts.rows(),
        routes: world.route_calls.successes(),
        refusals: world.route_calls.others(),
        crash_counts,
        crashes,
        ended,
        tail: history.tail(40),
    }
}

/// Starts the consumer of the feed, and the organizer with a webhook.
fn integrators(
    world: &Arc<World>,
    event: &EventOnSale,
    history: &Arc<History>,
) -> (JoinHandle<()>, JoinHandle<Option<Subscriber<World>>>) {
    let (scenario, event) = (&world.scenario, &event.event_id);
    let follow = consumer::follow(world.clone(), history.clone(), scenario.clone(), event.clone());
    let subscribe = Subscriber::subscribe(world.clone(), history.clone(), scenario.clone(), event.clone());
    (tokio::spawn(follow), tokio::spawn(subscribe))
}

/// Starts the buyers.
async fn buyers(
    world: &Arc<World>,
    event: &EventOnSale,
    history: &Arc<History>,
    people: Vec<Person>,
) -> Vec<JoinHandle<()>> {
    let unassigned = Arc::new(UnassignedSeats::new(world, event).await);
    let context = || (world.clone(), event.clone(), history.clone());
    let mut buyers = Vec::new();
    for person in people {
        let (world, event, history) = context();
        let entropy = world.scenario.entropy;
        buyers.push(tokio::spawn(workload::buyer(world, event, history, entropy, person)));
    }
    if world.scenario.cross_shard_orders > 0 {
        for n in 0..world.scenario.buyers {
            let (world, event, history) = context();
            let unassigned = unassigned.clone();
            buyers.push(tokio::spawn(cross_shard_buyers::buyer(
                world, event, unassigned, history, n,
            )));
        }
    }
    buyers
}

/// Checks the settled cluster before and after a power cut of all nodes. Returns the number of paid orders.
async fn settle_twice(
    world: &Arc<World>,
    history: &Arc<History>,
    event: &EventOnSale,
    violations: &mut Vec<Violation>,
) -> Option<usize> {
    tokio::time::sleep(NOTHING_LEFT_AFTER - IN_TRANSIT).await;
    let mut left_over = left_over(world);
    tokio::time::sleep(IN_TRANSIT).await;
    let still = self::left_over(world);
    left_over.retain(|leg| still.contains(leg));
    let evidence = settle(world, history, event, violations).await;
    let evidence = evidence.map(|evidence| Evidence { left_over, ..evidence });
    if evidence.is_some() {
        accounts::check_news(world);
    }
    let before = judge(evidence, violations);

    for node in world.nodes_with_disks() {
        world.kill(node, true);
    }
    history.note("a last power cut");
    for node in world.nodes_with_disks() {
        world.restart(node);
    }
    let evidence = settle(world, history, event, violations).await;
    let after = judge(evidence, violations);
    if let (Some(before), Some(after)) = (before, after)
        && before != after
    {
        violations.push(Violation {
            property: "acked_is_durable",
            found: format!("{before} orders were paid before the last power cut, {after} after"),
        });
    }
    after
}

fn stuck(what: &str) -> Violation {
    Violation {
        property: "heals",
        found: what.to_owned(),
    }
}

/// Runs the checkers and returns the number of paid orders.
fn judge(evidence: Option<Evidence>, violations: &mut Vec<Violation>) -> Option<usize> {
    let evidence = evidence?;
    violations.extend(checker::check(&evidence));
    let orders = evidence.shards.values().flat_map(|shard| &shard.orders);
    Some(orders.filter(|order| order.phase == "paid").count())
}

/// Waits until all replicas agree and no outcome is unknown, and returns the evidence.
async fn settle(
    world: &World,
    history: &History,
    event: &EventOnSale,
    violations: &mut Vec<Violation>,
) -> Option<Evidence> {
    let started = elapsed();
    let mut why = String::new();
    let mut within = SETTLE_WITHIN;
    let mut fetched_by = started + FETCHED_WITHIN;
    while elapsed() < started + within {
        tokio::time::sleep(Duration::from_millis(250)).await;
        let is_fetched = feed_watch::are_complete(&world.running_members());
        if is_fetched {
            fetched_by = elapsed() + FETCHED_WITHIN;
        }
        let looked = if is_fetched || elapsed() >= fetched_by {
            look(world, history, event)
        } else {
            Err("a replica lacks facts of the feed".to_owned())
        };
        match looked {
            Ok(evidence) => {
                history.note("settled");
                world.feeds.settled(&world.running_members()).await;
                let cancelled = may_be_cancelled(&history.ops()).into_keys();
                return Some(Evidence {
                    may_be_cancelled: cancelled.collect(),
                    ..evidence
                });
            }
            Err(unsettled) => why = unsettled,
        }
        if why == REFUND_PAUSES {
            within = REFUND_PAUSES_WITHIN;
        }
        let is_late = elapsed() > started + SETTLE_WITHIN / 2 && !world.accounts.has_reports_under_way();
        look_at_waiting_orders(world, is_late).await;
    }
    violations.push(stuck(&format!("a healed cluster did not settle: {why}")));
    None
}

const REFUND_PAUSES: &str = "a refund pauses";

/// Buyers who have closed their bank's page look at their order again, and organizers end unfinished refunds. Otherwise
/// a run without webhooks would last until the deadline of these payments. With `is_late`, no further webhook is
/// expected.
async fn look_at_waiting_orders(world: &World, is_late: bool) {
    let mut members = world.members().into_iter();
    let Some(running) = members.find_map(|node| world.running_node(node)) else {
        return;
    };
    archivist::restore_all(&running).await;
    for (shard, ledger) in running.replicas.ledgers.iter() {
        let waiting: Vec<Command> = ledger.read(|ledger, _, _| {
            let waits = |order: &&Order| order.phase() == OrderPhase::AwaitingBuyer;
            let orders = ledger.orders().into_iter().filter(waits);
            let mut refunds = unfinished_refunds::commands(ledger);
            if is_late {
                refunds.extend(unfinished_refunds::after_a_day(ledger));
            }
            providers::report_reversals_again(world, ledger);
            let resume = |order: &Order| Command::ResumePayment {
                order: order.id,
                buyer: order.buyer,
                proof: String::new(),
            };
            orders.map(resume).chain(refunds).collect()
        });
        for command in waiting {
            let bytes = proto::encode_command(&command);
            let (client, shard) = (running.node.client(), shard.0.into());
            // If this fails, the next look repeats it.
            let propose = async move { client.propose(shard, bytes, LOOK_WITHIN).await.is_ok() };
            running.run_inside(propose).await;
        }
    }
}

/// Whether every group has a leader that all replicas follow and has applied its whole log. Before a new leader
/// has committed an entry of its own, replicas can agree on an older state (seed 39).
fn led(running: &[RunningNode]) -> Result<(), String> {
    let groups: Vec<_> = running.iter().map(|running| running.node.status()).collect();
    for status in groups.iter().flatten() {
        let leader = groups
            .iter()
            .flatten()
            .find(|other| other.group == status.group && other.term == status.term && other.role == Role::Leader);
        let Some(leader) = leader else {
            return Err(format!("group {} has no leader of term {}", status.group, status.term));
        };
        if status.applied != leader.last_log_index {
            return Err(format!("group {} has not applied everything", status.group));
        }
    }
    Ok(())
}

/// Whether a node has exactly the replicas that the placement names.
fn has_its_replicas(running: &RunningNode) -> bool {
    let id = running.id;
    let wanted = running
        .replicas
        .catalogue
        .read(|it, _, _| it.registry().open_groups(id));
    running.node.groups().into_iter().eq(wanted)
}

fn is_cancelled(node: &RunningNode, event: &EventOnSale) -> bool {
    let id = catalogue::text::parse_event(&event.event_id);
    node.replicas.catalogue.read(|catalogue, _, _| {
        let record = id.and_then(|id| catalogue.event(id));
        record.is_some_and(|record| record.plan.rules.sale == Sale::Cancelled)
    })
}

/// Applied index and digest of each replica of a shard.
fn same_digests(running: &[RunningNode], shard: ShardId) -> Result<Vec<(u64, [u8; 32])>, String> {
    let digests: Vec<_> = running
        .iter()
        .filter_map(|running| running.replicas.ledgers.get(shard))
        .map(|replica| replica.read(|ledger, applied, _| (applied, ledger.digest())))
        .collect();
    if digests.is_empty() || digests.iter().any(|(applied, _)| *applied != digests[0].0) {
        return Err(format!("replicas of shard {shard} are at different indexes"));
    }
    Ok(digests)
}

fn replica(core: &RunningNode, shard: ShardId) -> Result<SharedLedger, String> {
    let replica = core.replicas.ledgers.get(shard);
    replica.ok_or_else(|| format!("a core node has not opened shard {shard}"))
}

/// What a shard contains.
///
/// # Errors
/// What it still has to do.
fn settled_view(
    world: &World,
    first: &RunningNode,
    event: &EventOnSale,
    shard: ShardId,
    is_cancelled: bool,
) -> Result<VerificationView, String> {
    let ledger = replica(first, shard)?;
    let is_behind = first.replicas.catalogue.read(|catalogue, _, _| {
        let deleted = |event: &EventState| catalogue.is_deleted(event.plan.event);
        let missing = !catalogue.missing_installs(shard, 1).is_empty();
        missing || ledger.read(|ledger, _, _| ledger.version() < catalogue.version() || ledger.events().any(deleted))
    });
    if is_behind {
        return Err(format!("shard {shard} is behind the catalogue"));
    }
    let names = |event| {
        first
            .replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.event(event).cloned())
    };
    let mut view = ledger.read(|ledger, applied, _| verification_view::view(ledger, applied, &names));
    // An event that was created to be deleted remains if its client got no final answer in time.
    view.sections.retain(|section| {
        let id = section.event_id.to_string();
        [&event.event_id, &event.other_id, &event.small_id].contains(&&id) || event.published.contains(&id)
    });
    if view.owed > 0 {
        return Err(format!("shard {shard} still owes messages or payments"));
    }
    let returns_later = |leg: &nothing_is_left_over::Leftover| leg.state == LegState::Releasing;
    if ledger.read(|ledger, _, _| nothing_is_left_over::unsold(ledger).any(|leg| returns_later(&leg))) {
        return Err(format!("seats of shard {shard} return a little later"));
    }
    if let Some(order) = ledger.read(|ledger, _, _| ledger.open_suspensions().next().map(|(order, _)| order)) {
        return Err(format!("the payment of {order} is suspended"));
    }
    if ledger.read(|ledger, _, _| ledger.paused_refunds_count() > 0) {
        return Err(REFUND_PAUSES.to_owned());
    }
    if ledger.read(|ledger, _, _| !ledger.orders_of_cancelled_events(1).is_empty()) {
        return Err(format!("shard {shard} has not ended the orders of a cancelled event"));
    }
    let is_mail_due = |order: &&Order| matches!(order.mail, OrderMail::Due(_));
    if ledger.read(|ledger, _, _| ledger.orders().iter().any(is_mail_due)) {
        return Err(format!("shard {shard} has to send mails"));
    }
    if ledger.read(|ledger, _, _| phases::has_unfinished_ballot(ledger)) {
        return Err(format!("shard {shard} has to draw a ballot or mail its results"));
    }
    let settled: &[&str] = match world.scenario.cross_shard_orders {
        0 => &["paid", "held", "refunded"],
        _ if is_cancelled => &["refunded"],
        _ => &["paid"],
    };
    if let Some(order) = view
        .orders
        .iter()
        .find(|order| !settled.contains(&order.phase.as_str()))
    {
        return Err(format!("order {} is {}", order.order_id, order.phase));
    }
    Ok(view)
}

fn look(world: &World, history: &History, event: &EventOnSale) -> Result<Evidence, String> {
    if world.is_changing() {
        return Err("a member is being replaced".to_owned());
    }
    if world.accounts.has_reports_under_way() {
        return Err("a webhook about money is under way".to_owned());
    }
    // The first one is a core node.
    let members = world.nodes_with_disks();
    let running: Vec<RunningNode> = members.iter().filter_map(|node| world.running_node(*node)).collect();
    let first = running
        .first()
        .filter(|_| running.len() == members.len())
        .ok_or("a node is down")?;
    let mut evidence = Evidence {
        successes: history.successes(),
        digests: BTreeMap::new(),
        shards: BTreeMap::new(),
        broken: Vec::new(),
        payments: world.accounts.payments().into_values().collect(),
        fees: BTreeMap::new(),
        returned_otherwise: BTreeMap::new(),
        with_online_debts: BTreeSet::new(),
        taken_at_office: BTreeMap::new(),
        reversed_transfers: BTreeMap::new(),
        carried_losses: BTreeMap::new(),
        credit: Default::default(),
        journal: BTreeMap::new(),
        capacity: event.capacity + event.other_capacity + event.small_capacity + event.published.capacity(),
        declined: BTreeSet::new(),
        may_be_cancelled: BTreeSet::new(),
        final_states: Vec::new(),
        all_must_end: world.scenario.cross_shard_orders > 0,
        cancelled: is_cancelled(first, event),
        of_cancelled_events: BTreeSet::new(),
        left_over: Vec::new(),
        changed_messages: world.injector.results().2,
        granted: history.all_granted(),
        audit_logs: running.iter().map(audit_log).collect(),
    };
    led(&running)?;
    if providers::has_stored_webhook(first) {
        return Err("a webhook waits in the inbox".to_owned());
    }
    if !running.iter().all(has_its_replicas) {
        return Err("a node has not opened or closed a replica".to_owned());
    }
    if !running.iter().all(archivist::is_all_live) {
        return Err("an event is in the archive".to_owned());
    }
    for shard in (1..=world.scenario.all_shards()).map(ShardId) {
        let digests = same_digests(&running, shard)?;
        let view = settled_view(world, first, event, shard, evidence.cancelled)?;
        let broken = view.broken.iter();
        let broken = broken.map(|violation| format!("shard {shard}: {violation}"));
        evidence.broken.extend(broken);
        evidence.digests.insert(shard.0, digests);
        replica(first, shard)?.read(|ledger, _, _| {
            let closed = ledger.closed_orders();
            let declined = closed.filter(|order| has_no_attempt_left(order));
            let ids = declined.map(|order| catalogue::text::id(order.id.0));
            evidence.declined.extend(ids);
            evidence.add_money(ledger);
            evidence.add_areas(ledger, |it| event.published.contains(&catalogue::text::id(it.0)));
            evidence.add_cancelled_events(ledger);
        });
        evidence.shards.insert(shard.0, view);
    }
    evidence.final_states = final_states(world);
    Ok(evidence)
}

/// A replica's audit log.
fn audit_log(running: &RunningNode) -> Vec<Line> {
    running.replicas.catalogue.read(|catalogue, _, _| {
        let records = catalogue.audit_log().records();
        let line = records.map(|record| {
            let entry = &record.entry;
            (record.number, record.at.0, entry.request.clone(), entry.action.clone())
        });
        line.collect()
    })
}

/// The history of the run from the first entry on, for the checkers.
fn record(world: &World, history: &History, event: &EventOnSale, healed_at: Duration) -> RunRecord {
    let log = &world.injector.log;
    let shards = (1..=world.scenario.all_shards()).map(ShardId);
    let logs = shards.map(|shard| (shard, log.log(shard.0.into())));
    let replayed = replay::replay(&logs.collect());
    let mut facts = replay::shard_facts(&replayed.entries);
    let system_log = log.log(SYSTEM.0.into());
    facts.insert(SYSTEM, replay::system_facts(&system_log));
    let leaps = world.scenario.kinds.contains(&Kind::ClockJump);
    let errors = world.scenario.skew_ms.iter();
    let ahead = if world.scenario.combined.contains(&Kind::LeadAhead) {
        LEAD_AHEAD_MS_MAX
    } else {
        0
    };
    let clock_error_ms = if leaps {
        CLOCK_JUMP_MS
    } else {
        ahead + errors.map(|skew| skew.unsigned_abs()).max().unwrap_or(0)
    };
    let payments = world.accounts.payments();
    let undone = payments.values().filter(|paid| paid.may_void_tickets());
    let undone = undone.filter_map(|paid| parse_order(&paid.order));
    let mut undone: Vec<_> = undone.collect();
    // The new orders of their exchanges, whose tickets become void with them.
    let commands = replayed.entries.iter().flat_map(|entry| &entry.commands);
    undone.extend(commands.filter_map(|applied| match &applied.command {
        ledger::Command::CarryLoss(report) if report.loss.voids_tickets => Some(report.order),
        _ => None,
    }));
    let refused = world.accounts.refusals().into_iter();
    let refused = refused.filter_map(|(order, count)| Some((parse_order(&order)?, count)));
    RunRecord {
        refused_payments: refused.collect(),
        undone_at_provider: undone,
        received_calls: world.accounts.received_calls(),
        ops: history.ops(),
        successes: history.successes(),
        forbidden_requests: history.forbidden_requests(),
        entries: replayed.entries,
        system_commands: replay::system_commands(&system_log),
        books: replayed.books,
        archive_steps: replayed.archive_steps,
        facts,
        feeds: world.feeds.observed(),
        deliveries: None,
        rooms: replayed.rooms,
        sections: event.sections.clone(),
        raft_violations: log.raft_violations(),
        replica_differences: log.replica_differences(),
        quarantines: log.quarantines(),
        outcome_differences: replayed.outcome_differences,
        shard_disagreements: replayed.shard_disagreements,
        state_differences: replayed.state_differences,
        epoch_ms: world_now_ms() - elapsed().as_millis() as u64,
        clock_error_ms,
        clocks_agree_until: match world.scenario.clock_lead_max_ms {
            0 => Duration::ZERO,
            _ => world.one_wrong_clock_until(),
        },
        healed_at: Some(healed_at),
        ended_at: elapsed(),
    }
}

/// Reads a shard's replica on its leader, or on any running node.
fn with_leader<R>(world: &World, shard: ShardId, look: impl FnOnce(&Ledger) -> R) -> Option<R> {
    let leader = world.leader(shard.0.into());
    let mut nodes = leader.into_iter().chain(world.members());
    let replica = nodes.find_map(|node| world.running_node(node)?.replicas.ledgers.get(shard))?;
    Some(replica.read(|ledger, _, _| look(ledger)))
}

/// The final state of every order across shards.
fn final_states(world: &World) -> Vec<(OrderId, FinalState)> {
    let orders = world.injector.orders().into_iter();
    orders
        .filter_map(|(id, _)| with_leader(world, id.home(), |home| (id, FinalState::of(id, home))))
        .collect()
}

/// The same for the orders that were hit by a crash, recorded and counted.
fn ended(world: &World, history: &History) -> BTreeMap<String, u64> {
    let hit: BTreeMap<_, _> = world.injector.orders().into_iter().collect();
    let mut ended = BTreeMap::new();
    for (id, fate) in final_states(world) {
        history.note(&format!("{id} ended: {fate}"));
        if hit[&id] {
            *ended.entry(fate.to_string()).or_default() += 1;
        }
    }
    ended
}

/// Holds and pins without an order.
fn left_over(world: &World) -> Vec<String> {
    let shards = (1..=world.scenario.all_shards()).map(ShardId);
    let unsold = shards.flat_map(|shard| {
        let unsold = |ledger: &Ledger| nothing_is_left_over::unsold(ledger).collect::<Vec<_>>();
        with_leader(world, shard, unsold).unwrap_or_default()
    });
    unsold
        .filter_map(|leg| {
            let judge = |home: &Ledger| nothing_is_left_over::judge(&leg, home);
            with_leader(world, leg.order.home(), judge).flatten()
        })
        .collect()
}
