//! Reservations of the box office, also for groups: their tickets, changes and pro forma invoices.

use std::borrow::Cow;

use locale::Language;
use serde::{Deserialize, Serialize};

use crate::orders::Price;
use crate::receipts::{Address, ProFormaView};
use crate::reserve::StandingWant;
use crate::schema::{IntoParams, ToSchema};

/// Identical tickets of a reservation.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReservedTickets {
    /// Name of the ticket type. Absent: the ordinary one; in a change, complimentary tickets then keep their types.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
    #[schema(minimum = 0, maximum = 64)]
    pub count: u8,
    /// Whether they cost nothing, for example for teachers.
    #[serde(default)]
    pub complimentary: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReservationRequest {
    /// 1 to 64 tickets in all.
    #[schema(min_items = 1, max_items = 64)]
    pub tickets: Vec<ReservedTickets>,
    /// One numbered seat for each ticket, also blocked ones. Empty: the best seats together, in adjacent rows if
    /// necessary.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub seat_ids: Vec<String>,
    /// Names of the sections in which to search, also standing ones. Empty: all.
    #[serde(default)]
    #[schema(max_items = 2000)]
    pub sections: Vec<String>,
    /// The customer or the group. Without `email`, it is printed on the tickets.
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    #[schema(max_length = 254)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Language of the customer's emails and documents.
    #[serde(default)]
    pub language: Language,
    /// Payment deadline, at most 45 days from now. A time after the event becomes its end.
    #[schema(format = "date-time")]
    pub until: String,
    /// Whether a customer with an email address gets a confirmation.
    #[serde(default)]
    pub send_email: bool,
}

/// Absent fields stay unchanged.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReservationChange {
    /// Another event of the same house, with the same currency. The reservation gets the same seats there if they are
    /// available.
    #[schema(format = "uuid")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
    /// All tickets after the change, without extras. Further ones get adjacent seats; with fewer, the last seats are
    /// released.
    #[schema(min_items = 1, max_items = 64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tickets: Option<Vec<ReservedTickets>>,
    /// One numbered seat for each ticket.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub seat_ids: Vec<String>,
    /// Alternatively, the best adjacent seats in one of these sections.
    #[serde(default)]
    #[schema(max_items = 2000)]
    pub sections: Vec<String>,
    /// Whether the reservation's `extras` are removed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub without_extras: bool,
    /// A later deadline, at most 45 days from now. A time after the event becomes its end. It also renews an expired
    /// reservation.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// Whether a customer with an email address gets a confirmation, also if nothing changes.
    #[serde(default)]
    pub send_email: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ReservationView {
    /// Other seats, tickets or another event give the reservation a new id.
    pub order_id: String,
    /// The order number, which stays.
    pub number: String,
    pub event_id: String,
    /// The same values as `status` of an order.
    pub status: Cow<'static, str>,
    pub until: String,
    /// Null if it is not known, or if the caller may not see the customer.
    pub name: Option<String>,
    /// As `name`.
    pub email: Option<String>,
    /// One entry per row, for example `Stalls F: 1-14`, or `28 × Floor` in a standing section.
    pub seats: Vec<String>,
    /// The admission tickets. If there are none, the units of the first extra.
    pub tickets: Vec<ReservedTickets>,
    /// The extras and donations beside `tickets`. A change keeps them. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub extras: Vec<StandingWant>,
    pub price: Price,
    /// Oldest first. Empty if the caller may not see the customer.
    pub invoices: Vec<ProFormaView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ReservationList {
    /// The 2,000 that expire first, in that order.
    pub reservations: Vec<ReservationView>,
    /// Whether there are more.
    pub more: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ProFormaRequest {
    /// The recipient, also of the invoice after the payment.
    pub address: Address,
    /// By default and at the latest the end of the reservation.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due_at: Option<String>,
    /// By default those of the house.
    #[schema(min_length = 1, max_length = 500)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bank_details: Option<String>,
    /// Language of the document, if the customer has no email address and therefore no language.
    #[serde(default)]
    pub language: Language,
    /// Whether a customer with an email address gets the confirmation with this invoice.
    #[serde(default)]
    pub send_email: bool,
}

#[derive(Clone, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct DocumentQuery {
    /// Number of a pro forma invoice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub invoice: Option<String>,
    /// Language of the confirmation for a customer without an email address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
}
