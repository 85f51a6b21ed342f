//! Exchanges health reports with all peers, four times a second: free disk space, clock, links, and whether the node
//! is stopping.

use std::collections::BTreeSet;
use std::time::Duration;

use bytes::Bytes;
use futures::future::join_all;
use futures::stream::{FuturesUnordered, StreamExt};
use prost::Message;

use crate::client::Client;
use crate::group::Group;
use crate::health::Health;
use crate::leadership_transfer::UnfitLeader;
use crate::peer_dialer::links_to_members;
use crate::transport::link::Link;
use crate::transport::peer::HealthReport;
use crate::transport::wire::{self, Kind, KnownRole};

const EXCHANGE_INTERVAL: Duration = Duration::from_millis(250);
/// The interval while the clocks of most voters are unknown, as after a start.
const RETRY_INTERVAL: Duration = Duration::from_millis(100);
/// How long a new leader waits for a report. It cannot go on without them, however slow the links are.
const LEADER_REPORT_TIMEOUT: Duration = Duration::from_secs(3);
/// How long a new leader waits for further reports while the known clocks disagree. Longer than a link's backoff.
const TIE_WAIT: Duration = Duration::from_secs(1);
/// A peer that takes longer is asked again in the next round.
const REPORT_TIMEOUT: Duration = Duration::from_secs(1);
/// How long a stopping node waits until its peers have received the announcement.
const ANNOUNCE_TIMEOUT: Duration = Duration::from_millis(200);

/// Requests reports and acts on them, until the task is dropped.
pub(crate) async fn run(client: Client) {
    let health = client.context.health.clone();
    let mut unfit_leader = UnfitLeader::default();
    loop {
        let links = links_to_members(&client);
        let group = any_group(&health);
        let asked = links.iter();
        join_all(asked.map(|(node, link)| ask(&health, group, *node, link, REPORT_TIMEOUT))).await;
        let groups = client.context.groups.all().into_iter();
        let voters = groups.flat_map(|group| group.raft.voter_ids().collect::<Vec<_>>());
        let voters: BTreeSet<u64> = voters.collect();
        let interval = if health.knows_clocks(&voters) {
            EXCHANGE_INTERVAL
        } else {
            RETRY_INTERVAL
        };
        health.compare_clocks(voters);
        let first = client.context.groups.get(group);
        let voters = first.map(|first| first.raft.voter_ids().collect());
        health.compare_links(&links, voters.unwrap_or_default());
        unfit_leader.transfer_leaderships(&client).await;
        client.wait_for_round(interval).await;
    }
}

/// Waits until the clocks of a majority of a group's voters are known; at once if they were measured recently.
/// If they disagree, it waits a little longer for the other voters, whose clocks decide between them.
pub(crate) async fn await_clocks(client: &Client, group: &Group) {
    let health = &client.context.health;
    let until = health.now() + TIE_WAIT;
    let are_enough = |voters: &BTreeSet<u64>| {
        health.knows_clocks(voters) && (health.now() >= until || !health.readings(voters).is_tie())
    };
    loop {
        let voters: BTreeSet<u64> = group.raft.voter_ids().collect();
        if are_enough(&voters) {
            return;
        }
        let timeout = if health.knows_clocks(&voters) {
            TIE_WAIT
        } else {
            LEADER_REPORT_TIMEOUT
        };
        let others = voters.iter().filter(|node| **node != health.config.node_id);
        let links = others.filter_map(|node| Some((*node, client.link(group, *node)?)));
        let links: Vec<_> = links.collect();
        let mut answers = FuturesUnordered::new();
        for (node, link) in &links {
            answers.push(ask(health, group.id, *node, link, timeout));
        }
        while answers.next().await.is_some() {
            if are_enough(&voters) {
                return;
            }
        }
        tokio::time::sleep(RETRY_INTERVAL).await;
    }
}

/// Announces to all peers that this node stops. It must come before the transfer of leaderships: otherwise a
/// peer that applies the desired placement would transfer them back.
pub(crate) async fn announce_stop(client: &Client) {
    let health = &client.context.health;
    if !health.begin_stopping() {
        return;
    }
    let group = any_group(health);
    let report = wire::encode(&health.report(KnownRole::Unknown));
    let calls = links_to_members(client).into_iter().map(|(_, link)| {
        let report = report.clone();
        async move {
            // A peer that misses it receives the same in the next exchange.
            let _ = link.call(group, Kind::Health, report, ANNOUNCE_TIMEOUT).await;
        }
    });
    join_all(calls).await;
}

async fn ask(health: &Health, group: u32, node: u64, link: &Link, timeout: Duration) {
    let asked = health.now();
    let request = link.call(group, Kind::Health, Bytes::new(), timeout);
    if let Ok(Ok(report)) = request.await.map(HealthReport::decode)
        && report.node == node
    {
        health.record(node, asked, report);
    }
}

/// A report is about the whole node, but every request names a group.
fn any_group(health: &Health) -> u32 {
    health.config.groups.first().copied().unwrap_or(0)
}
