//! Matching of a provider's reports to a payment attempt, by account and reference.

use std::collections::BTreeSet;

use super::attempt::{Attempt, AttemptKey};
use super::kind::PaymentKind;
use super::reference::PaymentRef;
use super::till::is_office_method;
use crate::ids::OrderId;
use crate::state::Ledger;

impl Attempt {
    /// The name of the provider's account. It means nothing unless the payment [is online](Self::is_online).
    pub fn provider_account(&self) -> &str {
        self.reference.account_or_that_of(self.rare.method())
    }

    /// Whether `reference` can be the reference of this payment. Both must name the same provider account. If both have
    /// a payment id from the provider, those ids must be equal too.
    pub(super) fn may_have(&self, reference: &PaymentRef) -> bool {
        let is_open = reference.id().is_empty() || !self.reference.has_payment_id();
        reference.account() == self.provider_account() && (is_open || *reference == self.reference)
    }

    /// Whether `reference` could mean this payment although it names a different provider account. That is possible
    /// because two accounts in the configuration can be the same account at the provider.
    pub(super) fn may_be_mirrored_by(&self, reference: &PaymentRef) -> bool {
        reference.account() != self.provider_account()
            && (self.awaits_payment_id() || reference.id() == self.reference.id())
    }

    /// Whether the authorization is in progress, and the provider has not stated the payment's id yet.
    pub fn awaits_payment_id(&self) -> bool {
        !self.reference.has_payment_id() && self.awaits_authorization()
    }
}

impl Ledger {
    /// Whether `reference` cannot belong to the payment attempt `key`, because it has a different payment id or
    /// provider account.
    pub fn is_other_payment(&self, key: AttemptKey, reference: &PaymentRef) -> bool {
        let known = self.payments.get(self.payment_of(key));
        known.is_some_and(|known| !known.may_have(reference))
    }

    /// Finds the order's latest checkout attempt whose payment id at the provider equals the id in `payment`. The names
    /// of the provider accounts are not compared.
    pub fn attempt_with_payment(&self, order: OrderId, payment: &PaymentRef) -> Option<&Attempt> {
        let numbers = PaymentKind::Checkout.numbers().rev();
        let mut attempts = numbers.filter_map(|number| self.attempt(order, number));
        attempts.find(|it| it.reference.is_same_payment(payment))
    }

    /// Whether the order was paid with the payment that has this id at the provider. The names of the provider accounts
    /// are not compared. Such a payment must never be refunded as one that belongs to no order.
    pub fn was_paid_with(&self, order: OrderId, payment: &PaymentRef) -> bool {
        let paid = self.order(order).filter(|it| it.was_paid());
        let attempt = paid.and_then(|it| self.attempt(order, it.attempts));
        attempt.is_some_and(|it| it.reference.is_same_payment(payment))
    }

    /// The names of the accounts at payment providers that have received the money of a paid order. Payments at the box
    /// office add no name.
    ///
    /// The result is `None` if the order is not paid. It is also `None` if the money came through a ticket exchange
    /// from another order's online payment, because that payment's account is not recorded here.
    pub fn payment_accounts_of(&self, order: OrderId) -> Option<BTreeSet<String>> {
        let order = self.order(order).filter(|it| it.was_paid())?;
        let keys = self.payments.keys_of(order).into_iter();
        keys.filter_map(|key| self.payments.get(key))
            .filter(|it| (it.captured || it.number == order.attempts) && it.office_way().is_none())
            .map(|it| it.is_online().then(|| it.provider_account().to_owned()))
            .collect()
    }

    /// Finds the order of the payment with this reference. The search covers only payments that wait for a call to the
    /// payment provider, or whose refund is paused until a retry.
    pub fn order_of_unfinished_payment(&self, reference: &str) -> Option<OrderId> {
        let has_it = |it: &Attempt| *it.reference == *reference;
        let mut keys = self.payments.unfinished();
        let key = keys.find(|key| self.payments.get(*key).is_some_and(has_it));
        key.map(|key| key.order)
    }

    /// Finds the order of the payment with this reference. The search reads every payment attempt of the shard.
    pub fn order_of_payment(&self, reference: &str) -> Option<OrderId> {
        let keys = self.payments.with_reference(reference).into_iter();
        keys.min().map(|key| key.order)
    }

    /// Payment attempts with a pending call for which the provider has not stated a reference yet, oldest first.
    pub fn unanswered_payments(&self) -> impl Iterator<Item = &Attempt> {
        let pending = self.payments.unfinished();
        let pending = pending.take(self.payments.pending_count());
        let pending = pending.filter_map(|key| self.payments.get(key));
        pending.filter(|it| it.reference.is_empty() && !is_office_method(it.rare.method()))
    }
}
