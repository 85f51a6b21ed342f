//! The network between the nodes: a TCP proxy in front of each node, with separate faults for every ordered pair
//! (dialling node, dialled node).
//!
//! A connection carries requests in one direction and answers in the other. As with TCP, bytes within a
//! connection are never changed or lost: they are delayed or blocked, or the connection breaks.

use std::collections::BTreeMap;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;

use super::connection_owner;
use super::plan::{Kind, NODES, NetworkFault};

/// State of one direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Flow {
    Clear,
    Slow(u64),
    Blocked,
}

/// State of a link.
#[derive(Clone, Copy, Debug)]
struct LinkState {
    /// From the dialling node.
    there: Flow,
    /// To the dialling node.
    back: Flow,
    refused: bool,
    /// Incremented whenever its connections are broken.
    broken: u64,
}

impl LinkState {
    const CLEAR: Self = Self {
        there: Flow::Clear,
        back: Flow::Clear,
        refused: false,
        broken: 0,
    };

    fn apply(&mut self, kind: Kind) {
        match kind {
            Kind::Broken => self.broken += 1,
            Kind::Refused => {
                self.broken += 1;
                self.refused = true;
            }
            Kind::Slow(ms) => (self.there, self.back) = (Flow::Slow(ms), Flow::Slow(ms)),
            Kind::HalfOpen => (self.there, self.back) = (Flow::Blocked, Flow::Blocked),
            Kind::CutAnswers => self.back = Flow::Blocked,
            Kind::CutRequests => self.there = Flow::Blocked,
        }
    }
}

/// All links. Dropping them breaks every connection.
pub struct Links {
    shared: Arc<Shared>,
    _proxies: JoinSet<()>,
}

struct Shared {
    state: BTreeMap<(usize, usize), watch::Sender<LinkState>>,
    pids: Mutex<Vec<Option<u32>>>,
}

impl Links {
    /// Opens a proxy for each node. Returns the addresses that the nodes have to dial.
    pub async fn open(nodes: &[SocketAddr]) -> io::Result<(Self, Vec<SocketAddr>)> {
        let pairs = (0..NODES).flat_map(|from| (0..NODES).map(move |to| (from, to)));
        let state = pairs.map(|pair| (pair, watch::Sender::new(LinkState::CLEAR)));
        let shared = Arc::new(Shared {
            state: state.collect(),
            pids: Mutex::new(vec![None; NODES]),
        });
        let (mut proxies, mut addresses) = (JoinSet::new(), Vec::new());
        for (to, node) in nodes.iter().enumerate() {
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
            addresses.push(listener.local_addr()?);
            proxies.spawn(accept(listener, *node, to, shared.clone()));
        }
        let links = Self {
            shared,
            _proxies: proxies,
        };
        Ok((links, addresses))
    }

    /// Sets the process id of a node, which identifies its connections.
    pub fn set_pid(&self, node: usize, pid: Option<u32>) {
        self.shared.pids()[node] = pid;
    }

    /// Injects a network fault.
    pub fn inject(&self, network_fault: &NetworkFault) {
        for pair in &network_fault.links {
            self.shared.state[pair].send_modify(|state| state.apply(network_fault.kind));
        }
    }

    /// Ends all faults.
    pub fn heal(&self) {
        for state in self.shared.state.values() {
            state.send_modify(|state| {
                *state = LinkState {
                    broken: state.broken,
                    ..LinkState::CLEAR
                };
            });
        }
    }
}

impl Shared {
    fn pids(&self) -> MutexGuard<'_, Vec<Option<u32>>> {
        self.pids.lock().expect("no holder of the lock panics")
    }
}

async fn accept(listener: TcpListener, node: SocketAddr, to: usize, shared: Arc<Shared>) {
    let mut connections = JoinSet::new();
    loop {
        let Ok((dialler, from)) = listener.accept().await else {
            // For example, too many open files; the next attempt may succeed.
            tokio::time::sleep(Duration::from_millis(50)).await;
            continue;
        };
        while connections.try_join_next().is_some() {}
        let Ok(here) = dialler.local_addr() else {
            continue;
        };
        let pids = shared.pids().clone();
        // The process has died in the meantime, so its connection is irrelevant.
        let Some(who) = connection_owner::find(from, here, &pids) else {
            continue;
        };
        let state = shared.state[&(who, to)].subscribe();
        connections.spawn(async move {
            // An error means that the connection has ended.
            let _ = forward(dialler, node, state).await;
        });
    }
}

/// Carries one connection until either end closes it or a fault breaks it.
async fn forward(dialler: TcpStream, node: SocketAddr, mut state: watch::Receiver<LinkState>) -> io::Result<()> {
    let broken = {
        let now = state.borrow_and_update();
        if now.refused {
            return Ok(());
        }
        now.broken
    };
    let dialled = TcpStream::connect(node).await?;
    dialled.set_nodelay(true)?;
    dialler.set_nodelay(true)?;
    let (from_dialler, to_dialler) = dialler.into_split();
    let (from_node, to_node) = dialled.into_split();
    let there = copy(from_dialler, to_node, state.clone(), |state| state.there);
    let back = copy(from_node, to_dialler, state.clone(), |state| state.back);
    let breaks = async {
        // The sender lives as long as the links.
        let _ = state.wait_for(|state| state.broken != broken).await;
        Ok(())
    };
    tokio::select! {
        biased;
        end = breaks => end,
        end = there => end,
        end = back => end,
    }
}

async fn copy(
    mut from: OwnedReadHalf,
    mut to: OwnedWriteHalf,
    mut state: watch::Receiver<LinkState>,
    flow: fn(&LinkState) -> Flow,
) -> io::Result<()> {
    let mut bytes = vec![0; 64 * 1024];
    loop {
        let count = from.read(&mut bytes).await?;
        if count == 0 {
            return Ok(());
        }
        let moving = state
            .wait_for(|state| flow(state) != Flow::Blocked)
            .await
            .map(|state| flow(&state));
        if let Ok(Flow::Slow(ms)) = moving {
            tokio::time::sleep(Duration::from_millis(ms)).await;
        }
        to.write_all(&bytes[..count]).await?;
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::timeout;

    use super::*;

    const SOON: Duration = Duration::from_secs(20);
    const NOT_YET: Duration = Duration::from_millis(50);

    /// A server that returns what it receives.
    async fn echo_server() -> SocketAddr {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("loopback");
        let address = listener.local_addr().expect("bound");
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let (mut from_node, mut to_client) = stream.into_split();
                tokio::spawn(async move { tokio::io::copy(&mut from_node, &mut to_client).await });
            }
        });
        address
    }

    async fn receive(stream: &mut TcpStream, within: Duration) -> Option<u8> {
        let byte = timeout(within, stream.read_u8()).await;
        byte.ok()?.ok()
    }

    #[tokio::test]
    async fn a_link_can_be_slow_silent_or_broken_and_recovers() {
        let node = echo_server().await;
        let (links, dialled) = Links::open(&[node]).await.expect("loopback");
        // This process acts as node 1.
        links.set_pid(1, Some(std::process::id()));
        let network_fault = |kind| NetworkFault {
            links: vec![(1, 0)],
            kind,
            for_ms: 0,
        };
        let mut stream = TcpStream::connect(dialled[0]).await.expect("it listens");
        stream.write_u8(1).await.expect("it is up");
        assert_eq!(receive(&mut stream, SOON).await, Some(1));
        for kind in [Kind::HalfOpen, Kind::CutAnswers, Kind::CutRequests] {
            links.inject(&network_fault(kind));
            stream.write_u8(2).await.expect("it is taken");
            assert_eq!(receive(&mut stream, NOT_YET).await, None, "{kind:?}");
            links.heal();
            assert_eq!(receive(&mut stream, SOON).await, Some(2), "{kind:?}");
        }
        links.inject(&network_fault(Kind::Slow(30)));
        stream.write_u8(3).await.expect("it is up");
        assert_eq!(receive(&mut stream, Duration::from_millis(10)).await, None);
        assert_eq!(receive(&mut stream, SOON).await, Some(3));
        links.inject(&network_fault(Kind::Refused));
        assert_eq!(stream.read(&mut [0]).await.unwrap_or(0), 0, "it broke");
        let mut stream = TcpStream::connect(dialled[0]).await.expect("it listens");
        assert_eq!(stream.read(&mut [0]).await.unwrap_or(0), 0, "refused");
        links.heal();
        let mut stream = TcpStream::connect(dialled[0]).await.expect("it listens");
        stream.write_u8(4).await.expect("it is up");
        assert_eq!(receive(&mut stream, SOON).await, Some(4));
    }
}
