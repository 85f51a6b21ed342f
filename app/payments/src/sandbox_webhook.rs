//! Webhooks of the sandbox provider. The simulated provider sends the same.

use ledger::payment::PaymentStep;
use serde::Deserialize;

use crate::{
    FailedRefund, Notice, PaymentNotice, ProviderPayment, ProviderState, SIGNATURE_HEADER,
    WebhookError, WebhookRequest, step_name, verify_webhook,
};

/// A change of a payment at the sandbox provider. The field `id`, which is the same for every repetition, is for people
/// who compare logs.
#[derive(Debug, Deserialize)]
pub struct SandboxWebhook {
    /// The payment's new state, as in [`ProviderState::name`], or `refund_failed`.
    #[serde(rename = "type")]
    pub kind: String,
    /// Usher's order id.
    pub order: String,
    /// `authorize`, `capture`, `cancel` or `refund`; follows from `type` when absent.
    pub step: Option<String>,
    /// Number of the payment attempt. Only used if it does not follow from `key`.
    pub attempt: Option<u8>,
    /// Idempotency key of the call that caused the change.
    pub key: String,
    /// The provider's payment id.
    pub reference: String,
    /// Minor units.
    pub amount: Option<u64>,
    /// ISO 4217.
    pub currency: Option<String>,
    /// What has been returned of the payment so far, in minor units.
    pub refunded: Option<u64>,
    /// Idempotency key of the authorization. It names the payment if a refund was not made by Usher.
    pub payment_key: Option<String>,
    /// Why a refund has failed.
    pub reason: Option<String>,
}

const REFUND_FAILED: &str = "refund_failed";

/// Checks the signature of a webhook and reads it.
///
/// # Errors
/// It is not signed with one of `secrets`, too old, or not understood.
pub fn read_sandbox_webhook(
    secrets: &[Vec<u8>],
    request: WebhookRequest<'_>,
) -> Result<Notice, WebhookError> {
    let signature = request.headers.get(SIGNATURE_HEADER);
    let signature = signature.and_then(|value| value.to_str().ok());
    verify_webhook(
        secrets,
        signature.unwrap_or_default(),
        request.body,
        request.now,
    )
    .map_err(|reason| WebhookError::invalid(None, reason))?;
    let body: SandboxWebhook = serde_json::from_slice(request.body)
        .map_err(|error| WebhookError::invalid(None, error.to_string()))?;
    if body.kind == REFUND_FAILED {
        return Ok(Notice::RefundFailed(FailedRefund {
            order: body.order,
            key: body.key,
            reason: body.reason.unwrap_or_default(),
        }));
    }
    let invalid = |field| WebhookError::invalid(field, "not understood");
    let state = ProviderState::parse(&body.kind).ok_or_else(|| invalid("type"))?;
    let payment = ProviderPayment::new(body.reference, state);
    let is_refund = body.refunded.is_some_and(|refunded| refunded > 0);
    let step = match is_refund {
        true => Some(PaymentStep::Refund),
        false => payment.cause().map(|(step, _)| step),
    };
    if let Some(named) = &body.step
        && named != step_name(step.unwrap_or(PaymentStep::Authorize))
    {
        return Err(invalid("step"));
    }
    Ok(Notice::Payment(PaymentNotice {
        order: body.order,
        key: match body.payment_key {
            Some(key) if is_refund => key,
            _ => body.key,
        },
        attempt: body.attempt,
        price: body.amount.zip(body.currency),
        refunded: body.refunded,
        payment,
    }))
}
