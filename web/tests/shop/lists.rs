//! A ticket office looks at its lists, prints the one for the door, and writes to everybody who has a ticket, without
//! scripts.

use test_server::TestServer;

use crate::browser::Browser;
use crate::{shop, signed_in, theatre};

async fn organizer(server: &TestServer, name: &str) -> Browser {
    let mut browser = Browser::new(shop(server, None));
    let token = server.token(name, "organizer").await;
    browser.cookies.insert("usher_organizer".to_owned(), token);
    browser
}

#[tokio::test]
async fn an_organizer_sees_saves_and_prints_lists() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    signed_in(&server, "ann").await.buy(&event).await;
    signed_in(&server, "ben").await.buy(&event).await;
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open(&format!("/organizer/events/{event}")).await;
    let lists = olga.tab(&page, &["Guests"]).await;
    lists.has("4 rows");
    lists.has("Stalls");
    let orders = olga.open(&format!("/organizer/events/{event}/lists?list=orders")).await;
    orders.has("2 rows");
    orders.has("272.00");

    // The filter is remembered for the next time, and what somebody was looked for by is not.
    let path = format!("/organizer/events/{event}/lists");
    let filtered = olga.open(&format!("{path}?list=sales&block=Circle&text=ann")).await;
    filtered.has("0 rows");
    let again = olga.open(&path).await;
    again.has("0 rows");
    assert!(again.html.contains("value=\"Circle\" selected"));
    let all = olga.click(&again, "Clear filters").await;
    all.has("1 row");
    all.has("272.00");
    let wrong = olga.open(&format!("{path}?from=soon")).await;
    assert_eq!(wrong.status, 422);
    wrong.has("Enter a date such as 2027-03-05.");
    assert_eq!(wrong.values("from"), ["soon"]);

    let file = olga.open(&format!("{path}/file?list=orders&format=de")).await;
    assert_eq!(file.header("content-type"), "text/csv; charset=utf-8");
    assert_eq!(file.header("cache-control"), "no-store");
    assert!(file.html.contains(";272,00;"), "{}", file.html);

    let door = olga
        .open(&format!("/organizer/events/{event}/door-list?order=seat"))
        .await;
    assert_eq!(door.html.matches("class=\"box\"").count(), 4);
    door.has("Stalls");

    let mut otto = organizer(&server, "otto").await;
    for page in ["lists", "lists/file?list=orders&format=xlsx", "door-list", "letters"] {
        let page = otto.open(&format!("/organizer/events/{event}/{page}")).await;
        assert_eq!(page.status, 404, "{}", page.path);
    }
}

#[tokio::test]
async fn an_organizer_looks_a_letter_over_before_it_is_sent() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = Browser::new(shop(&server, None));
    let page = ann.open("/signin").await;
    crate::organizer::sign_in(&server, &mut ann, &page, "ann@example.org").await;
    ann.buy(&event).await;

    let mut olga = organizer(&server, "olga").await;
    let page = olga.open(&format!("/organizer/events/{event}/letters")).await;
    let wrong = olga.press(&page, "Next: preview", &[("text", "Bring a <coat>.")]).await;
    assert_eq!(wrong.status, 422);
    wrong.has("Enter one line of at most 200 characters.");
    let subject = [("subject", "It is cold")];
    let preview = olga.press(&wrong, "Next: preview", &subject).await;
    preview.has("1 person will get this email.");
    preview.has("Bring a <coat>.");
    let edited = olga.press(&preview, "Edit text", &[]).await;
    assert_eq!(edited.values("subject"), ["It is cold"]);
    let sent = olga.press(&preview, "Send now", &[]).await;
    sent.has("Your announcement is on its way");
    sent.has("0 of 1 sent");
    // A second click, or the back button.
    olga.press(&preview, "Send now", &[]).await;
    let page = olga.open(&format!("/organizer/events/{event}/letters")).await;
    assert_eq!(page.text().matches("It is cold").count(), 1);
    let other = [("subject", "It is warm")];
    let refused = olga.press(&preview, "Send now", &other).await;
    refused.has("You have already sent an announcement from this page.");
    assert_eq!(refused.values("subject"), ["It is warm"]);
}
