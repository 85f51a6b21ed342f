//! Goal: the back office cannot delay buyers or doors, however long it calculates.
//!
//! Method: the only thread of the back office is blocked until the test releases it.

use std::sync::mpsc;

use futures::FutureExt;
use serde_json::json;
use test_server::TestServer;
use tokio::runtime::Builder;

use crate::browser::Browser;
use crate::{shop, signed_in, theatre};

#[tokio::test]
async fn buyers_and_scans_are_answered_while_pages_and_requests_of_staff_wait_for_their_threads() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let token = server.token("olga", "organizer").await;
    let mut olga = Browser::new(shop(&server, None));
    olga.cookies.insert("usher_organizer".to_owned(), token.clone());
    let mut kim = signed_in(&server, "kim").await;

    let office = Builder::new_multi_thread().worker_threads(1).build();
    let office = office.expect("a thread");
    let (release, released) = mpsc::channel();
    office.spawn(async move { released.recv() });
    server.state.office_threads.provide(office.handle().clone());

    let path = format!("/organizer/events/{event}/correct");
    let mut page = Box::pin(olga.open(&path));
    let mut list = Box::pin(server.get("/api/v1/organizer/events", &token));
    assert!(page.as_mut().now_or_never().is_none());
    assert!(list.as_mut().now_or_never().is_none());
    assert_eq!(office.metrics().num_alive_tasks(), 3);

    kim.buy(&event).await;
    let scans = server.post("/api/v1/gate/scans", &token, json!([])).await;
    assert!(matches!(scans.status.as_u16(), 400 | 422), "{scans:?}");
    assert_eq!(office.metrics().num_alive_tasks(), 3);

    release.send(()).expect("the task waits");
    assert_eq!(page.await.values("price-0-0"), ["68"]);
    list.await.expect(200);
    office.shutdown_background();
}
