//! The recent figures of a sale, and the verdict about them.

use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

/// The online sale in the last five minutes. While an event sells in phases, the figures are those of all nights.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SaleHealth {
    /// The beginning of the period. It is less than five minutes ago if the answering node has just been restarted.
    pub from: String,
    /// People who were admitted; null without a waiting room.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub admitted: Option<u64>,
    /// New reservations.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub reserved: u64,
    /// Orders that were paid, or whose buyers chose a bank transfer.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub paid: u64,
    /// Declined payments. The repeated attempts of a buyer count once.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub declined: u64,
    /// The present wait for a sign-in code, in the whole shop; null without a mail server.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub code_wait_s: Option<u64>,
    /// Requests that bot limits have refused, in the whole shop.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub refused: u64,
    /// Null while the sale works. Resellers are reported in `attention`, as `suspicious_orders`.
    pub trouble: Option<Trouble>,
}

/// The values of `cause` in a [`Trouble`]. The first one that fits is named.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TroubleCause {
    FailedNode,
    DeclinedPayments,
    SlowCodes,
    BotLimits,
    NoReservations,
    Unknown,
}

/// An alert about a sale that does not work. During a pause, its figures include the minutes before the pause.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Trouble {
    /// The likely cause: `failed_node`, `declined_payments`, `slow_codes`, `bot_limits`, `no_reservations` or
    /// `unknown`.
    #[schema(value_type = String)]
    pub cause: TroubleCause,
    /// Whether fewer than a quarter of the admitted people, or of the payments, succeed.
    pub is_stalled: bool,
    /// The time of the latest payment, or without one the beginning of the trouble's figures.
    pub unpaid_since: String,
    /// Payments that the provider has authorized in the last three minutes.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub authorized: u64,
    /// Payments that it has declined in that time. The repeated attempts of a buyer count once.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub declined: u64,
    /// For `declined_payments`: the provider's reason for the latest one, if it has given one.
    pub decline_reason: Option<String>,
    /// For `declined_payments`: the provider of the house's first account, such as `stripe` or `adyen`.
    pub provider: Option<String>,
    /// For `failed_node`: when it failed.
    pub node_failed_at: Option<String>,
}
