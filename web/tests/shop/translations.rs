//! Organizers write Markdown and translate their texts, and each buyer reads them in their own language.

use serde_json::{Value, json};
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::organizer::organizer;
use crate::shop;

const DESCRIPTION: &str = "A **storm**\n\n# Cast\n\n[Ann](https://example.org) <script>\n[Ben](javascript:alert(1))";

/// Fills the fields beside these originals, and presses a button.
async fn translate(browser: &mut Browser, page: &Page, button: &str, texts: &[(&str, &str)]) -> Page {
    let field = |original: &str| {
        let number = (0..50).find(|it| page.values(&format!("original-{it}")) == [original]);
        format!("text-{}", number.unwrap_or_else(|| panic!("no field for {original:?}")))
    };
    let fields: Vec<String> = texts.iter().map(|(original, _)| field(original)).collect();
    let changes = fields
        .iter()
        .zip(texts)
        .map(|(field, (_, text))| (field.as_str(), *text));
    browser.press(page, button, &changes.collect::<Vec<_>>()).await
}

#[tokio::test]
async fn a_french_buyer_reads_french_from_the_list_to_the_email_until_the_original_changes() {
    let server = TestServer::start().await;
    let change = |event: &mut Value| {
        event["name"] = json!("The Tempest");
        event["sections"] =
            json!([{"name": "Stalls", "rows": 1, "seats_per_row": 4, "price": 3000, "type_prices": [1500]}]);
        event["ticket_types"] = json!([{"name": "Adult"}, {"name": "Reduced"}]);
        event["areas"] =
            json!([{"name": "Lawn", "capacity": 9, "tiers": [{"price": 2000, "type_prices": {"Reduced": 1000}}]}]);
        event["about"] = json!({
            "starts_at": "2040-07-06T18:00:00Z", "time_zone": "Europe/Paris", "description": DESCRIPTION, "refund_rules": "No refunds for rain.",
            "questions": [{"kind": "choice", "text": "Which meal?", "options": ["Fish"], "per_order": true}],
        });
    };
    let event = server.event(change).await;
    let (own, in_shop) = (format!("/organizer/events/{event}"), format!("/e/{event}"));
    let mut olga = organizer(&server, "olga").await;
    let house = olga.open("/organizer/house").await;
    olga.press(&house, "Save", &[("name", "Barn"), ("terms", "Be on time.")])
        .await;
    let page = olga.open("/organizer/house/translations?target=fr").await;
    translate(&mut olga, &page, "Save", &[("Be on time.", "Soyez **ponctuels**.")])
        .await
        .has("Saved.");
    let page = olga.open(&format!("{own}/translations?target=fr")).await;
    let french = [
        ("The Tempest", "La Tempête\nBcc: x"),
        ("No refunds for rain.", "Pas de\r\nremboursement."),
        ("Reduced", "Tarif réduit"),
        ("Lawn", "Pelouse"),
        ("Which meal?", "Quel repas ?"),
        ("Fish", "Poisson"),
    ];
    let refused = translate(&mut olga, &page, "Save", &french).await;
    assert_eq!(refused.status, 422);
    translate(&mut olga, &refused, "Save", &[("The Tempest", "La Tempête")])
        .await
        .has("Saved.");

    let mut ann = Browser::new(shop(&server, None));
    let english = ann.open(&in_shop).await;
    english.has_not("Pelouse");
    for markup in [
        "<p class=\"lead\">A <strong>storm</strong></p>",
        "<h2>Cast</h2><p><a href=\"https://example.org\" rel=\"nofollow\">Ann</a> &#60;script&#62;<br>Ben</p>",
        "\"description\":\"A storm\\n\\nCast",
    ] {
        assert!(english.html.contains(markup), "{markup} is not in {}", english.html);
    }
    ann.language = "fr-CA";
    ann.open("/").await.has("La Tempête");
    let page = ann.open(&in_shop).await;
    for text in [
        "La Tempête",
        "Pelouse",
        "Tarif réduit",
        "Pas de remboursement.",
        "Adult",
        "A storm",
    ] {
        page.has(text);
    }

    // Requests and stored answers keep the originals.
    let token = server.sign_in("ann@example.org").await;
    server
        .patch("/api/v1/me", &token, json!({"language": "fr"}))
        .await
        .expect(200);
    ann.cookies.insert("usher_session".to_owned(), token.clone());
    let want = json!({"event_id": event, "general_admission": [{"section": "Lawn", "count": 1}]});
    let order = server.post("/api/v1/seats/reserve", &token, want).await.expect(201);
    let path = format!("/o/{}", order["order_id"].as_str().expect("an id"));
    let checkout = ann.open(&path).await;
    checkout.has("Quel repas ?");
    for option in [
        "<option value=\"Fish\">Poisson<",
        "<option value=\"Reduced\">Tarif réduit<",
    ] {
        assert!(checkout.html.contains(option), "{option} is not in {}", checkout.html);
    }
    let terms = ann.click(&checkout, "Les conditions générales de vente de Barn").await;
    assert!(
        terms.html.contains("Soyez <strong>ponctuels</strong>."),
        "{}",
        terms.html
    );
    ann.language = "en";
    let checkout = ann.open(&path).await;
    let meal = format!("o.{}", checkout.values("per_order")[0]);
    let checkout = ann
        .press(&checkout, "Pay €20", &[("type", "Reduced"), (&meal, "Fish")])
        .await;
    let tickets = ann.press(&checkout, "Pay €10", &[(&meal, "Fish")]).await;
    ann.language = "fr";
    let tickets = ann.open(&tickets.path).await;
    let mails = server.get("/dev/mails", "").await.expect(200).to_string();
    for text in ["La Tempête", "Pelouse", "Tarif réduit"] {
        tickets.has(text);
        assert!(mails.contains(text), "{text} is not in {mails}");
    }

    let details = olga.open(&own).await;
    let notice = "A text was changed after it was translated.";
    details.has_not(notice);
    let details = olga
        .press(&details, "Save", &[("refund_rules", "Refunds for rain.")])
        .await;
    details.has(notice);
    let page = ann.open(&in_shop).await;
    page.has("Refunds for rain.");
    page.has_not("Pas de remboursement.");
    let page = olga.click(&details, "Review translations").await;
    page.has("No refunds for rain. fr: Pas de remboursement.");
    let page = olga.press(&page, "Save and delete outdated translations", &[]).await;
    page.has_not("Pas de remboursement.");
    ann.open(&in_shop).await.has("La Tempête");
}

#[tokio::test]
async fn translations_are_checked_merged_and_copied_and_a_text_has_a_preview() {
    let server = TestServer::start().await;
    let change = |event: &mut Value| {
        event["about"] = json!({"starts_at": "2040-07-06T18:00:00Z", "translations": {"Gala": {"fr": "Soirée"}}});
    };
    let path = format!("/api/v1/events/{}", server.event(change).await);
    let token = server.token("olga", "organizer").await;
    let request = |texts: Value| json!({"about": {"translations": texts}});
    let long = "x ".repeat(70_000);
    for (texts, cause) in [
        (json!({"Gala": {"xx": "Fest"}}), "the language must be one of"),
        (
            json!({"Gala": {"de": "x".repeat(201)}}),
            "at most 200 printable characters",
        ),
        (json!({"Gala": {"de": "Fest\nBcc: x"}}), "must be one line"),
        (json!({long.as_str(): {"de": long}}), "at most 256 KiB"),
    ] {
        let problem = server.patch(&path, &token, request(texts)).await.expect(422);
        assert_eq!(problem["field"], "about.translations");
        assert!(problem.to_string().contains(cause), "{problem}");
    }
    server
        .patch(&path, &token, request(json!({"Gala": {"de": "Fest"}})))
        .await
        .expect(200);
    let event = server.get(&path, "").await.expect(200);
    assert_eq!(
        event["about"]["translations"],
        json!({"Gala": {"de": "Fest", "fr": "Soirée"}})
    );

    let copy = json!({"copy_of": event["event_id"], "starts_at": "2040-07-07T18:00:00Z"});
    let draft = server.keyed("/api/v1/drafts", &token, "copy", copy).await.expect(201);
    let id = draft["draft_id"].as_str().expect("an id");
    let mut olga = organizer(&server, "olga").await;
    let page = olga
        .open(&format!("/organizer/drafts/{id}/translations?target=de"))
        .await;
    translate(&mut olga, &page, "Save", &[("Gala", "")]).await.has("Saved.");
    let draft = server.get(&format!("/api/v1/drafts/{id}"), &token).await.expect(200);
    assert_eq!(
        draft["event"]["about"]["translations"],
        json!({"Gala": {"fr": "Soirée"}})
    );

    // This browser knows no `formaction`.
    let mut form = olga.open(&format!("/organizer/drafts/{id}")).await;
    assert!(form.html.contains("formaction=\"/organizer/preview\""));
    form.path = "/organizer/preview".to_owned();
    let preview = olga
        .press(&form, "Show preview in a new tab", &[("description", DESCRIPTION)])
        .await;
    assert!(
        preview.html.contains("<p>A <strong>storm</strong></p><h2>Cast</h2>"),
        "{}",
        preview.html
    );
}
