//! Postponement of an event, and its preview.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

/// The longest reason for a postponement, in characters.
pub const REASON_CHARS_MAX: usize = 500;

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PostponeRequest {
    /// The new start of the event, or of its first day. It can be earlier than the present one.
    #[schema(format = "date-time")]
    pub starts_at: String,
    /// Plain text for the email to ticket holders.
    #[schema(max_length = 500)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Whether an optional time moves, by its `id`. The others keep their default.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(required = false)]
    pub moves: BTreeMap<String, bool>,
    /// The result that a preview has shown for each time, by its `id`: `moved_at` if it moves, or else `at`. If the
    /// result would differ, the answer is `VERSION_CONFLICT`. With it, a repeated request moves no time twice.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(required = false)]
    pub expected: BTreeMap<String, String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Postponement {
    /// Version of the event: every change adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub version: u64,
    /// The event's schedule, its other future times, and the ends of sales and returns that have passed.
    pub times: Vec<EventTime>,
    /// Only in a preview.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notified: Option<NotifiedPeople>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EventTime {
    /// An opaque key for `moves` and `expected`.
    pub id: String,
    pub kind: TimeKind,
    /// The name of the day, door, area, tier, phase, block or promo code; empty for a time of the whole event.
    pub name: String,
    /// The time before the postponement. Of several orders, it is the earliest deadline.
    pub at: String,
    /// The time if it moves; null if it cannot move.
    pub moved_at: Option<String>,
    pub moves: bool,
    /// Whether the request decides if it moves.
    pub optional: bool,
    /// Whether it would change places with a time that it has to precede or follow. The postponement is then refused.
    pub conflicts: bool,
    /// The number of orders with this deadline or a later one; 0 for a time of the event.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub orders: u32,
}

/// The meaning of a time. `transfers_end` also ends returns and resale. `earlier_returns_end` applies to orders that
/// were bought under an earlier deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum TimeKind {
    Starts,
    Ends,
    DayStarts,
    DayEnds,
    DoorsOpen,
    DoorOpens,
    DoorCloses,
    SaleOpens,
    SaleEnds,
    AreaOpens,
    TierEnds,
    AreaEnds,
    BlockRelease,
    VoucherOpens,
    VoucherEnds,
    BallotCloses,
    PhaseOpens,
    PhaseEnds,
    BankTransferEnds,
    BankTransfersDue,
    ReservationsDue,
    TransfersEnd,
    ReturnsEnd,
    EarlierReturnsEnd,
}

impl TimeKind {
    /// Whether it is a time of the event's days and doors, which always move.
    pub fn is_schedule(self) -> bool {
        matches!(
            self,
            Self::Starts
                | Self::Ends
                | Self::DayStarts
                | Self::DayEnds
                | Self::DoorsOpen
                | Self::DoorOpens
                | Self::DoorCloses
        )
    }
}

/// The people who get an email about a postponement. Each person is counted once.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct NotifiedPeople {
    /// Buyers of paid orders, and holders of transferred tickets.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub holders: u32,
    /// Other buyers with an unpaid bank transfer.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub bank_transfers: u32,
    /// Other customers with a box office reservation.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub reservations: u32,
    /// Paid orders and reservations whose customers get no email.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub orders_without_email: u32,
}
