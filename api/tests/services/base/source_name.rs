//! Normalization of the names of sales sources.

use base::sources::SourceName;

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
        (long.as_str(), "ä".repeat(20)),
        (huge.as_str(), "other".to_owned()),
    ] {
        let name = SourceName::parse(text).expect("it is not blank");
        assert_eq!(name.as_str(), expected);
        assert_eq!(SourceName::parse(&expected), Some(name));
    }
    assert_eq!(SourceName::parse(" / "), None);
    assert_eq!(
        SourceName::of_link("Poster A1"),
        SourceName::parse("poster-a1")
    );
    for text in ["", "Other", "a/b/c/d", "news/ann@example.org", &long] {
        assert_eq!(SourceName::of_link(text), None, "{text}");
    }
}
