//! A read model for tests that reads the ledgers.

use std::sync::Arc;

use base::read_model::{History, HistoryError, IndexedChanges, Listing, OrderLine, PageRequest};
use catalogue::AuditRecord;
use catalogue::archive::listed_at;
use ledger::seats::Ticket;
use ledger::{BuyerId, OrderId, ShardId, TicketId};

use super::LocalBackend;

/// A read model that was just built from the ledgers. It ignores the limits of pages.
pub struct Rebuilt(pub Arc<LocalBackend>);

impl History for Rebuilt {
    fn orders_of(&self, buyer: BuyerId, _: PageRequest<OrderId>) -> Result<Listing<OrderLine>, HistoryError> {
        let (ledgers, ..) = self.0.copy();
        let orders = ledgers.iter().flat_map(|ledger| ledger.orders());
        let lines = orders.filter(|order| order.buyer == buyer).map(|order| OrderLine {
            order: order.id,
            event: order.event,
            at: listed_at(order),
            closed: None,
        });
        Ok(Listing {
            lines: lines.collect(),
            complete: true,
        })
    }

    fn tickets_of(&self, buyer: BuyerId, _: PageRequest<TicketId>) -> Result<Listing<Ticket>, HistoryError> {
        let (ledgers, ..) = self.0.copy();
        let tickets = ledgers.iter().flat_map(|ledger| ledger.tickets().sorted());
        let lines = tickets.filter(|ticket| ticket.buyer == buyer);
        Ok(Listing {
            lines: lines.collect(),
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
