//! The forecast and the checks before a sale.

use serde::{Deserialize, Serialize};

use crate::schema::{IntoParams, ToSchema};

/// The numbers replace the stored ones for this answer only.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct ReadinessQuery {
    #[param(minimum = 1, maximum = 10000000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub people: Option<u32>,
    #[param(minimum = 1, maximum = 10000000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arrivals_per_minute: Option<u32>,
    #[param(minimum = 1, maximum = 10000000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub purchases_per_minute: Option<u32>,
    /// The language of the checks: one of the shop's, as a BCP 47 tag. The default is English.
    #[param(max_length = 35)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ExpectationRequest {
    /// The people who are expected at the opening.
    #[schema(minimum = 1, maximum = 10000000)]
    pub people: u32,
    /// The people whom the machine lets join in a minute, as `usher rehearse` has measured. Null: an assumed figure is
    /// used.
    #[schema(minimum = 1, maximum = 10000000)]
    #[serde(default)]
    pub arrivals_per_minute: Option<u32>,
    /// The same for purchases.
    #[schema(minimum = 1, maximum = 10000000)]
    #[serde(default)]
    pub purchases_per_minute: Option<u32>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Readiness {
    pub checked_at: String,
    pub sale: NextSale,
    pub forecast: SaleForecast,
    /// In the order `fix`, `risk`, `ready`. No verdict blocks a sale.
    pub checks: Vec<ReadyCheck>,
    /// Whether `checks` covers the shop's problems, which only the shop's admins get.
    pub has_shop_checks: bool,
}

/// The sale that opens next: a phase of the event's tour, or the event's own sale. If none is left to open, the one
/// that opened last.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NextSale {
    /// The slug of the event, or else its id.
    pub event: String,
    /// Null for the event's own sale.
    #[schema(minimum = 1, maximum = 8)]
    pub phase_number: Option<u8>,
    pub phase_name: Option<String>,
    pub opens_at: String,
    pub has_opened: bool,
    pub time_zone: Option<String>,
    /// Null if it cannot be changed: without a waiting room, in a ballot, and in a phase with codes or a list.
    pub verify_at_turn: Option<bool>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SaleForecast {
    pub people: Figure,
    /// Those that the sale can sell now.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub tickets: u64,
    /// An assumption.
    #[schema(minimum = 1, maximum = 255)]
    pub tickets_per_buyer: u32,
    /// The part of the admitted people who buy; an assumption.
    #[schema(minimum = 1, maximum = 100)]
    pub buying_percent: u32,
    /// Null without a waiting room.
    pub admitted_per_minute: Option<Figure>,
    /// Null if the limit of the house's payment account is unknown.
    pub payments_per_minute: Option<Figure>,
    /// Null without a mail server.
    pub emails_per_minute: Option<Figure>,
    pub arrivals_per_minute: Figure,
    pub purchases_per_minute: Figure,
    /// The rate that decides the time.
    pub limited_by: SaleLimit,
    /// The people who get their turn in a minute at that rate.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub people_per_minute: u64,
    /// The people who get tickets.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub buyers: u64,
    /// From the opening to the last payment. Null if the sale is not expected to sell out, or has no tickets.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub sell_out_s: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Figure {
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub value: u64,
    pub basis: Basis,
}

/// `stated`: by the organizer, a setting, or the provider's documentation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Basis {
    Measured,
    Stated,
    Assumed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SaleLimit {
    Admission,
    Payments,
    Emails,
    Machine,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReadyCheck {
    /// `mail`, `payment_rate`, `machine`, `waiting_room`, `payment_keys`, `sender_records`, `draw`, `certificate`,
    /// `backups`, `bot_protection`, or `shop` for any other problem of the shop. One can appear several times, and
    /// later releases may add others.
    pub check: String,
    pub verdict: Verdict,
    pub title: String,
    pub found: String,
    /// Further sentences; may be empty.
    pub detail: String,
    /// Empty if there is nothing to do. Text between backticks is a setting, a command or a record.
    pub remedy: String,
    /// What a node or a name server has reported, always in English.
    pub causes: Vec<String>,
}

/// A check without an answer is a `risk`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    Fix,
    Risk,
    Ready,
}
