//! Blocks of IP addresses.

use std::net::IpAddr;

use base::address_block::{AddressBlock, InvalidBlock};

fn block(text: &str) -> AddressBlock {
    text.parse().expect(text)
}

fn address(text: &str) -> IpAddr {
    text.parse().expect(text)
}

#[test]
fn a_block_contains_the_addresses_with_its_prefix() {
    for (text, inside, outside) in [
        ("10.0.0.0/8", "10.255.0.1", "11.0.0.0"),
        ("192.0.2.7", "192.0.2.7", "192.0.2.8"),
        ("192.0.2.7/31", "::ffff:192.0.2.6", "192.0.2.8"),
        ("0.0.0.0/0", "203.0.113.9", "::1"),
        ("::/0", "2001:db8::1", "127.0.0.1"),
        ("2001:db8::/32", "2001:db8:ffff::1", "2001:db9::1"),
    ] {
        assert!(block(text).contains(address(inside)), "{text} {inside}");
        assert!(!block(text).contains(address(outside)), "{text} {outside}");
    }
    for invalid in [
        "",
        "10.0.0.0/33",
        "::/129",
        "10.0.0/8",
        "proxy",
        "::ffff:10.0.0.0/104",
        "1.2.3.4/",
    ] {
        assert_eq!(invalid.parse::<AddressBlock>(), Err(InvalidBlock), "{invalid}");
    }
}

#[test]
fn a_client_is_one_ipv4_address_or_a_56_bit_block_of_ipv6() {
    let client = |text| AddressBlock::of_client(address(text));
    assert_eq!(client("192.0.2.7").to_string(), "192.0.2.7/32");
    assert_eq!(client("192.0.2.7"), client("::ffff:192.0.2.7"));
    assert_ne!(client("192.0.2.7"), client("192.0.2.8"));
    assert_eq!(client("2001:db8:1:aabb::1"), client("2001:db8:1:aacc:9::2"));
    assert_ne!(client("2001:db8:1:aabb::1"), client("2001:db8:1:bbbb::1"));
}
