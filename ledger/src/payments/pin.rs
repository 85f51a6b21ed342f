//! Start of a payment. Every leg is pinned first, so that no deadline frees a seat while the payment is in progress.

use probes::planted;

use super::Paid;
use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::rare_fields::{RareFields, RefundDetails};
use super::request_mark::split_mark;
use super::test_money::split_test_method;
use crate::Money;
use crate::change::Change;
use crate::command::CloseReason;
use crate::ids::*;
use crate::limits::*;
use crate::messages::Message;
use crate::orders::OrderState;
use crate::outcome::{Outcome, Rejection};
use crate::quotas::Counter;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Whether an attempt of the order was declined that the same request has begun.
    fn was_declined(&self, order: OrderId, method: &str) -> bool {
        let (_, mark) = split_mark(method);
        let count = self.orders.get(&order).map_or(0, |it| it.attempts);
        let mut attempts = (1..=count).filter_map(|it| self.attempt(order, it));
        self.version >= version::PAY_REQUESTS
            && !mark.is_empty()
            && attempts.any(|it| it.state == AttemptState::Declined && it.rare.method().ends_with(mark))
    }

    pub(crate) fn start_payment(
        &mut self,
        id: OrderId,
        buyer: BuyerId,
        method: &str,
        instrument: Option<Instrument>,
        price: Option<Money>,
        now: Timestamp,
    ) -> Outcome {
        let is_repeated = self.was_declined(id, method);
        let Some(order) = self.orders.get_mut(&id) else {
            let closed = self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
            let mine = closed.buyer == buyer;
            return Err(if mine {
                Rejection::OrderClosed { why: closed.why }
            } else {
                Rejection::OrderNotOfBuyer
            });
        };
        if order.buyer != buyer {
            return Err(Rejection::OrderNotOfBuyer);
        }
        match order.state() {
            OrderState::Opening { .. } => return Err(Rejection::OrderNotHeldYet),
            OrderState::Held => {}
            // See `commit_free`.
            OrderState::Pinning { .. } if order.legs.iter().all(|leg| leg.pinned) => {
                self.wait_for_commit_steps(id, now)?;
                self.commit(id, now);
                return self.payment_acceptance(id);
            }
            _ => return self.payment_acceptance(id),
        }
        if now >= order.until && !planted!(ExpiredHoldPaid) {
            probes::reached(probes::Mark::PaidTooLate);
            return Err(Rejection::HoldExpired);
        }
        if is_repeated {
            return self.payment_acceptance(id);
        }
        let is_by_provider = !super::is_office_method(method) && order.amount().is_positive();
        if order.attempts >= PAYMENT_ATTEMPTS_MAX || is_by_provider && order.attempts_left() == 0 {
            return Err(Rejection::PaymentAttemptsMax);
        }
        let (mut token, _) = split_test_method(method, self.version);
        if self.version >= version::PAY_REQUESTS {
            (token, _) = split_mark(token);
        }
        if token.len() > PAYMENT_METHOD_BYTES_MAX {
            return Err(Rejection::TextTooLong);
        }
        let asked = order.amount();
        if self.version >= version::PRICE_EXPECTED
            && price.is_some_and(|expected| expected != asked)
            && !planted!(AnyPriceCharged)
        {
            probes::reached(probes::Mark::PriceChanged);
            return Err(Rejection::PriceChanged { price: asked });
        }
        if let Some(instrument) = instrument
            && self.version >= version::INSTRUMENTS_LIMITED
        {
            let (event, plan) = (order.event, self.events.get(&order.event));
            let seats = plan.map_or(order.seat_count(), |it| order.admission_count(&it.plan));
            self.count_card(
                id,
                Paid {
                    event,
                    instrument,
                    seats,
                },
            )?;
        }
        let order = self.orders.get_mut(&id).expect("it was found above");
        order.set_method(method);
        if self.version >= version::UNCONFIRMED_PAYMENTS_COUNTED {
            order.wait_for_provider(now);
        }
        if order.is_local() {
            self.pin_local_legs(id, now);
        } else {
            order.enter(
                OrderState::Pinning {
                    deadline: now.plus_ms(PINNING_TIMEOUT_MS),
                },
                &mut self.due,
            );
            for number in 0..order.legs.len() {
                let leg = order.leg_key(number);
                let part = &mut order.legs[number];
                let generation = part.generation().expect("every leg of a held order holds");
                part.pinned = false;
                part.pins_unanswered = part.pins_unanswered.saturating_add(1);
                self.outboxes.send(part.shard, Message::Pin { leg, generation });
            }
        }
        self.payment_acceptance(id)
    }

    /// Counts an order's seats towards the purchase limit of the card that pays for it. Rejects the payment if they
    /// would exceed the limit.
    fn count_card(&mut self, id: OrderId, paid: Paid) -> Result<(), Rejection> {
        let Some(event) = self.events.get(&paid.event) else {
            return Ok(());
        };
        let before = self.instruments.get(id).filter(|it| it.instrument == paid.instrument);
        let max = u32::from(event.plan.rules.buyer_seats_max) * BUYERS_PER_INSTRUMENT_MAX
            + before.map_or(0, |it| u32::from(it.seats));
        let limit = (Counter::card(paid.instrument), max);
        let left = self.quota(paid.event, &[limit], paid.seats.into())? as u16;
        if left < paid.seats {
            probes::reached(probes::Mark::InstrumentRefused);
            return Err(Rejection::InstrumentSeatsMax { left });
        }
        self.commit_steps();
        self.instruments.forget(id);
        self.instruments.restore(id, paid);
        Ok(())
    }

    fn pin_local_legs(&mut self, id: OrderId, now: Timestamp) {
        let order = self.orders.get(&id).expect("the caller has found it");
        for (number, part) in order.legs.iter().enumerate() {
            let generation = part.generation().expect("every leg of a held order holds");
            self.seats
                .pin(order.leg_key(number), generation, now, &mut self.due)
                .expect("a local leg is held exactly as long as its order");
        }
        self.authorize(id, now);
    }

    /// Starts the authorization, after every leg was pinned.
    pub(crate) fn authorize(&mut self, id: OrderId, now: Timestamp) {
        let order = self.orders.get_mut(&id).expect("the caller has found it");
        let amount = order.amount();
        if amount.is_zero() {
            // There is nothing to pay, so the provider is not called.
            self.commit_free(id, now);
            return;
        }
        order.attempts += 1;
        let key = AttemptKey {
            order: id,
            attempt: order.attempts,
        };
        let method = order.take_method();
        let (method, is_test) = split_test_method(method.as_str(), self.version);
        let attempt = Attempt {
            number: key.attempt,
            amount,
            currency: self
                .events
                .get(&order.event)
                .map_or(*b"XXX", |event| event.plan.rules.currency),
            rare: RareFields::new(method.into(), RefundDetails::default()).with_test(is_test),
            reference: super::PaymentRef::default(),
            state: AttemptState::Authorizing,
            unknown: false,
            captured: false,
            since: now,
            opened_s: order.opened_s,
        };
        order.enter(
            OrderState::AuthPending {
                deadline: now.plus_ms(PAYMENT_UNKNOWN_TIMEOUT_MS),
            },
            &mut self.due,
        );
        self.payments.insert(id, attempt);
        let started = Change::PaymentStarted {
            order: order.reference(),
            attempt: key.attempt,
            amount,
        };
        self.feed.record(&mut self.seats.changes, started);
    }

    /// Handles [`Message::LegPinned`]: records the pin of one leg, and starts the authorization once all legs are
    /// pinned.
    pub(crate) fn leg_pinned(&mut self, leg: LegKey, now: Timestamp) {
        let Some(order) = self.orders.get_mut(&leg.order) else {
            return;
        };
        let is_pinning = matches!(order.state(), OrderState::Pinning { .. });
        let Some(part) = order.legs.get_mut(usize::from(leg.leg)) else {
            return;
        };
        part.pins_unanswered = part.pins_unanswered.saturating_sub(1);
        let outdated = part.pins_unanswered > 0 && !planted!(OldPinCounts);
        if outdated || !is_pinning {
            probes::reached(probes::Mark::LatePin);
            return;
        }
        part.pinned = true;
        let all_pinned = order.legs.iter().all(|part| part.pinned);
        if all_pinned {
            self.authorize(leg.order, now);
        }
    }

    /// Handles [`Message::PinRefused`]. The order can no longer be complete, so it ends.
    pub(crate) fn pin_refused(&mut self, leg: LegKey, now: Timestamp) {
        let Some(order) = self.orders.get_mut(&leg.order) else {
            return;
        };
        let Some(part) = order.legs.get_mut(usize::from(leg.leg)) else {
            return;
        };
        part.pins_unanswered = part.pins_unanswered.saturating_sub(1);
        if matches!(order.state(), OrderState::Pinning { .. } | OrderState::Held) {
            probes::reached(probes::Mark::LegLost);
            self.end_order(leg.order, CloseReason::LegLost, now);
        }
    }

    /// Returns an order to the state `Held` after a failed payment attempt, and unpins its legs. The order's deadline
    /// stays the same.
    pub(crate) fn unpin_to_held(&mut self, id: OrderId, now: Timestamp) {
        self.abort_transaction_of(id);
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        debug_assert!(now < order.until, "an order past its deadline is closed instead");
        let until = order.until;
        order.set_buyer_action(None);
        order.wait_for_buyer(now);
        order.enter(OrderState::Held, &mut self.due);
        let held = Change::OrderHeld {
            order: order.reference(),
            until,
        };
        self.feed.record(&mut self.seats.changes, held);
        for number in 0..order.legs.len() {
            let leg = order.leg_key(number);
            order.legs[number].pinned = false;
            if order.is_local() {
                self.seats.unpin(leg, until, now, &mut self.due);
            } else {
                self.outboxes
                    .send(order.legs[number].shard, Message::Unpin { leg, until });
            }
        }
    }
}
