//! Limits for one client address: connections, event streams and sign-in codes.
//!
//! Without these limits one address could take all connections of the node, and buyers would find it unreachable.
//! They are enforced only if the operator has listed the trusted proxies, because behind an unknown proxy all buyers
//! seem to have one address. Otherwise an exceeded limit is counted and logged.
//!
//! A client without a proxy takes a connection for as long as it is open. The connections of a trusted proxy are not
//! limited; there, each running request counts as a connection of the client that the proxy reports.

mod apparent;
mod code_requests;
mod forwarded;
pub mod limit;

use std::net::IpAddr;
use std::sync::Arc;

use api_types::problem::Problem;
use http::{Extensions, HeaderMap};
use ledger::Timestamp;
use services::clients::{AddressBlock, Budget, RequestRates, Sender};
use services::config::ClientLimits;
use services::load_class::LoadClass;
use services::metrics::Metrics;

pub use self::limit::{Exceeded, Slot};
use crate::clients::code_requests::CodeRequests;
use crate::clients::forwarded::client_behind;
use crate::clients::limit::Limit;

/// The address at the other end of a request's connection. The listener adds it to each request; requests without it,
/// as in tests and in the simulator, are not limited.
#[derive(Clone, Copy, Debug)]
pub struct Peer(pub IpAddr);

pub struct Clients {
    /// `None` if the operator has not configured them. An empty list means that there is no proxy.
    trusted_proxies: Option<Vec<AddressBlock>>,
    connections: Arc<Limit>,
    streams: Arc<Limit>,
    codes: CodeRequests,
    rates: Arc<RequestRates>,
}

impl Clients {
    pub fn new(limits: &ClientLimits, rates: Arc<RequestRates>, metrics: &Metrics) -> Self {
        let is_enforced = limits.trusted_proxies.is_some();
        let limit = |kind, max| Arc::new(Limit::new(kind, max, is_enforced, metrics));
        Self {
            trusted_proxies: limits.trusted_proxies.clone(),
            connections: limit("connections", limits.connections_max),
            streams: limit("streams", limits.streams_max),
            codes: CodeRequests::new(limits.codes_max),
            rates,
        }
    }

    /// Counts a connection until the slot is dropped. `None` for a trusted proxy, whose requests are counted instead.
    ///
    /// # Errors
    /// [`Exceeded`] if the client has too many connections.
    pub fn open_connection(&self, peer: IpAddr) -> Result<Option<Slot>, Exceeded> {
        match self.is_proxy(peer) {
            true => Ok(None),
            false => self
                .connections
                .take(AddressBlock::of_client(peer))
                .map(Some),
        }
    }

    /// Counts a request that came through a trusted proxy as a connection of its client, until the slot is dropped.
    /// `None` for requests without a proxy, whose connections are counted.
    ///
    /// # Errors
    /// [`Exceeded`] if the client has too many running requests.
    pub fn begin_request(
        &self,
        extensions: &Extensions,
        headers: &HeaderMap,
    ) -> Result<Option<Slot>, Exceeded> {
        match extensions.get() {
            Some(&Peer(peer)) if self.is_proxy(peer) => {
                let client = self.client(peer, headers);
                self.connections.take(client).map(Some)
            }
            _ => Ok(None),
        }
    }

    /// Counts an event stream until the slot is dropped. `None` for requests without [`Peer`].
    ///
    /// # Errors
    /// [`Exceeded`] if the client has too many streams.
    pub fn open_stream(
        &self,
        extensions: &Extensions,
        headers: &HeaderMap,
    ) -> Result<Option<Slot>, Exceeded> {
        let Some(&Peer(peer)) = extensions.get() else {
            return Ok(None);
        };
        self.streams.take(self.client(peer, headers)).map(Some)
    }

    /// Counts a request for a sign-in code, and returns how many the client has sent within ten minutes.
    ///
    /// # Errors
    /// They are too many, and the limits are enforced.
    pub fn request_code(
        &self,
        extensions: &Extensions,
        headers: &HeaderMap,
        now: Timestamp,
    ) -> Result<u32, Problem> {
        let Some(client) = self.apparent(extensions, headers) else {
            return Ok(0);
        };
        let count = self.codes.count(client, now);
        if self.trusted_proxies.is_some() {
            self.codes.check(count, now)?;
        }
        Ok(count)
    }

    /// Counts a request towards the budget of its sender; `identified` is `None` for those who have not signed in. `None` if
    /// there is no limit: for some classes, and for networks if the limits for addresses are not enforced.
    ///
    /// # Errors
    /// The sender has used up the budget.
    pub fn count_request(
        &self,
        identified: Option<Sender>,
        class: LoadClass,
        request: (&Extensions, &HeaderMap),
        now_us: u64,
    ) -> Result<Option<Budget>, Problem> {
        let sender = match (identified, request.0.get(), &self.trusted_proxies) {
            (Some(sender), ..) => sender,
            (None, Some(&Peer(peer)), Some(trusted)) => {
                let client = client_behind(peer, request.1, trusted);
                Sender::Network(AddressBlock::of_network(client))
            }
            (None, ..) => return Ok(None),
        };
        self.rates.take(sender, class, now_us)
    }

    fn client(&self, peer: IpAddr, headers: &HeaderMap) -> AddressBlock {
        let trusted = self.trusted_proxies.as_deref().unwrap_or_default();
        AddressBlock::of_client(client_behind(peer, headers, trusted))
    }

    /// The address of the connection, if the addresses that it reports cannot be trusted.
    pub(crate) fn unlisted_peer(&self, extensions: &Extensions) -> Option<AddressBlock> {
        let &Peer(peer) = extensions.get()?;
        self.trusted_proxies
            .is_none()
            .then(|| AddressBlock::of_client(peer))
    }

    /// Whether the operator has listed this address as a proxy's.
    pub fn is_proxy(&self, peer: IpAddr) -> bool {
        let mut trusted = self.trusted_proxies.iter().flatten();
        trusted.any(|block| block.contains(peer))
    }
}

#[cfg(test)]
mod tests {
    use http::HeaderValue;

    use super::*;

    fn clients(trusted_proxies: Option<&[&str]>) -> (Clients, Metrics) {
        let parse = |text: &&str| text.parse().expect("a block");
        let limits = ClientLimits {
            trusted_proxies: trusted_proxies.map(|blocks| blocks.iter().map(parse).collect()),
            connections_max: 2,
            streams_max: 1,
            codes_max: 1,
            ..ClientLimits::default()
        };
        let metrics = Metrics::new();
        let rates = Arc::new(RequestRates::new(&limits));
        (Clients::new(&limits, rates, &metrics), metrics)
    }

    fn request(peer: &str, forwarded_for: &str) -> (Extensions, HeaderMap) {
        let mut extensions = Extensions::new();
        extensions.insert(Peer(peer.parse().expect("an address")));
        let value = HeaderValue::try_from(forwarded_for).expect("text");
        let headers = [(http::HeaderName::from_static("x-forwarded-for"), value)];
        (extensions, headers.into_iter().collect())
    }

    #[test]
    fn a_client_gets_a_limited_number_of_codes_within_ten_minutes() {
        let ask = |clients: &Clients, peer, at_s: u64| {
            let (extensions, headers) = request("10.0.0.1", peer);
            let at = Timestamp(at_s * 1_000);
            clients.request_code(&extensions, &headers, at).is_ok()
        };
        let (enforced, _) = clients(Some(&["10.0.0.0/8"]));
        assert!(ask(&enforced, "192.0.2.1", 0) && ask(&enforced, "192.0.2.2", 599));
        assert!(!ask(&enforced, "192.0.2.1", 599));
        assert!(ask(&enforced, "192.0.2.1", 600));
        let (unknown, _) = clients(None);
        assert!(ask(&unknown, "192.0.2.1", 0) && ask(&unknown, "192.0.2.1", 0));
    }

    #[test]
    fn a_client_has_a_limited_number_of_connections_at_a_time() {
        let (clients, _) = clients(Some(&[]));
        let connect = |peer: &str| clients.open_connection(peer.parse().expect("an address"));
        let first = connect("192.0.2.1").expect("below the limit");
        let _second = connect("192.0.2.1").expect("at the limit");
        assert!(connect("192.0.2.1").is_err());
        assert!(
            connect("192.0.2.2").is_ok(),
            "another client is not affected"
        );
        drop(first);
        assert!(
            connect("192.0.2.1").is_ok(),
            "a closed connection is free again"
        );
        assert!(
            connect("192.0.2.1").is_ok(),
            "a refused connection was not counted"
        );
    }

    #[test]
    fn behind_a_trusted_proxy_the_running_requests_of_each_client_are_limited() {
        let (clients, _) = clients(Some(&["10.0.0.0/8"]));
        let proxy = "10.0.0.1".parse().expect("an address");
        let connections: Vec<_> = (0..10).map(|_| clients.open_connection(proxy)).collect();
        assert!(connections.iter().all(|slot| matches!(slot, Ok(None))));
        let begin = |peer: &str, client: &str| {
            let (extensions, headers) = request(peer, client);
            clients.begin_request(&extensions, &headers)
        };
        let _running = [
            begin("10.0.0.1", "192.0.2.1"),
            begin("10.0.0.1", "192.0.2.1"),
        ];
        assert!(begin("10.0.0.1", "192.0.2.1").is_err());
        assert!(
            begin("10.0.0.1", "203.0.113.9, 192.0.2.1").is_err(),
            "invented entries do not help"
        );
        assert!(begin("10.0.0.1", "192.0.2.2").is_ok());
        let direct = begin("192.0.2.1", "203.0.113.9");
        assert!(matches!(direct, Ok(None)), "its connection is counted");
    }

    #[test]
    fn without_a_list_of_proxies_an_exceeded_limit_is_only_counted() {
        let (clients, metrics) = clients(None);
        let (extensions, headers) = request("192.0.2.1", "203.0.113.9");
        let open = || clients.open_stream(&extensions, &headers);
        let _streams = [open(), open(), open()].map(|stream| stream.expect("not enforced"));
        let counted = "usher_api_client_limit_exceeded_total{kind=\"streams\"} 2\n";
        assert!(metrics.render().contains(counted), "{}", metrics.render());
    }
}
