//! The merchant reference: a text that Usher sends with each request to Adyen, and that identifies the request in
//! Adyen's webhooks and reports.
//!
//! Its format is `ORDER-KEY-CURRENCY`, where `KEY` is the idempotency key. A refund that has failed `N` times also gets
//! the suffix `.fN`. Adyen allows only 80 characters, so the hash in the key is shortened.

use catalogue::text;
use ledger::payments::PaymentStep;

use crate::call_key::{HASH_DIGITS, STEPS, name_in_key, with_failures};
use crate::{PaymentCall, PaymentOrigin, failures_of_key, payment_key};

const KEPT_HASH_DIGITS: usize = 16;

/// A parsed merchant reference, which identifies one of this cluster's requests to Adyen. Usher sends the reference
/// with the request, and Adyen repeats it in webhooks and reports.
pub(super) struct MerchantReference {
    /// The order that the request to Adyen is about, and the request's full idempotency key.
    pub(super) origin: PaymentOrigin,
    pub(super) step: PaymentStep,
}

impl MerchantReference {
    /// Builds the merchant reference, which identifies a call in Adyen's webhooks and reports. Returns `None` if the
    /// call's idempotency key lacks the time at which the order was opened, as the keys of earlier releases do.
    pub(super) fn of(call: &PaymentCall) -> Option<String> {
        let key = call.key.split('.').next()?;
        let (hash, name) = (key.get(..KEPT_HASH_DIGITS)?, key.get(HASH_DIGITS..)?);
        let text = format!("{}-{hash}{name}-{}", call.order, call.currency);
        (!name.is_empty()).then(|| with_failures(text, failures_of_key(&call.key)))
    }

    /// Parses a merchant reference, the text that Usher attaches to each request to Adyen, to find out which request it
    /// belongs to. Returns `None` if another program or cluster has sent the request.
    pub(super) fn read(cluster: &str, text: &str) -> Option<Self> {
        let (rest, _currency) = text.split('.').next()?.rsplit_once('-')?;
        let (order, key) = rest.rsplit_once('-')?;
        let (hash, name) = key.split_at_checked(KEPT_HASH_DIGITS)?;
        let (id, name) = (text::parse_order(order)?, name_in_key(name)?);
        let keys = STEPS.map(|step| (step, payment_key(cluster, id, step, name)));
        let (step, key) = keys.into_iter().find(|(_, key)| key.starts_with(hash))?;
        Some(Self {
            origin: PaymentOrigin {
                order: order.to_owned(),
                key: with_failures(key, failures_of_key(text)),
            },
            step,
        })
    }
}
