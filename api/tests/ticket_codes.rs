//! Goal: no code that admits can be calculated from ids (P11), and QR codes from before cluster version 5 keep
//! admitting.
//! Method: codes are calculated as the manual describes them, and tried at a door and in the scanners' list.

use base::keys::code::{CodeFacts, ShortCode, event_half};
use base::keys::code_reader::{Code, CodeReader};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::backend::Shards;
use catalogue::text;
use catalogue::version;
use ledger::{SectionNo, TicketId};
use serde_json::{Value, json};
use test_server::TestServer;

use crate::after_sale::{event, ticket};

struct Door {
    server: TestServer,
    event: String,
    olga: String,
    ann: String,
}

fn text_of<'a>(value: &'a Value, field: &str) -> &'a str {
    value[field].as_str().expect("a text")
}

fn calculated(ticket: &str, revision: u16) -> ShortCode {
    ShortCode::of(text::parse_ticket(ticket).expect("an id"), revision)
}

fn typed(ticket: &Value) -> ShortCode {
    ShortCode::parse(text_of(ticket, "short_code")).expect("a typed code")
}

/// The row of the list in whose column `field` these bytes are.
fn row(list: &Value, field: &str, wanted: [u8; 8]) -> Option<usize> {
    let column = URL_SAFE_NO_PAD.decode(text_of(list, field));
    let column = column.expect("Base64");
    column.chunks(8).position(|known| known == wanted)
}

/// What a scanner without a connection knows about a typed code.
fn offline(list: &Value, code: ShortCode) -> &str {
    let Some(row) = row(list, "hashes", code.hash()) else {
        return "unknown";
    };
    let mut states = list["states"].as_array().expect("states").iter();
    let state = states.find(|state| state[0] == row);
    state.map_or("valid", |state| state[1].as_str().expect("a state"))
}

impl Door {
    async fn open() -> Self {
        let server = TestServer::start().await;
        let doors = json!([{"name": "North", "from": "2000-01-01T00:00:00Z"}]);
        Self {
            event: event(&server, |it| it["about"]["doors"] = doors).await,
            olga: server.token("olga", "organizer").await,
            ann: server.sign_in("ann@example.org").await,
            server,
        }
    }

    async fn new_ticket(&self, seat: &str) -> (String, Value) {
        let (_, mut ids) = self.server.buy(&self.event, &self.ann, [seat]).await;
        let id = ids.remove(0);
        let shown = ticket(&self.server, &id, &self.ann).await;
        (id, shown)
    }

    async fn renew(&self, id: &str, revision: u16) -> Value {
        let path = format!("/api/v1/tickets/{id}/renew");
        let renewed = self.server.post(&path, &self.ann, json!({ "revision": revision }));
        renewed.await.expect(200)
    }

    async fn list(&self) -> Value {
        // Lists are shared for five seconds.
        self.server.backend.advance(6_000);
        let path = format!("/api/v1/gate/tickets?event_id={}", self.event);
        self.server.get(&path, &self.olga).await.expect(200)
    }

    async fn scan(&self, code: &str) -> Value {
        let id = text::id(self.server.state.random_id());
        let scan = json!({"scan_id": id, "code": code, "at": text::time(self.server.backend.now())});
        let body = json!({"event_id": self.event, "door": "North", "scans": [scan]});
        let answer = self.server.post("/api/v1/gate/scans", &self.olga, body);
        answer.await.expect(200)["results"][0]["result"].clone()
    }

    /// The id in a QR code, as scanners read it.
    async fn id_in(&self, ticket: &Value) -> TicketId {
        let keys = self.server.get("/.well-known/usher-ticket-keys.json", "");
        let keys = serde_json::from_value(keys.await.expect(200)).expect("keys");
        match CodeReader::new(keys).read(text_of(ticket, "code")) {
            Code::Signed { ticket, .. } => ticket,
            Code::Short(_) => panic!("not signed: {ticket}"),
        }
    }
}

#[tokio::test]
async fn a_code_that_is_calculated_from_a_tickets_id_does_not_admit() {
    let door = Door::open().await;
    let (id, shown) = door.new_ticket("A-1-2").await;
    let list = door.list().await;
    assert_eq!(offline(&list, calculated(&id, 0)), "unknown");
    assert_eq!(door.scan(&calculated(&id, 0).text()).await, "unknown");

    // Scanners of earlier releases find the row from the QR code, and tokens find it by its link.
    let in_code = door.id_in(&shown).await;
    assert_eq!(ShortCode::of(in_code, 0), typed(&shown));
    assert_eq!(offline(&list, typed(&shown)), "valid");
    assert_eq!(row(&list, "links", calculated(&id, 0).link()), Some(0));
    assert_eq!(door.scan(text_of(&shown, "short_code")).await, "admitted");

    let (id, _) = door.new_ticket("A-1-3").await;
    let in_code = text::id(door.id_in(&door.renew(&id, 0).await).await.0);
    let found = ticket(&door.server, &in_code, &door.olga).await;
    assert_eq!(found["ticket_id"], id);
}

#[tokio::test]
async fn the_giver_of_a_ticket_neither_calculates_its_code_nor_sees_its_use() {
    let door = Door::open().await;
    let server = &door.server;
    let (id, before) = door.new_ticket("A-1-2").await;
    let offer = json!({"ticket_ids": [id], "email": "ben@example.org"});
    let offered = server.post("/api/v1/ticket-offers", &door.ann, offer).await;
    assert_eq!(offered.status, 204);
    let ben = server.sign_in("ben@example.org").await;
    let accept = json!({"tickets": [{"ticket_id": id}]});
    let accepted = server.post("/api/v1/ticket-offers/accept", &ben, accept);
    assert!(accepted.await.status.is_success());

    let list = door.list().await;
    for (code, answer) in [
        (typed(&before), "renewed"),
        (calculated(&id, 0), "renewed"),
        (calculated(&id, 1), "unknown"),
        (ShortCode::of(door.id_in(&before).await, 1), "unknown"),
    ] {
        assert_eq!(offline(&list, code), answer);
        assert_eq!(door.scan(&code.text()).await, answer);
    }
    let received = ticket(server, &id, &ben).await;
    assert_eq!(door.scan(text_of(&received, "short_code")).await, "admitted");
    let seen = ticket(server, &id, &door.ann).await;
    assert_eq!((&seen["used_at"], &seen["revision"]), (&Value::Null, &json!(0)));
}

#[tokio::test]
async fn printed_qr_codes_admit_after_the_upgrade_and_their_typed_codes_do_not() {
    let door = Door::open().await;
    let (server, olga, event) = (&door.server, &door.olga, &door.event);
    let (kept, _) = door.new_ticket("A-1-2").await;
    let (renewed, _) = door.new_ticket("A-1-3").await;
    door.renew(&renewed, 0).await;
    server.backend.replay_at(version::CODES_KEYED - 1);
    server.backend.upgrade(version::NEWEST);
    for ledger in server.backend.copy().0 {
        let restored = ledger::Ledger::from_parts(ledger.parts()).expect("its own parts");
        assert_eq!(restored.digest(), ledger.digest());
    }

    let list = door.list().await;
    for (id, revision) in [(&kept, 0), (&renewed, 1)] {
        let (old, shown) = (calculated(id, revision), ticket(server, id, &door.ann).await);
        assert_eq!(offline(&list, old), "unknown");
        assert_eq!(door.scan(&old.text()).await, "unknown");
        assert_eq!(offline(&list, typed(&shown)), "valid");
        let linked = row(&list, "links", old.link());
        assert_eq!(linked, row(&list, "hashes", typed(&shown).hash()));
        let on_paper = server.context.ticket_keys.code(&CodeFacts {
            ticket: text::parse_ticket(id).expect("an id"),
            revision,
            event: event_half(text::parse_event(event).expect("an id")),
            section: SectionNo(0),
            seat: None,
        });
        assert_eq!(door.scan(&on_paper).await, "admitted");
        assert_eq!(door.scan(text_of(&shown, "short_code")).await, "already_in");
    }
    // The list that a scanner has loaded from an earlier release has the old typed codes.
    let earlier = text_of(&list, "cursor").replace(".keyed", "");
    let changes = format!("/api/v1/gate/changes?event_id={event}&after={earlier}");
    server.get(&changes, olga).await.refused(410, "FEED_GONE");
}

#[tokio::test]
async fn a_holder_gets_twenty_new_codes_and_the_box_office_more() {
    let door = Door::open().await;
    let (id, _) = door.new_ticket("A-1-2").await;
    for revision in (0..20).chain([19]) {
        assert_eq!(door.renew(&id, revision).await["revision"], revision + 1);
    }
    let (path, next) = (format!("/api/v1/tickets/{id}/renew"), json!({"revision": 20}));
    let refused = door.server.post(&path, &door.ann, next.clone()).await;
    refused.refused(409, "NEW_CODES_MAX");
    let renewed = door.server.post(&path, &door.olga, next).await;
    assert_eq!(renewed.expect(200)["revision"], 21);
}
