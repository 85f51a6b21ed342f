//! Goal (P13): a document stays as it was issued, byte for byte, whatever changes afterwards.
//!
//! Method: every field of an event, a house and an account is changed, in a random order. A field of the API that has
//! no change here fails a test.

use axum::body::Body;
use bytes::Bytes;
use catalogue::CatalogueCommand;
use catalogue::archive::ArchiveCommand;
use catalogue::backend::read_catalogue;
use catalogue::version::{DOCUMENTS_FIXED, NEWEST};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use serde_json::{Value, json};
use test_server::server::{SHARDS, example, request};
use test_server::{LocalBackend, TestServer};
use utoipa::PartialSchema;

use crate::box_office::ORDERS;
use crate::houses::{make_organizer, organizer};

const ANN: &str = "ann@example.org";
const BEN: &str = "ben@example.org";
const OLGA: &str = "olga@example.org";
const ME: &str = "/api/v1/me";
const HOUSE: &str = "/api/v1/house";
const CLOSINGS: &str = "/api/v1/organizer/closings";
const PICTURE: &[u8] = include_bytes!("../../sim-tests/src/workload/dot.png");

pub fn tax() -> Value {
    json!({"rates": [{"rate": 1900}], "seller": {
        "name": "Old Theatre", "address": "Harbour Street 4", "postcode": "12345", "town": "Lindhaven", "country": "DE",
        "vat_id": "DE123456789",
    }})
}

fn other_tax() -> Value {
    json!({
        "seller": {
            "name": "New Stage", "address": "Lake Road 1", "postcode": "3011", "town": "Bern", "country": "CH",
            "vat_id": "CHE-123.456.788 MWST", "tax_number": "12/345", "phone": "+41 31 9", "email": "till@stage.example",
        },
        "rates": [{"rate": 260}],
        "fee": {"amount": 250, "tax": {"rate": 810}},
    })
}

fn company() -> Value {
    json!({"company": "Ost & Sons", "address": "Market 1", "postcode": "1010", "town": "Vienna", "country": "AT"})
}

fn event_change(picture: &str, other_date: &str) -> Value {
    let everywhere = json!({"de": "Anders", "en": "Otherwise", "fr": "Autrement"});
    let translations = json!({"Gala": everywhere, "Summer Dream": everywhere, "Adults": everywhere, "A": everywhere});
    json!({
        "name": "Summer Dream", "venue": "Barn", "opens_at": "2027-06-02T10:00:00Z", "max_per_order": 5, "max_per_buyer": 15,
        "sections": [{"name": "A", "price": 7000}], "held_back": [], "date_of": other_date, "slug": "summer-dream",
        "ticket_types": [{"name": "Adults", "ordinary": true}],
        "days": [{"name": "Monday", "starts_at": "2028-02-21T19:00:00Z", "ends_at": "2028-02-22T01:00:00Z"}],
        "areas": [{"name": "Parking", "kind": "extra", "tax_rate": {"rate": 700}, "tiers": [{"price": 500}]}],
        "about": {
            "starts_at": "2028-02-21T19:00:00Z", "doors_at": "2028-02-20T17:00:00Z", "ends_at": "2028-02-23T00:00:00Z",
            "sale_ends_at": "2028-02-19T00:00:00Z", "time_zone": "Pacific/Auckland", "town": "Bern", "address": "Lake Road 1",
            "description": "A play", "picture": picture, "seller": "New Stage", "age_min": 12, "refund_rules": "No returns",
            "unlisted": true, "re_entry": true, "no_single_seats": true, "changing_codes": true, "resale_protection": false, "reminder": false, "doors": [{"name": "North", "sections": ["A"]}],
            "questions": [{"kind": "text", "text": "Phone", "optional": true}], "tax": other_tax(),
            "after_sale": {"pass_on": true, "returns": {"kept": 1000}},
            "translations": translations,
        },
    })
}

fn house_change() -> Value {
    json!({
        "face": {
            "name": "New Stage", "logo": "", "colour": "#1b5e7a", "imprint": "About us", "privacy": "We keep little", "terms": "Our terms",
            "contact": "ask@stage.example", "sender": "The stage", "reply_to": "office@stage.example", "bank_details": "Account 456",
            "email_text": "See you soon",
            "bank_account": {"holder": "New Stage", "iban": "DE89370400440532013000"},
            "translations": {"Our terms": {"de": "Unsere Bedingungen"}},
        },
        "tax": {"seller": other_tax()["seller"], "rates": [{"rate": 260}]},
    })
}

fn account_change() -> Value {
    json!({"name": "Another Name", "language": "fr", "news_consent": true})
}

#[test]
fn every_field_of_an_event_a_house_and_an_account_has_a_change() {
    fn check<T: PartialSchema>(change: &Value, exempt: &[&str]) {
        let schema = serde_json::to_value(T::schema()).expect("a schema is JSON");
        for field in schema["properties"].as_object().expect("fields").keys() {
            let is_covered = change.get(field).is_some() || exempt.contains(&field.as_str());
            assert!(is_covered, "add a change of `{field}` to {change}");
        }
    }
    let (event, house) = (event_change("", ""), house_change());
    // With a hall plan, `prices` does what `sections` does without one. The other exempt fields are no values.
    let exempt = ["prices", "all_dates", "align_prices", "earlier", "expected_version"];
    check::<api_types::events::ChangeRequest>(&event, &exempt);
    check::<api_types::events::About>(&event["about"], &[]);
    check::<api_types::receipts::Tax>(&other_tax(), &[]);
    check::<api_types::receipts::Seller>(&other_tax()["seller"], &[]);
    check::<api_types::houses::HouseChange>(&house, &["revision"]);
    check::<api_types::houses::Face>(&house["face"], &[]);
    check::<api_types::accounts::ProfileChange>(&account_change(), &[]);
}

/// One request for each field, also of `about` and `face`.
fn one_by_one(change: &Value) -> Vec<Value> {
    let mut requests = Vec::new();
    for (field, value) in change.as_object().expect("fields") {
        let values = match field.as_str() {
            "about" | "face" => one_by_one(value),
            _ => vec![value.clone()],
        };
        requests.extend(values.into_iter().map(|value| json!({ field: value })));
    }
    requests
}

#[derive(Clone, Debug)]
enum Change {
    Event(Value),
    House(Value),
    Buyer(Value),
    Clerk(Value),
    /// A customer of the counter signs in for the first time, in another language.
    FirstSignIn,
    /// The address for the emails of all orders.
    MailTo(&'static str),
}

struct Theatre {
    server: TestServer,
    olga: String,
    ann: String,
    picture: String,
    event: String,
    orders: Vec<String>,
    /// Path and content of each file.
    issued: Vec<(String, Bytes)>,
    /// The newest comes first.
    closings: Vec<Value>,
}

fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

fn contains(file: &[u8], text: &str) -> bool {
    file.windows(text.len()).any(|it| it == text.as_bytes())
}

impl Theatre {
    /// A house with a logo, and an event whose sale has not opened.
    async fn new(server: TestServer, tax: Value) -> Self {
        make_organizer(&server, OLGA).await;
        let (olga, ann) = (organizer(&server, OLGA).await, server.sign_in(ANN).await);
        let upload = request("POST", "/api/v1/pictures", &olga).body(Body::from(PICTURE));
        let uploaded = server.send(upload.expect("a request")).await;
        let mut theatre = Self {
            picture: text(&uploaded.expect(201)["picture_id"]),
            server,
            olga,
            ann,
            event: String::new(),
            orders: Vec::new(),
            issued: Vec::new(),
            closings: Vec::new(),
        };
        let face = json!({"name": "Old Theatre", "logo": theatre.picture, "bank_details": "Account 123"});
        theatre.apply(&Change::House(json!({ "face": face }))).await;
        theatre.event = theatre.create_event("2028-02-20T18:30:00Z", tax).await;
        theatre
    }

    async fn create_event(&self, starts_at: &str, tax: Value) -> String {
        let mut event = example();
        event["about"] = json!({"starts_at": starts_at, "time_zone": "Europe/Berlin", "tax": tax});
        text(&self.post("/api/v1/events", event, 201).await["event_id"])
    }

    async fn post(&self, path: &str, body: Value, status: u16) -> Value {
        let answer = self.server.post(path, &self.olga, body).await;
        answer.expect(status)
    }

    async fn file(&self, path: &str) -> Bytes {
        let file = self.server.get(path, &self.olga).await;
        assert_eq!(file.status, 200, "{path}: {file:?}");
        file.bytes
    }

    /// Reserves two seats at the counter, and returns the order's id.
    async fn reserve(&mut self, email: &str) -> String {
        let best = json!({"count": 2, "sections": ["B-left"]});
        let want = json!({"event_id": self.event, "best_available": best, "email": email, "language": "de"});
        let id = text(&self.post(ORDERS, want, 201).await["order_id"]);
        self.orders.push(format!("/api/v1/orders/{id}"));
        id
    }

    async fn pay(&self, id: &str) {
        let path = format!("{ORDERS}/{id}/pay");
        self.post(&path, json!({"method": "cash"}), 200).await;
    }

    /// A counter sale. Returns the path of its receipt.
    async fn sell(&mut self, email: &str) -> String {
        let id = self.reserve(email).await;
        self.pay(&id).await;
        format!("/api/v1/orders/{id}/receipt.pdf")
    }

    /// Issues a document of each kind, and downloads all that are new.
    async fn issue(&mut self, is_open: bool) {
        let id = self.reserve(ANN).await;
        let path = format!("{ORDERS}/{id}/pro-forma-invoices");
        let view = self.post(&path, json!({"address": company()}), 201).await;
        let number = text(&view["invoices"][0]["number"]);
        let mut paths = vec![format!("{ORDERS}/{id}/reservation.pdf?invoice={number}")];
        self.pay(&id).await;
        let amount = json!({"amount": {"amount": 1000, "currency": "EUR"}});
        let order = format!("/api/v1/orders/{id}");
        let refund = format!("{order}/refund");
        let refunded = self.server.keyed(&refund, &self.olga, "part", amount).await;
        assert!(refunded.status.is_success(), "{refunded:?}");
        let mut other = company();
        other["company"] = json!("West Ltd");
        let address = format!("{order}/invoice-address");
        let replaced = self.server.patch(&address, &self.olga, other).await;
        replaced.expect(200);
        // Invoice, correction, cancellation and replacement.
        paths.extend((0..4).map(|at| format!("{order}/receipt.xml?document={at}")));
        paths.extend([1, 3].map(|at| format!("{order}/receipt.pdf?document={at}")));
        paths.push(self.sell(BEN).await);
        if is_open {
            let seat = format!("C-{}-1", self.closings.len() + 1);
            let (order, _) = self.server.buy(&self.event, &self.ann, [&seat]).await;
            paths.push(format!("{order}/receipt.pdf"));
            self.orders.push(order);
        }
        let till = json!({"till": "1", "currency": "EUR", "opening": 0, "counted": 0});
        let closing = self.post(CLOSINGS, till, 201).await;
        self.closings.insert(0, closing);
        // Downloads would wait for this.
        self.server.backend.advance(2_000);
        for path in paths {
            let file = self.file(&path).await;
            self.issued.push((path, file));
        }
    }

    async fn apply(&self, change: &Change) {
        let (server, olga) = (&self.server, &self.olga);
        // Changes would wait for the end of the second.
        let ms = catalogue::backend::Shards::now(&*server.backend).0;
        server.backend.advance(990u64.saturating_sub(ms % 1_000));
        let answer = match change {
            Change::Event(body) => {
                let path = format!("/api/v1/events/{}", self.event);
                server.patch(&path, olga, body.clone()).await
            }
            Change::House(body) => {
                let revision = server.get(HOUSE, olga).await.expect(200)["revision"].take();
                let face = body.get("face").cloned().unwrap_or(json!({}));
                let body = json!({"revision": revision, "face": face, "tax": body["tax"]});
                server.patch(HOUSE, olga, body).await
            }
            Change::Buyer(body) => server.patch(ME, &self.ann, body.clone()).await,
            Change::Clerk(body) => server.patch(ME, olga, body.clone()).await,
            Change::FirstSignIn => server.get(ME, &server.sign_in(BEN).await).await,
            Change::MailTo(email) => {
                for order in &self.orders {
                    let path = order.replace("/orders/", "/organizer/orders/") + "/mail-address";
                    let changed = server.patch(&path, olga, json!({ "email": email })).await;
                    changed.expect(200);
                    server.backend.advance(990);
                }
                return;
            }
        };
        // Sold tickets fix the first, and an open sale the second.
        let field = answer.json()["field"].take();
        let is_fixed = field == "about.changing_codes" || field == "opens_at";
        assert!(answer.status == 200 || is_fixed, "{change:?}: {answer:?}");
    }

    async fn assert_unchanged(&self, after: &str) {
        for (path, issued) in &self.issued {
            let is_same = self.file(path).await == *issued;
            assert!(is_same, "{path} has changed after {after}");
        }
        let listed = self.server.get(CLOSINGS, &self.olga).await.expect(200);
        assert_eq!(listed["closings"], json!(self.closings), "after {after}");
    }
}

async fn no_change_reaches_an_issued_document(is_open: bool) {
    let mut theatre = Theatre::new(TestServer::start().await, tax()).await;
    if is_open {
        let (server, olga) = (&theatre.server, &theatre.olga);
        server.open_sale(&theatre.event, olga).await;
    }
    let other_date = theatre.create_event("2028-05-01T18:30:00Z", tax()).await;
    let event = event_change(&theatre.picture, &other_date);
    let mut changes = vec![
        Change::FirstSignIn,
        Change::MailTo("typed@example.org"),
        Change::MailTo(""),
    ];
    changes.extend(one_by_one(&event).into_iter().map(Change::Event));
    changes.extend(one_by_one(&house_change()).into_iter().map(Change::House));
    changes.extend(one_by_one(&account_change()).into_iter().map(Change::Buyer));
    changes.extend(one_by_one(&account_change()).into_iter().map(Change::Clerk));
    let shuffled = Just(changes).prop_shuffle();
    let shuffled = shuffled.new_tree(&mut TestRunner::default());
    let changes = shuffled.expect("an order").current();

    // The second documents are issued amid the changes.
    for half in changes.chunks(changes.len().div_ceil(2)) {
        theatre.issue(is_open).await;
        for change in half {
            theatre.apply(change).await;
        }
    }
    theatre.assert_unchanged(&format!("{changes:?}")).await;

    theatre.server.backend.advance(410 * 24 * 3_600_000);
    theatre.server.archive(&theatre.event).await;
    theatre.olga = organizer(&theatre.server, OLGA).await;
    let logo = json!({"face": {"logo": theatre.picture}});
    theatre.apply(&Change::House(logo)).await;
    theatre.assert_unchanged("archiving").await;
}

#[tokio::test]
async fn documents_from_before_the_sale_opens_never_change() {
    no_change_reaches_an_issued_document(false).await;
}

#[tokio::test]
async fn documents_from_an_open_sale_never_change() {
    no_change_reaches_an_issued_document(true).await;
}

#[tokio::test]
async fn a_change_and_a_sale_within_one_second_keep_their_order() {
    let mut theatre = Theatre::new(TestServer::start().await, tax()).await;
    let ann = theatre.ann.clone();
    let change = async |theatre: &Theatre, change: Value| {
        theatre.server.patch(ME, &ann, change).await.expect(200);
    };
    let english = theatre.sell(ANN).await;
    change(&theatre, json!({"language": "fr"})).await;
    let french = theatre.sell(ANN).await;
    for (path, language) in [(&english, "/Lang(en)"), (&french, "/Lang(fr)")] {
        assert!(contains(&theatre.file(path).await, language), "{language}");
    }

    // A first name does not wait, so the download has to.
    let (server, olga) = (&theatre.server, &theatre.olga);
    server.open_sale(&theatre.event, olga).await;
    let (order, _) = server.buy(&theatre.event, &ann, ["C-1-1"]).await;
    let receipt = format!("{order}/receipt.pdf");
    let issued = theatre.file(&receipt).await;
    change(&theatre, json!({"name": "Ann Ost"})).await;
    assert!(theatre.file(&receipt).await == issued, "it has got a name");
    let data = server.get("/api/v1/me/data", &ann).await.expect(200);
    let earlier = [0, 1].map(|at| text(&data["earlier_profiles"][at]["locale"]));
    assert_eq!(earlier, ["en", "fr"]);
}

#[tokio::test]
async fn the_first_sign_in_of_a_tickets_recipient_does_not_reach_their_receipt() {
    let mut theatre = Theatre::new(TestServer::start().await, tax()).await;
    let french = Change::Buyer(json!({"language": "fr"}));
    theatre.apply(&french).await;
    let (server, ann) = (&theatre.server, &theatre.ann);
    server.open_sale(&theatre.event, &theatre.olga).await;
    let (_, tickets) = server.buy(&theatre.event, ann, ["C-1-1"]).await;
    let offer = json!({"ticket_ids": tickets, "email": BEN});
    let offered = server.post("/api/v1/ticket-offers", ann, offer).await;
    assert_eq!(offered.status, 204, "{offered:?}");
    let receipt = theatre.sell(BEN).await;
    let issued = theatre.file(&receipt).await;
    let ben = theatre.server.sign_in(BEN).await;
    let profile = theatre.server.get(ME, &ben).await.expect(200);
    assert_eq!(profile["locale"], "en");
    assert!(theatre.file(&receipt).await == issued, "it has changed");
}

#[tokio::test]
async fn an_erasure_removes_the_buyer_from_a_receipt_and_not_from_a_companys_invoice() {
    let mut swiss = other_tax();
    swiss["fee"] = Value::Null;
    let mut theatre = Theatre::new(TestServer::start().await, swiss).await;
    let french = Change::Buyer(json!({"language": "fr"}));
    theatre.apply(&french).await;
    let receipt = theatre.sell(ANN).await;
    let invoice = theatre.sell(ANN).await;
    let (server, olga) = (&theatre.server, &theatre.olga);
    let mut address = company();
    address["vat_id"] = json!("ATU 1234 5678");
    let path = invoice.replace("receipt.pdf", "invoice-address");
    let saved = server.patch(&path, olga, address).await.expect(200);
    assert_eq!(saved["vat_id"], "ATU 1234 5678");
    server.backend.advance(2_000);
    let paths = [receipt, invoice.replace(".pdf", ".xml"), invoice];
    let mut issued = Vec::new();
    for path in &paths {
        issued.push(theatre.file(path).await);
    }
    for part in [">CHE-123.456.788MWST<", ">ATU12345678<", ANN] {
        assert!(contains(&issued[1], part), "{part}");
    }
    server.delete(ME, &theatre.ann).await.expect(204);
    for ((path, issued), stays) in paths.iter().zip(issued).zip([false, true, true]) {
        assert_eq!(theatre.file(path).await == issued, stays, "{path}");
    }
}

#[tokio::test]
async fn receipts_from_before_an_upgrade_keep_the_logo_and_the_shops_name() {
    let backend = LocalBackend::new(SHARDS);
    backend.store_events_as(|it| it.details.shop_name.clear());
    let server = TestServer::with_backend(backend.clone(), |_| ()).await;
    let mut theatre = Theatre::new(server, json!({"rates": []})).await;
    let receipt = theatre.sell(BEN).await;
    backend.advance(2_000);
    let issued = theatre.file(&receipt).await;
    while backend.deliver() {}
    backend.replay_at(DOCUMENTS_FIXED - 1);
    backend.upgrade(NEWEST);
    let no_logo = Change::House(json!({"face": {"logo": ""}}));
    theatre.apply(&no_logo).await;
    theatre.apply(&Change::Event(json!({"name": "Fair"}))).await;
    let later = theatre.sell(BEN).await;
    backend.advance(2_000);
    let without_logo = theatre.file(&later).await;
    let has_logo = [&issued, &without_logo].map(|file| contains(file, "/Subtype/Image"));
    assert_eq!(has_logo, [true, false]);

    let renamed = TestServer::with_backend(backend, |config| config.shop.name = "Kiosk".to_owned());
    theatre.server = renamed.await;
    theatre.issued = vec![(receipt, issued), (later, without_logo)];
    theatre.assert_unchanged("the upgrade").await;
}

#[tokio::test]
async fn a_new_name_of_the_house_reaches_only_further_receipts() {
    let server = TestServer::with_config(|config| config.shop.name = "Kiosk".to_owned()).await;
    let mut theatre = Theatre::new(server, json!({"rates": []})).await;
    let event = catalogue::text::parse_event(&theatre.event).expect("an id");
    for (name, seller) in [("", "Kiosk"), ("New Stage", "New Stage")] {
        let receipt = theatre.sell(BEN).await;
        theatre.server.backend.advance(2_000);
        let issued = theatre.file(&receipt).await;
        theatre.issued.push((receipt, issued));
        theatre.apply(&Change::House(json!({"face": {"name": name}}))).await;
        theatre.assert_unchanged(seller).await;
        let record = read_catalogue(&*theatre.server.backend, |it| it.event(event).cloned());
        let record = record.expect("the event");
        let further = sale::receipts::facts::of_invoice(&record, record.plan.rules.invoice_facts);
        assert_eq!(further.expect("the present details").seller, seller);
    }
}

#[tokio::test]
async fn saving_a_house_leaves_events_alone_that_have_its_name_or_are_being_archived() {
    let theatre = Theatre::new(TestServer::start().await, json!({"rates": []})).await;
    let event = catalogue::text::parse_event(&theatre.event).expect("an id");
    let record = || theatre.server.state.event(event).expect("it is in memory");
    let before = record();
    let same_name = json!({"face": {"name": "Old Theatre", "colour": "#1b5e7a"}});
    theatre.apply(&Change::House(same_name)).await;
    assert_eq!(record(), before);

    let begin = CatalogueCommand::Archive(ArchiveCommand::Begin { event });
    crate::access::commit(&theatre.server, 1, begin).await;
    let new_name = json!({"face": {"name": "New Stage"}});
    theatre.apply(&Change::House(new_name)).await;
}

#[tokio::test]
async fn no_document_is_issued_for_nothing() {
    let mut theatre = Theatre::new(TestServer::start().await, tax()).await;
    let order = theatre.sell(BEN).await.replace("/receipt.pdf", "");
    let shown = theatre.server.get(&order, &theatre.olga).await.expect(200);
    let refund = format!("{order}/refund");
    let fee = json!({"amount": 5000, "currency": "EUR"});
    let kept = json!({"ticket_ids": [shown["ticket_ids"][0]], "fee": fee});
    for request in [kept, json!({})] {
        let refunded = theatre.server.post(&refund, &theatre.olga, request).await;
        assert!(refunded.status.is_success(), "{refunded:?}");
    }
    let path = format!("{order}/receipts");
    let listed = theatre.server.get(&path, &theatre.olga).await.expect(200);
    let receipts = listed["receipts"].as_array().expect("a list");
    let amounts: Vec<&Value> = receipts.iter().map(|it| &it["price"]["amount"]).collect();
    assert_eq!(json!(amounts), json!([10_000, 5_000]));
    assert!(text(&receipts[1]["number"]).ends_with("-C1"), "{listed}");

    let tickets = json!([{"count": 1, "complimentary": true}]);
    let free = json!({"name": "Press", "tickets": tickets, "sections": ["A"], "until": "2027-02-01T00:00:00Z"});
    let path = format!("/api/v1/events/{}/reservations", theatre.event);
    let id = text(&theatre.post(&path, free, 201).await["order_id"]);
    let path = format!("{ORDERS}/{id}/pro-forma-invoices");
    let request = json!({"address": company()});
    let refused = theatre.server.post(&path, &theatre.olga, request).await;
    refused.refused(409, "TRANSITION_ILLEGAL");
}

#[tokio::test]
async fn changes_before_the_first_order_do_not_use_up_the_limit() {
    let mut theatre = Theatre::new(TestServer::start().await, tax()).await;
    let rename = |number: usize| Change::Event(json!({ "name": number.to_string() }));
    let kept = |theatre: &Theatre| {
        let event = catalogue::text::parse_event(&theatre.event).expect("an id");
        let record = theatre.server.state.event(event).expect("it is live");
        record.details.invoiced_before.len()
    };
    for number in 0..34 {
        theatre.apply(&rename(number)).await;
    }
    assert_eq!(kept(&theatre), 32);
    theatre.sell(BEN).await;
    theatre.apply(&rename(34)).await;
    assert_eq!(kept(&theatre), 33);
}
