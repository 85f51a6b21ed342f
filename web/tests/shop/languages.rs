//! Built-in translations. The lint `dead_code` finds messages that no code uses.

use crate::support::TestServer;

#[test]
fn translations_have_the_messages_and_variables_of_the_english_files() {
    let mut differences = Vec::new();
    for table in web::text_tables() {
        let languages: &[&str] = match table.name.starts_with("back-office/") {
            true => &["de"],
            false => &["de", "es", "fr"],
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
