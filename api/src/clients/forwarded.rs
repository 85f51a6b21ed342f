//! The addresses that proxies report in `X-Forwarded-For` or `Forwarded` (RFC 7239).
//!
//! Each proxy appends the address of its own client, so only the entries at the right, which trusted proxies have
//! written, are reliable. Everything further left may be invented by the client.

use std::net::{IpAddr, SocketAddr};

use base::address_block::AddressBlock;
use http::{HeaderMap, HeaderName, header};

const X_FORWARDED_FOR: HeaderName = HeaderName::from_static("x-forwarded-for");

/// The address of the client behind `peer`: the last one in the chain of proxies that is not a trusted proxy itself.
///
/// `X-Forwarded-For` is used if there is one, and `Forwarded` otherwise. Where an entry cannot be read, the chain ends
/// with the proxy that has written it.
pub fn client_behind(peer: IpAddr, headers: &HeaderMap, trusted: &[AddressBlock]) -> IpAddr {
    let is_trusted = |address: IpAddr| trusted.iter().any(|block| block.contains(address));
    let mut client = peer;
    let mut reported = reported(headers);
    while is_trusted(client) {
        match reported.next().flatten() {
            Some(address) => client = address,
            None => break,
        }
    }
    client
}

/// The address that the nearest proxy reports, whether or not it is trusted.
pub(crate) fn last_reported(headers: &HeaderMap) -> Option<IpAddr> {
    reported(headers).next().flatten()
}

/// The reported addresses, the nearest proxy's first. `None` for an entry that is not an address.
fn reported(headers: &HeaderMap) -> impl Iterator<Item = Option<IpAddr>> {
    let is_plain = headers.contains_key(X_FORWARDED_FOR);
    let name = if is_plain { X_FORWARDED_FOR } else { header::FORWARDED };
    let values = headers.get_all(name).into_iter().rev();
    // Each entry is decoded alone, so that a client's invalid bytes cannot void the entry that a proxy has appended.
    let entries = values.flat_map(|value| value.as_bytes().rsplit(|byte| *byte == b','));
    entries.map(move |entry| {
        let entry = str::from_utf8(entry).ok()?;
        parse_address(if is_plain { entry } else { client_of(entry)? })
    })
}

/// The parameter `for` of an entry in `Forwarded`.
fn client_of(entry: &str) -> Option<&str> {
    let mut pairs = entry.split(';').filter_map(|pair| pair.split_once('='));
    let (_, node) = pairs.find(|(name, _)| name.trim().eq_ignore_ascii_case("for"))?;
    Some(node.trim().trim_matches('"'))
}

/// Parses an address with or without a port, as in `192.0.2.7`, `192.0.2.7:80`, `2001:db8::1` or `[2001:db8::1]:80`.
fn parse_address(text: &str) -> Option<IpAddr> {
    let text = text.trim();
    let address = text.parse::<IpAddr>().ok();
    let address = address.or_else(|| Some(text.parse::<SocketAddr>().ok()?.ip()));
    address.or_else(|| text.strip_prefix('[')?.strip_suffix(']')?.parse().ok())
}
