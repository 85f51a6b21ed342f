//! The part of a ticket exchange that changes the old order. First, the money that will pay for the new order is set
//! aside from the old order's payment. Then the old tickets go through an ordinary refund, which gives the buyer any
//! money that is left.

use super::{CarriedLoss, ExchangeLink, ExchangeTickets, TicketValue};
use crate::credit::Credit;
use crate::ids::*;
use crate::journal::{Account, Cause};
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::payments::{AttemptKey, AttemptState, OfficeWay, place_mask, seats_of_tickets};
use crate::state::Ledger;
use crate::step::{Answer, Grant, Step};
use crate::transactions::Lock;
use crate::version;
use crate::{Money, PlaceMask};

/// The number of payment parts that an order must still be able to create after some of its tickets were exchanged.
///
/// Each partial refund or exchange splits a numbered part off the order's payment, and an order can have only a limited
/// number of parts. This reserve leaves room to exchange the remaining tickets, and to record what the payment provider
/// reports later.
const PART_NUMBERS_RESERVED: usize = 4;

impl Ledger {
    /// The value of an order's tickets in an exchange. Partial refunds for which the buyer gave up no ticket are
    /// deducted. Example: a ticket cost €50 and the buyer has already got €20 back, so the ticket is worth €30. The
    /// order must be in this shard.
    ///
    /// # Errors
    /// A ticket is not valid, the buyer's bank has taken back money of the order, or the order's payment is suspended.
    pub fn ticket_value(&self, id: OrderId, tickets: &[TicketId]) -> Result<TicketValue, Rejection> {
        let order = self.paid_order(id)?;
        let places = valid_places(order, tickets)?;
        if self.bears_loss(order) {
            return Err(Rejection::PaymentDisputed);
        }
        self.check_not_suspended(id)?;
        let event = self.event(order.event).ok_or(Rejection::EventUnknown)?;
        let price: Money = order.prices_of(places).map(|seat| seat.price).sum();
        let money = price.saturating_sub(self.refunded_in_advance(order));
        let amount = order.credit_of(places, 0);
        let credit = order.credit().filter(|_| amount.is_positive());
        let way = self.common_way(self.refund_sources(order, money, places));
        Ok(TicketValue {
            event: order.event,
            buyer: order.buyer,
            currency: event.plan.rules.currency,
            money,
            way,
            is_test: way.is_none() && self.is_test_order(order),
            credit: credit.map(|credit| Credit {
                issuer: credit.issuer,
                amount,
            }),
        })
    }

    /// The box office payment method, such as cash, that all payments in `sources` have in common. `None` if they used
    /// different methods, or if any of them was not made at the box office.
    fn common_way(&self, sources: Vec<(AttemptKey, Money)>) -> Option<OfficeWay> {
        let used = sources.into_iter().filter(|(_, amount)| amount.is_positive());
        let mut ways = used.map(|(key, _)| self.payments.get(key)?.office_way());
        let first = ways.next()??;
        ways.all(|way| way == Some(first)).then_some(first)
    }

    /// Prepares [`Step::TradeIn`]: checks in a dry run that the old order of an exchange can give up its tickets.
    pub(crate) fn prepare_trade_in(&self, exchange: &ExchangeTickets) -> Answer {
        self.check_unlocked([Lock::Order(exchange.from)])?;
        let after = self.check_trade_in(exchange)?;
        let free = after.payments.free_part_numbers(exchange.from);
        let is_short = free < probes::limit(PART_NUMBERS_RESERVED, 1) && after.paid_order(exchange.from)?.is_paid();
        if is_short && self.version >= version::REFUNDS_LIMITED {
            Err(Rejection::RefundsMax)
        } else {
            Ok(Grant::default())
        }
    }

    /// Checks in a dry run that the old order of an exchange can give up its tickets. Returns the copy of the ledger on
    /// which the dry run was made.
    ///
    /// The result stays valid until the exchange commits, and `invariants` verifies this. The result depends only on
    /// the order's tickets, amounts and disputes, which cannot change meanwhile:
    ///
    /// - Messages and timers do not change them in a paid order.
    /// - The order's lock refuses commands and other transaction steps.
    /// - An event with a prepared step is not archived.
    fn check_trade_in(&self, exchange: &ExchangeTickets) -> Result<Self, Rejection> {
        let value = self.ticket_value(exchange.from, &exchange.tickets)?;
        if value != exchange.value {
            return Err(Rejection::PriceChanged { price: value.money });
        }
        let mut copy = self.dry_run_copy([exchange.from]);
        copy.book_trade_in(exchange)?;
        Ok(copy)
    }

    pub(crate) fn prepared_trade_ins_are_possible(&self) -> bool {
        self.prepared_steps().all(|prepared| match &prepared.step {
            Step::TradeIn(exchange) => self.check_trade_in(exchange).is_ok(),
            _ => true,
        })
    }

    pub(crate) fn complete_trade_in(&mut self, exchange: &ExchangeTickets) {
        // Going on would leave the buyer with both tickets.
        self.book_trade_in(exchange)
            .expect("the same steps have succeeded in the dry run");
        self.finish_postings(Cause {
            by: Some(exchange.clerk),
            request: 0,
        });
    }

    fn book_trade_in(&mut self, exchange: &ExchangeTickets) -> Result<(), Rejection> {
        let (id, now, settlement) = (exchange.from, self.clock.now, exchange.settlement());
        let order = self.paid_order(id)?;
        let places = valid_places(order, &exchange.tickets)?;
        let sources = self.refund_sources(order, exchange.value.money, places);
        self.begin_posting(id);
        let mut left = settlement.carried;
        for (key, amount) in sources {
            probes::planted!(ExchangedMoneyRefunded => break);
            let state = AttemptState::ReturnedOtherwise;
            left -= self.take_from_payment(key, amount.min(left), state, |refund| {
                refund.seats = places;
                refund.paid_by = Some(Account::Exchanges);
            })?;
        }
        let clerk = exchange.pay_out.then_some(exchange.clerk);
        self.with_payout(id, clerk, |ledger| ledger.refund_tickets(id, &exchange.tickets, now))?;
        // The refund has granted all of the tickets' credit. The new order's share counts as spent there, and not here.
        self.withdraw_credit(id, settlement.credit);
        let order = self.orders.get_mut(&id).ok_or(Rejection::OrderUnknown)?;
        if let Some(mut credit) = order.credit() {
            credit.spent = credit.spent.saturating_sub(settlement.credit);
            order.set_credit(Some(credit).filter(|it| it.spent.is_positive() || it.granted.is_positive()));
        }
        self.vouchers.add_exchanged(order, places);
        order.add_exchange(ExchangeLink {
            order: exchange.order,
            event: exchange.event,
            places,
            clerk: exchange.clerk,
            at: now,
            loss: CarriedLoss::default(),
        });
        Ok(())
    }
}

/// The places of these tickets in their order. Rejects an empty list, a duplicate and a ticket that is not valid.
fn valid_places(order: &Order, tickets: &[TicketId]) -> Result<PlaceMask, Rejection> {
    let places = place_mask(order, &seats_of_tickets(order, tickets)?);
    if places.is_empty() || usize::from(places.count()) != tickets.len() {
        return Err(Rejection::OrderInvalid);
    }
    if places.is_within(order.valid_places()) {
        Ok(places)
    } else {
        Err(Rejection::TicketUnknown)
    }
}
