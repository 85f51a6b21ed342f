//! Waiting lists of sold-out events.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StandbyRequest {
    /// Number of tickets: 1 to `max` of `GET /api/v1/events/{id}/standby`.
    #[schema(minimum = 1, maximum = 64)]
    pub count: u8,
    /// Whether the seats must be adjacent. More than 16 are adjacent in groups of 16.
    #[serde(default)]
    pub together: bool,
    /// Whether one of them has to be a wheelchair space.
    #[serde(default)]
    pub accessible: bool,
    /// Keys or names of categories, or names of sections without a hall plan. All when absent.
    #[serde(default)]
    #[schema(max_items = 2000)]
    pub categories: Vec<String>,
}

/// The public state of an event's waiting list.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct StandbyView {
    /// Whether buyers can join now.
    pub open: bool,
    /// When the list closes; null if the event has no date.
    pub closes_at: Option<String>,
    /// Maximum number of tickets per entry.
    #[schema(minimum = 0, maximum = 64)]
    pub max: u8,
    /// Whether there are wheelchair spaces.
    pub accessible: bool,
    /// Names of the categories to choose from, or of the sections without a hall plan. If only some areas are sold out,
    /// the list has those, and a request has to name at least one of them.
    pub categories: Vec<String>,
}

/// The caller's entry on a waiting list.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct StandbyEntryView {
    pub event_id: String,
    /// Name of the event.
    pub name: String,
    #[schema(minimum = 1, maximum = 64)]
    pub count: u8,
    pub together: bool,
    pub accessible: bool,
    /// Empty: all.
    pub categories: Vec<String>,
    pub joined_at: String,
    /// `waiting`, `offered`, or `closed` if the list makes no offers at present.
    pub status: Cow<'static, str>,
    /// The caller's best possible position, which depends on the seats that become available. Null with an offer.
    #[schema(minimum = 1, maximum = 20000)]
    pub place_from: Option<u32>,
    /// The caller's worst possible position.
    #[schema(minimum = 1, maximum = 20000)]
    pub place_to: Option<u32>,
    /// The order that holds the seats, which the caller pays like any other.
    pub order_id: Option<String>,
    /// Until when the seats are reserved.
    pub until: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct StandbyEntries {
    pub entries: Vec<StandbyEntryView>,
}

/// Absent fields stay unchanged.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StandbyChange {
    /// The `version` that was read. With any other one, nothing changes and the answer is `VERSION_CONFLICT`.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_version: Option<u64>,
    /// A closed list accepts no entries and makes no offers. Existing entries keep their positions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closed: Option<bool>,
    /// How long seats are reserved for a person. Before the event, it is at most a quarter of the time until the list
    /// closes.
    #[schema(minimum = 30, maximum = 10080)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub offer_minutes: Option<u32>,
    /// How long before the event the list closes.
    #[schema(minimum = 0, maximum = 43200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closes_minutes_before: Option<u32>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct StandbyFigures {
    /// For `expected_version` of a change.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default)]
    pub version: u64,
    /// Always `true`: every event can have a waiting list.
    pub possible: bool,
    pub closed: bool,
    #[schema(minimum = 30, maximum = 10080)]
    pub offer_minutes: u64,
    #[schema(minimum = 0, maximum = 43200)]
    pub closes_minutes_before: u64,
    /// When the list closes; null if the event has no date.
    pub closes_at: Option<String>,
    /// Number of waiting buyers.
    #[schema(minimum = 0, maximum = 20000)]
    pub people: usize,
    /// Number of tickets that they have requested.
    #[schema(minimum = 0, maximum = 320000)]
    pub tickets: usize,
    /// Buyers for whom seats are reserved now.
    #[schema(minimum = 0, maximum = 20000)]
    pub offered: usize,
    /// Offers that were made.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub offers: u32,
    /// Tickets that were sold through the list.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub sold: u32,
    /// With `list_from`: up to 100 people, in the order in which they joined.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub list: Option<Vec<StandbyPerson>>,
    /// The value of `list_from` for the next page. Absent on the last one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 20000)]
    pub next: Option<usize>,
}

#[derive(Clone, Default, Serialize, Deserialize, IntoParams)]
pub struct FiguresQuery {
    /// Lists the entries from this position on. Requires the right `people`.
    #[param(minimum = 1, maximum = 20000, value_type = Option<u16>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub list_from: Option<usize>,
}

/// An entry of a waiting list, as the house sees it.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct StandbyPerson {
    /// Position by the time of joining. Offers go to the first person whose request fits the seats.
    #[schema(minimum = 1, maximum = 20000)]
    pub position: usize,
    /// Null if the account has none.
    pub name: Option<String>,
    /// Null for a buyer without an account.
    pub email: Option<String>,
    #[schema(minimum = 1, maximum = 64)]
    pub count: u8,
    pub together: bool,
    pub accessible: bool,
    /// Empty: all.
    pub categories: Vec<String>,
    pub joined_at: String,
    /// Until when seats are reserved for the person. Null without an offer.
    pub offered_until: Option<String>,
}

/// The values of `status` of an entry in a waiting list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StandbyState {
    Waiting,
    Offered,
    Closed,
}

impl StandbyState {
    /// Reads the API's name of a value. A name from a later release counts as `closed`.
    pub fn of(name: &str) -> Self {
        match name {
            "waiting" => Self::Waiting,
            "offered" => Self::Offered,
            _ => Self::Closed,
        }
    }
}

impl StandbyEntryView {
    pub fn state(&self) -> StandbyState {
        StandbyState::of(&self.status)
    }
}
