//! Limits for one client address.

use std::sync::Arc;

use api::clients::{Clients, Peer};
use base::clients::RequestRates;
use base::config::ClientLimits;
use base::metrics::Metrics;
use http::{Extensions, HeaderMap, HeaderValue};
use ledger::Timestamp;
use sale::accounts::codes::CodeCount;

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
    (Clients::new(&limits, rates, &metrics, true), metrics)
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
        clients.request_code(&extensions, &headers, CodeCount::Add, at).is_ok()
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
    assert!(connect("192.0.2.2").is_ok(), "another client is not affected");
    drop(first);
    assert!(connect("192.0.2.1").is_ok(), "a closed connection is free again");
    assert!(connect("192.0.2.1").is_ok(), "a refused connection was not counted");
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
    let _running = [begin("10.0.0.1", "192.0.2.1"), begin("10.0.0.1", "192.0.2.1")];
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
fn loopback_is_trusted_by_default_and_a_proxy_that_names_no_client_is_not_limited() {
    for (listed, proxy) in [
        (None, "127.0.0.1"),
        (None, "::1"),
        (Some(&["10.0.0.1"][..]), "10.0.0.1"),
    ] {
        let (clients, metrics) = clients(listed);
        let open = |client| {
            let (extensions, headers) = request(proxy, client);
            clients.open_stream(&extensions, &headers)
        };
        let _first = open("203.0.113.9").expect("below the limit");
        assert!(open("203.0.113.9").is_err(), "{proxy}");
        assert!(matches!(open("192.0.2.1"), Ok(Some(_))), "{proxy}");
        let unnamed = [open(""), open("")];
        assert!(unnamed.iter().all(|slot| matches!(slot, Ok(None))), "{proxy}");
        // All buyers would count as one if these are a tunnel or a load balancer.
        for reported in [
            "127.0.0.1",
            "192.0.2.7, 10.0.0.5",
            "::ffff:172.16.0.5",
            "100.64.0.5",
            "fd00::5",
        ] {
            let is_limited = open(reported).expect("the first").is_some();
            assert_eq!(is_limited, listed.is_some(), "{proxy}: {reported}");
        }
        let counted = "usher_api_client_limit_exceeded_total{kind=\"streams\"} 1\n";
        assert!(metrics.render().contains(counted), "{}", metrics.render());
    }
}
