//! Requests and responses for the box office: reservations, order search, order history and tills.

use std::borrow::Cow;

use locale::Language;
use serde::{Deserialize, Serialize};

use crate::orders::{ExpectedPrice, Price, RefundPart};
use crate::reserve::{BestAvailable, StandingWant};
use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BlockingRequest {
    /// Seats to block. Held or sold seats are blocked when they become available. They leave their named block, and
    /// join that of `name`, if given.
    #[serde(default)]
    #[schema(max_items = 5000)]
    pub block: Vec<String>,
    /// Seats to unblock.
    #[serde(default)]
    #[schema(max_items = 5000)]
    pub release: Vec<String>,
    /// The named block that the request creates or changes, for example `Press`. Case is ignored. Buyers never see it.
    /// Enter no personal data.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 60)]
    pub name: Option<String>,
    /// Whether seats of `block` that are already blocked without a name join the named block too. By default they stay
    /// as they are.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub include_unnamed: bool,
    /// The RFC 3339 time at which the named block is released. An empty text removes the time. Absent: it stays as it
    /// is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub release_at: Option<String>,
    /// Releases all seats of the named block now, and removes it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub release_all: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct NamedBlockList {
    /// Sorted by name.
    pub blocks: Vec<NamedBlockView>,
}

/// Blocked seats with a name.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct NamedBlockView {
    pub name: String,
    /// Seat ids, including those of held and sold seats.
    pub seats: Vec<String>,
    /// When the seats are released. Absent: only by hand.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub release_at: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BlockingAnswer {
    /// Version of the event: every change adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub version: u64,
}

/// An unpaid reservation that has ended because its event was cancelled.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct EndedReservation {
    pub order_id: String,
    /// The order number, as printed in emails.
    pub number: String,
    /// Null if the customer gave none, or was erased.
    pub name: Option<String>,
    /// Where the email about the cancellation goes. Null: the customer gets none.
    pub email: Option<String>,
    /// The seats' labels, for example `F 12, F 13`.
    pub seats: String,
    /// The box office's notes about the order, oldest first.
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OfficeRequest {
    #[schema(format = "uuid")]
    pub event_id: String,
    /// Numbered seats, including blocked ones.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub seat_ids: Vec<String>,
    /// Places in standing sections.
    #[serde(default)]
    #[schema(max_items = 8)]
    pub general_admission: Vec<StandingWant>,
    /// The best available seats, instead of `seat_ids`. `general_admission` can then name only areas.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub best_available: Option<BestAvailable>,
    /// An unpaid order of the box office, which is cancelled if the new one is opened. The request can name its seats;
    /// if it names none, it gets them all. The new order has the ordinary prices, and no names from the earlier one.
    #[schema(format = "uuid")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replaces: Option<String>,
    /// Where the tickets are sent. Without it, they are only printed.
    #[schema(max_length = 254)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The customer. Without `email`, it is printed on the tickets that `names` leaves out.
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Names of the attendees, in the order of `seats` of the answer. They are printed on the tickets and on the door
    /// lists.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub names: Vec<String>,
    /// Language of the emails: `en` or `de`.
    #[serde(default)]
    pub language: Language,
    /// Payment deadline, RFC 3339, at most 45 days. By default ten minutes.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct FindQuery {
    /// At least two letters or digits, or a seat. Without it, the latest orders are returned.
    #[param(min_length = 2)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct FoundOrders {
    /// Whole words before their beginnings and parts; then orders of upcoming events first, and those of past ones
    /// last. Without a search text, the latest first.
    pub orders: Vec<FoundOrder>,
    /// Whether there are more.
    pub more: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct FoundOrder {
    pub order_id: String,
    /// The order number, as printed in emails and on tickets.
    pub number: String,
    pub event_id: String,
    pub event: String,
    /// When the event begins; null if it is not known.
    pub starts_at: Option<String>,
    pub time_zone: String,
    /// The same values as `status` of an order.
    pub status: Cow<'static, str>,
    /// Whether its last tickets were exchanged for another date. `status` is that of a refund then. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub exchanged: bool,
    /// The buyer's name, if they have given one.
    pub name: Option<String>,
    /// Null if the buyer has no account, or has deleted it.
    pub email: Option<String>,
    /// Recipients of transfers from this order who match the search.
    pub holders: Vec<String>,
    /// The seats' labels, for example `F 12`, or `2 × Floor` in a standing section.
    pub seats: Vec<String>,
    pub price: Price,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NoteRequest {
    /// Plain text.
    #[schema(min_length = 1, max_length = 2000)]
    pub text: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct NoteView {
    pub text: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MailToRequest {
    /// Null or empty: the buyer's own address again.
    #[schema(max_length = 254)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Language of the emails to a customer without an account: `en` or `de`.
    #[serde(default)]
    pub language: Language,
}

/// The address for emails about an order.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MailToView {
    /// Null if the order has no address at all.
    pub email: Option<String>,
    /// The address of the buyer's account, which no longer gets emails about this order; null if it is not replaced.
    pub instead_of: Option<String>,
}

impl MailToView {
    pub fn new(own: Option<String>, corrected: Option<String>) -> Self {
        match corrected {
            Some(email) => Self {
                email: Some(email),
                instead_of: own,
            },
            None => Self {
                email: own,
                instead_of: None,
            },
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OfficePayRequest {
    /// `cash`, `card` for a terminal that is not connected to Usher, `transfer`, or `free` for complimentary tickets.
    #[schema(pattern = "^(cash|card|transfer|free)$")]
    pub method: String,
    /// `price` of the order, as shown to the clerk.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<ExpectedPrice>,
    /// For a `transfer`, instead of `price`: the minor units that have arrived, at most the price. The rest becomes a
    /// discount, so no refund exceeds this amount. It requires the right `orders`.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub received: Option<u64>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SplitRequest {
    /// For a paid order.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub ticket_ids: Vec<String>,
    /// For a reservation of the box office: for each of the `tickets` of `GET /api/v1/orders/{id}/answers`, whether it
    /// is split off.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub seats: Vec<bool>,
    /// Email address of the recipient. Required for paid tickets.
    #[schema(max_length = 254)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Language of the emails: `en` or `de`.
    #[serde(default)]
    pub language: Language,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct TakingsQuery {
    #[param(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    #[param(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Takings {
    pub takings: Vec<Taken>,
}

/// Takings of one clerk with one payment method.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Taken {
    /// The person's name or email address; null for programs, and for people who have deleted their account.
    pub clerk: Option<String>,
    /// Distinguishes clerks with the same name.
    pub clerk_id: String,
    /// `cash`, `card` or `transfer`.
    pub method: Cow<'static, str>,
    /// ISO 4217.
    pub currency: String,
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub taken: u64,
    /// Minor units that the person has paid out. A refund counts at the time of its payout.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub returned: u64,
    /// Number of payments.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub payments: u32,
}

/// Fields that do not apply to the kind are left out.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct HistoryEntry {
    pub at: String,
    /// `reserved`, `paid`, `payment_declined`, `payment_cancelled`, `receipt`, `correction`, `refund_asked`,
    /// `refund_pending`, `refund_failed`, `refunded`, `mail_due`, `mail_sent`, `mail_refused`, `mail_asked`,
    /// `mail_address`, `event_changed`, `reservation_changed`, `extended`, `confirmation`, `pro_forma`,
    /// `first_answers`, `ticket_renewed`, `ticket_passed_on`, `printed`, `moved`, `names`, `answers`, `split`,
    /// `delivered_later`, `released`, `entered`, `left`, `used_again`, `note`, `ended`, `refund_owed`,
    /// `refund_reversed`, `fee_kept`, `credited`, `credit_withdrawn`, `charged_back`, `dispute_won`, `payment_failed`,
    /// `type_changed`, `exchanged_to` or `exchanged_from`. There can be others later.
    #[serde(rename = "type")]
    pub kind: Cow<'static, str>,
    /// Name or email address of the member who did it, or the name of their key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// How the order was reserved (`office` or `online`) or paid (`cash`, `card`, `transfer`, `online`, `credit`,
    /// `exchange` or `free`), or how a refund was paid out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<Cow<'static, str>>,
    /// Name of the provider's account of an online payment or refund. Absent for the default account.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_account: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<Price>,
    /// Number of a receipt or a correction.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub number: Option<String>,
    /// The seat of the scanned ticket, for example `F 12`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub door: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note_id: Option<String>,
    /// The other order of an exchange.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order_id: Option<String>,
    /// The kind of an email: `tickets`, `confirmation` (of an order whose tickets come later, or that has none),
    /// `bank_transfer`, `change` or `refund`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<Cow<'static, str>>,
    /// A note, or the `status` with which an order has ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OrderHistory {
    /// Oldest first.
    pub history: Vec<HistoryEntry>,
    /// Whether entries may be missing, because this node cannot read all of them now. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub incomplete: bool,
    pub mail_to: MailToView,
    /// Whether the box office has created the order, and possibly the buyer's account with it.
    pub by_office: bool,
    /// Whether the buyer has chosen a bank transfer at the checkout. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub by_bank_transfer: bool,
    /// Valid tickets that the buyer has transferred.
    pub passed_on: Vec<PassedOnTicket>,
    /// Refunds that the box office has to pay out, by original payment method. Absent without debts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub debts: Vec<RefundPart>,
    /// Why its debts or unfinished refunds cannot be paid now, or why nothing can be refunded. Absent if nothing is
    /// held.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub refund_holds: Vec<crate::debts::RefundHoldView>,
    /// Absent until the order is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refund_limits: Option<RefundLimitsView>,
    /// An earlier order whose tickets were exchanged for these, and whose payment has since been charged back, has
    /// failed, or was refunded in the provider's dashboard, as long as this order has not recorded its part of that or
    /// other valid tickets bear it. It is the order itself while its exchanges still bear a dispute that its own money
    /// has to cover. It is also present if the buyer has got back more than was left of the order and its exchanges
    /// together, and then names the order with the loss.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub disputed_origin: Option<String>,
    /// Name of the source that has led to the order; `other` if the name is not kept. Absent without a source.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
}

/// The highest amounts for `POST /api/v1/orders/{id}/refund`. Credit is also limited by the buyer's balance.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RefundLimitsView {
    pub amount: Price,
    pub pay_out_credit: Price,
    pub withdraw_credit: Price,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PassedOnTicket {
    pub ticket_id: String,
    /// The holder's name, or else the email address. Null if they have deleted their account.
    pub holder: Option<String>,
}

#[derive(Clone, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct ClosingsQuery {
    /// Only closings with smaller numbers.
    #[param(minimum = 0, maximum = 4294967295i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before: Option<u32>,
    #[param(minimum = 1, maximum = 1000, value_type = Option<u16>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<usize>,
    /// `json`, or a file with all closings: `xlsx`, or CSV for spreadsheet programs in English (`en`) or German (`de`).
    #[param(pattern = "^(json|xlsx|en|de)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ClosingList {
    /// The caller's takings since their last closing, by currency.
    pub open: Vec<OpenTill>,
    /// Closings of all members of the house, newest first.
    pub closings: Vec<ClosingView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ClosingRequest {
    /// Name of the till.
    #[schema(min_length = 1, max_length = 100)]
    pub till: String,
    /// ISO 4217.
    #[schema(pattern = "^[A-Z]{3}$")]
    pub currency: String,
    /// The opening float, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    pub opening: u64,
    /// The counted cash, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    pub counted: u64,
    /// The total of the card terminal, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub terminal: Option<u64>,
    #[schema(max_length = 1000)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remark: Option<String>,
    /// `seen` of the open till at the time of counting. If it has changed since, nothing is closed.
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seen: Option<String>,
}

/// The caller's takings in one currency since their last closing.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OpenTill {
    /// ISO 4217.
    pub currency: String,
    /// Time of the caller's previous closing; null if there is none.
    pub since: Option<String>,
    /// The till's name at that closing.
    pub till: Option<String>,
    /// The cash counted at that closing, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub left: Option<u64>,
    pub sums: Vec<OpenSum>,
    /// For `seen` of the closing.
    pub seen: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OpenSum {
    /// `cash`, `card` or `transfer`.
    pub method: Cow<'static, str>,
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub taken: u64,
    /// Refunds, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub returned: u64,
    /// Number of payments.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub payments: u32,
}

/// A till that was counted. All amounts are in minor units.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ClosingView {
    /// Closings of a house are numbered from 1 without gaps.
    #[schema(minimum = 1, maximum = 4294967295i64)]
    pub number: u32,
    /// Identifies the latest restore or repair before the closing, for example `9F3K`; absent if there was none. A
    /// restore loses the newest closings, so only series and number together are unique.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub series: Option<String>,
    pub at: String,
    /// The house's time zone at that time, for example `Europe/Berlin`; empty if it had none. Absent in closings of
    /// earlier releases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    /// Name or email address at that time; null for programs, and for people who have deleted their account.
    pub clerk: Option<String>,
    /// Distinguishes clerks with the same name.
    pub clerk_id: String,
    pub till: String,
    /// ISO 4217.
    pub currency: String,
    /// The opening float.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub opening: u64,
    /// By payment method. There is always an entry for cash.
    pub sums: Vec<ClosingSum>,
    pub remark: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ClosingSum {
    /// `cash`, `card` or `transfer`.
    pub method: Cow<'static, str>,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub taken: u64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub returned: u64,
    /// Number of payments.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub payments: u32,
    /// Takings less refunds; for cash, plus the opening float.
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub expected: i64,
    /// Null if it was not counted.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub counted: Option<u64>,
    /// `counted` less `expected`; negative for a shortfall.
    #[schema(minimum = -9007199254740991i64, maximum = 9007199254740991i64)]
    pub difference: Option<i64>,
}
