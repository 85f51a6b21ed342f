//! Rendering of Markdown as HTML and plain text.

use base::markdown::render;

const DEPTH_MAX: usize = 12;

#[test]
fn markup_becomes_html_and_plain_text() {
    let source = "### Cast\n\n**Anna** and *Ben*\nat [the hall](https://example.org/?a=1&b=2)\n\n\
        ##### Times\n\n- one\n- <box@example.org>\n\n# End";
    let text = render(source, 2);
    assert_eq!(
        text.html,
        "<h2>Cast</h2><p><strong>Anna</strong> and <em>Ben</em><br>at \
        <a href=\"https://example.org/?a=1&#38;b=2\" rel=\"nofollow\">the hall</a></p><h3>Times</h3><ul><li>one</li>\
        <li><a href=\"mailto:box@example.org\" rel=\"nofollow\">box@example.org</a></li></ul><h2>End</h2>"
    );
    let rest = "\n\nTimes\n\n- one\n- box@example.org\n\nEnd";
    assert_eq!(text.words, format!("Cast\n\nAnna and Ben\nat the hall{rest}"));
    assert_eq!(
        text.plain,
        format!("Cast\n\nAnna and Ben\nat the hall (https://example.org/?a=1&b=2){rest}")
    );
}

#[test]
fn plain_texts_keep_their_meaning() {
    for source in [
        "One line\nand another.\n\nA paragraph & more: 3 < 4.",
        "Für Besucher*innen und Künstler*innen",
        "3. Oktober\n10. Oktober",
        "Rock`n`Roll",
        "The band\n\n+ Support",
    ] {
        assert_eq!(render(source, 2).plain, source);
    }
    assert!(render("3. Oktober\n10. Oktober", 2).html.contains("<li value=\"10\">"));
}

#[test]
fn html_pictures_and_other_schemes_stay_text() {
    for (source, html) in [
        (
            "<script>\nalert(1)\n</script>",
            "<p>&#60;script&#62;<br>alert(1)<br>&#60;/script&#62;</p>",
        ),
        ("a <b onclick=x>b", "<p>a &#60;b onclick=x&#62;b</p>"),
        (
            "[a](javascript:alert(1)) [b](JavaScript&#58;x) [c](//example.org) [d](data:,x)",
            "<p>a b c (//example.org) d</p>",
        ),
        (
            "![Map](https://example.org/\"m)",
            "<p><a href=\"https://example.org/&#34;m\" rel=\"nofollow\">Map</a></p>",
        ),
    ] {
        assert_eq!(render(source, 2).html, html);
    }
}

#[test]
fn an_address_without_a_known_scheme_is_linked_or_stays_visible() {
    let text = render("[Travel](www.example.org/travel)", 2);
    assert_eq!(
        text.html,
        "<p><a href=\"https://www.example.org/travel\" rel=\"nofollow\">Travel</a></p>"
    );
    assert_eq!(text.plain, "Travel (www.example.org/travel)");
    for (source, shown) in [
        ("[Travel](example.org/travel)", "Travel (example.org/travel)"),
        ("[Travel](htps://example.org)", "Travel (htps://example.org)"),
        ("[Ask](box@example.org)", "Ask (box@example.org)"),
        ("![](plan.png)", "plan.png"),
        ("<ftp://example.org>", "ftp://example.org"),
        ("[Soon]()", "Soon"),
    ] {
        let text = render(source, 2);
        assert_eq!(text.html, format!("<p>{shown}</p>"));
        assert_eq!(text.plain, shown);
    }
}

#[test]
fn nesting_and_expansion_are_bounded() {
    let nested = render(&format!("{}deep", "> ".repeat(5_000)), 2);
    assert_eq!(nested.html.matches("<blockquote>").count(), DEPTH_MAX);
    assert_eq!(nested.words, "deep");
    let repeated = format!("{}\n\n[a]: https://{}", "[a] ".repeat(1_000), "x".repeat(5_000));
    assert!(render(&repeated, 2).html.len() < 4 * repeated.len());
}
