//! Goal: buyers' lists keep the orders and tickets of archived events, without a read model that has them and without
//! loading a file.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use catalogue::backend::Shards;
use catalogue::text;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::rebuilt::Rebuilt;

use super::DAY_MS;
use crate::after_sale::{becomes, event};

#[tokio::test]
async fn bought_refunded_and_received_tickets_stay_in_the_lists() {
    let server = TestServer::start().await;
    let history = Arc::new(Rebuilt(server.backend.clone()));
    assert!(server.state.history.set(history).is_ok());
    let starts_at = text::time(server.backend.now().plus_ms(3 * DAY_MS));
    let past = event(&server, |event| event["about"]["starts_at"] = json!(starts_at)).await;
    let coming = event(&server, |_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    let (_, tickets) = server.buy(&past, &ann, ["A-1-2", "A-1-3"]).await;
    let (refunded, _) = server.buy(&past, &ann, ["B-1-2"]).await;
    server.buy(&coming, &ann, ["A-1-2"]).await;
    let olga = server.token("olga", "organizer").await;
    server
        .post(&format!("{refunded}/refund"), &olga, json!({}))
        .await
        .expect(202);
    becomes(&server, &refunded, &ann, "refunded").await;
    let offer = json!({"ticket_ids": [tickets[1]], "email": "ben@example.org"});
    assert_eq!(server.post("/api/v1/ticket-offers", &ann, offer).await.status, 204);
    let accept = json!({"tickets": [{"ticket_id": tickets[1], "answers": {}}]});
    assert_eq!(
        server.post("/api/v1/ticket-offers/accept", &ben, accept).await.status,
        204
    );
    server.backend.advance(5 * DAY_MS);
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;

    let lists = async || {
        let mut lists = Vec::new();
        for (path, person) in [
            ("tickets", &ann),
            ("orders", &ann),
            ("tickets", &ben),
            ("tickets?limit=3", &ann),
        ] {
            lists.push(server.get(&format!("/api/v1/{path}"), person).await.expect(200));
        }
        lists
    };
    let before = lists().await;
    let count = |list: &Value| list["tickets"].as_array().expect("tickets").len();
    assert_eq!([0, 2, 3].map(|at| count(&before[at])), [4, 1, 3]);
    server.archive(&past).await;
    // A file with another hash can only be read in ranges.
    for file in server.backend.blobs.files().values_mut() {
        *file = [&file[..], &[0]].concat().into();
    }
    for (before, mut after) in before.iter().zip(lists().await) {
        let archived = after.as_object_mut().and_then(|it| it.remove("archived_events"));
        assert_eq!(archived.expect("a list")[0]["event_id"], past);
        assert_eq!(*before, after);
    }

    // An order needs the whole file. The refusal names it and its event.
    let problem = server.get(&refunded, &ann).await.expect(503);
    let detail = problem["detail"].as_str().expect("a detail");
    assert!(detail.contains(&format!("{past}: archives/")), "{detail}");

    // The ticket for the coming event is shown in any case.
    let is_unindexed = &server.backend.archive_is_unindexed;
    is_unindexed.store(true, Ordering::SeqCst);
    let list = server.get("/api/v1/tickets", &ann).await.expect(200);
    assert_eq!((count(&list), &list["complete"]), (1, &json!(false)));
}
