//! Goal: each transaction of a bank statement is booked or listed exactly once, however often and in whichever form it
//! is imported, and each refund is in one payout file.

use std::sync::atomic::Ordering;

use axum::body::Body;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, request};

use crate::after_sale::event;
use crate::box_office::{ORDERS, event_of};
use crate::houses::{invite, organizer};

const BANK: &str = "/api/v1/organizer/bank";
pub const OWN: &str = "DE89370400440532013000";
pub const PAYER: &str = "DE02120300000000202051";
pub const TODAY: &str = "2027-01-15";

pub struct Office {
    pub server: TestServer,
    pub olga: String,
    pub event: String,
}

fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

/// Lines of amount and text.
pub fn table(lines: &[(&str, &str)]) -> String {
    let line = |(amount, text): &(&str, &str)| format!("{TODAY};{amount};A & B;{PAYER};{text}\n");
    let lines: String = lines.iter().map(line).collect();
    format!("Date;Amount;Name;IBAN;Reference\n{lines}")
}

/// A statement with one credit.
pub fn camt(account: &str, bank_id: &str, amount: &str, text: &str) -> String {
    format!(
        r#"<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>{account}</IBAN></Id></Acct><Ntry><Amt Ccy="EUR">{amount}</Amt>
        <CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>{TODAY}</Dt></BookgDt><AcctSvcrRef>{bank_id}</AcctSvcrRef>
        <AddtlNtryInf>{text}</AddtlNtryInf></Ntry></Stmt></BkToCstmrStmt></Document>"#
    )
}

/// Booked, listed, known and ignored.
pub fn counts(import: &Value) -> [u64; 4] {
    ["booked", "listed", "known", "ignored"].map(|name| import[name].as_u64().expect("a number"))
}

impl Office {
    pub async fn open() -> Self {
        Self::at(TestServer::start().await).await
    }

    pub async fn at(server: TestServer) -> Self {
        let olga = server.token("olga", "organizer").await;
        let seats = json!([{"name": "A", "rows": 2, "seats_per_row": 10, "price": 5000}]);
        let event = event(&server, |event| event["sections"] = seats).await;
        let office = Self { server, olga, event };
        office.send(&table(&[]), "").await.refused(409, "BANK_ACCOUNT_MISSING");
        let face = json!({"name": "Old Theatre", "bank_account": {"holder": "Old Theatre", "iban": OWN}});
        let change = json!({"revision": 0, "face": face});
        office
            .server
            .patch("/api/v1/house", &office.olga, change)
            .await
            .expect(200);
        office
    }

    /// The id and the payment reference of a reservation for 50.00.
    pub async fn reserve_at(&self, clerk: &str, event: &str, seat: &str) -> (String, String) {
        self.reserve_for(clerk, event, seat, "ann@example.org").await
    }

    pub async fn reserve_for(&self, clerk: &str, event: &str, seat: &str, email: &str) -> (String, String) {
        let want = json!({"event_id": event, "seat_ids": [seat], "email": email});
        let id = text(&self.server.post(ORDERS, clerk, want).await.expect(201)["order_id"]);
        let order = catalogue::text::parse_order(&id).expect("an id");
        let reference = self.server.backend.read_ledger(order.home(), |ledger| {
            sale::bank_transfer::reference(ledger.order(order).expect("the order"))
        });
        (id, reference.grouped())
    }

    pub async fn reserve(&self, seat: u8) -> (String, String) {
        self.reserve_at(&self.olga, &self.event, &format!("A-1-{seat}")).await
    }

    pub async fn send(&self, file: &str, query: &str) -> Answer {
        self.send_bytes(file.as_bytes(), query).await
    }

    async fn send_bytes(&self, file: &[u8], query: &str) -> Answer {
        let request = request("POST", &format!("{BANK}/statements{query}"), &self.olga);
        let request = request.body(Body::from(file.to_owned())).expect("a request");
        self.server.send(request).await
    }

    pub async fn import(&self, file: &str) -> [u64; 4] {
        counts(&self.send(file, "").await.expect(200))
    }

    pub async fn bank(&self) -> Value {
        self.server.get(BANK, &self.olga).await.expect(200)
    }

    /// Reason and amount of the listed entries, sorted.
    pub async fn listed(&self) -> Vec<String> {
        let bank = self.bank().await;
        let entries = bank["entries"].as_array().expect("a list").iter();
        let line = |it: &Value| format!("{} {}", text(&it["reason"]), it["amount"]["amount"]);
        let mut lines: Vec<String> = entries.map(line).collect();
        lines.sort();
        lines
    }

    pub async fn resolve(&self, reason: &str, request: Value) -> Answer {
        let bank = self.bank().await;
        let mut entries = bank["entries"].as_array().expect("a list").iter();
        let entry = entries.find(|it| it["reason"] == reason).expect(reason);
        let path = format!("{BANK}/entries/{}", text(&entry["entry_id"]));
        self.server.post(&path, &self.olga, request).await
    }

    pub async fn status(&self, order: &str) -> String {
        let shown = self.server.get(&format!("/api/v1/orders/{order}"), &self.olga).await;
        text(&shown.expect(200)["status"])
    }

    pub async fn refund(&self, order: &str) {
        let path = format!("/api/v1/orders/{order}/refund");
        let refunded = self.server.post(&path, &self.olga, json!({"pay_out": false})).await;
        assert!(refunded.status.is_success(), "{}", refunded.json());
    }

    pub async fn create_file(&self) -> Answer {
        self.server
            .post(&format!("{BANK}/files"), &self.olga, Value::Null)
            .await
    }
}

#[tokio::test]
async fn each_transaction_is_booked_or_listed_once() {
    let office = Office::open().await;
    let server = &office.server;
    let otto = server.token("otto", "organizer").await;
    let elsewhere = event_of(server, "otto").await;
    let (foreign, foreign_reference) = office.reserve_at(&otto, &elsewhere, "A-1-2").await;
    let [exact, short, excess, by_hand, reversed] = [
        office.reserve(1).await,
        office.reserve(2).await,
        office.reserve(3).await,
        office.reserve(4).await,
        office.reserve(5).await,
    ];
    let pay = format!("{ORDERS}/{}/pay", by_hand.0);
    server
        .post(&pay, &office.olga, json!({"method": "transfer"}))
        .await
        .expect(200);
    let lower_case = format!("Tickets {}", exact.1.to_lowercase());
    let lines = [
        ("50,00", &*lower_case),
        ("50,00", &*lower_case),
        ("49,00", &*short.1),
        ("57,00", &*excess.1),
        ("50,00", &*by_hand.1),
        ("50,00", &*reversed.1),
        ("-50,00", &*reversed.1),
        ("50,00", &*foreign_reference),
        ("-900,00", "Rent"),
    ];
    let file = table(&lines);
    let entries = server.backend.copy().2;
    let preview = office.send(&file, "?dry_run=true").await.expect(200);
    assert_eq!(counts(&preview), [1, 7, 0, 1]);
    let other = office.send(&camt(PAYER, "1", "50", &exact.1), "").await;
    assert_eq!(other.refused(422, "STATEMENT_INVALID")["reason"], "other_account");
    assert!(server.backend.copy().2 == entries && office.status(&exact.0).await == "pending");

    // The first import is interrupted between storing the entry and paying the order.
    server.backend.loses_next_proposal.store(true, Ordering::SeqCst);
    let interrupted = office.send(&table(&lines[..1]), "").await.expect(200);
    assert_eq!(interrupted["unfinished"], 1);
    office
        .resolve("unfinished", json!({"action": "return"}))
        .await
        .refused(422, "FIELD_INVALID");
    let (first, second) = tokio::join!(office.import(&file), office.import(&file));
    assert_eq!(first[1] + second[1], 7);
    assert_eq!(office.import(&file).await, [0, 0, 8, 1]);
    assert_eq!(office.status(&exact.0).await, "paid");
    let all = [
        "excess 5700",
        "recorded 5000",
        "repeated 5000",
        "reversal 5000",
        "reversed 5000",
        "short 4900",
        "unknown 5000",
    ];
    assert_eq!(office.listed().await, all);
    // The bank's ids tell a third equal payment from the two that the table had.
    for (bank_id, expected) in [("1", 0), ("2", 0), ("1", 0), ("3", 1)] {
        let file = camt(OWN, bank_id, "50", &exact.1);
        assert_eq!(office.import(&file).await, [0, expected, 1 - expected, 0]);
    }

    let book = json!({"action": "book"});
    office
        .resolve("repeated", book.clone())
        .await
        .refused(409, "ORDER_IN_PAYMENT");
    office
        .resolve("short", book.clone())
        .await
        .refused(409, "PAYMENT_SHORT");
    for order in [&foreign, &foreign_reference] {
        let request = json!({"action": "book", "order": order});
        office.resolve("unknown", request).await.refused(404, "ORDER_UNKNOWN");
    }
    let decisions = [
        ("short", json!({"action": "book", "accept_shortfall": true})),
        ("excess", book.clone()),
        ("recorded", book),
        ("reversal", json!({"action": "dismiss"})),
    ];
    for (reason, request) in decisions {
        assert_eq!(office.resolve(reason, request).await.status, 204, "{reason}");
    }
    let left = [
        "excess 700",
        "repeated 5000",
        "repeated 5000",
        "reversed 5000",
        "unknown 5000",
    ];
    assert_eq!(office.listed().await, left);
    for (order, status) in [(&short, "paid"), (&excess, "paid"), (&reversed, "pending")] {
        assert_eq!(office.status(&order.0).await, status);
    }

    let foreign = server.get(BANK, &otto).await.expect(200);
    assert_eq!(foreign["entries"], json!([]));
    invite(server, &office.olga, "sam@example.org", "sale").await;
    let sam = organizer(server, "sam@example.org").await;
    let without_names = server.get(BANK, &sam).await.expect(200).to_string();
    assert!(without_names.contains("repeated") && !without_names.contains(PAYER));
    assert!(!without_names.contains("return"));
    let ann = server.sign_in("ann@example.org").await;
    let data = server.get("/api/v1/me/data", &ann).await.expect(200);
    assert!(data["bank_payers"].to_string().contains(PAYER));
    assert_eq!(server.delete("/api/v1/me", &ann).await.status, 204);
    // Only the unknown payment is not linked to her.
    assert_eq!(office.bank().await.to_string().matches(PAYER).count(), 1);
    assert_eq!(office.import(&file).await, [0, 0, 8, 1]);

    server.backend.advance(60 * 86_400_000);
    let office = Office {
        olga: server.token("olga", "organizer").await,
        ..office
    };
    office
        .resolve("reversed", json!({"action": "book"}))
        .await
        .refused(409, "ORDER_OVER");
}

#[tokio::test]
async fn a_refund_is_in_one_file_and_cannot_be_paid_out_again() {
    let office = Office::open().await;
    let (server, olga) = (&office.server, &office.olga);
    let (refunded, reversed) = (office.reserve(1).await, office.reserve(2).await);
    let file = table(&[("50", &*refunded.1), ("50", &*reversed.1), ("7", "Donation")]);
    assert_eq!(office.import(&file).await, [2, 1, 0, 0]);
    office.refund(&refunded.0).await;
    office.refund(&reversed.0).await;
    assert_eq!(office.import(&table(&[("-50", &*reversed.1)])).await, [0, 1, 0, 0]);
    assert_eq!(office.resolve("unknown", json!({"action": "return"})).await.status, 204);
    // The open reversal holds back all transfers to its IBAN.
    office.create_file().await.refused(409, "NOTHING_OWED");
    assert_eq!(
        office.resolve("reversal", json!({"action": "dismiss"})).await.status,
        204
    );

    // The payout is lost, so the first file has only the returned donation.
    server.backend.loses_next_proposal.store(true, Ordering::SeqCst);
    assert_eq!(office.create_file().await.expect(201)["total"]["amount"], 700);
    let (first, second) = tokio::join!(office.create_file(), office.create_file());
    assert_eq!(first.status == 201, second.status != 201);
    let bank = office.bank().await;
    let files = bank["files"].as_array().expect("files");
    let file = files
        .iter()
        .find(|it| it["total"]["amount"] == 5_000)
        .expect("the refund");
    assert_eq!(
        (files.len(), &bank["transfers"][0]["order_id"]),
        (2, &json!(reversed.0))
    );
    let payout = format!("{ORDERS}/{}/payout", refunded.0);
    let again = server.post(&payout, olga, json!({"amount": {"amount": 5_000}})).await;
    again.refused(409, "NOTHING_OWED");

    let path = format!("{BANK}/files/{}", text(&file["file_id"]));
    let xml = server.get(&path, olga).await.bytes;
    let change = json!({"revision": 1, "face": {"bank_account": {"holder": "Renamed", "iban": OWN}}});
    server.patch("/api/v1/house", olga, change).await.expect(200);
    assert_eq!(server.get(&path, olga).await.bytes, xml);
    let otto = server.token("otto", "organizer").await;
    server.get(&path, &otto).await.refused(404, "BANK_ENTRY_UNKNOWN");
    let xml = String::from_utf8_lossy(&xml);
    assert!(xml.contains("<Nm>A + B</Nm>") && xml.contains(PAYER) && xml.contains(">50.00<"));
    // The statement that shows the transfer marks its file as sent, and the transfer is listed when it comes back.
    let (_, purpose) = xml.split_once("<Ustrd>").expect("a text");
    let (purpose, _) = purpose.split_once('<').expect("its end");
    assert_eq!(
        office.import(&table(&[("-50", purpose), ("50", purpose)])).await,
        [0, 1, 0, 1]
    );
    assert_eq!(office.listed().await, ["returned 5000"]);
    server.get(&path, olga).await.refused(404, "BANK_ENTRY_UNKNOWN");
    let other = format!("{BANK}/files/{}", text(&office.bank().await["files"][0]["file_id"]));
    assert_eq!(server.delete(&other, olga).await.status, 204);
    assert_eq!(office.bank().await["files"], json!([]));
    // A table does not mark the reversal of a listed payment.
    for amount in ["3", "-3"] {
        assert_eq!(office.import(&table(&[(amount, "")])).await, [0, 1, 0, 0]);
    }
}

#[tokio::test]
async fn money_that_has_paid_an_order_or_has_left_is_not_returned() {
    let office = Office::open().await;
    let (short, mistyped) = (office.reserve(1).await, office.reserve(2).await);
    let scheduled = table(&[("50", &*short.1)]).replace(TODAY, "2027-02-01");
    assert_eq!(office.send(&scheduled, "").await.expect(200)["pending"], 1);
    let file = table(&[("49", &*short.1), ("50", "RF00 typo")]);
    assert_eq!(office.import(&file).await, [0, 2, 0, 0]);
    let pay = format!("{ORDERS}/{}/pay", short.0);
    office
        .server
        .post(&pay, &office.olga, json!({"method": "transfer"}))
        .await
        .expect(200);
    let give_back = json!({"action": "return"});
    office
        .resolve("recorded", give_back.clone())
        .await
        .refused(409, "BANK_ENTRY_CHANGED");
    let book = json!({"action": "book", "order": mistyped.0});
    assert_eq!(office.resolve("unknown", book).await.status, 204);
    assert_eq!(office.import(&table(&[("-50", "RF00 typo")])).await, [0, 1, 0, 0]);
    assert_eq!(office.bank().await["entries"][0]["order_id"], mistyped.0);

    // As after a restore: the bank has made a transfer that is in no file.
    assert_eq!(office.resolve("recorded", give_back).await.status, 204);
    let id = text(&office.bank().await["transfers"][0]["entry_id"]).replace('-', "");
    assert_eq!(
        office.import(&table(&[("-49", &*format!("USH{id}"))])).await,
        [0, 1, 0, 0]
    );
    assert_eq!(office.bank().await["transfers"], json!([]));
}

#[tokio::test]
async fn a_payment_without_reference_and_iban_is_known_however_its_file_is_decoded() {
    let office = Office::open().await;
    let send = async |lines: &[&[u8]]| {
        let mut file = b"Date;Amount;Name;Reference\n".to_vec();
        for line in lines {
            file.extend([TODAY.as_bytes(), b";50,00;", line, b"\n"].concat());
        }
        office.send_bytes(&file, "").await
    };
    let import = async |lines: &[&[u8]]| counts(&send(lines).await.expect(200));
    // Windows-1250, which is not guessed from the first line alone.
    let first: &[u8] = b"Micha\xb3 D\xb9browski;Bilety";
    let second = b"\xa3ukasz \xaf\xf3\xb3\xe6 Wi\x9cniewski G\xea\x9c;Wp\xb3ata za wej\x9cci\xf3wki";
    let listed = send(&[first]).await.expect(200);
    assert_eq!(counts(&listed), [0, 1, 0, 0]);
    assert_ne!(listed["entries"][0]["party"]["name"], "Michał Dąbrowski");
    assert_eq!(import(&[first, second]).await, [0, 1, 1, 0]);
    let in_utf_8 = "Michał Dąbrowski;Bilety".as_bytes();
    assert_eq!(import(&[in_utf_8]).await, [0, 0, 1, 0]);
    // Two equal lines of one statement are two payments.
    assert_eq!(import(&[in_utf_8, in_utf_8]).await, [0, 1, 1, 0]);
    assert_eq!(import(&[first, first, second]).await, [0, 0, 3, 0]);

    for other_payer in ["Müller;x", "Möller;x", "Иван;x", "Олег;x"] {
        assert_eq!(import(&[other_payer.as_bytes()]).await, [0, 1, 0, 0]);
    }
    let mixed = send(&["Müller;x".as_bytes(), b"Ren\xe9 Noel;x"]).await;
    let detail = text(&mixed.refused(422, "STATEMENT_INVALID")["detail"]);
    assert!(detail.contains("line 3 is not in UTF-8"), "{detail}");
    assert_eq!(office.listed().await.len(), 7);
}

#[tokio::test]
async fn the_reason_of_an_underpayment_follows_its_order() {
    let office = Office::open().await;
    let (server, olga) = (&office.server, &office.olga);
    let (paid, cancelled) = (office.reserve(1).await, office.reserve(2).await);
    office.import(&table(&[("40", &paid.1), ("30", &cancelled.1)])).await;
    assert_eq!(office.listed().await, ["short 3000", "short 4000"]);
    let pay = format!("{ORDERS}/{}/pay", paid.0);
    server.post(&pay, olga, json!({"method": "cash"})).await.expect(200);
    let ended = server.delete(&format!("{ORDERS}/{}", cancelled.0), olga).await;
    assert!(ended.status.is_success());
    assert_eq!(office.listed().await, ["late 3000", "repeated 4000"]);
}
