//! The phase in which a shard is closed for its repair: the start of a new shard generation, the commands that are
//! still accepted, and the reopening.

use probes::planted;

use crate::command::Command;
use crate::events::Sale;
use crate::feed::Feed;
use crate::ids::{OrderId, Timestamp};
use crate::limits::PAYMENT_UNKNOWN_TIMEOUT_MS;
use crate::orders::{Order, OrderState};
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;
use crate::{shard_generation, version};

impl Ledger {
    /// Turns a surviving copy of a lost shard into the starting state of the shard's repair, with the given shard
    /// generation. This change adds no fact to the feed.
    pub fn begin_generation(&mut self, generation: u8) {
        self.set_version(version::REPAIRS);
        self.record_last_fact();
        self.feed = Feed::restored(shard_generation::base(generation));
        self.begin_generation_of_tables(generation);
    }

    /// Refuses a command while the shard is closed for a repair. Only a few commands that are safe despite the lost log
    /// entries are let through, such as repair steps and changes of an event's plan.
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
                    | Command::RecordRollback { .. }
                    | Command::RecordReturned { .. }
                    | Command::RecordRefunds(_)
            );
        is_accepted.then_some(()).ok_or(Rejection::Repairing)
    }

    /// Handles [`RepairStep::Open`](crate::command::RepairStep::Open): ends the repair of this shard, and lets its
    /// orders and deadlines continue.
    pub(super) fn open_shard(&mut self, generation: u8, now: Timestamp) -> Outcome {
        let since = self.closed_since.filter(|_| generation == self.generation());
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
        self.abandon_failed_refunds(now);
        self.extend_holds(since, now)?;
        self.end_holds_of_paused_sales(now)
    }

    /// Ends the unpaid holds of all paused sales after a repair. The lost log entries may have released these holds and
    /// sold their seats to other buyers, and pausing a sale does not stop buyers from paying for a hold. A payment that
    /// is already in progress may finish, but cannot be retried.
    fn end_holds_of_paused_sales(&mut self, now: Timestamp) -> Outcome {
        let is_doubtful = |order: &Order| {
            let sale = self.event(order.event).map(|it| it.plan.rules.sale);
            sale == Some(Sale::Paused) && !order.is_sold() && !order.was_paid() && !order.is_reservation()
        };
        for id in self.orders_where(is_doubtful) {
            match self.orders.get_mut(&id) {
                Some(order) if order.accepts_payment_results() => order.forbid_further_payments(now),
                _ => drop(self.end_unpaid_order(id, false, now)?),
            }
        }
        Ok(Acceptance::Acknowledged)
    }

    /// The ids of the orders for which `wanted` returns `true`, sorted.
    pub(super) fn orders_where(&self, wanted: impl Fn(&Order) -> bool) -> Vec<OrderId> {
        let id = |order: &Order| wanted(order).then_some(order.id);
        let mut ids = self.orders.find_some(usize::MAX, id);
        ids.sort_unstable();
        ids
    }
}
