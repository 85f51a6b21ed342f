//! Pages say how a shop takes money, before a buyer chooses a seat: with test keys, or not at all.

use payments::AccountMode;
use test_server::TestServer;

use crate::browser::Browser;
use crate::organizer::organizer;
use crate::{shop, theatre};

#[tokio::test]
async fn every_page_names_test_mode_and_an_admin_sees_the_orders_that_become_void() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let set_mode = |mode| *server.gateway.mode.lock().expect("no panics") = mode;
    // Like all payments of earlier releases, this one has no mark.
    let eve = server.sign_in("eve@example.org").await;
    server.buy(&event, &eve, ["Stalls-1-3"]).await;
    set_mode(AccountMode::Test);
    let ann = server.sign_in("ann@example.org").await;
    server.buy(&event, &ann, ["Stalls-1-1", "Stalls-1-2"]).await;

    let mut guest = Browser::new(shop(&server, None));
    let event = format!("/e/{event}");
    for path in ["/", "/signin", "/nothing", &event] {
        let page = guest.open(path).await;
        assert!(
            page.html.contains("Test mode:") && !page.html.contains("go-live"),
            "{path}"
        );
    }
    let mut olga = organizer(&server, "olga").await;
    let home = olga.open("/organizer").await;
    let page = olga.click(&home, "How to go live").await;
    page.has("1 test order becomes void");
    page.has("The Night Ferry ann@example.org 2 €136");
    page.has("Orders that may be tests: 1");
    page.has("The Night Ferry eve@example.org 1");

    set_mode(AccountMode::Live);
    assert!(!olga.open("/organizer").await.html.contains("Test mode"));
    assert!(!guest.open(&event).await.html.contains("shop-state"));
    *server.gateway.is_unavailable.lock().expect("no panics") = true;
    let page = guest.open(&event).await;
    assert!(page.html.contains("Please contact the organizer to buy tickets."));
}
