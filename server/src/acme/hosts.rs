//! The hosts of the settings, each with the state that its keeper publishes and the listeners read.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use raft_node::watch;
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;

use super::certificate::Certificate;
use super::failure::Failure;
use crate::config::{ConfigError, certified_host};

pub(super) struct Hosts {
    shop: Arc<Host>,
    /// By name, without the shop's.
    houses: BTreeMap<String, Arc<Host>>,
}

pub(super) struct Host {
    /// In lower case.
    pub(super) name: String,
    /// `https://`, the name and perhaps a port.
    pub(super) origin: String,
    pub(super) state: watch::Sender<State>,
}

#[derive(Clone, Default)]
pub(super) struct State {
    /// It stays in use until there is a new one, also when it has expired.
    pub(super) certificate: Option<Arc<Certificate>>,
    /// The last failure since the last success.
    pub(super) failure: Option<Failure>,
    /// Present during an order.
    pub(super) challenge: Option<Challenge>,
}

/// An HTTP-01 challenge (RFC 8555 §8.3).
#[derive(Clone)]
pub(super) struct Challenge {
    pub(super) token: String,
    pub(super) answer: String,
}

impl Host {
    fn new(origin: &str) -> Result<Arc<Self>, ConfigError> {
        let name = certified_host(origin).ok_or_else(|| ConfigError::Field {
            field: "acme",
            reason: format!("`{origin:.300}` must be https:// and a host name to get a certificate"),
        })?;
        Ok(Arc::new(Self {
            name,
            origin: origin.to_owned(),
            state: watch::channel(State::default()).0,
        }))
    }

    pub(super) fn certificate(&self) -> Option<Arc<Certificate>> {
        self.state.borrow().certificate.clone()
    }

    pub(super) fn update(&self, change: impl FnOnce(&mut State)) {
        self.state.publish_if(|state| {
            change(state);
            true
        });
    }
}

impl Hosts {
    /// The first origin is the shop's.
    pub(super) fn new(origins: &[String]) -> Result<Self, ConfigError> {
        let shop = Host::new(origins.first().map_or("", String::as_str))?;
        let mut houses = BTreeMap::new();
        for origin in origins {
            let host = Host::new(origin)?;
            if host.name != shop.name {
                houses.insert(host.name.clone(), host);
            }
        }
        Ok(Self { shop, houses })
    }

    pub(super) fn shop(&self) -> &Arc<Host> {
        &self.shop
    }

    /// Begins with the shop's.
    pub(super) fn iter(&self) -> impl Iterator<Item = &Arc<Host>> {
        std::iter::once(&self.shop).chain(self.houses.values())
    }

    /// The host with a name that a client has sent.
    pub(super) fn find(&self, name: &str) -> Option<&Arc<Host>> {
        let name = name.strip_suffix('.').unwrap_or(name).to_ascii_lowercase();
        if name == self.shop.name {
            Some(&self.shop)
        } else {
            self.houses.get(&name)
        }
    }
}

/// A name without a certificate gets the shop's. Browsers then explain the mismatch, and probes by IP address can
/// connect.
impl ResolvesServerCert for Hosts {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let host = hello.server_name().and_then(|name| self.find(name));
        let own = host.and_then(|host| host.certificate());
        Some(own.or_else(|| self.shop.certificate())?.key.clone())
    }
}

impl fmt::Debug for Hosts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = self.iter().map(|host| &host.name);
        f.debug_list().entries(names).finish()
    }
}
