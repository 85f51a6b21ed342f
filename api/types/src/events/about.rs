//! An event's description: times, venue, texts and settings.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::after_sale::AfterSaleRules;
use crate::events::DoorRules;
use crate::questions::Question;
use crate::receipts::Tax;

/// What people read about an event. Absent fields are unknown, or stay as they are when an event is changed. If `starts_at` moves to
/// another day, or past one of the other times, absent times keep their distance to it, as do unchanged ones in `doors` and `after_sale`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct About {
    /// When the event begins, RFC 3339.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub starts_at: Option<String>,
    /// When people are let in, RFC 3339. Doors refuse scans before.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub doors_at: Option<String>,
    /// When the event ends, RFC 3339.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub ends_at: Option<String>,
    /// When tickets are no longer sold online, RFC 3339. By default when the event begins.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub sale_ends_at: Option<String>,
    /// Name of the venue's time zone, as in `Europe/Berlin`. Times are shown in it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 64)]
    pub time_zone: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub town: Option<String>,
    /// Street and number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub address: Option<String>,
    /// Paragraphs are separated by empty lines.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 10000)]
    pub description: Option<String>,
    /// Id of a picture, see `POST /api/v1/pictures`. An empty text removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub picture: Option<String>,
    /// Who sells the tickets.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub seller: Option<String>,
    /// Youngest age at which people get in; 0 for everybody.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 99)]
    pub age_min: Option<u8>,
    /// When tickets can be returned.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 10000)]
    pub refund_rules: Option<String>,
    /// Whether people who have left may come in again with the same ticket.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub re_entry: Option<bool>,
    /// `true`: buyers who choose seats themselves cannot leave a single free one beside them, as long as other seats are possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub no_single_seats: Option<bool>,
    /// `true`: the codes of tickets change on the phones of their holders, so that a picture of a code is soon worthless. Can be chosen
    /// until the first ticket is sold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub changing_codes: Option<bool>,
    /// Doors that serve a part of the hall only, or that have times of their own. Stewards at other doors are told where to send
    /// people.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 250)]
    pub doors: Option<Vec<DoorRules>>,
    /// What the holder of each ticket is asked. The answers belong to orders, see `GET /api/v1/orders/{id}/answers`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 10)]
    pub questions: Option<Vec<Question>>,
    /// Who sells the tickets, and the tax in their prices, as receipts and invoices state it. Absent in public answers: see
    /// `GET /api/v1/events/{id}/tax`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tax: Option<Tax>,
    /// Absent: tickets can be passed on, and only the organizer returns them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_sale: Option<AfterSaleRules>,
}
