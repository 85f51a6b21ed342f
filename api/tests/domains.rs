//! Goal: a house's domain shows only that house, and what buyers send to it is useless at other houses and at the
//! operator's domain.
//!
//! Method: the test sends each code and token with every `Host`, as the house could.

use std::sync::Arc;

use api::DomainRule;
use base::config::domains::{Domain, Domains};
use base::config::{ApiConfig, OWN_ISSUER};
use base::identity::person_id;
use people::HouseId;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::rebuilt::Rebuilt;
use test_server::server::{Answer, example, with_json};

use crate::after_sale::{becomes, event};
use crate::news;

const OPERATOR: &str = "tickets.example";
const HARBOUR: &str = "harbour.example";
const RIVAL: &str = "rival.example";
const ANN: &str = "ann@example.org";
const CODES: &str = "/api/v1/signin/codes";
const SESSIONS: &str = "/api/v1/signin/sessions";
const RENEWALS: &str = "/api/v1/sessions/renewals";
const ME: &str = "/api/v1/me";
const OFFERS: &str = "/api/v1/ticket-offers";

fn with_domains(config: &mut ApiConfig) {
    let mut domains = Domains::default();
    for (organizer, host) in [("olga", HARBOUR), ("rita", RIVAL)] {
        let house = HouseId(person_id(OWN_ISSUER, organizer).0);
        let domain = Domain::new(house, &format!("https://{host}"));
        domains.add(domain.expect("a domain")).expect("a new one");
    }
    config.shop.public_url = Some(format!("https://{OPERATOR}"));
    config.shop.domains = Arc::new(domains);
}

/// A client that sends one `Host`.
#[derive(Clone, Copy)]
struct Site<'a>(&'a TestServer, &'a str);

impl Site<'_> {
    async fn send(self, method: &str, path: &str, token: &str, body: &Value) -> Answer {
        let mut request = with_json(method, path, token, body);
        let headers = request.headers_mut();
        headers.insert("host", self.1.parse().expect("a host"));
        if path == SESSIONS {
            headers.insert("idempotency-key", "known to the house".parse().expect("a key"));
        }
        self.0.send(request).await
    }

    async fn get(self, path: &str, token: &str) -> Answer {
        self.send("GET", path, token, &Value::Null).await
    }

    async fn post(self, path: &str, token: &str, body: &Value) -> Answer {
        self.send("POST", path, token, body).await
    }

    async fn newest_mail(self) -> Value {
        self.0.get("/dev/mails", "").await.expect(200)["mails"][0].clone()
    }

    /// The request that enters a new code, and the text of its email.
    async fn code(self, email: &str) -> (Value, String) {
        let request = json!({"email": email, "return_to": "/my"});
        let sent = self.post(CODES, "", &request).await.expect(202);
        let mail = self.newest_mail().await;
        let code = text(&mail["subject"]).split(' ').next();
        let enter = json!({"sign_in_id": sent["sign_in_id"], "code": code});
        (enter, text(&mail["text"]).to_owned())
    }

    async fn sign_in(self, email: &str) -> String {
        let (enter, _) = self.code(email).await;
        text(&self.post(SESSIONS, "", &enter).await.expect(201)["token"]).to_owned()
    }
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

#[tokio::test]
async fn codes_and_sessions_work_only_at_the_domain_that_has_issued_them() {
    let server = TestServer::with_config(with_domains).await;
    let [operator, harbour, rival, unknown] =
        [OPERATOR, HARBOUR, RIVAL, "unknown.example"].map(|host| Site(&server, host));

    let (enter, mail) = unknown.code(ANN).await;
    assert!(mail.contains("valid only at tickets.example."), "{mail}");
    assert!(
        mail.contains("https://tickets.example/signin/link?") && !mail.contains("unknown"),
        "{mail}"
    );
    harbour.post(SESSIONS, "", &enter).await.refused(422, "CODE_WRONG");
    let full = operator.post(SESSIONS, "", &enter).await.expect(201);

    let (enter, mail) = Site(&server, "Harbour.Example.:8443").code(ANN).await;
    assert!(mail.contains("valid only at harbour.example."), "{mail}");
    assert!(
        mail.contains("https://harbour.example/signin/link?") && mail.contains("&to=%2Fmy"),
        "{mail}"
    );
    assert!(!mail.contains(OPERATOR), "{mail}");
    for other in [operator, rival] {
        other.post(SESSIONS, "", &enter).await.refused(422, "CODE_WRONG");
    }
    for role in ["organizer", "operator", "gate"] {
        let mut as_staff = enter.clone();
        as_staff["role"] = json!(role);
        let refused = harbour.post(SESSIONS, "", &as_staff).await.refused(403, "FORBIDDEN");
        assert_eq!(refused["field"], "role");
    }
    let bound = harbour.post(SESSIONS, "", &enter).await.expect(201);
    let repeated = operator.post(SESSIONS, "", &enter).await;
    assert_eq!(repeated.error(), "CODE_EXPIRED");

    for (session, own, others) in [
        (&bound, harbour, [operator, unknown, rival]),
        (&full, operator, [harbour, rival, Site(&server, "RIVAL.example:80")]),
    ] {
        let renewal = json!({"renewal_token": session["renewal_token"]});
        let renewed = own.post(RENEWALS, "", &renewal).await.expect(200);
        own.get(ME, text(&renewed["token"])).await.expect(200);
        for other in others {
            assert_eq!(other.post(RENEWALS, "", &renewal).await.error(), "SESSION_OVER");
            for token in [&session["token"], &renewed["token"]] {
                other.get(ME, text(token)).await.refused(401, "UNAUTHENTICATED");
            }
        }
    }

    // The profile belongs to all houses.
    let (bound, full) = (text(&bound["token"]), text(&full["token"]));
    let (name, consent) = (json!({"name": "Ann"}), json!({"news_consent": true}));
    operator.send("PATCH", ME, full, &consent).await.expect(200);
    for _ in 0..2 {
        let shown = harbour.send("PATCH", ME, bound, &name).await.expect(200);
        assert_eq!(
            (&shown["name"], &shown["news_consent_at"]),
            (&name["name"], &Value::Null)
        );
    }
    for change in [
        json!({"name": "Mallory"}),
        json!({"name": ""}),
        json!({"language": "de"}),
        consent,
    ] {
        harbour
            .send("PATCH", ME, bound, &change)
            .await
            .refused(403, "FORBIDDEN");
    }

    let mut absent = api::routes();
    absent.retain(|route| route.domain == DomainRule::Absent);
    let staff = server.token("olga", "organizer").await;
    for route in &absent {
        let path = route.path.replace(['{', '}'], "");
        for token in [bound, staff.as_str()] {
            let answer = harbour.send(route.method.as_str(), &path, token, &Value::Null).await;
            let refused = answer.refused(404, "NOT_FOUND");
            assert!(text(&refused["detail"]).contains("domain"), "{}", route.name);
        }
    }
    for name in [
        "me_data",
        "me_erase",
        "passkey_add",
        "passkey_remove",
        "passkey_sign_in",
        "sign_out_everywhere",
    ] {
        assert!(
            absent.iter().any(|route| route.name == name),
            "{name} reaches beyond one house"
        );
    }
    harbour.get(ME, &staff).await.refused(401, "UNAUTHENTICATED");
}

#[tokio::test]
async fn the_domain_of_a_house_has_only_its_own_consents_and_unsubscribe_links() {
    const CONSENTS: &str = "/api/v1/me/news-consents";
    let server = TestServer::with_config(with_domains).await;
    let (harbour, rival) = (Site(&server, HARBOUR), Site(&server, RIVAL));
    let (ours, rita) = (event(&server, |_| ()).await, server.token("rita", "organizer").await);
    let theirs = server.post("/api/v1/events", &rita, example()).await.expect(201);
    let (theirs, ann) = (text(&theirs["event_id"]), server.sign_in(ANN).await);
    news::agree(&server, theirs, &ann).await;
    let their_house = server.get(CONSENTS, &ann).await.expect(200)["consents"][0]["house_id"].take();

    let (bound, path) = (harbour.sign_in(ANN).await, news::consent_path(&ours));
    let request = harbour.get(&path, &bound).await.expect(200)["request"].take();
    assert_eq!(harbour.post(&path, &bound, &request).await.status, 204);
    harbour
        .get(&news::consent_path(theirs), &bound)
        .await
        .refused(404, "EVENT_UNKNOWN");
    let listed = harbour.get(CONSENTS, &bound).await.expect(200)["consents"].take();
    assert_eq!((&listed[0]["house_name"], &listed[1]), (&json!(HARBOUR), &Value::Null));
    let other = format!("{CONSENTS}/{}", text(&their_house));
    harbour
        .send("DELETE", &other, &bound, &Value::Null)
        .await
        .refused(404, "NOT_FOUND");

    let line = news::exported(&server, &rita).await.remove(0);
    assert!(line.contains("https://rival.example/unsubscribe/"), "{line}");
    let link = news::link_route(&line);
    harbour
        .post(&link, "", &Value::Null)
        .await
        .refused(404, "PERSON_UNKNOWN");
    assert_eq!(
        Site(&server, OPERATOR).get(&link, "").await.expect(200)["subscribed"],
        true
    );
    rival.post(&link, "", &Value::Null).await.expect(200);
    assert_eq!(news::exported(&server, &rita).await, [""; 0]);
}

#[tokio::test]
async fn the_domain_of_a_house_shows_and_changes_nothing_of_another_one() {
    let server = TestServer::with_config(with_domains).await;
    let history = Arc::new(Rebuilt(server.backend.clone()));
    assert!(server.state.history.set(history).is_ok());
    let (harbour, rival) = (Site(&server, HARBOUR), Site(&server, RIVAL));
    let ours = event(&server, |_| ()).await;
    let (rita, mut theirs) = (server.token("rita", "organizer").await, example());
    theirs["about"] =
        json!({"starts_at": "2999-01-01T19:00:00Z", "after_sale": {"returns": {"kept": 0, "as_credit": true}}});
    let theirs = server.post("/api/v1/events", &rita, theirs).await.expect(201);
    let theirs = text(&theirs["event_id"]);
    server.open_sale(theirs, &rita).await;

    // At the operator's domain, Ann gets a ticket of each house, and credit and an offer of the rival.
    let (ann, ben) = (server.sign_in(ANN).await, server.sign_in("ben@example.org").await);
    let (our_order, our_tickets) = server.buy(&ours, &ann, ["A-1-2"]).await;
    let (their_order, their_tickets) = server.buy(theirs, &ann, ["A-1-2"]).await;
    let (returned, ids) = server.buy(theirs, &ann, ["A-2-2"]).await;
    let back = json!({"ticket_ids": ids, "refund": {"amount": 0}, "refund_credit": {"amount": 9_000}});
    server.post("/api/v1/returns", &ann, back).await.expect(202);
    becomes(&server, &returned, &ann, "refunded").await;
    let (_, offered) = server.buy(theirs, &ben, ["A-3-2"]).await;
    server
        .post(OFFERS, &ben, json!({"ticket_ids": offered, "email": ANN}))
        .await
        .expect(204);
    let mail = rival.newest_mail().await;
    let link = text(&mail["text"]).split("https://rival.example/offers").nth(1);
    let query = link.and_then(|it| it.split_whitespace().next());
    let preview = format!("{OFFERS}/preview{}", query.expect("a link to the house's domain"));
    rival.get(&preview, "").await.expect(200);
    assert_eq!(harbour.get(&preview, "").await.error(), "OFFER_ENDED");

    let (at_harbour, at_rival) = (harbour.sign_in(ANN).await, rival.sign_in(ANN).await);
    for (path, list, counts) in [
        ("events", "events", [1, 1]),
        ("orders", "orders", [1, 2]),
        ("tickets", "tickets", [1, 2]),
        ("credit", "credit", [0, 1]),
        ("ticket-offers", "offers", [0, 1]),
    ] {
        let path = format!("/api/v1/{path}");
        let shown = [
            harbour.get(&path, &at_harbour).await.expect(200),
            rival.get(&path, &at_rival).await.expect(200),
        ];
        assert!(!shown[0].to_string().contains(theirs), "{}", shown[0]);
        assert_eq!(
            shown.map(|it| it[list].as_array().expect("a list").len()),
            counts,
            "{path}"
        );
    }
    let page = harbour.get("/api/v1/orders?limit=1", &at_harbour).await.expect(200);
    assert_eq!(
        (&page["orders"][0]["event_id"], &page["next"]),
        (&json!(ours), &Value::Null)
    );

    let their_ticket = format!("/api/v1/tickets/{}", their_tickets[0]);
    let named = [
        (
            "/api/v1/events/{id}",
            format!("/api/v1/events/{theirs}"),
            "EVENT_UNKNOWN",
        ),
        ("/api/v1/orders/{id}", their_order, "ORDER_UNKNOWN"),
        ("/api/v1/tickets/{id}", their_ticket, "TICKET_UNKNOWN"),
    ];
    let routes = api::routes();
    for (pattern, own, error) in &named {
        rival.get(own, &at_rival).await.expect(200);
        let escaped = own.replace('-', "%2D");
        harbour.get(&escaped, &at_harbour).await.refused(404, error);
        let listed = routes.iter().filter(|it| it.domain != DomainRule::Absent);
        for route in listed.filter(|it| it.path.starts_with(pattern)) {
            let path = route.path.replace(pattern, own);
            let answer = harbour
                .send(route.method.as_str(), &path, &at_harbour, &Value::Null)
                .await;
            assert_eq!(answer.error(), *error, "{}", route.name);
        }
    }
    let seat = |event: &str| json!({"event_id": event, "seat_ids": ["A-2-5"]});
    let join = format!("queue/join?event_id={theirs}");
    for (path, body, error) in [
        ("seats/reserve", seat(theirs), "EVENT_UNKNOWN"),
        (join.as_str(), Value::Null, "EVENT_UNKNOWN"),
        (
            "queue/join-unverified",
            json!({"event_id": theirs, "email": ANN}),
            "EVENT_UNKNOWN",
        ),
        (
            "ticket-offers",
            json!({"ticket_ids": their_tickets, "email": "eve@example.org"}),
            "TICKET_UNKNOWN",
        ),
        (
            "ticket-offers/accept",
            json!({"tickets": [{"ticket_id": offered[0]}]}),
            "TICKET_UNKNOWN",
        ),
        (
            "ticket-offers/withdraw",
            json!({"ticket_ids": offered}),
            "TICKET_UNKNOWN",
        ),
        (
            "returns",
            json!({"ticket_ids": their_tickets, "refund": {"amount": 0}}),
            "TICKET_UNKNOWN",
        ),
    ] {
        let answer = harbour.post(&format!("/api/v1/{path}"), &at_harbour, &body).await;
        assert_eq!(answer.error(), error, "{path}");
    }

    // Only a code of its own domain has the house's name.
    let olga = server.token("olga", "organizer").await;
    let house = server.get("/api/v1/house", &olga).await.expect(200);
    let name = json!({"revision": house["revision"], "face": {"name": "Harbour Stage"}});
    server.patch("/api/v1/house", &olga, name).await.expect(200);
    let request = json!({"email": "cem@example.org", "return_to": format!("/e/{ours}")});
    for (site, has_name) in [(Site(&server, OPERATOR), false), (harbour, true)] {
        site.post(CODES, "", &request).await.expect(202);
        let mail = site.newest_mail().await.to_string();
        assert_eq!(mail.contains("Harbour Stage"), has_name, "{mail}");
    }

    // Its own house works, and its token does not pass as an argument elsewhere.
    harbour.get(&our_order, &at_harbour).await.expect(200);
    let ticket = harbour
        .get(&format!("/api/v1/tickets/{}", our_tickets[0]), &at_harbour)
        .await;
    assert!(ticket.expect(200).to_string().contains("HTTPS://HARBOUR.EXAMPLE/T/"));
    harbour
        .post("/api/v1/seats/reserve", &at_harbour, &seat(&ours))
        .await
        .expect(201);
    let held = server
        .post("/api/v1/seats/reserve", &ben, seat(theirs))
        .await
        .expect(201);
    let path = format!("/api/v1/orders/{}/buyer", text(&held["order_id"]));
    let given = server.post(&path, &ben, json!({"token": at_harbour})).await;
    assert_eq!(
        (given.error().as_str(), &given.json()["field"]),
        ("FIELD_INVALID", &json!("token"))
    );
}

#[tokio::test]
async fn a_house_cannot_use_up_the_budget_that_a_buyer_has_elsewhere() {
    let server = TestServer::with_config(with_domains).await;
    let offer = json!({"ticket_ids": [], "email": "ben@example.org"});
    let harbour = Site(&server, HARBOUR);
    let token = harbour.sign_in(ANN).await;
    let mut errors = Vec::new();
    for _ in 0..30 {
        errors.push(harbour.post(OFFERS, &token, &offer).await.error());
    }
    assert!(errors.iter().any(|it| it == "RATE_LIMITED"), "{errors:?}");
    for site in [OPERATOR, RIVAL].map(|host| Site(&server, host)) {
        let token = site.sign_in(ANN).await;
        let answer = site.post(OFFERS, &token, &offer).await;
        assert_eq!(answer.error(), "FIELD_INVALID", "{}", site.1);
    }
}
