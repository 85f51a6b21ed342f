//! Goal: a member who is limited to certain events does their work there, and can neither read nor change others.
//! Method: a house with two events, each with a sale at the counter.

mod routes;

use serde_json::{Value, json};
use test_server::TestServer;

use crate::after_sale::event;
use crate::houses::{name, organizer};

const MEMBERS: &str = "/api/v1/house/members";

struct Date {
    event: String,
    order: String,
    ticket: String,
}

struct Season {
    server: TestServer,
    olga: String,
    own: Date,
    other: Date,
}

fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

/// Sells a seat for cash.
async fn sell(server: &TestServer, clerk: &str, event: String, seat: &str) -> Date {
    let sale = json!({"event_id": event, "seat_ids": [seat], "email": "ann@example.org"});
    let order = server.post("/api/v1/organizer/orders", clerk, sale).await;
    let order = text(&order.expect(201)["order_id"]);
    let pay = format!("/api/v1/organizer/orders/{order}/pay");
    let paid = server.post(&pay, clerk, json!({"method": "cash"})).await;
    let ticket = text(&paid.expect(200)["ticket_ids"][0]);
    Date { event, order, ticket }
}

impl Season {
    async fn new() -> Self {
        let server = TestServer::start().await;
        let olga = server.token("olga", "organizer").await;
        name(&server, &olga, "Old Theatre").await;
        let date = async || {
            let event = event(&server, |_| ()).await;
            sell(&server, &olga, event, "A-1-2").await
        };
        let (own, other) = (date().await, date().await);
        Self {
            server,
            olga,
            own,
            other,
        }
    }

    /// The path and the token of a new member who is limited to `own`.
    async fn member(&self, role: &str) -> (String, String) {
        let email = format!("{role}@example.org");
        let invitation = json!({"email": email, "role": role, "events": [self.own.event]});
        let invited = self.server.post(MEMBERS, &self.olga, invitation).await;
        let path = format!("{MEMBERS}/{}", text(&invited.expect(201)["member_id"]));
        (path, organizer(&self.server, &email).await)
    }
}

#[tokio::test]
async fn searches_and_reports_leave_other_events_out() {
    let season = Season::new().await;
    let (server, olga) = (&season.server, &season.olga);
    let (_, clerk) = season.member("box_office").await;
    let path = |end: &str| format!("/api/v1/organizer/{end}");
    let read = async |end: &str, token: &str| server.get(&path(end), token).await.expect(200);
    for (token, count) in [(olga, 2), (&clerk, 1)] {
        for (end, list) in [("orders?text=ann", "orders"), ("events", "events")] {
            let found = read(end, token).await;
            assert_eq!(found[list].as_array().map(Vec::len), Some(count), "{end}");
        }
    }
    let reports = async |token: &str| {
        [
            read("takings", token).await,
            read("closings", token).await,
            read("statement", token).await,
        ]
    };
    let (of_clerk, of_admin) = (reports(&clerk).await, reports(olga).await);
    sell(server, olga, season.other.event.clone(), "B-1-1").await;
    let closing = json!({"till": "Foyer", "currency": "EUR", "opening": 0, "counted": 0});
    server.post(&path("closings"), olga, closing.clone()).await.expect(201);
    assert_eq!(reports(&clerk).await, of_clerk);
    for (after, before) in reports(olga).await.into_iter().zip(of_admin) {
        assert_ne!(after, before);
    }
    let own = server.post(&path("closings"), &clerk, closing).await.expect(201);
    assert_eq!(read("closings", &clerk).await["closings"], json!([own]));
    server.get("/api/v1/feed", &clerk).await.refused(403, "ROLE_MISSING");
}

#[tokio::test]
async fn a_limit_ends_only_on_request_and_scanners_end_with_their_event() {
    let season = Season::new().await;
    let (server, olga) = (&season.server, &season.olga);
    let (member, steward) = season.member("gate").await;
    let (own, other) = (&season.own.event, &season.other.event);
    let change = async |body: Value| server.patch(&member, olga, body).await;
    for wrong in [
        json!({"role": "gate", "events": []}),
        json!({"role": "gate", "events": vec![own; 101]}),
        json!({"role": "gate", "events": [season.own.order]}),
        json!({"role": "gate", "events": [own], "all_events": true}),
        json!({"role": "everything", "events": [own]}),
    ] {
        change(wrong).await.refused(422, "FIELD_INVALID");
    }
    let setups = format!("/api/v1/events/{own}/gate/setups");
    let setup = server.post(&setups, &steward, json!({"door": "North"})).await;
    let device = json!({"setup_code": setup.expect(201)["setup_code"], "device": "7a".repeat(32)});
    let phone = server.post("/api/v1/gate/devices", "", device).await;
    let phone = text(&phone.expect(201)["token"]);
    for (events, status) in [(vec![own, other], 200), (vec![other], 401), (vec![own], 401)] {
        change(json!({"role": "gate", "events": events})).await.expect(200);
        server.get("/api/v1/gate/event", &phone).await.expect(status);
    }
    for (body, is_limited) in [
        (json!({"role": "numbers"}), true),
        (json!({"role": "numbers", "all_events": true}), false),
        (json!({"role": "sale", "events": [own]}), true),
        (json!({"role": "everything"}), false),
        (json!({"role": "gate", "events": [own]}), true),
    ] {
        change(body).await.expect(200);
        let house = server.get("/api/v1/house", &steward).await.expect(200);
        assert_eq!(house["limited"], is_limited);
    }
    server.delete(&member, &steward).await.expect(204);
}

#[tokio::test]
async fn a_change_for_all_dates_is_refused_at_the_dates_of_others() {
    let season = Season::new().await;
    let (server, (_, member)) = (&season.server, season.member("sale").await);
    let [own, other] = [&season.own, &season.other].map(|it| format!("/api/v1/events/{}", it.event));
    let join = json!({"date_of": season.other.event});
    server.patch(&own, &member, join.clone()).await.expect(403);
    server.patch(&own, &season.olga, join).await.expect(200);
    let before = server.get(&other, "").await.expect(200);
    let code = json!({"name": "Club", "code": "CLUB", "discount": {"share": 1}, "all_dates": true});
    let renamed = json!({"name": "Medea", "all_dates": true});
    for answer in [
        server.post(&format!("{own}/vouchers"), &member, code).await,
        server
            .patch(&format!("{own}/vouchers/1"), &member, json!({"all_dates": true}))
            .await,
        server.patch(&own, &member, renamed).await,
    ] {
        let answer = answer.json();
        let mut dates = answer["dates"].as_array().expect("dates").iter();
        let refused = dates.find(|it| it["event_id"] == season.other.event);
        assert_eq!(refused.expect("a result")["refusal"]["status"], 403);
    }
    assert_eq!(server.get(&other, "").await.expect(200), before);

    let unlisted = json!({"about": {"unlisted": true}});
    server.patch(&other, &season.olga, unlisted).await.expect(200);
    let code = json!({"name": "Fans", "code": "FANS", "discount": {"share": 1}, "all_dates": true});
    for answer in [
        server.patch(&own, &member, json!({"all_dates": true})).await,
        server.post(&format!("{own}/vouchers"), &member, code).await,
    ] {
        let answer = answer.json();
        assert_eq!(answer["dates"][0]["event_id"], season.own.event);
        assert_eq!(answer["dates"].as_array().map(Vec::len), Some(1));
    }
}
