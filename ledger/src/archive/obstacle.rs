//! Unfinished work that prevents an event from being sealed (frozen for archiving).
//!
//! Scheduled waiting room steps, stock reports and expiries of resale listings do not prevent sealing. They are
//! postponed while the event is sealed.

use super::subject::Subject;
use crate::events::Sale;
use crate::ids::EventId;
use crate::mail::OrderMail;
use crate::state::Ledger;

use crate::orders::{Order, OrderState};
use crate::payments::AttemptKey;

/// The reason why an event cannot be sealed (frozen for archiving). It is displayed as part of a sentence that
/// organizers read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum Obstacle {
    #[error("seats are still reserved")]
    Hold,
    #[error("a payment is still under way")]
    Payment,
    #[error("a refund is still under way")]
    Refund,
    #[error("money is still owed to a customer")]
    Debt,
    #[error("the event was cancelled and not all orders are refunded yet")]
    CancelledOrders,
    #[error("an email to a customer has not been sent yet")]
    Mail,
    #[error("a recent change has not reached all shards yet")]
    Message,
}

impl Ledger {
    /// The first reason why [`Command::SealEvent`](crate::Command::SealEvent) would be refused for this event; `None`
    /// if there is no reason. Iterates over the event's orders.
    ///
    /// Set `ignores_mail` if the cluster sends no emails. Unsent emails then do not prevent sealing.
    pub fn seal_obstacle(&self, event: EventId, ignores_mail: bool) -> Option<Obstacle> {
        let plan = &self.events.get(&event)?.plan;
        let is_cancelled = plan.rules.sale == Sale::Cancelled;
        let orders = self.orders_of(event);
        let orders = orders.filter_map(|order| order_obstacle(order, is_cancelled, ignores_mail));

        let is_of_event = |key: &AttemptKey| self.event_of_any_order(key.order) == Some(event);
        let unfinished = self.payments.unfinished().filter(is_of_event);
        let payments = unfinished.filter_map(|key| {
            Some(if self.payments.get(key)?.is_returned() {
                Obstacle::Refund
            } else {
                Obstacle::Payment
            })
        });

        let seats = self.seats.counts(event);
        let mut debtors = self.orders_with_debts(event).filter_map(|id| self.order(id));
        let has_debts = debtors.any(|order| !self.debts_of(order).is_empty());
        let is_spread = plan.is_spread();
        let messages = self.outboxes.iter().flat_map(|(_, it)| it.messages());
        let asked = self.pending_transactions().flat_map(|it| &it.steps).map(|it| &it.step);
        let steps = asked.chain(self.prepared_steps().map(|it| &it.step));
        let subjects = messages.map(Subject::of_message).chain(steps.map(Subject::of_step));
        let has_messages = subjects.flatten().any(|it| self.may_concern(it, event, is_spread));
        let mut suspended = self.open_suspensions().map(|(order, _)| order);
        let is_suspended = suspended.any(|it| self.event_of_any_order(it) == Some(event));
        let others = [
            is_suspended.then_some(Obstacle::Payment),
            (seats.held + seats.pinned > 0).then_some(Obstacle::Hold),
            has_debts.then_some(Obstacle::Debt),
            has_messages.then_some(Obstacle::Message),
        ];
        orders.chain(payments).chain(others.into_iter().flatten()).min()
    }

    /// Whether a pending message or transaction step may affect `event`, in which case the event cannot be archived
    /// yet. `subject` is the event, order, leg or ticket that the message or step is about.
    ///
    /// If this shard does not know the subject, the result is `is_spread`, which says whether `event` has sections in
    /// several shards. Another shard may then have the subject as a part of `event`.
    fn may_concern(&self, subject: Subject, event: EventId, is_spread: bool) -> bool {
        let known = self.event_of(subject).or_else(|| match subject {
            Subject::Leg(leg) => self.event_of_any_order(leg.order),
            Subject::Event(_) | Subject::Order(_) | Subject::Ticket(_) => None,
        });
        known.map_or(is_spread, |known| known == event)
    }
}

fn order_obstacle(order: &Order, is_cancelled: bool, ignores_mail: bool) -> Option<Obstacle> {
    match order.state() {
        OrderState::Opening { .. } | OrderState::Held => Some(Obstacle::Hold),
        OrderState::Pinning { .. }
        | OrderState::AuthPending { .. }
        | OrderState::AuthUnknown { .. }
        | OrderState::AwaitingBuyer { .. }
        | OrderState::AuthAccepted { .. }
        | OrderState::Cancelling
        | OrderState::Committed { .. } => Some(Obstacle::Payment),
        OrderState::Paid if is_cancelled => Some(Obstacle::CancelledOrders),
        // The payments of an order that is being refunded show what is left to do.
        OrderState::Paid | OrderState::Refunding | OrderState::Refunded => {
            let is_due = matches!(order.mail, OrderMail::Due(_));
            (is_due && !ignores_mail).then_some(Obstacle::Mail)
        }
    }
}
