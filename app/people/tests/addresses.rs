//! Parsing of email addresses, their canonical form, and the cleanup of typed or pasted ones.

use people::NotAnAddress;
use people::address::Address;

fn canonical(text: &str) -> Option<String> {
    Address::parse(text).map(|address| address.canonical())
}

#[test]
fn spellings_of_one_mailbox_have_one_canonical_form() {
    let same = [
        "ann.smith@gmail.com",
        " Ann.Smith@GMail.com ",
        "annsmith+tickets@googlemail.com",
    ];
    for text in same {
        assert_eq!(canonical(text).as_deref(), Some("annsmith@gmail.com"), "{text}");
    }
    // An accent that is a letter of its own.
    assert_eq!(canonical("re\u{301}my@example.org"), canonical("rémy@example.org"));
    // Another mailbox, for all that is known.
    assert_eq!(canonical("ann+x@Example.org").as_deref(), Some("ann+x@example.org"));
    assert_eq!(
        canonical("ann@bücher.example").as_deref(),
        Some("ann@xn--bcher-kva.example")
    );
}

#[test]
fn texts_that_are_no_addresses_are_refused() {
    let long = format!("{}@example.org", "a".repeat(250));
    for text in [
        "",
        "ann",
        "ann@",
        "@example.org",
        "ann@localhost",
        "ann@[127.0.0.1]",
        "a b@example.org",
        "ann@example.org\r\nBcc: bob@example.org",
        "Ann <ann@example.org>",
        "\"ann\"@example.org",
        "ann..b@example.org",
        "ann@exa_mple..org",
        &long,
    ] {
        assert_eq!(canonical(text), None, "{text:?}");
    }
}

#[test]
fn what_people_paste_is_one_address() {
    for text in [
        "ann@example.org",
        " ann@example.org\u{a0}",
        "ann@example.org.",
        "ann@example.org,",
        "\u{200b}ann\u{ad}@exam\u{200d}ple.org\u{feff}",
        "\u{202a}ann@example.org\u{202c}",
        "\u{2068}ann\u{2060}@example.org\u{2069}",
        "ann＠example.org",
        "ａｎｎ＠ｅｘａｍｐｌｅ．ｏｒｇ",
        "ann@example。org",
        "ann @ example.org",
        "mailto:ann@example.org",
        "MailTo:ann%40example.org?subject=Tickets",
        "<ann@example.org>",
        "Ann Smith <ann@example.org>",
        "\"Smith, Ann\" <ann@example.org>;",
        "ann@example.org <mailto:ann@example.org>",
        "“ann@example.org”",
        "(ann@example.org).",
    ] {
        let address = Address::typed(text).map(|address| address.to_string());
        assert_eq!(address.as_deref(), Ok("ann@example.org"), "{text:?}");
    }
}

#[test]
fn ambiguous_texts_are_refused_with_a_reason() {
    use NotAnAddress::{Incomplete, Letter, Several, Space};
    for (text, reason) in [
        ("", Incomplete),
        ("\u{200b}", Incomplete),
        ("ann", Incomplete),
        ("ann@example", Incomplete),
        ("ann..b@example.org", Incomplete),
        ("ann@example.org, bob@example.org", Several),
        ("ann@example.org bob@example.org", Several),
        ("ann@example.org\r\nBcc: bob@example.org", Several),
        ("ann@example.org <bob@example.org>", Several),
        ("Ann <ann@example.org>, Bob <bob@example.org>", Several),
        ("ann smith@example.org", Space),
        ("ann\u{a0}smith@example.org", Space),
        ("ann@example,org", Letter(',')),
        ("ann@@example.org", Letter('@')),
        // The first letter is Cyrillic.
        ("аnn@example.org", Letter('а')),
        ("ann@exаmple.org", Letter('а')),
    ] {
        assert_eq!(Address::typed(text), Err(reason), "{text:?}");
    }
    // Whole words of another alphabet are names of their own.
    assert!(Address::typed("анна@пример.рф").is_ok());
}

#[test]
fn addresses_that_smtp_cannot_carry_are_parsed_but_not_deliverable() {
    use NotAnAddress::{Incomplete, Letter};
    // It is too long only with the domain in ASCII.
    let long = format!("{}@{}example", "a".repeat(60), "büche.".repeat(17));
    for (text, expected) in [
        ("ann@post_box.example", Err(Letter('_'))),
        ("ann@mail+box.example", Err(Letter('+'))),
        ("ann@example.org/tickets", Err(Letter('/'))),
        ("ann@192.0.2.1", Err(Incomplete)),
        (long.as_str(), Err(Incomplete)),
        ("ann_o'neil+x@post-box.example", Ok(())),
        ("ann@163.example", Ok(())),
        ("ann@bücher.example", Ok(())),
        ("анна@пример.рф", Ok(())),
    ] {
        let address = Address::typed(text).expect(text);
        assert_eq!(address.check_deliverable(), expected, "{text}");
    }
}

#[test]
fn a_mailbox_ignores_tags_and_what_its_provider_ignores() {
    for (text, expected) in [
        ("Ann.Lee+shop+2@hotmail.de", "ann.lee@hotmail.de"),
        ("ann.lee+shop@googlemail.com", "annlee@gmail.com"),
        ("a.nn-l_ee+shop@pm.me", "annlee@proton.me"),
        ("ann-lee@ya.ru", "ann.lee@yandex.ru"),
        ("ann.lee@mac.com", "ann.lee@icloud.com"),
        ("ann-lee@gmx.de", "ann-lee@gmx.de"),
        ("ann.lee-shop-2@yahoo.com", "ann.lee@yahoo.com"),
        ("ann-shop@yahoo.co.uk", "ann@yahoo.co.uk"),
        ("ann-lee@yahoo.co.jp", "ann-lee@yahoo.co.jp"),
        ("ann-lee@yahoo.example.org", "ann-lee@yahoo.example.org"),
        ("+4930123@fax.example", "+4930123@fax.example"),
    ] {
        let address = Address::parse(text).expect(text);
        assert_eq!(address.mailbox().canonical(), expected);
    }
}
