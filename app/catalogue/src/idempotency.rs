//! Idempotency keys of the HTTP API, each bound to the request that used it first (ADR 0085).
//!
//! The store holds keyed hashes only. A full store drops the oldest key and never rejects a new one; a caller who has
//! used up their share drops their own.

use std::collections::{BTreeMap, BTreeSet};

use ledger::Timestamp;

use super::commands::{CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};
use super::{Capacity, Catalogue};

/// How long a key stays bound.
pub const KEY_BOUND_MS: u64 = 24 * 3_600_000;
/// Expired keys that one command removes.
const EXPIRED_PER_COMMAND_MAX: usize = 16;

/// An idempotency key and the request that uses it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyBinding {
    /// Hash of the caller's identity.
    pub caller: u128,
    /// Hash of the key and the request's path.
    pub key: u128,
    /// Hash of the request's query and body.
    pub request: u128,
    /// The proposer's time.
    pub at: Timestamp,
}

/// Caller and key.
type Slot = (u128, u128);

impl KeyBinding {
    fn slot(&self) -> Slot {
        (self.caller, self.key)
    }

    fn has_expired(&self, now: Timestamp) -> bool {
        self.at.0.saturating_add(KEY_BOUND_MS) <= now.0
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IdempotencyKeys {
    bindings: BTreeMap<Slot, KeyBinding>,
    /// Index of `bindings`.
    by_age: BTreeSet<(Timestamp, Slot)>,
    /// Index of `bindings`: caller, time and key.
    by_caller: BTreeSet<(u128, Timestamp, u128)>,
    /// The number of bindings of each caller who has any.
    counts: BTreeMap<u128, usize>,
}

impl Catalogue {
    /// The stored binding with the caller and the key of `binding`.
    pub fn key_binding(&self, binding: &KeyBinding) -> Option<KeyBinding> {
        self.idempotency_keys.bindings.get(&binding.slot()).copied()
    }
}

impl IdempotencyKeys {
    pub(crate) fn iter(&self) -> impl Iterator<Item = &KeyBinding> {
        self.bindings.values()
    }

    /// Whether the counts are right, and the store and each caller's share are within the capacity.
    pub(super) fn is_within(&self, capacity: &Capacity) -> bool {
        let mut counts = BTreeMap::<u128, usize>::new();
        for binding in self.iter() {
            *counts.entry(binding.caller).or_default() += 1;
        }
        let share = capacity.idempotency_keys_per_caller;
        counts == self.counts
            && self.bindings.len() <= capacity.idempotency_keys
            && counts.values().all(|count| *count <= share)
    }

    pub(super) fn bind(&mut self, binding: &KeyBinding, capacity: &Capacity) -> CatalogueOutcome {
        let known = self.bindings.get(&binding.slot());
        if let Some(known) = known.filter(|known| !known.has_expired(binding.at)) {
            return if known.request == binding.request {
                Ok(CatalogueAcceptance::IdempotencyKeyBound { is_new: false })
            } else {
                Err(CatalogueRejection::IdempotencyKeyReused)
            };
        }
        self.remove(Some(binding.slot()));
        for _ in 0..EXPIRED_PER_COMMAND_MAX {
            let expired = self.oldest().filter(|oldest| oldest.has_expired(binding.at));
            self.remove(expired.map(KeyBinding::slot));
        }
        let own = self.counts.get(&binding.caller);
        if own.is_some_and(|count| *count >= capacity.idempotency_keys_per_caller) {
            let mut by_age = self.by_caller.range((binding.caller, Timestamp(0), 0)..);
            let oldest = by_age.next().map(|&(caller, _, key)| (caller, key));
            self.remove(oldest);
        }
        if self.bindings.len() >= capacity.idempotency_keys {
            self.remove(self.oldest().map(KeyBinding::slot));
        }
        self.insert(*binding);
        Ok(CatalogueAcceptance::IdempotencyKeyBound { is_new: true })
    }

    /// Removes exactly this binding; a later one of the same key stays.
    pub(super) fn release(&mut self, binding: &KeyBinding) -> CatalogueOutcome {
        if self.bindings.get(&binding.slot()) == Some(binding) {
            self.remove(Some(binding.slot()));
        }
        Ok(CatalogueAcceptance::IdempotencyKeyReleased)
    }

    pub(crate) fn insert(&mut self, binding: KeyBinding) {
        let (caller, key) = binding.slot();
        self.by_age.insert((binding.at, binding.slot()));
        self.by_caller.insert((caller, binding.at, key));
        *self.counts.entry(caller).or_default() += 1;
        self.bindings.insert(binding.slot(), binding);
    }

    fn oldest(&self) -> Option<&KeyBinding> {
        self.bindings.get(&self.by_age.first()?.1)
    }

    fn remove(&mut self, slot: Option<Slot>) {
        if let Some(known) = slot.and_then(|slot| self.bindings.remove(&slot)) {
            self.by_age.remove(&(known.at, known.slot()));
            self.by_caller.remove(&(known.caller, known.at, known.key));
            if let Some(count @ 2..) = self.counts.remove(&known.caller) {
                self.counts.insert(known.caller, count - 1);
            }
        }
    }
}
