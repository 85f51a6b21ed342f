//! Name resolution for servers that users choose: only addresses that a filter allows are connected to.

use std::error::Error;
use std::fmt;
use std::net::{IpAddr, SocketAddr, ToSocketAddrs};
use std::sync::Arc;

use http::Uri;
use tokio::sync::Semaphore;

/// A lookup occupies a blocking thread until the system's resolver gives up, also after the call's deadline.
const LOOKUPS_MAX: usize = 64;

/// Clones share the bound on concurrent lookups.
#[derive(Clone)]
pub struct AddressFilter {
    allows: Arc<dyn Fn(IpAddr) -> bool + Send + Sync>,
    lookups: Arc<Semaphore>,
    /// Replaces the name resolution.
    only: Option<IpAddr>,
}

/// The filter allows none of a host's addresses.
#[derive(Debug)]
pub(crate) struct Refused;

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("no address of the host is allowed")
    }
}

impl Error for Refused {}

impl AddressFilter {
    pub fn new(allows: impl Fn(IpAddr) -> bool + Send + Sync + 'static) -> Self {
        Self {
            allows: Arc::new(allows),
            lookups: Arc::new(Semaphore::new(LOOKUPS_MAX)),
            only: None,
        }
    }

    /// Leads every name to this address.
    pub fn only(address: IpAddr) -> Self {
        Self {
            only: Some(address),
            ..Self::new(|_| true)
        }
    }

    /// The allowed addresses of a server, at least one. Their ports are 0.
    pub(crate) async fn resolve(&self, server: &Uri) -> Result<Vec<SocketAddr>, Box<dyn Error + Send + Sync>> {
        let host = server.host().unwrap_or_default();
        let host = host.trim_matches(['[', ']']).to_owned();
        let mut addresses: Vec<SocketAddr> = match self.only.or_else(|| host.parse().ok()) {
            Some(address) => vec![(address, 0).into()],
            None => {
                let permit = self.lookups.clone().acquire_owned().await?;
                let lookup = tokio::task::spawn_blocking(move || {
                    let _permit = permit;
                    (host, 0).to_socket_addrs()
                });
                lookup.await??.collect()
            }
        };
        addresses.retain(|address| (self.allows)(address.ip()));
        if addresses.is_empty() {
            Err(Refused.into())
        } else {
            Ok(addresses)
        }
    }
}
