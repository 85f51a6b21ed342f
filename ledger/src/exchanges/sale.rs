//! Creation of the new order in a ticket exchange. It is a box office order that is opened, sold and paid within one
//! log entry.

use super::{CarriedLoss, ExchangeLink, ExchangeTickets};
use crate::buyers::BuyerKey;
use crate::change::{Change, OrderRef};
use crate::command::{HoldLeg, LegWant};
use crate::credit::OrderCredit;
use crate::events::{EventPlan, Sale};
use crate::ids::*;
use crate::orders::{Order, SeatPrice, check_group_legs};
use crate::outcome::{HeldLeg, Outcome, Rejection};
use crate::payments::exchange_reference;
use crate::seats::Pins;
use crate::state::Ledger;
use crate::step::{ResaleRefund, Step, TicketChange, by_shard};
use crate::transactions::Lock;
use crate::version;
use crate::{Money, PlaceMask};

/// Upper limit of an exchange's price, which keeps sums of prices from overflowing.
const PRICE_MAX: Money = Money(1 << 53);

impl Ledger {
    /// Handles [`Command::ExchangeTickets`](crate::Command::ExchangeTickets): voids tickets of one event, and opens a
    /// paid order for another one with their value.
    pub(crate) fn exchange_tickets(&mut self, exchange: &ExchangeTickets, now: Timestamp) -> Outcome {
        if self.is_repeated_exchange(exchange)? {
            probes::reached(probes::Mark::RepeatedCommand);
            return self.payment_acceptance(exchange.order);
        }
        self.check_exchange_order(exchange)?;
        let mut resold = self.check_exchange(exchange)?;
        self.ask_for_trade_in(exchange)?;
        let holds = exchange.holds();
        let granted = self.ask_for_new_seats(&exchange.legs, &holds, &[], &[])?;
        resold.extend(granted.iter().flat_map(|grant| grant.refunds.clone()));
        let resold = self.ask_sellers(resold)?.dry_run(self, now)?;

        // Nothing below refuses the exchange.
        self.commit_steps();
        if exchange.from.home() == self.shard {
            self.complete_trade_in(exchange);
        }
        for ticket in &exchange.tickets {
            self.void_ticket(*ticket, now);
        }
        self.record_change(Change::OrderOpened {
            order: exchange.reference(),
        });
        self.unblock_requested_seats(exchange.event, &exchange.legs);
        let held = self.exchange_seats(&holds, &granted, &[], now);
        self.insert_exchange_order(exchange, &held, now);
        self.pay_exchange_order(exchange, now);
        self.apply_resale_refunds(resold, now);
        probes::reached(probes::Mark::TicketsExchanged);
        self.payment_acceptance(exchange.order)
    }

    /// Checks those parts of an exchange that are stored in this shard: the old order, its tickets and the new seats.
    /// If any of the new seats are listed for resale, returns the refunds that their sellers would get.
    ///
    /// # Errors
    /// The rejection that the command would get.
    pub fn check_exchange(&self, exchange: &ExchangeTickets) -> Result<Vec<ResaleRefund>, Rejection> {
        if exchange.from.home() == self.shard {
            self.prepare_trade_in(exchange)?;
        }
        let mut tickets = exchange.tickets.clone();
        tickets.retain(|ticket| ticket.shard() == self.shard);
        self.check_unlocked(tickets.iter().copied().map(Lock::Ticket))?;
        self.unused_tickets(&tickets, Some(exchange.value.buyer))?;
        self.seats.check_unused(exchange.order, 0..exchange.legs.len())?;
        let own = || exchange.legs.iter().filter(|leg| leg.shard == self.shard);
        self.seats.check_move(exchange.event, own().map(|leg| &leg.want), &[])?;
        let seats = own().filter_map(|leg| leg.want.named());
        self.plan_resale_refunds(exchange.event, seats, Pins::Sold, &[])
    }

    fn is_repeated_exchange(&self, exchange: &ExchangeTickets) -> Result<bool, Rejection> {
        let id = exchange.order;
        let is_same = |order: &Order| {
            let mut legs = order.legs.iter().zip(&exchange.legs);
            order.reference() == exchange.reference()
                && order.exchanged_from().map(|link| link.order) == Some(exchange.from)
                && legs.all(|(leg, want)| leg.same_request(want))
        };
        match self.orders.get(&id) {
            Some(order) if is_same(order) => Ok(true),
            None if self.closed.get(id).is_none() && !self.payments.has_any(id) => Ok(false),
            _ => Err(Rejection::OrderExistsWithDifferentContent),
        }
    }

    fn check_exchange_order(&self, exchange: &ExchangeTickets) -> Result<(), Rejection> {
        if self.version < version::EXCHANGES {
            return Err(Rejection::VersionOld);
        }
        if exchange.order.home() != self.shard || exchange.from.home().0 == 0 {
            return Err(Rejection::WrongShard);
        }
        let plan = &self.event(exchange.event).ok_or(Rejection::EventUnknown)?.plan;
        if plan.rules.sale == Sale::Cancelled {
            return Err(Rejection::SaleClosed);
        }
        let seats = check_group_legs(plan, &exchange.legs)?;
        let counts = [exchange.tickets.len(), exchange.types.len(), exchange.prices.len()];
        let is_sold = |kind: &u8| plan.sections.iter().any(|it| it.price_of_type(*kind).is_some());
        let is_valid = counts == [usize::from(seats); 3]
            && exchange.types.iter().all(is_sold)
            && plan.extras_among(&exchange.legs) == 0
            && exchange.price() <= PRICE_MAX
            && exchange.value.event != exchange.event
            && exchange.value.currency == plan.rules.currency
            && (exchange.way.is_some() || exchange.settlement().surcharge.is_zero());
        if !is_valid {
            return Err(Rejection::OrderInvalid);
        }
        self.buyers.check_allowance(exchange.buyer_key(), seats, u16::MAX)
    }

    /// Asks other shards to lock the order whose tickets a buyer wants to exchange, and then to lock those tickets.
    ///
    /// The order is locked first because its home shard verifies the ticket ids at the same time. Each ticket id
    /// contains the number of the ticket's shard, so an unverified id could send a request to a shard that does not
    /// exist.
    fn ask_for_trade_in(&mut self, exchange: &ExchangeTickets) -> Result<(), Rejection> {
        if exchange.from.home() != self.shard {
            self.ask_one(exchange.from.home(), Step::TradeIn(Box::new(exchange.clone())))?;
        }
        let change = TicketChange::Return {
            holder: Some(exchange.value.buyer),
        };
        let tickets = exchange.tickets.iter().map(|id| (id.shard(), *id));
        let groups = by_shard(tickets, self.shard).into_iter();
        self.ask(groups.map(|(shard, tickets)| (shard, Step::Tickets { tickets, change })))
            .map(drop)
    }

    fn insert_exchange_order(&mut self, exchange: &ExchangeTickets, held: &[HeldLeg], now: Timestamp) {
        let mut order = Order::sold(exchange.reference(), &exchange.legs, held, now, self.version);
        let plan = self.event(exchange.event).map(|event| &event.plan);
        order.store_prices(exchange.seat_prices(plan, held, self.version));
        let spent = exchange.settlement().credit;
        let credit = exchange.value.credit.filter(|_| spent.is_positive());
        order.set_credit(credit.map(|credit| OrderCredit::spent(credit.issuer, spent)));
        order.add_exchange(ExchangeLink {
            order: exchange.from,
            event: exchange.value.event,
            places: PlaceMask::NONE,
            clerk: exchange.clerk,
            at: now,
            loss: CarriedLoss::default(),
        });
        self.buyers.take(exchange.buyer_key(), order.seat_count(), None);
        self.orders.insert(order);
    }

    /// Records the payments of an exchange's new order (the old tickets' money and any surcharge), and reports the
    /// order in the feed as held, committed and paid, like an ordinary sale.
    fn pay_exchange_order(&mut self, exchange: &ExchangeTickets, now: Timestamp) {
        let (order, settlement) = (exchange.reference(), exchange.settlement());
        let till = exchange.way.map(|way| way.method(exchange.clerk.0));
        let payments = [
            (settlement.carried, exchange_reference(exchange.value.way)),
            (settlement.surcharge, till.unwrap_or_default()),
        ];
        for (amount, reference) in payments.into_iter().filter(|(amount, _)| amount.is_positive()) {
            self.record_surcharge(order.order, amount, &reference, PlaceMask::NONE, now);
        }
        if exchange.value.is_test && settlement.carried.is_positive() {
            self.mark_test_order(order.order);
        }
        let amount = settlement.carried + settlement.surcharge;
        self.record_change(Change::OrderHeld { order, until: now });
        self.record_change(Change::OrderCommitted { order });
        self.record_change(Change::OrderPaid { order, amount });
        self.on_order_paid(order.order);
    }
}

impl ExchangeTickets {
    fn reference(&self) -> OrderRef {
        OrderRef {
            order: self.order,
            event: self.event,
            buyer: self.value.buyer,
        }
    }

    fn buyer_key(&self) -> BuyerKey {
        BuyerKey {
            event: self.event,
            buyer: self.value.buyer,
        }
    }

    /// The requests to hold the new order's seats, one for each leg. They have no deadline.
    fn holds(&self) -> Vec<HoldLeg> {
        let hold = |(leg, wanted): (u8, &LegWant)| HoldLeg {
            leg: LegKey { order: self.order, leg },
            event: self.event,
            buyer: self.value.buyer,
            want: wanted.want.clone(),
            until: Timestamp(0),
            phase: 0,
        };
        (0..).zip(&self.legs).map(hold).collect()
    }

    /// Computes the ticket type, price, discount and store credit of each seat in the new order of an exchange.
    ///
    /// Credit is applied seat by seat. Example: with two seats of €50, a credit of €70 pays for the first seat and for
    /// €20 of the second.
    ///
    /// If the clerk charges less than the list price, the difference is stored as a discount. Example: €45 for a €50
    /// seat gives a discount of €5.
    fn seat_prices(&self, plan: Option<&EventPlan>, held: &[HeldLeg], version: u16) -> Vec<SeatPrice> {
        let mut left = self.settlement().credit;
        let free = self.complimentary.filter(|_| version >= version::LINE_TERMS);
        let seat = |(place, ((ticket_type, due), section)): (usize, ((&u8, &Money), SectionNo))| {
            let full = plan.and_then(|plan| plan.section(section)?.price_of_type(*ticket_type));
            let credit = left.min(*due);
            left -= credit;
            let seat = SeatPrice {
                ticket_type: *ticket_type,
                price: *due - credit,
                discount: full.map_or(Money::ZERO, |full| full.saturating_sub(*due)),
                credit,
                complimentary: None,
            };
            free.map_or(seat, |mask| {
                seat.with_terms(due.is_zero() && mask.contains(place as u8))
            })
        };
        let sections = held
            .iter()
            .flat_map(|leg| std::iter::repeat_n(leg.section, leg.seats.count().into()));
        self.types
            .iter()
            .zip(&self.prices)
            .zip(sections)
            .enumerate()
            .map(seat)
            .collect()
    }
}
