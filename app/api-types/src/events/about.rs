//! An event's description: times, venue, texts and settings.

use serde::{Deserialize, Serialize};

use crate::after_sale::AfterSaleRules;
use crate::events::DoorRules;
use crate::questions::Question;
use crate::receipts::Tax;
use crate::schema::ToSchema;

/// Public details of an event. Absent fields are unknown, or stay unchanged when an event is changed. If `starts_at`
/// moves to another day, or past one of the other times, absent times keep their offset from it, as do unchanged ones
/// in `doors` and `after_sale`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct About {
    /// When the event begins, RFC 3339.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub starts_at: Option<String>,
    /// When the doors open, RFC 3339. Earlier scans are refused.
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
    /// Name of the venue's time zone, for example `Europe/Berlin`. Times are shown in it.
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
    /// Markdown. Line breaks are kept, and HTML is shown as text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 10000)]
    pub description: Option<String>,
    /// Id of a picture, see `POST /api/v1/pictures`. An empty string removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub picture: Option<String>,
    /// Name of the seller.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub seller: Option<String>,
    /// Minimum age; 0 for no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 99)]
    pub age_min: Option<u8>,
    /// The refund policy.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 10000)]
    pub refund_rules: Option<String>,
    /// For each original text, its translations by language: `{"Reduced": {"fr": "Tarif réduit"}}`. They apply to the
    /// name, descriptions, refund policy, ticket types, areas, tiers, days, questions and options with exactly this
    /// wording. A request adds to the stored translations, and an empty one removes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<std::collections::BTreeMap<String, std::collections::BTreeMap<String, String>>>)]
    pub translations: Option<crate::translations::Translations>,
    /// `true`: only the event's link finds it. Public lists and the pages of other events leave it out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unlisted: Option<bool>,
    /// Whether re-entry with the same ticket is allowed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub re_entry: Option<bool>,
    /// `true`: buyers who choose seats cannot leave a single available seat beside them, as long as other seats are
    /// possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub no_single_seats: Option<bool>,
    /// `true`: ticket codes rotate on the holders' phones, so that a screenshot soon becomes invalid. Can be set until
    /// the first ticket is sold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub changing_codes: Option<bool>,
    /// `true` protects against resale, together with ID checks at the door: each ticket needs a name, which only the
    /// box office can change after the purchase; transfers are off and resale is on; and buyers get their codes two
    /// hours before the doors open. Can be set until the first ticket is sold. While it is on, `questions` and
    /// `after_sale` that contradict it are refused. `false` unlocks the names, allows transfers unless the request has
    /// `after_sale`, and delivers the tickets.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resale_protection: Option<bool>,
    /// Whether ticket holders get a reminder by email at 10:00 on the day before the event. New events have it. Answers
    /// have this field only if it is `false`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reminder: Option<bool>,
    /// Doors that serve only a part of the hall, or that have their own times. Scanners at other doors show the correct
    /// door.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 250)]
    pub doors: Option<Vec<DoorRules>>,
    /// Questions for the holder of each ticket. The answers belong to orders, see `GET /api/v1/orders/{id}/answers`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 10)]
    pub questions: Option<Vec<Question>>,
    /// The seller and the tax in the prices, as receipts and invoices state them. Absent in public answers: see `GET
    /// /api/v1/events/{id}/tax`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tax: Option<Tax>,
    /// Absent: tickets can be transferred, and only the organizer can refund them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_sale: Option<AfterSaleRules>,
}
