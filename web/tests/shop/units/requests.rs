//! Unit tests of the checks of a visitor's request: origin, cookies, language, paths and source.

use base::sources::SourceName;
use http::{HeaderMap, HeaderName, HeaderValue, header};
use locale::Language;
use web::for_tests::{Cookies, SitePart, Source, encode, is_same_origin, own_path, preferred};

#[test]
fn only_forms_of_the_shops_own_pages_are_accepted() {
    let cases: [(&[(&'static str, &'static str)], bool); 9] = [
        (&[("sec-fetch-site", "same-origin")], true),
        (&[("sec-fetch-site", "none")], true),
        (&[("sec-fetch-site", "same-site")], false),
        (&[("sec-fetch-site", "cross-site")], false),
        (&[("host", "a.example"), ("origin", "http://a.example")], true),
        (&[("host", "a.example"), ("origin", "http://b.example")], false),
        (&[("host", "a.example"), ("origin", "null")], false),
        (&[("host", "10.0.0.1"), ("origin", "https://shop.example")], true),
        (&[("host", "a.example")], false),
    ];
    for (lines, expected) in cases {
        let line = |(name, value): &(&'static str, &'static str)| {
            (HeaderName::from_static(name), HeaderValue::from_static(value))
        };
        let headers = lines.iter().map(line).collect();
        for public_url in ["https://shop.example", "https://shop.example:443"] {
            let actual = is_same_origin(&headers, Some(public_url));
            assert_eq!(actual, expected, "{public_url} {lines:?}");
        }
    }
}

#[test]
fn a_secure_cookie_has_the_host_prefix_and_is_read_by_it() {
    let cookies = Cookies {
        has_prefix: true,
        secure: true,
    };
    let set = cookies.write("session", "a.b-c_d", 60).expect("plain");
    assert_eq!(
        set.to_str().expect("text"),
        "__Host-usher_session=a.b-c_d; Path=/; Max-Age=60; HttpOnly; SameSite=Lax; Secure"
    );
    let mut headers = HeaderMap::new();
    let sent = "usher_session=forged; __Host-usher_session=a.b-c_d";
    headers.insert(header::COOKIE, HeaderValue::from_static(sent));
    assert_eq!(cookies.read(&headers, "session"), Some("a.b-c_d"));
    assert_eq!(cookies.read(&headers, "other"), None);
}

#[test]
fn a_cookie_is_found_beside_those_of_other_sites() {
    let cookies = Cookies {
        has_prefix: false,
        secure: false,
    };
    let sent = b"town=M\xc3\xbcnchen; usher_sessions=1; usher_session=a.b; flag; old=M\xfcnchen";
    let sent = HeaderValue::from_bytes(sent).expect("a header");
    let headers = HeaderMap::from_iter([(header::COOKIE, sent)]);
    assert_eq!(cookies.read(&headers, "session"), Some("a.b"));
}

#[test]
fn values_that_could_add_attributes_are_refused() {
    let cookies = Cookies {
        has_prefix: false,
        secure: false,
    };
    for value in ["a;b", "a b", "a\r\nb", "ä", "a=b", "a,b"] {
        assert_eq!(cookies.write("x", value, 1), None, "{value:?}");
    }
}

#[test]
fn a_page_belongs_to_one_area_also_while_its_form_waits() {
    for path in [
        "/organizer",
        "/organizer/new",
        "/organizer?after=1",
        "/resume?to=%2Forganizer%2Fnew",
    ] {
        assert_eq!(SitePart::of(path), SitePart::Organizer, "{path}");
    }
    for path in [
        "/",
        "/organizers",
        "/e/organizer",
        "/resume",
        "/resume?to=%2Fe%2F1",
        "/resume?to=%2Fresume%3Fto%3D%252Forganizer",
    ] {
        assert_eq!(SitePart::of(path), SitePart::Shop, "{path}");
    }
}

#[test]
fn the_preferred_known_language_is_used() {
    for (accepted, expected) in [
        ("", Language::EN),
        ("de", Language::DE),
        ("de-AT,de;q=0.9,en;q=0.8", Language::DE),
        ("fr, de;q=0.5, en;q=0.7", Language::EN),
        ("de;q=0, fr", Language::EN),
        ("\u{e4}", Language::EN),
    ] {
        assert_eq!(preferred(accepted, SitePart::Organizer), expected, "{accepted}");
    }
    for (accepted, expected) in [
        ("fr-CA, de;q=0.5", "fr"),
        ("en-us", "en-US"),
        ("en-GB", "en"),
        ("es-MX,es;q=0.9", "es-MX"),
        ("it, de; q=0.5", "de"),
        ("frr", "en"),
    ] {
        assert_eq!(preferred(accepted, SitePart::Shop).code(), expected);
    }
}

#[test]
fn only_paths_of_this_site_are_followed() {
    for own in ["/", "/e/1/seats?section=A%20B#list"] {
        assert_eq!(own_path(own), own);
    }
    for foreign in [
        "",
        "//evil.example",
        "/\\evil.example",
        "https://evil.example",
        "evil",
        "/\t/evil.example",
        "/a\r\nset-cookie: x",
        "javascript:alert(1)",
    ] {
        assert_eq!(own_path(foreign), "/", "{foreign:?}");
    }
}

#[test]
fn encoded_text_stays_one_segment() {
    assert_eq!(encode("Loge 1/2 & ü"), "Loge%201%2F2%20%26%20%C3%BC");
}

#[test]
fn only_the_addresses_of_a_purchase_get_the_source() {
    let source = Source::new(SourceName::parse("a/b").expect("a name"), Some(0x1f), None);
    // The source is expected between the brackets.
    let page = concat!(
        r#"<meta http-equiv="refresh" content="5;url=/e/x/queue[?]"><a class="ä" href="/?q=1&#38;p=2[&#38;]#top">"#,
        r#"<div class="time" data-then="/o/1?[]"><form method="post" action="/language[?]"></form>"#,
        r##"<a href="#main"><a href="//host/"><a href="https://host/"><a href="/my"><a href="/e/x/opening.ics">"##,
        r#"<a href="/e/x?a=1&#38;src=own"><p> href="/e/x"</p><a "#,
    );
    let (mut plain, mut expected) = (page.to_owned(), page.to_owned());
    for separator in ["?", "&#38;", ""] {
        let gap = format!("[{separator}]");
        plain = plain.replace(&gap, "");
        expected = expected.replace(&gap, &format!("{separator}src=a%2Fb~1f"));
    }
    assert_eq!(source.in_page(&plain), expected);
    assert_eq!(
        source.in_page("<form><input>"),
        r#"<form><input type="hidden" name="src" value="a/b~1f"><input>"#
    );
}
