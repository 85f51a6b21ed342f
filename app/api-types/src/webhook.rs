//! Webhooks of the sandbox payment provider.

use crate::schema::ToSchema;

/// A notification in the format of the sandbox provider.
// Only for the OpenAPI document: `payments::SandboxWebhook` reads it.
#[derive(ToSchema)]
pub struct SandboxWebhookBody {
    /// The same for every repetition.
    pub id: String,
    /// `authorized`, `captured`, `cancelled`, `refunded`, `declined`, `refund_failed`, `charged_back`, `dispute_won`,
    /// `bounced` or `refunds_expired`.
    pub r#type: String,
    /// Usher's order id.
    pub order: String,
    /// `authorize`, `capture`, `cancel` or `refund`; follows from `type` when absent.
    pub step: Option<String>,
    /// Number of the payment attempt; follows from `key` when absent.
    #[schema(minimum = 0, maximum = 255)]
    pub attempt: Option<u8>,
    /// Idempotency key of the call that caused the change.
    pub key: String,
    /// The provider's payment id.
    pub reference: String,
    /// The provider's id of the dispute; required for `charged_back` and `dispute_won`.
    pub dispute: Option<String>,
    /// The amount of that dispute, in minor units; required with `dispute`.
    pub disputed: Option<u64>,
}
