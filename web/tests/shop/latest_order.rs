//! A read model for tests that lists at most one order, and no tickets.

use std::sync::Mutex;

use base::read_model::{History, HistoryError, IndexedChanges, Listing, OrderLine, PageRequest};
use catalogue::backend::read;
use catalogue::{AuditRecord, text};
use ledger::seats::Ticket;
use ledger::{BuyerId, OrderId, ShardId, TicketId, Timestamp};
use test_server::TestServer;

#[derive(Default)]
pub struct LatestOrder(Mutex<Option<(BuyerId, OrderLine)>>);

impl LatestOrder {
    pub fn set(&self, server: &TestServer, order: &str) {
        let id = text::parse_order(order).expect("an id");
        let known = read(&*server.backend, id.home(), |ledger, _| {
            ledger.order(id).map(|order| (order.buyer, order.event))
        });
        let (buyer, event) = known.expect("a replica").expect("an order");
        let line = OrderLine {
            order: id,
            event,
            at: Timestamp(1),
            closed: None,
        };
        *self.0.lock().expect("a lock") = Some((buyer, line));
    }
}

impl History for LatestOrder {
    fn orders_of(&self, buyer: BuyerId, page: PageRequest<OrderId>) -> Result<Listing<OrderLine>, HistoryError> {
        let known = *self.0.lock().expect("a lock");
        let listed = known.filter(|(own, line)| buyer == *own && page.after.is_none_or(|after| line.order > after));
        Ok(Listing {
            lines: listed.into_iter().map(|(_, line)| line).collect(),
            complete: true,
        })
    }

    fn tickets_of(&self, _: BuyerId, _: PageRequest<TicketId>) -> Result<Listing<Ticket>, HistoryError> {
        Ok(Listing {
            lines: Vec::new(),
            complete: true,
        })
    }

    fn changes(&self, _: ShardId, _: &[u128]) -> Result<IndexedChanges, HistoryError> {
        Err(HistoryError::NotReady)
    }

    fn audit_records(&self, _: u128, _: Option<&str>) -> Result<Vec<AuditRecord>, HistoryError> {
        Err(HistoryError::NotReady)
    }
}
