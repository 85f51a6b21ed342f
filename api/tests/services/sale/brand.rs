//! Links in HTML emails, and the legal pages of a house's brand.

use std::sync::Arc;

use base::config::domains::Domain;
use base::legal::{Legal, LegalPage, Statement};
use catalogue::House;
use locale::Language;
use people::HouseId;
use sale::brand::{Brand, Site};
use sale::email::paragraphs;

#[test]
fn only_addresses_become_links_and_text_stays_text() {
    let link = |address: &str| format!("<a href=\"{address}\" style=\"color:#14171c\">{address}</a>");
    for (text, html) in [
        ("a <b>bold</b>\nline", "a &lt;b&gt;bold&lt;/b&gt;<br>line".to_owned()),
        (
            "See (https://a.example/x?a=1&b=2).",
            format!("See ({}).", link("https://a.example/x?a=1&amp;b=2")),
        ),
        (
            "http://a.example/\"onclick=\"x https://b.example",
            format!(
                "{} {}",
                link("http://a.example/&quot;onclick=&quot;x"),
                link("https://b.example")
            ),
        ),
        (
            "javascript:alert(1) https://",
            "javascript:alert(1) https://".to_owned(),
        ),
    ] {
        let paragraph = format!("<p style=\"margin:0 0 16px\">{html}</p>");
        assert_eq!(paragraphs(text), paragraph);
    }
}

#[test]
fn the_operators_legal_pages_stand_in_for_those_that_the_house_lacks() {
    let shop = Legal(vec![
        (
            LegalPage::Imprint,
            Statement::At("https://shop.example/imprint".to_owned()),
        ),
        (LegalPage::Terms, Statement::Text("Our terms".to_owned())),
        (LegalPage::Contact, Statement::At("mailto:ask@shop.example".to_owned())),
    ]);
    let profile = Arc::new(House {
        imprint: "Old Theatre\n\nHarbour Street 4".to_owned(),
        privacy: "https://theatre.example/privacy".to_owned(),
        ..House::default()
    });
    let links = |site, url| {
        let profile = profile.clone();
        let links = Brand::new(profile, site).legal_links(&shop, Language::EN, url);
        Vec::from_iter(links.iter().map(|(title, url)| format!("{title} {url}")))
    };
    let shared = [
        "Legal notice https://shop.example/imprint?organizer=ab",
        "Privacy https://theatre.example/privacy",
        "Terms https://shop.example/terms?organizer=ab",
        "Contact mailto:ask@shop.example",
    ];
    assert_eq!(links(Site::Shared("ab".to_owned()), "https://shop.example"), shared);
    let domain = Domain::new(HouseId(1), "https://theatre.example").expect("a domain");
    let own = ["Legal notice /imprint", shared[1], "Terms /terms"];
    assert_eq!(links(Site::Own(Arc::new(domain)), ""), own);
}
