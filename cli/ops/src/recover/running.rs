//! Reading of the members that still run, such as shard nodes, and the list of those that could not be read.

use std::collections::{BTreeMap, BTreeSet};

use futures::future::join_all;
use raft_node::backup::RunningSurvivor;
use raft_node::storage::Origin;
use raft_node::{NodeConfig, node_id};
use server::config::Config;

use super::{Survivors, best_copy};

/// A member whose data was not read.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct UnreadMember {
    pub node: u64,
    /// Its address for peers.
    pub address: String,
    pub reason: String,
    /// The groups of which it can have acknowledged entries that no survivor has.
    pub groups: Vec<u32>,
}

/// The members other than those whose directories were read.
pub(super) struct Others<'a> {
    config: &'a Config,
    origin: Option<&'a Origin>,
    /// The addresses of those that were tried.
    tried: BTreeMap<u64, String>,
    running: BTreeMap<u64, RunningSurvivor>,
    failures: BTreeMap<u64, String>,
}

impl<'a> Others<'a> {
    /// Adds the replicas of running members to `survivors` where they have longer logs.
    pub(super) async fn read(config: &'a Config, origin: Option<&'a Origin>, survivors: &mut Survivors) -> Self {
        let mut others = Self {
            config,
            origin,
            tried: BTreeMap::new(),
            running: BTreeMap::new(),
            failures: BTreeMap::new(),
        };
        // Running members may have added shards, and know members, that the stopped ones have missed.
        for group in 0.. {
            let mut asked = BTreeSet::new();
            loop {
                others.connect_new_members(survivors).await;
                let Some(&node) = others.running.keys().find(|node| !asked.contains(*node)) else {
                    break;
                };
                asked.insert(node);
                others.read_group(node, group, survivors).await;
            }
            let is_stored = |groups: &BTreeMap<u32, _>| groups.range(group..).next().is_some();
            if group >= u32::from(config.shards) && !survivors.values().any(is_stored) {
                break;
            }
        }
        others
    }

    async fn connect_new_members(&mut self, survivors: &Survivors) {
        let groups: BTreeSet<u32> = survivors.values().flat_map(BTreeMap::keys).copied().collect();
        let copies = groups.into_iter().filter_map(|group| best_copy(survivors, group));
        let mut members: BTreeMap<u64, String> = copies.flat_map(|(_, data)| data.members.clone()).collect();
        members.retain(|node, _| {
            !survivors.contains_key(node) && !self.tried.contains_key(node) && *node != node_id::LOST
        });
        let configured = self.config.peer_map();
        for (node, address) in &mut members {
            if let Some(present) = configured.get(&node_id::first(*node)) {
                address.clone_from(present);
            }
        }
        let connecting = members.iter().map(|(node, address)| self.connect(*node, address));
        let connected = join_all(connecting).await;
        for ((node, address), connected) in members.into_iter().zip(connected) {
            self.tried.insert(node, address);
            match connected {
                Ok(survivor) => drop(self.running.insert(node, survivor)),
                Err(reason) => drop(self.failures.insert(node, reason)),
            }
        }
    }

    async fn connect(&self, node: u64, address: &str) -> Result<RunningSurvivor, String> {
        let Config {
            cluster_id,
            node_id,
            peer,
            ..
        } = *self.config;
        let mut own = NodeConfig::new(cluster_id.as_u128(), node_id, peer, BTreeMap::new(), Vec::new());
        own.tls = server::peer_tls(self.config).map_err(|error| format!("tls: {error}"))?;
        RunningSurvivor::connect(&own, self.origin, node, address).await
    }

    async fn read_group(&mut self, node: u64, group: u32, survivors: &mut Survivors) {
        let known = best_copy(survivors, group).and_then(|(_, data)| data.last);
        let survivor = self.running.get_mut(&node).expect("only running members are read");
        match survivor.group_after(group, known).await {
            Ok(Some(data)) => drop(survivors.entry(node).or_default().insert(group, data)),
            Ok(None) => {}
            Err(reason) => {
                self.running.remove(&node);
                self.failures.insert(node, reason);
            }
        }
    }

    /// The members of which every group was read.
    pub(super) fn running(&self) -> BTreeSet<u64> {
        self.running.keys().copied().collect()
    }

    /// `incomplete` has the members of each group of which no majority was read.
    pub(super) fn unread(&self, incomplete: &BTreeMap<u32, BTreeSet<u64>>) -> Vec<UnreadMember> {
        let unread = self.failures.iter().map(|(&node, reason)| {
            let groups = incomplete.iter().filter(|(_, members)| members.contains(&node));
            UnreadMember {
                node,
                address: self.tried[&node].clone(),
                reason: reason.clone(),
                groups: groups.map(|(group, _)| *group).collect(),
            }
        });
        unread.filter(|member| !member.groups.is_empty()).collect()
    }
}
