//! Control of a sale: opening, pausing, closing, and the admission rate.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

/// At least one of the fields is needed.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SaleRequest {
    /// `open`, `pause`, `resume`, `close`, or `cancel`, which cancels the event and refunds every order.
    /// `retry_refunds`, or `cancel` for a cancelled event, repeats in the background the refunds that have failed for
    /// lack of funds.
    #[schema(pattern = "^(open|pause|resume|close|cancel|retry_refunds)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub action: Option<String>,
    /// With `cancel`: plain text for the email to ticket holders. Ignored if the event is already cancelled.
    #[schema(max_length = 500)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Buyers admitted per minute.
    #[schema(minimum = 0, maximum = 10000000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admit_per_minute: Option<u32>,
    /// Whether people can join the waiting room with an unverified email address. Those who have joined keep their
    /// positions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verify_at_turn: Option<bool>,
}

impl SaleRequest {
    /// The action's name in the audit log, and what follows the event's id there.
    pub fn describe(&self) -> (&'static str, String) {
        let action = match self.action.as_deref() {
            Some("open") => "sale.open",
            Some("pause") => "sale.pause",
            Some("resume") => "sale.resume",
            Some("close") => "sale.close",
            Some("cancel") => "sale.cancel",
            Some("retry_refunds") => "sale.retry_refunds",
            _ if self.admit_per_minute.is_none() => "sale.verification",
            _ => "sale.rate",
        };
        let rate = self.admit_per_minute;
        let change = rate.map_or(String::new(), |rate| format!(" {rate} admitted a minute"));
        let verification = match self.verify_at_turn {
            Some(true) => " verified at the turn",
            Some(false) => " verified on joining",
            None => "",
        };
        (action, change + verification)
    }
}

/// The sale after the change.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SaleAnswer {
    /// `scheduled`, `open`, `paused`, `closed` or `cancelled`.
    pub sale: Cow<'static, str>,
    /// Buyers admitted per minute; null without a waiting room.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub admit_per_minute: Option<u32>,
    /// Version of the event: every change adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub version: u64,
}

/// The values of `sale` in answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SaleState {
    Scheduled,
    Open,
    Paused,
    Closed,
    Cancelled,
    SoldOut,
}

impl SaleState {
    /// Reads the API's name of a value. A name from a later release counts as `closed`.
    pub fn of(name: &str) -> Self {
        match name {
            "scheduled" => Self::Scheduled,
            "open" => Self::Open,
            "paused" => Self::Paused,
            "cancelled" => Self::Cancelled,
            "sold_out" => Self::SoldOut,
            _ => Self::Closed,
        }
    }
}

impl SaleAnswer {
    pub fn sale(&self) -> SaleState {
        SaleState::of(&self.sale)
    }
}
