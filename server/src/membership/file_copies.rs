//! The last condition for the removal of a node: the remaining nodes have its files.
//!
//! Nodes fetch files from the members of the system group, so a leaving node keeps that replica until then.

use cluster::SYSTEM_GROUP;
use cluster::members::{NodeState, Registry};
use cluster::plan::{Blocked, Reason, Step};
use futures::future::join_all;
use raft_node::blobs::{BlobKey, Blobs};

use crate::machines::Replicas;

/// Copies of each file that the remaining nodes need, as far as that many answer.
const COPIES: usize = 3;

/// Takes the last steps of each removal that has to wait for files out of `steps`, and returns the reasons.
pub async fn defer_removals(
    blobs: &Blobs,
    replicas: &Replicas,
    registry: &Registry,
    steps: &mut Vec<Step>,
) -> Vec<Blocked> {
    let is_leaving = |node: &u64| registry.state(*node) == Some(NodeState::Leaving);
    let (mut leaving, remaining): (Vec<u64>, Vec<u64>) = registry.nodes().map(|(node, _)| node).partition(is_leaving);
    leaving.retain(|node| steps.contains(&last_replica_removal(*node)));
    if leaving.is_empty() {
        return Vec::new();
    }
    let keys: Vec<BlobKey> = crate::blobs::referenced(replicas).into_iter().collect();
    let nodes = leaving.iter().chain(&remaining).copied();
    let asked: Vec<_> = nodes.map(|node| blobs.held_by(node, &keys)).collect();
    let mut of_leaving = join_all(asked).await;
    let answers: Vec<Vec<bool>> = of_leaving.split_off(leaving.len()).into_iter().flatten().collect();
    let majority = usize::from(registry.placement().replication) / 2 + 1;
    let required = answers.len().max(majority).min(COPIES);

    let mut blocked = Vec::new();
    for (node, own) in leaving.into_iter().zip(of_leaving) {
        let (files, unavailable) = count_lacking(keys.len(), own.as_deref(), &answers, required);
        if files > 0 {
            let deferred = [last_replica_removal(node), Step::FinishNodeRemoval { node }];
            steps.retain(|step| !deferred.contains(step));
            let reason = Reason::FilesMissing {
                node,
                files,
                unavailable,
            };
            blocked.push(Blocked { group: None, reason });
        }
    }
    blocked
}

/// The step after which no node fetches files from `node`.
pub fn last_replica_removal(node: u64) -> Step {
    let group = SYSTEM_GROUP;
    Step::RemoveLearner { group, node }
}

/// Counts the files with too few copies that the leaving node has or, if it is silent, may have; and those of them that
/// no node can send.
fn count_lacking(count: usize, leaving: Option<&[bool]>, remaining: &[Vec<bool>], required: usize) -> (usize, usize) {
    let (mut files, mut unavailable) = (0, 0);
    for file in (0..count).filter(|file| leaving.is_none_or(|held| held[*file])) {
        let copies = remaining.iter().filter(|held| held[file]).count();
        files += usize::from(copies < required);
        unavailable += usize::from(copies == 0 && leaving.is_none());
    }
    (files, unavailable)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_removal_waits_only_for_files_that_the_leaving_node_may_have() {
        let remaining = [vec![true, true, false, false], vec![true, false, false, false]];
        let lacking = |leaving: Option<&[bool]>| count_lacking(4, leaving, &remaining, 2);
        assert_eq!(lacking(Some(&[true, true, true, false])), (2, 0));
        assert_eq!(lacking(Some(&[true, false, false, false])), (0, 0));
        assert_eq!(lacking(None), (3, 2));
    }
}
