//! Lists over HTTP: who may read them, what they contain, and the refusal while a node has no read
//! model.

use std::sync::Arc;

use base::read_model::{History, HistoryError, IndexedChanges, Listing, OrderLine, PageRequest};
use catalogue::AuditRecord;
use catalogue::backend::Backend;
use ledger::change::OrderRef;
use ledger::command::CloseReason;
use ledger::seats::{Ticket, TicketState};
use ledger::*;
use serde_json::json;
use test_server::TestServer;

/// A read model with an order of one buyer in shard 1, and an expired one with the next id.
struct TwoOrders {
    order: OrderRef,
}

impl TwoOrders {
    fn section(&self) -> SectionKey {
        SectionKey {
            event: self.order.event,
            section: SectionNo(0),
        }
    }
}

impl History for TwoOrders {
    fn orders_of(&self, buyer: BuyerId, page: PageRequest<OrderId>) -> Result<Listing<OrderLine>, HistoryError> {
        let OrderRef { order, event, .. } = self.order;
        let line = |order, closed| OrderLine {
            order,
            event,
            at: Timestamp(1_000),
            closed,
        };
        let expired = line(OrderId(order.0 + 1), Some(CloseReason::Expired));
        let lines = [line(order, None), expired].into_iter();
        let wanted = |line: &OrderLine| buyer == self.order.buyer && page.after.is_none_or(|after| after < line.order);
        Ok(Listing {
            lines: lines.filter(wanted).take(page.limit).collect(),
            complete: true,
        })
    }

    fn tickets_of(&self, buyer: BuyerId, _: PageRequest<TicketId>) -> Result<Listing<Ticket>, HistoryError> {
        let ticket = Ticket {
            id: TicketId::new(ShardId(1), 8),
            order: self.order.order,
            leg: 0,
            ordinal: 0,
            buyer,
            section: self.section(),
            seat: Some(SeatNo(1)),
            state: TicketState::Void,
        };
        Ok(Listing {
            lines: vec![ticket],
            complete: false,
        })
    }

    fn changes(&self, _: ShardId, _: &[u128]) -> Result<IndexedChanges, HistoryError> {
        Err(HistoryError::NotReady)
    }

    fn audit_records(&self, _: u128, _: Option<&str>) -> Result<Vec<AuditRecord>, HistoryError> {
        Err(HistoryError::NotReady)
    }
}

#[tokio::test]
async fn lists_are_readable_by_those_they_concern_once_the_read_model_is_ready() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let bob = server.token("bob", "buyer").await;
    let olga = server.token("olga", "organizer").await;
    server.get("/api/v1/orders", &ann).await.refused(503, "NOT_READY");

    let want = json!({"event_id": event, "seat_ids": ["A-1-2"]});
    let order = server.post("/api/v1/seats/reserve", &ann, want).await.expect(201);
    let id = |text: &str| uuid::Uuid::parse_str(text).expect("a UUID").as_u128();
    let order = OrderId(id(order["order_id"].as_str().expect("an id")));
    let buyer = buyer_of(&*server.context.backend, order).expect("the order is at its home");
    let order = OrderRef {
        order,
        event: EventId(id(&event)),
        buyer,
    };
    let set = server.state.history.set(Arc::new(TwoOrders { order }));
    assert!(set.is_ok());

    let mine = server.get("/api/v1/orders", &ann).await.expect(200);
    assert_eq!(mine["complete"], json!(true));
    assert_eq!(mine["orders"][0]["status"], json!("pending"));
    assert_eq!(mine["orders"][1]["status"], json!("expired"));
    assert_eq!(mine["next"], json!(null));
    let first = server.get("/api/v1/orders?limit=1", &ann).await.expect(200);
    assert_eq!(first["orders"], json!([mine["orders"][0]]));
    let after = first["next"].as_str().expect("another page follows");
    let last = format!("/api/v1/orders?limit=1&after={after}");
    let last = server.get(&last, &ann).await.expect(200);
    assert_eq!(last["orders"], json!([mine["orders"][1]]));
    assert_eq!(last["next"], json!(null));
    server
        .get("/api/v1/orders?after=1", &ann)
        .await
        .refused(400, "QUERY_INVALID");
    let none = server.get("/api/v1/orders?limit=5", &bob).await.expect(200);
    assert_eq!(none["orders"], json!([]));
    let tickets = server.get("/api/v1/tickets", &ann).await.expect(200);
    assert_eq!(tickets["tickets"][0]["seat_id"], json!("A-1-2"));
    assert_eq!(tickets["tickets"][0]["status"], json!("void"));
    assert_eq!(tickets["complete"], json!(false));

    // Refusals: wrong roles, invalid queries.
    server.get("/api/v1/orders", &olga).await.refused(403, "FORBIDDEN");
    server.get("/api/v1/orders", "").await.refused(401, "UNAUTHENTICATED");
    for query in ["?limit=0", "?limit=-1", "?limit=x", "?page=2"] {
        server
            .get(&format!("/api/v1/tickets{query}"), &ann)
            .await
            .refused(400, "QUERY_INVALID");
    }
}

fn buyer_of(backend: &dyn Backend, order: OrderId) -> Option<BuyerId> {
    let mut buyer = None;
    let read = backend.read(order.home(), &mut |ledger, _| {
        buyer = ledger.order(order).map(|order| order.buyer);
    });
    read.expect("a replica");
    buyer
}
