//! Table of all payment attempts, with indexes of pending calls and of paused refunds.

use std::collections::BTreeSet;

use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::kind::PaymentKind;
use super::{PaymentDue, PaymentStep};
use crate::clock::Rewind;
use crate::ids::{OrderId, PackedId, Timestamp};
use crate::limits::PAYMENT_ATTEMPTS_MAX;
use crate::orders::Order;
use crate::slab::{Keyed, Slab};
use crate::{Money, PlaceMask};

/// A payment attempt with the id of its order. It takes at most 72 bytes.
#[derive(Clone, Debug)]
struct Record {
    order: PackedId,
    attempt: Attempt,
}

const _: () = assert!(size_of::<Option<Record>>() <= 72);

impl Keyed for Record {
    type Key = AttemptKey;

    fn key(&self) -> AttemptKey {
        AttemptKey {
            order: OrderId(self.order.id()),
            attempt: self.attempt.number,
        }
    }
}

/// Every possible table key, used or not, of an order's attempts to pay, and of the parts of its payment that were
/// refunded or kept as a fee. It omits price differences that the box office has collected (`Surcharge`), and money
/// that no order accounts for (`Unclaimed`).
pub(super) fn keys_of_order(order: OrderId) -> impl Iterator<Item = AttemptKey> {
    let numbers = (1..=PAYMENT_ATTEMPTS_MAX).chain(PaymentKind::Part.numbers());
    numbers.map(move |attempt| AttemptKey { order, attempt })
}

#[derive(Clone, Debug, Default)]
pub struct Payments {
    attempts: Slab<Record>,
    /// Attempts with a pending call, oldest call first.
    pending: BTreeSet<(Timestamp, AttemptKey)>,
    /// Attempts with a paused refund, sorted by the end of the pause.
    paused: BTreeSet<(Timestamp, AttemptKey)>,
    /// Attempts with a provider's test keys.
    tests: BTreeSet<AttemptKey>,
}

/// The two sort keys of a payment attempt in the table's indexes: the time since which its call to the provider has
/// been pending, and the time at which the pause of its refund ends. Each is `None` if the attempt is not in that
/// index.
fn entries(attempt: &Attempt) -> [Option<Timestamp>; 2] {
    let pending = attempt.pending_step().map(|_| attempt.since);
    [pending, attempt.refund_due()]
}

impl Payments {
    pub(crate) fn get(&self, key: AttemptKey) -> Option<&Attempt> {
        self.attempts.get(&key).map(|record| &record.attempt)
    }

    /// The amount of a captured payment that has not been refunded, retained as a fee, or disputed. For example, it is
    /// 70 for a payment of 100 with a refund of 30. The result is 0 if the payment is not in the state `Captured`.
    pub(crate) fn kept(&self, key: AttemptKey) -> Money {
        let captured = self.get(key);
        let captured = captured.filter(|attempt| attempt.state == AttemptState::Captured);
        captured.map_or(Money::ZERO, |attempt| attempt.amount)
    }

    /// Keys of an order's payment attempts, surcharges and payment parts, in ascending order. Payments of the kind
    /// `Unclaimed` are left out, even if they are stored under the order's id.
    pub(crate) fn keys_of(&self, order: &Order) -> Vec<AttemptKey> {
        let key = |attempt| AttemptKey {
            order: order.id,
            attempt,
        };
        let exists = |key: &AttemptKey| self.get(*key).is_some();
        let checkouts = (1..=order.attempts.max(PAYMENT_ATTEMPTS_MAX)).map(key);
        let used = |kind: PaymentKind| kind.numbers().map(key).take_while(exists);
        let others = used(PaymentKind::Surcharge).chain(used(PaymentKind::Part));
        checkouts.filter(exists).chain(others).collect()
    }

    /// Removes the attempts of an order that leaves the shard.
    pub(crate) fn forget_order(&mut self, order: &Order) {
        for key in self.keys_of(order) {
            if let Some(record) = self.attempts.remove(&key) {
                self.index(key, entries(&record.attempt), [None; 2]);
                self.tests.remove(&key);
            }
        }
    }

    /// Whether there is a payment attempt under this order id.
    pub(crate) fn has_any(&self, order: OrderId) -> bool {
        let mut attempts = 1..=PAYMENT_ATTEMPTS_MAX;
        attempts.any(|attempt| self.get(AttemptKey { order, attempt }).is_some())
    }

    pub(crate) fn len(&self) -> usize {
        self.attempts.len()
    }

    pub(crate) fn sorted(&self) -> Vec<(AttemptKey, &Attempt)> {
        let Self {
            attempts,
            // Indexes of the attempts.
            pending: _,
            paused: _,
            tests: _,
        } = self;
        let all = attempts.sorted().into_iter();
        all.map(|record| (record.key(), &record.attempt)).collect()
    }

    /// The keys of all attempts with this reference, in no particular order.
    pub(super) fn with_reference(&self, reference: &str) -> Vec<AttemptKey> {
        let key_of = |it: &Record| (*it.attempt.reference == *reference).then(|| it.key());
        self.attempts.find_some(usize::MAX, key_of)
    }

    pub(crate) fn insert(&mut self, order: OrderId, attempt: Attempt) {
        let order = PackedId::of(order.0);
        let record = Record { order, attempt };
        // An order id that is used again after its order was forgotten replaces an attempt that is still pending.
        let replaced = self.get(record.key()).map_or([None; 2], entries);
        self.index(record.key(), replaced, entries(&record.attempt));
        if record.attempt.rare.is_test() {
            self.tests.insert(record.key());
        } else {
            self.tests.remove(&record.key());
        };
        self.attempts.put(record);
    }

    pub(super) fn test_keys(&self) -> impl Iterator<Item = AttemptKey> + '_ {
        self.tests.iter().copied()
    }

    fn index(&mut self, key: AttemptKey, before: [Option<Timestamp>; 2], after: [Option<Timestamp>; 2]) {
        let update = |index: &mut BTreeSet<_>, which: usize| {
            if before[which] != after[which] {
                before[which].map(|at| index.remove(&(at, key)));
                after[which].map(|at| index.insert((at, key)));
            }
        };
        update(&mut self.pending, 0);
        update(&mut self.paused, 1);
    }

    /// Removes an attempt, unless it has a pending call or a paused refund.
    pub(crate) fn remove_settled(&mut self, key: AttemptKey) {
        let is_settled = |attempt: &Attempt| attempt.pending_step().is_none() && !attempt.is_paused();
        if self.get(key).is_some_and(is_settled) {
            self.attempts.remove(&key);
            self.tests.remove(&key);
        }
    }

    /// Changes a payment attempt, and updates the indexes of pending calls and paused refunds.
    pub(crate) fn change<R>(&mut self, key: AttemptKey, change: impl FnOnce(&mut Attempt) -> R) -> Option<R> {
        let attempt = &mut self.attempts.get_mut(&key)?.attempt;
        let before = entries(attempt);
        let result = change(attempt);
        let after = entries(attempt);
        self.index(key, before, after);
        Some(result)
    }

    /// Attempts with a pending call or a paused refund.
    pub(crate) fn unfinished(&self) -> impl Iterator<Item = AttemptKey> + '_ {
        self.pending.iter().chain(&self.paused).map(|(_, key)| *key)
    }

    /// Adjusts the timestamps of unfinished payment attempts and paused refunds after the ledger's clock was set back.
    /// A paused refund keeps the waiting time that it had left.
    pub(crate) fn rewind(&mut self, rewind: Rewind) {
        let keys: Vec<AttemptKey> = self.unfinished().collect();
        for key in keys {
            self.change(key, |attempt| {
                attempt.since = attempt.since.min(rewind.to);
                attempt.rare.change_refund(|refund| {
                    refund.begun = refund.begun.min(rewind.to);
                    refund.next = rewind.keep_remaining(refund.next);
                });
            });
        }
    }

    pub(crate) fn pending_count(&self) -> usize {
        self.pending.len()
    }

    /// Number of pending calls to the payment provider that became pending at the time `from` or later.
    pub(crate) fn pending_from(&self, from: Timestamp) -> usize {
        let first = AttemptKey {
            order: OrderId(0),
            attempt: 0,
        };
        self.pending.range((from, first)..).count()
    }

    /// The paused refunds, sorted by the end of their pause.
    pub(super) fn paused(&self) -> impl Iterator<Item = (AttemptKey, &Attempt)> {
        let keys = self.paused.iter().map(|(_, key)| *key);
        keys.filter_map(|key| Some((key, self.get(key)?)))
    }

    /// The earliest end of a refund's pause; `None` if no refund is paused.
    pub(crate) fn next_paused(&self) -> Option<Timestamp> {
        self.paused.first().map(|(at, _)| *at)
    }

    /// The paused refund that is due first; `None` if no pause has ended at `now`.
    pub(super) fn first_paused(&self, now: Timestamp) -> Option<AttemptKey> {
        let first = self.paused.first().filter(|(at, _)| *at <= now);
        first.map(|(_, key)| *key)
    }

    /// Since when the oldest call has been pending; `None` without pending calls.
    pub(crate) fn pending_since(&self) -> Option<Timestamp> {
        self.pending.first().map(|(since, _)| *since)
    }

    /// Attempts whose call has been pending since before `before`, oldest first.
    pub(crate) fn pending_before(&self, before: Timestamp) -> impl Iterator<Item = AttemptKey> + '_ {
        let pending = self.pending.iter();
        let old = pending.take_while(move |(since, _)| *since < before);
        old.map(|(_, key)| *key)
    }

    /// Iterates over the pending calls to the payment provider, oldest first. A call is included only if the filter
    /// `wanted(order, step, attempt)` returns `true`.
    pub(crate) fn due(
        &self,
        mut wanted: impl FnMut(OrderId, PaymentStep, u8) -> bool,
    ) -> impl Iterator<Item = PaymentDue> {
        self.pending.iter().filter_map(move |(_, key)| {
            let step = self.get(*key)?.pending_step()?;
            wanted(key.order, step, key.attempt).then(|| self.due_of(*key))?
        })
    }

    pub(crate) fn due_of(&self, key: AttemptKey) -> Option<PaymentDue> {
        let attempt = self.get(key)?;
        let step = attempt.pending_step()?;
        Some(PaymentDue {
            order: key.order,
            step,
            attempt: key.attempt,
            opened_s: attempt.opened_s.seconds(),
            amount: attempt.amount,
            currency: attempt.currency,
            method: super::request_mark::split_mark(attempt.rare.method()).0.to_owned(),
            reference: attempt.reference.clone(),
            unknown: attempt.unknown,
            resumes: attempt.state == AttemptState::Resuming,
            seats: attempt.rare.refund().map_or(PlaceMask::NONE, |refund| refund.seats),
            request: attempt.rare.refund().map_or(0, |refund| refund.request),
            has_parts: step == PaymentStep::Refund && self.has_parts(key),
            failures: attempt.refund_failures(),
            claim: attempt.rare.refund().map(|it| it.claim).unwrap_or_default(),
        })
    }

    /// Whether `key` names a checkout payment or a surcharge, and its order has parts that were split off a payment,
    /// for example by a partial refund.
    fn has_parts(&self, key: AttemptKey) -> bool {
        let first = AttemptKey {
            attempt: PaymentKind::Part.first_number(),
            ..key
        };
        key.kind().is_order_charge() && self.get(first).is_some()
    }

    /// Whether the indexes list exactly the attempts with a pending call, those with a paused refund, and the test
    /// payments.
    pub(crate) fn indexes_are_consistent(&self) -> bool {
        let mut expected = [BTreeSet::new(), BTreeSet::new()];
        for (key, attempt) in self.sorted() {
            for (index, entry) in expected.iter_mut().zip(entries(attempt)) {
                index.extend(entry.map(|at| (at, key)));
            }
        }
        let tests = self.sorted().into_iter().filter(|it| it.1.rare.is_test());
        expected.iter().eq([&self.pending, &self.paused])
            && tests.map(|(key, _)| key).collect::<BTreeSet<_>>() == self.tests
    }
}
