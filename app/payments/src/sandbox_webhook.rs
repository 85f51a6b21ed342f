//! Parsing of the webhooks that Usher's sandbox payment provider sends. The simulated provider in tests uses the same
//! format.

use ledger::Money;
use ledger::payments::DisputeStatus;
use ledger::payments::PaymentStep;
use serde::Deserialize;

use crate::{
    Dispute, DisputeNotice, Notice, NoticeError, NoticeRequest, PaymentNotice, PaymentOrigin, ProviderPayment,
    ProviderState, SIGNATURE_HEADER, step_name, verify_webhook,
};

/// The body of a sandbox webhook about a change of a payment. The JSON also has a field `id`, which is only for
/// comparing logs.
#[derive(Debug, Deserialize)]
pub struct SandboxWebhook {
    /// The payment's new state, as in [`ProviderState::name`], or `refund_failed`, `charged_back`, `dispute_won`,
    /// `bounced` or `refunds_expired`.
    #[serde(rename = "type")]
    pub kind: String,
    /// Usher's order id.
    pub order: String,
    /// The step that caused the change: `authorize`, `capture`, `cancel` or `refund`. If it is absent, it is derived
    /// from `type`.
    pub step: Option<String>,
    /// The number of the payment attempt. It is only used if the number cannot be read from the idempotency key.
    pub attempt: Option<u8>,
    /// Idempotency key of the call that caused the change.
    pub key: String,
    /// The provider's payment id.
    pub reference: String,
    /// The payment's amount, in minor units.
    pub amount: Option<u64>,
    /// The currency's ISO 4217 code.
    pub currency: Option<String>,
    /// The total refunded of the payment so far, in minor units.
    pub refunded: Option<u64>,
    /// The idempotency key of the payment's authorization. It identifies the payment in webhooks about refunds that
    /// Usher did not request.
    pub payment_key: Option<String>,
    /// Why a refund or a payment has failed, or why it is disputed.
    pub reason: Option<String>,
    /// The provider's id of a dispute.
    pub dispute: Option<String>,
    /// The disputed amount, in minor units.
    pub disputed: Option<u64>,
}

/// Checks the signature of a webhook and reads it.
///
/// # Errors
/// It is not signed with one of `secrets`, too old, or not understood.
pub fn read_sandbox_webhook(secrets: &[Vec<u8>], request: NoticeRequest<'_>) -> Result<Notice, NoticeError> {
    let signature = request.headers.get(SIGNATURE_HEADER);
    let signature = signature.and_then(|value| value.to_str().ok());
    verify_webhook(secrets, signature.unwrap_or_default(), request.body, request.now).map_err(|reason| {
        let claimed = serde_json::from_slice::<SandboxWebhook>(request.body);
        NoticeError::invalid(None, reason).unsigned(claimed.ok().map(|it| it.order))
    })?;
    let body: SandboxWebhook =
        serde_json::from_slice(request.body).map_err(|error| NoticeError::invalid(None, error.to_string()))?;
    match body.kind.as_str() {
        "refund_failed" => Ok(Notice::Changed {
            reference: body.reference.into(),
            origin: Some(PaymentOrigin {
                order: body.order,
                key: body.payment_key.unwrap_or(body.key),
            }),
        }),
        "charged_back" => read_dispute(body, DisputeStatus::ChargedBack),
        "dispute_won" => read_dispute(body, DisputeStatus::Won),
        "bounced" => Ok(read_bounce(body)),
        // It has no effect until a refund is refused.
        "refunds_expired" => Ok(Notice::Irrelevant),
        _ => read_payment(body),
    }
}

fn invalid(field: &'static str) -> NoticeError {
    NoticeError::invalid(field, "not understood")
}

fn read_dispute(body: SandboxWebhook, status: DisputeStatus) -> Result<Notice, NoticeError> {
    Ok(Notice::Dispute(DisputeNotice {
        reference: body.reference.into(),
        origin: Some(PaymentOrigin {
            order: body.order,
            key: body.payment_key.unwrap_or(body.key),
        }),
        dispute: Dispute {
            id: body.dispute.ok_or_else(|| invalid("dispute"))?,
            status,
            amount: body.disputed.map(Money).ok_or_else(|| invalid("disputed"))?,
            reason: body.reason.unwrap_or_default(),
        },
    }))
}

fn read_bounce(body: SandboxWebhook) -> Notice {
    Notice::Payment(PaymentNotice {
        order: body.order,
        key: body.payment_key.unwrap_or(body.key),
        attempt: body.attempt,
        price: body.amount.map(Money).zip(body.currency),
        refunded: body.amount.map(Money),
        payment: ProviderPayment {
            bounce: Some(body.reason.unwrap_or_default()),
            ..ProviderPayment::new(body.reference, ProviderState::Refunded)
        },
    })
}

fn read_payment(body: SandboxWebhook) -> Result<Notice, NoticeError> {
    let state = ProviderState::parse(&body.kind).ok_or_else(|| invalid("type"))?;
    let payment = ProviderPayment::new(body.reference, state);
    let is_refund = body.refunded.is_some_and(|refunded| refunded > 0);
    let step = if is_refund {
        Some(PaymentStep::Refund)
    } else {
        payment.cause().map(|(step, _)| step)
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
        price: body.amount.map(Money).zip(body.currency),
        refunded: body.refunded.map(Money),
        payment,
    }))
}
