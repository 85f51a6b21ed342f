//! Goal: each member of a house does what their role includes and nothing else, a removed one loses access at once, and
//! what a house says about itself reaches buyers as text.

use payments::ProviderState;
use people::address::Address;
use people::limits::{HOUSES_PER_FOUNDER_MAX, INVITATIONS_PER_MEMBER_MAX, REMOVED_MEMBER_MS};
use people::{PeopleCommand, Roles, StaffRole};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::best;
use test_server::server::{Answer, example};

const HOUSE: &str = "/api/v1/house";
const MEMBERS: &str = "/api/v1/house/members";
const ROLES: [&str; 6] = ["everything", "sale", "box_office", "cashier", "gate", "numbers"];

fn text<'a>(answer: &'a Value, field: &str) -> &'a str {
    answer[field].as_str().expect("a text")
}

/// Signs in with a code. `role` is that of the session.
async fn sign_in(server: &TestServer, email: &str, role: &str) -> Answer {
    let asked = json!({ "email": email });
    let asked = server.post("/api/v1/signin/codes", "", asked).await;
    let asked = asked.expect(202);
    let mails = server.get("/dev/mails", "").await.expect(200);
    let code = text(&mails["mails"][0], "subject").split(' ').next();
    let request = json!({"sign_in_id": asked["sign_in_id"], "code": code, "role": role});
    server.post("/api/v1/signin/sessions", "", request).await
}

pub async fn organizer(server: &TestServer, email: &str) -> String {
    let session = sign_in(server, email, "organizer").await.expect(201);
    text(&session, "token").to_owned()
}

pub async fn name(server: &TestServer, founder: &str, name: &str) {
    let change = json!({"revision": 0, "face": {"name": name}});
    server.patch(HOUSE, founder, change).await.expect(200);
}

pub async fn invite(server: &TestServer, by: &str, email: &str, role: &str) -> Value {
    let invitation = json!({"email": email, "role": role});
    server.post(MEMBERS, by, invitation).await.expect(201)
}

/// What `usher staff add` does.
pub async fn make_organizer(server: &TestServer, email: &str) {
    use catalogue::backend::Backend;
    let address = Address::parse(email).expect("an address");
    let profile = base::people::profile::Profile::new(email.to_owned(), locale::Language::EN);
    let command = PeopleCommand::SetRoles {
        person: server.state.config.people.person_id(&address),
        roles: Roles::default().with(StaffRole::Organizer),
        profile: server.context.seal_profile(&profile),
    };
    let deadline = std::time::Duration::from_secs(1);
    let set = server.backend.propose_people(None, command, deadline).await;
    set.expect("in this process").outcome.expect("valid");
}

/// A route, what is sent there, and the roles that may.
type Row = (&'static str, String, Value, &'static [&'static str]);

#[tokio::test]
async fn each_role_may_do_what_the_table_says() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    name(&server, &olga, "Old Theatre").await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let (order, tickets) = server.buy(&event, &ann, best(2)).await;
    let ticket = format!("/api/v1/tickets/{}", tickets[0]);
    assert_eq!(server.gateway.count(ProviderState::Captured), 1);
    let draft = server.post("/api/v1/drafts", &olga, json!({})).await;
    let draft = format!("/api/v1/drafts/{}", text(&draft.expect(201), "draft_id"));

    let all = &ROLES[..];
    let own = format!("/api/v1/events/{event}");
    let (none, path) = (Value::Null, |end: &str| format!("{own}{end}"));
    let absent = format!("{MEMBERS}/00000000-0000-4000-8000-000000000000");
    let door = format!("/api/v1/gate/tickets?event_id={event}&door=North");
    let table: [Row; 26] = [
        ("GET", path("/standby/figures"), none.clone(), all),
        (
            "GET",
            path("/standby/figures?list_from=1"),
            none.clone(),
            &["everything", "box_office"],
        ),
        ("GET", HOUSE.to_owned(), none.clone(), all),
        ("GET", path("/refunds"), none.clone(), all),
        ("PATCH", own.clone(), json!({"venue": "Hall"}), &["everything", "sale"]),
        (
            "PATCH",
            path("/sale"),
            json!({"action": "open"}),
            &["everything", "sale"],
        ),
        (
            "POST",
            "/api/v1/events?check=true".to_owned(),
            example(),
            &["everything", "sale"],
        ),
        ("POST", "/api/v1/drafts".to_owned(), json!({}), &["everything", "sale"]),
        ("GET", draft, none.clone(), &["everything", "sale"]),
        (
            "GET",
            order.clone(),
            none.clone(),
            &["everything", "sale", "box_office", "cashier"],
        ),
        (
            "PATCH",
            path("/seats"),
            json!({"block": ["A-1-1"]}),
            &["everything", "sale", "box_office"],
        ),
        (
            "POST",
            path("/reseating"),
            json!({"seats": ["A-1-1"]}),
            &["everything", "sale", "box_office"],
        ),
        (
            "GET",
            "/api/v1/feed".to_owned(),
            none.clone(),
            &["everything", "sale", "box_office"],
        ),
        (
            "GET",
            format!("/api/v1/feed?event_id={event}"),
            none.clone(),
            &["everything", "sale", "box_office"],
        ),
        (
            "GET",
            path("/feed?shard=1"),
            none.clone(),
            &["everything", "sale", "box_office"],
        ),
        (
            "GET",
            format!("{order}/answers"),
            none.clone(),
            &["everything", "box_office", "cashier"],
        ),
        (
            "POST",
            format!("{order}/mail"),
            none.clone(),
            &["everything", "box_office", "cashier"],
        ),
        (
            "GET",
            ticket,
            none.clone(),
            &["everything", "box_office", "cashier", "gate"],
        ),
        ("GET", path("/attendees"), none.clone(), &["everything", "gate"]),
        ("GET", path("/attendance"), none.clone(), &["everything", "gate"]),
        (
            "POST",
            path("/gate/setups"),
            json!({"door": "North"}),
            &["everything", "gate"],
        ),
        ("GET", door, none.clone(), &["everything", "gate"]),
        ("GET", MEMBERS.to_owned(), none.clone(), &["everything"]),
        (
            "PATCH",
            HOUSE.to_owned(),
            json!({"revision": 1, "face": {}}),
            &["everything"],
        ),
        ("PATCH", absent, json!({"role": "gate"}), &["everything"]),
        // The last one, because it changes what the others read.
        (
            "POST",
            format!("{order}/refund"),
            none,
            &["everything", "sale", "box_office"],
        ),
    ];
    let mut members = Vec::new();
    for role in ROLES {
        let email = format!("{role}@example.org");
        invite(&server, &olga, &email, role).await;
        members.push((role, organizer(&server, &email).await));
    }
    let stranger = server.token("otto", "organizer").await;
    for (method, path, body, allowed) in &table {
        let send = async |token: &str| match *method {
            "GET" => server.get(path, token).await,
            "PATCH" => server.patch(path, token, body.clone()).await,
            _ => server.post(path, token, body.clone()).await,
        };
        for (role, token) in &members {
            let answer = send(token).await;
            let refused = ["ROLE_MISSING", "ORDER_UNKNOWN", "TICKET_UNKNOWN", "DRAFT_UNKNOWN"];
            let is_refused = refused.contains(&answer.error().as_str());
            let what = format!("{method} {path} as {role}: {} {}", answer.status, answer.error());
            assert_eq!(!is_refused, allowed.contains(role), "{what}");
            assert_ne!(answer.status, 500, "{what}");
        }
        if path.contains(&event) || path.contains("/orders/") {
            let answer = send(&stranger).await;
            assert!(matches!(answer.status.as_u16(), 403 | 404), "{path}: {answer:?}");
        }
    }
    // Lists contain what the role includes.
    for (role, token) in &members {
        let events = server.get("/api/v1/organizer/events", token).await;
        let events = events.expect(200)["events"].clone();
        assert_eq!(events.as_array().map(Vec::len), Some(1), "{role}");
        let drafts = server.get("/api/v1/drafts", token).await.expect(200);
        let sells = matches!(*role, "everything" | "sale");
        assert_eq!(drafts["drafts"] != json!([]), sells, "{role}");
    }
}

/// The routes that need a single right are compared with it in `limited_members`. These depend on what the request asks
/// for.
#[tokio::test]
async fn a_cashier_sells_and_closes_their_till_and_gives_nothing_away() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    name(&server, &olga, "Old Theatre").await;
    let event = server.event(|_| ()).await;
    invite(&server, &olga, "cleo@example.org", "cashier").await;
    let cleo = organizer(&server, "cleo@example.org").await;
    let office = "/api/v1/organizer";
    let sale = json!({"event_id": event, "seat_ids": ["A-1-2"], "email": "ann@example.org"});
    let order = server.post(&format!("{office}/orders"), &cleo, sale).await;
    let id = text(&order.expect(201), "order_id").to_owned();
    let pay = format!("{office}/orders/{id}/pay");
    let free = server.post(&pay, &cleo, json!({"method": "free"})).await;
    free.refused(403, "ROLE_MISSING");
    let paid = server.post(&pay, &cleo, json!({"method": "cash"})).await;
    let tickets = paid.expect(200)["ticket_ids"].clone();
    let found = server.get(&format!("{office}/orders?text=ann"), &cleo).await;
    assert_eq!(found.expect(200)["orders"][0]["order_id"], json!(id));

    let reservations = format!("/api/v1/events/{event}/reservations");
    let until = catalogue::text::time(ledger::Timestamp((server.now_s() + 3_600) * 1_000));
    let lines = |complimentary: bool| json!([{"count": 2, "complimentary": complimentary}]);
    let group = |is_free| json!({"name": "Class", "tickets": lines(is_free), "until": until});
    let reserved = server.post(&reservations, &cleo, group(false)).await;
    let reserved = reserved.expect(201);
    let change = format!("{office}/orders/{}/reservation", text(&reserved, "order_id"));
    let handed_over = json!({"ticket_ids": tickets, "email": "cleo@example.org"});
    for (path, body) in [
        (reservations, group(true)),
        (change, json!({ "tickets": lines(true) })),
        (format!("{office}/orders/{id}/split"), handed_over),
        (format!("/api/v1/orders/{id}/refund"), json!({})),
    ] {
        let refused = server.post(&path, &cleo, body).await;
        refused.refused(403, "ROLE_MISSING");
    }

    let closings = format!("{office}/closings");
    for (clerk, counted) in [(&olga, 0), (&cleo, 9_000)] {
        let till = json!({"till": "Till", "currency": "EUR", "opening": 0, "counted": counted});
        server.post(&closings, clerk, till).await.expect(201);
    }
    let own = server.get(&closings, &cleo).await.expect(200);
    assert_eq!(own["closings"].as_array().map(Vec::len), Some(1));
    for rest in ["closings?format=xlsx", "statement"] {
        let refused = server.get(&format!("{office}/{rest}"), &cleo).await;
        refused.refused(403, "ROLE_MISSING");
    }
    let takings = server.get(&format!("{office}/takings"), &cleo).await;
    assert_eq!(takings.expect(200)["takings"], json!([]));
}

#[tokio::test]
async fn a_removed_member_is_out_at_the_next_request() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|_| ()).await;
    let refunds = format!("/api/v1/events/{event}/refunds");
    let uninvited = sign_in(&server, "bob@example.org", "organizer").await;
    uninvited.refused(403, "FORBIDDEN");

    let bob = json!({"email": "bob@example.org", "role": "sale"});
    let nameless = server.post(MEMBERS, &olga, bob.clone()).await;
    nameless.refused(409, "HOUSE_NAMELESS");
    name(&server, &olga, "Old <Theatre>").await;
    let member = server.post(MEMBERS, &olga, bob.clone()).await.expect(201);
    let again = server.post(MEMBERS, &olga, bob).await.expect(201);
    assert_eq!(member["member_id"], again["member_id"]);
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mail = &mails["mails"][0];
    assert_eq!(mail["subject"], "You have been added to the team at Old <Theatre>");
    assert!(text(mail, "text").contains("bob@example.org"), "{mail}");

    let token = organizer(&server, "bob@example.org").await;
    server.get(&refunds, &token).await.expect(200);
    let me = server.get("/api/v1/me", &token).await.expect(200);
    assert_eq!(me["roles"], json!(["organizer"]));
    let data = server.get("/api/v1/me/data", &token).await.expect(200);
    assert_eq!(data["houses"][0]["role"], "sale");
    let members = server.get(MEMBERS, &olga).await.expect(200);
    assert_eq!(members["members"].as_array().map(Vec::len), Some(2));

    let path = format!("{MEMBERS}/{}", text(&member, "member_id"));
    let change = json!({"role": "numbers", "revision": 7});
    let refused = server.patch(&path, &olga, change).await;
    refused.refused(409, "MEMBER_CHANGED");
    let change = json!({"role": "numbers", "revision": 1});
    server.patch(&path, &olga, change).await.expect(200);
    let sale = format!("/api/v1/events/{event}/sale");
    let pause = json!({"action": "pause"});
    let refused = server.patch(&sale, &token, pause).await;
    refused.refused(403, "ROLE_MISSING");

    assert_eq!(server.delete(&path, &olga).await.status, 204);
    server.get(&refunds, &token).await.refused(401, "UNAUTHENTICATED");
    let refused = sign_in(&server, "bob@example.org", "organizer").await;
    refused.refused(403, "FORBIDDEN");
    let members = members["members"].as_array().expect("a list");
    let own = members.iter().find(|member| member["is_you"] == true);
    let own = text(own.expect("Olga"), "member_id");
    let last = server.delete(&format!("{MEMBERS}/{own}"), &olga).await;
    last.refused(409, "LAST_MEMBER");
}

#[tokio::test]
async fn somebody_with_several_houses_names_one() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    name(&server, &olga, "Old Theatre").await;
    make_organizer(&server, "ann@example.org").await;
    invite(&server, &olga, "ann@example.org", "sale").await;
    let ann = organizer(&server, "ann@example.org").await;
    let house = server.get(HOUSE, &ann).await.expect(200);
    assert_eq!(house["role"], "everything", "her own is the first");
    let houses = house["houses"].as_array().expect("a list");
    let names: Vec<&Value> = houses.iter().map(|house| &house["name"]).collect();
    assert_eq!(names, [&Value::Null, &json!("Old Theatre")]);
    let theatre = text(&houses[1], "house_id").to_owned();

    let create = async |house: &str| {
        let request = test_server::server::with_json("POST", "/api/v1/events", &ann, &example());
        let (mut parts, body) = request.into_parts();
        parts.headers.insert("usher-house", house.parse().expect("a header"));
        server.send(http::Request::from_parts(parts, body)).await
    };
    let for_theatre = create(&theatre).await.expect(201);
    let own = server.post("/api/v1/events", &ann, example()).await;
    own.expect(201);
    let count = async |token: &str| {
        let events = server.get("/api/v1/organizer/events", token).await;
        events.expect(200)["events"].as_array().map(Vec::len)
    };
    assert_eq!((count(&ann).await, count(&olga).await), (Some(2), Some(1)));
    let path = format!("{HOUSE}?event_id={}", text(&for_theatre, "event_id"));
    let of_event = server.get(&path, &ann).await.expect(200);
    assert_eq!(
        (&of_event["house_id"], &of_event["role"]),
        (&json!(theatre), &json!("sale"))
    );
    let foreign = create("00000000-0000-4000-8000-000000000000").await;
    foreign.refused(404, "HOUSE_UNKNOWN");
    create("theatre").await.refused(404, "HOUSE_UNKNOWN");
}

#[tokio::test]
async fn a_house_speaks_for_itself_and_two_who_change_it_are_told() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|_| ()).await;
    let shown = format!("/api/v1/events/{event}");
    let before = server.get(&shown, "").await.expect(200);
    assert!(before.get("house").is_none(), "the shop speaks");

    for (face, field) in [
        (json!({"colour": "red"}), "colour"),
        (json!({"name": "a\nb"}), "name"),
        (json!({"name": "a".repeat(101)}), "name"),
        (json!({"imprint": "theatre"}), "imprint"),
        (json!({"reply_to": "office"}), "reply_to"),
        (json!({"logo": event}), "logo"),
    ] {
        let change = json!({"revision": 0, "face": face});
        let refused = server.patch(HOUSE, &olga, change).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }
    let face = json!({
        "name": "Old <Theatre>", "colour": "1B5E7A", "imprint": "<b>Harbour Street 4</b>\n\nLindhaven",
        "terms": "https://theatre.example/terms",
    });
    let change = json!({"revision": 0, "face": face});
    let saved = server.patch(HOUSE, &olga, change.clone()).await.expect(200);
    assert_eq!(
        (&saved["revision"], &saved["face"]["colour"]),
        (&json!(1), &json!("#1b5e7a"))
    );
    let other = json!({"revision": 0, "face": {"name": "New Theatre"}});
    let refused = server.patch(HOUSE, &olga, other).await;
    refused.refused(409, "HOUSE_CHANGED");

    let event_after = server.get(&shown, "").await.expect(200);
    let house = &event_after["house"];
    assert_eq!(house["name"], "Old <Theatre>");
    assert_eq!(house["terms"], "https://theatre.example/terms");
    assert_eq!(house["imprint"], format!("/e/{event}/imprint"));
    assert_eq!(house["privacy"], Value::Null);
    let texts = server.get(&format!("{shown}/house"), "").await.expect(200);
    assert_eq!(texts["imprint"], "<b>Harbour Street 4</b>\n\nLindhaven");
    let removed = json!({"revision": 1, "face": {"imprint": ""}});
    let removed = server.patch(HOUSE, &olga, removed).await.expect(200);
    assert_eq!(removed["face"].get("imprint"), None);
    assert_eq!(removed["face"]["name"], "Old <Theatre>", "absent fields stay");
}

/// The default house used to be the one with the lowest id, so a stranger's invitation received the member's next
/// drafts.
#[tokio::test]
async fn a_later_invitation_does_not_change_the_default_house() {
    let server = TestServer::start().await;
    let founders = [
        server.token("olga", "organizer").await,
        server.token("otto", "organizer").await,
    ];
    for founder in &founders {
        name(&server, founder, "Theatre").await;
    }
    for (first, email) in [(0, "mia@example.org"), (1, "max@example.org")] {
        let (own, stranger) = (&founders[first], &founders[1 - first]);
        let member = invite(&server, own, email, "sale").await;
        let token = organizer(&server, email).await;
        invite(&server, stranger, email, "everything").await;
        let member = format!("{MEMBERS}/{}", text(&member, "member_id"));
        server
            .patch(&member, own, json!({"role": "everything"}))
            .await
            .expect(200);
        let draft = server.post("/api/v1/drafts", &token, json!({})).await.expect(201);
        let path = format!("/api/v1/drafts/{}", text(&draft, "draft_id"));
        server.get(&path, own).await.expect(200);
        assert!(server.get(&path, stranger).await.status.is_client_error());
    }
}

#[tokio::test]
async fn admins_get_an_email_about_each_new_bank_account_admin_and_webhook_and_nothing_else() {
    let server = TestServer::start().await;
    make_organizer(&server, "ann@example.org").await;
    let ann = organizer(&server, "ann@example.org").await;
    name(&server, &ann, "Theatre").await;
    let path = |member: Value| format!("{MEMBERS}/{}", text(&member, "member_id"));
    let ben = path(invite(&server, &ann, "ben@example.org", "everything").await);
    organizer(&server, "ben@example.org").await;
    let cem = path(invite(&server, &ann, "cem@example.org", "gate").await);
    organizer(&server, "cem@example.org").await;

    let account = json!({"holder": "Theatre Ltd", "iban": "DE89370400440532013000"});
    for (revision, name) in [(1, "Theatre"), (2, "Globe")] {
        let face = json!({"name": name, "bank_account": account});
        let change = json!({"revision": revision, "face": face});
        server.patch(HOUSE, &ann, change).await.expect(200);
    }
    let webhook = json!({"url": "https://crm.example/hook?token=hunter2"});
    let created = server.post("/api/v1/organizer/webhooks", &ann, webhook);
    created.await.expect(201);
    for role in ["sale", "everything"] {
        let changed = server.patch(&cem, &ann, json!({ "role": role })).await;
        changed.expect(200);
    }
    server.delete(&ben, &ann).await.expect(204);

    let mails = server.get("/dev/mails", "").await.expect(200);
    let notices = |name: &str| -> Vec<&str> {
        let mails = mails["mails"].as_array().expect("a list").iter().rev();
        let own = mails.filter(|it| text(it, "to").starts_with(name));
        let notices = own.filter(|it| text(it, "text").contains("Changed by: ann@example.org"));
        notices.map(|it| text(it, "subject")).collect()
    };
    let expected = [
        "Theatre: New admin",
        "Theatre: Bank account changed",
        "Globe: New webhook URL",
        "Globe: New admin",
        "Globe: Admin removed",
    ];
    assert_eq!(notices("ann"), expected);
    assert_eq!(notices("ben"), expected[1..]);
    assert_eq!(notices("cem"), expected[4..]);
    let all = mails.to_string();
    assert!(all.contains("DE89370400440532013000") && all.contains("crm.example"));
    assert!(!all.contains("hunter2"));
}

#[tokio::test]
async fn a_house_invites_one_address_only_a_few_times_a_day() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    name(&server, &olga, "Theatre").await;
    for _ in 0..INVITATIONS_PER_MEMBER_MAX {
        let member = invite(&server, &olga, "bob@example.org", "numbers").await;
        let member = format!("{MEMBERS}/{}", text(&member, "member_id"));
        assert_eq!(server.delete(&member, &olga).await.status, 204);
    }
    let again = json!({"email": "Bob@example.org", "role": "gate"});
    let refused = server.post(MEMBERS, &olga, again).await;
    refused.refused(429, "TOO_MANY_INVITATIONS");
    let (_, _, people) = server.backend.copy();
    assert_eq!(people.mails_waiting(), INVITATIONS_PER_MEMBER_MAX);

    invite(&server, &olga, "cem@example.org", "numbers").await;
    server.backend.advance(REMOVED_MEMBER_MS);
    let olga = server.token("olga", "organizer").await;
    invite(&server, &olga, "bob@example.org", "numbers").await;
}

/// Each house has a share of stores that all houses use, and a founder who leaves gets a new house.
#[tokio::test]
async fn an_organizer_founds_a_limited_number_of_houses() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let members = server.get(MEMBERS, &olga).await.expect(200);
    let own = format!("{MEMBERS}/{}", text(&members["members"][0], "member_id"));
    for _ in 0..HOUSES_PER_FOUNDER_MAX {
        name(&server, &olga, "Theatre").await;
        invite(&server, &olga, "bob@example.org", "everything").await;
        assert_eq!(server.delete(&own, &olga).await.status, 204);
    }
    let change = json!({"revision": 0, "face": {"name": "One more"}});
    let refused = server.patch(HOUSE, &olga, change.clone()).await;
    refused.refused(409, "HOUSES_MAX");
    server.delete(&own, &olga).await.refused(409, "LAST_MEMBER");
    name(&server, &server.token("otto", "organizer").await, "Opera").await;

    let house = server.get(HOUSE, &olga).await.expect(200);
    let operator = server.token("ops", "operator").await;
    let mut request = test_server::server::with_json("PATCH", HOUSE, &operator, &change);
    let id = text(&house, "house_id").parse().expect("a header");
    request.headers_mut().insert("usher-house", id);
    server.send(request).await.expect(200);
    invite(&server, &olga, "bob@example.org", "everything").await;
}

#[tokio::test]
async fn a_key_of_a_house_shares_its_events_but_cannot_change_the_house_or_reach_another() {
    use catalogue::KeyRole::Organizer;
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    name(&server, &olga, "Old Theatre").await;
    let house = server.get(HOUSE, &olga).await.expect(200);
    let id = catalogue::text::parse_id(text(&house, "house_id")).map(people::HouseId);
    let key = async |number, house| {
        let key = crate::access::key(&server, Organizer, number, |record| {
            (record.name, record.house) = ("website".to_owned(), house);
        });
        key.await.text()
    };
    let (of_house, of_name) = (key(1, id).await, key(2, None).await);

    let mut events = Vec::new();
    for creator in [&olga, &of_house, &of_name] {
        let event = server.post("/api/v1/events", creator, example()).await;
        let event = event.expect(201);
        events.push(format!("/api/v1/events/{}", text(&event, "event_id")));
    }
    let shared = [200, 200, 403];
    for (caller, expected) in [(&olga, shared), (&of_house, shared), (&of_name, [403, 403, 200])] {
        for (event, status) in events.iter().zip(expected) {
            let change = json!({"venue": "Hall"});
            server.patch(event, caller, change).await.expect(status);
        }
    }

    let invitation = json!({"email": "eve@example.org", "role": "everything"});
    let invited = server.post(MEMBERS, &of_house, invitation).await;
    invited.refused(403, "ROLE_MISSING");
    let (setups, door) = (format!("{}/gate/setups", events[1]), json!({"door": "A"}));
    let set_up = server.post(&setups, &of_house, door.clone()).await;
    set_up.refused(403, "ROLE_MISSING");
    server.post(&setups, &olga, door).await.expect(201);
    let change = json!({"revision": 1, "face": {"name": "New Theatre"}});
    let changed = server.patch(HOUSE, &of_house, change).await;
    changed.refused(403, "ROLE_MISSING");
}
