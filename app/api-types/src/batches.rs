//! Requests and answers of the batch routes: reseating, guest lists and series of dates.
//!
//! A batch is validated as a whole and then carried out item by item. Its answer has one entry per item, in the order
//! of the request.

use locale::Language;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::orders::OrderView;
use crate::problem::{Code, Problem};
use crate::schema::ToSchema;

pub const MOVED_ORDERS_MAX: usize = 5_000;
/// Tickets of one guest list.
pub const GUESTS_MAX: usize = 200;
pub const TICKETS_PER_GUEST_MAX: usize = ledger::limits::SEATS_PER_LEG_MAX;
pub const DATES_MAX: usize = 60;
pub const KEY_CHARS_MAX: usize = 255;

/// `done`; `refused`: see `refusal`; `unfinished`: the request timed out or the outcome is unknown, so repeat it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ItemStatus {
    Done,
    Refused,
    Unfinished,
}

/// The refusal of one item of a batch, with the fields of a problem document.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ItemRefusal {
    /// The HTTP status with which a request for this item alone is refused.
    #[schema(minimum = 400, maximum = 599)]
    pub status: u16,
    /// The stable error code.
    pub error: String,
    pub detail: String,
    /// The offending field of the order, move or event; null if there is none.
    pub field: Option<String>,
    /// What is wrong with that field, as in a problem document.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>)]
    pub cause: Option<Value>,
}

impl ItemRefusal {
    pub fn of(problem: &Problem) -> Self {
        let code = problem.code();
        let (field, detail) = problem.field_and_detail();
        Self {
            status: code.status.as_u16(),
            error: code.error.to_owned(),
            detail: detail.to_owned(),
            field: field.map(str::to_owned),
            cause: problem.cause().cloned(),
        }
    }

    /// `None` for a code that this client lacks.
    pub fn code(&self) -> Option<Code> {
        Code::named(&self.error)
    }
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReseatingApplyRequest {
    /// Seats to vacate. They are blocked before any order is moved.
    #[schema(min_items = 1, max_items = 5000)]
    pub seats: Vec<String>,
    /// Each order at most once.
    #[schema(max_items = 5000)]
    pub orders: Vec<OrderMove>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OrderMove {
    pub order_id: String,
    /// They keep their price. More than 16 are moved in several steps.
    #[schema(min_items = 1, max_items = 64)]
    pub tickets: Vec<TicketMove>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TicketMove {
    pub ticket_id: String,
    /// The new seat, which must not be one of `seats`.
    pub seat_id: String,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReseatingApplyAnswer {
    /// In the order of the request.
    pub orders: Vec<OrderMoveResult>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OrderMoveResult {
    pub order_id: String,
    pub status: ItemStatus,
    /// Null if the order was moved, or was not attempted.
    pub refusal: Option<ItemRefusal>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GuestListRequest {
    #[schema(min_items = 1, max_items = 200)]
    pub guests: Vec<GuestRequest>,
    /// One numbered seat for each ticket, in the order of the guests. Blocked seats are allowed. Absent: the best
    /// available seats.
    #[serde(default)]
    #[schema(max_items = 200)]
    pub seat_ids: Vec<String>,
    /// Without `seat_ids`: names of the sections to choose from; all when absent. Standing sections are used only if
    /// none of them has numbered seats.
    #[serde(default)]
    #[schema(max_items = 2000)]
    pub sections: Vec<String>,
    /// Language of the emails: `en` or `de`.
    #[serde(default)]
    pub language: Language,
    /// Requests of one caller with the same value share their orders. So a later one can add guests at the end of the
    /// list. By default the `Idempotency-Key`.
    #[schema(min_length = 1, max_length = 255)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub batch_key: Option<String>,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GuestRequest {
    /// It is printed on the ticket.
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    /// Where the ticket is sent. Without it, the box office prints the ticket.
    #[schema(max_length = 254)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Number of tickets with this name; 1 if absent. A list has at most 200 tickets.
    #[schema(minimum = 1, maximum = 16)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quantity: Option<u8>,
}

impl GuestRequest {
    pub fn tickets(&self) -> usize {
        self.quantity.map_or(1, usize::from)
    }
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct GuestListAnswer {
    /// One order for each guest with an email address, and one for up to 16 tickets of consecutive guests without.
    pub orders: Vec<GuestOrderResult>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct GuestOrderResult {
    /// Index in `guests` of the order's first guest, from 0.
    #[schema(minimum = 0, maximum = 199)]
    pub first_guest: usize,
    #[schema(minimum = 1, maximum = 16)]
    pub guest_count: usize,
    pub status: ItemStatus,
    /// The order with its tickets; null unless `status` is `done`.
    pub order: Option<OrderView>,
    /// Null if the tickets were issued, were not attempted, or are still being issued.
    pub refusal: Option<ItemRefusal>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SeriesRequest {
    /// Start times of the copies, RFC 3339, without duplicates. All other times keep their offset from the start.
    #[schema(min_items = 1, max_items = 60)]
    pub dates: Vec<String>,
    /// When all their sales open, RFC 3339. By default, each has the same offset from its start as in the copied event.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub opens_at: Option<String>,
    /// Whether the copies are published. Otherwise they stay drafts.
    #[serde(default)]
    pub publish: bool,
    /// The copies become nights of this event's tour, as with `night_of` of a new event. Otherwise they belong to no
    /// tour.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub night_of: Option<String>,
    /// Requests with the same value share their drafts and events, date by date. So a later one can add dates or
    /// publish the drafts. By default the `Idempotency-Key`.
    #[schema(min_length = 1, max_length = 255)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub batch_key: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SeriesAnswer {
    /// In the order of the request.
    pub dates: Vec<DateResult>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DateResult {
    pub starts_at: String,
    pub status: ItemStatus,
    /// The draft of a date that is not published, also if publishing it was refused; otherwise null.
    pub draft_id: Option<String>,
    /// Null unless the date is published.
    pub event_id: Option<String>,
    /// Null if the date is done, or was not attempted.
    pub refusal: Option<ItemRefusal>,
}
