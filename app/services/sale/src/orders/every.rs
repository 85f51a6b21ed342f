//! Scans of the orders of a shard or of an event that do not block the sale.

use api_types::problem::Problem;
use base::Context;
use ledger::orders::Order;
use ledger::{EventId, ShardId};

/// Calls `visit` for each order of a shard that is not closed, in no particular order. Commands are applied during the
/// scan, so it may miss an order that is opened or ends meanwhile.
pub fn every_order(context: &Context, shard: ShardId, mut visit: impl FnMut(&Order)) -> Result<(), Problem> {
    let mut part = 0;
    while context.read(shard, |ledger, _| ledger.visit_orders(part, &mut visit))? {
        part += 1;
    }
    Ok(())
}

/// Calls `visit` for each order of one event in a shard, without scanning other events. Like [`every_order`], it skips
/// closed orders and may miss concurrent changes.
pub fn orders_of_event(
    context: &Context,
    shard: ShardId,
    event: EventId,
    mut visit: impl FnMut(&Order),
) -> Result<(), Problem> {
    let mut next = Some(0);
    while let Some(cursor) = next {
        next = context.read(shard, |ledger, _| ledger.visit_orders_of(event, cursor, &mut visit))?;
    }
    Ok(())
}
