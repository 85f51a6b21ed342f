//! Current holders of an order's tickets, some of which the buyer may have transferred.

use std::sync::Arc;

use api_types::problem::Problem;
use catalogue::EventRecord;
use ledger::orders::Order;
use ledger::{BuyerId, TicketId};

use crate::Context;
use crate::auth::{Caller, Role, Task};
use crate::orders::{FoundOrder, find_with_event, unknown_order};

impl Context {
    /// The valid tickets of an order that are a person's, as far as this node knows.
    pub fn held_tickets(&self, order: &Order, person: BuyerId) -> Result<Vec<TicketId>, Problem> {
        let mut held = Vec::new();
        for ticket in order.tickets() {
            // One that this replica does not know yet was sold a moment ago, and is its buyer's.
            let owner = self.read(ticket.shard(), |ledger, _| {
                ledger.tickets().ownership(ticket).holder
            })?;
            if owner.unwrap_or(order.buyer) == person {
                held.push(ticket);
            }
        }
        Ok(held)
    }
}

/// Finds an order whose tickets a member of the house may print or send.
pub(super) async fn find_to_hand_out(
    context: &Context,
    id: &str,
    caller: &Caller,
) -> Result<(FoundOrder, Arc<EventRecord>), Problem> {
    let (found, record) = find_with_event(context, id).await?;
    match context
        .may_hand_out(caller, Task::People, &record, found.id())
        .await?
    {
        true => Ok((found, record)),
        false => Err(unknown_order()),
    }
}

/// Finds an order for its tickets. It is also found by people who got some of them from others. The last value says whose tickets the
/// caller may have: their own, and the buyer's for the people who run the event.
pub async fn find_with_tickets(
    context: &Context,
    id: &str,
    caller: &Caller,
) -> Result<(FoundOrder, Arc<EventRecord>, BuyerId), Problem> {
    if caller.role != Role::Buyer {
        let (found, record) = find_to_hand_out(context, id, caller).await?;
        let buyer = found.buyer();
        return Ok((found, record, buyer));
    }
    let (found, record) = find_with_event(context, id).await?;
    let person = caller.person;
    let is_own = match &found {
        found if found.buyer() == person => true,
        FoundOrder::Open(order) => !context.held_tickets(order, person)?.is_empty(),
        FoundOrder::Closed(_) => false,
    };
    match is_own {
        true => Ok((found, record, person)),
        false => Err(unknown_order()),
    }
}
