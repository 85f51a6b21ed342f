//! Listeners of the operator's own that commands call: those of nodes, and the sandbox payment provider.

use std::fmt;
use std::net::SocketAddr;
use std::time::Duration;

use service_client::{Client, Limits, Tls};

#[derive(Clone, Debug)]
pub struct Endpoint {
    pub address: SocketAddr,
    /// `None`: plain HTTP.
    pub tls: Option<Tls>,
}

impl Endpoint {
    /// A client that sends one request at a time, and never through a proxy.
    pub fn client(&self, deadline: Duration) -> Client {
        let limits = Limits::with_deadline(deadline);
        Client::direct(self.address, self.tls.clone(), limits)
    }
}

impl From<SocketAddr> for Endpoint {
    fn from(address: SocketAddr) -> Self {
        Self { address, tls: None }
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.address.fmt(f)
    }
}
