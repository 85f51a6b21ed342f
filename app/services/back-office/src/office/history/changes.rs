//! History entries that only the feed has. A history without them is marked as incomplete.

use std::collections::BTreeMap;

use after_sale::history::lookup;
use base::Context;
use ledger::Timestamp;
use ledger::change::Change;
use ledger::orders::Order;

use super::entry::Entries;

#[derive(Default)]
pub struct Changes {
    pub paid_at: Option<Timestamp>,
    renewed_at: Vec<Timestamp>,
    passed_on_at: Vec<Timestamp>,
    pub is_incomplete: bool,
}

pub async fn of(context: &Context, order: &Order) -> Changes {
    let mut subjects = BTreeMap::from([(order.id.home(), vec![order.id.0])]);
    for ticket in (0..order.legs.len()).flat_map(|leg| order.leg_tickets(leg)) {
        subjects.entry(ticket.shard()).or_default().push(ticket.0);
    }
    let mut changes = Changes::default();
    for (shard, subjects) in subjects {
        let found = lookup::changes(context, shard, subjects).await;
        changes.is_incomplete |= !found.is_complete;
        for (at, change) in found.lines {
            match change {
                Change::OrderPaid { .. } => changes.paid_at = Some(at),
                Change::TicketRenewed { .. } => changes.renewed_at.push(at),
                Change::TicketPassedOn { .. } => changes.passed_on_at.push(at),
                _ => {}
            }
        }
    }
    changes
}

pub fn add(changes: &Changes, entries: &mut Entries) {
    for at in &changes.renewed_at {
        entries.add(*at, "ticket_renewed", |_| ());
    }
    for at in &changes.passed_on_at {
        entries.add(*at, "ticket_passed_on", |_| ());
    }
}
