//! Idempotency keys of provider calls. A key is derived from what the call is about and never drawn at random, so
//! every node that repeats a call uses the same key.

use catalogue::text;
use ledger::limits::PAYMENT_ATTEMPTS_MAX;
use ledger::payments::PaymentKind;
use ledger::payments::{PaymentDue, PaymentStep};
use ledger::{OrderId, PlaceMask};
use sha2::{Digest, Sha256};

pub(crate) const STEPS: [PaymentStep; 4] = [
    PaymentStep::Authorize,
    PaymentStep::Capture,
    PaymentStep::Cancel,
    PaymentStep::Refund,
];
/// The character that introduces the count of failures in a refund's idempotency key, as in `.f2`.
const FAILURES: char = 'f';
/// The number of hexadecimal digits of the hash with which an idempotency key begins.
pub(crate) const HASH_DIGITS: usize = 40;

/// The name of a payment step, such as `capture`, as it appears in requests, webhooks and metrics.
pub fn step_name(step: PaymentStep) -> &'static str {
    match step {
        PaymentStep::Authorize => "authorize",
        PaymentStep::Capture => "capture",
        PaymentStep::Cancel => "cancel",
        PaymentStep::Refund => "refund",
    }
}

/// The identity of an order's payment attempt within an idempotency key: its number, and the time at which the order
/// was opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AttemptName {
    pub number: u8,
    /// When the order was opened, in seconds since the Unix epoch; 0 in the idempotency keys of earlier releases. An
    /// order id can be reused after the ledger has forgotten its order, and this time gives the new order's payments
    /// different keys.
    pub opened_s: u32,
}

/// Derives the idempotency key for one step of a payment attempt. `cluster` is the id of the original cluster, which
/// stays the same after a restore from a backup.
///
/// The key is a hash, followed by the attempt's number and the time at which the order was opened, all in hexadecimal.
/// Keys of earlier releases consist of the hash alone.
pub fn payment_key(cluster: &str, order: OrderId, step: PaymentStep, attempt: AttemptName) -> String {
    let AttemptName { number, opened_s } = attempt;
    let is_legacy = opened_s == 0 && number <= PAYMENT_ATTEMPTS_MAX;
    let mut hash = Sha256::new();
    hash.update(b"usher payment 1");
    hash.update(cluster.as_bytes());
    hash.update([0]);
    hash.update(order.0.to_be_bytes());
    hash.update(step_name(step).as_bytes());
    hash.update([0, number]);
    if !is_legacy {
        hash.update(opened_s.to_be_bytes());
    }
    let hash = text::hex(&hash.finalize()[..HASH_DIGITS / 2]);
    if is_legacy {
        hash
    } else {
        format!("{hash}{number:02x}{opened_s:08x}")
    }
}

/// Builds the idempotency key for a provider call that is due.
///
/// The key begins with [`payment_key`]. A payment can have several refunds, so a refund's key also has these suffixes
/// where they apply:
///
/// - the refunded tickets
/// - [`PaymentDue::request`]
/// - a hash of the payment's id, if the payment belongs to no order
/// - the number of earlier failures
///
/// Refunds are not simply numbered, because the numbers would be reused after a restore from a backup. The provider
/// would then return the result of an earlier refund.
pub(crate) fn call_key(cluster: &str, due: &PaymentDue, attempt: AttemptName) -> String {
    let mut key = payment_key(cluster, due.order, due.step, attempt);
    if due.step != PaymentStep::Refund {
        return key;
    }
    if due.seats > PlaceMask::NONE {
        key.push_str(&format!(".t{:x}", due.seats.0));
    }
    if due.request > 0 {
        key.push_str(&format!(".a{:x}", due.request));
    }
    if PaymentKind::of(due.attempt) == PaymentKind::Unclaimed {
        let hash = Sha256::digest(due.reference.as_bytes());
        key.push_str(&format!(".p{}", text::hex(&hash[..8])));
    }
    with_failures(key, due.failures)
}

/// Appends to a refund's key how often the refund has failed, such as `.f2`; nothing for 0. [`failures_of_key`] reads
/// it back.
pub(crate) fn with_failures(mut key: String, failures: u8) -> String {
    if failures > 0 {
        key.push_str(&format!(".{FAILURES}{failures}"));
    }
    key
}

/// Parses the payment attempt's number and the order's opening time from an idempotency key. `digits` is the part of
/// the key that follows its leading hash. Returns `None` if the digits are missing or invalid.
pub(crate) fn name_in_key(digits: &str) -> Option<AttemptName> {
    Some(AttemptName {
        number: u8::from_str_radix(digits.get(..2)?, 16).ok()?,
        opened_s: u32::from_str_radix(digits.get(2..10)?, 16).ok()?,
    })
}

/// Reads from a refund's idempotency key how often the refund had failed before this try: 2 for a key that ends in
/// `.f2`.
pub fn failures_of_key(key: &str) -> u8 {
    let mut parts = key.split('.').skip(1);
    let failures = parts.find_map(|part| part.strip_prefix(FAILURES)?.parse().ok());
    failures.unwrap_or_default()
}

/// Reads the [`PaymentDue::request`] from a refund's idempotency key.
pub(crate) fn request_of_key(key: &str) -> u64 {
    let mut parts = key.split('.').skip(1);
    let request = parts.find_map(|it| u64::from_str_radix(it.strip_prefix('a')?, 16).ok());
    request.unwrap_or_default()
}

/// The payment attempt that an idempotency key belongs to. `None` if the key does not belong to this cluster and order.
pub fn attempt_of_key(cluster: &str, order: OrderId, key: &str) -> Option<AttemptName> {
    let key = key.split('.').next().unwrap_or_default();
    let named = key.get(HASH_DIGITS..).and_then(name_in_key);
    let legacy = (0..=PAYMENT_ATTEMPTS_MAX).map(|number| AttemptName { number, opened_s: 0 });
    let belongs = |attempt: &AttemptName| {
        let mut steps = STEPS.iter();
        steps.any(|&step| payment_key(cluster, order, step, *attempt) == key)
    };
    named.into_iter().chain(legacy).find(belongs)
}

/// The time since the Unix epoch at which the order of an idempotency key was opened. `None` for keys of earlier
/// releases, which lack it.
#[cfg(any(not(madsim), test))]
pub(crate) fn opening_of_key(key: &str) -> Option<std::time::Duration> {
    let key = key.split('.').next().unwrap_or_default();
    let seconds = u64::from_str_radix(key.get(HASH_DIGITS + 2..)?, 16).ok()?;
    (seconds > 0).then(|| std::time::Duration::from_secs(seconds))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::Money;

    #[test]
    fn attempt_is_found_from_the_key_alone() {
        let order = OrderId(7);
        for (number, opened_s) in [(2, 0), (2, 1_700_000_000), (128, 0), (255, u32::MAX)] {
            let attempt = AttemptName { number, opened_s };
            let key = payment_key("c", order, PaymentStep::Capture, attempt);
            assert_eq!(attempt_of_key("c", order, &key), Some(attempt));
            let repeated = format!("{key}.5");
            assert_eq!(attempt_of_key("c", order, &repeated), Some(attempt));
            assert_eq!(attempt_of_key("d", order, &key), None);
            let opened = std::time::Duration::from_secs(opened_s.into());
            let expected = (opened_s > 0).then_some(opened);
            assert_eq!(opening_of_key(&repeated), expected);
        }
        assert_eq!(attempt_of_key("c", order, &"é".repeat(25)), None);
    }

    #[test]
    fn refunds_of_other_tickets_and_later_tries_have_other_keys() {
        let due = |seats, failures, attempt, reference: &str| PaymentDue {
            order: OrderId(7),
            step: PaymentStep::Refund,
            attempt,
            opened_s: 9,
            amount: Money(100),
            currency: *b"EUR",
            method: String::new(),
            reference: reference.into(),
            unknown: false,
            resumes: false,
            seats,
            request: 0,
            has_parts: false,
            failures,
            claim: ledger::payments::Claim::default(),
        };
        let key = |due: &PaymentDue| {
            let number = due.attempt;
            call_key("c", due, AttemptName { number, opened_s: 9 })
        };
        let refunds = [
            due(PlaceMask(0b01), 0, 64, "a"),
            due(PlaceMask(0b10), 0, 64, "a"),
            due(PlaceMask(0b10), 1, 64, "a"),
            due(PlaceMask(0b10), 12, 64, "a"),
            due(PlaceMask::NONE, 0, 1, "a"),
            due(PlaceMask::NONE, 0, 128, "a"),
            due(PlaceMask::NONE, 0, 128, "b"),
            PaymentDue {
                request: 0xf1,
                ..due(PlaceMask::NONE, 0, 64, "a")
            },
            PaymentDue {
                request: 0xf2,
                ..due(PlaceMask::NONE, 0, 64, "a")
            },
        ];
        let keys: Vec<String> = refunds.iter().map(key).collect();
        let different: std::collections::BTreeSet<&String> = keys.iter().collect();
        assert_eq!(different.len(), refunds.len());
        for refund in &refunds {
            let key = key(refund);
            let named = attempt_of_key("c", refund.order, &key);
            assert_eq!(named.map(|named| named.number), Some(refund.attempt));
            assert_eq!(failures_of_key(&key), refund.failures, "{key}");
            assert_eq!(request_of_key(&key), refund.request, "{key}");
        }
    }

    /// The idempotency keys of payments that an earlier release has begun must not change. Otherwise a call that is
    /// repeated after an upgrade could charge the buyer twice.
    #[test]
    fn a_key_of_an_earlier_release_is_derived_as_before() {
        let attempt = AttemptName { number: 1, opened_s: 0 };
        let key = payment_key("c", OrderId(7), PaymentStep::Authorize, attempt);
        assert_eq!(key, "741b29c1996b91c3a8d5ec5710c762a41b7f2a1c");
    }
}
