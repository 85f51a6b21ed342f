//! A shard loses its voters in the middle of a sale, and is repaired from a copy that may lag (ADR 0117).
//!
//! It follows all other checks, because they assume that no entry is ever lost. Its buyers propose their commands
//! themselves, since the API could not read the replicas that lag. A presale, ballots and bank transfers use the API,
//! because its tokens and records are what outlives the lost entries. Their requests go to the witness, if there is
//! one.
//!
//! In clusters with enough nodes, most runs do this instead of the drill. Two or three voters are destroyed in the
//! middle of orders across shards, usually after the other replicas were cut off from the shard's log. During the
//! repair, the old voters can return, or the new ones lose power. The witness is a core node that receives the whole
//! log and fails with the voters, so its clients keep tokens, results, bookings and payout files of entries that are
//! lost.
//!
//! `lost_shard_is_repaired`: afterwards no seat has two tickets, every payment has its tickets or is returned, and no
//! number is used twice. Other shards sell throughout. The modules in `lost_shard/` state further conditions
//! (`ledger/src/repair/`).

mod ballots;
mod buyers;
mod callers;
mod checks;
mod presale;
mod tour;
mod transfers;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use catalogue::{CatalogueCommand, EventRecord};
use cluster::SYSTEM_GROUP;
use cluster::members::GroupPlacement;
use futures::future::{join4, try_join_all, try_join3};
use ledger::events::Layout;
use ledger::{EventId, Money, ShardId, examples};
use serde_json::{Value, json};
use tokio::time::sleep;

use self::buyers::{Buyers, Told};
use self::callers::{Caller, Loss, wait_until};
use self::presale::Presale;
use self::tour::Tour;
use self::transfers::Transfers;
use super::drills::within;
use super::operator::Operator;
use super::{RunningNode, World};
use crate::checker::Violation;
use crate::history::History;
use crate::platform::elapsed;
use crate::scenario::Scenario;
use crate::seed::Stream;
use crate::workload::EventOnSale;

const EVENTUALLY: Duration = Duration::from_secs(120);
/// For all nodes and fronts to show the repaired state.
const VIEWS_WITHIN: Duration = Duration::from_secs(10);
/// Before the lag: for the ballots to get their closing times, and for the buyers to begin.
const LEAD_TIME: Duration = Duration::from_secs(2);
/// Added to a lag with a witness, so that it can show a draw.
const DRAW_TIME: Duration = Duration::from_secs(3);
/// The limit of the alert `UsherLedgerClockWrong`.
const CLOCK_AHEAD_MS_MAX: i64 = 10_000;
/// It has seats in all shards.
const EVENT: EventId = EventId(0x1057_0001);
/// It has none in the lost shard.
const OTHER_EVENT: EventId = EventId(0x1057_0002);
const SEATS_PER_SECTION: u16 = 24;
/// Its tickets are in the lost shard and cost nothing, so that neither another shard nor the provider knows of them.
const FREE_SECTION: u16 = 3;

struct Case {
    world: Arc<World>,
    history: Arc<History>,
    random: Stream,
    operator: Operator,
    tour: Tour,
    shard: ShardId,
    /// The voters of `shard` that are destroyed: all, or a majority.
    victims: Vec<usize>,
    /// A core node that survives.
    core: RunningNode,
}

/// `None` if the cluster has too few nodes or shards. Otherwise the violation, if there is one.
pub async fn run(world: &Arc<World>, history: &Arc<History>, main: &EventOnSale) -> Option<Option<Violation>> {
    let random = Stream::new(world.scenario.entropy, "lost shard");
    let any = world.running_member(0)?;
    let registry = any.replicas.catalogue.read(|it, _, _| it.registry().clone());
    let placement = registry.placement();
    let system = placement.groups.get(&SYSTEM_GROUP)?.voters.clone();
    let mut others = registry.members();
    others.retain(|node| !system.contains(node));
    // Findings need the usual size of commands. The other runs have a drill.
    if world.scenario.command_bytes_max < Scenario::default().command_bytes_max
        || placement.replication != 3
        || others.len() < 2
        || world.scenario.all_shards() < 2
    {
        return None;
    }
    // The other shards stay with the voters of the system group, which can do without one.
    let voters: Vec<u64> = others.into_iter().chain(system.iter().copied()).take(3).collect();
    let victims = &voters[..if random.percent(70) { 3 } else { 2 }];
    let survivor = system.iter().find(|node| !voters.contains(node))?;
    let core = world.running_node(*survivor as usize - 1)?;
    world.injector.log.forget_digests();
    let played = async {
        let operator = Operator::new(world.clone(), history.clone(), "repair");
        eventually(async || reset_wrong_clocks(world, &operator, &core).await).await?;
        let tour = Tour::create(world, history, main, &core, random.between(1, 2)).await?;
        let presale = Presale::create(&tour).await?;
        let case = Case {
            shard: presale.phase.shard,
            victims: victims.iter().map(|id| *id as usize - 1).collect(),
            operator,
            world: world.clone(),
            history: history.clone(),
            core,
            random,
            tour,
        };
        let row = format!("shard {} loses the nodes {victims:?}", case.shard);
        history.note(&row);
        let played = case.play(&presale, system, voters.iter().copied().collect());
        played.await.map_err(|found| format!("{row}: {found}"))
    };
    Some(played.await.err().map(|found| Violation {
        property: "lost_shard_is_repaired",
        found,
    }))
}

async fn eventually<T>(check: impl AsyncFnMut() -> Result<T, String>) -> Result<T, String> {
    within(EVENTUALLY, check).await
}

/// Without `clock_lead_max_ms`, a leader's wrong clock can have left its group up to an hour ahead. A draw would wait
/// that long for its beacon value, so the operator resets the clocks (ADR 0002).
async fn reset_wrong_clocks(world: &World, operator: &Operator, core: &RunningNode) -> Result<(), String> {
    let is_ahead = |group: &u32| core.node.clock_ahead_ms(*group) > Some(CLOCK_AHEAD_MS_MAX);
    let Some(group) = core.node.groups().into_iter().find(is_ahead) else {
        return Ok(());
    };
    world.count("lost shard: the clocks are reset");
    let path = "/operator/admin/reset-clock";
    let answer = operator.ask("POST", path, "reset", &Value::Null).await;
    Err(format!("the clock of group {group} is ahead: {answer:?}"))
}

/// The record of an event or a phase that has just been created.
async fn record_of(core: &RunningNode, event: EventId) -> Result<Arc<EventRecord>, String> {
    let catalogue = &core.replicas.catalogue;
    eventually(async || {
        let record = catalogue.read(|it, _, _| it.event(event).cloned());
        record.ok_or_else(|| "a core node lacks an event".to_owned())
    })
    .await
}

/// What the checks need to know about a repair that has ended.
struct Repaired {
    told: Told,
    findings: String,
    /// The number that the copy's feed had reached.
    first_fact: u64,
}

impl Case {
    async fn play(&self, presale: &Presale, system: BTreeSet<u64>, voters: BTreeSet<u64>) -> Result<(), String> {
        let (tour, witness) = (&self.tour, self.choose_witness(&system));
        self.place(system, voters).await?;
        self.create_events().await?;
        let (mut joined, mut ballots, mut transfers) = try_join3(
            presale.join_early(tour),
            ballots::create(tour),
            Transfers::prepare(self),
        )
        .await?;
        let sale = Duration::from_millis(self.random.between(200, 1_500));
        // A voter that is a core node shows the lost entries as well.
        let is_destroyed = |node| Some(node) == witness || self.victims.contains(&node);
        let members = self.world.members();
        let shown_at = members.into_iter().position(is_destroyed);
        let lag = self.random.percent(75).then(|| {
            let lag = Duration::from_millis(self.random.between(50, 3_000));
            lag + shown_at.map_or(Duration::ZERO, |_| DRAW_TIME)
        });
        let loss = Loss {
            lags_at: elapsed() + LEAD_TIME,
            lost_at: elapsed() + LEAD_TIME + lag.unwrap_or(sale),
            witness: shown_at.map(|at| at as u64),
        };
        let lose = async {
            wait_until(loss.lags_at - sale).await;
            self.lose_and_repair(&loss, lag.is_some(), witness).await
        };
        let (repaired, joined_during, closed, ()) = join4(
            lose,
            presale.join_during(tour, &loss),
            try_join_all(ballots.iter_mut().map(|it| it.close_during(tour, &loss))),
            transfers.book_during(self, &loss),
        )
        .await;
        let (repaired, _) = (repaired?, closed?);
        eventually(async || checks::all(self, &repaired).await).await?;
        joined.extend(joined_during);
        tour.resume().await;
        try_join3(
            presale.check(self, joined),
            try_join_all(ballots.iter().map(|it| it.check(self))),
            transfers.check(self),
        )
        .await?;
        for event in [tour.event, transfers.event] {
            eventually(async || checks::shards_agree(&checks::copy_ledgers(self), event)).await?;
        }
        Ok(())
    }

    async fn lose_and_repair(&self, loss: &Loss, has_lag: bool, witness: Option<usize>) -> Result<Repaired, String> {
        let (world, buyers) = (&self.world, Buyers::start(self));
        wait_until(loss.lags_at).await;
        let destroyed = || self.victims.iter().copied().chain(witness);
        if has_lag {
            world.count("lost shard: the copies lag");
            let ids = destroyed().map(|node| node as u64 + 1).collect();
            let voters_only = (self.shard.0.into(), ids);
            // With one surviving voter, the others form the majority that it does not hear of.
            world.faults.change(|rates| rates.appends_only_to = Some(voters_only));
        }
        wait_until(loss.lost_at).await;
        world.count(match self.victims.len() {
            3 => "lost shard: all voters",
            _ => "lost shard: a majority",
        });
        destroyed().for_each(|node| world.kill(node, true));
        world.faults.change(|rates| rates.appends_only_to = None);
        let feed = self.core.node.feed(self.shard.0.into()).ok_or("no feed")?;
        let first_fact = feed.range().end;
        drop(feed);
        eventually(async || buyers.buy_elsewhere().await).await?;

        let request = json!({"shard": self.shard.0});
        eventually(async || {
            let begun = self.operator.ask("POST", "/operator/admin/repair", "repair", &request);
            // The answer may be lost.
            begun.await;
            let generations = self.repair().await?["generations"].clone();
            let generation = generations.get(self.shard.to_string());
            generation.map(drop).ok_or("the repair is refused".to_owned())
        })
        .await?;
        self.disturb().await;
        eventually(async || match self.repair().await? {
            repair if repair["is_running"] == false => Ok(()),
            repair => Err(format!("the repair is running: {repair}")),
        })
        .await?;
        // The feed waits for facts that a member may have.
        witness.into_iter().for_each(|node| world.restart(node));
        self.pause(500, 2_000).await;
        let told = buyers.stop().await;
        let findings = eventually(async || self.repair().await).await?["findings"].to_string();
        for (kind, row) in [
            ("blocked", "lost shard: seats are blocked"),
            ("paused", "lost shard: a sale is paused"),
            ("a core node", "lost shard: a core node's copy is missing"),
            ("returned", "lost shard: a payment is returned"),
            ("refunded", "lost shard: tickets are refunded"),
        ] {
            findings.contains(kind).then(|| world.count(row));
        }
        Ok(Repaired {
            told,
            findings,
            first_fact,
        })
    }

    async fn sign_in(&self, name: &str, role: &str) -> Caller {
        Caller::sign_in(&self.world, &self.history, name, role).await
    }

    /// A further core node that fails, after it has shown tickets to buyers. The system group has to keep its majority.
    fn choose_witness(&self, system: &BTreeSet<u64>) -> Option<usize> {
        let has_spare = self.victims.iter().all(|node| !system.contains(&(*node as u64 + 1)));
        let witness = system.iter().find(|node| **node != self.core.id)?;
        (has_spare && self.random.percent(35)).then_some(*witness as usize - 1)
    }

    /// Lets the old voters return with their disks, or restarts a new one, at any time of the repair.
    async fn disturb(&self) {
        self.pause(0, 4_000).await;
        match self.random.below(3) {
            0 => {
                self.world.count("lost shard: the old voters return");
                self.victims.iter().for_each(|node| self.world.restart(*node));
            }
            1 => {
                let members = self.world.members().into_iter();
                let others = members.filter(|node| !self.world.is_down(*node) && *node as u64 + 1 != self.core.id);
                for node in others.collect::<Vec<_>>() {
                    self.world.count("lost shard: a power cut during the repair");
                    self.world.kill(node, true);
                    self.world.restart(node);
                }
            }
            _ => {}
        }
    }

    async fn pause(&self, low_ms: u64, high_ms: u64) {
        sleep(Duration::from_millis(self.random.between(low_ms, high_ms))).await;
    }

    async fn repair(&self) -> Result<Value, String> {
        let shown = self.operator.ask("GET", "/operator/admin/repair", "", &Value::Null);
        shown.await.ok_or("no answer".to_owned())
    }

    async fn change_catalogue(&self, command: &CatalogueCommand) -> Result<(), String> {
        let (client, bytes) = (self.core.node.client(), catalogue::codec::encode_command(command));
        let propose = async move { client.propose(SYSTEM_GROUP, bytes, Duration::from_secs(5)).await };
        let committed = self.core.run_inside(propose).await.ok_or("no answer")?;
        let outcome = committed.map_err(|error| error.to_string())?.outcome;
        let outcome = catalogue::codec::decode_outcome(&outcome).map_err(|error| error.to_string())?;
        outcome.map(drop).map_err(|rejection| rejection.to_string())
    }

    async fn place(&self, system: BTreeSet<u64>, voters: BTreeSet<u64>) -> Result<(), String> {
        let of = |group: u32| {
            if group == u32::from(self.shard.0) {
                voters.clone()
            } else {
                system.clone()
            }
        };
        let groups = (0..=self.world.scenario.all_shards().into()).map(|group| {
            let (voters, leader) = (of(group), None);
            (group, GroupPlacement { voters, leader })
        });
        eventually(async || {
            let catalogue = &self.core.replicas.catalogue;
            let command = CatalogueCommand::SetPlacement {
                expected: catalogue.read(|it, _, _| it.registry().placement().version),
                replication: 3,
                groups: groups.clone().collect(),
            };
            self.change_catalogue(&command).await
        })
        .await?;
        eventually(async || {
            let members = self
                .operator
                .ask("GET", "/operator/admin/members", "", &Value::Null)
                .await;
            let is_settled = members.is_some_and(|it| it["settled"] == true);
            let mut groups = self.core.node.status().into_iter();
            if is_settled && groups.all(|it| it.voters == of(it.group)) {
                Ok(())
            } else {
                Err("the voters have not moved".to_owned())
            }
        })
        .await
    }

    /// A shard that survives.
    fn other_shard(&self) -> ShardId {
        ShardId(self.shard.0 % self.world.scenario.all_shards() + 1)
    }

    async fn create_events(&self) -> Result<(), String> {
        let seated = |shard| examples::section(shard, examples::seated(1, SEATS_PER_SECTION), Money(1_000));
        let standing = |shard, capacity| examples::section(shard, Layout::Standing { capacity }, Money(700));
        let (lost, other) = (self.shard, self.other_shard());
        let sections = vec![
            seated(lost),
            seated(other),
            standing(lost, SEATS_PER_SECTION.into()),
            examples::section(lost, examples::seated(1, SEATS_PER_SECTION), Money::ZERO),
        ];
        let catalogue = &self.core.replicas.catalogue;
        let example = catalogue.read(|it, _, _| it.events().find(|it| !it.plan.is_phase()).cloned());
        let example = example.ok_or("no event")?;
        for (event, sections) in [(EVENT, sections), (OTHER_EVENT, vec![standing(other, 1_000)])] {
            let mut plan = examples::event(event, sections);
            (plan.rules.waiting_room_shard, plan.rules.hold_ms) = (other, 8_000);
            let record = EventRecord {
                section_names: (0..plan.sections.len()).map(|it| format!("S{it}")).collect(),
                plan,
                details: Default::default(),
                request_hash: None,
                ..(*example).clone()
            };
            let command = CatalogueCommand::CreateEvent(Box::new(record));
            eventually(async || {
                self.change_catalogue(&command).await?;
                let is_installed = catalogue.read(|it, _, _| it.installed_everywhere(event));
                is_installed.then_some(()).ok_or("an event is not installed".to_owned())
            })
            .await?;
        }
        Ok(())
    }
}
