//! Goal: every route that takes a file reads it within the node's memory budget.
//!
//! Method: the test occupies the threads for imports, and sends a file to each such row of the route table. The request
//! has to wait for them, with its share of the pools `bodies` and `uploads`.

use axum::body::Body;
use base::input::BODY_BYTES_MAX;
use serde_json::json;
use test_server::server::request;

use super::files;
use crate::shares::{occupy, pool_metric, until_waiting};
use crate::tours::Tour;

#[tokio::test]
async fn every_upload_is_read_within_the_memory_budget() {
    let tour = Tour::new().await;
    let (server, olga) = (&tour.server, &tour.olga);
    tour.phase(json!({"access": "listed_codes"})).await;
    let account = json!({"holder": "Old Theatre", "iban": "DE89370400440532013000"});
    let change = json!({"revision": 0, "face": {"name": "Old Theatre", "bank_account": account}});
    server.patch("/api/v1/house", olga, change).await.expect(200);

    // The other part makes the file too large to go uncounted in `bodies`.
    let text = format!("<Document>{}</Document>", "€".repeat(400_000));
    let other = String::from_iter((0..10_000_u32).map(|it| it.wrapping_mul(2_654_435_761).to_string()));
    let file = files::archive(&[("statement.xml", &text), ("other.txt", &other)]);
    let mut refusals = Vec::new();
    for route in api::routes().into_iter().filter(|route| route.has_file) {
        let name = route.name;
        // A provider's notification is small, and is not unpacked.
        if name == "webhook" {
            assert_eq!(route.body.bytes_max, BODY_BYTES_MAX);
            continue;
        }
        let path = route.path.replace("{id}", &tour.nights[0]);
        let upload = request(route.method.as_str(), &path.replace("{number}", "1"), olga);
        let upload = upload.body(Body::from(file.clone())).expect("a request");
        let threads = occupy(&server.state.pools.imports);
        let mut sending = Box::pin(server.send(upload));
        if let Some(answer) = until_waiting(server, "imports", &mut sending).await {
            panic!("{name} has to read its file with `admit_upload`: {answer:?}");
        }
        let used = || ["bodies", "uploads"].map(|pool| pool_metric(server, "used", pool));
        assert_eq!(used(), [file.len(), 1], "{name}");
        drop(threads);
        let answer = sending.await;
        assert!(answer.status.as_u16() < 500, "{name}: {answer:?}");
        assert_eq!(used(), [0, 0], "{name}");
        refusals.push((name, answer.json()["detail"].to_string()));
    }
    let of_statement = refusals.iter().find(|(name, _)| *name == "bank_import");
    let (_, detail) = of_statement.expect("statements are uploads");
    assert!(detail.contains("bytes in one element"), "{detail}");
}
