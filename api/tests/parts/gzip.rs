//! Negotiation of gzip.

use api::gzip::is_accepted;
use http::{HeaderMap, HeaderValue, header};

#[test]
fn a_client_states_its_codings_with_weights() {
    for (line, expected) in [
        ("gzip", true),
        ("gzip, deflate, br", true),
        ("br;q=1.0, GZIP;q=0.8", true),
        ("*", true),
        ("", false),
        ("br", false),
        ("identity", false),
        ("gzip;q=0", false),
        ("gzip; q=0.000, *", false),
        ("*;q=0", false),
    ] {
        let line = (header::ACCEPT_ENCODING, HeaderValue::from_static(line));
        let headers = HeaderMap::from_iter([line.clone()]);
        assert_eq!(is_accepted(&headers), expected, "{line:?}");
    }
    assert!(!is_accepted(&HeaderMap::new()));
}
