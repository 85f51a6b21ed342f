//! Normalization of the names of sales sources.

use std::collections::BTreeSet;

use base::sources::{NAME_PART_BYTES_MAX, SourceName};

#[test]
fn any_text_becomes_a_short_plain_name_that_stays_as_it_is() {
    let (long, huge) = ("ä".repeat(30), "a".repeat(5_000));
    for (text, expected) in [
        (
            "Instagram/Paid Social/Frühling",
            "instagram/paid-social/frühling".to_owned(),
        ),
        ("=HYPERLINK(\"x\")", "hyperlink-x".to_owned()),
        ("-2+3", "2-3".to_owned()),
        ("news/ann@example.org/+49 171 1234567", "news".to_owned()),
        ("ann%40example.org", "other".to_owned()),
        ("a/b/c/d", "a/b/c-d".to_owned()),
        ("İ<b>", "i-b".to_owned()),
        (long.as_str(), "ä".repeat(17) + "-pprmp"),
        (huge.as_str(), "other".to_owned()),
    ] {
        let name = SourceName::parse(text).expect("it is not blank");
        assert_eq!(name.as_str(), expected);
        assert_eq!(SourceName::parse(&expected), Some(name));
    }
    assert_eq!(SourceName::parse(" / "), None);
    assert_eq!(SourceName::of_link("Poster A1"), SourceName::parse("poster-a1"));
    for text in ["", "Other", "a/b/c/d", "news/ann@example.org", &long] {
        assert_eq!(SourceName::of_link(text), None, "{text}");
    }
}

#[test]
fn campaigns_with_long_numbers_or_names_stay_apart() {
    let mut names = BTreeSet::new();
    for (campaign, start) in [
        ("4f1c9a20d7-EMAIL_CAMPAIGN_2027_01_05", "email-campaign-2027-01-05-"),
        ("b83e02c6a1-EMAIL_CAMPAIGN_2027_01_05", "email-campaign-2027-01-05-"),
        ("spring 20270105 1030", "spring-20270105-"),
        ("120210000000000001", ""),
        ("120210000000000002", ""),
        ("call 0171 1234567", "call-"),
        (
            "newsletter-for-the-friends-of-the-theatre-january",
            "newsletter-for-the-friends-of-the-",
        ),
        (
            "newsletter-for-the-friends-of-the-theatre-february",
            "newsletter-for-the-friends-of-the-",
        ),
    ] {
        let name = SourceName::parse(campaign).expect("it is not blank");
        let checksum = name.as_str().strip_prefix(start).expect(campaign);
        assert!(
            checksum.len() == 5 && checksum.bytes().all(|it| it.is_ascii_lowercase()),
            "{name:?}"
        );
        assert!(name.as_str().len() <= NAME_PART_BYTES_MAX);
        assert_eq!(SourceName::of_link(name.as_str()).as_ref(), Some(&name));
        assert_eq!(SourceName::of_link(campaign), None);
        assert!(names.insert(name.as_str().to_owned()), "{campaign}");
    }
}
