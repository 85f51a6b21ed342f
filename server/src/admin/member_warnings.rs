//! The problems of members and majorities, each with the command that helps.

use std::collections::BTreeSet;

use base::alarms::{Alarm, AlarmKind};
use cluster::SYSTEM_GROUP;
use cluster::members::NodeState;
use raft_node::health::LinkProblem;
use raft_node::{LostMajority, node_id};

use super::Admin;

pub(super) fn of(admin: &Admin) -> Vec<Alarm> {
    let lost = admin.node.lost_majorities();
    let (health, client) = (admin.node.health(), admin.node.client());
    let connectivity = health.connectivity();
    let mut warnings = Vec::new();
    for member in connectivity.members.values().filter(|it| it.node != node_id::LOST) {
        let node = member.node;
        // A replacement needs a majority of the node's groups.
        let is_replaceable = !connectivity.is_cut_off && !lost.iter().any(|it| it.missing.contains(&node));
        warnings.extend(client.origin_conflict(node));
        match member.problem {
            Some(LinkProblem::Down(_)) if is_replaceable => warnings.push(format!(
                "{member}: check its host and network, and start it. If its data is lost, run `usher start --replace` there"
            )),
            Some(_) => warnings.push(member.to_string()),
            None if health.is_empty(node) => warnings.push(format!(
                "node {node} runs with an empty data directory: check that its disk is mounted"
            )),
            None => {}
        }
    }
    let version = admin.replicas.catalogue.read(|it, _, _| it.version());
    let is_system_lost = lost.iter().any(|it| it.group == SYSTEM_GROUP);
    let can_repair = !is_system_lost && version >= catalogue::version::REPAIRS;
    let remedy = if can_repair {
        let shards: Vec<String> = lost.iter().map(|it| it.group.to_string()).collect();
        let shards = shards.join(",");
        format!("`usher cluster repair-shard --shard {shards}` (docs/operators/lost-shard.md)")
    } else {
        "`usher recover` (docs/operators/lost-majority.md)".to_owned()
    };
    let of_group = |lost| Alarm::new(AlarmKind::NoMajority, no_majority(lost, &remedy));
    let mut alarms: Vec<Alarm> = lost.iter().map(of_group).collect();
    if connectivity.is_cut_off {
        let cause = "this node is cut off from the majority and cannot sell: check its network and firewall, or start the other nodes";
        alarms.push(Alarm::new(AlarmKind::CannotSell, cause));
    }
    if client.needs_id() {
        warnings.push(
            "this node's data directory is empty. It joins under a new id when every group in which it has voted has a majority \
             without it. If its disk is only not mounted, stop it, and start it with the disk"
                .to_owned(),
        );
    }
    warnings.extend(successor(admin).map(|successor| {
        format!(
            "this node is being replaced by node {successor}, which ran here without this data directory. To finish that, stop it, \
             move the data aside and start it again, one node at a time"
        )
    }));
    let of_member = |cause| Alarm::new(AlarmKind::ReplicaMissing, cause);
    alarms.extend(warnings.into_iter().map(of_member));
    alarms
}

fn no_majority(LostMajority { group, missing }: &LostMajority, remedy: &str) -> String {
    let name = match *group {
        SYSTEM_GROUP => "the system group (group 0)".to_owned(),
        shard => format!("shard {shard}"),
    };
    if missing.contains(&node_id::LOST) {
        return format!(
            "{name} has no majority, because it was restored from a copy that lags behind the other groups. Run {remedy}"
        );
    }
    format!(
        "{name} has no majority, because these voters cannot be reached or are empty: {}. Start them with their disks. If their \
         data is lost for good, run {remedy}",
        list(missing)
    )
}

fn list(nodes: &BTreeSet<u64>) -> String {
    let nodes: Vec<String> = nodes.iter().map(u64::to_string).collect();
    nodes.join(", ")
}

/// The member that has claimed this node's address.
fn successor(admin: &Admin) -> Option<u64> {
    admin.replicas.catalogue.read(|catalogue, _, _| {
        let registry = catalogue.registry();
        let own = registry
            .node(admin.config.node_id)
            .filter(|own| own.state == NodeState::Leaving)?;
        let mut others = registry.nodes().filter(|(_, other)| other.state != NodeState::Leaving);
        others.find_map(|(node, other)| (other.peer == own.peer).then_some(node))
    })
}
