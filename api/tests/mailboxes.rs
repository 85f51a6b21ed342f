//! Goal: addresses that cost nothing buy no further position, ticket or use of a promo code (ADR 0156).

use base::config::ChallengeMode;
use serde_json::{Value, json};
use test_server::server::{Answer, example};
use test_server::{Placement, TestServer, best, best_in};

async fn accounts<const N: usize>(server: &TestServer, names: [&str; N]) -> [String; N] {
    let mut tokens = Vec::new();
    for name in names {
        tokens.push(server.sign_in(&format!("{name}@example.org")).await);
    }
    tokens.try_into().expect("one for each name")
}

/// Its sections are in several shards.
async fn event_with_limit(server: &TestServer) -> String {
    let limits = |event: &mut Value| (event["max_per_order"], event["max_per_buyer"]) = (json!(4), json!(4));
    server.event(limits).await
}

fn left(answer: Answer) -> Value {
    answer.refused(403, "ALLOWANCE_EXCEEDED")["left"].take()
}

#[tokio::test]
async fn the_accounts_of_a_mailbox_share_the_purchase_limit() {
    let server = TestServer::start().await;
    let event = event_with_limit(&server).await;
    let [first, second, plain, other] = accounts(&server, ["ann+1", "Ann+2", "ann", "ann2"]).await;
    let held = server.reserve(&event, &first, best_in("A", 2)).await;
    server.reserve(&event, &plain, best_in("B-left", 1)).await;
    assert_eq!(left(server.try_reserve(&event, &second, best_in("C", 2)).await), 1);
    server.reserve(&event, &second, best_in("C", 1)).await;
    assert_eq!(left(server.try_reserve(&event, &plain, best(1)).await), 0);

    // A change of the buyer takes no seats into a full mailbox, but moves them within it.
    let of_other = server.reserve(&event, &other, best(4)).await;
    let [third] = accounts(&server, ["ann+3"]).await;
    let hand_over = async |order: &str, from: &str| {
        server
            .post(&format!("{order}/buyer"), from, json!({"token": third}))
            .await
    };
    assert_eq!(left(hand_over(&of_other, &other).await), 0);
    let moved = test_server::order_path(&hand_over(&held, &first).await.expect(200));
    server.delete(&format!("{moved}/hold"), &third).await.expect(200);
    server.reserve(&event, &plain, best(2)).await;
}

#[tokio::test]
async fn the_accounts_of_a_mailbox_share_the_uses_of_a_promo_code() {
    let server = TestServer::start().await;
    let event = event_with_limit(&server).await;
    let olga = server.token("olga", "organizer").await;
    let code = json!({"name": "Welcome", "code": "WELCOME", "discount": {"share": 5_000}, "tickets_each": 1});
    let path = format!("/api/v1/events/{event}/vouchers");
    server.post(&path, &olga, code).await.expect(201);
    let price = async |buyer: &str, section| {
        let mut wanted = json!(best_in(section, 1));
        wanted["voucher"] = json!("WELCOME");
        let held = server.try_reserve(&event, buyer, wanted).await;
        held.expect(201)["price"]["amount"].take()
    };
    let [first, second, other] = accounts(&server, ["ann+1", "ann+2", "ben+1"]).await;
    assert_eq!(price(&first, "C").await, 2_500);
    assert_eq!(price(&second, "B-left").await, 5_000);
    assert_eq!(price(&other, "C").await, 2_500);
}

#[tokio::test]
async fn transfers_fill_no_mailbox_beyond_the_limit_but_can_stay_within_it() {
    let server = TestServer::start().await;
    let event = event_with_limit(&server).await;
    let [first, second, ben] = accounts(&server, ["ann+1", "ann+2", "ben"]).await;
    let transfer = async |from: &str, section, count| {
        let order = server.reserve(&event, from, best_in(section, count)).await;
        let tickets = server.pay(&order, from).await.tickets();
        let offer = json!({"ticket_ids": [tickets[0]], "email": "ann+2@example.org"});
        server.post("/api/v1/ticket-offers", from, offer).await.expect(204);
        let accepted = json!({"tickets": [{"ticket_id": tickets[0]}]});
        server.post("/api/v1/ticket-offers/accept", &second, accepted).await
    };
    transfer(&first, "A", 4).await.expect(204);
    for section in ["A", "B-left", "C"] {
        assert_eq!(left(transfer(&ben, section, 1).await), 0);
    }
}

/// The mailbox's home has section A, so the sections cover tickets there and in other shards.
#[tokio::test]
async fn a_received_ticket_moves_within_a_full_mailbox_and_makes_no_room() {
    for section in ["A", "B-left", "C"] {
        let server = TestServer::start().await;
        let event = event_with_limit(&server).await;
        let [first, second, ben] = accounts(&server, ["ann+1", "ann+2", "ben"]).await;
        let buy = async |buyer: &str, section: &str, count| {
            let order = server.reserve(&event, buyer, best_in(section, count)).await;
            server.pay(&order, buyer).await.tickets()
        };
        let (bought, of_ben) = (buy(&first, "A", 3).await, buy(&ben, section, 2).await);
        let transfer = async |ticket: &str, from: &str, name: &str, to: &str| {
            while server.backend.deliver() {}
            let offer = json!({"ticket_ids": [ticket], "email": format!("{name}@example.org")});
            server.post("/api/v1/ticket-offers", from, offer).await.expect(204);
            let accepted = json!({"tickets": [{"ticket_id": ticket}]});
            server.post("/api/v1/ticket-offers/accept", to, accepted).await
        };
        transfer(&of_ben[0], &ben, "ann+1", &first).await.expect(204);
        transfer(&of_ben[0], &first, "ann+2", &second).await.expect(204);
        transfer(&bought[0], &first, "ann+2", &second).await.expect(204);
        transfer(&bought[0], &second, "ann+1", &first).await.expect(204);
        assert_eq!(left(transfer(&of_ben[1], &ben, "ann+1", &first).await), 0);
        assert_eq!(left(server.try_reserve(&event, &second, best(1)).await), 0);
    }
}

/// The mailbox's home has the first section, so the extra is in another shard at least once.
#[tokio::test]
async fn an_extra_of_a_full_mailbox_makes_no_room_for_a_ticket() {
    for (own, other) in [("A", "C"), ("C", "A")] {
        let server = TestServer::start().await;
        let event = server.event(|event| {
            (event["max_per_order"], event["max_per_buyer"]) = (json!(4), json!(4));
            event["areas"] = json!([{"name": "Parking", "kind": "extra", "capacity": 20, "tiers": [{"price": 500}]}]);
        });
        let event = event.await;
        let [first, second, ben] = accounts(&server, ["ann+1", "ann+2", "ben"]).await;
        let full = server.reserve(&event, &first, best_in(own, 4)).await;
        server.pay(&full, &first).await.tickets();
        let parking = json!({"general_admission": [{"section": "Parking", "count": 1}]});
        let mut offered = Vec::new();
        for (from, wanted) in [(&first, parking), (&ben, json!(best_in(other, 1)))] {
            let order = server.reserve(&event, from, wanted).await;
            let tickets = server.pay(&order, from).await.tickets();
            let offer = json!({"ticket_ids": tickets, "email": "ann+2@example.org"});
            server.post("/api/v1/ticket-offers", from, offer).await.expect(204);
            offered.push(json!({"ticket_id": tickets[0]}));
        }
        let accept = async |tickets: &[Value]| {
            while server.backend.deliver() {}
            let accepted = json!({"tickets": tickets});
            server.post("/api/v1/ticket-offers/accept", &second, accepted).await
        };
        accept(&offered).await.refused(403, "ALLOWANCE_EXCEEDED");
        accept(&offered[..1]).await.expect(204);
    }
}

#[tokio::test]
async fn an_event_from_before_the_upgrade_counts_accounts() {
    let server = Placement::OneShard.server_at(catalogue::version::PREVIOUS).await;
    let event = event_with_limit(&server).await;
    server.backend.upgrade(catalogue::version::NEWEST);
    for account in accounts(&server, ["ann+1", "ann+2"]).await {
        server.reserve(&event, &account, best(4)).await;
    }
}

#[tokio::test]
async fn a_domain_keeps_six_entries_and_its_people_learn_it() {
    let server = TestServer::with_config(|config| config.challenge = ChallengeMode::Off).await;
    let (olga, mut event) = (server.token("olga", "organizer").await, example());
    event["queue"] = json!({"admit_per_minute": 600, "verify_at_turn": true});
    let created = server.post("/api/v1/events", &olga, event).await.expect(201);
    let event = created["event_id"].as_str().expect("an id");
    let join = async |email: &str| {
        let (path, token) = (
            format!("/api/v1/queue/join?event_id={event}"),
            server.sign_in(email).await,
        );
        server.post(&path, &token, Value::Null).await
    };
    let unverified = async |email: &str| {
        let body = json!({"event_id": event, "email": email});
        server.post("/api/v1/queue/join-unverified", "", body).await
    };
    let read = async |route: &str, joined: &Value| {
        let token = joined["queue_token"].as_str().expect("a token");
        server.get(&format!("/api/v1/queue/{route}"), token).await.json()
    };

    let fan = join("fan+shop@hotmail.de").await.expect(200);
    assert_eq!(fan["group"], Value::Null);
    join("fan@hotmail.de").await.refused(409, "MAILBOX_JOINED");
    let invented = unverified("invented@company.example").await.expect(200);
    let mut staff = Vec::new();
    for number in 0..7 {
        staff.push(
            join(&format!("person{number}@office{number}.company.example"))
                .await
                .expect(200),
        );
    }
    unverified("late@company.example").await.refused(409, "QUEUE_FULL");
    let tag = invented["group"].as_str().expect("a tag");
    assert!(staff.iter().all(|it| it["group"] == tag));
    assert_eq!(
        read("group", &staff[0]).await,
        json!({"group": tag, "entries": 8, "kept": 6, "kept_min": 6, "is_exempt": false, "is_verified": true, "is_moved": null})
    );

    server.open_sale(event, &olga).await;
    for _ in 0..400 {
        server.backend.advance(250);
        if read("status", &fan).await["queue_position"].is_u64() {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(5)).await;
    }
    let mut moved = 0;
    for joined in staff.iter().chain([&invented, &fan]) {
        let position = read("status", joined).await["queue_position"].as_u64();
        let is_moved = position.expect("a position") > 7;
        assert_eq!(read("group", joined).await["is_moved"], is_moved);
        moved += u32::from(is_moved);
    }
    assert_eq!((moved, &read("group", &invented).await["is_moved"]), (2, &json!(true)));

    let late = unverified("late@company.example").await.expect(200);
    assert_eq!(late["group"], Value::Null);
    assert_eq!(read("group", &late).await["entries"], 0);

    let file = server.get(&format!("/api/v1/events/{event}/queue/draw"), "").await;
    let file = String::from_utf8(file.bytes.to_vec()).expect("text");
    let line = async |joined| {
        let proof = read("proof", joined).await;
        let pseudonym = proof["pseudonym"].as_str().expect("a pseudonym");
        file.lines().find_map(|it| it.strip_prefix(pseudonym))
    };
    assert_eq!(line(&invented).await, Some(&*format!(" {tag} unverified")));
    assert_eq!(line(&fan).await, Some(&*format!(" {:032x}", 0)));
    assert!(!file.contains("company"));
}
