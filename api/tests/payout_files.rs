//! Goal: a payout file has only transfers that a bank accepts, the others stay debts, and each transfer is in one file.

use std::time::Duration;

use axum::body::Body;
use futures::FutureExt;
use ledger::command::Command;
use ledger::payments::{RecordSuspension, SuspensionCause};
use ledger::{Money, OrderId, Timestamp};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, request};

use crate::after_sale::event;
use crate::box_office::ORDERS;
use crate::issued_documents::tax;
use crate::shares::{occupy, until_waiting};

const BANK: &str = "/api/v1/organizer/bank";
const GERMAN: &str = "DE02120300000000202051";
const SWISS: &str = "CH9300762011623852957";
const TURKISH: &str = "TR330006100519786457841326";

struct House {
    server: TestServer,
    olga: String,
    event: String,
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

impl House {
    async fn open(server: TestServer) -> Self {
        let olga = server.token("olga", "organizer").await;
        let seats = json!([{"name": "A", "rows": 2, "seats_per_row": 10, "price": 5000}]);
        let event = event(&server, |event| event["sections"] = seats).await;
        let house = Self { server, olga, event };
        let account = json!({"holder": "Théâtre du Pont", "iban": "DE89370400440532013000"});
        house
            .change("face", json!({"name": "Old Theatre", "bank_account": account}))
            .await;
        house
    }

    async fn get(&self, path: &str) -> Value {
        self.server.get(path, &self.olga).await.expect(200)
    }

    async fn change(&self, field: &str, value: Value) {
        let revision = self.get("/api/v1/house").await["revision"].take();
        let mut change = json!({"revision": revision, "face": {}});
        change[field] = value;
        self.server.patch("/api/v1/house", &self.olga, change).await.expect(200);
    }

    /// Imports a statement with one payment of 50.00.
    async fn receive(&self, (name, iban): (&str, &str), purpose: &str) -> Value {
        let file = format!("Date;Amount;Name;IBAN;Reference\n2027-01-15;50;{name};{iban};{purpose}\n");
        let upload = request("POST", &format!("{BANK}/statements"), &self.olga).body(Body::from(file));
        self.server.send(upload.expect("a request")).await.expect(200)
    }

    /// Refunds an order that `payer` has paid by transfer.
    async fn owe(&self, payer: (&str, &str)) -> OrderId {
        let want = json!({"event_id": self.event, "best_available": {"count": 1}, "email": "ann@example.org"});
        let reserved = self.server.post(ORDERS, &self.olga, want).await.expect(201);
        let id = text(&reserved["order_id"]);
        let order = catalogue::text::parse_order(id).expect("an id");
        let reference = self.server.backend.read_ledger(order.home(), |ledger| {
            sale::bank_transfer::reference(ledger.order(order).expect("the order"))
        });
        assert_eq!(self.receive(payer, reference.as_str()).await["booked"], 1);
        let path = format!("/api/v1/orders/{id}/refund");
        let refund = self.server.post(&path, &self.olga, json!({"pay_out": false})).await;
        assert!(refund.status.is_success(), "{refund:?}");
        order
    }

    /// Returns a payment that is for no order.
    async fn send_back(&self, payer: (&str, &str)) {
        let import = self.receive(payer, "Donation").await;
        let path = format!("{BANK}/entries/{}", text(&import["entries"][0]["entry_id"]));
        let decided = self.server.post(&path, &self.olga, json!({"action": "return"})).await;
        assert_eq!(decided.status, 204);
    }

    async fn create_file(&self) -> Answer {
        self.server.post(&format!("{BANK}/files"), &self.olga, json!({})).await
    }

    async fn download(&self, file: &Value) -> String {
        let path = format!("{BANK}/files/{}", text(&file["file_id"]));
        let answer = self.server.get(&path, &self.olga).await;
        String::from_utf8(answer.bytes.to_vec()).expect("UTF-8")
    }

    /// The sorted reasons of the transfers that are in no file.
    async fn held(&self) -> Vec<String> {
        let bank = self.get(BANK).await;
        let transfers = bank["transfers"].as_array().expect("a list").iter();
        let reason = |it: &Value| it["held_reason"].as_str().unwrap_or("waiting").to_owned();
        let mut reasons: Vec<String> = transfers.map(reason).collect();
        reasons.sort();
        reasons
    }

    async fn debt_count(&self) -> usize {
        let debts = self.get("/api/v1/organizer/debts").await;
        debts["debts"].as_array().expect("a list").len()
    }
}

#[tokio::test]
async fn names_are_converted_and_one_that_cannot_be_stays_a_debt() {
    let house = House::open(TestServer::start().await).await;
    for name in ["Łukasz Żółć", "Νίκη Παππά", "王伟"] {
        house.owe((name, GERMAN)).await;
    }
    let file = house.create_file().await.expect(201);
    let xml = house.download(&file).await;
    for name in ["Theatre du Pont", "Lukasz Zolc", "Niki Pappa"] {
        assert!(xml.contains(&format!("<Nm>{name}</Nm>")), "{xml}");
    }
    assert!(xml.is_ascii() && file["count"] == 2, "{xml}");
    assert_eq!(house.held().await, ["name"]);
    assert_eq!(house.debt_count().await, 1);
}

#[tokio::test]
async fn a_transfer_beyond_the_eea_waits_for_the_address_and_none_leaves_sepa() {
    let house = House::open(TestServer::start().await).await;
    for iban in [GERMAN, SWISS, TURKISH] {
        house.owe(("Ann Smith", iban)).await;
    }
    house.send_back(("Deniz Kaya", TURKISH)).await;
    let first = house.create_file().await.expect(201);
    assert!(first["count"] == 1 && house.download(&first).await.contains(GERMAN));
    assert_eq!(house.held().await, ["address_missing", "outside_sepa", "outside_sepa"]);
    assert_eq!(house.debt_count().await, 2);

    let mut tax = tax();
    house.change("tax", tax.clone()).await;
    let second = house.create_file().await.expect(201);
    let xml = house.download(&second).await;
    assert!(
        second["count"] == 1 && xml.contains(SWISS) && xml.contains("</PstlAdr></Dbtr>"),
        "{xml}"
    );
    tax["seller"]["town"] = json!("Elsewhere");
    house.change("tax", tax).await;
    assert_eq!(house.download(&second).await, xml);
    house.create_file().await.refused(409, "NOTHING_OWED");
    assert_eq!(house.debt_count().await, 1);
}

#[tokio::test]
async fn the_debt_of_a_suspended_order_is_skipped_until_the_suspension_ends() {
    let house = House::open(TestServer::start().await).await;
    let order = house.owe(("Ann Smith", GERMAN)).await;
    house.owe(("Ben Orr", GERMAN)).await;
    let suspend = async |is_open| {
        let command = Command::RecordSuspension(Box::new(RecordSuspension {
            order,
            id: "debit".to_owned(),
            cause: SuspensionCause::BankDebit,
            is_open,
            amount: Money(5_000),
            reason: String::new(),
            reported_at: Timestamp(1),
        }));
        let backend = &house.server.context.backend;
        let proposed = backend.propose(order.home(), command, Duration::from_secs(5));
        proposed.await.expect("a leader").outcome.expect("it is paid");
    };
    suspend(true).await;
    assert_eq!(house.create_file().await.expect(201)["count"], 1);
    assert_eq!(house.held().await, ["reversal"]);
    suspend(false).await;
    assert_eq!(house.create_file().await.expect(201)["count"], 1);
    assert_eq!(house.debt_count().await, 0);
}

/// Both requests read the same list. The slower one stores a second transfer for the debt, whose payout the ledger
/// refuses, and finds the returned payment in the other file. That conflict once kept it from closing its transfer.
#[tokio::test]
async fn two_clerks_at_once_leave_no_transfer_behind() {
    let house = House::open(TestServer::start().await).await;
    house.owe(("Ann Smith", GERMAN)).await;
    house.send_back(("Ben Orr", GERMAN)).await;
    let server = &house.server;
    let threads = occupy(&server.state.pools.calculations);
    let (mut slow, mut fast) = (Box::pin(house.create_file()), Box::pin(house.create_file()));
    assert!(until_waiting(server, "calculations", &mut slow).await.is_none());
    assert!(until_waiting(server, "calculations", &mut fast).await.is_none());
    drop(threads);
    // One poll starts the thread that reads the list.
    let early = (&mut slow).now_or_never();
    let fast = fast.await;
    let slow = match early {
        Some(answer) => answer,
        None => slow.await,
    };
    let mut statuses = [slow.status.as_u16(), fast.status.as_u16()];
    statuses.sort_unstable();
    assert_eq!(statuses, [201, 409]);
    let bank = house.get(BANK).await;
    assert_eq!(
        (&bank["transfers"], &bank["files"][0]["count"]),
        (&json!([]), &json!(2))
    );
    assert_eq!((bank["files"].get(1), house.debt_count().await), (None, 0));
}
