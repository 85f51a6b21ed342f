//! The live figures of a tour, and the records that reading them touches.

use std::sync::atomic::Ordering;

use serde_json::{Value, json};

use super::{Tour, id};
use crate::houses::{name, organizer};

impl Tour {
    /// Fresh figures: the clock first moves past the lifetime of earlier ones.
    async fn live(&self, caller: &str) -> Value {
        self.server.backend.advance(1_000);
        let path = format!("/api/v1/events/{}/tour/live", self.nights[1]);
        self.server.get(&path, caller).await.expect(200)
    }
}

#[tokio::test]
async fn sales_add_up_by_phase_night_and_source_and_follow_refunds() {
    let mut tour = Tour::new().await;
    let presale = json!({"name": "Presale", "share_percent": 50, "ends_at": tour.in_hours(2)});
    let presale = tour.phase(presale).await;
    let general = tour.phase(json!({"opens_at": tour.in_hours(2)})).await;
    let ann = tour.admitted(&presale, "ann", "").await;
    let want = json!({"seat_ids": ["A-1-1", "A-1-2"], "source": "poster"});
    let order = ann.request(0, want).await.expect(201);
    ann.pay(&order, "pm_ok").await.expect(200);
    let (refunded, _) = ann.buy(1, &["B-1-1"]).await;
    tour.advance_hours(2).await;
    let ben = tour.admitted(&general, "ben", "").await;
    ben.buy(1, &["C-1-1", "C-1-2", "C-1-3"]).await;
    ben.reserve(0, &["C-2-1"]).await.expect(201);

    let live = tour.live(&tour.olga).await;
    let (phases, nights) = (&live["phases"], &live["nights"]);
    assert_eq!(phases[0]["sold"], json!([2, 1]));
    assert_eq!(phases[1]["sold"], json!([0, 3]));
    for phase in [&phases[0], &phases[1]] {
        let steps = phase["over_time"]["tickets"].as_array().expect("steps");
        assert_eq!(steps.iter().filter_map(Value::as_u64).sum::<u64>(), 3);
        assert_eq!(phase["queue"]["admitted"], 1);
    }
    assert_eq!(phases[0]["likely_served"], Value::Null, "it has ended");
    assert_eq!(phases[1]["likely_served"], 0, "no buyer waits");
    assert_eq!(nights[0]["counts"]["held"], 1);
    assert_eq!(nights[1]["income"], 20_000);
    let recent = ["admitted", "reserved", "paid"].map(|it| &live["health"][it]);
    assert_eq!(json!(recent), json!([1, 2, 1]), "both nights");
    let night = format!("/api/v1/events/{}/live", tour.nights[0]);
    let night = tour.server.get(&night, &tour.olga).await.expect(200);
    assert_eq!(night["health"]["paid"], 1, "it shares the waiting room");
    assert_eq!(live["sources"], json!([{"name": "poster", "visits": 0, "tickets": 2}]));
    assert_eq!(live["without_source"], 4);

    let refund = format!("/api/v1/orders/{refunded}/refund");
    tour.server.post(&refund, &tour.olga, json!({})).await.expect(202);
    let path = format!("/api/v1/events/{}/tour/live", tour.nights[0]);
    let live = tour.wait_for(&path, &tour.olga, |it| it["without_source"] == 3).await;
    assert_eq!(live["phases"][0]["sold"], json!([2, 0]));
    assert_eq!(live["nights"][1]["income"], 15_000);

    name(&tour.server, &tour.olga, "Lindhaven Live").await;
    let invitation = json!({"email": "mia@example.org", "role": "sale", "events": [tour.nights[1]]});
    tour.server
        .post("/api/v1/house/members", &tour.olga, invitation)
        .await
        .expect(201);
    let mia = organizer(&tour.server, "mia@example.org").await;
    let own = tour.live(&mia).await;
    // The first night has given the tour its id, and could be unlisted.
    let night = &tour.nights[1];
    for path in [
        format!("/api/v1/events/{night}/live"),
        format!("/api/v1/events/{night}/tour/live"),
        format!("/api/v1/feed?event_id={night}&types=event_created"),
    ] {
        let whole = tour.server.get(&path, &tour.olga).await.expect(200);
        let first = format!("\"tour_id\":\"{}\"", tour.nights[0]);
        assert!(whole.to_string().contains(&first), "{whole}");
        let answer = tour.server.get(&path, &mia).await.expect(200).to_string();
        assert!(
            answer.contains("tour_id") && !answer.contains(&tour.nights[0]),
            "{answer}"
        );
    }
    assert_eq!(own["has_all_nights"], false);
    assert_eq!(own["nights"].as_array().map(Vec::len), Some(1));
    assert_eq!(own["phases"][1]["sold"], json!([3]));
    assert_eq!(own["sources"], json!([]), "the poster has sold another night");

    let stranger = tour.server.token("sven", "organizer").await;
    assert_eq!(tour.server.get(&path, &stranger).await.status, 403);
}

#[tokio::test]
async fn the_figures_of_sixty_nights_read_no_order() {
    let mut tour = Tour::new().await;
    while tour.nights.len() < 60 {
        let night = tour.create_night(|_| ()).await.expect(201);
        tour.nights.push(id(&night, "event_id"));
    }
    let phase = tour.phase(json!({})).await;
    for (number, person) in ["ann", "ben", "cleo"].into_iter().enumerate() {
        let buyer = tour.admitted(&phase, person, "").await;
        for night in 0..4 {
            buyer.buy(number * 20 + night, &["A-1-1"]).await;
        }
    }
    let read = || tour.server.backend.records_read.load(Ordering::Relaxed);
    let before = read();
    let live = tour.live(&tour.olga).await;
    let timeline = tour.timeline().await;
    assert_eq!(read(), before);
    assert_eq!(live["without_source"], 12);
    assert_eq!(live["phases"][0]["sold"][43], 1);
    assert_eq!(timeline["phases"][0]["sold"][43]["seats"], 1);

    let list = format!("/api/v1/organizer/lists/orders?events={}", tour.nights[0]);
    tour.server.get(&list, &tour.olga).await.expect(200);
    assert!(read() > before, "the counter sees orders that are read");
}
