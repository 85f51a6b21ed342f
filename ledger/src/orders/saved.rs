//! An order as a snapshot contains it.

use super::leg::LegList;
use super::opened_at::OpenedAt;
use super::order::OrderState;
use super::pass_index::{PassIndex, PassOwner};
use super::provider_time::ProviderTime;
use super::seat_price::SeatPrice;
use super::{Order, OrderLeg};
use crate::Money;
use crate::after_sale::Move;
use crate::command::Want;
use crate::credit::OrderCredit;
use crate::exchanges::ExchangeLink;
use crate::ids::*;
use crate::invoices::{FactsNumber, Invoice};
use crate::mail::{MailNumber, OrderMail};
use crate::outcome::HeldLeg;
use crate::payments::BuyerAction;
use crate::seats::SeatMask;
use crate::vouchers::VoucherUse;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SavedOrder {
    pub id: OrderId,
    pub event: EventId,
    pub buyer: BuyerId,
    pub pass_index: Option<u64>,
    /// The owner of the queue pass with which the seats were reserved, if that person is not the order's buyer. See
    /// [`Order::pass_owner`].
    pub pass_owner: Option<PassOwner>,
    /// The time at which the order was opened. When the order's hold is extended after an outage, this time is moved
    /// later by the same amount.
    pub opened_at: Timestamp,
    pub opened_s: OpenedAt,
    pub until: Timestamp,
    pub legs: Vec<SavedOrderLeg>,
    pub state: OrderState,
    pub attempts: u8,
    /// The payment method of the payment attempt that is about to begin. It is set only while the order's legs are
    /// being pinned for that attempt, and is empty otherwise.
    pub method: String,
    pub buyer_action: Option<BuyerAction>,
    pub mail: OrderMail,
    pub mail_number: MailNumber,
    pub provider_time: ProviderTime,
    /// The ticket type and price of each seat, listed leg by leg. The list is empty if every seat has the ordinary
    /// ticket type and costs the price per seat that its leg states.
    pub seat_prices: Vec<SeatPrice>,
    /// For each leg, the prices that the ticket types other than the ordinary one had when the seats were reserved.
    /// Empty unless the event's prices have been corrected since then.
    pub shown_prices: Vec<Vec<Money>>,
    pub voucher: Option<VoucherUse>,
    /// Whether the box office has opened the order.
    pub by_office: bool,
    pub invoice: Invoice,
    pub moves: Vec<Move>,
    pub credit: Option<OrderCredit>,
    /// Whether the order, which is being paid, may be buying seats that are listed for resale.
    pub has_listed_seats: bool,
    pub exchanges: Vec<ExchangeLink>,
    /// Number of seats for [`Order::unpaid_transfer_seats`]; `None` unless the buyer has chosen a bank transfer.
    pub transfer_seats: Option<u16>,
    pub source: SourceId,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SavedOrderLeg {
    pub shard: ShardId,
    pub want: SavedWant,
    pub held: Option<HeldLeg>,
    /// Number of requests to pin this leg for a payment that the leg's shard has not answered yet.
    pub pins_unanswered: u8,
    /// Whether the leg's shard has confirmed the latest request to pin the seats for a payment.
    pub pinned: bool,
    /// One ticket per seat, once the leg is sold.
    pub tickets: Vec<TicketId>,
    /// Seats that were returned after the sale.
    pub returned: SeatMask,
}

/// The request for a leg's seats, as a snapshot stores it. For a leg that is already held, only a hash of the request
/// may be stored.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum SavedWant {
    Full(Want),
    Fingerprint(u32),
}

impl Order {
    pub fn save(&self) -> SavedOrder {
        let leg = |(number, leg): (usize, &OrderLeg)| SavedOrderLeg {
            tickets: self.leg_tickets(number),
            returned: self.returned_seats(number),
            ..leg.save(number as u8)
        };
        SavedOrder {
            id: self.id,
            event: self.event,
            buyer: self.buyer,
            pass_index: self.pass_index(),
            pass_owner: self.pass_owner(),
            opened_at: self.opened_at(),
            opened_s: self.opened_s,
            until: self.until,
            legs: self.legs.iter().enumerate().map(leg).collect(),
            state: self.state(),
            attempts: self.attempts,
            method: self.method().to_owned(),
            buyer_action: self.buyer_action().cloned(),
            mail: self.mail,
            mail_number: self.mail_number,
            provider_time: self.provider_time(),
            seat_prices: self.seat_prices().to_vec(),
            shown_prices: self.shown_prices().to_vec(),
            voucher: self.voucher(),
            by_office: self.is_by_office(),
            invoice: self.save_invoice(),
            moves: self.moves().to_vec(),
            credit: self.credit(),
            has_listed_seats: self.has_listed_seats(),
            exchanges: self.exchanges().to_vec(),
            transfer_seats: self.transfer_seats(),
            source: self.source,
        }
    }

    /// Rebuilds an order from a snapshot. `None` if the saved order contradicts itself.
    pub(crate) fn restored(saved: &SavedOrder) -> Option<Self> {
        let legs = LegList::make(saved.legs.len(), |number| {
            let leg = &saved.legs[number];
            let fits = |held: &HeldLeg| usize::from(held.leg) == number;
            let fits = leg.held.as_ref().is_none_or(fits);
            OrderLeg::restored(leg).filter(|_| fits).ok_or(())
        });
        let hold_ms = saved.until.0.checked_sub(saved.opened_at.0)?;
        let mut order = Self {
            id: saved.id,
            event: saved.event,
            buyer: saved.buyer,
            until: saved.until,
            hold_ms: u32::try_from(hold_ms).ok()?,
            opened_s: saved.opened_s,
            pass: PassIndex::new(saved.pass_index),
            legs: legs.ok()?,
            state: saved.state.into(),
            attempts: saved.attempts,
            mail: saved.mail,
            mail_number: saved.mail_number,
            invoice_facts: FactsNumber::default(),
            source: saved.source,
            rare: None,
        };
        order.set_method(&saved.method);
        order.set_buyer_action(saved.buyer_action.clone());
        order.set_seat_prices(saved.seat_prices.clone());
        order.set_provider_time(saved.provider_time);
        order.set_shown_prices(saved.shown_prices.clone());
        order.set_voucher(saved.voucher);
        order.set_pass_owner(saved.pass_owner);
        order.set_by_office(saved.by_office);
        order.set_transfer_seats(saved.transfer_seats);
        order.restore_invoice(&saved.invoice);
        order.set_moves(saved.moves.clone());
        order.set_credit(saved.credit);
        order.set_listed_seats(saved.has_listed_seats);
        for link in &saved.exchanges {
            order.add_exchange(*link);
        }
        for (number, leg) in saved.legs.iter().enumerate() {
            if leg.returned.count() > order.legs.get(number)?.count() {
                return None;
            }
            order.note_tickets(number, &leg.tickets);
            order.return_seats(number, leg.returned);
        }
        Some(order)
    }
}
