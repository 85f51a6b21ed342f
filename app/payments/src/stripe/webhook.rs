//! Parsing of Stripe's webhooks. Stripe may send a webhook twice, and may send webhooks in any order. Duplicates are
//! harmless, because the ledger ignores a result that it has already recorded.

use serde::Deserialize;
use serde_json::Value;

use super::amounts::from_stripe;
use super::answers::read_intent;
use super::disputes::read_dispute;
use super::refunds::{has_failed, reference_of};
use super::{KEY, ORDER};
use crate::{
    DisputeNotice, Notice, NoticeError, NoticeRequest, PaymentNotice, ProviderPayment, ProviderState, verify_webhook,
};

const SIGNATURE_HEADER: &str = "stripe-signature";

pub(super) fn read(secrets: &[Vec<u8>], is_live: bool, request: NoticeRequest<'_>) -> Result<Notice, NoticeError> {
    let signature = request.headers.get(SIGNATURE_HEADER);
    let signature = signature.and_then(|value| value.to_str().ok());
    let signature = signature.unwrap_or_default();
    verify_webhook(secrets, signature, request.body, request.now)
        .map_err(|reason| NoticeError::invalid(None, reason).unsigned(claimed_order(request.body)))?;
    let event: Value =
        serde_json::from_slice(request.body).map_err(|error| NoticeError::invalid(None, error.to_string()))?;
    let (kind, object) = (&event["type"], &event["data"]["object"]);
    let Some(kind) = kind.as_str().filter(|_| object.is_object()) else {
        return Err(NoticeError::invalid("type", "this is not an event"));
    };
    if event["livemode"].as_bool() == Some(!is_live) {
        return Err(NoticeError::invalid("livemode", "is not that of the configured keys"));
    }
    Ok(match kind {
        "charge.dispute.created" => dispute(object).unwrap_or_else(|| Notice::Alarm {
            about: reference_of(object),
            what: format!(
                "the buyer's bank has opened an inquiry: {}",
                object["reason"].as_str().unwrap_or("no reason")
            ),
        }),
        "charge.dispute.funds_withdrawn" | "charge.dispute.funds_reinstated" | "charge.dispute.closed" => {
            dispute(object).unwrap_or(Notice::Irrelevant)
        }
        "refund.failed" => failed_refund(object),
        // The only report of a refund that was cancelled in Stripe's dashboard. The second name is the deprecated one.
        "refund.updated" | "charge.refund.updated" if has_failed(object) => failed_refund(object),
        // Also if the refund was begun in Stripe's dashboard. `refunded` is only set if nothing is left.
        "charge.refunded" => {
            let state = if object["refunded"] == true {
                ProviderState::Refunded
            } else {
                ProviderState::Captured
            };
            let payment = ProviderPayment::new(reference_of(object), state);
            notice(object, Some(payment))?
        }
        // The other events of a payment say nothing about its outcome, and may arrive after it.
        "payment_intent.amount_capturable_updated" | "payment_intent.succeeded" | "payment_intent.canceled" => {
            notice(object, read_intent(object, ""))?
        }
        "payment_intent.payment_failed" => {
            let mut payment = read_intent(object, "");
            if let Some(payment) = &mut payment
                && payment.state == ProviderState::Processing
            {
                // The event's type shows that the payment has failed, even though the object has no error.
                payment.state = ProviderState::Declined;
            }
            notice(object, payment)?
        }
        _ => Notice::Irrelevant,
    })
}

/// Reads the order of a body that is not authentic. A [`Value`] of it could take many times its size.
fn claimed_order(body: &[u8]) -> Option<String> {
    #[derive(Deserialize)]
    struct Event {
        data: Data,
    }
    #[derive(Deserialize)]
    struct Data {
        object: Object,
    }
    #[derive(Deserialize)]
    struct Object {
        metadata: Metadata,
    }
    #[derive(Deserialize)]
    struct Metadata {
        usher_order: String,
    }
    let event: Event = serde_json::from_slice(body).ok()?;
    Some(event.data.object.metadata.usher_order)
}

fn failed_refund(refund: &Value) -> Notice {
    match refund["payment_intent"].as_str() {
        Some(reference) => Notice::Changed {
            reference: reference.into(),
            origin: None,
        },
        None => Notice::Irrelevant,
    }
}

/// The notice for a dispute's webhook. `None` for an inquiry, which withdraws no money, and for a dispute that is not
/// understood.
fn dispute(object: &Value) -> Option<Notice> {
    let dispute = read_dispute(object)?;
    Some(match object["payment_intent"].as_str() {
        Some(reference) => Notice::Dispute(DisputeNotice {
            reference: reference.into(),
            origin: None,
            dispute,
        }),
        None => Notice::Alarm {
            about: dispute.id,
            what: format!("a payment that Usher did not make is disputed: {}", dispute.reason),
        },
    })
}

fn notice(object: &Value, payment: Option<ProviderPayment>) -> Result<Notice, NoticeError> {
    let metadata = |name: &str| object["metadata"][name].as_str().map(str::to_owned);
    let (Some(order), Some(key)) = (metadata(ORDER), metadata(KEY)) else {
        return Ok(Notice::Irrelevant);
    };
    let payment = payment.ok_or_else(|| NoticeError::invalid("status", "not understood"))?;
    let currency = object["currency"].as_str().map(str::to_ascii_uppercase);
    let amount = |field: &str| {
        let currency = currency.as_deref()?;
        Some(from_stripe(object[field].as_u64()?, currency))
    };
    let price = amount("amount").zip(currency.clone());
    let refunded = match (payment.state, amount("amount_refunded")) {
        // The bank has taken an ordered debit back.
        (ProviderState::Refunded, None) => amount("amount"),
        (_, refunded) => refunded,
    };
    Ok(Notice::Payment(PaymentNotice {
        order,
        key,
        attempt: None,
        price,
        refunded,
        payment,
    }))
}
