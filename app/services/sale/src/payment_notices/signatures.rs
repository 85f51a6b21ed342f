//! Recording of webhooks that are refused for their signature, see [`payments::SignatureWatch`].

use std::time::Duration;

use base::Context;
use catalogue::text;
use ledger::payments::AttemptState;
use payments::{Account, NoticeError};

pub(super) fn record_refusal(context: &Context, account: &Account, error: &NoticeError) {
    let order = error.claimed_order.as_deref();
    let age = order.and_then(|order| age_of_payment(context, account, order));
    let metrics = &context.metrics.payments;
    metrics.count_refused_webhook();
    let signatures = &metrics.signatures;
    signatures.record_refusal(&account.name, &error.reason, age);
}

/// The age of an order whose payment this account has confirmed. One that a buyer has only begun need not have a
/// webhook.
fn age_of_payment(context: &Context, account: &Account, order: &str) -> Option<Duration> {
    let id = text::parse_order(order)?;
    let Ok(opened) = context.read(id.home(), |ledger, _| {
        let mut attempts = (0..=u8::MAX).filter_map(|number| ledger.attempt(id, number));
        let order = ledger.order(id)?;
        attempts
            .any(|it| {
                let is_confirmed = it.captured || it.state == AttemptState::Capturing;
                is_confirmed && it.is_online() && it.provider_account() == account.name
            })
            .then(|| order.ordered_at())
    }) else {
        // The id can name any shard.
        return None;
    };
    let age_ms = context.backend.now().since_ms(opened?);
    Some(Duration::from_millis(age_ms))
}
