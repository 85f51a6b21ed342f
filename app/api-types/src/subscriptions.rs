//! Requests and answers: outgoing webhooks (Standard Webhooks).

use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

/// Type of the message that the test route sends.
pub const TEST_TYPE: &str = "webhook.test";
/// Type of the message that takes the place of facts that are no longer kept.
pub const FEED_GONE_TYPE: &str = "webhook.feed_gone";
/// Type of the message that reports a restore from a backup.
pub const FEED_REWOUND_TYPE: &str = "webhook.feed_rewound";

/// The types that a webhook without a filter gets: all but the waiting room and the steps of an unpaid order.
#[rustfmt::skip] // one area a line
pub const DEFAULT_TYPES: &[&str] = &[
    "event_created", "event_changed", "event_deleted",
    "order_paid", "order_booked", "order_corrected", "refund_started", "order_refunded", "tickets_refunded", "refund_failed",
    "credit_added", "credit_deducted",
    "tickets_moved", "seats_sold", "sale_revoked", "seat_returned",
    "ticket_on_sale", "ticket_off_sale", "ticket_resold", "ticket_offered", "ticket_offer_cancelled", "ticket_passed_on", "ticket_renewed",
    "ticket_used", "ticket_left", "ticket_used_again", "scan_undone", "ticket_imported", "imported_ticket_void",
];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SignatureScheme {
    /// HMAC-SHA256 with a shared secret; signatures begin with `v1,`.
    #[default]
    Hmac,
    /// Ed25519 with a public key; signatures begin with `v1a,` and `v2a,`.
    Ed25519,
}

#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewSubscription {
    /// The receiver: `https://`, without user name, password and fragment.
    #[schema(min_length = 1, max_length = 2000)]
    pub url: String,
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// Types of facts. Absent or empty: the default types.
    #[schema(max_items = 64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub types: Option<Vec<String>>,
    /// Only facts of this event. Absent or empty: all events of the house.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
    /// By default `hmac`. It cannot be changed later.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scheme: Option<SignatureScheme>,
}

/// Absent fields stay unchanged. A change ends the pause after a failure.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SubscriptionChange {
    /// The `version` that was read. With any other one, nothing changes and the answer is `VERSION_CONFLICT`.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_version: Option<u64>,
    #[schema(min_length = 1, max_length = 2000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// Empty: the default types.
    #[schema(max_items = 64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub types: Option<Vec<String>>,
    /// Empty: all events of the house.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
    /// A webhook that is enabled again continues at its cursor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SubscriptionStatus {
    Active,
    /// The latest attempt has failed, and is repeated.
    Failing,
    /// Disabled by a member of the house, or because of `has_lost_admin`.
    Disabled,
    /// Disabled after three days of failures.
    DisabledAfterFailures,
    /// Disabled because the receiver has answered 410.
    DisabledByReceiver,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SubscriptionView {
    pub webhook_id: String,
    pub house_id: String,
    /// For `expected_version` of a change.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default)]
    pub version: u64,
    pub url: String,
    pub description: String,
    /// Empty: the default types.
    pub types: Vec<String>,
    /// Null: all events of the house.
    pub event_id: Option<String>,
    pub scheme: SignatureScheme,
    /// `member_id` of the admin who has chosen the URL, or has taken the webhook over. Null for an operator, and if
    /// that was below cluster version 6.
    #[serde(default)]
    pub set_up_by: Option<String>,
    /// Whether that member is no longer an admin, or the API key that has chosen the URL was revoked or has expired.
    /// Nothing is sent until an admin enables the webhook, and thereby takes it over.
    #[serde(default)]
    pub has_lost_admin: bool,
    pub enabled: bool,
    pub status: SubscriptionStatus,
    pub created_at: String,
    /// A cursor of the feed. Everything before it has been delivered or skipped.
    pub cursor: String,
    /// Time of the first failure of the message that is next; null if it has not failed.
    pub failing_since: Option<String>,
    /// Id of that message, with which it can be skipped. Absent unless it is a fact.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failing_message_id: Option<String>,
    /// Null unless `status` is `failing`.
    pub next_attempt_at: Option<String>,
    /// Until when an earlier secret signs too; null if none does.
    pub previous_secret_expires_at: Option<String>,
    /// The newest line of the delivery log.
    pub last_delivery: Option<DeliveryAttempt>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SubscriptionList {
    /// Oldest first.
    pub webhooks: Vec<SubscriptionView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SubscriptionSecret {
    pub scheme: SignatureScheme,
    /// The verification key: the secret `whsec_...` for `hmac`, the public key `whpk_...` for `ed25519`.
    pub key: String,
    /// Until when an earlier secret signs too; null if none does.
    pub previous_secret_expires_at: Option<String>,
}

/// Moves the cursor, backwards or forwards. Exactly one field is required.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReplayRequest {
    /// Continues with the oldest kept fact from this time on, RFC 3339.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// Continues at this cursor of the feed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
    /// Skips only the message with this id, which must be the webhook's `failing_message_id`. Repeating it changes
    /// nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skip: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ResendRequest {
    /// `message_id` of a delivery, which is the id of its fact.
    pub message_id: String,
}

/// A message that is attempted once, usually within a second. The delivery log shows the result.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct QueuedMessage {
    /// Its header `webhook-id`.
    pub message_id: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DeliveryOutcome {
    /// The receiver has answered with 2xx.
    Delivered,
    /// The receiver has answered with another status. Redirects are not followed.
    Rejected,
    Timeout,
    /// Name resolution, TCP or TLS has failed, or the answer was not HTTP.
    ConnectionFailed,
    /// Not sent: the operator does not allow the receiver's address.
    DestinationRefused,
    /// Not sent: the fact that was to be sent again could not be read.
    FactUnavailable,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DeliveryAttempt {
    /// The header `webhook-id`.
    pub message_id: String,
    /// The type of a fact, or `webhook.test`, `webhook.feed_gone` or `webhook.feed_rewound`, which cannot be sent
    /// again.
    #[serde(rename = "type")]
    pub kind: String,
    pub at: String,
    /// Counts the attempts of this message from 1.
    #[schema(minimum = 1, maximum = 4294967295i64)]
    pub attempt: u32,
    pub outcome: DeliveryOutcome,
    /// The receiver's HTTP status; null without an answer.
    #[schema(minimum = 100, maximum = 999)]
    pub status: Option<u16>,
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub duration_ms: u32,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DeliveryLog {
    /// Newest first: the latest 20 delivered facts, 20 failed attempts at facts, and 20 attempts at other messages.
    pub deliveries: Vec<DeliveryAttempt>,
}
