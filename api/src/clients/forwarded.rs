//! The addresses that proxies report in `X-Forwarded-For` or `Forwarded` (RFC 7239).
//!
//! Each proxy appends the address of its own client, so only the entries at the right, which trusted proxies have
//! written, are reliable. Everything further left may be invented by the client.

use std::net::{IpAddr, SocketAddr};

use http::{HeaderMap, header};
use services::clients::AddressBlock;

/// The address of the client behind `peer`: the last one in the chain of proxies that is not a trusted proxy itself.
///
/// `X-Forwarded-For` is used if there is one, and `Forwarded` otherwise. Where an entry cannot be read, the chain ends
/// with the proxy that has written it.
pub(crate) fn client_behind(peer: IpAddr, headers: &HeaderMap, trusted: &[AddressBlock]) -> IpAddr {
    let is_trusted = |address: IpAddr| trusted.iter().any(|block| block.contains(address));
    let mut client = peer;
    let mut reported = reported(headers).into_iter().rev();
    while is_trusted(client) {
        match reported.next().flatten() {
            Some(address) => client = address,
            None => break,
        }
    }
    client
}

/// The address that the nearest proxy reports, whoever it is.
pub(crate) fn last_reported(headers: &HeaderMap) -> Option<IpAddr> {
    reported(headers).pop().flatten()
}

/// The reported addresses, the nearest proxy's last. `None` for an entry that is not an address.
fn reported(headers: &HeaderMap) -> Vec<Option<IpAddr>> {
    let entries = |name| {
        let values = headers.get_all(name).into_iter();
        values.flat_map(|value| value.to_str().unwrap_or_default().split(','))
    };
    if headers.contains_key("x-forwarded-for") {
        return entries("x-forwarded-for").map(parse_address).collect();
    }
    let address_of = |element: &str| {
        let mut pairs = element.split(';').filter_map(|pair| pair.split_once('='));
        let (_, node) = pairs.find(|(name, _)| name.trim().eq_ignore_ascii_case("for"))?;
        parse_address(node.trim().trim_matches('"'))
    };
    entries(header::FORWARDED.as_str())
        .map(address_of)
        .collect()
}

/// Parses an address with or without a port, as in `192.0.2.7`, `192.0.2.7:80`, `2001:db8::1` or `[2001:db8::1]:80`.
fn parse_address(text: &str) -> Option<IpAddr> {
    let text = text.trim();
    let address = text.parse::<IpAddr>().ok();
    let address = address.or_else(|| Some(text.parse::<SocketAddr>().ok()?.ip()));
    address.or_else(|| text.strip_prefix('[')?.strip_suffix(']')?.parse().ok())
}

#[cfg(test)]
mod tests {
    use http::{HeaderName, HeaderValue};

    use super::*;

    /// `headers` are lines such as `forwarded: for=192.0.2.1`.
    fn client(peer: &str, headers: &'static str) -> String {
        let mut map = HeaderMap::new();
        for line in headers.lines() {
            let (name, value) = line.split_once(": ").expect("a header");
            let name = HeaderName::from_static(name);
            map.append(name, HeaderValue::from_static(value));
        }
        let trusted = ["10.0.0.0/8", "fd00::/8"].map(|block| block.parse().expect("a block"));
        client_behind(peer.parse().expect("an address"), &map, &trusted).to_string()
    }

    #[test]
    fn the_client_is_the_last_address_that_is_not_a_trusted_proxy() {
        for (peer, headers, expected) in [
            // A client cannot choose its address, neither directly nor in what a proxy appends to.
            ("192.0.2.1", "x-forwarded-for: 203.0.113.9", "192.0.2.1"),
            (
                "10.0.0.1",
                "x-forwarded-for: 203.0.113.9, 192.0.2.1",
                "192.0.2.1",
            ),
            (
                "10.0.0.1",
                "x-forwarded-for: 203.0.113.9\nx-forwarded-for: 192.0.2.1, 10.0.0.2",
                "192.0.2.1",
            ),
            // The proxy's own requests, and chains without a client.
            ("10.0.0.1", "", "10.0.0.1"),
            ("10.0.0.1", "x-forwarded-for: 10.0.0.3", "10.0.0.3"),
            // An entry that is not an address ends the chain.
            (
                "10.0.0.1",
                "x-forwarded-for: 192.0.2.1, unknown, 10.0.0.2",
                "10.0.0.2",
            ),
            (
                "10.0.0.1",
                "x-forwarded-for: [2001:db8::1]:4711",
                "2001:db8::1",
            ),
            (
                "fd00::1",
                "forwarded: for=192.0.2.60;proto=http;by=203.0.113.43",
                "192.0.2.60",
            ),
            (
                "fd00::1",
                "forwarded: for=1.1.1.1, proto=http;For=\"[2001:db8::2]:80\"",
                "2001:db8::2",
            ),
            (
                "fd00::1",
                "forwarded: for=1.1.1.1\nx-forwarded-for: 192.0.2.1",
                "192.0.2.1",
            ),
        ] {
            assert_eq!(client(peer, headers), expected, "{peer} {headers}");
        }
    }
}
