//! Ports for nodes.
//!
//! They lie below the range from which the operating system takes the ports of outgoing connections.
//! Otherwise such a connection could occupy the port of a node that is about to start or restart.

use std::collections::BTreeSet;
use std::net::{SocketAddr, TcpListener};
use std::ops::Range;
use std::sync::{Mutex, MutexGuard, PoisonError};

use crate::random::Rng;

pub const PORTS: Range<u16> = 21_000..31_000;

/// All ports that this process has assigned so far. None is assigned twice.
static ASSIGNED: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());

/// Assigns a loopback address with a free port; `None` after a thousand attempts.
pub fn free_address() -> Option<SocketAddr> {
    let mut rng = Rng::from_entropy();
    let random = |_| PORTS.start + rng.below(u64::from(PORTS.end - PORTS.start)) as u16;
    let mut assigned = assigned();
    let mut free = (0..1_000)
        .map(random)
        .filter(|port| !assigned.contains(port))
        .filter_map(if_free);
    let address = free.next()?;
    drop(free);
    assigned.insert(address.port());
    Some(address)
}

/// Assigns the loopback address with this port; `None` if the port is in use.
pub(super) fn assign_port(port: u16) -> Option<SocketAddr> {
    let address = if_free(port)?;
    assigned().insert(port);
    Some(address)
}

fn assigned() -> MutexGuard<'static, BTreeSet<u16>> {
    ASSIGNED.lock().unwrap_or_else(PoisonError::into_inner)
}

fn if_free(port: u16) -> Option<SocketAddr> {
    let address = SocketAddr::from(([127, 0, 0, 1], port));
    TcpListener::bind(address).is_ok().then_some(address)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_port_is_assigned_twice_or_lies_in_the_range_of_outgoing_connections() {
        let ports: Vec<u16> = (0..50)
            .map(|_| free_address().expect("a free port").port())
            .collect();
        let distinct: BTreeSet<u16> = ports.iter().copied().collect();
        assert_eq!(distinct.len(), ports.len());
        assert!(ports.iter().all(|port| PORTS.contains(port)));
    }

    #[test]
    fn a_requested_port_is_assigned_once_it_is_free() {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let port = listener.local_addr().expect("its address").port();
        assert_eq!(assign_port(port), None);
        drop(listener);
        assert!(assign_port(port).is_some() && assigned().contains(&port));
    }
}
