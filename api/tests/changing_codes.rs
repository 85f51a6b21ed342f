//! Goal: where codes change on phones, a picture of a code admits nobody, and people without a phone get in with paper.

use base::keys::one_time::CodeSecret;
use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::TestServer;

struct Evening {
    server: TestServer,
    event: String,
    ann: String,
    olga: String,
    /// Path of the order.
    order: String,
    ticket: String,
    scans: u128,
}

impl Evening {
    async fn new() -> Self {
        let server = TestServer::start().await;
        let event = server
            .event(|event| event["about"] = json!({ "changing_codes": true }))
            .await;
        let ann = server.sign_in("ann@example.org").await;
        let (order, mut tickets) = server.buy(&event, &ann, ["A-1-2"]).await;
        let ticket = tickets.remove(0);
        Self {
            olga: server.token("olga", "organizer").await,
            server,
            event,
            ann,
            order,
            ticket,
            scans: 0,
        }
    }

    async fn shown(&self, person: &str) -> Value {
        let path = format!("/api/v1/tickets/{}", self.ticket);
        self.server.get(&path, person).await.expect(200)
    }

    /// What the phone of somebody with this ticket shows.
    fn on_phone(&self, ticket: &Value) -> String {
        let secret = ticket["changing_code"]["secret"].as_str();
        let secret = secret.and_then(text::parse_hex).expect("a secret");
        let secret = CodeSecret(secret.try_into().expect("20 bytes"));
        let now = Timestamp(self.server.now_s() * 1_000);
        let code = ticket["code"].as_str().expect("a code");
        format!("{code}/{}", secret.digits(now))
    }

    async fn scan(&mut self, code: &str) -> Value {
        self.scans += 1;
        let gate = self.server.token("gate", "gate").await;
        let at = text::time(Timestamp(self.server.now_s() * 1_000));
        let scan = json!({"scan_id": text::id(self.scans << 64 | 1), "code": code, "at": at});
        let scans = json!({"event_id": self.event, "door": "North", "scans": [scan]});
        let answer = self.server.post("/api/v1/gate/scans", &gate, scans).await;
        answer.expect(200)["results"][0]["result"].clone()
    }
}

#[tokio::test]
async fn a_picture_of_a_code_admits_nobody_a_few_minutes_later() {
    let mut evening = Evening::new().await;
    let ticket = evening.shown(&evening.ann).await;
    assert_eq!(ticket["token"], "");
    let picture = evening.on_phone(&ticket);
    let bare = ticket["code"].as_str().expect("a code").to_owned();
    let typed = ticket["short_code"].as_str().expect("a code").to_owned();
    evening.server.backend.advance(300_000);
    for old in [&picture, &bare, &typed] {
        assert_eq!(evening.scan(old).await, "copied", "{old}");
    }
    let now = evening.on_phone(&ticket);
    let digits = now.rsplit('/').next().expect("digits").to_owned();
    assert_eq!(evening.scan(&format!("{typed} {digits}")).await, "admitted");
    assert_eq!(evening.scan(&now).await, "already_in");

    let gate = evening.server.token("gate", "gate").await;
    let path = format!("/api/v1/gate/event?event_id={}", evening.event);
    let known = evening.server.get(&path, &gate).await.expect(200);
    assert!(known["code_key"].is_string(), "scanners check it alone");
    let found = format!("/api/v1/gate/search?event_id={}&text=ann@example.org", evening.event);
    let found = evening.server.get(&found, &gate).await.expect(200);
    let code = found["tickets"][0]["code"].as_str().expect("a code");
    assert_eq!(evening.scan(code).await, "already_in");
}

#[tokio::test]
async fn the_box_office_prints_a_code_which_then_is_the_only_one() {
    let mut evening = Evening::new().await;
    let ticket = evening.shown(&evening.ann).await;
    let before = evening.on_phone(&ticket);
    let mails = evening.server.get("/dev/mails", "").await.expect(200);
    let mails = mails["mails"].as_array().expect("a list");
    let with_ticket = mails
        .iter()
        .find(|mail| mail["files"].to_string().contains("tickets.pdf"));
    let files = &with_ticket.expect("a mail with the ticket")["files"];
    assert!(!files.to_string().contains("png"), "no code: {files}");

    let id = evening.order.rsplit('/').next().expect("an id");
    let print = format!("/api/v1/organizer/orders/{id}/print");
    let wanted = json!({ "ticket_ids": [evening.ticket] });
    let stranger = evening.server.token("otto", "organizer").await;
    let refused = evening.server.post(&print, &stranger, wanted.clone()).await;
    assert_eq!(refused.status, 404, "{refused:?}");
    let other = json!({ "ticket_ids": [text::id(7)] });
    let refused = evening.server.post(&print, &evening.olga, other).await;
    refused.refused(404, "TICKET_UNKNOWN");
    for _ in 0..2 {
        let printed = evening.server.post(&print, &evening.olga, wanted.clone());
        assert_eq!(printed.await.status, 204);
    }

    let on_paper = evening.shown(&evening.olga).await;
    assert_eq!(on_paper["revision"], 1, "the second click changes nothing");
    let own = evening.shown(&evening.ann).await;
    assert_eq!((&own["printed"], &own["code"]), (&json!(true), &json!("")));
    let qr = format!("/api/v1/tickets/{}/qr.svg", evening.ticket);
    let refused = evening.server.get(&qr, &evening.ann).await;
    refused.refused(409, "TICKET_PRINTED");
    assert_eq!(evening.server.get(&qr, &evening.olga).await.status, 200);
    let pdf = format!("{}/tickets.pdf", evening.order);
    for person in [&evening.olga, &evening.ann] {
        assert_eq!(evening.server.get(&pdf, person).await.status, 200);
    }
    assert_eq!(evening.scan(&before).await, "renewed");
    evening.server.backend.advance(86_400_000);
    let paper = on_paper["code"].as_str().expect("a code");
    assert_eq!(evening.scan(paper).await, "admitted");
    let typed = on_paper["short_code"].as_str().expect("a code");
    assert_eq!(evening.scan(typed).await, "already_in");
}

#[tokio::test]
async fn codes_on_paper_stay_as_they_are() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let (ann, olga) = (
        server.sign_in("ann@example.org").await,
        server.token("olga", "organizer").await,
    );
    let path = format!("/api/v1/events/{event}");
    let choose = |is_changing: bool| json!({"about": { "changing_codes": is_changing }});
    for is_changing in [true, false] {
        let changed = server.patch(&path, &olga, choose(is_changing)).await;
        changed.expect(200);
    }
    let (order, mut tickets) = server.buy(&event, &ann, ["A-1-2"]).await;
    let ticket = tickets.remove(0);
    let late = server.patch(&path, &olga, choose(true)).await;
    assert_eq!(late.refused(422, "FIELD_INVALID")["field"], "about.changing_codes");
    let shown = server.get(&format!("/api/v1/tickets/{ticket}"), &ann).await;
    let shown = shown.expect(200);
    assert!(shown.get("changing_code").is_none() && shown.get("printed").is_none());
    let id = order.rsplit('/').next().expect("an id");
    let print = format!("/api/v1/organizer/orders/{id}/print");
    let wanted = json!({ "ticket_ids": [ticket] });
    let refused = server.post(&print, &olga, wanted).await;
    refused.refused(409, "TRANSITION_ILLEGAL");
}
