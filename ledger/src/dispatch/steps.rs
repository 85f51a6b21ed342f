//! The handlers of each [`Step`] of a transaction.

use crate::ids::Timestamp;
use crate::state::Ledger;
use crate::step::{Answer, Step};
use crate::transactions::Prepared;

impl Ledger {
    #[rustfmt::skip] // one step a line
    pub(crate) fn prepare(&mut self, step: &Step, now: Timestamp) -> Answer {
        match step {
            Step::Hold { hold, unblocked, replaced } => self.prepare_hold(hold, unblocked, replaced, now),
            Step::Regroup { from, to } => self.prepare_regroup(from, to),
            Step::Sell { hold, given_back, .. } => self.prepare_sale(hold, given_back, now),
            Step::Tickets { tickets, change } => self.prepare_tickets(tickets, *change),
            Step::BuyListed { leg } => self.prepare_listed_purchase(*leg),
            Step::List { order, ticket } => self.prepare_listing(*order, *ticket),
            Step::Refund { refunds } => self.prepare_refunds(refunds, now),
            Step::TradeIn(exchange) => self.prepare_trade_in(exchange),
            Step::Quota { event, limits, tickets } => self.reserve_quota(*event, limits, *tickets),
        }
    }

    #[rustfmt::skip] // one step a line
    pub(crate) fn carry_out(&mut self, Prepared { coordinator, step, grant, .. }: &Prepared, now: Timestamp) {
        match step {
            Step::Hold { hold, replaced, .. } => self.complete_hold(hold, replaced, grant, now),
            Step::Regroup { from, to } => self.regroup(from, to, grant, now),
            Step::Sell { hold, moved, .. } => self.complete_sale(hold, moved, grant, now),
            Step::Tickets { change, .. } => self.change_tickets(&grant.tickets, *change, now),
            Step::BuyListed { leg } => self.complete_listed_purchase(*leg, grant, now),
            Step::List { .. } => {}
            Step::Refund { .. } => self.refund_sellers(&grant.refunds, now),
            Step::TradeIn(exchange) => self.complete_trade_in(exchange),
            Step::Quota { event, limits, .. } => self.quotas.end_reservation(*event, limits, grant.quota, Some(*coordinator)),
        }
    }

    pub(crate) fn undo(&mut self, Prepared { step, grant, .. }: &Prepared, now: Timestamp) {
        match step {
            Step::Hold { hold, .. } | Step::Sell { hold, .. } => {
                self.seats.undo_hold(hold.leg, now, &mut self.due);
            }
            Step::Tickets { change, .. } => self.recount_recipient(&grant.tickets, *change),
            Step::Quota { event, limits, .. } => {
                self.quotas.end_reservation(*event, limits, grant.quota, None);
            }
            Step::Regroup { .. }
            | Step::BuyListed { .. }
            | Step::List { .. }
            | Step::TradeIn(_)
            | Step::Refund { .. } => {}
        }
    }
}
