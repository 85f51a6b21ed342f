//! Faults of the sandbox provider, which are configured at run time.

use serde::{Deserialize, Serialize};

/// All faults are off at first. `PUT /v1/faults` changes those that its body contains.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Faults {
    /// Added to the duration of each call.
    pub delay_ms: u64,
    /// Calls that are executed, but whose connection is closed without an answer.
    pub lost_answer_percent: u8,
    /// Calls answered with status 500, which is stored under their idempotency key. Half of the failed
    /// authorizations are executed nevertheless, and so are all other operations: a capture with a stored
    /// failure that did not happen could only be repaired manually.
    pub error_percent: u8,
    /// Authorizations that are declined.
    pub decline_percent: u8,
    /// Authorizations that a simulated buyer has to confirm. Most do so within two seconds, some refuse, some never
    /// answer.
    pub challenge_percent: u8,
    /// Authorizations about which the provider decides later.
    pub accepted_percent: u8,
    /// Webhooks that are sent twice.
    pub duplicate_webhook_percent: u8,
    /// Delays webhooks randomly, so that they arrive in another order.
    pub reorder_webhooks: bool,
}

impl Faults {
    pub const NONE: Self = Self {
        delay_ms: 0,
        lost_answer_percent: 0,
        error_percent: 0,
        decline_percent: 0,
        challenge_percent: 0,
        accepted_percent: 0,
        duplicate_webhook_percent: 0,
        reorder_webhooks: false,
    };

    /// Every second payment is disturbed.
    pub const HEAVY: Self = Self {
        delay_ms: 200,
        lost_answer_percent: 10,
        error_percent: 10,
        decline_percent: 10,
        challenge_percent: 20,
        accepted_percent: 10,
        duplicate_webhook_percent: 20,
        reorder_webhooks: true,
    };
}

/// The body of `PUT /v1/faults`.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct FaultsUpdate {
    delay_ms: Option<u64>,
    lost_answer_percent: Option<u8>,
    error_percent: Option<u8>,
    decline_percent: Option<u8>,
    challenge_percent: Option<u8>,
    accepted_percent: Option<u8>,
    duplicate_webhook_percent: Option<u8>,
    reorder_webhooks: Option<bool>,
}

impl FaultsUpdate {
    pub(super) fn apply_to(self, old: Faults) -> Faults {
        Faults {
            delay_ms: self.delay_ms.unwrap_or(old.delay_ms),
            lost_answer_percent: self.lost_answer_percent.unwrap_or(old.lost_answer_percent),
            error_percent: self.error_percent.unwrap_or(old.error_percent),
            decline_percent: self.decline_percent.unwrap_or(old.decline_percent),
            challenge_percent: self.challenge_percent.unwrap_or(old.challenge_percent),
            accepted_percent: self.accepted_percent.unwrap_or(old.accepted_percent),
            duplicate_webhook_percent: self.duplicate_webhook_percent.unwrap_or(old.duplicate_webhook_percent),
            reorder_webhooks: self.reorder_webhooks.unwrap_or(old.reorder_webhooks),
        }
    }
}
