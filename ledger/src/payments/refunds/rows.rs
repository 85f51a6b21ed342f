//! Queries about the stored refunds of an order.

use std::borrow::Cow;

use super::{ClaimTry, Refund, RefundStatus};
use crate::Money;
use crate::ids::{OrderId, Timestamp};
use crate::orders::Order;
use crate::payments::{Attempt, AttemptKey, AttemptState, PaymentRef};
use crate::state::Ledger;
use crate::version;

impl Attempt {
    pub(super) fn current_try(&self) -> ClaimTry {
        ClaimTry {
            attempt: self.number,
            failures: self.refund_failures(),
        }
    }

    /// Whether the provider has made or accepted Usher's own refund for this claim.
    pub(super) fn is_paid_by_own_refund(&self) -> bool {
        use AttemptState::{RefundAccepted, Refunded};
        matches!(self.state, Refunded | RefundAccepted) && !self.is_foreign_refund()
    }

    pub(super) fn has_live_refund(&self, refunds: &[Refund]) -> bool {
        let own = Some(self.current_try());
        refunds.iter().any(|it| it.claim == own && it.status.is_live())
    }
}

impl Ledger {
    /// The refunds of an order's payment, oldest first.
    pub fn refunds_of(&self, order: OrderId) -> Cow<'_, [Refund]> {
        match (self.refunds.get(&order), self.paid_online(order)) {
            (Some(stored), _) => Cow::Borrowed(stored),
            (None, Some(order)) => Cow::Owned(self.opening_refunds(order)),
            (None, None) => Cow::Borrowed(&[]),
        }
    }

    pub(super) fn paid_online(&self, id: OrderId) -> Option<&Order> {
        let order = self.orders.get(&id).filter(|it| it.was_paid())?;
        let payment = self.payments.get(order.payment_key())?;
        (payment.captured && payment.is_online()).then_some(order)
    }

    /// The reference of the payment at a provider with which an order was paid.
    pub fn online_payment(&self, order: OrderId) -> Option<&PaymentRef> {
        let key = self.paid_online(order)?.payment_key();
        self.payments.get(key).map(|it| &it.reference)
    }

    /// The refunds of an order that no report has changed since cluster version 8: those whose ids were stored, and one
    /// sum for the refunds in the dashboard. Deriving them replaces a migration, also for archived events.
    fn opening_refunds(&self, order: &Order) -> Vec<Refund> {
        let mut refunds: Vec<Refund> = Vec::new();
        for call in self.refund_calls_of(order.id) {
            let Some(part) = self.attempt(order.id, call.attempt) else {
                continue;
            };
            let status = match part.state {
                _ if part.refund_failures() > call.failures => RefundStatus::Failed,
                _ if part.is_foreign_refund() || part.has_live_refund(&refunds) => continue,
                AttemptState::Refunded => RefundStatus::Succeeded,
                AttemptState::Refunding | AttemptState::RefundAccepted => RefundStatus::Pending,
                _ => continue,
            };
            let (attempt, failures) = (call.attempt, call.failures);
            refunds.push(Refund {
                id: call.id.as_str().into(),
                amount: part.amount,
                status,
                repetitions: 0,
                claim: Some(ClaimTry { attempt, failures }),
                at: part.since,
            });
        }
        let parts = self.parts_of_payment(order).map(|(_, part)| part);
        let foreign: Vec<&Attempt> = parts.filter(|it| it.is_foreign_refund()).collect();
        refunds.extend(foreign.iter().map(|it| it.since).max().map(|at| Refund {
            id: "".into(),
            amount: foreign.iter().map(|it| it.amount).sum(),
            status: RefundStatus::Succeeded,
            repetitions: 0,
            claim: None,
            at,
        }));
        refunds
    }

    /// The refund that was requested for the present try of a claim.
    pub fn refund_of_claim(&self, key: AttemptKey) -> Option<Refund> {
        let own = Some(self.payments.get(key)?.current_try());
        let refunds = self.refunds_of(key.order);
        refunds.iter().rfind(|it| it.claim == own).cloned()
    }

    /// Whether a part of an order's payment is due to the buyer, and no refund is known to pay it.
    pub(crate) fn is_open_claim(&self, order: OrderId, part: &Attempt) -> bool {
        match part.state {
            AttemptState::Refunding => {
                self.version >= version::REFUND_FACTS && !part.has_live_refund(&self.refunds_of(order))
            }
            state => AttemptState::UNPAID.contains(&state),
        }
    }

    /// The part of an order's online payment that is due to the buyer, and that no refund is known to pay.
    pub fn open_claims(&self, order: &Order) -> Money {
        let parts = self.parts_of_payment(order).map(|(_, part)| part);
        let open = parts.filter(|it| self.is_open_claim(order.id, it));
        open.map(|it| it.amount).sum()
    }

    /// Whether an order has a debt that a refund with an unknown outcome may have paid.
    pub fn has_unknown_refund(&self, order: OrderId) -> bool {
        let stored = self.refunds.get(&order).into_iter().flatten();
        let unknown = stored.filter(|it| it.status == RefundStatus::Unknown);
        let mut claims = unknown.filter_map(|it| self.attempt(order, it.claim?.attempt));
        claims.any(|it| it.state == AttemptState::Owed)
    }

    /// The claim for whose present try a refund was requested.
    pub(super) fn claim_of(&self, order: OrderId, refund: &Refund) -> Option<&Attempt> {
        let own = refund.claim?;
        self.attempt(order, own.attempt).filter(|it| it.current_try() == own)
    }

    /// Whether `call` is unanswered, and another refund or a dispute has covered its claim, in whole or in part. If the
    /// call was carried out, its refund will take other money of the order.
    pub(super) fn is_crossed(&self, order: OrderId, call: &Refund) -> bool {
        let is_covered = |claim: &Attempt| {
            if self.is_open_claim(order, claim) {
                claim.amount < call.amount
            } else {
                claim.is_foreign_refund() || claim.is_offset()
            }
        };
        let is_unanswered = call.status == RefundStatus::Unknown && call.amount.is_positive();
        is_unanswered && self.claim_of(order, call).is_some_and(is_covered)
    }

    /// When the latest of an order's unanswered calls was noted whose claim has been covered otherwise.
    pub fn crossed_call(&self, order: OrderId) -> Option<Timestamp> {
        let crossed = self.refunds.get(&order)?.iter().filter(|it| self.is_crossed(order, it));
        crossed.map(|it| it.at).max()
    }

    /// What the provider has returned of an order's money, or is returning. For the new order of an exchange, it is the
    /// share of the old order's refunds.
    pub fn reported_refunds(&self, id: OrderId) -> Money {
        let Some(order) = self.paid_online(id) else {
            let link = self.orders.get(&id).and_then(Order::exchanged_from);
            return link.map_or(Money::ZERO, |it| it.loss.returned());
        };
        let refunds = self.refunds_of(id);
        let live = refunds.iter().filter(|it| it.status.is_live());
        let parts = self.parts_of_payment(order).map(|(_, part)| part);
        let without_id = parts.filter(|it| it.is_paid_by_own_refund() && !it.has_live_refund(&refunds));
        let amounts = live.map(|it| it.amount).chain(without_id.map(|it| it.amount));
        amounts.fold(Money::ZERO, Money::saturating_add)
    }

    /// The part of [`Self::reported_refunds`] that the order's claims, credit, tickets and fees account for.
    pub(super) fn covered_refunds(&self, order: &Order) -> Money {
        if self.paid_online(order.id).is_none() && order.exchanged_from().is_none() {
            return Money::ZERO;
        }
        let is_covered = |part: &&Attempt| match part.state {
            AttemptState::Refunded => !part.is_paid_by_hand(),
            AttemptState::RefundAccepted => true,
            AttemptState::Refunding => !self.is_open_claim(order.id, part),
            _ => part.is_refunded_twice(),
        };
        let parts = self.parts_of_payment(order).map(|(_, part)| part);
        parts.filter(is_covered).map(|it| it.amount).sum()
    }

    /// What the provider has refunded beyond the money of an order. Example: a chargeback has taken all of a payment of
    /// 100, and 30 were refunded in the dashboard too. It also includes refunds for which the order has no further
    /// payment part.
    pub fn excess_refunds(&self, id: OrderId) -> Money {
        let order = self.orders.get(&id);
        let covered = order.map_or(Money::ZERO, |it| self.covered_refunds(it));
        self.reported_refunds(id).saturating_sub(covered)
    }
}
