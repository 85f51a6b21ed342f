//! One turn for all nights, the limits over them, shares, and codes.

use futures::future::join_all;
use serde_json::{Value, json};

use super::{Buyer, Tour, id};

#[tokio::test]
async fn one_turn_buys_at_every_night_within_one_limit() {
    let mut tour = Tour::new().await;
    let phase = tour.phase(json!({"opens_at": tour.in_hours(1)})).await;
    let ann = tour.server.sign_in("ann@example.org").await;
    let joined = tour.join(&phase, &ann, "").await.expect(200);
    let night = tour
        .create_night(|it| it["max_per_buyer"] = json!(50))
        .await
        .expect(201);
    tour.nights.push(id(&night, "event_id"));
    let queue = format!("/api/v1/events/{phase}/queue");
    tour.wait_for(&queue, "", |it| it["available"] == 180 && it["joined"] == 1)
        .await;
    let early = json!({"event_id": tour.nights[2], "seat_ids": ["A-1-1"], "queue_token": joined["queue_token"]});
    tour.server
        .post("/api/v1/seats/reserve", &ann, early)
        .await
        .refused(403, "NOT_ADMITTED_YET");

    tour.advance_hours(1).await;
    let ann = tour.admitted(&phase, "ann", "").await;
    let without = Buyer {
        pass: String::new(),
        token: ann.token.clone(),
        ..ann
    };
    without.reserve(0, &["A-1-1"]).await.refused(403, "PASS_REQUIRED");
    // Six requests at once, for all nights and shards.
    let wants = (0..6).map(|it| (it % 3, format!("{}-1-1", ["A", "B"][it / 3])));
    let answers = join_all(wants.map(async |(night, seat)| ann.reserve(night, &[&seat]).await)).await;
    let mut errors: Vec<_> = answers.iter().map(|it| it.error()).collect();
    errors.sort();
    assert_eq!(errors, ["", "", "", "", "ALLOWANCE_EXCEEDED", "ALLOWANCE_EXCEEDED"]);

    let first = format!("/api/v1/events/{}", tour.nights[0]);
    tour.server
        .patch(&first, &tour.olga, json!({"max_per_buyer": 5}))
        .await
        .expect(200);
    ann.buy(2, &["C-1-1"]).await;
    ann.reserve(1, &["C-1-1"]).await.refused(403, "ALLOWANCE_EXCEEDED");
    let figures = &tour.timeline().await["phases"][0];
    assert_eq!(
        [
            &figures["registered"],
            &figures["admitted"],
            &figures["sold"][2]["seats"]
        ],
        [1, 1, 1]
    );
}

#[tokio::test]
async fn a_paused_or_cancelled_night_leaves_the_others_on_sale() {
    let tour = Tour::new().await;
    let phase = tour.phase(json!({})).await;
    let queue = format!("/api/v1/events/{phase}/queue");
    let ann = tour.admitted(&phase, "ann", "").await;
    tour.change_sale(0, "pause").await;
    ann.reserve(0, &["A-1-1"]).await.refused(409, "SALE_PAUSED");
    ann.buy(1, &["A-1-1"]).await;
    tour.wait_for(&queue, "", |it| it["available"] == 59).await;
    tour.change_sale(0, "resume").await;
    ann.buy(0, &["A-1-1"]).await;
    tour.change_sale(0, "cancel").await;
    tour.wait_for(&queue, "", |it| it["available"] == 59 && it["state"] == "open")
        .await;
    tour.admitted(&phase, "ben", "").await.buy(1, &["B-1-1"]).await;
    tour.change_phase(1, json!({"action": "pause"})).await.expect(200);
    ann.reserve(1, &["C-1-1"]).await.refused(409, "SALE_PAUSED");
}

#[tokio::test]
async fn cards_and_cooldowns_count_over_all_nights() {
    let tour = Tour::new().await;
    let phase = tour.phase(json!({})).await;
    for (night, name, section) in [(0, "ann", "A"), (1, "ben", "B"), (1, "cleo", "C")] {
        let buyer = tour.admitted(&phase, name, "").await;
        let seats = [1, 2, 3].map(|seat| format!("{section}-1-{seat}"));
        let order = buyer.request(night, json!({"seat_ids": seats})).await.expect(201);
        let refusal = if name == "cleo" { "CARD_LIMIT_EXCEEDED" } else { "" };
        assert_eq!(buyer.pay(&order, "pm_card_one").await.error(), refusal);
    }
    let dan = tour.admitted(&phase, "dan", "").await;
    for number in 0..usize::from(ledger::limits::UNPAID_ORDERS_MAX) {
        let order = dan.reserve(number % 2, &["A-2-1"]).await.expect(201);
        let hold = format!("/api/v1/orders/{}/hold", id(&order, "order_id"));
        assert!(tour.server.delete(&hold, &dan.token).await.status.is_success());
        while tour.server.backend.deliver() {}
    }
    for night in 0..2 {
        assert_eq!(dan.reserve(night, &["A-2-2"]).await.error(), "TOO_MANY_UNPAID");
    }
}

#[tokio::test]
async fn a_presale_sells_its_share_and_leaves_the_rest_to_the_next_phase() {
    let mut tour = Tour::new().await;
    let fields = json!({"name": "Fans", "ends_at": tour.in_hours(1), "share_percent": 10, "access": "shared_code", "code": "Fan 27"});
    let fans = tour.phase(fields).await;
    let fields = json!({"name": "Bank", "opens_at": tour.in_hours(1), "ends_at": tour.in_hours(2), "share_percent": 10,
        "access": "shared_code", "code": "BANK"});
    let bank = tour.phase(fields).await;
    let eve = tour.server.sign_in("eve@example.org").await;
    tour.join(&fans, &eve, "").await.refused(403, "PHASE_CODE_REQUIRED");
    assert_eq!(
        tour.join(&fans, &eve, "bank")
            .await
            .refused(403, "PHASE_CODE_OF_OTHER_PHASE")["phase"],
        "Bank"
    );
    let guesses = join_all((0..110).map(async |it| tour.join(&fans, &eve, &format!("FAN{it}0")).await.error())).await;
    assert_eq!(
        [&guesses[0], &guesses[109]],
        ["PHASE_CODE_UNKNOWN", "VOUCHER_TRIES_MAX"]
    );

    let ann = tour.admitted(&fans, "ann", "fan-27").await;
    ann.reserve(0, &["A-1-1", "A-1-2", "A-1-3"])
        .await
        .refused(409, "PHASE_SHARE_SOLD");
    ann.buy(0, &["A-1-1", "A-1-2"]).await;
    ann.reserve(0, &["A-2-1"]).await.refused(409, "PHASE_SHARE_SOLD");
    let best = ann
        .request(0, json!({"best_available": {"count": 1}}))
        .await
        .expect(201);
    assert_ne!(best["seats"][0]["section"], "A");
    let other = json!({"best_available": {"count": 1, "except": ["A-2-5"]}, "replaces": best["order_id"]});
    assert_ne!(ann.request(0, other).await.expect(201)["seats"][0]["section"], "A");
    let old_pass = ann.pass;

    tour.advance_hours(1).await;
    let ann = tour.admitted(&bank, "ann", "bank").await;
    let stale = Buyer {
        pass: old_pass,
        token: ann.token.clone(),
        ..ann
    };
    assert_eq!(stale.reserve(1, &["A-1-1"]).await.error(), "PASS_EXPIRED");
    ann.buy(0, &["A-1-3", "A-1-4"]).await;
    let ben = tour.admitted(&bank, "ben", "bank").await;
    ben.reserve(0, &["A-2-1"]).await.refused(409, "PHASE_SHARE_SOLD");
    ben.buy(1, &["A-1-1", "A-1-2", "A-1-3", "A-1-4"]).await;

    // The nights' own sale needs no pass, and has the same limit.
    tour.advance_hours(100).await;
    for (name, refusal) in [("ann", "ALLOWANCE_EXCEEDED"), ("cleo", "")] {
        let token = tour.server.sign_in(&format!("{name}@example.org")).await;
        let buyer = Buyer {
            tour: &tour,
            token,
            pass: String::new(),
        };
        assert_eq!(buyer.reserve(1, &["A-2-1"]).await.error(), refusal);
    }
}

#[tokio::test]
async fn of_a_thousand_people_with_one_single_code_exactly_one_joins() {
    let tour = Tour::new().await;
    let phase = tour
        .phase(json!({"opens_at": tour.in_hours(1), "access": "generated_codes", "codes": 2}))
        .await;
    let file = tour
        .server
        .get(&format!("{}/1/codes", tour.phases_path()), &tour.olga)
        .await;
    let file = String::from_utf8_lossy(&file.bytes).into_owned();
    let ["code", shared, own] = file.lines().collect::<Vec<_>>()[..] else {
        panic!("two codes: {file}");
    };
    let people = (0..=1_000).map(async |it| tour.server.token(&format!("fan {it}"), "buyer").await);
    let people = join_all(people).await;
    let code = |number| if number == 500 { own } else { shared };
    let joins = people
        .iter()
        .enumerate()
        .map(|(number, it)| tour.join(&phase, it, code(number)));
    let errors: Vec<_> = join_all(joins).await.iter().map(|it| it.error()).collect();
    let count = |error| errors.iter().filter(|it| *it == error).count();
    assert_eq!(
        (count(""), count("PHASE_CODE_USED"), errors[500].as_str()),
        (2, 999, "")
    );
    assert_eq!(tour.timeline().await["phases"][0]["registered"], 2);
    tour.join(&phase, &people[500], "").await.expect(200);
}

#[tokio::test]
async fn a_reservation_in_a_presale_takes_as_many_commands_as_one_without_phases() {
    let mut commands = Vec::new();
    for fields in [
        Value::Null,
        json!({}),
        json!({"share_percent": 50, "access": "shared_code", "code": "FANS"}),
    ] {
        let tour = Tour::with(|it| it["spread"] = json!(1)).await;
        let ann = if fields.is_null() {
            tour.change_sale(0, "open").await;
            let token = tour.server.sign_in("ann@example.org").await;
            Buyer {
                tour: &tour,
                token,
                pass: String::new(),
            }
        } else {
            tour.admitted(&tour.phase(fields).await, "ann", "FANS").await
        };
        tour.server.backend.freeze();
        let entries = || {
            (1..=3)
                .map(|it| tour.server.backend.entries(ledger::ShardId(it)))
                .sum::<u64>()
        };
        let before = entries();
        ann.reserve(0, &["A-1-1"]).await.expect(201);
        commands.push(entries() - before);
    }
    assert_eq!(commands, [1, 1, 1]);
}
