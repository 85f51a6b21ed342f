//! Web origins.

use base::origin::Origin;

#[test]
fn a_setting_is_the_origin_that_browsers_send_however_its_port_and_address_are_written() {
    for (setting, sent) in [
        ("https://tickets.example", "https://tickets.example"),
        ("https://tickets.example:443", "https://tickets.example"),
        ("http://tickets.example:80", "http://tickets.example"),
        ("http://tickets.example:443", "http://tickets.example:443"),
        ("https://tickets.example:08443", "https://tickets.example:8443"),
        ("https://xn--bhne-0ra.example", "https://xn--bhne-0ra.example"),
        ("http://192.0.2.1:8080", "http://192.0.2.1:8080"),
        ("https://[2001:0db8:0:0:0:0:0:1]", "https://[2001:db8::1]"),
    ] {
        let origin = Origin::parse_setting(setting).expect(setting);
        assert_eq!(origin.to_string(), sent);
        assert_eq!(Origin::parse(sent), Some(origin));
    }
}

#[test]
fn an_origin_is_only_scheme_host_and_port_and_a_setting_is_also_plain() {
    for text in [
        "",
        "null",
        "a.example",
        "ftp://a.example",
        "https://",
        "https://a.example:65536",
        "https://a.example/shop",
        "https://a.example?b",
        "https://a.example#b",
        "https://b@a.example",
    ] {
        assert_eq!(Origin::parse(text), None, "{text}");
    }
    for text in [
        "https://a.example/",
        "https://A.example",
        "https:a.example",
        " https://a.example",
        "https://bühne.example",
    ] {
        assert!(Origin::parse(text).is_some(), "{text}");
        assert_eq!(Origin::parse_setting(text), None, "{text}");
    }
}

#[test]
fn a_host_header_may_name_the_default_port() {
    let origin = Origin::parse("https://a.example").expect("an origin");
    for host in ["a.example", "A.example", "a.example:443"] {
        assert!(origin.matches_host_header(host), "{host}");
    }
    for host in ["", "b.example", "a.example:80", "b.example@a.example"] {
        assert!(!origin.matches_host_header(host), "{host}");
    }
}
