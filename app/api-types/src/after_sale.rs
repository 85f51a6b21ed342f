//! Requests and responses for transfers, returns, resale, store credit and seat changes.

use std::borrow::Cow;
use std::collections::BTreeMap;

use catalogue::{EventDetails, text};
use ledger::Timestamp;
use ledger::events::{AfterSale, Law, ReturnTerms};
use serde::{Deserialize, Serialize};

use crate::halls::PlaceView;
use crate::orders::{ExpectedPrice, Price};
use crate::questions::Question;
use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CreditList {
    /// One entry for each organizer and currency.
    pub credit: Vec<CreditView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CreditView {
    /// The credit is valid for events with this `organizer`.
    pub organizer: String,
    /// Display name of the organizer.
    pub name: String,
    /// Excludes credit that is applied to reserved seats, and credit whose payment is suspended or was charged back.
    pub balance: Price,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreditRequest {
    /// `false` removes the credit from the order.
    pub spend: bool,
}

/// A jurisdiction with laws about transferring and reselling tickets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub enum Jurisdiction {
    /// United Kingdom: no resale above the price that was paid.
    #[serde(rename = "GB")]
    UnitedKingdom,
    /// Quebec: the same, and no fee for it.
    #[serde(rename = "CA-QC")]
    Quebec,
    /// Colorado, Connecticut, Illinois, New York, Utah and Virginia: tickets can be passed on at any time, also without
    /// the shop.
    #[serde(rename = "US")]
    UnitedStates,
}

impl Jurisdiction {
    pub fn of(law: Law) -> Self {
        match law {
            Law::UnitedKingdom => Self::UnitedKingdom,
            Law::Quebec => Self::Quebec,
            Law::UnitedStates => Self::UnitedStates,
        }
    }

    pub fn law(self) -> Law {
        match self {
            Self::UnitedKingdom => Law::UnitedKingdom,
            Self::Quebec => Law::Quebec,
            Self::UnitedStates => Law::UnitedStates,
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MoveRequest {
    /// Each ticket with its new seat.
    #[schema(min_items = 1, max_items = 64)]
    pub tickets: Vec<MovedTicket>,
    /// Exchanges the tickets for this other event of the same organizer. The new seats become a new order, and `price`
    /// is the present price of the order plus the difference.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<String>,
    /// The new total of the order, as shown to the clerk; the new seats then have their own price. If it is lower, the
    /// difference is refunded. Absent: the tickets keep their price.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<ExpectedPrice>,
    /// How a higher price was paid: `cash`, `card` for a terminal that is not connected to Usher, or `transfer`.
    #[schema(pattern = "^(cash|card|transfer)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<String>,
    /// For a lower price. `false`: the part of the difference that was paid at the box office becomes a debt. Absent or
    /// `true`: the caller pays it out now, from their own till. If that payout is held, the request is refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pay_out: Option<bool>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MovedTicket {
    pub ticket_id: String,
    /// A numbered seat, which can be blocked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seat_id: Option<String>,
    /// A standing section, instead of `seat_id`.
    #[schema(max_length = 64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// Name of the ticket's new type. Absent: the type with the present name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
pub struct MoveQuery {
    /// Dry run: moves nothing, and returns the prices, or the refusal that the move would get.
    #[serde(default)]
    pub check: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MoveAnswer {
    /// Price of the order before the move. With `check`, it is the present one.
    pub before: Price,
    /// Price of the order if the new seats have their own price; null if the tickets' types are not sold there.
    /// With `event_id`, it is `before` plus the difference.
    pub after: Option<Price>,
    /// The new order of an exchange. Absent with `check`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order_id: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OfferRequest {
    /// Tickets of one event.
    #[schema(min_items = 1, max_items = 64)]
    pub ticket_ids: Vec<String>,
    /// Email address of the recipient.
    #[schema(max_length = 254)]
    pub email: String,
    /// A message for the recipient.
    #[schema(max_length = 200)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub words: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OfferedTickets {
    #[schema(min_items = 1, max_items = 64)]
    pub ticket_ids: Vec<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AcceptRequest {
    #[schema(min_items = 1, max_items = 64)]
    pub tickets: Vec<AcceptedTicket>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AcceptedTicket {
    pub ticket_id: String,
    /// Answers to the organizer's questions, by the id of the question.
    #[serde(default)]
    pub answers: BTreeMap<String, String>,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
pub struct OfferLinkQuery {
    /// The value from the link in the email.
    pub transfer: String,
}

/// A pending transfer, as the link in its email shows it.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OfferPreview {
    pub event_id: String,
    /// The sender's name, or else their email address.
    pub from: Option<String>,
    /// One entry for each ticket; null if the event has no ticket types.
    pub ticket_types: Vec<Option<String>>,
    /// Empty unless the caller is the recipient.
    pub ticket_ids: Vec<String>,
    /// The sender's message. Empty unless the caller is the recipient.
    pub words: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OfferList {
    /// Pending transfers to the caller.
    pub offers: Vec<OfferView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OfferView {
    pub ticket_id: String,
    pub event_id: String,
    /// The seat's label in the shop, or the standing section.
    pub place: String,
    /// Name of the ticket's section.
    #[serde(default)]
    pub section: String,
    /// Null in a standing section.
    pub seat_id: Option<String>,
    /// Labels and entrance of the seat. Null in a standing section.
    pub seat: Option<PlaceView>,
    /// Null if the event has no ticket types.
    pub ticket_type: Option<String>,
    /// Name or email address of the sender.
    pub from: Option<String>,
    /// End of the offer.
    pub until: String,
    /// The organizer's questions for the holder of the ticket.
    pub questions: Vec<Question>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ResaleRequest {
    /// Tickets of one event.
    #[schema(min_items = 1, max_items = 64)]
    pub ticket_ids: Vec<String>,
    /// The sum of their `resale_refund`, as shown to the holder.
    pub refund: ExpectedPrice,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ResoldTickets {
    #[schema(min_items = 1, max_items = 64)]
    pub ticket_ids: Vec<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReturnRequest {
    /// Tickets of one order.
    #[schema(min_items = 1, max_items = 64)]
    pub ticket_ids: Vec<String>,
    /// The sum of their `refund`, as shown to the holder.
    pub refund: ExpectedPrice,
    /// The same for their `refund_credit`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refund_credit: Option<ExpectedPrice>,
}

/// Rules for transfers, returns and resale. Without them, holders can transfer tickets, and only the organizer can
/// refund them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AfterSaleRules {
    /// Whether tickets can be transferred.
    #[serde(default = "yes")]
    #[schema(default = true)]
    pub pass_on: bool,
    /// Null: only the organizer can refund tickets.
    #[serde(default)]
    pub returns: Option<ReturnRules>,
    /// Resale: the seat is offered for sale, and the holder is refunded when it is sold. Null: resale is disabled.
    #[serde(default)]
    pub resale: Option<ReturnRules>,
    /// When transfers, returns and resale end, RFC 3339. Null: transfers end when a ticket is used, resale an hour
    /// before the doors open, and returns according to `returns_end_at`.
    #[serde(default)]
    #[schema(format = "date-time")]
    pub ends_at: Option<String>,
    /// When returns end, RFC 3339, unless `ends_at` is earlier. Without both, they end when the doors open, or with the
    /// event if it was created before cluster version 5. Allowed under every `law`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = "date-time")]
    pub returns_end_at: Option<String>,
    /// Rules that the law of this jurisdiction forbids are refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub law: Option<Jurisdiction>,
}

impl Default for AfterSaleRules {
    fn default() -> Self {
        Self {
            pass_on: true,
            returns: None,
            resale: None,
            ends_at: None,
            returns_end_at: None,
            law: None,
        }
    }
}

impl AfterSaleRules {
    /// `None` if the organizer has stated none.
    pub fn of(details: &EventDetails) -> Option<Self> {
        let rules = &details.after_sale;
        let is_stated = *rules != AfterSale::default() || details.returns_end_at.is_some();
        is_stated.then(|| Self {
            pass_on: !rules.is_personal,
            returns: rules.returns.map(ReturnRules::of),
            resale: rules.resale.map(ReturnRules::of),
            ends_at: Some(rules.ends_at).filter(|at| *at > Timestamp(0)).map(text::time),
            returns_end_at: details.returns_end_at.map(text::time),
            law: rules.law.map(Jurisdiction::of),
        })
    }
}

/// Refund terms for buyers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReturnRules {
    /// The part of the price that the organizer keeps, in basis points: 1000 is 10 %.
    #[schema(minimum = 0, maximum = 10000)]
    pub kept: u16,
    /// The rest is granted as credit for other events of the organizer, and no money is refunded. Not for `resale`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub as_credit: bool,
}

impl ReturnRules {
    pub fn of(terms: ReturnTerms) -> Self {
        Self {
            kept: terms.kept_share,
            as_credit: terms.as_credit,
        }
    }

    pub fn terms(self) -> ReturnTerms {
        ReturnTerms {
            kept_share: self.kept,
            as_credit: self.as_credit,
        }
    }
}

pub fn yes() -> bool {
    true
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReseatingRequest {
    /// Seats to vacate. None of them is proposed as a replacement.
    #[schema(min_items = 1, max_items = 5000)]
    pub seats: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ReseatingView {
    /// Paid orders with tickets for these seats, in the order of the seats.
    pub orders: Vec<ReseatedOrder>,
    /// Unpaid reservations of the box office. They are not moved: release them, and reserve other seats.
    pub reservations: Vec<KeptOrder>,
    /// Seats that online buyers are paying for. They become available, or need another request in a few minutes.
    #[schema(minimum = 0, maximum = 5000)]
    pub unpaid: usize,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct KeptOrder {
    pub order_id: String,
    pub number: String,
    /// As in `orders`.
    pub name: Option<String>,
    /// The requested seats that belong to this order.
    pub seats: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ReseatedOrder {
    pub order_id: String,
    /// The order number, as printed in emails and on tickets.
    pub number: String,
    /// The buyer's name, or else the email address; null without an account, or if the caller lacks the right `people`.
    pub name: Option<String>,
    /// The tickets for the named seats, and no others.
    pub tickets: Vec<ReseatedTicket>,
    /// Whether all new seats are adjacent.
    pub together: bool,
    /// The error code that explains why there is no proposal: `NOT_ENOUGH_SEATS` or `TICKET_USED`.
    pub error: Option<Cow<'static, str>>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ReseatedTicket {
    pub ticket_id: String,
    /// The present seat.
    pub from: String,
    /// The proposed one, for `seat_id` of `POST /api/v1/organizer/orders/{id}/move`. Null without a proposal.
    pub to: Option<String>,
}
