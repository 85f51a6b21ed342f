//! Goal: everybody sees what has happened to a ticket while it was theirs, and only the house sees names.

use catalogue::feed::Fact;
use ledger::{Change, EventId, TicketId};
use serde_json::{Value, json};
use test_server::{Placement, in_both_placements};

use crate::history_index::Index;

const OFFERS: &str = "/api/v1/ticket-offers";

fn kinds(history: &Value) -> Vec<&str> {
    let entries = history["history"].as_array().expect("a list").iter();
    let kinds = entries.map(|entry| entry["type"].as_str().expect("a text"));
    kinds.collect()
}

in_both_placements!(a_ticket_tells_its_story_to_whom_it_concerns);
async fn a_ticket_tells_its_story_to_whom_it_concerns(placement: Placement) {
    let server = placement.server().await;
    let event = server.placed_event(|_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    let (_, tickets) = server.buy(&event, &ann, ["A-1-2"]).await;
    let id = tickets[0].as_str();
    let path = format!("/api/v1/tickets/{id}/history");
    let bought = server.get(&path, &ann).await.expect(200);
    assert_eq!(kinds(&bought), ["bought"]);
    assert_eq!(bought["complete"], true, "there is nothing to search for");

    server.backend.advance(60_000);
    let offer = json!({"ticket_ids": [id], "email": "ben@example.org"});
    assert_eq!(server.post(OFFERS, &ann, offer).await.status, 204);
    let accept = json!({"tickets": [{ "ticket_id": id }]});
    let accepted = server.post(&format!("{OFFERS}/accept"), &ben, accept).await;
    assert_eq!(accepted.status, 204);
    let unknown = server.get(&path, &ben).await.expect(200);
    assert_eq!(unknown["complete"], false, "there is no read model yet");

    let uuid = |text: &str| uuid::Uuid::parse_str(text).expect("a UUID").as_u128();
    let ticket = TicketId(uuid(id));
    let index = Index::install(&server);
    let at_once = server.get(&path, &ben).await.expect(200);
    assert_eq!(kinds(&at_once), ["bought", "passed_on"], "the index lags");
    assert_eq!(at_once["complete"], true);
    let (event_id, shard) = (EventId(uuid(&event)), ticket.shard());
    let other = |version| {
        Fact::Change(Change::RulesChanged {
            event: event_id,
            version,
        })
    };
    server.backend.add_facts(shard, (0..6_000).map(other));
    let far_behind = server.get(&path, &ben).await.expect(200);
    assert_eq!(kinds(&far_behind), ["bought"]);
    assert_eq!(far_behind["complete"], false);
    index.catch_up(&server, shard).await;
    server.backend.advance(60_000);
    let gate = server.token("gate", "gate").await;
    let code = server.get(&format!("/api/v1/tickets/{id}"), &ben).await;
    let at = jiff::Timestamp::from_second(server.now_s() as i64).expect("a time");
    let scan = json!({
        "scan_id": "01890000-0000-7000-8000-000000000001", "code": code.expect(200)["code"], "at": at.to_string(),
    });
    let scans = json!({"event_id": event, "door": "North", "scans": [scan]});
    let scanned = server.post("/api/v1/gate/scans", &gate, scans).await;
    assert_eq!(scanned.expect(200)["results"][0]["result"], "admitted");

    let own = server.get(&path, &ben).await.expect(200);
    assert_eq!(kinds(&own), ["bought", "passed_on", "entered"]);
    assert_eq!(own["history"][2]["door"], "North");
    assert!(!own.to_string().contains("example.org"), "{own}");
    let earlier = server.get(&path, &ann).await.expect(200);
    assert_eq!(kinds(&earlier), ["bought", "passed_on"]);
    let olga = server.token("olga", "organizer").await;
    let known = server.get(&path, &olga).await.expect(200);
    assert_eq!(
        [&known["history"][1]["from"], &known["history"][1]["to"]],
        ["ann@example.org", "ben@example.org"]
    );
    for (who, role) in [("cleo", "buyer"), ("otto", "organizer")] {
        let stranger = server.token(who, role).await;
        let refused = server.get(&path, &stranger).await;
        refused.refused(404, "TICKET_UNKNOWN");
    }
}
