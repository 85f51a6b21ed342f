//! Matching of a provider's reports to a payment attempt, by account and reference.

use super::attempt::{Attempt, AttemptKey};
use super::reference::{has_payment_id, split_account};
use super::till::is_office_method;
use crate::ids::OrderId;
use crate::state::Ledger;

impl Attempt {
    /// The name of the provider's account. It means nothing unless the payment [is online](Self::is_online).
    pub fn provider_account(&self) -> &str {
        match self.reference.is_empty() {
            true => split_account(self.rare.method()).0,
            false => split_account(&self.reference).0,
        }
    }

    /// Whether `reference` can belong to this payment. The accounts must be equal, and so must the ids if both are known.
    pub(super) fn may_have(&self, reference: &str) -> bool {
        let (account, id) = split_account(reference);
        let is_open = id.is_empty() || !has_payment_id(&self.reference);
        account == self.provider_account() && (is_open || *reference == *self.reference)
    }

    /// Whether a reference that names another account could still be this payment's, because two configured accounts can be the
    /// same one at the provider.
    pub(super) fn may_be_mirrored_by(&self, reference: &str) -> bool {
        let (account, id) = split_account(reference);
        let is_undecided = !has_payment_id(&self.reference) && self.awaits_authorization();
        account != self.provider_account()
            && (is_undecided || id == split_account(&self.reference).1)
    }
}

impl Ledger {
    /// Whether a report with this reference is about another payment than the attempt's: a second one, or one at another account.
    pub fn is_other_payment(&self, key: AttemptKey, reference: &str) -> bool {
        let known = self.payments.get(self.payment_of(key));
        known.is_some_and(|known| !known.may_have(reference))
    }

    /// An order with this payment, among those with a pending call or a paused refund.
    pub fn order_of_unfinished_payment(&self, reference: &str) -> Option<OrderId> {
        let has_it = |it: &Attempt| *it.reference == *reference;
        let mut keys = self.payments.unfinished();
        let key = keys.find(|key| self.payments.get(*key).is_some_and(has_it));
        key.map(|key| key.order)
    }

    /// An order with this payment. It reads every attempt of the shard.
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
