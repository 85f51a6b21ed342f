//! Lookup of the order that a payment provider's report is about, in the order's shard or in the archive.
//!
//! Reports about unknown orders are acknowledged, so the provider does not send them again. But an order can also seem
//! unknown because its event was archived while the report was handled. This module detects that case, so that the
//! report is refused and sent again.

use api_types::problem::Problem;
use base::Context;
use ledger::archive::ArchiveMark;
use ledger::{EventId, OrderId};

use super::send_again;

pub(super) struct Location {
    /// The context through which the order is read. It reads from the archive if the order's event is archived, and
    /// otherwise from the live shard.
    pub(super) context: Context,
    order: OrderId,
    /// The order's event, and how far the order's home shard had got with archiving that event at the time of the
    /// lookup. `None` for closed and unknown orders.
    event: Option<(EventId, Option<ArchiveMark>)>,
    /// How many events the home shard had removed after archiving them ([`ledger::Ledger::drops`]) before the order was
    /// looked up. A higher count later means that the lookup may have missed the order.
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
            Some((event, _)) if context.is_archive() => Some((event, live.read(home, |it, _| it.archive_mark(event))?)),
            event => event,
        };
        Ok(Self {
            context,
            order,
            event,
            drops,
        })
    }

    /// Returns the number of archived events that the shard had removed before the order was looked up. An order that
    /// was not found may belong to such an event. Its payment is then recorded with
    /// [`ledger::Command::RecordLatePayment`], which needs this number.
    ///
    /// Returns `None` if the order's event was found, or if the shard has removed no event. The ordinary command
    /// `RecordPayment` is used then.
    pub(super) fn searched_drops(&self) -> Option<u64> {
        (self.event.is_none() && self.drops > 0).then_some(self.drops)
    }

    /// Checks that an order was not archived or restored from the archive while a payment provider's report about it
    /// was being handled.
    ///
    /// # Errors
    /// The order may have moved between its shard and the archive. The report may then not have been recorded, so the
    /// provider has to send it again.
    pub(super) fn confirm(&self) -> Result<(), Problem> {
        let seal = |mark: Option<ArchiveMark>| mark.map(|mark| mark.seal);
        let live = self.context.live();
        let has_stayed = live.read(self.order.home(), |ledger, _| match self.event {
            // The context follows the event through a restore, but not into the next file.
            Some((event, mark)) if self.context.is_archive() => seal(ledger.archive_mark(event)) == seal(mark),
            Some((event, mark)) => ledger.archive_mark(event) == mark,
            None => ledger.drops() == self.drops,
        })?;
        has_stayed.then_some(()).ok_or_else(send_again)
    }
}
