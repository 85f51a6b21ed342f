//! A client of a whole cluster, which retries on another node when one does not answer.
//!
//! Every attempt of a call sends the same bytes, and therefore the same `Idempotency-Key`, so that the
//! cluster executes a repeated request at most once (promise P8).

use std::net::SocketAddr;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::{Duration, Instant};

use http_client::{Answer, Pool, Request};

/// How long a node that did not answer is avoided, as long as there is another one.
const AVOID_DURATION: Duration = Duration::from_millis(400);
const BACKOFF_MIN: Duration = Duration::from_millis(20);
const BACKOFF_MAX: Duration = Duration::from_millis(400);

#[derive(Clone, Copy, Debug)]
pub struct Timeouts {
    /// For one attempt.
    pub attempt: Duration,
    /// For all attempts of a call. No further attempt begins after it, but the last one may end later.
    pub total: Duration,
}

/// The reason why a call ended without a final answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoAnswer {
    /// No attempt reached a node, so the request was certainly not executed.
    NotSent,
    /// The request may have been executed.
    OutcomeUnknown,
}

#[derive(Clone, Debug)]
pub struct TimedAnswer {
    pub answer: Answer,
    /// Time since the first attempt, including retries. If there was only one, waiting for a free connection
    /// is left out.
    pub latency: Duration,
}

/// Connections to the nodes of a cluster. Nodes keep their index when others are added or removed.
#[derive(Debug)]
pub struct ClusterClient {
    nodes: RwLock<Vec<Node>>,
    connections_per_node: usize,
}

#[derive(Debug)]
struct Node {
    pool: Arc<Pool>,
    avoid_until: Option<Instant>,
    removed: bool,
}

impl Node {
    fn new(address: SocketAddr, connections: usize) -> Self {
        Self {
            pool: Arc::new(Pool::new(address, connections)),
            avoid_until: None,
            removed: false,
        }
    }
}

impl ClusterClient {
    pub fn new(addresses: &[SocketAddr], connections_per_node: usize) -> Self {
        let node = |&address: &SocketAddr| Node::new(address, connections_per_node);
        Self {
            nodes: RwLock::new(addresses.iter().map(node).collect()),
            connections_per_node,
        }
    }

    /// Number of nodes, including removed ones.
    pub fn node_count(&self) -> usize {
        self.read(<[Node]>::len)
    }

    pub fn add_node(&self, address: SocketAddr) {
        let node = Node::new(address, self.connections_per_node);
        self.write(|nodes| nodes.push(node));
    }

    /// Sends no further requests to the node.
    pub fn remove_node(&self, index: usize) {
        self.write(|nodes| nodes[index].removed = true);
    }

    /// Sends a request to the node with index `first_node`, and then to the others in turn until one gives a
    /// final answer: any status but 429 and 5xx.
    ///
    /// # Errors
    /// [`NoAnswer::NotSent`] means that the request was not executed; after [`NoAnswer::OutcomeUnknown`] it
    /// may have been.
    pub async fn call(
        &self,
        first_node: usize,
        request: &Request<'_>,
        timeouts: Timeouts,
    ) -> Result<TimedAnswer, NoAnswer> {
        let start = Instant::now();
        let (mut node, mut backoff, mut sent) = (self.usable_node(first_node), BACKOFF_MIN, false);
        for attempt in 0.. {
            let pool = self.read(|nodes| nodes[node].pool.clone());
            match pool.call(request, timeouts.attempt).await {
                Ok(answer) if answer.status < 500 && answer.status != 429 => {
                    let latency = if attempt == 0 { answer.took } else { start.elapsed() };
                    return Ok(TimedAnswer { answer, latency });
                }
                Ok(answer) => {
                    sent = true;
                    let retry_after = answer.retry_after.map(Duration::from_secs);
                    backoff = retry_after.unwrap_or(backoff).min(backoff);
                }
                Err(error) => {
                    sent |= !error.is_unsent();
                    self.avoid(node);
                }
            }
            if start.elapsed() + backoff > timeouts.total {
                break;
            }
            node = self.usable_node(node + 1);
            tokio::time::sleep(backoff).await;
            backoff = (backoff * 2).min(BACKOFF_MAX);
        }
        Err(if sent {
            NoAnswer::OutcomeUnknown
        } else {
            NoAnswer::NotSent
        })
    }

    /// The first node from index `start` on, in a circle, that is neither removed nor avoided. If all
    /// remaining nodes are avoided, the first that is not removed.
    fn usable_node(&self, start: usize) -> usize {
        let now = Instant::now();
        self.read(|nodes| {
            let count = nodes.len();
            let in_turn = || (0..count).map(|step| (start + step) % count);
            let remains = |node: &usize| !nodes[*node].removed;
            let answers = |node: &usize| nodes[*node].avoid_until.is_none_or(|until| until <= now);
            let first = in_turn().filter(remains).find(answers);
            first.or_else(|| in_turn().find(remains)).unwrap_or(start % count)
        })
    }

    fn avoid(&self, node: usize) {
        self.write(|nodes| nodes[node].avoid_until = Some(Instant::now() + AVOID_DURATION));
    }

    fn read<T>(&self, read: impl FnOnce(&[Node]) -> T) -> T {
        read(&self.nodes.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn write(&self, change: impl FnOnce(&mut Vec<Node>)) {
        change(&mut self.nodes.write().unwrap_or_else(PoisonError::into_inner));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removed_nodes_get_no_requests_and_avoided_ones_only_as_a_last_resort() {
        let address = |port: u16| SocketAddr::from(([127, 0, 0, 1], port));
        let client = ClusterClient::new(&[address(1), address(2)], 1);
        client.add_node(address(3));
        let usable = |start| client.usable_node(start);
        assert_eq!([0, 1, 2, 3].map(usable), [0, 1, 2, 0]);
        client.remove_node(0);
        assert_eq!([0, 1, 2, 3].map(usable), [1, 1, 2, 1]);
        client.avoid(1);
        assert_eq!([0, 1, 2].map(usable), [2, 2, 2]);
        client.avoid(2);
        assert_eq!([0, 1, 2].map(usable), [1, 1, 2]);
    }
}
