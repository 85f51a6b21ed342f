//! Goal: a house knows about a person only what was given for its own orders, and other people cannot undo an erasure.
//! Method: two houses and the same email address; the second house only enters it.

use serde_json::{Value, json};
use test_server::rebuilt::Rebuilt;
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{event, mail_to};
use crate::box_office::{ORDERS, event_of};
use crate::finding_orders::found;

const GRETA: &str = "greta@example.org";

fn id(order: &str) -> &str {
    order.rsplit('/').next().expect("an id")
}

/// Sells a ticket at the counter, and returns the path of the order.
pub async fn sell(server: &TestServer, clerk: &str, event: &str, mut customer: Value) -> String {
    customer["event_id"] = json!(event);
    customer["best_available"] = json!({"count": 1});
    let order = server.post(ORDERS, clerk, customer).await.expect(201);
    let id = order["order_id"].as_str().expect("an id");
    let paid = json!({"method": "cash"});
    server
        .post(&format!("{ORDERS}/{id}/pay"), clerk, paid)
        .await
        .expect(200);
    format!("/api/v1/orders/{id}")
}

/// The name and address that a house sees for an order.
async fn shown(server: &TestServer, clerk: &str, order: &str) -> Value {
    let found = server.get(&format!("{ORDERS}?text={}", id(order)), clerk).await;
    let found = found.expect(200);
    json!([found["orders"][0]["name"], found["orders"][0]["email"]])
}

/// Checks that no list and no history of the order contains the word.
async fn never_shows(server: &TestServer, clerk: &str, (event, order): (&str, &str), word: &str) {
    for path in [
        format!("/api/v1/organizer/lists/orders?events={event}"),
        format!("/api/v1/organizer/lists/attendees?events={event}"),
        format!("/api/v1/gate/tickets?event_id={event}&door=North"),
        format!("{ORDERS}/{}/history", id(order)),
    ] {
        let answer = server.get(&path, clerk).await.expect(200).to_string();
        assert!(!answer.contains(word), "{path}: {answer}");
    }
}

async fn letter_recipients(server: &TestServer, clerk: &str, event: &str) -> Value {
    let letter = json!({"events": [event], "subject": "News", "text": "Hello"});
    let checked = server.post("/api/v1/organizer/letters?check=true", clerk, letter).await;
    checked.json()["people"].clone()
}

in_both_placements!(an_entered_address_reveals_neither_the_name_nor_what_other_houses_know);
async fn an_entered_address_reveals_neither_the_name_nor_what_other_houses_know(placement: Placement) {
    let server = placement.server().await;
    let (olga, otto) = (
        server.token("olga", "organizer").await,
        server.token("otto", "organizer").await,
    );
    let (clinic, other) = (event(&server, |_| {}).await, event_of(&server, "otto").await);
    let greta = server.sign_in(GRETA).await;
    let name = json!({"name": "Greta Geheim"});
    server.patch("/api/v1/me", &greta, name).await.expect(200);
    let (online, _) = server.buy(&clinic, &greta, ["A-2-3"]).await;
    let names = json!({"names": ["Paula Patient"]});
    let named = server
        .patch(&format!("{ORDERS}/{}/names", id(&online)), &olga, names)
        .await;
    assert_eq!(named.status, 204);
    let path = format!("{ORDERS}/{}/mail-address", id(&online));
    server
        .patch(&path, &olga, json!({"email": "ward@clinic.example"}))
        .await
        .expect(200);

    let entered = sell(&server, &otto, &other, json!({ "email": GRETA })).await;
    // Tickets that a clerk gives to the address are no different.
    let given = sell(&server, &otto, &other, json!({})).await;
    let tickets = server.get(&given, &otto).await.expect(200)["ticket_ids"].clone();
    let split = json!({"ticket_ids": tickets, "email": GRETA});
    server
        .post(&format!("{ORDERS}/{}/split", id(&given)), &otto, split)
        .await
        .expect(200);

    assert_eq!(shown(&server, &otto, &entered).await, json!([null, GRETA]));
    assert_eq!(shown(&server, &olga, &online).await, json!(["Greta Geheim", GRETA]));
    for order in [&entered, &given] {
        never_shows(&server, &otto, (&other, order), "Geheim").await;
    }
    for text in ["geheim", "paula", "ward clinic"] {
        assert_eq!(found(&server, &olga, text).await, [&*online], "{text}");
        assert!(found(&server, &otto, text).await.is_empty(), "{text}");
    }
    for text in [GRETA, "greta"] {
        assert_eq!(found(&server, &otto, text).await.len(), 2, "{text}");
    }
}

in_both_placements!(a_name_that_a_clerk_enters_stays_with_the_order);
async fn a_name_that_a_clerk_enters_stays_with_the_order(placement: Placement) {
    let server = placement.server().await;
    let (olga, otto) = (
        server.token("olga", "organizer").await,
        server.token("otto", "organizer").await,
    );
    let (first, second) = (event(&server, |_| {}).await, event_of(&server, "otto").await);
    let customer = json!({"email": GRETA, "name": "Complains Often"});
    let entered = sell(&server, &otto, &second, customer).await;
    assert_eq!(shown(&server, &otto, &entered).await, json!(["Complains Often", GRETA]));
    assert_eq!(found(&server, &otto, "complains").await, [&*entered]);
    assert_eq!(letter_recipients(&server, &otto, &second).await, 1);
    mail_to(&server, GRETA, "Gala").await;

    let greta = server.sign_in(GRETA).await;
    server.get(&entered, &greta).await.expect(200);
    let (online, _) = server.buy(&first, &greta, ["A-2-3"]).await;
    assert_eq!(shown(&server, &olga, &online).await, json!([null, GRETA]));
    assert!(found(&server, &olga, "complains").await.is_empty());

    assert_eq!(server.delete("/api/v1/me", &greta).await.status, 204);
    assert_eq!(shown(&server, &otto, &entered).await, json!([null, null]));
    assert!(found(&server, &otto, "complains").await.is_empty());
}

in_both_placements!(neither_an_offer_nor_a_counter_gives_erased_orders_their_address_back);
async fn neither_an_offer_nor_a_counter_gives_erased_orders_their_address_back(placement: Placement) {
    let server = placement.server().await;
    let (olga, otto) = (
        server.token("olga", "organizer").await,
        server.token("otto", "organizer").await,
    );
    let (first, second) = (event(&server, |_| {}).await, event_of(&server, "otto").await);
    let greta = server.sign_in(GRETA).await;
    let (order, _) = server.buy(&first, &greta, ["A-2-3"]).await;
    assert_eq!(server.delete("/api/v1/me", &greta).await.status, 204);

    let stranger = server.sign_in("stranger@example.org").await;
    let (_, tickets) = server.buy(&first, &stranger, ["A-2-4"]).await;
    let offer = json!({"ticket_ids": tickets, "email": GRETA});
    let offered = server.post("/api/v1/ticket-offers", &stranger, offer).await;
    assert_eq!(offered.status, 204);
    let entered = sell(&server, &otto, &second, json!({ "email": GRETA })).await;

    assert_eq!(shown(&server, &otto, &entered).await, json!([null, GRETA]));
    assert_eq!(shown(&server, &olga, &order).await, json!([null, null]));
    never_shows(&server, &olga, (&first, &order), GRETA).await;
    assert!(found(&server, &olga, GRETA).await.is_empty());
    assert_eq!(letter_recipients(&server, &olga, &first).await, 1, "the stranger");
}

const RITA: &str = "rita@example.org";

async fn redirect(server: &TestServer, clerk: &str, order: &str, email: &str) {
    let path = format!("{ORDERS}/{}/mail-address", id(order));
    let changed = server.patch(&path, clerk, json!({ "email": email }));
    changed.await.expect(200);
}

async fn mail_address(server: &TestServer, clerk: &str, order: &str) -> Value {
    let path = format!("{ORDERS}/{}/history", id(order));
    server.get(&path, clerk).await.expect(200)["mail_to"]["email"].clone()
}

#[tokio::test]
async fn an_erasure_reaches_the_orders_whose_address_a_clerk_has_corrected() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = event(&server, |_| {}).await;
    let greta = server.sign_in(GRETA).await;
    let name = json!({"name": "Greta Geheim"});
    server.patch("/api/v1/me", &greta, name).await.expect(200);
    let (gretas, _) = server.buy(&event, &greta, ["A-2-3"]).await;
    let typed = |name: &str| json!({"name": name, "email": "riat@example.org"});
    let mistyped = sell(&server, &olga, &event, typed("Rita Rosen")).await;
    let unrelated = sell(&server, &olga, &event, typed("Riat Other")).await;
    let walk_in = sell(&server, &olga, &event, json!({"name": "Rita Rosen"})).await;
    let to_greta = sell(&server, &olga, &event, json!({"name": "Rita Reed", "email": GRETA})).await;
    for order in [&mistyped, &walk_in, &gretas, &to_greta] {
        redirect(&server, &olga, order, "Rita@example.org").await;
    }
    let notes = format!("{ORDERS}/{}/notes", id(&mistyped));
    let noted = server.post(&notes, &olga, json!({"text": "Ms Rosen has called."}));
    assert!(noted.await.status.is_success());

    let riat = server.sign_in("riat@example.org").await;
    for (order, status) in [(&mistyped, 404), (&unrelated, 200)] {
        let answers = server.get(&format!("{order}/answers"), &riat).await;
        assert_eq!(answers.status, status, "{order}");
    }
    let resend = format!("{mistyped}/mail");
    let resent = server.post(&resend, &riat, json!({})).await;
    resent.refused(404, "ORDER_UNKNOWN");

    let rita = server.sign_in(RITA).await;
    let data = server.get("/api/v1/me/data", &rita).await.expect(200);
    // Four addresses, and the customer to whom the tickets of each mistyped order have moved.
    assert_eq!(data["customer_records"].as_array().map(Vec::len), Some(6));
    server.delete("/api/v1/me", &rita).await.expect(204);
    for order in [&mistyped, &walk_in] {
        assert_eq!(mail_address(&server, &olga, order).await, Value::Null);
        never_shows(&server, &olga, (&event, order), "Rosen").await;
    }
    assert_eq!(mail_address(&server, &olga, &gretas).await, GRETA);
    assert_eq!(shown(&server, &olga, &gretas).await[0], "Greta Geheim");
    assert_eq!(shown(&server, &olga, &unrelated).await[0], "Riat Other");

    // The orders do not fall back to the owners of the mistyped addresses.
    for (order, stranger) in [(&mistyped, &riat), (&to_greta, &greta)] {
        assert_eq!(server.get(order, stranger).await.status, 404);
        assert_eq!(mail_address(&server, &olga, order).await, Value::Null);
        let data = server.get("/api/v1/me/data", stranger).await.expect(200);
        assert!(!data.to_string().contains("Rita R"), "{data}");
    }
    server.get(&gretas, &greta).await.expect(200);
    redirect(&server, &olga, &to_greta, GRETA).await;
    server.get(&to_greta, &greta).await.expect(200);

    let history = std::sync::Arc::new(Rebuilt(server.backend.clone()));
    assert!(server.state.history.set(history).is_ok());
    let listed = server.get("/api/v1/orders", &riat).await.expect(200);
    assert_eq!(listed["orders"].as_array().map(Vec::len), Some(1));
    assert_eq!(listed["orders"][0]["order_id"], id(&unrelated));
}

#[tokio::test]
async fn the_owner_of_a_second_mistyped_address_does_not_keep_the_customers_name() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = event(&server, |_| {}).await;
    let customer = json!({"name": "Rita Rosen", "email": "riat@example.org"});
    let order = sell(&server, &olga, &event, customer).await;
    redirect(&server, &olga, &order, GRETA).await;
    redirect(&server, &olga, &order, RITA).await;
    for (email, has_name) in [("riat@example.org", false), (GRETA, false), (RITA, true)] {
        let person = server.sign_in(email).await;
        let data = server.get("/api/v1/me/data", &person).await.expect(200);
        assert_eq!(data.to_string().contains("Rosen"), has_name, "{data}");
    }
}

#[tokio::test]
async fn the_owner_of_a_mistyped_address_copies_no_entries_of_the_customer() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = event(&server, |it| it["about"]["questions"] = json!([{"kind": "name"}])).await;
    let want = json!({"event_id": event, "best_available": {"count": 1}, "email": GRETA});
    let reserved = server.post(ORDERS, &olga, want).await.expect(201);
    let mistyped = reserved["order_id"].as_str().expect("an id");
    redirect(&server, &olga, mistyped, RITA).await;
    let (path, names) = (format!("{ORDERS}/{mistyped}/names"), json!({"names": ["Rita Rosen"]}));
    assert_eq!(server.patch(&path, &olga, names).await.status, 204);

    let greta = server.sign_in(GRETA).await;
    let own = server.reserve(&event, &greta, ["A-2-1"]).await;
    let earlier = json!({"order_id": mistyped, "tickets": [{"place": "A-2-1", "ticket_type": "", "count": 1}]});
    let copied = server.post(&format!("{own}/entries"), &greta, earlier).await;
    copied.expect(200);
    let answers = server.get(&format!("{own}/answers"), &greta).await.expect(200);
    assert!(!answers.to_string().contains("Rosen"), "{answers}");
}

/// A restore repeats an erasure in the people's store alone, as this test does.
#[tokio::test]
async fn a_corrected_address_that_an_erasure_has_left_is_erased_by_the_next_pass() {
    use catalogue::backend::Backend;
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = event(&server, |_| {}).await;
    let customer = json!({"name": "Rita Rosen", "email": "riat@example.org"});
    let before = sell(&server, &olga, &event, customer.clone()).await;
    redirect(&server, &olga, &before, RITA).await;
    let address = people::address::Address::parse(RITA).expect("an address");
    let person = server.state.config.people.person_id(&address);
    let erase = people::PeopleCommand::Erase { person };
    let deadline = std::time::Duration::from_secs(1);
    let erased = server.backend.propose_people(None, erase, deadline).await;
    erased.expect("in this process").outcome.expect("valid");
    let after = sell(&server, &olga, &event, customer).await;
    redirect(&server, &olga, &after, RITA).await;

    back_office::retention::erase_expired(&server.context, Default::default()).await;
    assert_eq!(mail_address(&server, &olga, &before).await, Value::Null);
    assert_eq!(mail_address(&server, &olga, &after).await, RITA);
}
