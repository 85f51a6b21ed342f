//! A condition for the removal of a running node from a group: no remaining member is still fetching facts of its feed
//! (P12).
//!
//! Only members are asked for facts, and a new one votes before it has the older ones. The wait ends, because a member
//! gives up facts that no other one has.

use std::collections::BTreeSet;
use std::time::Duration;

use cluster::members::NodeState;
use cluster::plan::{Blocked, Reason, Step};
use futures::future::join_all;
use raft_node::Client;

use super::ClusterObservation;

const ANSWER_TIMEOUT: Duration = Duration::from_millis(500);

/// Takes the removals that have to wait for facts out of `steps`, and returns the reasons.
pub async fn defer_for_facts(client: &Client, observed: &ClusterObservation, steps: &mut Vec<Step>) -> Vec<Blocked> {
    let mut asked = Vec::new();
    for step in steps.iter() {
        if let Step::RemoveLearner { group, node } = *step
            && observed.registry.state(node) == Some(NodeState::Leaving)
            && let Some(Some(seen)) = observed.groups.get(&group)
        {
            let members = Vec::from_iter(seen.replicas.keys().copied());
            asked.push(async move { (group, node, missing_facts(client, group, members).await) });
        }
    }
    let mut blocked = Vec::new();
    for (group, node, answers) in join_all(asked).await {
        let stays = |member| observed.registry.state(member) != Some(NodeState::Leaving);
        let fetching = fetching(node, &answers, stays);
        if !fetching.is_empty() {
            let deferred = [Step::RemoveLearner { group, node }, Step::FinishNodeRemoval { node }];
            steps.retain(|step| !deferred.contains(step));
            blocked.push(Blocked {
                group: Some(group),
                reason: Reason::FactsMissing { node, fetching },
            });
        }
    }
    blocked
}

/// The members that answer, each with the number of facts that it still has to fetch.
async fn missing_facts(client: &Client, group: u32, members: Vec<u64>) -> Vec<(u64, u64)> {
    let mut asked = Vec::new();
    for member in members {
        asked.push(async move {
            let described = client.describe_replica(member, group, ANSWER_TIMEOUT).await;
            described.ok().map(|it| (member, it.missing_facts))
        });
    }
    join_all(asked).await.into_iter().flatten().collect()
}

/// The members for which the removal waits. A leaving node that does not answer gives them nothing.
fn fetching(leaving: u64, answers: &[(u64, u64)], stays: impl Fn(u64) -> bool) -> BTreeSet<u64> {
    let is_running = answers.iter().any(|(member, _)| *member == leaving);
    let lacking = answers
        .iter()
        .filter(|(member, missing)| is_running && *missing > 0 && stays(*member));
    lacking.map(|(member, _)| *member).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_running_node_stays_while_a_remaining_member_lacks_facts() {
        let awaited = |answers: &[(u64, u64)]| Vec::from_iter(fetching(1, answers, |it| it > 2));
        assert_eq!(awaited(&[(1, 0), (2, 0), (3, 0), (4, 70)]), [4]);
        assert!(awaited(&[(1, 5), (2, 5), (3, 0), (4, 0)]).is_empty());
        assert!(awaited(&[(3, 0), (4, 70)]).is_empty(), "it is dead");
    }
}
