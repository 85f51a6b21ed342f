//! One fault on the settled cluster at the end of a run, with the leaders and the readiness that have to follow (ADR
//! 0107, ADR 0108).
//!
//! Among overlapping faults, no particular node has to lead or to be ready.
//!
//! After the fault, sound nodes have to lead and be ready (`one_fault_is_borne`; `raft-node/src/health/`,
//! `server/src/readiness.rs`). In one drill, a node with an empty disk replaces itself; in another, a node gets a new
//! address.

use std::sync::Arc;
use std::time::Duration;

use axum::http::Request;
use bytes::Bytes;
use cluster::SYSTEM_GROUP;
use raft_node::Role;
use raft_node::health::Service;
use tokio::time::sleep;

use super::World;

use crate::checker::Violation;
use crate::endpoint::Endpoint;
use crate::history::History;
use crate::platform::elapsed;
use crate::seed::Stream;

const POLL: Duration = Duration::from_millis(250);
/// For what needs no quick reaction.
const EVENTUALLY: Duration = Duration::from_secs(90);
/// Longer than the cooldown after which leaderships return to their preferred nodes.
const LASTS: Duration = Duration::from_secs(13);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Drill {
    PortClosed,
    Isolated,
    OneWay,
    OneLink,
    NoPayments,
    NoPaymentsAnywhere,
    NoMail,
    OneDisk,
    AllDisks,
    EmptyDisk,
    NewAddress,
}

const DRILLS: [(Drill, &str); 11] = [
    (Drill::PortClosed, "drill: a closed port"),
    (Drill::Isolated, "drill: an isolated leader"),
    (Drill::OneWay, "drill: a leader that receives nothing"),
    (Drill::OneLink, "drill: one broken link"),
    (Drill::NoPayments, "drill: a leader without the payment provider"),
    (Drill::NoPaymentsAnywhere, "drill: no node has the payment provider"),
    (Drill::NoMail, "drill: a leader without the mail server"),
    (Drill::OneDisk, "drill: one full disk"),
    (Drill::AllDisks, "drill: all disks are full"),
    (Drill::EmptyDisk, "drill: a node replaces itself"),
    (Drill::NewAddress, "drill: a node has a new address"),
];

pub async fn run(world: &Arc<World>, history: &History) -> Option<Violation> {
    let random = Stream::new(world.scenario.entropy, "drill");
    let (drill, row) = DRILLS[random.below(DRILLS.len() as u64) as usize];
    // The nodes have just started. A clock that is always wrong would be a second fault.
    sleep(Duration::from_secs(5)).await;
    let is_sound = world
        .running_members()
        .iter()
        .all(|(_, node)| node.health().unfit().is_none());
    let node = world
        .leader(SYSTEM_GROUP)
        .filter(|_| is_sound && world.members().len() >= 3)?;
    history.note(&format!("{row}, node {}", node + 1));
    world.count(row);
    let found = play(world, drill, node).await.err()?;
    Some(Violation {
        property: "one_fault_is_borne",
        found: format!("{row}, node {}: {found}", node + 1),
    })
}

async fn play(world: &World, drill: Drill, node: usize) -> Result<(), String> {
    within(EVENTUALLY, async || has_readiness(world, &[]).await).await?;
    let other = world
        .members()
        .into_iter()
        .find(|other| *other != node)
        .ok_or("no other node")?;
    let block = |node, service| world.faults.change(|rates| rates.no_way_out.push((node, service)));
    // Less than the share that a node keeps free, and so much that a new log segment does not make one node worse off.
    let fill = |node| world.disk(node).fill(4_000 << 20, 48 << 20);
    let everyone = world.nodes_with_disks().into_iter();
    match drill {
        Drill::PortClosed => world.faults.change(|rates| rates.closed_ports.push(node as u64 + 1)),
        Drill::Isolated => world.connectivity.cut(&world.links_of(node, true, true)),
        Drill::OneWay => world.connectivity.cut(&world.links_of(node, true, false)),
        Drill::OneLink => world.connectivity.cut(&[(node, other), (other, node)]),
        Drill::NoPayments => block(node, Service::Payments),
        Drill::NoPaymentsAnywhere => everyone.for_each(|node| block(node, Service::Payments)),
        Drill::NoMail => {
            block(node, Service::Mail);
            cause_mail(world).await?;
        }
        Drill::OneDisk => fill(node),
        Drill::AllDisks => everyone.for_each(fill),
        Drill::EmptyDisk => return replace(world, node, other).await,
        Drill::NewAddress => return change_address(world, node, other).await,
    }
    let (deposed, unready) = match drill {
        Drill::NoPaymentsAnywhere | Drill::AllDisks => (vec![], vec![]),
        Drill::OneLink => (vec![node, other], vec![]),
        Drill::NoMail => (vec![node], vec![]),
        _ => (vec![node], vec![node]),
    };
    if deposed.is_empty() {
        let has_noticed = || {
            world
                .running_members()
                .iter()
                .all(|(_, node)| node.health().unfit().is_some())
        };
        within(EVENTUALLY, async || {
            has_noticed().then_some(()).ok_or("a node has not noticed it".into())
        })
        .await?;
    }
    let limit = match drill {
        // An idle node probes rarely.
        Drill::NoPayments | Drill::NoMail => Duration::from_secs(35),
        _ => Duration::from_secs(3) + Duration::from_millis(48 * world.scenario.heartbeat_ms),
    };
    let is_borne = async || {
        is_led_by_others(world, &deposed)?;
        has_readiness(world, &unready).await
    };
    within(limit, &is_borne).await?;
    sleep(LASTS).await;
    within(Duration::from_secs(3), &is_borne).await?;

    world.heal();
    within(EVENTUALLY, async || has_readiness(world, &[]).await).await
}

/// Twice, because the second replacement starts with an id that was removed.
async fn replace(world: &World, node: usize, other: usize) -> Result<(), String> {
    let mut id = node as u64 + 1;
    *world.lock(&world.machines[node].process.contact) = Some(other);
    for _ in 0..2 {
        world.kill(node, true);
        let disk = world.disk(node);
        disk.paths().iter().for_each(|path| disk.delete(path));
        *world.lock(&world.machines[node].process.replaces_as) = Some(node as u64 + 1);
        world.restart(node);
        let lost = id;
        within(EVENTUALLY, async || {
            let [new, old] = [node, other].map(|node| world.running_node(node).ok_or("a node is down"));
            let (new, old) = (new?, old?);
            id = new.id;
            let is_removed = old
                .replicas
                .catalogue
                .read(|it, _, _| it.registry().removed().contains(&lost));
            if !is_removed || !old.node.status()[0].voters.contains(&id) {
                return Err(format!("node {id} has not replaced node {lost}"));
            }
            let digests = |of: &super::RunningNode| -> Vec<_> {
                of.replicas
                    .ledgers
                    .iter()
                    .map(|(_, it)| it.read(|it, _, _| it.digest()))
                    .collect()
            };
            if digests(&new) != digests(&old) {
                return Err(format!("node {id} has another state"));
            }
            has_readiness(world, &[]).await
        })
        .await?;
    }
    Ok(())
}

async fn change_address(world: &World, node: usize, other: usize) -> Result<(), String> {
    let address = super::machine::address(node, 8092);
    world.kill(node, true);
    *world.lock(&world.machines[node].process.moved_to) = Some(address);
    let at = world
        .members()
        .iter()
        .position(|member| *member == other)
        .ok_or("no other node")?;
    within(EVENTUALLY, async || {
        let request = Request::post(format!("/operator/admin/members/{}/address", node + 1))
            .header("content-type", "application/json")
            .body(Bytes::from(format!(r#"{{"peer":"{address}"}}"#)))
            .expect("a well formed request");
        match world.exchange(at as u64, request).await.map(|answer| answer.status) {
            Some(200) => Ok(()),
            status => Err(format!("the new address was refused with {status:?}")),
        }
    })
    .await?;
    world.restart(node);
    within(EVENTUALLY, async || {
        let members = world.running_members();
        let has_links = members.iter().all(|(_, member)| {
            let links = member.health().connectivity();
            links.members.values().all(|link| link.problem.is_none())
        });
        if has_links {
            has_readiness(world, &[]).await
        } else {
            Err("a link is broken".to_owned())
        }
    })
    .await
}

pub(super) async fn within<T>(limit: Duration, mut check: impl AsyncFnMut() -> Result<T, String>) -> Result<T, String> {
    let until = elapsed() + limit;
    loop {
        match check().await {
            Err(_) if elapsed() < until => sleep(POLL).await,
            done => return done.map_err(|found| format!("after {limit:?}, {found}")),
        }
    }
}

fn is_led_by_others(world: &World, deposed: &[usize]) -> Result<(), String> {
    let others = world
        .running_members()
        .into_iter()
        .filter(|(node, _)| !deposed.contains(node));
    let replicas: Vec<_> = others.flat_map(|(_, node)| node.status()).collect();
    let is_led = |group| replicas.iter().any(|it| it.group == group && it.role == Role::Leader);
    match replicas.iter().find(|it| !is_led(it.group)) {
        Some(replica) => Err(format!("no sound node leads group {}", replica.group)),
        None => Ok(()),
    }
}

/// Whether exactly these core nodes are not ready, for health checks and for proxies without them.
async fn has_readiness(world: &World, unready: &[usize]) -> Result<(), String> {
    for (at, node) in (0..).zip(world.members()) {
        for (request, refusal) in [
            (Request::get("/readyz"), 503),
            (Request::get("/api/v1/events").header("usher-if-ready", 1), 502),
        ] {
            let request = request.body(Bytes::new()).expect("a well formed request");
            let answer = world.exchange(at, request).await.ok_or("no answer")?;
            if answer.status != if unready.contains(&node) { refusal } else { 200 } {
                return Err(format!(
                    "node {} answers {} {:.300}",
                    node + 1,
                    answer.status,
                    String::from_utf8_lossy(&answer.body)
                ));
            }
        }
    }
    Ok(())
}

async fn cause_mail(world: &World) -> Result<(), String> {
    let request = Request::post("/api/v1/signin/codes").header("content-type", "application/json");
    let request = request
        .body(Bytes::from(r#"{"email":"drill@example.org"}"#))
        .expect("a well formed request");
    match world.exchange(0, request).await.map(|answer| answer.status) {
        Some(200..300) => Ok(()),
        status => Err(format!("a sign-in code was refused with {status:?}")),
    }
}
