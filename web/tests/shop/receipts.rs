//! The organizer states the tax, a buyer gets a receipt and an invoice for their company, and nothing typed is lost.

use test_server::TestServer;

use crate::browser::Browser;
use crate::organizer::long_form;
use crate::{shop, signed_in, theatre};

pub const SELLER: [(&str, &str); 6] = [
    ("name", "Old Theatre <Ltd>"),
    ("address", "Harbour Street 4"),
    ("postcode", "12345"),
    ("town", "Lindhaven"),
    ("country", "de"),
    ("vat_id", "DE123456789"),
];

#[tokio::test]
async fn a_buyer_finds_the_receipt_and_adds_the_address_of_a_company() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let own = format!("/organizer/events/{event}");
    let page = olga.open(&own).await;
    let page = olga.tab(&page, &["Prices", "Tax"]).await;
    // Tax without a reason, and a country that is none.
    let wrong = [("rate-0", "0 %"), ("country", "Germany"), ("town", "Lindhaven")];
    let refused = olga.press(&page, "Save", &wrong).await;
    assert_eq!(refused.status, 422);
    refused.has("Receipts without tax must state the reason.");
    refused.has("Enter two letters, as in DE.");
    refused.has("Enter a VAT ID or a tax number.");
    assert_eq!(refused.values("rate-0"), ["0 %"], "nothing is lost");
    let right = [&SELLER[..], &[("rate-0", "8,1 %")]].concat();
    let saved = olga.press(&refused, "Save", &right).await;
    assert_eq!(saved.path, format!("{own}/tax?done=saved"));
    saved.has("Saved.");
    let page = olga.open(&format!("{own}/tax")).await;
    assert_eq!(page.values("rate-0"), ["8.10"]);
    assert_eq!(page.values("country"), ["DE"]);

    let mut ann = signed_in(&server, "ann").await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    let form = ann.click(&checkout, "Company invoice").await;
    form.has("There is no receipt yet.");
    let back = ann.click(&form, "Back to the order").await;
    let tickets = ann.press(&back, "Pay €136", &[]).await;
    let receipts = ann.click(&tickets, "Receipt and invoice").await;
    receipts.has("€136");
    let pdf = ann.open(&format!("{}.pdf", receipts.path.trim_end_matches('s'))).await;
    assert_eq!(pdf.header("content-type"), "application/pdf");
    let company = [
        ("company", "Ost & <Sons>"),
        ("address", "Market 1"),
        ("postcode", "1010"),
        ("town", "Vienna"),
        ("country", "Austria"),
    ];
    let refused = ann.press(&receipts, "Save address", &company).await;
    assert_eq!(refused.status, 422);
    refused.has("Please check this field.");
    assert_eq!(refused.values("company"), ["Ost & <Sons>"]);
    let saved = ann.press(&refused, "Save address", &[("country", "AT")]).await;
    saved.has("Billing address saved.");
    saved.has("Cancelled receipt");
    saved.has("for accounting software (XML)");
    let order = receipts
        .path
        .trim_end_matches("/receipts")
        .replace("/o/", "/organizer/orders/");
    let office = olga.open(&order).await;
    office.has("for accounting software (XML)");
    let form = olga.click(&office, "Company invoice").await;
    let saved = olga.press(&form, "Save address", &[("town", "Graz")]).await;
    assert!(saved.path.starts_with(&order));
    assert_eq!(saved.values("town"), ["Graz"]);
    let pdf = olga.open(&format!("{order}/receipt.pdf")).await;
    assert_eq!(pdf.header("content-type"), "application/pdf");
    let replaced = olga.press(&saved, "Save address", &[("town", "Linz")]).await;
    replaced.has("Cancelled invoice");
    replaced.has("Cancellation");
}

#[tokio::test]
async fn a_draft_keeps_its_tax_until_it_is_published() {
    let server = TestServer::start().await;
    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let house = olga.open("/organizer/house").await;
    let page = olga.tab(&house, &["Tax"]).await;
    let own = [&SELLER[..], &[("rate-0", "19")]].concat();
    let saved = olga.press(&page, "Save", &own).await;
    assert_eq!(saved.path, "/organizer/house/tax?done=saved");
    let page = long_form(&mut olga).await;
    let facts = [
        ("name", "Antigone"),
        ("venue", "Barn"),
        ("zone", "Europe/Berlin"),
        ("starts", "2030-03-05T19:30"),
    ];
    let prices = olga.press(&page, "Next: prices", &facts).await;
    let lines = [
        ("section-0", "Hall"),
        ("places-0", "20"),
        ("price-0-0", "20"),
        ("type-1", "Children"),
        ("price-0-1", "10"),
    ];
    let tax = olga.press(&prices, "Tax and receipts", &lines).await;
    tax.has("Children");
    assert_eq!(tax.values("town"), ["Lindhaven"], "as the house has it");
    let rates = [
        &SELLER[..],
        &[("rate-0", "19"), ("rate-1", "7"), ("fee", "1,50"), ("rate-fee", "19")],
    ];
    let prices = olga.press(&tax, "Save", &rates.concat()).await;
    assert!(prices.path.ends_with("/prices"), "{}", prices.path);
    let preview = olga.press(&prices, "Next: preview", &[]).await;
    let event = olga.press(&preview, "Publish", &[]).await;
    let page = olga.tab(&event, &["Prices", "Tax"]).await;
    assert_eq!(page.values("rate-1"), ["7"]);
    assert_eq!(page.values("fee"), ["1.50"]);
}
