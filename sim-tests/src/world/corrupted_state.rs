//! P14: one replica of the settled cluster gets a seat, a payment or a person that is not in the log. The periodic
//! check has to find it. It must not serve from then on, and has to get the state and the feed of the others.
//!
//! The replica is a leader, a follower or a learner. It may then write a snapshot and lose power, and must not serve
//! after its restart either. If a voter is down, no majority agrees, and the group halts until that voter returns or an
//! operator chooses (`raft-node/src/check/`, ADR 0118).
//!
//! Replicas are compared every 10 seconds throughout a run. The corruption follows the other checks and precedes the
//! drill, because a corrupted leader can break other promises until the next comparison.

use std::sync::Arc;
use std::time::Duration;

use axum::http::Request;
use bytes::Bytes;
use cluster::SYSTEM_GROUP;
use ledger::command::{HoldLeg, Want};
use ledger::payments::{RecordRefunds, RefundStatus, ReportedRefund};
use ledger::{Acceptance, BuyerId, Command, Ledger, LegKey, OrderId, SectionNo, ShardId, Stamp, Timestamp};
use people::PeopleCommand;
use raft_node::feed::Facts;
use raft_node::{GroupStatus, Quarantine};
use serde_json::json;
use tokio::time::sleep;

use super::drills::within;
use super::{RunningNode, World};
use crate::checker::Violation;
use crate::endpoint::Endpoint;
use crate::history::History;
use crate::platform::{elapsed, world_now_ms};
use crate::seed::Stream;

const EVENTUALLY: Duration = Duration::from_secs(90);
/// Short enough to see a quarantine that ends at once.
const POLL: Duration = Duration::from_millis(5);

/// What happens besides the corruption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Course {
    Plain,
    /// The wrong state is in a snapshot, and the node loses power during its quarantine.
    Restart,
    /// The other voters have no majority until those that are down return.
    VotersReturn,
    /// The same, until an operator chooses a replica.
    OperatorChooses,
}

const COURSES: [(Course, &str); 4] = [
    (Course::Plain, "corrupted state: nothing else"),
    (Course::Restart, "corrupted state: a snapshot and a restart"),
    (Course::VotersReturn, "corrupted state: no majority until voters return"),
    (Course::OperatorChooses, "corrupted state: an operator chooses"),
];

struct Case<'a> {
    world: &'a World,
    group: u32,
    victim: usize,
    /// The other voters.
    voters: Vec<usize>,
}

pub async fn run(world: &Arc<World>, history: &History) -> Option<Violation> {
    let random = Stream::new(world.scenario.entropy, "corrupted state");
    let choose = |count: usize| random.below(count as u64) as usize;
    let core = world.running_member(0)?;
    let mut strays = stray_commands(&core);
    let (what, group, command) = strays.swap_remove(choose(strays.len()));
    let seen = core.node.status().into_iter().find(|it| it.group == group)?;
    let machine = |id: &u64| *id as usize - 1;
    let mut voters: Vec<usize> = seen.voters.iter().map(machine).collect();
    let leader = world.leader(group).filter(|_| voters.len() >= 3)?;
    let follower = *voters.iter().find(|node| **node != leader)?;
    let mut roles = vec![
        ("corrupted state: of a leader", leader),
        ("corrupted state: of a follower", follower),
    ];
    let learner = seen.learners.first().map(machine);
    roles.extend(learner.map(|node| ("corrupted state: of a learner", node)));
    let (role, victim) = roles[choose(roles.len())];
    // A learner takes no majority away.
    let (course, how) = COURSES[choose(if voters.contains(&victim) { 4 } else { 2 })];
    voters.retain(|node| *node != victim);
    let row = format!("{what}, {role}, {how}; group {group}, node {}", victim + 1);
    history.note(&row);
    [what, role, how].into_iter().for_each(|row| world.count(row));
    let case = Case {
        world,
        group,
        victim,
        voters,
    };
    let found = case.play(course, command).await.err()?;
    Some(Violation {
        property: "differences_are_repaired",
        found: format!("{row}: {found}"),
    })
}

/// One command of each kind that would change the state, with its group.
fn stray_commands(core: &RunningNode) -> Vec<(&'static str, u32, Bytes)> {
    let person = PeopleCommand::AddPerson {
        person: BuyerId(0xbad),
        profile: Bytes::from_static(b"a stray profile"),
    };
    let person = catalogue::codec::encode_people_command(None, &person);
    let mut found = vec![("corrupted state: a person", SYSTEM_GROUP, person)];
    type Candidates = fn(&Ledger) -> Vec<Command>;
    for (what, candidates) in [
        ("corrupted state: a seat", holds as Candidates),
        ("corrupted state: a payment", refunds),
    ] {
        let stamp = Stamp {
            at: Timestamp(world_now_ms()),
            entropy: [0; 32],
        };
        found.extend(core.replicas.ledgers.iter().find_map(|(shard, ledger)| {
            let (mut ledger, ..) = ledger.copy();
            let mut commands = candidates(&ledger).into_iter();
            let command = commands.find(|command| {
                let outcome = ledger.apply(stamp, command);
                outcome.is_ok_and(|it| !matches!(it, Acceptance::LegRefused(_)))
            })?;
            Some((what, shard.0.into(), proto::encode_command(&command)))
        }));
    }
    found
}

/// Holds of one seat for an order that does not exist. Its home is another shard, because a shard knows its own orders.
fn holds(ledger: &Ledger) -> Vec<Command> {
    let sections = ledger.events().flat_map(|event| {
        let numbers = (0..).zip(&event.plan.sections);
        let own = numbers.filter(|(_, section)| section.shard == ledger.shard());
        own.map(|(number, _)| (event.plan.event, SectionNo(number)))
    });
    let hold = |(number, (event, section))| {
        Command::HoldLeg(Box::new(HoldLeg {
            leg: LegKey {
                order: OrderId::new(ShardId(ledger.shard().0 + 1), number),
                leg: 0,
            },
            event,
            buyer: BuyerId(0xbad),
            want: Want::Best {
                sections: vec![section],
                count: 1,
                accessible: false,
            },
            until: Timestamp(world_now_ms() + 3_600_000),
            phase: 0,
        }))
    };
    (0xbad..).zip(sections).map(hold).collect()
}

/// Reports that the provider has returned a part of a payment.
fn refunds(ledger: &Ledger) -> Vec<Command> {
    let paid = ledger.orders().into_iter().filter(|order| order.is_paid());
    let refund = |order: &ledger::orders::Order| {
        let stray = ReportedRefund::new("re_stray", ledger::Money(1), RefundStatus::Succeeded);
        Some(Command::RecordRefunds(Box::new(RecordRefunds {
            order: order.id,
            payment: ledger.online_payment(order.id)?.clone(),
            refunds: vec![stray],
            is_complete: false,
            may_void: false,
            carried: Vec::new(),
        })))
    };
    paid.filter_map(refund).collect()
}

impl Case<'_> {
    async fn play(&self, course: Course, command: Bytes) -> Result<(), String> {
        let (world, group, victim) = (self.world, self.group, self.victim);
        let down = match course {
            Course::Plain | Course::Restart => &[][..],
            _ => &self.voters[..self.voters.len() / 2],
        };
        let mut shortest_log = u64::MAX;
        for node in down {
            shortest_log = shortest_log.min(self.status(*node)?.last_log_index);
            world.kill(*node, false);
        }
        let stray = &world.machines[victim].process.stray_command;
        *world.lock(stray) = Some((group, command));
        if course == Course::Restart {
            self.save_wrong_state().await?;
        }
        let quarantined = self.await_quarantine().await?;
        if course == Course::Restart {
            self.restart(&quarantined).await?;
        }
        if !down.is_empty() {
            let sound = self.voters[down.len()];
            self.await_halt(sound).await?;
            // A quarantined leader sends no snapshot, so a voter that needs one cannot decide.
            let is_purged = |node: &usize| self.status(*node).is_ok_and(|it| it.snapshot_index > shortest_log);
            if course == Course::OperatorChooses || self.voters.iter().chain([&victim]).any(is_purged) {
                let choice = json!({"group": group, "node": sound + 1});
                within(EVENTUALLY, async || self.ask("trust-replica", &choice).await.map(drop)).await?;
                within(EVENTUALLY, async || self.serves(victim)).await?;
            }
            down.iter().for_each(|node| world.restart(*node));
        }
        within(EVENTUALLY, async || self.is_repaired().await).await?;

        let log = &world.injector.log;
        let is_expected = |(node, of, _): &(usize, u32, u64)| *of == group && (*node == victim || !down.is_empty());
        if let Some((node, group, _)) = log.quarantines().iter().find(|it| !is_expected(it)) {
            return Err(format!("node {} was quarantined in group {group}", node + 1));
        }
        log.raft_violations().pop().map_or(Ok(()), Err)
    }

    async fn save_wrong_state(&self) -> Result<(), String> {
        let (running, group) = (self.running(self.victim)?, self.group);
        // Any entry lets the stray command take effect.
        let command = match group {
            SYSTEM_GROUP => {
                catalogue::codec::encode_people_command(None, &PeopleCommand::EndSessions { person: BuyerId(0xbad) })
            }
            _ => proto::encode_command(&Command::Tick),
        };
        let node = running.node.clone();
        let save = async move {
            let (client, limit) = (node.client(), Duration::from_secs(5));
            let committed = client.propose(group, command, limit).await.ok()?;
            client.wait_applied(group, committed.index, limit).await.ok()?;
            node.rewrite_snapshot(group).await.ok()
        };
        // It fails if a check comes first.
        running.run_inside(save).await;
        Ok(())
    }

    /// Returns the victim's status as soon as it is quarantined, or has been.
    async fn await_quarantine(&self) -> Result<GroupStatus, String> {
        let until = elapsed() + EVENTUALLY;
        while elapsed() < until {
            let status = self.status(self.victim)?;
            if status.differed_at.is_some() {
                return self.hides_its_state(&status).map(|()| status);
            }
            sleep(POLL).await;
        }
        Err("no check has found it".to_owned())
    }

    /// A quarantined victim gives its state to no reader and no backup.
    fn hides_its_state(&self, status: &GroupStatus) -> Result<(), String> {
        let running = self.running(self.victim)?;
        let ledger = running.replicas.ledgers.get(ShardId(self.group as u16));
        let is_hidden = match ledger {
            Some(ledger) => ledger.is_discarded(),
            None => running.replicas.people.is_discarded(),
        };
        let is_exported = running.node.backup_entries(self.group, u64::MAX, 0, 1).is_ok();
        if status.halt.is_some() && (is_exported || !is_hidden) {
            Err("it serves its state in the quarantine".to_owned())
        } else {
            Ok(())
        }
    }

    /// Without links, the restarted node has only its disk to go by.
    async fn restart(&self, before: &GroupStatus) -> Result<(), String> {
        let (world, victim) = (self.world, self.victim);
        if before.halt.is_none() {
            return Ok(());
        }
        world.connectivity.cut(&world.links_of(victim, true, true));
        world.kill(victim, true);
        world.restart(victim);
        within(EVENTUALLY, async || self.status(victim).map(drop)).await?;
        let status = self.status(victim)?;
        if status.halt.is_none() && status.snapshot_index <= before.applied {
            return Err("its quarantine has ended with a restart".to_owned());
        }
        self.hides_its_state(&status)?;
        world.connectivity.restore_all();
        Ok(())
    }

    async fn await_halt(&self, sound: usize) -> Result<(), String> {
        within(EVENTUALLY, async || {
            for node in [self.victim, sound] {
                let stage = self.status(node)?.halt.and_then(|halt| halt.quarantine);
                if stage != Some(Quarantine::NoMajority) {
                    return Err(format!("without a majority, node {} is at {stage:?}", node + 1));
                }
            }
            Ok(())
        })
        .await
    }

    async fn is_repaired(&self) -> Result<(), String> {
        let sound = *self.voters.last().ok_or("no other voter")?;
        self.serves(sound)?;
        self.serves(self.victim)?;
        if self.status(self.victim)?.differed_at.is_none() {
            return Err("it has no evidence".to_owned());
        }
        let digest = |node| {
            let all = self.running(node)?.node.status_with_digests();
            Ok::<_, String>(all.into_iter().find(|it| it.group == self.group).map(|it| it.digest))
        };
        if digest(self.victim)? != digest(sound)? {
            return Err("its state differs".to_owned());
        }
        if self.facts(self.victim).await? != self.facts(sound).await? {
            return Err("its feed differs".to_owned());
        }
        let report = self.ask("check", &json!({"group": self.group})).await?;
        let replicas = report["replicas"].as_array().ok_or("no replicas")?;
        if replicas.iter().all(|replica| replica["finding"] == "equal") {
            Ok(())
        } else {
            Err(format!("a check reports {report}"))
        }
    }

    /// The facts of a node's feed behind its last gap.
    async fn facts(&self, node: usize) -> Result<Vec<Facts>, String> {
        let feed = self.running(node)?.node.feed(self.group).ok_or("no feed")?;
        let mut next = feed.gaps().first().map_or(1, |gap| gap.end);
        let mut all = Vec::new();
        loop {
            let read = feed.read(next, 10_000).await.map_err(|it| it.to_string())?;
            let Some(last) = read.last() else {
                return Ok(all);
            };
            next = last.end();
            all.extend(read);
        }
    }

    /// Posts to the operators' API of a running core node.
    async fn ask(&self, route: &str, body: &serde_json::Value) -> Result<serde_json::Value, String> {
        let mut members = self.world.members().into_iter();
        let at = members.position(|node| self.world.running_node(node).is_some());
        let request = Request::post(format!("/operator/admin/{route}"))
            .header("content-type", "application/json")
            .body(Bytes::from(body.to_string()))
            .expect("a well formed request");
        let answer = self.world.exchange(at.ok_or("no core node")? as u64, request);
        let answer = answer.await.ok_or("no answer")?;
        match answer.status {
            200 => serde_json::from_slice(&answer.body).map_err(|error| error.to_string()),
            status => Err(format!("{route}: {status} {}", String::from_utf8_lossy(&answer.body))),
        }
    }

    fn serves(&self, node: usize) -> Result<(), String> {
        match self.status(node)?.halt {
            Some(halt) => Err(format!("node {} is still at {halt:?}", node + 1)),
            None => Ok(()),
        }
    }

    fn running(&self, node: usize) -> Result<RunningNode, String> {
        let running = self.world.running_node(node);
        running.ok_or_else(|| format!("node {} is down", node + 1))
    }

    fn status(&self, node: usize) -> Result<GroupStatus, String> {
        let mut all = self.running(node)?.node.status().into_iter();
        let found = all.find(|status| status.group == self.group);
        found.ok_or_else(|| format!("node {} has no replica", node + 1))
    }
}
