//! Scan of all orders of a shard that does not block the sale.

use api_types::problem::Problem;
use ledger::ShardId;
use ledger::orders::Order;

use crate::Context;

impl Context {
    /// Shows the orders that are not closed, in no particular order. Commands are applied in between, so an order that is opened or ends
    /// meanwhile may be missing.
    pub(crate) fn every_order(
        &self,
        shard: ShardId,
        mut visit: impl FnMut(&Order),
    ) -> Result<(), Problem> {
        let mut part = 0;
        while self.read(shard, |ledger, _| ledger.visit_orders(part, &mut visit))? {
            part += 1;
        }
        Ok(())
    }
}
