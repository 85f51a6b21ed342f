//! Allowed destinations of webhooks.

use base::config::destinations::Destinations;

fn allows(destinations: &Destinations, address: &str) -> bool {
    destinations.allows_address(address.parse().expect("an address"))
}

#[test]
fn only_public_addresses_are_allowed_by_default() {
    let refused = "0.0.0.0 0.1.2.3 10.0.0.0 10.255.255.255 100.64.0.0 100.127.255.255 127.0.0.1 127.255.0.9 168.63.129.16 \
        169.254.169.254 172.16.0.0 172.31.255.255 192.0.0.170 192.0.2.1 192.168.1.1 198.19.0.1 224.0.0.1 240.0.0.1 \
        255.255.255.255 :: ::1 ::10.0.0.1 ::ffff:127.0.0.1 ::ffff:8.8.8.8 64:ff9b::a00:1 64:ff9b:1::1 100::1 2001::1 \
        2001:db8::1 2002:a00:1::1 3fff::1 4000::1 fc00::1 fd00:ec2::254 fe80::1 fec0::1 ff02::1";
    for address in refused.split_whitespace() {
        assert!(!allows(&Destinations::default(), address), "{address}");
    }
    let public = "1.0.0.0 9.255.255.255 11.0.0.0 100.63.255.255 100.128.0.0 128.0.0.0 169.255.0.0 172.15.255.255 172.32.0.0 \
        192.169.0.0 223.255.255.255 2001:200::1 2003::1 2a00::1";
    for address in public.split_whitespace() {
        assert!(allows(&Destinations::default(), address), "{address}");
    }
}

#[test]
fn the_operator_allows_exactly_the_listed_blocks() {
    let blocks = ["10.1.0.0/16", "fd00::/64"].map(|block| block.parse().expect("a block"));
    let destinations = Destinations {
        allowed: blocks.to_vec(),
        allows_http: false,
    };
    for address in ["10.1.2.3", "::ffff:10.1.2.3", "fd00::9", "11.0.0.0"] {
        assert!(allows(&destinations, address), "{address}");
    }
    for address in ["10.2.0.0", "127.0.0.1", "fd00:0:0:1::", "64:ff9b::a01:203"] {
        assert!(!allows(&destinations, address), "{address}");
    }
}

#[test]
fn urls_are_checked_without_name_resolution() {
    let check = |url: &str| Destinations::default().check_url(url).map(drop);
    for url in [
        "https://a.example",
        "https://a.example:8443/b?token=c",
        "https://[2a00::1]/",
    ] {
        assert_eq!(check(url), Ok(()), "{url}");
    }
    for url in [
        "",
        "a.example",
        "https://",
        "https://:443/",
        "http://a.example",
        "ftp://a.example",
        "https://user:password@a.example",
        "https://a.example:0",
        "https://a.example:65536",
        "https://a.example/#b",
        "https://a.example/\0",
        "https://a.example/ä",
        "https://10.0.0.1",
        "https://[::1]:8443",
        "https://[fe80::1%25eth0]",
        "https://[127.0.0.1]",
    ] {
        assert!(check(url).is_err(), "{url}");
    }
}
