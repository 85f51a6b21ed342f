//! Addresses of nodes on the command line.

use std::net::{SocketAddr, ToSocketAddrs};

/// Parses `HOST:PORT`, with or without `http://` or `https://` and a slash at the end. The scheme has no
/// effect: TLS is used if the command line has certificates.
pub fn parse_address(text: &str) -> Result<SocketAddr, String> {
    resolve(text).map(|(address, _)| address)
}

/// As [`parse_address`], and the host.
pub fn resolve(text: &str) -> Result<(SocketAddr, &str), String> {
    let address = text.strip_prefix("http://").unwrap_or(text);
    let address = address.strip_prefix("https://").unwrap_or(address);
    let address = address.strip_suffix('/').unwrap_or(address);
    let found = address
        .to_socket_addrs()
        .ok()
        .and_then(|found| found.min_by_key(SocketAddr::is_ipv6));
    let host = address.rsplit_once(':').map(|(host, _)| host);
    found
        .zip(host)
        .ok_or_else(|| format!("{text:?} is not of the form http://HOST:PORT, or its host is unknown"))
}
