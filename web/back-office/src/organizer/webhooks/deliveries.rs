//! Lines of the delivery log in words.

use api_types::feed::FactType;
use api_types::subscriptions::{DeliveryAttempt, DeliveryOutcome};
use locale::format::fill;

use super::summary::HouseZone;
use crate::texts::WebhookTexts;

pub struct Delivery {
    pub at: String,
    pub kind: String,
    pub message_id: String,
    pub result: String,
    pub is_delivered: bool,
    /// Number and duration of the attempt.
    pub attempt: String,
    /// Only facts can be read from the feed again.
    pub can_resend: bool,
}

impl Delivery {
    pub fn new(w: &WebhookTexts, zone: &HouseZone, attempt: &DeliveryAttempt) -> Self {
        let (number, duration) = (attempt.attempt.to_string(), attempt.duration_ms.to_string());
        Self {
            at: zone.format(&attempt.at),
            kind: attempt.kind.clone(),
            message_id: attempt.message_id.clone(),
            result: result(w, attempt),
            is_delivered: attempt.outcome == DeliveryOutcome::Delivered,
            attempt: fill(w.attempt, &[&number, &duration]),
            can_resend: FactType::named(&attempt.kind).is_some(),
        }
    }
}

pub fn result(w: &WebhookTexts, attempt: &DeliveryAttempt) -> String {
    let status = attempt.status.map_or(String::new(), |status| status.to_string());
    match (attempt.outcome, attempt.status) {
        (DeliveryOutcome::Delivered, _) => fill(w.delivered, &[&status]),
        (DeliveryOutcome::Rejected, Some(300..400)) => fill(w.redirected, &[&status]),
        (DeliveryOutcome::Rejected, _) => fill(w.rejected, &[&status]),
        (DeliveryOutcome::Timeout, _) => w.timeout.to_owned(),
        (DeliveryOutcome::ConnectionFailed, _) => w.connection_failed.to_owned(),
        (DeliveryOutcome::DestinationRefused, _) => w.destination_refused.to_owned(),
        (DeliveryOutcome::FactUnavailable, _) => w.fact_unavailable.to_owned(),
    }
}
