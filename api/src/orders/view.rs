//! Orders in JSON.

use catalogue::EventRecord;
use ledger::command::CloseReason;
use ledger::mail::OrderMail;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use serde::Serialize;
use utoipa::ToSchema;

use super::find::FoundOrder;
use super::seat_view::SeatView;
use crate::halls::Places;
use crate::vouchers::code_of;
use catalogue::text;

#[derive(Clone, Serialize, ToSchema)]
pub struct Price {
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
}

impl Price {
    /// `amount` in the event's currency.
    pub fn of(record: &EventRecord, amount: u64) -> Self {
        Self {
            amount,
            currency: currency(record),
        }
    }
}

/// ISO 4217.
pub fn currency(record: &EventRecord) -> String {
    let letters = record.plan.rules.currency;
    letters.into_iter().map(char::from).collect()
}

#[derive(Serialize, ToSchema)]
pub struct OrderView {
    pub order_id: String,
    pub event_id: String,
    /// `pending`, `processing`, `action_required`, `paid`, `failed`, `expired`, `cancelled` or `refunded`.
    pub status: &'static str,
    /// When the hold expires; null when the order is over.
    pub held_until: Option<String>,
    /// Empty when the order is over.
    pub seats: Vec<SeatView>,
    /// 0 until all seats are held, which takes a moment if they belong to several sections.
    pub price: Price,
    /// What was paid, and what of it goes back. Only in the answer to `GET`, and absent if nothing was paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub money: Option<MoneyView>,
    /// Absent without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voucher: Option<OrderVoucher>,
    /// Absent if the order has nothing to do with credit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub credit: Option<OrderCreditView>,
    /// How many of the reserved seats their holders sell on. Only in the answer to `GET`, and absent without any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 64)]
    pub resold_seats: Option<u8>,
    /// Empty until the order is paid.
    pub ticket_ids: Vec<String>,
    /// Tickets that were returned or sold on while the order kept others. Absent without any.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub returned_ticket_ids: Vec<String>,
    /// How often the buyer may still try to pay.
    #[schema(minimum = 0, maximum = 255)]
    pub attempts_left: u8,
    /// What the buyer has to do; null unless `status` is `action_required`, and for everyone but the buyer.
    pub action: Option<BuyerActionView>,
    /// When the buyer can reserve seats for the event again, after too many unpaid orders. Absent if that is possible now, and for
    /// everyone but the buyer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paused_until: Option<String>,
    /// The latest mail about the order: `none`, `due`, `sent`, or `undeliverable` if the buyer has no address or the mail
    /// server refuses it.
    pub mail: &'static str,
}

/// What has become of the money of an order.
#[derive(Serialize, ToSchema)]
pub struct MoneyView {
    /// Also for tickets that were returned since.
    pub paid: Price,
    /// What is with the buyer again, or on the way. The organizer can keep a part of the price of returned tickets.
    pub returned: Price,
    /// The part of that which the buyer's bank has sent back, for example because the card was closed. Absent if it is nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stuck: Option<Price>,
}

/// What an order has done with its buyer's credit.
#[derive(Serialize, ToSchema)]
pub struct OrderCreditView {
    /// Paid for its seats, beside the money.
    pub spent: Price,
    /// Added to the credit after the sale, for tickets that were returned or got cheaper seats.
    pub granted: Price,
}

/// The voucher that an order uses.
#[derive(Serialize, ToSchema)]
pub struct OrderVoucher {
    pub code: String,
    /// What it takes off the price of all seats, in minor units. `price` is what is left.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub discount: u64,
    /// Tickets for which it counts.
    #[schema(minimum = 0, maximum = 64)]
    pub tickets: u32,
    /// The seats could not be reserved without it, so it can be neither removed nor replaced.
    pub required: bool,
}

impl OrderVoucher {
    fn of(record: &EventRecord, order: &Order) -> Option<Self> {
        let code = order.voucher()?.code;
        let voucher = record.plan.rules.voucher(code.voucher)?;
        Some(Self {
            code: code_of(voucher, code.single),
            discount: order.discount(),
            tickets: order.voucher_tickets(),
            required: order.needs_voucher(&record.plan),
        })
    }
}

/// The buyer has to confirm the payment before it is authorized, for example with their bank (3-D Secure).
#[derive(Serialize, ToSchema)]
pub struct BuyerActionView {
    /// The page at which the buyer does it. It leads back to the order's page in the shop.
    pub url: String,
    /// The payment is cancelled if the buyer has not acted by then.
    pub until: String,
}

impl BuyerActionView {
    pub fn of(found: &FoundOrder) -> Option<Self> {
        let FoundOrder::Open(order) = found else {
            return None;
        };
        let awaited = order.phase() == OrderPhase::AwaitingBuyer;
        let action = order.buyer_action().filter(|_| awaited)?;
        Some(Self {
            url: action.url.0.clone(),
            until: text::time(action.until),
        })
    }
}

impl OrderView {
    pub fn of(places: &Places<'_>, found: &FoundOrder, for_buyer: bool) -> Self {
        let record = places.record();
        let (seats, amount, held_until) = match found {
            FoundOrder::Open(order) => {
                let seats = SeatView::of_order(places, order);
                // Until all seats are held, the sum is that of some of them.
                let amount = match order.phase() {
                    OrderPhase::Opening => 0,
                    _ => order.amount(),
                };
                (seats, amount, Some(text::time(order.until)))
            }
            FoundOrder::Closed(_) => (Vec::new(), 0, None),
        };
        Self {
            order_id: text::id(found.id().0),
            event_id: text::id(record.plan.event.0),
            status: status(found.phase()),
            held_until,
            seats,
            price: Price::of(record, amount),
            money: None,
            resold_seats: None,
            voucher: match found {
                FoundOrder::Open(order) => OrderVoucher::of(record, order),
                FoundOrder::Closed(_) => None,
            },
            credit: match found {
                FoundOrder::Open(order) => order.credit().map(|credit| OrderCreditView {
                    spent: Price::of(record, credit.spent),
                    granted: Price::of(record, credit.granted),
                }),
                FoundOrder::Closed(_) => None,
            },
            ticket_ids: found.ticket_ids(),
            returned_ticket_ids: match found {
                FoundOrder::Open(order) => returned_tickets(order),
                FoundOrder::Closed(_) => Vec::new(),
            },
            attempts_left: found.attempts_left(),
            action: BuyerActionView::of(found).filter(|_| for_buyer),
            paused_until: None,
            mail: match found {
                FoundOrder::Open(order) => mail_state(order.mail),
                FoundOrder::Closed(_) => "none",
            },
        }
    }
}

/// Tickets that got another seat are not among them: others stand in their place.
fn returned_tickets(order: &Order) -> Vec<String> {
    let moved = order.moved_places();
    let legs = 0..order.legs.len();
    let returned = legs.flat_map(|leg| {
        let returned = order.returned_seats(leg);
        let tickets = (0u8..).zip(order.leg_tickets(leg));
        tickets.filter(move |(ordinal, _)| {
            returned.contains(*ordinal) && moved >> order.place(leg, *ordinal) & 1 == 0
        })
    });
    returned.map(|(_, ticket)| text::id(ticket.0)).collect()
}

/// The values of `mail` in the API.
pub fn mail_state(mail: OrderMail) -> &'static str {
    match mail {
        OrderMail::None => "none",
        OrderMail::Due(_) => "due",
        OrderMail::Sent => "sent",
        OrderMail::Undeliverable => "undeliverable",
    }
}

#[derive(Serialize, ToSchema)]
pub struct OrderStatusAnswer {
    /// The same values as `status` of an order.
    pub status: &'static str,
}

/// The values of `status` in the API.
pub fn status(phase: OrderPhase) -> &'static str {
    match phase {
        OrderPhase::Opening | OrderPhase::Held => "pending",
        OrderPhase::Paying
        | OrderPhase::InDoubt
        | OrderPhase::Committed
        | OrderPhase::Refunding => "processing",
        OrderPhase::AwaitingBuyer => "action_required",
        OrderPhase::Paid => "paid",
        OrderPhase::Refunded => "refunded",
        OrderPhase::Closed(CloseReason::Cancelled) => "cancelled",
        OrderPhase::Closed(CloseReason::Expired) => "expired",
        OrderPhase::Closed(
            CloseReason::Refused
            | CloseReason::Declined
            | CloseReason::PaymentCancelled
            | CloseReason::LegLost
            | CloseReason::CaptureRefused,
        ) => "failed",
    }
}
