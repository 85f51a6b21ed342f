//! Goal: a ticket in a wallet admits like the printed one, follows every change, and never tells a new code to whoever
//! has the old one.
//!
//! Method: a phone that follows Apple's protocol, and certificates as Apple issues them.

use crate::festival::Festival;

use std::io::{Cursor, Read};
use std::sync::{Arc, Mutex};

use after_sale::wallet::{PassPushes, PushAnswer, serve_notices};
use axum::body::Body;
use base::config::google_api::{GoogleApi, GoogleRequest, GoogleTransport};
use base::config::wallet_keys::WalletKeys;
use futures::future::BoxFuture;
use http::Request;
use serde_json::{Value, json};
use test_passes::{Chain, PASS_TYPE};
use test_server::TestServer;
use test_server::best_in;
use test_server::server::{Answer, with_json};
use tokio::sync::mpsc;
use wallets::google::ServiceAccount;

const SERVICE: &str = "https://tickets.example/api/apple-wallet";
const PUSH_TOKEN: &str = "00ff17";

/// Google's API. It refuses known resources as duplicates, and fails once it has two: a class and an object.
#[derive(Default)]
struct Google(Mutex<Vec<String>>);

impl GoogleTransport for Google {
    fn post<'a>(&'a self, request: GoogleRequest<'a>) -> BoxFuture<'a, Result<(u16, Vec<u8>), String>> {
        let mut stored = self.0.lock().expect("no panic");
        let (status, body) = match request {
            GoogleRequest::Token { .. } => {
                assert!(stored.is_empty(), "the token is reused");
                (200, r#"{"access_token": "t", "expires_in": 3600}"#)
            }
            GoogleRequest::Insert { json, .. } if stored.contains(&json) => (409, ""),
            GoogleRequest::Insert {
                json,
                access_token: "t",
                ..
            } if stored.len() < 2 => {
                stored.push(json);
                (200, "")
            }
            GoogleRequest::Insert { .. } => (503, ""),
        };
        Box::pin(std::future::ready(Ok((status, body.into()))))
    }
}

async fn server(chain: &Chain) -> TestServer {
    let key = String::from_utf8(chain.read("pass.key")).expect("a text");
    let account =
        json!({"type": "service_account", "client_email": "a@b.example", "private_key_id": "c", "private_key": key});
    let google = ServiceAccount::read(account.to_string().as_bytes(), "17");
    let keys = WalletKeys {
        apple: Some(chain.certificate()),
        google: Some(google.expect("a key file")),
        google_api: Some(GoogleApi::new(Arc::new(Google::default()))),
    };
    let change = |config: &mut base::config::ApiConfig| {
        config.shop.public_url = Some("https://tickets.example".to_owned());
        config.wallets = Arc::new(keys);
    };
    TestServer::with_config(change).await
}

async fn event(server: &TestServer) -> String {
    let change = |event: &mut Value| {
        event["about"] = json!({
            "starts_at": "2030-12-18T19:30:00Z", "time_zone": "Europe/Berlin", "town": "Lindhaven", "address": "Harbour Street 4",
        });
    };
    server.event(change).await
}

/// A file of an archive.
fn file(archive: &[u8], name: &str) -> Vec<u8> {
    let mut archive = zip::ZipArchive::new(Cursor::new(archive)).expect("an archive");
    let mut content = Vec::new();
    let mut file = archive.by_name(name).expect(name);
    file.read_to_end(&mut content).expect("readable");
    content
}

fn pass(answer: &Answer) -> Value {
    assert_eq!(answer.status, 200, "{}", answer.json());
    assert_eq!(answer.header("content-type"), "application/vnd.apple.pkpass");
    serde_json::from_slice(&file(&answer.bytes, "pass.json")).expect("JSON")
}

#[tokio::test]
async fn a_pass_names_its_own_days_and_no_block_and_a_donation_has_none() {
    let Some(chain) = Chain::new() else { return };
    let mut festival = Festival::planned().await;
    festival.server = server(&chain).await;
    festival.olga = festival.server.token("olga", "organizer").await;
    festival.publish(|_| ()).await;
    let (server, ann) = (&festival.server, festival.server.token("ann", "buyer").await);
    let (order, _) = festival.buy(&ann, &[("Saturday", 1), ("Donation", 1)]).await;
    let pass = pass(&server.get(&format!("/api/v1/orders/{order}/apple-wallet"), &ann).await);
    let time = |value: &Value| catalogue::text::parse_time(value.as_str().expect("a time"));
    let second = |value: &Value| time(value).map(|at| at.0 / 1_000);
    assert_eq!(second(&pass["relevantDate"]), second(&festival.at_hour(124).into()));
    assert_eq!(second(&pass["expirationDate"]), second(&festival.at_hour(138).into()));
    let fields = pass["eventTicket"]["auxiliaryFields"].as_array().expect("fields");
    let fields: Value = fields.iter().map(|it| json!([it["label"], it["value"]])).collect();
    assert_eq!(fields, json!([["Type", "Saturday – Adult"], ["Valid on", "Saturday"]]));

    let (_, tickets) = festival.buy(&ann, &[("Weekend", 1)]).await;
    let phone = Phone::new(server, &tickets[0], &ann).await;
    assert_eq!(phone.register(&phone.token).await.status, 201);
    let tag = phone.updated("").await.expect("all tickets");
    let mut days = festival.view().await["days"].take();
    days[1]["starts_at"] = json!(festival.at_hour(121));
    days[1]["ends_at"] = json!(festival.at_hour(147));
    festival.change(json!({"days": days})).await.expect(200);
    assert!(phone.updated(&tag).await.is_some());
    let weekend = phone.latest().await;
    assert_eq!(weekend["relevantDate"], Value::Null);
    let intervals = weekend["relevantDates"].as_array().expect("intervals").iter();
    let intervals = intervals.flat_map(|it| [second(&it["startDate"]), second(&it["endDate"])]);
    let hours = [100, 114, 121, 145, 145, 147, 148, 162];
    assert_eq!(
        Vec::from_iter(intervals),
        hours.map(|it| second(&festival.at_hour(it).into()))
    );
}

/// A phone that has a ticket in Apple Wallet.
struct Phone<'a> {
    server: &'a TestServer,
    ticket: &'a str,
    token: String,
}

impl<'a> Phone<'a> {
    async fn new(server: &'a TestServer, ticket: &'a str, buyer: &str) -> Self {
        let path = format!("/api/v1/tickets/{ticket}/apple-wallet");
        let pass = pass(&server.get(&path, buyer).await);
        assert_eq!(pass["webServiceURL"], SERVICE);
        Self {
            server,
            ticket,
            token: pass["authenticationToken"].as_str().expect("a token").to_owned(),
        }
    }

    async fn send(&self, method: &str, path: &str, token: &str, body: Value) -> Answer {
        let path = format!("/api/apple-wallet/v1/{path}");
        let mut request: Request<Body> = with_json(method, &path, "", &body);
        let value = format!("ApplePass {token}").parse().expect("a header");
        request.headers_mut().insert("authorization", value);
        self.server.send(request).await
    }

    fn registration(&self) -> String {
        format!("devices/phone/registrations/{PASS_TYPE}/{}", self.ticket)
    }

    async fn register(&self, token: &str) -> Answer {
        let body = json!({ "pushToken": PUSH_TOKEN });
        self.send("POST", &self.registration(), token, body).await
    }

    /// The tag of what has changed since `tag`; `None` if nothing has.
    async fn updated(&self, tag: &str) -> Option<String> {
        let path = format!("devices/phone/registrations/{PASS_TYPE}?passesUpdatedSince={tag}");
        let answer = self.send("GET", &path, "", Value::Null).await;
        if answer.status == 204 {
            return None;
        }
        let updated = answer.expect(200);
        assert_eq!(updated["serialNumbers"], json!([self.ticket]));
        Some(updated["lastUpdated"].as_str().expect("a tag").to_owned())
    }

    async fn latest_since(&self, date: &str) -> Answer {
        let path = format!("/api/apple-wallet/v1/passes/{PASS_TYPE}/{}", self.ticket);
        let request = Request::get(path)
            .header("authorization", format!("ApplePass {}", self.token))
            .header("if-modified-since", date);
        self.server.send(request.body(Body::empty()).expect("a request")).await
    }

    async fn latest(&self) -> Value {
        let path = format!("passes/{PASS_TYPE}/{}", self.ticket);
        pass(&self.send("GET", &path, &self.token, Value::Null).await)
    }
}

#[tokio::test]
async fn a_buyer_adds_tickets_that_say_what_the_printed_ones_say() {
    let Some(chain) = Chain::new() else { return };
    let server = server(&chain).await;
    let event = event(&server).await;
    let (ann, ben) = (server.token("ann", "buyer").await, server.token("ben", "buyer").await);
    let (order, tickets) = server.buy(&event, &ann, best_in("A", 2)).await;
    let ticket = format!("/api/v1/tickets/{}", tickets[0]);
    let shown = server.get(&ticket, &ann).await.expect(200);
    let apple = format!("{ticket}/apple-wallet");
    let added = pass(&server.get(&apple, &ann).await);
    assert_eq!(added["barcodes"][0]["message"], shown["code"]);
    assert_eq!(added["barcodes"][0]["altText"], shown["short_code"]);
    assert_eq!(added["relevantDate"], "2030-12-18T20:30:00+01:00");
    assert_eq!(added["serialNumber"], tickets[0].as_str());

    let all = server.get(&format!("{order}/apple-wallet"), &ann).await;
    assert_eq!(all.header("content-type"), "application/vnd.apple.pkpasses");
    let first = file(&all.bytes, "ticket-1.pkpass");
    let first: Value = serde_json::from_slice(&file(&first, "pass.json")).expect("JSON");
    assert_eq!(first["barcodes"], added["barcodes"]);
    let google = format!("{ticket}/google-wallet");
    let link = server.get(&google, &ann).await.expect(200);
    let url = link["url"].as_str().expect("an address");
    assert!(url.starts_with("https://pay.google.com/gp/v/save/"), "{url}");
    assert!(url.len() <= 1_800, "{url}");
    // Google has the first ticket already, and fails on the second, whose link then contains it.
    for (ticket, is_short) in tickets.iter().zip([true, false]) {
        let path = format!("/api/v1/tickets/{ticket}/google-wallet");
        let link = server.get(&path, &ann).await.expect(200);
        assert_eq!(link["url"].to_string().len() <= 1_800, is_short);
    }

    for path in [&apple, &google] {
        server.get(path, &ben).await.refused(404, "TICKET_UNKNOWN");
        server.get(path, "").await.refused(401, "UNAUTHENTICATED");
    }
    let (other, _) = server.buy(&event, &ben, best_in("A", 1)).await;
    let other = format!("{other}/apple-wallet");
    server.get(&other, &ann).await.refused(404, "ORDER_UNKNOWN");
    pass(&server.get(&other, &ben).await);

    let olga = server.token("olga", "organizer").await;
    let refund = json!({"ticket_ids": [tickets[0]]});
    server.post(&format!("{order}/refund"), &olga, refund).await.expect(202);
    // The seat's shard learns of the refund a moment later.
    while server.get(&ticket, &ann).await.expect(200)["status"] != "void" {
        tokio::time::sleep(std::time::Duration::from_millis(5)).await;
    }
    for path in [&apple, &google] {
        server.get(path, &ann).await.refused(409, "ORDER_OVER");
    }
    pass(&server.get(&format!("{order}/apple-wallet"), &ann).await);
}

#[tokio::test]
async fn a_bundle_has_at_most_ten_passes() {
    let Some(chain) = Chain::new() else { return };
    let server = server(&chain).await;
    let event = server
        .event(|event| {
            event["max_per_order"] = json!(11);
        })
        .await;
    let ann = server.token("ann", "buyer").await;
    let (order, tickets) = server.buy(&event, &ann, best_in("A", 11)).await;
    let part = async |query: &str| server.get(&format!("{order}/apple-wallet{query}"), &ann).await;
    let first = zip::ZipArchive::new(Cursor::new(part("").await.bytes));
    assert_eq!(first.expect("an archive").len(), 10);
    assert_eq!(pass(&part("?part=2").await)["serialNumber"], tickets[10]);
    for query in ["?part=0", "?part=3"] {
        part(query).await.refused(422, "FIELD_INVALID");
    }
}

/// Counts notices.
struct Pushes(mpsc::UnboundedSender<Vec<u8>>);

impl PassPushes for Pushes {
    fn push<'a>(&'a self, push_token: &'a [u8]) -> BoxFuture<'a, PushAnswer> {
        self.0.send(push_token.to_vec()).expect("the test listens");
        Box::pin(std::future::ready(PushAnswer::Sent))
    }
}

#[tokio::test]
async fn a_phone_is_told_of_changes_and_fetches_them() {
    let Some(chain) = Chain::new() else { return };
    let server = server(&chain).await;
    let event = event(&server).await;
    let ann = server.token("ann", "buyer").await;
    let (_, tickets) = server.buy(&event, &ann, best_in("A", 1)).await;
    let phone = Phone::new(&server, &tickets[0], &ann).await;
    let wrong = phone.token.replace('-', "-0");
    phone.register(&wrong).await.refused(401, "UNAUTHENTICATED");
    assert_eq!(phone.updated("").await, None, "nothing is registered");
    assert_eq!(phone.register(&phone.token).await.status, 201);
    assert_eq!(phone.register(&phone.token).await.status, 200);
    let tag = phone.updated("").await.expect("all tickets");
    assert_eq!(phone.updated(&tag).await, None);
    let first = phone.latest_since("Fri, 01 Jan 2100 00:00:00 GMT").await;
    assert_eq!(first.status, 200);
    assert!(pass(&first).to_string().contains("You can transfer tickets online."));
    let version = first.header("last-modified");
    assert_eq!(phone.latest_since(&version).await.status, 304);

    let olga = server.token("olga", "organizer").await;
    let later = json!({"about": {"starts_at": "2030-12-19T19:00:00Z"}});
    let change = with_json("PATCH", &format!("/api/v1/events/{event}"), &olga, &later);
    server.send(change).await.expect(200);
    let (sender, mut notices) = mpsc::unbounded_channel();
    let told = tokio::spawn(serve_notices(server.context.clone(), Arc::new(Pushes(sender))));
    assert_eq!(notices.recv().await, Some(vec![0x00, 0xff, 0x17]));
    assert!(phone.updated(&tag).await.is_some());
    assert_eq!(phone.latest().await["relevantDate"], "2030-12-19T20:00:00+01:00");
    told.abort();
    let moved = phone.latest_since(&version).await;
    assert_eq!(moved.status, 200);

    // Somebody has photographed the code. Whoever has the old file does not get the new one.
    let path = format!("/api/v1/tickets/{}/renew", tickets[0]);
    server.post(&path, &ann, json!({"revision": 0})).await.expect(200);
    let old = pass(&phone.latest_since(&moved.header("last-modified")).await);
    assert_eq!((&old["voided"], &old["barcodes"]), (&json!(true), &json!([])));
    let renewed = Phone::new(&server, &tickets[0], &ann).await;
    assert_ne!(renewed.token, phone.token);
    assert_eq!(renewed.latest().await["voided"], Value::Null);

    let registration = phone.registration();
    let removed = phone.send("DELETE", &registration, &phone.token, Value::Null);
    assert_eq!(removed.await.status, 200);
    assert_eq!(phone.updated("").await, None);
    let log = json!({"logs": ["a fault"]});
    assert_eq!(phone.send("POST", "log", "", log).await.status, 200);
}

#[tokio::test]
async fn without_certificates_there_are_no_wallets() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let ann = server.token("ann", "buyer").await;
    let (order, tickets) = server.buy(&event, &ann, best_in("A", 1)).await;
    for path in [
        format!("{order}/apple-wallet"),
        format!("/api/v1/tickets/{}/apple-wallet", tickets[0]),
        format!("/api/v1/tickets/{}/google-wallet", tickets[0]),
        format!("/api/apple-wallet/v1/passes/{PASS_TYPE}/{}", tickets[0]),
    ] {
        server.get(&path, &ann).await.refused(404, "WALLET_UNAVAILABLE");
    }
}

#[tokio::test]
async fn a_ticket_leaves_the_wallet_of_whoever_passes_it_on() {
    let Some(chain) = Chain::new() else { return };
    let server = server(&chain).await;
    let event = event(&server).await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    let (order, tickets) = server.buy(&event, &ann, best_in("A", 2)).await;
    let offer = json!({"ticket_ids": [tickets[1]], "email": "ben@example.org"});
    let offered = server.post("/api/v1/ticket-offers", &ann, offer).await;
    assert_eq!(offered.status, 204);
    let accept = json!({"tickets": [{"ticket_id": tickets[1]}]});
    let accepted = server.post("/api/v1/ticket-offers/accept", &ben, accept);
    assert_eq!(accepted.await.status, 204);
    for (person, ticket) in [(&ann, &tickets[0]), (&ben, &tickets[1])] {
        let all = server.get(&format!("{order}/apple-wallet"), person).await;
        assert_eq!(pass(&all)["serialNumber"], **ticket);
    }
    for wallet in ["apple-wallet", "google-wallet"] {
        let path = format!("/api/v1/tickets/{}/{wallet}", tickets[1]);
        assert_eq!(server.get(&path, &ben).await.status, 200);
        let refused = server.get(&path, &ann).await;
        refused.refused(404, "TICKET_UNKNOWN");
    }
}
