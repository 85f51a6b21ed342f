//! Limits for one client address: connections, event streams and sign-in codes.
//!
//! Without these limits one address could take all connections of the node, and buyers would find it unreachable. A
//! listener that other machines reach has a list of trusted proxies. One on loopback needs none: whatever connects to
//! it counts as a proxy. Requests for which a proxy names no client are not limited, because all buyers would count as
//! one.
//!
//! A client without a proxy takes a connection for as long as it is open. The connections of a trusted proxy are not
//! limited; there, each running request counts as a connection of the client that the proxy reports.

mod apparent;
mod code_requests;
pub(crate) mod forwarded;
pub mod limit;

use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use api_types::problem::Problem;
use base::address_block::AddressBlock;
use base::clients::{Budget, RequestRates, Sender};
use base::config::ClientLimits;
use base::load_class::LoadClass;
use base::metrics::Metrics;
use http::{Extensions, HeaderMap, HeaderName};
use ledger::Timestamp;
use sale::accounts::codes::CodeCount;

pub use self::limit::{Exceeded, Slot};
use crate::clients::code_requests::CodeRequests;
use crate::clients::forwarded::{client_behind, last_reported};
use crate::clients::limit::Limit;

/// The address at the other end of a request's connection. The listener adds it to each request; requests without it,
/// as in tests and in the simulator, are not limited.
#[derive(Clone, Copy, Debug)]
pub struct Peer(pub IpAddr);

/// The headers that identify a request and its client, for a request that is made on its behalf.
pub fn identifying_headers(request: &HeaderMap) -> HeaderMap {
    let names = ["x-forwarded-for", "forwarded", "x-request-id", "traceparent"];
    let mut headers = HeaderMap::new();
    for name in names.map(HeaderName::from_static) {
        for value in request.get_all(&name) {
            headers.append(name.clone(), value.clone());
        }
    }
    headers
}

/// Whether an address is not one of the internet, so that it may be that of a tunnel or a load balancer.
fn may_be_proxy(address: IpAddr) -> bool {
    let address = address.to_canonical();
    let is_internal = match address {
        // 100.64.0.0/10 (RFC 6598) is used within clouds and VPNs.
        IpAddr::V4(it) => it.is_private() || it.is_link_local() || matches!(it.octets(), [100, 64..=127, ..]),
        IpAddr::V6(it) => it.is_unique_local() || it.is_unicast_link_local(),
    };
    is_internal || address.is_loopback() || address.is_unspecified()
}

pub struct Clients {
    /// An empty list means that there is no proxy.
    trusted_proxies: Vec<AddressBlock>,
    /// Whether the operator has listed them. Otherwise they are the loopback addresses.
    are_listed: bool,
    /// Whether a proxy that names no client is still to be logged.
    warns: AtomicBool,
    connections: Arc<Limit>,
    streams: Arc<Limit>,
    codes: CodeRequests,
    codes_max: u32,
    /// Only the codes that enter a busy queue.
    busy_codes: CodeRequests,
    rates: Arc<RequestRates>,
}

impl Clients {
    /// With `warns`, the first request for which a proxy names no client is logged. Developers connect without a proxy.
    pub fn new(limits: &ClientLimits, rates: Arc<RequestRates>, metrics: &Metrics, warns: bool) -> Self {
        let limit = |kind, max| Arc::new(Limit::new(kind, max, metrics));
        let loopback = ["127.0.0.0/8", "::1"].map(|block| block.parse().expect("it is a block"));
        let listed = limits.trusted_proxies.clone();
        Self {
            are_listed: listed.is_some(),
            trusted_proxies: listed.unwrap_or_else(|| loopback.to_vec()),
            warns: warns.into(),
            connections: limit("connections", limits.connections_max),
            streams: limit("streams", limits.streams_max),
            codes: CodeRequests::default(),
            codes_max: limits.codes_max,
            busy_codes: CodeRequests::default(),
            rates,
        }
    }

    /// Counts a connection until the slot is dropped. `None` for a trusted proxy, whose requests are counted instead.
    ///
    /// # Errors
    /// [`Exceeded`] if the client has too many connections.
    pub fn open_connection(&self, peer: IpAddr) -> Result<Option<Slot>, Exceeded> {
        if !self.are_listed || self.is_proxy(peer) {
            Ok(None)
        } else {
            self.connections.take(AddressBlock::of_client(peer)).map(Some)
        }
    }

    /// Counts a request that came through a trusted proxy as a connection of its client, until the slot is dropped.
    /// `None` for requests without a proxy, whose connections are counted.
    ///
    /// # Errors
    /// [`Exceeded`] if the client has too many running requests.
    pub fn begin_request(&self, extensions: &Extensions, headers: &HeaderMap) -> Result<Option<Slot>, Exceeded> {
        match extensions.get() {
            Some(&Peer(peer)) if self.is_proxy(peer) => {
                let client = self.client(extensions, headers);
                let take = |client| self.connections.take(AddressBlock::of_client(client));
                client.map(take).transpose()
            }
            _ => Ok(None),
        }
    }

    /// Counts an event stream until the slot is dropped. `None` if its client is unknown.
    ///
    /// # Errors
    /// [`Exceeded`] if the client has too many streams.
    pub fn open_stream(&self, extensions: &Extensions, headers: &HeaderMap) -> Result<Option<Slot>, Exceeded> {
        let take = |client| self.streams.take(AddressBlock::of_client(client));
        self.client(extensions, headers).map(take).transpose()
    }

    /// Counts or checks a sign-in code, and returns its number among the client's within ten minutes.
    ///
    /// # Errors
    /// They are more than the share of a busy queue, or else than the setting, and the client is known.
    pub fn request_code(
        &self,
        extensions: &Extensions,
        headers: &HeaderMap,
        step: CodeCount,
        now: Timestamp,
    ) -> Result<u32, Problem> {
        let Some(client) = self.apparent(extensions, headers) else {
            return Ok(0);
        };
        let (count, max) = match step {
            CodeCount::Check => (self.codes.next(client, now), self.codes_max),
            CodeCount::Add => (self.codes.count(client, now), self.codes_max),
            CodeCount::AddToBusyQueue(share) => (self.busy_codes.count(client, now), share),
        };
        if self.client(extensions, headers).is_some() {
            CodeRequests::check(count, max, now)?;
        }
        Ok(count)
    }

    /// Counts a request towards the budget of its sender; `identified` is `None` for those who have not signed in.
    /// `None` if there is no limit: for some classes, and for networks if the client is unknown.
    ///
    /// # Errors
    /// The sender has used up the budget.
    pub fn count_request(
        &self,
        identified: Option<Sender>,
        class: LoadClass,
        extensions: &Extensions,
        headers: &HeaderMap,
        now_us: u64,
    ) -> Result<Option<Budget>, Problem> {
        match identified.or_else(|| self.network(extensions, headers)) {
            Some(sender) => self.rates.take(sender, class, now_us),
            None => Ok(None),
        }
    }

    /// `None` if the client is unknown.
    pub(crate) fn network(&self, extensions: &Extensions, headers: &HeaderMap) -> Option<Sender> {
        let client = self.client(extensions, headers);
        if client.is_none()
            && let Some(&Peer(proxy)) = extensions.get()
            && self.warns.load(Ordering::Relaxed)
            && self.warns.swap(false, Ordering::Relaxed)
        {
            tracing::warn!(
                %proxy,
                "a request names no client, so no limit per address applies to it. If it came through a proxy, let that send \
                 X-Forwarded-For, and list it in trusted_proxies"
            );
        }
        Some(Sender::Network(AddressBlock::of_network(client?)))
    }

    /// The address that limits apply to. `None` if a proxy names no client. Without a list, also for addresses that may
    /// be a proxy's: that of another machine which sends the request, as through a front, and an internal one that is
    /// reported.
    fn client(&self, extensions: &Extensions, headers: &HeaderMap) -> Option<IpAddr> {
        let &Peer(peer) = extensions.get()?;
        if !self.is_proxy(peer) {
            return self.are_listed.then_some(peer);
        }
        let client = client_behind(peer, headers, &self.trusted_proxies);
        let is_named = if self.are_listed {
            client != peer || last_reported(headers).is_some()
        } else {
            !may_be_proxy(client)
        };
        is_named.then_some(client)
    }

    /// The address of the connection, if the operator has not confirmed that the addresses that it reports can be
    /// trusted.
    pub(crate) fn unlisted_peer(&self, extensions: &Extensions) -> Option<AddressBlock> {
        let &Peer(peer) = extensions.get()?;
        (!self.are_listed).then(|| AddressBlock::of_client(peer))
    }

    /// Whether the operator has listed this address as a proxy's.
    pub fn is_listed_proxy(&self, peer: IpAddr) -> bool {
        self.are_listed && self.is_proxy(peer)
    }

    fn is_proxy(&self, peer: IpAddr) -> bool {
        let mut trusted = self.trusted_proxies.iter();
        trusted.any(|block| block.contains(peer))
    }
}
