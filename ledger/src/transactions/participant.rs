//! The shards that prepare steps, and carry them out or undo them. Each step's rules are in the folder of its feature.

use crate::ids::{ShardId, Timestamp};
use crate::journal::Cause;
use crate::message::Message;
use crate::state::Ledger;
use crate::step::{Answer, Step};
use crate::transaction::Prepared;

impl Ledger {
    /// The steps that wait for the decision of their coordinators.
    pub fn prepared_steps(&self) -> impl Iterator<Item = &Prepared> + '_ {
        self.transactions.prepared.values()
    }

    /// Handles [`Message::Prepare`].
    pub(crate) fn prepare_step(
        &mut self,
        coordinator: ShardId,
        transaction: u64,
        index: u32,
        step: &Step,
    ) {
        self.complete_changes(Cause::default());
        let answer = self.prepare(step, self.clock.now);
        if let Ok(grant) = &answer {
            let (step, grant) = (step.clone(), grant.clone());
            self.transactions.add_prepared(Prepared {
                coordinator,
                transaction,
                index,
                step,
                grant,
            });
        }
        // Changed counters are reported first, because the coordinator may be their keeper.
        self.complete_changes(Cause::default());
        let answer = Box::new(answer);
        self.outboxes.send(
            coordinator,
            Message::Prepared {
                transaction,
                index,
                answer,
            },
        );
    }

    /// Handles [`Message::Finish`].
    pub(crate) fn finish_steps(
        &mut self,
        coordinator: ShardId,
        transaction: u64,
        committed: &[u32],
    ) {
        let now = self.clock.now;
        for prepared in self.transactions.take_prepared(coordinator, transaction) {
            match committed.contains(&prepared.index) {
                true => self.carry_out(&prepared, now),
                false => self.undo(&prepared, now),
            }
        }
        self.complete_changes(Cause::default());
    }

    #[rustfmt::skip] // one step a line
    fn prepare(&mut self, step: &Step, now: Timestamp) -> Answer {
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
    fn carry_out(&mut self, Prepared { coordinator, step, grant, .. }: &Prepared, now: Timestamp) {
        match step {
            Step::Hold { hold, replaced, .. } => self.complete_hold(hold, replaced, grant, now),
            Step::Regroup { from, to } => self.regroup(from, to, grant, now),
            Step::Sell { hold, moved, .. } => self.complete_sale(hold, moved, grant, now),
            Step::Tickets { change, .. } => self.change_tickets(&grant.tickets, *change, now),
            Step::BuyListed { .. } => self.void_resold(&grant.refunds, now),
            Step::List { .. } => {}
            Step::Refund { .. } => self.refund_sellers(&grant.refunds, now),
            Step::TradeIn(exchange) => self.complete_trade_in(exchange),
            Step::Quota { event, limits, .. } => self.quotas.end_reservation(*event, limits, grant.quota, Some(*coordinator)),
        }
    }

    fn undo(&mut self, Prepared { step, grant, .. }: &Prepared, now: Timestamp) {
        match step {
            Step::Hold { hold, .. } | Step::Sell { hold, .. } => {
                self.seats.undo_hold(hold.leg, now, &mut self.due);
            }
            Step::Tickets { change, .. } => self.recount_recipient(&grant.tickets, *change),
            Step::Quota { event, limits, .. } => {
                self.quotas
                    .end_reservation(*event, limits, grant.quota, None);
            }
            Step::Regroup { .. }
            | Step::BuyListed { .. }
            | Step::List { .. }
            | Step::TradeIn(_)
            | Step::Refund { .. } => {}
        }
    }
}
