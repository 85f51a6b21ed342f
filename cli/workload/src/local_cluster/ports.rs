//! Ports for nodes.
//!
//! They lie below the range from which the operating system takes the ports of outgoing connections.
//! Otherwise such a connection could occupy the port of a node that is about to start or restart.

use std::net::{SocketAddr, TcpListener, UdpSocket};
use std::ops::Range;
use std::sync::{Mutex, PoisonError};

use crate::random::Rng;

pub const PORTS: Range<u16> = 21_000..31_000;

/// A TCP port is reserved by binding the UDP port with the same number until this process ends. No other local cluster,
/// in this process or in another, then takes the port of a node that is not listening yet or is being restarted.
static RESERVED: Mutex<Vec<UdpSocket>> = Mutex::new(Vec::new());

/// Assigns a loopback address with a free port; `None` after a thousand attempts.
pub fn free_address() -> Option<SocketAddr> {
    let mut rng = Rng::from_entropy();
    let random = |_| PORTS.start + rng.below(u64::from(PORTS.end - PORTS.start)) as u16;
    // Reserved before it is tried, because the trial occupies the port for a moment.
    let mut reserved = (0..1_000).map(random).filter(|port| reserve(*port));
    reserved.find_map(if_free)
}

/// Assigns the loopback address with this port; `None` if the port is in use, and for 0, which asks for any port.
pub fn assign_port(port: u16) -> Option<SocketAddr> {
    let address = if_free(port).filter(|_| port != 0)?;
    // The process that asks for the port may have reserved it already.
    reserve(port);
    Some(address)
}

/// False if the port was reserved before.
fn reserve(port: u16) -> bool {
    let mut reserved = RESERVED.lock().unwrap_or_else(PoisonError::into_inner);
    let socket = UdpSocket::bind(("127.0.0.1", port));
    socket.map(|socket| reserved.push(socket)).is_ok()
}

fn if_free(port: u16) -> Option<SocketAddr> {
    let address = SocketAddr::from(([127, 0, 0, 1], port));
    TcpListener::bind(address).is_ok().then_some(address)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn no_port_is_assigned_twice_or_lies_in_the_range_of_outgoing_connections() {
        let ports: Vec<u16> = (0..50).map(|_| free_address().expect("a free port").port()).collect();
        let distinct: BTreeSet<u16> = ports.iter().copied().collect();
        assert_eq!(distinct.len(), ports.len());
        assert!(ports.iter().all(|port| PORTS.contains(port)));
    }

    #[test]
    fn a_requested_port_is_assigned_once_it_is_free() {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let port = listener.local_addr().expect("its address").port();
        assert_eq!([port, 0].map(assign_port), [None, None]);
        drop(listener);
        let address = assign_port(port).expect("it is free now");
        assert!(!reserve(port), "it is reserved");
        assert!(TcpListener::bind(address).is_ok(), "a node can listen");
    }
}
