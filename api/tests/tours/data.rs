//! Tours in the feed and in the rows for PostgreSQL.

use after_sale::feed::Cursor;
use api_types::record::Rows;
use back_office::record::{self, Reader};
use catalogue::text;
use serde_json::{Value, json};

use super::Tour;

#[tokio::test]
async fn the_feed_has_the_queue_facts_of_a_phase_and_never_calls_it_an_event() {
    let tour = Tour::new().await;
    let phase = tour.phase(json!({})).await;
    tour.admitted(&phase, "ann", "").await.buy(1, &["A-1-1"]).await;
    tour.change_phase(1, json!({"name": "Last call"})).await.expect(200);

    let page = tour.server.get("/api/v1/feed", &tour.olga).await.expect(200);
    let facts = page["facts"].as_array().expect("facts");
    let of = |id: &str| Vec::from_iter(facts.iter().filter(|it| it["event_id"] == id));
    let mut types = Vec::from_iter(of(&phase).iter().filter_map(|it| it["type"].as_str()));
    types.sort_unstable();
    let expected = [
        "phase_changed",
        "phase_created",
        "queue_admitted",
        "queue_drawn",
        "queue_joined",
    ];
    assert_eq!(types, expected);
    for (id, kind) in [(&phase, "phase_created"), (&tour.nights[1], "event_created")] {
        let created = of(id).into_iter().find(|it| it["type"] == kind);
        assert_eq!(created.expect(kind)["event"]["tour_id"], tour.nights[0]);
    }
    assert!(of(&tour.nights[1]).iter().any(|it| it["type"] == "order_paid"));

    let stranger = tour.server.token("stranger", "organizer").await;
    let page = tour.server.get("/api/v1/feed", &stranger).await.expect(200);
    assert_eq!(page["facts"], json!([]));
    let only_phase = format!("/api/v1/feed?event_id={phase}");
    tour.server
        .get(&only_phase, &tour.olga)
        .await
        .refused(404, "EVENT_UNKNOWN");
}

/// The columns about tours, in a first copy. An exporter that follows the feed must get the same.
async fn exported(tour: &Tour) -> Value {
    let reader = Reader::new(tour.server.context.clone());
    let mut next = Some(record::start(&reader.context).expect("a cluster").position);
    let mut copy = Rows::default();
    while let Some(position) = next {
        let part = record::part(&reader, &position, |_| 1).await.expect("a part");
        copy.events.extend(part.page.rows.events);
        copy.phases.extend(part.page.rows.phases);
        copy.orders.extend(part.page.rows.orders);
        next = part.position;
    }
    let changes = record::changes(&reader.context, &Cursor::oldest(&reader.context)).await;
    let page = changes.expect("facts").keys.page(&reader).await.expect("rows");
    assert!(page.deleted_events.is_empty());
    let [copied, followed] = [copy, page.rows].map(|rows| {
        let mut events = Vec::from_iter(rows.events.iter().map(|it| (&it.id, &it.tour_id)));
        events.sort_unstable();
        let orders = Vec::from_iter(rows.orders.iter().map(|it| it.phase_no));
        json!({"events": events, "phases": rows.phases, "orders": orders})
    });
    assert_eq!(copied, followed);
    copied
}

#[tokio::test]
async fn a_phase_is_exported_as_a_row_of_its_own_table_also_from_the_archive() {
    let mut tour = Tour::new().await;
    let (opens_at, ends_at) = (tour.in_hours(0), tour.in_hours(5));
    let presale =
        json!({"opens_at": opens_at, "ends_at": ends_at, "share_percent": 30, "access": "shared_code", "code": "FANS"});
    let phase = tour.phase(presale).await;
    tour.admitted(&phase, "ann", "FANS").await.buy(1, &["A-1-1"]).await;

    let mut events = Vec::from_iter(tour.nights.iter().map(|it| (it, &tour.nights[0])));
    events.sort_unstable();
    let row = json!({
        "id": phase, "tour_id": tour.nights[0], "phase_no": 1, "name": "General sale", "sale": "scheduled", "opens_at": opens_at,
        "ends_at": ends_at, "share_percent": 30, "access": "shared_code", "ballot_closes_at": null, "ballot_winners": null,
    });
    let expected = json!({"events": events, "phases": [row], "orders": [1]});
    assert_eq!(exported(&tour).await, expected);

    tour.advance_hours(300).await;
    for night in &tour.nights {
        tour.server.archive(night).await;
    }
    tour.advance_hours(1).await;
    let id = text::parse_event(&phase).expect("an id");
    let is_archived = |_: &Value| tour.server.context.event_or_phase(id).is_err();
    tour.wait_for(&format!("/api/v1/events/{phase}/queue"), "", is_archived)
        .await;
    assert_eq!(exported(&tour).await, expected);
}
