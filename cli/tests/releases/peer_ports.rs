//! Peer ports of recorded clusters. The members' addresses are part of the data, so each opening needs the same ports.

use std::net::{Ipv4Addr, SocketAddr, TcpListener, UdpSocket};
use std::time::{Duration, Instant};

use workload::local_cluster::ports::PORTS;
use workload::random::Rng;

use super::api::POLL_INTERVAL;

/// Number of ports directly below those of other tests from which a recording chooses.
const CHOICE: u16 = 1_000;
/// Another run of the same test may have the ports for so long.
const WAIT_MAX: Duration = Duration::from_secs(600);

/// Loopback ports, each reserved by the UDP port with its number. A single node needs none.
#[derive(Default)]
pub struct PeerPorts(Vec<UdpSocket>);

impl PeerPorts {
    pub async fn choose(nodes: u16) -> Self {
        let first = PORTS.start - nodes - Rng::from_entropy().below(CHOICE.into()) as u16;
        Self::take(&(first..first + nodes).collect::<Vec<_>>()).await
    }

    /// Waits until all ports are free.
    pub async fn take(ports: &[u16]) -> Self {
        let reserve = |port: &u16| {
            let reservation = UdpSocket::bind((Ipv4Addr::LOCALHOST, *port))?;
            TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).map(|_| reservation)
        };
        let start = Instant::now();
        loop {
            match ports.iter().map(reserve).collect() {
                Ok(reservations) => return Self(reservations),
                Err(error) => assert!(start.elapsed() < WAIT_MAX, "{ports:?}: {error}"),
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    pub fn nodes(&self) -> usize {
        self.0.len().max(1)
    }

    pub fn addresses(&self) -> impl Iterator<Item = SocketAddr> {
        self.0.iter().map(|it| it.local_addr().expect("it is bound"))
    }
}
