//! Goal: when an event is cancelled, customers with a reservation get one email, and the box office still knows who
//! they were.

use back_office::office::cancelled::record_cancelled_reservation;
use catalogue::text;
use serde_json::json;
use test_server::{Placement, in_both_placements};

use crate::box_office::{ORDERS, event};

in_both_placements!(customers_are_told_once_and_stay_on_a_list);
async fn customers_are_told_once_and_stay_on_a_list(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let mut orders = Vec::new();
    for (seat, name, email) in [
        ("A-1-2", "Ann Holm", Some("ann@example.org")),
        ("A-1-3", "Tilda Berg", None),
    ] {
        let want = json!({"event_id": event, "seat_ids": [seat], "name": name, "email": email});
        let order = server.keyed(ORDERS, &olga, seat, want).await.expect(201);
        orders.push(order["order_id"].as_str().expect("an id").to_owned());
    }
    let notes = format!("{ORDERS}/{}/notes", orders[1]);
    let note = json!({"text": "Phone 0123"});
    server.post(&notes, &olga, note).await.expect(201);
    let sale = format!("/api/v1/events/{event}/sale");
    let cancel = json!({"action": "cancel"});
    server.patch(&sale, &olga, cancel).await.expect(200);

    // The steps of the shard's leader, whose successor repeats the first one.
    for order in &orders {
        let id = text::parse_order(order).expect("an id");
        for _ in 0..2 {
            let recorded = record_cancelled_reservation(&server.context, id).await;
            recorded.expect("recorded");
        }
        let path = format!("{ORDERS}/{order}");
        server.delete(&path, &olga).await.expect(200);
    }

    let mails = server.get("/dev/mails", "").await.expect(200);
    let [mail] = &mails["mails"].as_array().expect("mails")[..] else {
        panic!("one email: {mails}");
    };
    assert_eq!(mail["to"], "ann@example.org");
    assert_eq!(mail["subject"], "Cancelled: Gala");
    let words = mail["text"].as_str().expect("a text");
    assert!(words.contains("your reservation has ended"), "{words}");
    let path = format!("/api/v1/events/{event}/refunds");
    let shown = server.get(&path, &olga).await.expect(200);
    let ended = shown["ended_reservations"].as_array().expect("a list");
    let ended = ended.iter();
    let ended = ended.map(|one| json!([one["name"], one["email"], one["seats"], one["notes"]]));
    let expected = [
        json!(["Tilda Berg", null, "1 3", ["Phone 0123"]]),
        json!(["Ann Holm", "ann@example.org", "1 2", []]),
    ];
    assert_eq!(ended.collect::<Vec<_>>(), expected);
}
