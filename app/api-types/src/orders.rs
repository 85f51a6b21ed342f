//! Orders: their views, payments, refunds, ticket types and answers to questions.

use std::borrow::Cow;
use std::collections::BTreeMap;

use catalogue::EventRecord;
use serde::{Deserialize, Serialize};

use crate::area_kind::AreaKind;
use crate::bank_account::BankAccount;
use crate::halls::PlaceView;
use crate::questions::Question;
use crate::schema::{IntoParams, ToSchema};

/// `price` of an order, as shown to the buyer.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ExpectedPrice {
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub amount: u64,
    /// ISO 4217; absent: that of the event.
    #[schema(pattern = "^[A-Z]{3}$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PayRequest {
    /// The provider's opaque token for a card, a wallet, ... Needed unless the order costs nothing, or the provider has
    /// a page of its own (`adyen`).
    #[schema(pattern = "^[!-~]{1,128}$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<String>,
    /// `price` of the order, as shown to the buyer. If the order has another price now, nothing is charged, and the
    /// answer is `PRICE_CHANGED`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<ExpectedPrice>,
    /// The account at a payment provider to which the token belongs: `payment_account` of the order. Without it, the
    /// account `default`, or the house's first account if the house does not use that one.
    #[schema(max_length = 24)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PayAnswer {
    /// `paid`; `processing`: repeat the request; `action_required`: the buyer has to confirm the payment. After
    /// `DELETE` also `pending`: the order can be paid with another method.
    pub status: Cow<'static, str>,
    /// Empty until the order is paid.
    pub ticket_ids: Vec<String>,
    /// The action that the buyer has to take; null unless `status` is `action_required`.
    pub action: Option<BuyerActionView>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ResumeRequest {
    /// The value that the provider's page returned to the buyer's browser: `sessionResult` with `adyen`. With `stripe`
    /// and `sandbox` it is empty, and may have 128 characters.
    #[serde(default)]
    #[schema(pattern = "^[!-~]{0,8192}$")]
    pub proof: String,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RefundRequest {
    /// The tickets to refund; absent: all that are valid.
    #[schema(min_items = 1, max_items = 64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket_ids: Option<Vec<String>>,
    /// `true`: the failed refunds of this order (`GET /api/v1/events/{id}/refunds`) are not retried and its debts end,
    /// because you refund them with another method, for example by bank transfer. Nothing else is refunded, and no till
    /// changes. It is checked like a payout.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub paid_otherwise: bool,
    /// With `paid_otherwise`: overrides the same holds as in a payout, for example to close a debt that a chargeback
    /// has paid.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub despite_dispute: bool,
    /// The total fee that the organizer retains for these tickets.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fee: Option<ExpectedPrice>,
    /// Refunds this amount instead of tickets, which stay valid. It comes from retained fees first; the rest is
    /// deducted from later refunds. It requires an `Idempotency-Key`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<ExpectedPrice>,
    /// Withdraws credit that this order has granted, instead of refunding tickets. It requires an `Idempotency-Key`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub credit: Option<CreditRefund>,
    /// `false`: money that the box office has taken becomes a debt. Absent or `true`: the caller pays it out now, from
    /// their own till. It always becomes a debt if its payout is held; the `parts` of the answer say so.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pay_out: Option<bool>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreditRefund {
    pub action: CreditAction,
    pub amount: ExpectedPrice,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum CreditAction {
    /// The credit becomes money again, and is refunded the way it was paid.
    PayOut,
    /// The organizer keeps the money.
    Withdraw,
}

#[derive(Clone, Default, Serialize, Deserialize, IntoParams)]
pub struct RefundQuery {
    /// Dry run: refunds nothing, and returns status 200 with the parts.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub check: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RefundAnswer {
    /// The same values as `status` of an order. With `check`, it is the present one.
    pub status: Cow<'static, str>,
    /// The refunds that this request causes, by payment method. Absent if no money moves, and with `paid_otherwise`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub parts: Vec<RefundPart>,
}

/// The part of a refund that uses one payment method.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RefundPart {
    /// `online`, `cash`, `card`, `transfer` or `credit`.
    pub method: Cow<'static, str>,
    pub amount: Price,
    /// `pending`: the payment provider carries it out. `paid_out`: the caller pays it from their till. `owed`: a clerk
    /// pays it out later. `credited`: it is added to the buyer's credit.
    pub state: Cow<'static, str>,
}

/// A reserved seat, or places in a standing section.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(untagged)]
pub enum SeatView {
    Numbered(NumberedSeat),
    Standing(StandingPlaces),
}

// Types of their own, because generators of clients do not understand their members inside `oneOf`.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct NumberedSeat {
    /// `<section>-<row>-<number>`.
    pub seat_id: String,
    pub section: String,
    /// Counts from 1 at the front.
    #[schema(minimum = 1, maximum = 65535)]
    pub row: u16,
    /// Counts from 1.
    #[schema(minimum = 1, maximum = 65535)]
    pub number: u16,
    #[serde(flatten)]
    pub place: PlaceView,
    /// Null if the event has no ticket types.
    pub ticket_type: Option<String>,
    /// Whether the whole price of the ordinary `ticket_type` is waived. Show "Complimentary" instead of its name.
    /// Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub complimentary: bool,
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price: u64,
    /// Discount from a promo code, in minor units. Absent if it is 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    #[schema(minimum = 0, maximum = 9007199254740991i64, required = false)]
    pub discount: u64,
    /// The amount paid with credit in addition to `price`, in minor units. Absent if it is 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    #[schema(minimum = 0, maximum = 9007199254740991i64, required = false)]
    pub credit: u64,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct StandingPlaces {
    pub section: String,
    /// Name of the area of which the section is a tier. Absent for other sections, as `kind`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub area: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<AreaKind>,
    #[schema(minimum = 1, maximum = 64)]
    pub count: u8,
    /// The door that leads to the section; null if it is not known.
    pub entrance: Option<String>,
    /// Null if the event has no ticket types.
    pub ticket_type: Option<String>,
    /// Whether the whole price of the ordinary `ticket_type` is waived. Show "Complimentary" instead of its name.
    /// Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub complimentary: bool,
    /// Price of one place, in minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub price: u64,
    /// Discount from a promo code on one place, in minor units. Absent if it is 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    #[schema(minimum = 0, maximum = 9007199254740991i64, required = false)]
    pub discount: u64,
    /// The amount paid with credit in addition to `price`, in minor units. Absent if it is 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    #[schema(minimum = 0, maximum = 9007199254740991i64, required = false)]
    pub credit: u64,
}

fn is_zero(amount: &u64) -> bool {
    *amount == 0
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct ShowQuery {
    #[param(pattern = "^(local|linearizable)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consistency: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TicketTypesRequest {
    /// The name of a ticket type for each seat, in the order of the order's seats. Each place in a standing section
    /// counts as a seat.
    #[schema(min_items = 1, max_items = 64)]
    pub types: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct Price {
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
}

/// The event's currency, ISO 4217.
pub fn currency(record: &EventRecord) -> String {
    let letters = record.plan.rules.currency;
    letters.into_iter().map(char::from).collect()
}

impl Price {
    /// `amount` in the event's currency.
    pub fn of(record: &EventRecord, amount: u64) -> Self {
        let currency = currency(record);
        Self { amount, currency }
    }
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OrderView {
    pub order_id: String,
    pub event_id: String,
    /// `pending`, `processing`, `action_required`, `paid`, `failed`, `expired`, `cancelled` or `refunded`.
    pub status: Cow<'static, str>,
    /// Whether its last tickets were exchanged for another date. `status` is that of a refund then. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub exchanged: bool,
    /// When the hold expires; null once the order has ended.
    pub held_until: Option<String>,
    /// Empty once the order has ended.
    pub seats: Vec<SeatView>,
    /// 0 until all seats are held, which takes a moment if they belong to several sections.
    pub price: Price,
    /// Payments and refunds. Only in the answer to `GET`, and absent if nothing was paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub money: Option<MoneyView>,
    /// Chargebacks and payments that failed after the sale, oldest first. Only in the answer to `GET`, and absent if
    /// there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub disputes: Vec<DisputeView>,
    /// Movements of money whose outcome is open. While there is one, the tickets admit, but returns, resales,
    /// exchanges, refunds and payouts are refused with `PAYMENT_SUSPENDED`. Only in the answer to `GET`, and absent if
    /// there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub suspensions: Vec<SuspensionView>,
    /// Absent without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voucher: Option<OrderVoucher>,
    /// Absent if the order has neither used nor granted credit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub credit: Option<OrderCreditView>,
    /// Number of the reserved seats that are resale tickets. Only in the answer to `GET`, and absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 64)]
    pub resold_seats: Option<u8>,
    /// Whether it is an unpaid reservation that the box office has made. Only in the answer to `GET`, and absent if
    /// not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub reserved_by_office: bool,
    /// Present while the order waits for a bank transfer, and after it has expired without one. Only in the answers to
    /// `GET` and to the choice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bank_transfer: Option<BankTransferView>,
    /// The deadline that the order would get if its buyer chose a bank transfer now. Only in the answer to `GET`, and
    /// absent if that is not possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bank_transfer_until: Option<String>,
    /// Empty until the order is paid.
    pub ticket_ids: Vec<String>,
    /// Tickets that were returned or resold while the order kept others. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub returned_ticket_ids: Vec<String>,
    /// The account at which a new payment should begin now, or at which the buyer has to act. Only in the answer to the
    /// buyer's `GET`, and absent if the cluster has only one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_account: Option<String>,
    /// Remaining payment attempts.
    #[schema(minimum = 0, maximum = 255)]
    pub attempts_left: u8,
    /// The action that the buyer has to take; null unless `status` is `action_required`, and for all callers but the
    /// buyer.
    pub action: Option<BuyerActionView>,
    /// When the buyer can reserve seats for the event again, after too many unpaid orders. Absent if that is possible
    /// now, and for everyone but the buyer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paused_until: Option<String>,
    /// The latest email about the order: `none`, `due`, `sent`, or `undeliverable` if the buyer has no address or the
    /// mail server refuses it.
    pub mail: Cow<'static, str>,
}

/// How to transfer the order's `price`, which has to arrive by its `held_until`.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BankTransferView {
    /// A creditor reference (ISO 11649), without spaces. It stays when the box office changes or renews the order.
    pub reference: String,
    /// Absent if the order has expired, or if the house has removed its account.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account: Option<BankAccount>,
    /// The content of a QR code for banking apps (EPC069-12). Only with `account`, and in euro.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub qr_text: Option<String>,
}

/// The payments and refunds of an order.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct MoneyView {
    /// Includes tickets that were returned since. Excludes `failed`.
    pub paid: Price,
    /// Refunds that are complete, pending or owed. The organizer can keep a part of the price of returned tickets.
    pub returned: Price,
    /// The part of `returned` that the buyer's bank has rejected, for example because the card was closed. Absent if it
    /// is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stuck: Option<Price>,
    /// The part of `returned` that the payment provider still has to carry out. Absent if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pending: Option<Price>,
    /// The part of `returned` that the box office has to pay out. Absent if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub owed: Option<Price>,
    /// The part of `returned` that the box office has paid out, or that the organizer has paid in another way. Absent
    /// if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paid_out: Option<Price>,
    /// The part of `returned` that has paid for tickets of another event in an exchange. Absent if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exchanged: Option<Price>,
    /// Charged back by the buyer's bank after a dispute; not a part of `returned`. Absent if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub charged_back: Option<Price>,
    /// A debit that has bounced after the sale. Absent if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failed: Option<Price>,
    /// Retained by the organizer for returned tickets. Absent if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fees: Option<Price>,
}

/// A chargeback, or a payment that has failed after the sale.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct DisputeView {
    /// `charged_back`: the bank has taken the money, and the dispute is open or lost. `won`: the organizer has the
    /// money again. `bounced`: the debit has failed.
    pub status: Cow<'static, str>,
    pub amount: Price,
    /// The payment provider's code, for example `fraudulent`.
    pub reason: String,
    /// When it was first reported.
    pub at: String,
}

/// A movement of money that suspends the payment of an order.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SuspensionView {
    /// `capture_failed`, `refund_failed`: the payment provider is repeating the movement, for up to ten days.
    /// `bank_debit`: a clerk has to decide about a debit on the bank statement.
    /// `exchange`: the event was cancelled, and the money is going back to the payment of the order from which an
    /// exchange has brought it.
    pub cause: Cow<'static, str>,
    pub amount: Price,
    /// The payment provider's text. Empty for the buyer.
    pub reason: String,
    /// When the suspension began.
    pub since: String,
}

/// Credit that an order has used and granted.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OrderCreditView {
    /// Credit used for its seats, in addition to the money.
    pub spent: Price,
    /// Added to the credit after the sale, for tickets that were returned or got cheaper seats.
    pub granted: Price,
}

/// The voucher that an order uses.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OrderVoucher {
    pub code: String,
    /// The discount on all seats, in minor units. `price` is the remainder.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub discount: u64,
    /// Tickets to which it applies.
    #[schema(minimum = 0, maximum = 64)]
    pub tickets: u32,
    /// The seats could not be reserved without it, so it can be neither removed nor replaced.
    pub required: bool,
}

/// The buyer has to confirm the payment before it is authorized, for example with their bank (3-D Secure).
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct BuyerActionView {
    /// URL of the confirmation page, which redirects back to the order's page in the shop.
    pub url: String,
    /// The payment is cancelled if the buyer has not acted by then.
    pub until: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct OrderStatusAnswer {
    /// The same values as `status` of an order.
    pub status: Cow<'static, str>,
}

#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct AnswersView {
    /// The questions for each ticket; empty if there are none.
    pub questions: Vec<Question>,
    /// The seats that the order has, in the order of its `seats`, and one for each place in a standing section.
    pub tickets: Vec<TicketAnswers>,
    /// The questions that are asked once per order. Absent if there are none, and for the recipient of a transfer.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub order_questions: Vec<Question>,
    /// The answers to `order_questions`, by the id of the question.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(required = false)]
    pub order: BTreeMap<String, String>,
    /// Whether all answers that the payment requires are present.
    pub complete: bool,
    /// Whether only the box office can change the names on the tickets. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub names_locked: bool,
}

#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct TicketAnswers {
    /// Absent until the order is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket_id: Option<String>,
    /// The buyer has transferred the ticket, and can no longer change its name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub transferred: bool,
    /// The seat's label, for example `F 12`. Null in a standing section.
    pub seat: Option<String>,
    /// The part of the hall.
    pub section: String,
    /// Null if the event has no ticket types.
    pub ticket_type: Option<String>,
    /// Whether the whole price of the ordinary `ticket_type` is waived. Show "Complimentary" instead of its name.
    /// Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub complimentary: bool,
    /// Name of the attendee; null if it is not known.
    pub name: Option<String>,
    /// By the id of the question. Consent is the answer `yes`.
    pub answers: BTreeMap<String, String>,
    /// Ids of the `questions` that are not asked for this ticket, because of its area or its type. Absent if there are
    /// none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub not_asked: Vec<String>,
}

impl TicketAnswers {
    /// Tells the ticket from the others of its order, whose positions change when one is returned. Equal for unpaid
    /// standing places.
    pub fn key(&self) -> String {
        let place = self.seat.as_ref().or(self.ticket_id.as_ref());
        format!("{} {}", self.section, place.map_or("", String::as_str))
    }

    pub fn is_asked(&self, question: &Question) -> bool {
        question.id.as_ref().is_none_or(|id| !self.not_asked.contains(id))
    }
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AnswersRequest {
    /// For each ticket, in their order: answers by the id of the question. Absent ones stay unchanged, and empty ones
    /// are deleted.
    #[schema(min_items = 1, max_items = 64)]
    pub tickets: Vec<BTreeMap<String, String>>,
    /// The same for the questions that are asked once for the order.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(required = false)]
    pub order: BTreeMap<String, String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NamesRequest {
    /// One for each of the `tickets` of `GET /api/v1/orders/{id}/answers`. Null leaves a name as it is, and an empty
    /// one deletes it.
    #[schema(min_items = 1, max_items = 64)]
    pub names: Vec<Option<String>>,
}

/// The values of `status` of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderState {
    Pending,
    Processing,
    ActionRequired,
    Paid,
    Failed,
    Expired,
    Cancelled,
    Refunded,
}

impl OrderState {
    /// Reads the API's name of a value. A name from a later release counts as `processing`, so that the client asks
    /// again.
    pub fn of(name: &str) -> Self {
        match name {
            "pending" => Self::Pending,
            "action_required" => Self::ActionRequired,
            "paid" => Self::Paid,
            "failed" => Self::Failed,
            "expired" => Self::Expired,
            "cancelled" => Self::Cancelled,
            "refunded" => Self::Refunded,
            _ => Self::Processing,
        }
    }
}

impl PayAnswer {
    pub fn state(&self) -> OrderState {
        OrderState::of(&self.status)
    }
}

impl OrderStatusAnswer {
    pub fn state(&self) -> OrderState {
        OrderState::of(&self.status)
    }
}

impl OrderView {
    pub fn state(&self) -> OrderState {
        OrderState::of(&self.status)
    }

    /// Whether it is an unpaid order whose seats only the box office changes.
    pub fn is_reservation(&self) -> bool {
        self.reserved_by_office || self.bank_transfer.is_some()
    }

    /// Whether the payment has failed after the sale.
    pub fn has_payment_bounced(&self) -> bool {
        self.money.as_ref().is_some_and(|it| it.failed.is_some())
    }

    /// Whether the mail server has refused the latest email about the order.
    pub fn is_mail_undeliverable(&self) -> bool {
        self.mail == "undeliverable"
    }

    /// An entry of `seats` for each ticket: that of a standing section is repeated.
    pub fn seat_of_each_ticket(&self) -> impl Iterator<Item = &SeatView> {
        let seats = self.seats.iter();
        seats.flat_map(|seat| std::iter::repeat_n(seat, seat.ticket_count().into()))
    }

    /// Numbered seats and standing places.
    pub fn seat_count(&self) -> u16 {
        let seats = self.seats.iter();
        seats.map(|seat| u16::from(seat.ticket_count())).sum()
    }
}

impl SeatView {
    /// `None` in a standing section.
    pub fn seat_id(&self) -> Option<&str> {
        match self {
            Self::Numbered(seat) => Some(&seat.seat_id),
            Self::Standing(_) => None,
        }
    }

    /// `None` in a standing section.
    pub fn place(&self) -> Option<&PlaceView> {
        match self {
            Self::Numbered(seat) => Some(&seat.place),
            Self::Standing(_) => None,
        }
    }

    pub fn section(&self) -> &str {
        match self {
            Self::Numbered(seat) => &seat.section,
            Self::Standing(places) => &places.section,
        }
    }

    /// Name of the area; `None` in other sections, as [`Self::kind`].
    pub fn area(&self) -> Option<&str> {
        match self {
            Self::Numbered(_) => None,
            Self::Standing(places) => places.area.as_deref(),
        }
    }

    pub fn kind(&self) -> Option<AreaKind> {
        match self {
            Self::Numbered(_) => None,
            Self::Standing(places) => places.kind,
        }
    }

    /// Whether it is an extra or a donation.
    pub fn is_extra(&self) -> bool {
        self.kind().is_some_and(|it| it != AreaKind::Ticket)
    }

    pub fn ticket_type(&self) -> Option<&str> {
        match self {
            Self::Numbered(seat) => seat.ticket_type.as_deref(),
            Self::Standing(places) => places.ticket_type.as_deref(),
        }
    }

    pub fn is_complimentary(&self) -> bool {
        match self {
            Self::Numbered(seat) => seat.complimentary,
            Self::Standing(places) => places.complimentary,
        }
    }

    /// `None` for a numbered seat.
    pub fn standing_count(&self) -> Option<u8> {
        match self {
            Self::Numbered(_) => None,
            Self::Standing(places) => Some(places.count),
        }
    }

    pub fn ticket_count(&self) -> u8 {
        self.standing_count().unwrap_or(1)
    }

    /// Of one ticket, in minor units.
    pub fn price(&self) -> u64 {
        match self {
            Self::Numbered(seat) => seat.price,
            Self::Standing(places) => places.price,
        }
    }

    /// What credit pays for one ticket beside the price, in minor units.
    pub fn credit(&self) -> u64 {
        match self {
            Self::Numbered(seat) => seat.credit,
            Self::Standing(places) => places.credit,
        }
    }
}
