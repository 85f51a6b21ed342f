//! Goal: everybody sees what has happened to a ticket while it was theirs, and only the house sees names.

use std::sync::Arc;

use ledger::change::Change;
use ledger::seats::Ticket;
use ledger::{BuyerId, EventId, OrderId, ShardId, TicketId, Timestamp};
use serde_json::{Value, json};
use services::history::FeedLine;
use services::history::FeedPage;
use services::history::History;
use services::history::HistoryError;
use services::history::Listing;
use services::history::OrderLine;
use services::history::PageRequest;

use crate::support::TestServer;

const OFFERS: &str = "/api/v1/ticket-offers";

/// The feed of one shard: a ticket was passed on after a lot of other changes.
struct Feed {
    shard: ShardId,
    event: EventId,
    ticket: TicketId,
    at: Timestamp,
}

impl History for Feed {
    fn orders_of(
        &self,
        _: BuyerId,
        _: PageRequest<OrderId>,
    ) -> Result<Listing<OrderLine>, HistoryError> {
        Err(HistoryError::NotReady)
    }

    fn tickets_of(
        &self,
        _: BuyerId,
        _: PageRequest<TicketId>,
    ) -> Result<Listing<Ticket>, HistoryError> {
        Err(HistoryError::NotReady)
    }

    fn feed(&self, shard: ShardId, from: u64, limit: usize) -> Result<FeedPage, HistoryError> {
        const END: u64 = 30_000;
        assert_eq!(shard, self.shard);
        let change = |number| match number {
            12_000 => Change::TicketPassedOn {
                event: self.event,
                ticket: self.ticket,
                revision: 1,
            },
            _ => Change::RulesChanged {
                event: self.event,
                version: number,
            },
        };
        let line = |number| FeedLine {
            number,
            index: number,
            at: self.at,
            change: change(number),
        };
        Ok(FeedPage {
            first: 1,
            end: END,
            rebuilt: false,
            lines: (from..END).take(limit).map(line).collect(),
        })
    }
}

fn kinds(history: &Value) -> Vec<&str> {
    let entries = history["history"].as_array().expect("a list").iter();
    let kinds = entries.map(|entry| entry["type"].as_str().expect("a text"));
    kinds.collect()
}

#[tokio::test]
async fn a_ticket_tells_its_story_to_whom_it_concerns() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-2"]});
    let order = server.post("/api/v1/seats/reserve", &ann, want).await;
    let order = order.expect(201)["order_id"].clone();
    let pay = format!("/api/v1/orders/{}/pay", order.as_str().expect("an id"));
    let method = json!({"payment_method": "pm_ok"});
    let paid = server.post(&pay, &ann, method).await.expect(200);
    let id = paid["ticket_ids"][0].as_str().expect("an id");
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
    let feed = Feed {
        shard: ticket.shard(),
        event: EventId(uuid(&event)),
        ticket,
        at: Timestamp(server.now_s() * 1_000),
    };
    assert!(server.state.history.set(Arc::new(feed)).is_ok());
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
