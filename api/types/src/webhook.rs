//! Webhooks of the sandbox payment provider.

use utoipa::ToSchema;

/// The sandbox's format, for the API's documentation: `payments::SandboxWebhook` reads it.
#[derive(ToSchema)]
pub struct SandboxWebhookBody {
    /// The same for every repetition.
    pub id: String,
    /// `authorized`, `captured`, `cancelled`, `refunded`, `declined` or `refund_failed`.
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
}
