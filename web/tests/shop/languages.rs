//! Built-in translations. The lint `dead_code` finds messages that no code uses.

use serde_json::{Value, json};
use test_server::TestServer;

use crate::browser::Browser;

#[test]
fn translations_have_the_messages_and_variables_of_the_english_files() {
    let mut differences = Vec::new();
    for table in web::text_tables() {
        let languages: &[&str] = if table.name.starts_with("back-office/") {
            &["de"]
        } else {
            &["de", "es", "fr"]
        };
        differences.extend(languages.iter().flat_map(|code| table.differences(code)));
    }
    assert!(differences.is_empty(), "{differences:#?}");
}

#[tokio::test]
async fn the_back_office_offers_only_languages_that_it_has() {
    let server = TestServer::start().await;
    let mut browser = crate::organizer::organizer(&server, "olga").await;
    browser.language = "fr-FR, de;q=0.5";
    for (path, code, offers_spanish) in [("/", "fr", true), ("/organizer", "de", false)] {
        let html = browser.open(path).await.html;
        assert!(html.contains(&format!("<html lang=\"{code}\"")), "{html}");
        assert_eq!(html.contains("Español"), offers_spanish, "{path}");
    }
}

#[tokio::test]
async fn prices_have_the_separators_of_the_buyers_region() {
    let server = TestServer::start().await;
    let change = |event: &mut Value| {
        event["currency"] = json!("MXN");
        event["sections"] = json!([{"name": "Floor", "capacity": 20, "price": 150_050}]);
    };
    let event = server.event(change).await;
    let path = format!("/e/{event}");
    let mut browser = Browser::new(crate::shop(&server, None));
    for (accepted, shown) in [("es-ES", "1.500,50"), ("es-MX,es;q=0.9", "1,500.50")] {
        browser.language = accepted;
        let page = browser.open(&path).await;
        page.has(shown);
        assert!(page.html.contains("<html lang=\"es\""), "{accepted}");
        assert!(!page.html.contains("Español"), "{accepted}");
    }

    // A language that is chosen in the footer has the browser's region too, and emails follow it.
    let ann = server.sign_in("ann@example.org").await;
    browser.language = "en, es-MX;q=0.5";
    browser.cookies.insert("usher_session".to_owned(), ann.clone());
    let english = browser.open(&path).await;
    let spanish = browser.press(&english, "Español", &[]).await;
    spanish.has("1,500.50 MXN");
    let me = server.get("/api/v1/me", &ann).await.expect(200);
    assert_eq!(me["locale"], "es-MX");
    let want = json!({"general_admission": [{"section": "Floor", "count": 1}]});
    server.buy(&event, &ann, want).await;
    let mails = server.get("/dev/mails", "").await.expect(200).to_string();
    assert!(mails.contains("1,500.50"), "{mails}");
}
