//! Settings and links of a shop's legal pages.

use base::legal::{Legal, LegalPage, Statement};
use locale::Language;

#[test]
fn a_statement_is_an_address_or_a_text() {
    let at = |address: &str| Ok(Statement::At(address.to_owned()));
    for (given, expected) in [
        ("https://a.example/imprint", at("https://a.example/imprint")),
        (" ask@a.example ", at("mailto:ask@a.example")),
        (
            "Old Theatre\n\nHarbour Street 4",
            Ok(Statement::Text("Old Theatre\n\nHarbour Street 4".to_owned())),
        ),
    ] {
        assert_eq!(Statement::parse(given), expected, "{given}");
    }
    for wrong in [
        "",
        " ",
        "www.a.example/imprint",
        "htps://a.example",
        "https://",
        "https://a.example/my imprint",
        "@a.example",
        "imprint.txt",
    ] {
        assert!(Statement::parse(wrong).is_err(), "{wrong}");
    }
}

#[test]
fn mails_have_no_links_without_an_address() {
    let page = Statement::At("https://a.example/terms".to_owned());
    let text = Statement::Text("Old Theatre, Lindhaven".to_owned());
    let legal = Legal(vec![(LegalPage::Imprint, text), (LegalPage::Terms, page)]);
    let links = |url| legal.mail_links(Language::DE, url);
    let terms = ("AGB", "https://a.example/terms".to_owned());
    assert_eq!(links(None), std::slice::from_ref(&terms));
    let imprint = ("Impressum", "https://b.example/imprint".to_owned());
    assert_eq!(links(Some("https://b.example")), [imprint, terms]);
}
