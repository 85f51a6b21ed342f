//! The group and the owner of a host.

use mail_domains::names::Unlistable;
use mail_domains::{MailDomains, Owner};

fn assert_groups(domains: &MailDomains, cases: &[(&str, &str)]) {
    for &(host, group) in cases {
        let found = (domains.owner(host), domains.group(host));
        assert_eq!(found, (Owner::Private, Some(group)), "{host}");
    }
}

#[test]
fn a_group_is_the_domain_that_was_bought_from_a_registry() {
    let cases = [
        ("fanpost-box.com", "fanpost-box.com"),
        ("a.b.fanpost-box.com", "fanpost-box.com"),
        ("x.shop.co.uk", "shop.co.uk"),
        ("a.ring.test", "ring.test"),
        ("a.xn--bcher-kva.xn--p1ai", "xn--bcher-kva.xn--p1ai"),
        // `*.ck` is a suffix, except for `www.ck`.
        ("a.shop.co.ck", "shop.co.ck"),
        ("a.www.ck", "www.ck"),
        // Suffixes of the private section, also nested and with wildcards.
        ("ann.duckdns.org", "duckdns.org"),
        ("duckdns.org", "duckdns.org"),
        ("a.ann.de.eu.org", "eu.org"),
        ("a.b.compute.amazonaws.com", "amazonaws.com"),
        ("compute.amazonaws.com", "amazonaws.com"),
        ("ann.myspreadshop.co.uk", "myspreadshop.co.uk"),
        // A suffix can have mailboxes itself.
        ("gov.uk", "gov.uk"),
    ];
    assert_groups(&MailDomains::default(), &cases);
}

#[test]
fn a_name_that_resembles_a_listed_one_is_private() {
    let cases = [
        ("gmail.xyz", "gmail.xyz"),
        ("mygmail.com", "mygmail.com"),
        ("gmail.com.ring.net", "ring.net"),
        ("students.fanpost-box.com", "fanpost-box.com"),
        ("uni-fanpost.de", "uni-fanpost.de"),
        ("fanpost.edu.pl", "fanpost.edu.pl"),
        ("ox.ac.uk.ring.net", "ring.net"),
    ];
    assert_groups(&MailDomains::default(), &cases);
}

#[test]
fn a_subdomain_at_a_provider_is_one_group_with_all_below_it() {
    let cases = [
        ("ann.fastmail.com", "ann.fastmail.com"),
        ("a.b.ann.fastmail.com", "ann.fastmail.com"),
        ("ben.fastmail.com", "ben.fastmail.com"),
        ("a.ring.example.com", "ring.example.com"),
    ];
    assert_groups(&MailDomains::default(), &cases);
}

#[test]
fn providers_universities_and_examples_have_no_group() {
    let domains = MailDomains::default();
    for (host, owner) in [
        ("gmail.com", Owner::Provider),
        ("example.com", Owner::Provider),
        ("example.net", Owner::Provider),
        ("example.org", Owner::Provider),
        ("ethz.ch", Owner::University),
        ("student.ethz.ch", Owner::University),
        ("a.balliol.ox.ac.uk", Owner::University),
    ] {
        let found = (domains.owner(host), domains.group(host));
        assert_eq!(found, (owner, None), "{host}");
    }
}

/// Existing accounts can have hosts that no mail server accepts.
#[test]
fn a_malformed_host_has_a_group() {
    let domains = MailDomains::default();
    for host in ["", ".", "..", "com", ".com", "a..com", "gmail.com.", "a.eu.org.", "ä.ö"] {
        assert!(domains.group(host).is_some(), "{host:?}");
    }
}

#[test]
fn an_added_provider_matches_exactly_and_an_added_university_with_its_subdomains() {
    let mut domains = MailDomains::default();
    assert_eq!(domains.add_provider("post.test"), Ok(()));
    assert_eq!(domains.add_university("campus.test"), Ok(()));
    assert_eq!(domains.owner("post.test"), Owner::Provider);
    assert_eq!(domains.owner("law.campus.test"), Owner::University);
    assert_groups(&domains, &[("a.ann.post.test", "ann.post.test")]);
}

#[test]
fn a_suffix_or_a_malformed_name_is_not_added() {
    let mut domains = MailDomains::default();
    for (names, why) in [
        (&["com", "ac.uk", "eu.org"][..], Unlistable::PublicSuffix),
        (
            &[
                "",
                "Post.test",
                "@post.test",
                "*.post.test",
                ".edu",
                "post.test.",
                "bücher.test",
            ],
            Unlistable::Malformed,
        ),
    ] {
        for name in names {
            assert_eq!(domains.add_provider(name), Err(why), "{name}");
            assert_eq!(domains.add_university(name), Err(why), "{name}");
            assert_eq!(domains.owner(name), Owner::Private, "{name}");
        }
    }
}
