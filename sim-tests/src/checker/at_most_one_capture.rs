//! P4: for each order, money is captured at most once and refunded at most as often as it was captured, however often
//! the provider was called. An attempt asks for one payment only: a second one is wrong even if the ledger returns it.
//!
//! Mechanism: one idempotency key per step and attempt.

use std::collections::BTreeMap;

use payments::ProviderState;

use super::Evidence;

/// Digits of the hash with which an idempotency key begins.
const HASH_DIGITS: usize = 40;

/// The part of a key that names the attempt, whatever the step. Process tests know only a payment's id, which has none.
fn attempt_in(key: &str) -> Option<&str> {
    let name = key.split('.').next()?.get(HASH_DIGITS..);
    name.filter(|name| !name.is_empty())
}

pub(super) fn check(evidence: &Evidence) -> Vec<String> {
    let mut wrong = Vec::new();
    let mut keys: BTreeMap<(&str, &str), &str> = BTreeMap::new();
    let mut charged: BTreeMap<&str, u64> = BTreeMap::new();
    for payment in &evidence.payments {
        if payment.captures > 1 || payment.refunds > payment.captures {
            wrong.push(format!("{payment:?}: money moved more than once"));
        }
        // A buyer can pay a hosted page twice. Both payments then have its key.
        if let Some(attempt) = attempt_in(&payment.key)
            && *keys.entry((&payment.order, attempt)).or_insert(&payment.key) != payment.key
        {
            wrong.push(format!("{payment:?}: its attempt has another payment"));
        }
        *charged.entry(&payment.order).or_default() += u64::from(payment.state == ProviderState::Captured);
    }
    let twice = charged.into_iter().filter(|(_, times)| *times > 1);
    wrong.extend(twice.map(|(order, _)| format!("{order} was charged twice")));
    wrong
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gateway::Payment;

    fn payment(key: &str, state: ProviderState, captures: u64, refunds: u64) -> Payment {
        Payment {
            by_people: Default::default(),
            dispute: None,
            key: key.to_owned(),
            order: "an-order".to_owned(),
            amount: 100,
            state,
            captures,
            refunds,
        }
    }

    #[test]
    fn one_capture_after_any_number_of_declines_and_never_a_second_one() {
        let run = |payments| {
            check(&Evidence {
                payments,
                ..Evidence::default()
            })
            .len()
        };
        let taken = payment("b", ProviderState::Captured, 1, 0);
        assert_eq!(run(vec![payment("a", ProviderState::Declined, 0, 0), taken.clone()]), 0);
        assert_eq!(run(vec![payment("a", ProviderState::Refunded, 1, 1), taken.clone()]), 0);
        assert_eq!(run(vec![payment("a", ProviderState::Captured, 1, 0), taken]), 1);
        assert_eq!(run(vec![payment("a", ProviderState::Captured, 2, 0)]), 1);
        assert_eq!(run(vec![payment("a", ProviderState::Refunded, 1, 2)]), 1);
        let returned = |hash: &str, attempt: &str| {
            let key = hash.repeat(HASH_DIGITS) + attempt;
            payment(&key, ProviderState::Refunded, 1, 1)
        };
        assert_eq!(run(vec![returned("a", "01"), returned("b", "02")]), 0);
        assert_eq!(run(vec![returned("a", "01"), returned("a", "01")]), 0);
        assert_eq!(run(vec![returned("a", "01"), returned("b", "01.again")]), 1);
    }
}
