//! The effect of each [`RepairStep`].

use crate::archive::Subject;
use crate::command::{CloseReason, HoldLeg, RepairStep};
use crate::ids::*;
use crate::limits::{PAYMENT_ATTEMPTS_MAX, PROVIDER_REFERENCE_BYTES_MAX};
use crate::messages::Message;
use crate::orders::{Order, OrderState};
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::payments::{AttemptKey, AttemptState, Fee, PaymentRef, WHOLE};
use crate::seats::LegState;
use crate::state::Ledger;
use crate::transactions::Lock;
use crate::{shard_generation, version};

impl Ledger {
    /// Handles [`Command::Repair`](crate::Command::Repair): applies one step of a shard's repair.
    #[rustfmt::skip] // one step a line
    pub(crate) fn repair(&mut self, step: &RepairStep, now: Timestamp) -> Outcome {
        if self.version < version::REPAIRS {
            return Err(Rejection::VersionOld);
        }
        let event = subject(step).and_then(|it| self.event_of(it));
        let outcome = match step {
            RepairStep::Fence { peer, epoch, received } => self.fence(*peer, *epoch, *received, now),
            RepairStep::Handle { from, received, message } => self.handle_lost(*from, *received, message, now),
            RepairStep::Free { leg, generation } => self.free_leg(*leg, *generation, now),
            RepairStep::EndOrder { order, is_sold } => self.end_unpaid_order(*order, *is_sold, now),
            RepairStep::Refund { order, tickets, keeps_money } => self.refund_lost_tickets(*order, tickets, *keeps_money, now),
            _ if self.closed_since.is_none() => Err(Rejection::Malformed),
            RepairStep::Deliver { from, number, message } => self.deliver(*from, *number, std::slice::from_ref(message), now),
            RepairStep::Reinstate { hold, generation } => self.reinstate(hold, *generation, now),
            RepairStep::Resume { reference, .. } | RepairStep::ReturnPayment { reference, .. }
                if reference.len() > PROVIDER_REFERENCE_BYTES_MAX => Err(Rejection::TextTooLong),
            RepairStep::Resume { order, attempt, reference } => self.resume_lost_payment(*order, *attempt, reference, now),
            RepairStep::ReturnPayment { order, opened_s, reference } => self.return_unclaimed(*order, *opened_s, reference, now),
            RepairStep::ClaimHomes { event, claims } => self.claim_homes(*event, claims),
            RepairStep::Open { generation } => self.open_shard(*generation, now),
        };
        outcome?;
        self.break_seal_of(event);
        Ok(Acceptance::Acknowledged)
    }

    fn fence(&mut self, peer: ShardId, epoch: u8, received: u64, now: Timestamp) -> Outcome {
        if peer == self.shard || peer.0 == 0 || epoch > 2 * shard_generation::MAX {
            return Err(Rejection::Malformed);
        }
        let last = self.inboxes.last(peer);
        if shard_generation::of(last) >= epoch {
            return Ok(Acceptance::Acknowledged);
        }
        self.inboxes.restore(peer, shard_generation::rebase(last, epoch));
        self.outboxes.restart(peer, epoch, received, survives_fence);
        self.abort_transactions_with(peer);
        for (event, state) in &self.events {
            if state.plan.rules.waiting_room_shard == peer && !self.archive.is_sealed(*event) {
                self.seats.report_stock_again(*event, now, &mut self.due);
            }
        }
        if self.closed_since.is_some() {
            // An answer that is still on its way may be about a pin that the lost entries have undone.
            for id in self.orders_where(|it| matches!(it.state(), OrderState::Pinning { .. })) {
                // Also an expired order is kept, because the lost entries may have paid it.
                let until = self.order(id).map_or(0, |it| it.until.0.saturating_sub(1));
                self.unpin_to_held(id, now.min(Timestamp(until)));
            }
        }
        Ok(Acceptance::Acknowledged)
    }

    fn handle_lost(&mut self, from: ShardId, received: u64, message: &Message, now: Timestamp) -> Outcome {
        if received != self.inboxes.last(from) {
            return Err(Rejection::Busy);
        }
        self.handle(from, message, now);
        Ok(Acceptance::Acknowledged)
    }

    fn free_leg(&mut self, key: LegKey, generation: HoldGeneration, now: Timestamp) -> Outcome {
        self.check_unlocked([Lock::Leg(key)])?;
        let leg = self.seats.leg(key).filter(|leg| {
            leg.generation == generation && (key.order.home() != self.shard || leg.state == LegState::Releasing)
        });
        if leg.is_some() && self.seats.undo_hold(key, now, &mut self.due) {
            Ok(Acceptance::Acknowledged)
        } else {
            Err(Rejection::LegUnknown)
        }
    }

    fn reinstate(&mut self, hold: &HoldLeg, generation: HoldGeneration, now: Timestamp) -> Outcome {
        let (section, seats) = hold.want.named().ok_or(Rejection::OrderInvalid)?;
        let is_earlier = (HoldGeneration(1)..=self.seats.marks().0).contains(&generation);
        if hold.leg.order.home() == self.shard || !is_earlier {
            return Err(Rejection::Malformed);
        }
        self.check_new_leg(hold)?;
        let event = hold.event;
        self.seats.make_room(SectionKey { event, section }, &seats);
        self.seats
            .hold_promised(hold, generation, now, &mut self.due, self.version)?;
        Ok(Acceptance::Acknowledged)
    }

    /// Recreates a payment attempt that had begun in the log entries which the shard has lost. The attempt's outcome is
    /// marked as unknown, so the payment worker asks the provider for it. The order then continues as if the provider's
    /// answer had been delayed.
    fn resume_lost_payment(&mut self, id: OrderId, attempt: u8, reference: &PaymentRef, now: Timestamp) -> Outcome {
        let order = self.orders.get(&id).ok_or(Rejection::OrderUnknown)?;
        let keys = (0..order.legs.len()).map(|leg| order.leg_key(leg));
        let own: Vec<_> = keys.filter_map(|key| self.seats.leg(key)).collect();
        if !order.may_resume(attempt) || own.iter().any(|it| it.state == LegState::Releasing) {
            return Err(Rejection::PaymentStale);
        }
        // A later attempt exists, so the earlier one has failed.
        self.payments.change(order.payment_key(), |earlier| {
            if earlier.pending_step().is_some() || earlier.state == AttemptState::AwaitingBuyer {
                earlier.enter(AttemptState::Declined, now);
            }
        });
        self.abort_transaction_of(id);
        for leg in own {
            self.seats.extend(leg.key, now.plus_ms(1), &mut self.due);
            self.seats.pin(leg.key, leg.generation, now, &mut self.due)?;
        }
        if let Some(order) = self.orders.get_mut(&id) {
            order.attempts = attempt - 1;
            order.set_buyer_action(None);
        }
        self.authorize(id, now);
        let order = id;
        self.payments.change(AttemptKey { order, attempt }, |it| {
            (it.unknown, it.reference) = (true, reference.clone());
        });
        Ok(Acceptance::Acknowledged)
    }

    pub(super) fn end_unpaid_order(&mut self, id: OrderId, is_sold: bool, now: Timestamp) -> Outcome {
        let order = self.orders.get(&id).ok_or(Rejection::OrderUnknown)?;
        if order.was_paid() || order.is_sold() != is_sold {
            return Err(Rejection::OrderInPayment);
        }
        self.payments.change(order.payment_key(), |attempt| {
            use AttemptState::*;
            match attempt.state {
                Authorizing | AwaitingBuyer | Resuming | Capturing => attempt.enter(Cancelling, now),
                Captured => attempt.enter(Refunding, now),
                _ => return,
            }
            attempt.unknown = true;
        });
        self.abort_transaction_of(id);
        self.end_order(id, CloseReason::LegLost, now);
        Ok(Acceptance::Acknowledged)
    }

    /// Refunds tickets whose seats a repair has taken away. With `keeps_money`, the tickets become void without a
    /// refund. If the order has reached its limit of partial refunds, the whole order is refunded.
    fn refund_lost_tickets(&mut self, id: OrderId, tickets: &[TicketId], keeps_money: bool, now: Timestamp) -> Outcome {
        self.check_unlocked([Lock::Order(id)])?;
        let fee = Fee::share(if keeps_money { WHOLE } else { 0 });
        match self.dry_run_copy([id]).refund_tickets_less_fee(id, tickets, fee, now) {
            Ok(_) => self.refund_tickets_less_fee(id, tickets, fee, now),
            Err(Rejection::RefundsMax) => self.start_refund(id, now),
            Err(rejection) => Err(rejection),
        }
    }
}

impl Order {
    /// Whether the order can have begun the payment attempt with this number in log entries that were lost, so that a
    /// repair may continue it.
    pub(super) fn may_resume(&self, attempt: u8) -> bool {
        let is_opening = matches!(self.state(), OrderState::Opening { .. });
        (self.attempts + 1..=PAYMENT_ATTEMPTS_MAX).contains(&attempt)
            && !is_opening
            && !self.is_sold()
            && self.amount().is_positive()
    }
}

/// Whether a message between shards is still delivered if it was waiting when a repair began. All other waiting
/// messages are dropped. The repair compares the shards and makes its own corrections, which those messages could undo.
pub(super) fn survives_fence(message: &Message) -> bool {
    matches!(
        message,
        Message::Credit { .. } | Message::Finish { .. } | Message::EndListing { .. } | Message::ReportStock { .. }
    )
}

fn subject(step: &RepairStep) -> Option<Subject> {
    match step {
        RepairStep::Handle { message, .. } => Subject::of_message(message),
        RepairStep::Free { leg, .. } => Some(Subject::Leg(*leg)),
        RepairStep::Reinstate { hold, .. } => Some(Subject::Event(hold.event)),
        RepairStep::ClaimHomes { event, .. } => Some(Subject::Event(*event)),
        RepairStep::Resume { order, .. }
        | RepairStep::ReturnPayment { order, .. }
        | RepairStep::EndOrder { order, .. }
        | RepairStep::Refund { order, .. } => Some(Subject::Order(*order)),
        RepairStep::Fence { .. } | RepairStep::Deliver { .. } | RepairStep::Open { .. } => None,
    }
}
