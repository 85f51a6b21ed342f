//! Parsing of Stripe's API objects, limited to the fields that Usher uses.

use ledger::payments::ActionUrl;
use ledger::{Money, Timestamp};
use serde_json::Value;

use super::amounts::from_stripe;
use super::errors::reason_of;
use super::methods::reports_later;
use super::{BUYER, KEY, ORDER};
use crate::payer::parse_buyer;
use crate::{Fee, ListedPayment, ProviderPayment, ProviderState};

/// Parses a `PaymentIntent`; `None` if a field is missing or its status is unknown. `bank_page` is where the buyer
/// confirms a payment.
pub(super) fn read_intent(intent: &Value, bank_page: &str) -> Option<ProviderPayment> {
    let state = state_of(intent)?;
    let payment = ProviderPayment::new(intent["id"].as_str()?, state);
    let secret = intent["client_secret"].as_str();
    let action = secret.filter(|_| state == ProviderState::AwaitingBuyer);
    Some(ProviderPayment {
        action: action.map(|secret| ActionUrl(format!("{bank_page}#{secret}"))),
        bounce: has_bounced(intent).then(|| reason_of(&intent["last_payment_error"])),
        ..payment
    })
}

/// Whether a direct debit has failed at the buyer's bank. Usher sells the seats as soon as a debit is initiated, so
/// this failure comes after the sale.
fn has_bounced(intent: &Value) -> bool {
    intent["status"] == "requires_payment_method"
        && reports_later(&intent["last_payment_error"]["payment_method"]["type"])
}

fn state_of(intent: &Value) -> Option<ProviderState> {
    let charge = &intent["latest_charge"];
    Some(match intent["status"].as_str()? {
        "requires_capture" => ProviderState::Authorized,
        "succeeded" if charge["refunded"] == true => ProviderState::Refunded,
        "succeeded" => ProviderState::Captured,
        "canceled" => ProviderState::Cancelled,
        // A payment has this status from its beginning until a payment method has been accepted. Only the error tells
        // that one was refused.
        "requires_payment_method" => match &intent["last_payment_error"] {
            Value::Null => ProviderState::Processing,
            _ if has_bounced(intent) => ProviderState::Refunded,
            _ => ProviderState::Declined,
        },
        "requires_action" => ProviderState::AwaitingBuyer,
        "processing" if reports_later(&charge["payment_method_details"]["type"]) => ProviderState::Captured,
        "requires_confirmation" | "processing" => ProviderState::Processing,
        _ => return None,
    })
}

/// Parses one `PaymentIntent` from Stripe's list of payments. The list must have been requested with each payment's
/// latest charge and balance transaction included. The result has no chargebacks; they are added separately.
pub(super) fn read_listed(intent: &Value) -> Option<ListedPayment> {
    let metadata = |name: &str| intent["metadata"][name].as_str().unwrap_or_default();
    let state = state_of(intent)?;
    let currency = intent["currency"].as_str()?.to_ascii_uppercase();
    let amount = from_stripe(intent["amount"].as_u64()?, &currency);
    let charge = &intent["latest_charge"];
    let refunded = charge["amount_refunded"].as_u64().unwrap_or_default();
    let refunded = from_stripe(refunded, &currency);
    Some(ListedPayment {
        key: metadata(KEY).to_owned(),
        order: metadata(ORDER).to_owned(),
        buyer: parse_buyer(metadata(BUYER)),
        reference: intent["id"].as_str()?.into(),
        state,
        amount,
        currency,
        captured: match state {
            ProviderState::Captured => amount.saturating_sub(refunded),
            _ => Money::ZERO,
        },
        refunded,
        disputed: Money::ZERO,
        disputes: Vec::from_iter(has_bounced(intent).then(|| {
            let reference = intent["id"].as_str().unwrap_or_default();
            crate::Dispute::bounce(reference, &reason_of(&intent["last_payment_error"]))
        })),
        settlement: None,
        fee: read_fee(&charge["balance_transaction"]),
        created_at: Timestamp(intent["created"].as_u64()?.saturating_mul(1_000)),
    })
}

/// Stripe's fee in a balance transaction, in the account's payout currency. `None` until the payment is captured.
fn read_fee(transaction: &Value) -> Option<Fee> {
    let currency = transaction["currency"].as_str()?.to_ascii_uppercase();
    Some(Fee {
        amount: from_stripe(transaction["fee"].as_u64()?, &currency),
        currency,
    })
}
