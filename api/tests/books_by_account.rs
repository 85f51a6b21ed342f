//! Goal: the feed, the record, lists, histories and statements tell payment accounts apart and state the provider's own
//! ids, also after the event is archived.
//!
//! Method: one order is paid at the default account in January. In February, another is declined there, paid at `eu`,
//! and refunded in part.

use std::time::Duration;

use after_sale::feed::Cursor;
use back_office::record::{self, Reader};
use payments::NamedAccount;
use serde_json::{Value, json};
use test_server::server::SHARDS;
use test_server::{LocalBackend, ScriptedGateway, TestServer};

use crate::after_sale::event;
use crate::lists::{column, list};

const STATEMENT: &str = "/api/v1/organizer/statement";
const TWENTY_DAYS_MS: u64 = 20 * 24 * 3_600_000;

/// Returns the path of the order.
async fn pay_at_second_account(server: &TestServer, event: &str, olga: &str) -> String {
    let ben = server.token("ben", "buyer").await;
    let path = server.reserve(event, &ben, ["A-1-3", "B-1-1"]).await;
    let (pay, refund) = (format!("{path}/pay"), format!("{path}/refund"));
    let declined = server.pay_with(&path, &ben, "pm_decline").await;
    declined.refused(402, "PAYMENT_DECLINED");
    let second = json!({"payment_method": "pm_ok", "account": "eu"});
    server.post(&pay, &ben, second).await.expect(200);
    let part = json!({"amount": {"amount": 500}});
    server.keyed(&refund, olga, "part", part).await.expect(202);
    for _ in 0..1_000 {
        let statement = server.get(STATEMENT, olga).await.expect(200);
        if statement["currencies"][0]["accounts"][0]["credit"] == 500 {
            return path;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    panic!("the provider has not made the refund");
}

/// The member `name` and the payment account of each object in a list.
fn accounts(objects: &Value, name: &str) -> Vec<Value> {
    let objects = objects.as_array().expect("a list").iter();
    let pair = |it: &Value| json!([it[name], it["payment_account"]]);
    objects.map(pair).collect()
}

/// Returns the provider's id of the payment at `eu`.
async fn check_feed_and_record(server: &TestServer, olga: &str) -> Value {
    let feed = server.get("/api/v1/feed?limit=1000", olga).await;
    let feed = feed.expect(200);
    assert!(!feed.to_string().contains("account:"), "{feed}");
    let facts = feed["facts"].as_array().expect("facts").iter();
    let bookings: Vec<&Value> = facts.filter_map(|fact| fact.get("booking")).collect();
    let is_named = |booking: &&Value| booking.to_string().contains("payment_account");
    let (named, default): (Vec<&Value>, Vec<&Value>) = bookings.into_iter().partition(is_named);
    assert_eq!(default.len(), 1, "{default:?}");
    let postings = named.iter().map(|it| accounts(&it["postings"], "kind"));
    assert_eq!(
        Value::from_iter(postings.flatten()),
        json!([["payment", "eu"], ["refund", null], ["payout", "eu"]])
    );
    let payments = &named.last().expect("a booking")["payments"];
    let id = &payments[0]["reference"];
    assert!(id.is_string(), "{payments}");
    assert_eq!(accounts(payments, "reference"), vec![json!([id, "eu"]); 2]);

    let reader = Reader::new(server.context.clone());
    let changes = record::changes(&reader.context, &Cursor::oldest(&reader.context)).await;
    let page = changes.expect("facts").keys.page(&reader).await;
    let rows = json!(page.expect("rows").rows);
    for (table, name, value) in [
        ("payments", "reference", id),
        ("postings", "debit", &json!("provider")),
        ("postings", "credit", &json!("provider")),
    ] {
        let found = accounts(&rows[table], name);
        assert!(found.contains(&json!([value, "eu"])), "{found:?}");
    }
    id.clone()
}

#[tokio::test]
async fn reports_and_exports_tell_accounts_apart_also_from_the_archive() {
    let second = NamedAccount {
        name: "eu".to_owned(),
        gateway: ScriptedGateway::new(),
        fallback: None,
        houses: Vec::new(),
    };
    let backend = LocalBackend::new(SHARDS);
    let server = TestServer::with_accounts(backend, Some("eu"), vec![second], |_| ()).await;
    let event = event(&server, |event| event["about"] = json!({})).await;
    let ann = server.token("ann", "buyer").await;
    server.buy(&event, &ann, ["A-1-2"]).await;
    server.backend.advance(TWENTY_DAYS_MS);
    let olga = server.token("olga", "organizer").await;
    let order = pay_at_second_account(&server, &event, &olga).await;
    let id = check_feed_and_record(&server, &olga).await;
    server.backend.advance(1_000);
    let ann = server.token("ann", "buyer").await;
    server.buy(&event, &ann, ["B-1-2"]).await;

    let history = order.replace("/orders/", "/organizer/orders/") + "/history";
    let check = async || {
        let orders = list(&server, &olga, "orders", &format!("events={event}")).await;
        let methods = column(&orders, "payment");
        assert_eq!(methods, ["online", "online (eu)", "online"]);
        assert_eq!(column(&orders, "reference")[1], &id);

        let history = server.get(&history, &olga).await.expect(200);
        let entries = accounts(&history["history"], "type");
        for expected in [
            json!(["payment_declined", null]),
            json!(["paid", "eu"]),
            json!(["refunded", "eu"]),
        ] {
            assert!(entries.contains(&expected), "{entries:?}");
        }

        let month = async |query: &str| server.get(&format!("{STATEMENT}?{query}"), &olga).await;
        let january = month("month=2027-01").await.expect(200);
        assert_eq!(january["currencies"][0]["accounts"][0]["debit"], 5_000);
        assert_eq!(january["currencies"][0].get("payment_accounts"), None);
        let february = month("month=2027-02").await.expect(200);
        let expected = json!([
            {"name": "default", "debit": 3_000, "credit": 0}, {"name": "eu", "debit": 8_000, "credit": 500},
        ]);
        assert_eq!(february["currencies"][0]["payment_accounts"], expected);
        let file = month("month=2027-02&format=csv").await;
        let file = String::from_utf8_lossy(&file.bytes);
        for line in [
            "\naccount,provider,,,EUR,50.00,110.00,5.00,155.00,,,\r",
            "\npayment_account,provider,eu,,EUR,,80.00,5.00,,,,\r",
        ] {
            assert!(file.contains(line), "{file}");
        }
    };
    check().await;
    server.archive(&event).await;
    check().await;
}
