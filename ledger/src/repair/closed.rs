//! The start of a generation, the commands that a closed shard accepts, and its return to the sale.

use probes::planted;

use crate::command::Command;
use crate::event::Sale;
use crate::feed::Feed;
use crate::ids::{Generation, OrderId, Timestamp};
use crate::ledger::Ledger;
use crate::limits::PAYMENT_UNKNOWN_TIMEOUT_MS;
use crate::orders::{Order, OrderState};
use crate::outcome::{Outcome, Receipt, Rejection};
use crate::payments::AttemptKey;
use crate::{shard_generation, version};

impl Ledger {
    /// 0 until the shard's first repair.
    pub fn generation(&self) -> u8 {
        shard_generation::of(self.feed_sequence())
    }

    /// The clock of the copy from which the shard is being repaired; `None` unless it is closed.
    pub fn closed_since(&self) -> Option<Timestamp> {
        self.closed_since
    }

    /// Turns a copy of a lost shard into the first state of a later generation. The feed reports nothing about it.
    pub fn begin_generation(&mut self, generation: u8) {
        let base = shard_generation::base(generation);
        self.set_version(version::REPAIRS);
        self.closed_since.get_or_insert(self.clock.now);
        self.feed = Feed::restored(base);
        let (_, hold_ms_longest) = self.seats.marks();
        self.seats.restore_marks(Generation(base), hold_ms_longest);
        for event in self.seats.event_ids() {
            if let Some(mut saved) = self.seats.save_event(event) {
                saved.revisions.fill(base);
                self.seats.restore_event(&saved, &mut self.due);
            }
        }
        for event in self.archive.sealed().clone() {
            self.suspend_deadlines(event);
        }
        // The shard's messages to itself lack nothing. Their numbers change, so that no replica of the old generation can add any.
        let (own, epoch) = (self.shard, 2 * generation);
        let received = self.inboxes.last(own);
        self.inboxes
            .restore(own, shard_generation::rebase(received, epoch));
        self.outboxes.restart(own, epoch, received, |_| true);
        // They may have been committed, so they are not aborted. `messages.rs` decides about their steps.
        self.transactions.pending.clear();
        self.transactions.subjects.clear();
        self.transactions.last = base;
        let unfinished: Vec<AttemptKey> = self.payments.unfinished().collect();
        for key in unfinished {
            self.payments.change(key, |attempt| attempt.unknown = true);
        }
    }

    /// Refuses what a closed shard could decide wrongly.
    pub(crate) fn check_open(&self, command: &Command) -> Result<(), Rejection> {
        let is_accepted = self.closed_since.is_none()
            || planted!(RepairedShardSellsAtOnce)
            || matches!(
                command,
                Command::Repair(_)
                    | Command::Acknowledge { .. }
                    | Command::InstallEvent(_)
                    | Command::SetRules { .. }
                    | Command::SetVersion { .. }
                    | Command::RecordReturned { .. }
            );
        is_accepted.then_some(()).ok_or(Rejection::Repairing)
    }

    /// Handles [`RepairStep::Open`](crate::command::RepairStep::Open).
    pub(super) fn open_shard(&mut self, generation: u8, now: Timestamp) -> Outcome {
        let since = self
            .closed_since
            .filter(|_| generation == self.generation());
        let since = since.ok_or(Rejection::Malformed)?;
        self.closed_since = None;
        for id in self.orders_where(|order| !order.is_sold()) {
            let Some(order) = self.orders.get_mut(&id) else {
                continue;
            };
            order.opened_s = order.opened_s.in_generation(generation);
            order.legs.iter_mut().for_each(|it| it.pins_unanswered = 0);
            // The provider is asked before the payment is given up.
            let deadline = now.plus_ms(PAYMENT_UNKNOWN_TIMEOUT_MS);
            match order.state() {
                OrderState::AuthPending { .. } | OrderState::AuthUnknown { .. } => {
                    order.enter(OrderState::AuthUnknown { deadline }, &mut self.due);
                }
                OrderState::AuthAccepted { deadline: before } if before < deadline => {
                    order.enter(OrderState::AuthAccepted { deadline }, &mut self.due);
                }
                // The lost entries may have the buyer's confirmation.
                OrderState::AwaitingBuyer { .. } => self.ask_about_action(id, "", now),
                _ => {}
            }
        }
        self.extend_holds(since, now)?;
        self.end_holds_of_paused_sales(now)
    }

    /// The lost entries may have released a hold and sold its seats to another buyer. A pause does not stop the payment of a hold.
    fn end_holds_of_paused_sales(&mut self, now: Timestamp) -> Outcome {
        let is_doubtful = |order: &Order| {
            let sale = self.event(order.event).map(|it| it.plan.rules.sale);
            sale == Some(Sale::Paused)
                && !order.is_sold()
                && !order.was_paid()
                && !order.is_by_office()
        };
        for id in self.orders_where(is_doubtful) {
            match self.orders.get_mut(&id) {
                Some(order) if order.awaits_payment() => order.forbid_further_payments(now),
                _ => drop(self.end_unpaid_order(id, false, now)?),
            }
        }
        Ok(Receipt::Acknowledged)
    }

    /// Sorted by id.
    pub(super) fn orders_where(&self, wanted: impl Fn(&Order) -> bool) -> Vec<OrderId> {
        let id = |order: &Order| wanted(order).then_some(order.id);
        let mut ids = self.orders.find_some(usize::MAX, id);
        ids.sort_unstable();
        ids
    }
}
