//! The state of one order. Its state and deadline change only through [`Order::change`] and [`Order::enter`].

use super::leg::{LegList, OrderLeg};
use super::opened_at::OpenedAt;
use super::packed_state::PackedState;
use super::pass_index::PassIndex;
use super::provider_time::ProviderTime;
use super::rare_fields::RareFields;
use super::reference::OrderRef;
use super::seat_price::SeatPrice;
use crate::Money;
use crate::command::OpenOrder;
use crate::due::{Due, DueIndex};
use crate::ids::*;
use crate::invoices::FactsNumber;
use crate::limits::OPENING_GRACE_MS;
use crate::mail::{MailNumber, OrderMail};
use crate::outcome::{Acceptance, HeldLeg, OrderPhase};
use crate::payments::BuyerAction;
use crate::seats::{SeatMask, ticket_id};
use crate::slab::Keyed;
use crate::text::Text;

/// An order that is not closed, as its home shard stores it in at most 144 bytes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Order {
    pub id: OrderId,
    pub event: EventId,
    pub buyer: BuyerId,
    /// The deadline that the buyer was given. The hold is live while `now < until`.
    pub until: Timestamp,
    /// The duration of the hold in milliseconds, from the opening of the order to its deadline `until`.
    pub(super) hold_ms: u32,
    pub opened_s: OpenedAt,
    pub(super) pass: PassIndex,
    pub legs: LegList,
    pub(super) state: PackedState,
    /// Number of payment attempts so far. Attempts are numbered from 1, so this is also the number of the latest one.
    pub attempts: u8,
    pub mail: OrderMail,
    pub mail_number: MailNumber,
    pub(super) invoice_facts: FactsNumber,
    pub source: SourceId,
    pub(super) rare: Option<Box<RareFields>>,
}

const _: () = assert!(size_of::<Option<Order>>() <= 144);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OrderState {
    /// The order has been opened, and waits until all its legs have reserved their seats.
    Opening {
        /// Whether the home shard has itself asked the other shards to hold the order's legs. It does so if the API
        /// server does not report in time that the legs are held.
        driven: bool,
    },
    /// All seats of the order are reserved for the buyer until the order's deadline `until`.
    Held,
    /// Legs are being pinned for a payment.
    Pinning {
        /// When the home shard gives up this payment attempt.
        deadline: Timestamp,
    },
    /// All legs are pinned, and the payment is being authorized.
    AuthPending {
        /// When the authorization is cancelled if there is no answer.
        deadline: Timestamp,
    },
    /// The outcome of the authorization is unknown. The legs stay pinned.
    AuthUnknown {
        /// The time at which Usher cancels the payment's authorization if it still does not know whether the
        /// authorization has succeeded.
        deadline: Timestamp,
    },
    /// The authorization is being cancelled. The legs stay pinned until that has succeeded.
    Cancelling,
    /// The sale is final (the order is past its commit point). The order's seats are being marked as sold, and its
    /// payment is being captured.
    Committed {
        /// Whether the payment is captured.
        captured: bool,
    },
    /// All seats are sold, and the payment is captured.
    Paid,
    /// The whole order is being refunded, and its seats have been released.
    Refunding,
    Refunded,
    /// The buyer has to confirm the payment, for example with 3-D Secure, before it can be authorized. The order's legs
    /// stay pinned meanwhile.
    AwaitingBuyer {
        /// The time by which the buyer has to confirm the payment. Usher then asks the payment provider for the outcome
        /// once more, and cancels the payment if it is still unconfirmed.
        deadline: Timestamp,
    },
    /// The provider has accepted the authorization and reports its outcome later. The legs stay pinned.
    AuthAccepted {
        /// The time at which Usher cancels the payment's authorization if the payment provider has not reported its
        /// outcome by then.
        deadline: Timestamp,
    },
}

impl Keyed for Order {
    type Key = OrderId;

    fn key(&self) -> OrderId {
        self.id
    }
}

impl Order {
    pub(super) fn new(
        open: &OpenOrder,
        legs: LegList,
        state: OrderState,
        now: Timestamp,
        until: Timestamp,
        version: u16,
    ) -> Self {
        Self {
            id: open.order,
            event: open.event,
            buyer: open.buyer,
            until,
            hold_ms: u32::try_from(until.since_ms(now)).unwrap_or(u32::MAX),
            opened_s: OpenedAt::at(now, version),
            pass: PassIndex::new(open.pass.map(|pass| pass.index)),
            legs,
            state: state.into(),
            attempts: 0,
            mail: OrderMail::None,
            mail_number: MailNumber::default(),
            invoice_facts: FactsNumber::default(),
            source: if version >= crate::version::SOURCES {
                open.source
            } else {
                SourceId::NONE
            },
            rare: None,
        }
    }

    /// Whether `open` is a repeat of the request that opened this order. The expiry time of the queue pass is not
    /// compared, because the API server computes it anew for each request.
    pub(crate) fn same_content(&self, open: &OpenOrder) -> bool {
        self.event == open.event
            && self.buyer == open.buyer
            && self.pass == PassIndex::new(open.pass.map(|pass| pass.index))
            && self.opened_legs() == open.legs.len()
            && self
                .legs
                .iter()
                .zip(&open.legs)
                .all(|(leg, request)| leg.same_request(request))
    }

    pub fn pass_index(&self) -> Option<u64> {
        self.pass.get()
    }

    /// The number of the sale phase that issued the queue pass with which the order was opened; 0 for none.
    pub fn phase_number(&self) -> u8 {
        self.pass
            .get()
            .map_or(0, |index| crate::command::QueuePass::phase_and_index(index).0)
    }

    /// The time at which the order was opened. If the order's deadline was extended after an outage of the cluster, the
    /// result is later by the same amount, because it is calculated backwards from the deadline.
    pub fn opened_at(&self) -> Timestamp {
        Timestamp(self.until.0.saturating_sub(u64::from(self.hold_ms)))
    }

    /// When the order was opened, for display. If the hold was extended after an outage, the result is exact only to
    /// the second. Orders from below version [`PAYMENTS_TOLD_APART`](crate::version::PAYMENTS_TOLD_APART) do not store
    /// the original time, so for them the result is [`Self::opened_at`].
    pub fn ordered_at(&self) -> Timestamp {
        let (moved, second) = (self.opened_at(), u64::from(self.opened_s.seconds()));
        if second == 0 || moved.0 / 1_000 == second {
            moved
        } else {
            Timestamp(second * 1_000)
        }
    }

    /// Whether all of the order's seats are in its home shard. Holding or selling them then takes one log entry, and no
    /// messages to other shards.
    pub fn is_local(&self) -> bool {
        let home = self.id.home();
        self.legs.iter().all(|leg| leg.shard == home)
    }

    /// The ids of the order, its event and its buyer, as changes in the feed state them.
    pub fn reference(&self) -> OrderRef {
        OrderRef {
            order: self.id,
            event: self.event,
            buyer: self.buyer,
        }
    }

    /// Key of the leg with index `leg`.
    pub fn leg_key(&self, leg: usize) -> LegKey {
        LegKey {
            order: self.id,
            leg: leg as u8,
        }
    }

    /// Number of the order's seats that were not returned, extras included.
    pub fn seat_count(&self) -> u16 {
        let legs = self.legs.iter().enumerate();
        legs.map(|(number, leg)| leg.count() - self.returned_seats(number).count())
            .sum()
    }

    /// The price of the order's seats, without seats that were returned. Legs that are not held yet are not included.
    pub fn amount(&self) -> Money {
        let legs = self.legs.iter().enumerate();
        let prices = legs.map(|(number, leg)| {
            let left = SeatMask::first(leg.count()).without(self.returned_seats(number));
            self.price_of(number, left)
        });
        prices.fold(Money::ZERO, Money::saturating_add)
    }

    /// Seats of a leg that were returned after the sale.
    pub fn returned_seats(&self, leg: usize) -> SeatMask {
        let returned = self.rare.as_ref().map(|rare| &rare.returned);
        let returned = returned.and_then(|returned| returned.get(&(leg as u8)));
        returned.copied().unwrap_or_default()
    }

    pub(crate) fn return_seats(&mut self, leg: usize, seats: SeatMask) {
        let returned = self.returned_seats(leg).with(seats);
        if returned != SeatMask::default() {
            self.change_rare(|rare| rare.returned.insert(leg as u8, returned));
        }
    }

    pub(crate) fn seat_prices(&self) -> &[SeatPrice] {
        self.rare.as_ref().map_or(&[], |rare| &rare.seat_prices)
    }

    pub(super) fn set_seat_prices(&mut self, prices: Vec<SeatPrice>) {
        self.change_rare(|rare| rare.seat_prices = prices);
    }

    pub(super) fn shown_prices(&self) -> &[Vec<Money>] {
        self.rare.as_ref().map_or(&[], |rare| &rare.shown_prices)
    }

    pub(crate) fn set_shown_prices(&mut self, prices: Vec<Vec<Money>>) {
        if prices != self.shown_prices() {
            self.change_rare(|rare| rare.shown_prices = prices);
        }
    }

    pub(crate) fn all_held(&self) -> bool {
        self.legs.iter().all(OrderLeg::is_held)
    }

    /// The legs without the seats that were returned.
    pub fn remaining_legs(&self) -> Vec<HeldLeg> {
        let mut legs = self.held_legs();
        for leg in &mut legs {
            leg.seats = leg.seats.without(self.returned_seats(leg.leg.into()));
        }
        legs
    }

    /// The legs that are held so far.
    pub fn held_legs(&self) -> Vec<HeldLeg> {
        let legs = self.legs.iter().enumerate();
        legs.filter_map(|(number, leg)| leg.held(number as u8)).collect()
    }

    /// The payment method for the next attempt, while legs are being pinned; empty otherwise.
    pub fn method(&self) -> &str {
        self.rare.as_ref().map_or("", |rare| rare.method.as_str())
    }

    pub(crate) fn set_method(&mut self, method: &str) {
        self.change_rare(|rare| rare.method = method.into());
    }

    pub(crate) fn take_method(&mut self) -> Text {
        self.change_rare(|rare| std::mem::take(&mut rare.method))
    }

    /// The confirmation that the latest payment needs from the buyer, such as 3-D Secure; `None` if it needs none.
    pub fn buyer_action(&self) -> Option<&BuyerAction> {
        self.rare.as_ref()?.buyer_action.as_ref()
    }

    pub(crate) fn set_buyer_action(&mut self, action: Option<BuyerAction>) {
        if action.as_ref() != self.buyer_action() {
            self.change_rare(|rare| rare.buyer_action = action);
        }
    }

    /// How long the order has waited for the payment provider or the bank.
    pub fn provider_time(&self) -> ProviderTime {
        self.rare
            .as_ref()
            .map_or(ProviderTime::default(), |rare| rare.provider_time)
    }

    pub(super) fn set_provider_time(&mut self, time: ProviderTime) {
        if time != self.provider_time() {
            self.change_rare(|rare| rare.provider_time = time);
        }
    }

    /// The ids of the order's tickets, except for tickets that were returned individually.
    pub fn tickets(&self) -> impl Iterator<Item = TicketId> + '_ {
        (0..self.legs.len()).flat_map(|leg| {
            let returned = self.returned_seats(leg);
            let tickets = (0..).zip(self.leg_tickets(leg));
            tickets.filter_map(move |(ordinal, id)| (!returned.contains(ordinal)).then_some(id))
        })
    }

    /// The index of a ticket's leg, and the index of its seat in that leg; `None` if the order has no such ticket.
    pub fn place_of(&self, ticket: TicketId) -> Option<(usize, u8)> {
        (0..self.legs.len()).find_map(|leg| {
            let place = self.leg_tickets(leg).iter().position(|id| *id == ticket)?;
            Some((leg, place as u8))
        })
    }

    /// The tickets of one leg, returned ones included; empty until it is sold.
    pub fn leg_tickets(&self, leg: usize) -> Vec<TicketId> {
        match (self.other_tickets(leg), self.legs.get(leg)) {
            (Some(other), _) => other.clone(),
            (None, Some(part)) if part.sold => self.derived_tickets(leg),
            _ => Vec::new(),
        }
    }

    /// Whether every leg has a ticket for every seat.
    pub(crate) fn is_complete(&self) -> bool {
        let mut legs = self.legs.iter().enumerate();
        legs.all(|(number, leg)| {
            let other = self.other_tickets(number);
            leg.sold || other.is_some_and(|ids| ids.len() == usize::from(leg.count()))
        })
    }

    /// Whether every leg has tickets.
    pub(crate) fn all_sold(&self) -> bool {
        let mut legs = self.legs.iter().enumerate();
        legs.all(|(number, leg)| leg.sold || self.other_tickets(number).is_some())
    }

    /// Records that a leg in this shard was sold.
    pub(crate) fn set_sold(&mut self, leg: usize) {
        self.legs[leg].sold = true;
    }

    /// Records the ticket ids of a sold leg. To save memory, the ids are stored only if they differ from the ids that
    /// can be computed from the leg's key.
    pub(crate) fn note_tickets(&mut self, leg: usize, tickets: &[TicketId]) {
        let sold = !tickets.is_empty() && self.derived_tickets(leg) == tickets;
        self.legs[leg].sold = sold;
        self.change_rare(|rare| {
            if sold || tickets.is_empty() {
                rare.tickets.remove(&(leg as u8));
            } else {
                rare.tickets.insert(leg as u8, tickets.to_vec());
            }
        });
    }

    /// The ticket ids of a leg, computed from the leg's key.
    fn derived_tickets(&self, leg: usize) -> Vec<TicketId> {
        let (part, key) = (&self.legs[leg], self.leg_key(leg));
        (0..part.count() as u8)
            .map(|ordinal| ticket_id(part.shard, key, ordinal))
            .collect()
    }

    /// The ticket ids that are stored for a leg. Ticket ids are normally computed from the leg's key, and are stored
    /// only if they differ from the computed ids. Returns `None` in the normal case.
    fn other_tickets(&self, leg: usize) -> Option<&Vec<TicketId>> {
        self.rare.as_ref()?.tickets.get(&(leg as u8))
    }

    pub fn state(&self) -> OrderState {
        self.state.get()
    }

    pub fn phase(&self) -> OrderPhase {
        match self.state() {
            OrderState::Opening { .. } => OrderPhase::Opening,
            OrderState::Held => OrderPhase::Held,
            OrderState::Pinning { .. } | OrderState::AuthPending { .. } => OrderPhase::Paying,
            OrderState::AuthUnknown { .. } | OrderState::AuthAccepted { .. } | OrderState::Cancelling => {
                OrderPhase::InDoubt
            }
            OrderState::AwaitingBuyer { .. } => OrderPhase::AwaitingBuyer,
            OrderState::Committed { .. } => OrderPhase::Committed,
            OrderState::Paid => OrderPhase::Paid,
            OrderState::Refunding => OrderPhase::Refunding,
            OrderState::Refunded => OrderPhase::Refunded,
        }
    }

    /// Builds the result of the command `OpenOrder` for this order: `OrderHeld` if all legs hold their seats, and
    /// otherwise `OrderOpened`. A repeated command gets its result in the same way.
    pub(crate) fn acceptance(&self) -> Acceptance {
        if self.all_held() {
            Acceptance::OrderHeld {
                until: self.until,
                legs: self.held_legs(),
            }
        } else {
            Acceptance::OrderOpened { until: self.until }
        }
    }

    /// Whether the order is a plain hold that ends at its deadline. This is the case while it is opening or held, with
    /// no payment in progress.
    pub(crate) fn is_hold(&self) -> bool {
        matches!(self.state(), OrderState::Opening { .. } | OrderState::Held)
    }

    /// Moves the deadline of an order that is being paid to `now`, so that a failed payment ends it.
    pub(crate) fn forbid_further_payments(&mut self, now: Timestamp) {
        let left_ms = u32::try_from(self.until.since_ms(now)).unwrap_or(u32::MAX);
        self.hold_ms = self.hold_ms.saturating_sub(left_ms);
        self.until = self.until.min(now);
    }

    /// Whether the provider's answers about the latest payment attempt can still affect this order. The result is
    /// `false` while the order is opening, is held, or is pinning its legs for a new attempt.
    pub(crate) fn accepts_payment_results(&self) -> bool {
        !self.is_hold() && !matches!(self.state(), OrderState::Pinning { .. })
    }

    /// Whether the order is sold, and no payment for it remains to be captured. This includes an order that was
    /// completed free of charge after a failed payment.
    pub(crate) fn is_settled(&self) -> bool {
        self.is_sold() && self.state() != (OrderState::Committed { captured: false })
    }

    /// Whether the order is paid, and not refunded as a whole.
    pub fn is_paid(&self) -> bool {
        self.state() == OrderState::Paid
    }

    /// Whether the order is paid, or was before its refund.
    pub fn was_paid(&self) -> bool {
        self.is_sold() && !matches!(self.state(), OrderState::Committed { .. })
    }

    /// Whether the sale of the order has been finally decided (committed). This stays `true` if the order is refunded
    /// later.
    pub fn is_sold(&self) -> bool {
        matches!(
            self.state(),
            OrderState::Committed { .. } | OrderState::Paid | OrderState::Refunding | OrderState::Refunded
        )
    }

    /// The time at which the order's present state times out; `None` if the state has no timeout.
    pub(crate) fn deadline(&self) -> Option<Timestamp> {
        match self.state() {
            OrderState::Opening { driven: false } => Some(self.until.min(self.opened_at().plus_ms(OPENING_GRACE_MS))),
            // An API server may have reported the order as held to its buyer, so the home shard does not end
            // it early.
            OrderState::Opening { driven: true } => Some(self.until),
            OrderState::Held => Some(self.until),
            OrderState::Pinning { deadline }
            | OrderState::AuthPending { deadline }
            | OrderState::AuthUnknown { deadline }
            | OrderState::AwaitingBuyer { deadline }
            | OrderState::AuthAccepted { deadline } => Some(deadline),
            OrderState::Cancelling
            | OrderState::Committed { .. }
            | OrderState::Paid
            | OrderState::Refunding
            | OrderState::Refunded => None,
        }
    }

    /// Applies a change to the order. If the change moves the order's deadline, the shard's index of deadlines is
    /// updated too.
    pub(crate) fn change(&mut self, due: &mut DueIndex, change: impl FnOnce(&mut Self)) {
        let before = self.deadline();
        change(self);
        let after = self.deadline();
        if before != after {
            if let Some(at) = before {
                due.clear(at, Due::Order(self.id));
            }
            if let Some(at) = after {
                due.set(at, Due::Order(self.id));
            }
        }
    }

    pub(crate) fn enter(&mut self, state: OrderState, due: &mut DueIndex) {
        self.change(due, |order| order.state = order.state.then(state));
    }
}
