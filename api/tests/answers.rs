//! Goal: organizers get a name and their answers for each ticket, nobody loses seats over it, and the data ends with
//! the person.

use serde_json::{Value, json};
use test_server::TestServer;

/// An event that asks for a name, a meal and a consent, and the ids of these questions.
async fn dinner(server: &TestServer) -> (String, Vec<String>) {
    let event = server
        .event(|event| {
            event["about"] = json!({"questions": [
                {"kind": "name"},
                {"kind": "choice", "text": "Which meal?", "options": ["Fish", "Nuts"], "optional": true},
                {"kind": "consent", "text": "I may be in photographs."},
            ]});
        })
        .await;
    let shown = server.get(&format!("/api/v1/events/{event}"), "").await;
    let shown = shown.expect(200);
    let questions = shown["about"]["questions"].as_array().expect("questions");
    let ids = questions
        .iter()
        .map(|question| question["id"].as_str().expect("an id").to_owned());
    (event, ids.collect())
}

/// Two seats and a standing place.
fn places() -> Value {
    json!({"seat_ids": ["A-1-5", "A-1-6"], "general_admission": [{"section": "Floor", "count": 1}]})
}

#[tokio::test]
async fn nobody_pays_before_the_needed_answers_are_there() {
    let server = TestServer::start().await;
    let (event, ids) = dinner(&server).await;
    let [name, meal, photographs] = &ids[..] else {
        panic!("three questions: {ids:?}");
    };
    let ann = server.token("ann", "buyer").await;
    let order = server.reserve(&event, &ann, places()).await;
    let (answers, pay) = (format!("{order}/answers"), format!("{order}/pay"));
    let asked = server.get(&answers, &ann).await.expect(200);
    assert_eq!(asked["complete"], false);
    assert_eq!(asked["tickets"].as_array().map(Vec::len), Some(3));
    assert_eq!(asked["tickets"][0]["seat"], "1 5");

    let method = json!({"payment_method": "pm_ok"});
    let refused = server.post(&pay, &ann, method.clone()).await;
    refused.refused(422, "ANSWERS_MISSING");
    // An unfinished form is kept.
    let some = json!({"tickets": [{name: "Ann Ost"}, {name: "  Ben  ", meal: "Fish"}, {}]});
    let saved = server.patch(&answers, &ann, some).await.expect(200);
    assert_eq!(saved["tickets"][1]["answers"], json!({name: "Ben", meal: "Fish"}));
    let refused = server.post(&pay, &ann, method.clone()).await;
    refused.refused(422, "ANSWERS_MISSING");
    let yes = json!("yes");
    let rest = json!({"tickets": [
        {photographs: yes}, {photographs: yes}, {photographs: yes, name: "=1+1 <b>Cleo</b>"},
    ]});
    let saved = server.patch(&answers, &ann, rest).await.expect(200);
    assert_eq!(saved["complete"], true);
    let paid = server.post(&pay, &ann, method).await.expect(200);
    assert_eq!(paid["status"], "paid");

    let attendees = format!("/api/v1/events/{event}/attendees");
    let organizer = server.token("olga", "organizer").await;
    let expected = server.get(&attendees, &organizer).await.expect(200);
    let mut names: Vec<&Value> = expected["attendees"]
        .as_array()
        .expect("a list")
        .iter()
        .map(|attendee| &attendee["name"])
        .collect();
    names.sort_by_key(|name| name.to_string());
    assert_eq!(names, ["=1+1 <b>Cleo</b>", "Ann Ost", "Ben"]);

    // A name can be corrected, and not taken away.
    let other = json!({"tickets": [{name: "Dora"}, {}, {}]});
    server.patch(&answers, &ann, other).await.expect(200);
    let none = json!({"tickets": [{name: ""}, {}, {}]});
    let refused = server.patch(&answers, &ann, none).await;
    let field = refused.refused(422, "ANSWERS_MISSING")["field"].clone();
    assert_eq!(field, format!("tickets[0].{name}"));
    let shown = server.get(&answers, &organizer).await.expect(200);
    assert_eq!(shown["tickets"][0]["answers"][name], "Dora");
}

#[tokio::test]
async fn a_question_per_order_is_answered_and_listed_once() {
    let server = TestServer::start().await;
    let ask = |kind| json!({"questions": [{"kind": kind, "text": "Phone", "per_order": true}]});
    let event = server.event(|event| event["about"] = ask("text")).await;
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}");
    let name = server.patch(&path, &olga, json!({"about": ask("name")})).await;
    assert_eq!(
        name.refused(422, "FIELD_INVALID")["field"],
        "about.questions[0].per_order"
    );

    let ann = server.sign_in("ann@example.org").await;
    let order = server.reserve(&event, &ann, places()).await;
    let (answers, pay) = (format!("{order}/answers"), format!("{order}/pay"));
    let asked = server.get(&answers, &ann).await.expect(200);
    assert_eq!(asked["questions"], json!([]));
    let phone = asked["order_questions"][0]["id"].as_str().expect("an id");
    let pay = || server.post(&pay, &ann, json!({"payment_method": "pm_ok"}));
    pay().await.refused(422, "ANSWERS_MISSING");
    let for_ticket = json!({"tickets": [{phone: "555"}, {}, {}]});
    server
        .patch(&answers, &ann, for_ticket)
        .await
        .refused(422, "FIELD_INVALID");
    let answer = |text| json!({"tickets": [{}, {}, {}], "order": {phone: text}});
    server.patch(&answers, &ann, answer("555")).await.expect(200);
    pay().await.expect(200);
    let deleted = server.patch(&answers, &ann, answer("")).await;
    assert_eq!(
        deleted.refused(422, "ANSWERS_MISSING")["field"],
        format!("order.{phone}")
    );

    for (list, lines) in [("answers", 1), ("attendees", 3)] {
        let path = format!("/api/v1/organizer/lists/{list}?events={event}");
        let list = server.get(&path, &olga).await.expect(200).to_string();
        assert_eq!(list.matches("\"555\"").count(), lines, "{list}");
    }
}

#[tokio::test]
async fn what_does_not_fit_the_questions_is_refused_at_its_field() {
    let server = TestServer::start().await;
    let (event, ids) = dinner(&server).await;
    let ann = server.token("ann", "buyer").await;
    let answers = server.reserve(&event, &ann, places()).await + "/answers";
    let (name, meal, photographs) = (&ids[0], &ids[1], &ids[2]);
    let long = "a".repeat(201);
    for (field, first) in [
        (name, json!({name: long})),
        (name, json!({name: "two\nlines"})),
        (meal, json!({meal: "Bread"})),
        (photographs, json!({photographs: "no"})),
        (&"00000000".to_owned(), json!({"00000000": "x"})),
    ] {
        let body = json!({"tickets": [first, {}, {}]});
        let refused = server.patch(&answers, &ann, body).await;
        let refused = refused.refused(422, "FIELD_INVALID");
        assert_eq!(refused["field"], format!("tickets[0].{field}"));
    }
    let one = server.patch(&answers, &ann, json!({"tickets": [{}]})).await;
    assert_eq!(one.refused(422, "FIELD_INVALID")["field"], "tickets");
    let ben = server.token("ben", "buyer").await;
    let body = json!({"tickets": [{}, {}, {}]});
    server.patch(&answers, &ben, body).await.refused(404, "ORDER_UNKNOWN");
    server.get(&answers, &ben).await.refused(404, "ORDER_UNKNOWN");
}

#[tokio::test]
async fn answers_outlive_a_corrected_question_and_end_with_the_person() {
    let server = TestServer::start().await;
    let (event, ids) = dinner(&server).await;
    let ann = server.token("ann", "buyer").await;
    let answers = server.reserve(&event, &ann, places()).await + "/answers";
    let given = json!({"tickets": [{&ids[0]: "Ann"}, {}, {}]});
    server.patch(&answers, &ann, given).await.expect(200);

    let organizer = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}");
    let corrected = json!({"about": {"questions": [
        {"id": ids[0], "kind": "name", "text": "First and last name"},
    ]}});
    server.patch(&path, &organizer, corrected).await.expect(200);
    let shown = server.get(&answers, &ann).await.expect(200);
    assert_eq!(shown["questions"][0]["text"], "First and last name");
    assert_eq!(shown["tickets"][0]["answers"][&ids[0]], "Ann");

    server.delete("/api/v1/me", &ann).await.expect(204);
    let shown = server.get(&answers, &organizer).await.expect(200);
    assert_eq!(shown["tickets"][0]["answers"], json!({}));
}

#[tokio::test]
async fn questions_that_nobody_could_answer_are_refused() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let organizer = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}");
    let name = json!({"kind": "name"});
    let text = |text: &str| json!({"kind": "text", "text": text});
    for (questions, field) in [
        (json!([name, name]), "[1].text"),
        (json!([name, {"kind": "name", "text": "Another"}]), "[1].kind"),
        (json!([text("")]), "[0].text"),
        (json!([text("a\nb")]), "[0].text"),
        (json!([text("Same?"), text("Same?")]), "[1].text"),
        (json!([{"kind": "choice", "text": "Which?"}]), "[0].options"),
        (
            json!([{"kind": "choice", "text": "Which?", "options": ["A", "A"]}]),
            "[0].options",
        ),
        (
            json!([{"kind": "text", "text": "Which?", "options": ["A"]}]),
            "[0].options",
        ),
        (json!([{"kind": "number", "text": "Age?"}]), "[0].kind"),
        (json!([{"id": "1", "kind": "text", "text": "Age?"}]), "[0].id"),
        (json!((0..11).map(|n| text(&format!("{n}?"))).collect::<Vec<_>>()), ""),
    ] {
        let change = json!({"about": {"questions": questions}});
        let refused = server.patch(&path, &organizer, change).await;
        let refused = refused.refused(422, "FIELD_INVALID");
        assert_eq!(refused["field"], format!("about.questions{field}"), "{questions}");
    }
}

#[tokio::test]
async fn staff_correct_the_answers_of_each_holder_also_during_the_event() {
    use crate::houses;
    use catalogue::backend::Shards;
    let server = TestServer::start().await;
    let starts_at = catalogue::text::time(server.backend.now().plus_ms(300_000));
    let questions = json!([{"kind": "text", "text": "Meal", "optional": true}]);
    let about = json!({"starts_at": starts_at, "questions": questions});
    let event = server.event(|event| event["about"] = about).await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    let (order, tickets) = server.buy(&event, &ann, ["A-1-5", "A-1-6"]).await;
    let offer = json!({"ticket_ids": [tickets[1]], "email": "ben@example.org"});
    server.post("/api/v1/ticket-offers", &ann, offer).await.expect(204);
    let accept = json!({"tickets": [{"ticket_id": tickets[1], "answers": {}}]});
    server
        .post("/api/v1/ticket-offers/accept", &ben, accept)
        .await
        .expect(204);
    server.backend.advance(301_000);

    let olga = server.token("olga", "organizer").await;
    let path = format!("{order}/answers");
    let read = async |token: &str| server.get(&path, token).await.expect(200);
    let before = read(&olga).await;
    let meal = before["questions"][0]["id"].as_str().expect("an id");
    let body = |second: &str| json!({"tickets": [{meal: "Fish"}, {meal: second}]});
    houses::name(&server, &olga, "Old Theatre").await;
    houses::invite(&server, &olga, "sam@example.org", "sale").await;
    let sam = houses::organizer(&server, "sam@example.org").await;
    server
        .patch(&path, &sam, body("Nuts"))
        .await
        .refused(403, "ROLE_MISSING");
    server
        .patch(&path, &olga, body("a\nb"))
        .await
        .refused(422, "FIELD_INVALID");
    assert_eq!(read(&olga).await, before);
    for _ in 0..2 {
        server.patch(&path, &olga, body("Nuts")).await.expect(200);
    }
    assert_eq!(read(&ben).await["tickets"][0]["answers"][meal], "Nuts");
    let of_buyer = read(&ann).await.to_string();
    assert!(of_buyer.contains("Fish") && !of_buyer.contains("Nuts"));
    let history = order.replace("/orders/", "/organizer/orders/") + "/history";
    let history = server.get(&history, &olga).await.expect(200).to_string();
    assert_eq!(history.matches("\"first_answers\"").count(), 1, "{history}");
}
