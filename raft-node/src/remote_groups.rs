//! Proposes commands to groups without following them: a shard node has few replicas, and a front node has none.
//!
//! The application says where each group's replicas are. The leader is found by asking them, and is remembered until a
//! request to it fails.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bytes::Bytes;

use crate::client::{RetryDelay, forward};
use crate::error::ProposeError;
use crate::platform::Clock;
use crate::proposal_queue::{Answer, Committed, NotCommitted};
use crate::transport::link::{Link, Links};

/// Where the groups of a cluster are. It may be outdated: a wrong entry costs a further request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Directory {
    /// `host:port` of every node.
    pub addresses: BTreeMap<u64, String>,
    /// For each group, nodes that lead it or know its leader. The likeliest comes first.
    pub replicas: BTreeMap<u32, Vec<u64>>,
}

pub(crate) struct RemoteGroups {
    links: Arc<Links>,
    clock: Arc<dyn Clock>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    directory: Directory,
    searches: BTreeMap<u32, Search>,
}

#[derive(Default)]
struct Search {
    /// The node that is asked next; `None` before the first request.
    node: Option<u64>,
    /// Position in the group's replicas at which the search continues.
    next: usize,
}

impl State {
    fn target(&mut self, group: u32) -> Option<u64> {
        let replicas = self.directory.replicas.get(&group)?;
        let search = self.searches.entry(group).or_default();
        if search.node.is_none() {
            search.node = replicas.get(search.next % replicas.len().max(1)).copied();
            search.next += 1;
        }
        search.node
    }

    /// Records that `asked` has not committed a command. Of many concurrent failures, only the first moves the search
    /// on.
    fn failed(&mut self, group: u32, asked: u64, named: Option<u64>) {
        let search = self.searches.entry(group).or_default();
        if search.node == Some(asked) {
            search.node = named;
        }
    }
}

impl RemoteGroups {
    pub(crate) fn new(links: Arc<Links>, clock: Arc<dyn Clock>) -> Self {
        Self {
            links,
            clock,
            state: Mutex::default(),
        }
    }

    pub(crate) fn set_directory(&self, directory: Directory) {
        let State {
            directory: known,
            searches,
        } = &mut *self.state();
        // The remembered leader may belong to an earlier generation.
        searches.retain(|group, _| known.replicas.get(group) == directory.replicas.get(group));
        *known = directory;
    }

    /// Makes `node` the first that is asked.
    pub(crate) fn set_leader(&self, group: u32, node: u64) {
        self.state().searches.entry(group).or_default().node = Some(node);
    }

    pub(crate) fn knows(&self, group: u32) -> bool {
        self.state().directory.replicas.contains_key(&group)
    }

    /// `None` for a node that is neither configured nor in the directory.
    pub(crate) fn link(&self, node: u64) -> Option<Arc<Link>> {
        self.links.get(node).or_else(|| {
            let address = self.state().directory.addresses.get(&node)?.clone();
            Some(self.links.get_or_dial(node, &address))
        })
    }

    /// As [`crate::Client::propose`]. `locally` proposes the command if this node leads the group.
    pub(crate) async fn propose<F: Future<Output = Answer>>(
        &self,
        group: u32,
        command: Bytes,
        until: Duration,
        locally: impl Fn(Bytes) -> Option<F>,
    ) -> Result<Committed, ProposeError> {
        let (mut delay, mut follows_hint) = (RetryDelay::new(), false);
        loop {
            let answer = match locally(command.clone()) {
                Some(proposed) => proposed.await,
                None => self.ask(group, command.clone(), until).await,
            };
            let named = match answer {
                Ok(committed) => return Ok(committed),
                Err(NotCommitted::Error(error)) => return Err(error),
                Err(NotCommitted::NotLeader(named)) => named,
            };
            let left = until.saturating_sub(self.clock.monotonic());
            if left.is_zero() {
                return Err(ProposeError::NoLeader);
            }
            // During an election, two nodes can name each other.
            follows_hint = named.is_some() && !follows_hint;
            if !follows_hint {
                tokio::time::sleep(delay.next().min(left)).await;
            }
        }
    }

    async fn ask(&self, group: u32, command: Bytes, until: Duration) -> Answer {
        let node = self.state().target(group);
        let node = node.ok_or(NotCommitted::NotLeader(None))?;
        let is_other = node != self.links.config().node_id;
        let left = until.saturating_sub(self.clock.monotonic());
        let answer = match is_other.then(|| self.link(node)).flatten() {
            Some(link) => forward(self.links.config(), &link, group, command, left).await,
            None => Err(NotCommitted::NotLeader(None)),
        };
        match &answer {
            Err(NotCommitted::NotLeader(named)) => self.state().failed(group, node, *named),
            Err(NotCommitted::Error(ProposeError::OutcomeUnknown)) => {
                self.state().failed(group, node, None);
            }
            Ok(_) | Err(NotCommitted::Error(_)) => {}
        }
        answer
    }

    // No operation leaves the state half changed.
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_search_follows_hints_and_otherwise_asks_each_replica_in_turn() {
        let mut state = State::default();
        state.directory.replicas.insert(4, vec![7, 8, 9]);
        assert_eq!(state.target(5), None);
        assert_eq!((state.target(4), state.target(4)), (Some(7), Some(7)));
        state.failed(4, 7, None);
        assert_eq!(state.target(4), Some(8));
        state.failed(4, 7, Some(3));
        assert_eq!(state.target(4), Some(8), "a late failure changes nothing");
        state.failed(4, 8, Some(1));
        assert_eq!(state.target(4), Some(1));
        for (asked, next) in [(1, 9), (9, 7)] {
            state.failed(4, asked, None);
            assert_eq!(state.target(4), Some(next));
        }
    }
}
