//! A confirmation applies what its page has shown, and a form that is loaded and sent again creates nothing twice.

use catalogue::backend::Backend;
use test_server::TestServer;

use crate::browser::Browser;
use crate::counter::{PROPOSE, counter};
use crate::{shop, theatre};

/// A browser of the organizer, and the path of a theatre in the back office.
async fn office(server: &TestServer) -> (Browser, String) {
    let event = theatre(server).await;
    let mut olga = Browser::new(shop(server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    (olga, format!("/organizer/events/{event}"))
}

#[tokio::test]
async fn a_price_that_is_typed_after_the_review_is_reviewed_again() {
    let server = TestServer::start().await;
    let (mut olga, event) = office(&server).await;
    let path = format!("{event}/correct");
    let form = olga.open(&path).await;
    let review = olga.press(&form, "Review changes", &[("price-0-0", "55")]).await;
    let again = olga.press(&review, "Apply changes", &[("price-0-0", "5")]).await;
    again.has("Nothing was done");
    again.has("€5 instead of €68");
    assert_eq!(olga.open(&path).await.values("price-0-0"), ["68"]);
    olga.press(&again, "Apply changes", &[]).await;
    assert_eq!(olga.open(&path).await.values("price-0-0"), ["5"]);
}

#[tokio::test]
async fn the_back_button_finds_the_key_of_each_creating_form_and_an_old_bookmark_does_not() {
    let server = TestServer::start().await;
    let (mut olga, event) = office(&server).await;
    let of_event = ["vouchers", "phases", "letters", "production", "reservations", "guests"];
    let of_event = of_event.map(|end| format!("{event}/{end}"));
    let of_house = ["new", "closings", "house/webhooks/new"].map(|end| format!("/organizer/{end}"));
    for path in of_event.into_iter().chain(of_house) {
        let page = olga.open(&path).await;
        let key = page.values("key");
        assert_eq!(page.path, format!("{path}?key={}", key[0]));
        assert_eq!(olga.open(&page.path).await.values("key"), key);
        assert_ne!(olga.open(&path).await.values("key"), key);
        let old = format!("{:032x}", 1);
        assert_ne!(olga.open(&format!("{path}?key={old}")).await.values("key")[0], old);
    }
}

#[tokio::test]
async fn a_new_event_that_is_corrected_after_going_back_has_one_draft() {
    let server = TestServer::start().await;
    let (mut olga, _) = office(&server).await;
    let typed = |price| {
        [
            ("name", "Antigone"),
            ("venue", "Playhouse"),
            ("zone", "Europe/Berlin"),
            ("date", "2030-03-15"),
            ("time", "19:30"),
            ("capacity", "100"),
            ("price", price),
        ]
    };
    let form = olga.open("/organizer/new").await;
    let first = olga.enter(&form, &typed("50")).await;
    let again = olga.open(&form.path).await;
    again.has("This form is already saved as a draft.");
    let second = olga.enter(&again, &typed("45")).await;
    assert_eq!(second.path, first.path);
    assert_eq!(server.backend.drafts().len(), 1);
    olga.publish(&second).await.has("Your event is published.");
    olga.open(&form.path).await.has("is already published");
}

#[tokio::test]
async fn a_till_closes_once_with_the_count_that_it_has_shown_and_names_missing_card_money() {
    let server = TestServer::start().await;
    let (mut olga, path) = counter(&server).await;
    let page = olga.open(&path).await;
    let proposed = olga.press(&page, PROPOSE, &[("zone", "0"), ("count", "1")]).await;
    olga.press(&proposed, "Card", &[]).await;
    let till = olga.open("/organizer/closings").await;
    let two = [("opening", "150"), ("piece-5000", "2"), ("terminal", "20")];
    let added = olga.press(&till, "Add up", &two).await;
    let checked = olga.press(&added, "Check totals", &[]).await;
    checked.has("Cash: €50 short. Card terminal: €48 short.");

    let typed = olga.press(&checked, "Close the till", &[("counted", "90")]).await;
    typed.has("Your notes and coins add up to €100");
    let recounted = olga.press(&checked, "Close the till", &[("piece-5000", "3")]).await;
    recounted.has("Card terminal: €48 short. The till has not been closed yet.");
    assert_eq!(recounted.values("counted"), ["150"]);
    let closed = olga.press(&recounted, "Close the till", &[]).await;
    closed.has("Closing 1");

    let back = olga.open(&till.path).await;
    for page in [&closed, &back] {
        page.has("Card terminal: €48 short");
        page.has_not("balanced");
    }
    let asked = olga.press(&back, "Close the till", &[("counted", "150")]).await;
    asked.has("You have already sent this form");
    asked.has_not("Closing 2");
    olga.press(&asked, "Close the till", &[]).await.has("Closing 2");
}
