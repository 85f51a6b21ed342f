//! Goal: scanners end with their member and stay revoked, and roles and keys for one event do no more than the manual
//! says.
//! Method: a house with members who sign in, phones that they set up, and keys as operators create them.

use base::identity::key::ApiKey;
use catalogue::backend::{Backend, Shards};
use catalogue::{CatalogueCommand, KeyRecord, KeyRole, text};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::Answer;

use crate::after_sale::event;
use crate::history_index::{Index, fill_audit_log};

const MEMBERS: &str = "/api/v1/house/members";
const GATE_EVENT: &str = "/api/v1/gate/event";

struct Theatre {
    server: TestServer,
    olga: String,
    event: String,
}

fn text_of(value: &Value, field: &str) -> String {
    value[field].as_str().expect("a text").to_owned()
}

impl Theatre {
    async fn new() -> Self {
        let server = TestServer::start().await;
        let olga = server.token("olga", "organizer").await;
        let name = json!({"revision": 0, "face": {"name": "Theatre"}});
        server.patch("/api/v1/house", &olga, name).await.expect(200);
        let event = event(&server, |_| ()).await;
        Self { server, olga, event }
    }

    async fn invite(&self, email: &str, role: &str) -> String {
        let invitation = json!({"email": email, "role": role});
        let invited = self.server.post(MEMBERS, &self.olga, invitation).await;
        format!("{MEMBERS}/{}", text_of(&invited.expect(201), "member_id"))
    }

    /// The path of a new member, and their token.
    async fn member(&self, email: &str, role: &str) -> (String, String) {
        let (server, path) = (&self.server, self.invite(email, role).await);
        let asked = server.post("/api/v1/signin/codes", "", json!({ "email": email }));
        let asked = asked.await.expect(202);
        let mails = server.get("/dev/mails", "").await.expect(200);
        let subject = text_of(&mails["mails"][0], "subject");
        let code = subject.split(' ').next();
        let request = json!({"sign_in_id": asked["sign_in_id"], "code": code, "role": "organizer"});
        let session = server.post("/api/v1/signin/sessions", "", request).await;
        (path, text_of(&session.expect(201), "token"))
    }

    async fn setup_code(&self, token: &str, door: &str) -> String {
        let path = format!("/api/v1/events/{}/gate/setups", self.event);
        let setup = self.server.post(&path, token, json!({ "door": door })).await;
        text_of(&setup.expect(201), "setup_code")
    }

    async fn pair(&self, code: &str) -> Answer {
        let request = json!({"setup_code": code, "device": "7a".repeat(32)});
        self.server.post("/api/v1/gate/devices", "", request).await
    }

    async fn phone(&self, token: &str, door: &str) -> String {
        let paired = self.pair(&self.setup_code(token, door).await).await;
        text_of(&paired.expect(201), "token")
    }

    async fn key(&self, number: u8, role: KeyRole, event: Option<&str>) -> String {
        let key = ApiKey::from_random(&[number; 40]);
        let record = Box::new(KeyRecord {
            role,
            name: "Website".to_owned(),
            event: event.and_then(text::parse_event),
            hash: key.hash(),
            created_at: self.server.backend.now(),
            expires_at: None,
            revoked_at: None,
            set_up_by: None,
            last_contact_at: None,
            house: None,
            set_up_by_key: None,
            replaces: None,
        });
        let command = CatalogueCommand::CreateKey { key: key.id, record };
        let deadline = std::time::Duration::from_secs(1);
        let created = self.server.backend.propose_own_change(command, deadline);
        created.await.expect("in this process").outcome.expect("valid");
        key.text()
    }
}

#[tokio::test]
async fn scanners_and_setup_codes_end_with_their_key_unless_a_successor_has_taken_them_over() {
    let house = Theatre::new().await;
    let server = &house.server;
    let id = |number: u8| ApiKey::from_random(&[number; 40]).id;
    let create = async |number: u8, replaces: Option<u8>| {
        let change = |record: &mut KeyRecord| record.replaces = replaces.map(id);
        let key = crate::access::key(server, KeyRole::Operator, number, change);
        key.await.text()
    };
    let revoke = async |number: u8| {
        let (key, at) = (id(number), server.backend.now());
        let command = CatalogueCommand::RevokeKey { key, at };
        crate::access::commit(server, 100 + u128::from(number), command).await;
    };
    let first = create(1, None).await;
    let phone = house.phone(&first, "Süd").await;
    let spare = house.setup_code(&first, "North").await;
    create(2, Some(1)).await;
    revoke(1).await;
    house.pair(&spare).await.refused(409, "SETUP_CODE_REVOKED");
    server.get(GATE_EVENT, &phone).await.expect(200);

    // A revoked key may have leaked.
    revoke(2).await;
    create(3, Some(2)).await;
    let refused = server.get(GATE_EVENT, &phone).await;
    refused.refused(401, "UNAUTHENTICATED");
}

#[tokio::test]
async fn scanners_and_setup_codes_end_with_their_member_and_do_not_come_back() {
    let house = Theatre::new().await;
    let (server, olga) = (&house.server, &house.olga);
    let of_founder = house.phone(olga, "Main").await;
    let (removed, sam) = house.member("sam@example.org", "gate").await;
    let (changed, tom) = house.member("tom@example.org", "everything").await;
    let phones = [house.phone(&sam, "North").await, house.phone(&tom, "South").await];
    let spare = house.setup_code(&sam, "North").await;
    let give = async |role: &str| server.patch(&changed, olga, json!({ "role": role })).await.expect(200);
    give("gate").await;
    for phone in &phones {
        server.get(GATE_EVENT, phone).await.expect(200);
    }

    assert_eq!(server.delete(&removed, olga).await.status, 204);
    give("numbers").await;
    house.pair(&spare).await.refused(409, "SETUP_CODE_REVOKED");
    for phone in &phones {
        server.get(GATE_EVENT, phone).await.refused(401, "UNAUTHENTICATED");
    }
    give("gate").await;
    house.invite("sam@example.org", "gate").await;
    house.pair(&spare).await.refused(409, "SETUP_CODE_REVOKED");
    for phone in &phones {
        server.get(GATE_EVENT, phone).await.refused(401, "UNAUTHENTICATED");
    }
    server.get(GATE_EVENT, &of_founder).await.expect(200);
}

#[tokio::test]
async fn a_house_lists_and_revokes_its_own_scanners() {
    let house = Theatre::new().await;
    let (server, olga) = (&house.server, &house.olga);
    let (_, sam) = house.member("sam@example.org", "gate").await;
    let (_, nora) = house.member("nora@example.org", "box_office").await;
    let code = house.setup_code(&sam, "North").await;
    let phone = text_of(&house.pair(&code).await.expect(201), "token");
    let path = format!("/api/v1/events/{}/gate/scanners", house.event);
    let listed = server.get(&path, olga).await.expect(200);
    let scanner = &listed["scanners"][0];
    let shown = ["door", "status", "set_up_by"].map(|field| text_of(scanner, field));
    assert_eq!(shown, ["North", "active", "sam@example.org"]);

    let id = text_of(scanner, "scanner_id");
    let (own, otto) = (format!("{path}/{id}"), server.token("otto", "organizer").await);
    for token in [&otto, &nora, &phone] {
        assert_eq!(server.get(&path, token).await.status, 403);
        assert_eq!(server.delete(&own, token).await.status, 403);
    }
    let other = event(server, |_| ()).await;
    let through_other = format!("/api/v1/events/{other}/gate/scanners/{id}");
    server
        .delete(&through_other, olga)
        .await
        .refused(404, "SCANNER_UNKNOWN");
    for _ in 0..2 {
        assert_eq!(server.delete(&own, olga).await.status, 204);
    }
    server.get(GATE_EVENT, &phone).await.refused(401, "UNAUTHENTICATED");
    house.pair(&code).await.refused(409, "SETUP_CODE_USED");
    let listed = server.get(&path, &sam).await.expect(200);
    assert_eq!(listed["scanners"][0]["status"], "revoked");
}

#[tokio::test]
async fn scanners_and_keys_for_one_event_do_not_act_for_a_house() {
    let house = Theatre::new().await;
    let (server, event) = (&house.server, house.event.as_str());
    let person = |token: &str| {
        let mut headers = http::HeaderMap::new();
        let bearer = format!("Bearer {token}").parse().expect("a header");
        headers.insert(http::header::AUTHORIZATION, bearer);
        server.state.caller(&headers).expect("a valid key").person
    };
    let program = house.key(1, KeyRole::Organizer, None).await;
    let phone = house.phone(&house.olga, "Website").await;
    assert_ne!(person(&phone), person(&program));

    let closings = "/api/v1/organizer/closings";
    let closing = json!({"till": "Foyer", "currency": "EUR", "opening": 0, "counted": 100});
    let rules = format!("/api/v1/events/{event}/review/rules");
    for (number, role) in [(2, KeyRole::Organizer), (3, KeyRole::Operator)] {
        let key = house.key(number, role, Some(event)).await;
        for answer in [
            server.get(closings, &key).await,
            server.post(closings, &key, closing.clone()).await,
            server
                .patch(&rules, &key, json!({"revision": 1, "threshold": 50}))
                .await,
            server.get("/api/v1/house/members", &key).await,
            server.delete("/api/v1/me", &key).await,
        ] {
            answer.refused(403, "FORBIDDEN");
        }
    }
}

#[tokio::test]
async fn the_doors_change_no_tickets_and_the_sale_sees_only_those_of_its_own_sales() {
    let house = Theatre::new().await;
    let (server, olga, event) = (&house.server, &house.olga, &house.event);
    let (_, steward) = house.member("sam@example.org", "gate").await;
    let (_, seller) = house.member("sue@example.org", "sale").await;
    let ann = server.sign_in("ann@example.org").await;
    let (order, tickets) = server.buy(event, &ann, ["A-1-2"]).await;
    let ticket = format!("/api/v1/tickets/{}", tickets[0]);
    let imported = format!("/api/v1/events/{event}/imported-tickets");
    for answer in [
        server
            .post(&format!("{ticket}/renew"), &steward, json!({"revision": 0}))
            .await,
        server
            .post(&imported, &steward, json!({"tickets": [{"code": "MY-FRIEND"}]}))
            .await,
        server.delete(&imported, &steward).await,
        server.get(&format!("{ticket}/qr.svg"), &steward).await,
        server.get(&format!("{order}/receipt.pdf"), &seller).await,
    ] {
        answer.refused(403, "ROLE_MISSING");
    }
    // A short code could be guessed from its end or from the ticket's id.
    let list = json!({"tickets": [{"code": "48213"}]});
    server.post(&imported, olga, list).await.expect(201);
    let attendee = async |token: &str| {
        let path = format!("/api/v1/events/{event}/attendees");
        let list = server.get(&path, token).await.expect(200);
        let mut all = list["attendees"].as_array().expect("a list").iter();
        all.find(|it| it["order_id"].is_null()).cloned()
    };
    let whole = attendee(olga).await.expect("the imported ticket");
    let hidden = attendee(&steward).await.expect("the imported ticket");
    assert_eq!([&whole["code_end"], &hidden["code_end"]], ["8213", ""]);
    assert_ne!(whole["ticket_id"], hidden["ticket_id"]);
    for scanner in [&steward, &house.phone(olga, "North").await] {
        let shown = server.get(&ticket, scanner).await.expect(200);
        assert_eq!(shown["status"], "valid");
        for form in ["code", "short_code", "token"] {
            assert_eq!(shown[form].as_str().unwrap_or_default(), "", "{form}");
        }
    }
    let in_office = order.replace("/orders/", "/organizer/orders/");
    let note = json!({"text": "Ann has called"});
    let noted = server.post(&format!("{in_office}/notes"), olga, note).await;
    assert!(noted.status.is_success());
    let history = server.get(&format!("{in_office}/history"), &seller).await;
    let history = history.expect(200).to_string();
    assert!(!history.contains("ann@") && !history.contains("Ann"), "{history}");

    for (clerk, status) in [(&seller, 200), (olga, 404)] {
        let want = json!({"event_id": event, "best_available": {"count": 1}});
        let sold = server.post("/api/v1/organizer/orders", clerk, want).await;
        let id = text_of(&sold.expect(201), "order_id");
        let pay = format!("/api/v1/organizer/orders/{id}/pay");
        let paid = server.post(&pay, &seller, json!({"method": "cash"})).await;
        let paid = paid.expect(200);
        let ticket = paid["ticket_ids"][0].as_str().expect("an id");
        for path in [
            format!("/api/v1/tickets/{ticket}"),
            format!("/api/v1/orders/{id}/tickets.pdf"),
        ] {
            assert_eq!(server.get(&path, &seller).await.status, status, "{path}");
        }
    }
}

#[tokio::test]
async fn the_role_sale_hands_out_its_own_sale_after_the_audit_log_has_dropped_it() {
    let house = Theatre::new().await;
    let (server, (_, sue)) = (&house.server, house.member("sue@example.org", "sale").await);
    let (_, sam) = house.member("sam@example.org", "sale").await;
    let want = json!({"event_id": house.event, "best_available": {"count": 1}});
    let sold = server.post("/api/v1/organizer/orders", &sue, want).await;
    let id = text_of(&sold.expect(201), "order_id");
    let pay = format!("/api/v1/organizer/orders/{id}/pay");
    let paid = server.post(&pay, &sue, json!({"method": "cash"})).await.expect(200);
    let ticket = format!("/api/v1/tickets/{}", paid["ticket_ids"][0].as_str().expect("an id"));
    fill_audit_log(server).await;
    let history = format!("/api/v1/organizer/orders/{id}/history");
    server.get(&ticket, &sue).await.refused(503, "NOT_READY");
    assert_eq!(server.get(&history, &sue).await.expect(200)["incomplete"], true);
    Index::install(server)
        .catch_up(server, catalogue::backend::SYSTEM)
        .await;
    assert_eq!(server.get(&ticket, &sue).await.status, 200);
    assert_eq!(server.get(&ticket, &sam).await.status, 404);
}

#[tokio::test]
async fn the_role_sale_cannot_send_itself_the_tickets_of_a_buyer() {
    let house = Theatre::new().await;
    let (server, (_, sam)) = (&house.server, house.member("sam@example.org", "sale").await);
    let ann = server.sign_in("ann@example.org").await;
    let (order, tickets) = server.buy(&house.event, &ann, ["A-2-1"]).await;
    let path = format!("{}/split", order.replace("/orders/", "/organizer/orders/"));
    let split = json!({"ticket_ids": tickets, "email": "sam@example.org"});
    server.post(&path, &sam, split).await.refused(403, "ROLE_MISSING");
}

#[tokio::test]
async fn the_role_sale_cannot_split_off_the_names_of_a_colleagues_reservation() {
    const ORDERS: &str = "/api/v1/organizer/orders";
    let house = Theatre::new().await;
    let (server, (_, sam)) = (&house.server, house.member("sam@example.org", "sale").await);
    let (_, bea) = house.member("bea@example.org", "box_office").await;
    let reserve = async |clerk: &str, seats: [&str; 3]| {
        let want =
            json!({"event_id": house.event, "seat_ids": seats, "names": ["Pupil One"], "email": "teacher@example.org"});
        let order = server.post(ORDERS, clerk, want).await.expect(201);
        format!("{ORDERS}/{}/split", text_of(&order, "order_id"))
    };
    let to_sam = |seats: [bool; 3]| json!({"seats": seats, "email": "sam@example.org"});

    let colleagues = reserve(&bea, ["A-2-1", "A-2-2", "A-2-3"]).await;
    let refused = server.post(&colleagues, &sam, to_sam([true, true, false]));
    refused.await.refused(403, "ROLE_MISSING");
    let unnamed = server.post(&colleagues, &sam, to_sam([false, false, true]));
    unnamed.await.expect(200);

    let own = reserve(&sam, ["B-2-1", "B-2-2", "B-2-3"]).await;
    let named = server.post(&own, &sam, to_sam([true, false, false]));
    named.await.expect(200);
}
