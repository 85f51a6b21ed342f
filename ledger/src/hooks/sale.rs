//! Hooks through which features such as resale take part in a sale. They run when an order's sale becomes final (the
//! commit point), when the sale is complete, and when a ticket is used for entry.

use crate::after_sale::CheckedRefunds;
use crate::ids::*;
use crate::mail::MailReason;
use crate::messages::Message;
use crate::state::Ledger;

use crate::outcome::Rejection;

/// The refunds that the sale of an order causes for the sellers of resale tickets. They were checked before the order
/// is committed, so they can no longer fail.
pub(crate) struct PreparedCommit {
    resale_refunds: CheckedRefunds,
}

impl Ledger {
    /// Called before this shard answers a request to pin a leg. Informs the order's home shard if the leg may contain
    /// resale tickets.
    pub(crate) fn on_pin_requested(&mut self, leg: LegKey) {
        if self.may_buy_listed(leg) {
            self.outboxes.send(leg.order.home(), Message::LegListed { leg });
        }
    }

    /// Whether [`Self::prepare_commit`] may have to contact or wait for other shards before an order's sale is
    /// completed. This happens when the order buys resale tickets, because their sellers' orders must be refunded.
    ///
    /// The check is conservative, and can return `true` although no other shard is needed. For example, it returns
    /// `true` if this shard has any resale listing while a transaction has locked any order, because the locked order
    /// might belong to a seller.
    pub(crate) fn commit_may_ask(&self, id: OrderId) -> bool {
        self.orders.get(&id).is_some_and(|order| {
            order.has_listed_seats()
                || !self.seats.has_none_on_sale()
                    && (self.is_spread(order.event) || !self.transactions.locks.is_empty())
        })
    }

    /// Checks the side effects of selling an order's seats. Changes nothing.
    ///
    /// # Errors
    /// A seat is listed for resale, and its ticket cannot be refunded any more, for example because it was used.
    pub(crate) fn prepare_commit(&mut self, id: OrderId, now: Timestamp) -> Result<PreparedCommit, Rejection> {
        let refunds = self.resold_to(id)?;
        let resale_refunds = self.ask_sellers(refunds)?.dry_run(self, now)?;
        Ok(PreparedCommit { resale_refunds })
    }

    /// Called after an order was committed. Voids the resale tickets whose seats it has bought, and refunds their
    /// sellers.
    pub(crate) fn on_seats_sold(&mut self, prepared: PreparedCommit, now: Timestamp) {
        self.apply_resale_refunds(prepared.resale_refunds, now);
    }

    pub(crate) fn on_order_paid(&mut self, id: OrderId) {
        self.issue_invoice(id);
        self.post_sale(id);
        self.schedule_mail(id, MailReason::Tickets);
    }

    /// Called after a ticket of this shard was scanned for entry. Ends its resale listing, if it has one.
    pub(crate) fn on_ticket_admitted(&mut self, id: TicketId) {
        self.end_resale(id);
    }
}
