//! Faults of the network: links that are cut, and frames and answers that are lost, late or repeated. Each function
//! injects one and ends it; `None` if no node suits it.

use futures::future::join;
use raft_node::health::Service;

use super::pause;
use super::target::known;
use crate::fault::Target;
use crate::world::World;
use crate::world::connectivity::Link;
use crate::world::faults::Rates;

/// Changes the rates of lost, late and repeated frames for a while.
async fn rates(world: &World, for_ms: u64, begin: impl FnOnce(&mut Rates), end: impl FnOnce(&mut Rates)) -> Option<()> {
    world.faults.change(begin);
    pause(for_ms).await;
    world.faults.change(end);
    Some(())
}

/// Disconnects links for a while.
async fn cut(world: &World, links: Vec<Link>, for_ms: u64) -> Option<()> {
    world.connectivity.cut(&links);
    pause(for_ms).await;
    world.connectivity.restore(&links);
    Some(())
}

fn both_ways(left: &[usize], right: &[usize]) -> Vec<Link> {
    let pair = |from: usize| move |to: &usize| [(from, *to), (*to, from)];
    let pairs = left.iter().flat_map(|from| right.iter().map(pair(*from)));
    pairs.flatten().collect()
}

/// Directions in which a node is disconnected.
pub enum Cut {
    Both,
    Inbound,
    Outbound,
}

pub async fn cut_off(world: &World, node: Target, directions: Cut, for_ms: u64) -> Option<()> {
    let node = known(world, node)?;
    let (row, inbound, outbound) = match directions {
        Cut::Both => ("7 a node is disconnected", true, true),
        Cut::Inbound => ("8 a node sends and does not receive", true, false),
        Cut::Outbound => ("8 a node receives and does not send", false, true),
    };
    world.count(row);
    cut(world, world.links_of(node, inbound, outbound), for_ms).await
}

pub async fn close_port(world: &World, node: Target, for_ms: u64) -> Option<()> {
    let id = known(world, node)? as u64 + 1;
    world.count("8 a node's port is closed");
    rates(
        world,
        for_ms,
        |rates| rates.closed_ports.push(id),
        |rates| forget(&mut rates.closed_ports, &id),
    )
    .await
}

pub async fn block_services(world: &World, node: Target, for_ms: u64) -> Option<()> {
    let node = known(world, node)?;
    world.count("8 a node reaches no external service");
    let blocked = [(node, Service::Payments), (node, Service::Mail)];
    let end = |rates: &mut Rates| blocked.iter().for_each(|it| forget(&mut rates.no_way_out, it));
    rates(world, for_ms, |rates| rates.no_way_out.extend(blocked), end).await
}

pub async fn bridge(world: &World, node: Target, for_ms: u64) -> Option<()> {
    let bridge = known(world, node)?;
    world.count("9 two halves connected by one node");
    let others = world.members().into_iter().filter(|node| *node != bridge);
    let others: Vec<usize> = others.collect();
    let (left, right) = others.split_at(others.len() / 2);
    cut(world, both_ways(left, right), for_ms).await
}

pub async fn ring(world: &World, for_ms: u64) -> Option<()> {
    world.count("9 a ring");
    let ring = world.members();
    let apart = |a: usize, b: usize| !matches!(a.abs_diff(b), 0 | 1) && a.abs_diff(b) + 1 != ring.len();
    let mut links = Vec::new();
    for (a, from) in ring.iter().enumerate() {
        let far = ring.iter().enumerate().filter(|(b, _)| apart(a, *b));
        links.extend(far.map(|(_, to)| (*from, *to)));
    }
    cut(world, links, for_ms).await
}

pub async fn swizzle(world: &World, out: &[usize], back: &[usize], every_ms: u64) -> Option<()> {
    world.count("10 nodes are disconnected and reconnected in another order");
    let links = |node: &usize| world.links_of(*node, true, true);
    let gone: Vec<_> = out.iter().map(links).collect();
    for links in &gone {
        world.connectivity.cut(links);
        pause(every_ms).await;
    }
    for node in back {
        if let Some(at) = out.iter().position(|other| other == node) {
            world.connectivity.restore(&gone[at]);
        }
        pause(every_ms).await;
    }
    Some(())
}

pub async fn flap(world: &World, link: Link, times: u64, every_ms: u64) -> Option<()> {
    world.count("11 a link fails repeatedly");
    for _ in 0..times {
        cut(world, both_ways(&[link.0], &[link.1]), every_ms).await;
        pause(every_ms).await;
    }
    Some(())
}

pub async fn lossy(world: &World, link: Link, percent: u64, for_ms: u64) -> Option<()> {
    let lossy = ((link.0 as u64 + 1, link.1 as u64 + 1), percent);
    let begin = |rates: &mut Rates| rates.lossy.push(lossy);
    rates(world, for_ms, begin, |rates| forget(&mut rates.lossy, &lossy)).await
}

pub async fn repeat(world: &World, percent: u64, late_ms: u64, for_ms: u64) -> Option<()> {
    let begin = |rates: &mut Rates| rates.repeated = (percent, late_ms);
    rates(world, for_ms, begin, |rates| rates.repeated = (0, 0)).await
}

pub async fn delay(world: &World, percent: u64, late_ms: u64, for_ms: u64) -> Option<()> {
    let begin = |rates: &mut Rates| rates.delayed = (percent, late_ms);
    rates(world, for_ms, begin, |rates| rates.delayed = (0, 0)).await
}

pub async fn repeat_forwarded(world: &World, percent: u64, late_ms: u64, for_ms: u64) -> Option<()> {
    let begin = |rates: &mut Rates| rates.repeated_forwarded = (percent, late_ms);
    rates(world, for_ms, begin, |rates| {
        rates.repeated_forwarded = (0, 0);
    })
    .await
}

pub async fn lose_replies(world: &World, percent: u64, for_ms: u64) -> Option<()> {
    let before = world
        .faults
        .change(|rates| std::mem::replace(&mut rates.lost_reply_percent, percent));
    pause(for_ms).await;
    world.faults.change(|rates| rates.lost_reply_percent = before);
    Some(())
}

/// Commands to the leaders of two groups are lost, of the second one `later_ms` after the first.
pub async fn lose_forwarded(world: &World, groups: [u32; 2], for_ms: u64, later_ms: u64) -> Option<()> {
    world.count("12 commands to a leader are lost for long");
    let lose = |group: u32, after_ms| async move {
        pause(after_ms).await;
        let begin = |rates: &mut Rates| rates.lose_forwarded_to.push(group);
        rates(world, for_ms, begin, |rates| {
            forget(&mut rates.lose_forwarded_to, &group);
        })
        .await
    };
    join(lose(groups[0], 0), lose(groups[1], later_ms)).await.0
}

pub async fn shard_outage(world: &World, group: u32, for_ms: u64) -> Option<()> {
    world.count("12 all messages of a shard are lost for a while");
    let begin = |rates: &mut Rates| rates.lose_all_of.push(group);
    rates(world, for_ms, begin, |rates| {
        forget(&mut rates.lose_all_of, &group);
    })
    .await
}

/// Removes one of several equal faults that overlap.
fn forget<T: PartialEq>(faults: &mut Vec<T>, ended: &T) {
    if let Some(at) = faults.iter().position(|fault| fault == ended) {
        faults.remove(at);
    }
}
