//! The location of a reported order, in its shard or in the archive, and the check that it has not moved meanwhile.
//!
//! A report about an unknown order is acknowledged. So a report that has missed its order, because the event left the shard while the
//! report was handled, has to be sent again.

use api_types::problem::Problem;
use base::Context;
use ledger::archive::ArchiveMark;
use ledger::{EventId, OrderId};

use super::send_again;

pub(super) struct Location {
    /// The context in which the order can be read, if it exists: that of the live shard or that of its archive.
    pub(super) context: Context,
    order: OrderId,
    /// The order's event, and the event's archive mark in the order's home shard if it has one. `None` for closed and unknown orders.
    event: Option<(EventId, Option<ArchiveMark>)>,
    /// How many events the home shard had dropped ([`ledger::Ledger::drops`]) before the order was looked up. A higher count later means
    /// that the lookup may have missed the order.
    drops: u64,
}

impl Location {
    /// Looks up an order in its live shard and in the archive.
    ///
    /// # Errors
    /// This node cannot tell now whether the order is archived.
    pub(super) async fn find(live: &Context, order: OrderId) -> Result<Self, Problem> {
        let home = order.home();
        let drops = live.read(home, |ledger, _| ledger.drops())?;
        let context = live.for_order(order).await?.unwrap_or_else(|| live.clone());
        let event = context.read(home, |ledger, _| {
            let event = ledger.order(order)?.event;
            Some((event, ledger.archive_mark(event)))
        })?;
        let event = match event {
            // The archive's slice of the ledger has no archive marks, so the mark is read from the live shard.
            Some((event, _)) if context.is_archive() => {
                Some((event, live.read(home, |it, _| it.archive_mark(event))?))
            }
            event => event,
        };
        Ok(Self {
            context,
            order,
            event,
            drops,
        })
    }

    /// The value for the field `drops` of [`ledger::Command::RecordLatePayment`]. That command is needed if the order was not found and the
    /// shard has dropped events before. Otherwise this is `None`, and `RecordPayment` is enough.
    pub(super) fn searched_drops(&self) -> Option<u64> {
        (self.event.is_none() && self.drops > 0).then_some(self.drops)
    }

    /// Checks, after a provider's report was handled, that the order has not moved between its shard and the archive since the lookup.
    ///
    /// # Errors
    /// The order may have moved, so the report may have missed it and has to be sent again.
    pub(super) fn confirm(&self) -> Result<(), Problem> {
        let seal = |mark: Option<ArchiveMark>| mark.map(|mark| mark.seal);
        let live = self.context.live();
        let has_stayed = live.read(self.order.home(), |ledger, _| match self.event {
            // The context follows the event through a restore, but not into the next file.
            Some((event, mark)) if self.context.is_archive() => {
                seal(ledger.archive_mark(event)) == seal(mark)
            }
            Some((event, mark)) => ledger.archive_mark(event) == mark,
            None => ledger.drops() == self.drops,
        })?;
        has_stayed.then_some(()).ok_or_else(send_again)
    }
}
