//! The client's address behind proxies.

use api::parts::client_behind;
use http::{HeaderMap, HeaderName, HeaderValue};

/// `headers` are lines such as `forwarded: for=192.0.2.1`.
fn client(peer: &str, headers: &'static str) -> String {
    let mut map = HeaderMap::new();
    for line in headers.lines() {
        let (name, value) = line.split_once(": ").expect("a header");
        let name = HeaderName::from_static(name);
        let latin_1: Vec<u8> = value.chars().map(|it| it.try_into().expect("Latin-1")).collect();
        map.append(name, HeaderValue::from_bytes(&latin_1).expect("a value"));
    }
    let trusted = ["10.0.0.0/8", "fd00::/8"].map(|block| block.parse().expect("a block"));
    client_behind(peer.parse().expect("an address"), &map, &trusted).to_string()
}

#[test]
fn the_client_is_the_last_address_that_is_not_a_trusted_proxy() {
    for (peer, headers, expected) in [
        // A client cannot choose its address, neither directly nor in what a proxy appends to.
        ("192.0.2.1", "x-forwarded-for: 203.0.113.9", "192.0.2.1"),
        ("10.0.0.1", "x-forwarded-for: 203.0.113.9, 192.0.2.1", "192.0.2.1"),
        (
            "10.0.0.1",
            "x-forwarded-for: 203.0.113.9\nx-forwarded-for: 192.0.2.1, 10.0.0.2",
            "192.0.2.1",
        ),
        ("10.0.0.1", "x-forwarded-for: é, 192.0.2.1", "192.0.2.1"),
        ("10.0.0.1", "forwarded: for=é, for=192.0.2.1", "192.0.2.1"),
        // The proxy's own requests, and chains without a client.
        ("10.0.0.1", "", "10.0.0.1"),
        ("10.0.0.1", "x-forwarded-for: 10.0.0.3", "10.0.0.3"),
        // An entry that is not an address ends the chain.
        ("10.0.0.1", "x-forwarded-for: 192.0.2.1, unknown, 10.0.0.2", "10.0.0.2"),
        ("10.0.0.1", "x-forwarded-for: [2001:db8::1]:4711", "2001:db8::1"),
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
