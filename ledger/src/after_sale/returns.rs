//! Self-service returns under the rules of the event, for money or for credit.

use super::rules::ReturnTerms;
use crate::credit::Credit;
use crate::events::Sale;
use crate::ids::*;
use crate::orders::{Order, OrderState};
use crate::outcome::{Outcome, Rejection};
use crate::payments::{Fee, WHOLE, kept_part, place_mask, seats_of_tickets, unreturned_seats};
use crate::state::Ledger;
use crate::step::TicketChange;
use crate::version;
use crate::{Money, PlaceMask};

/// The refund for returned tickets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Returned {
    /// The amount that is refunded to the original payment method.
    pub money: Money,
    /// The amount that is added to the buyer's store credit.
    pub credit: Money,
}

/// The places (indexes in the order) of the tickets to return, without those of tickets that were returned before.
fn places_left(order: &Order, tickets: &[TicketId]) -> Result<PlaceMask, Rejection> {
    let chosen = unreturned_seats(order, &seats_of_tickets(order, tickets)?);
    Ok(place_mask(order, &chosen))
}

impl Ledger {
    /// Handles [`Command::ReturnTickets`](crate::Command::ReturnTickets): takes tickets back under the event's return
    /// terms, for money or credit.
    pub(crate) fn return_tickets(
        &mut self,
        id: OrderId,
        tickets: &[TicketId],
        refund: Money,
        credit: Option<Credit>,
        holder: Option<BuyerId>,
        now: Timestamp,
    ) -> Outcome {
        let order = self.orders.get(&id);
        let Some(order) = order.filter(|order| order.state() == OrderState::Paid) else {
            // Unpaid orders refuse it, and refunded ones give the answer of the first request.
            return self.refund_tickets(id, tickets, now);
        };
        let expected = Returned {
            money: refund,
            credit: credit.map_or(Money::ZERO, |credit| credit.amount),
        };
        let Some(terms) = self.check_return(order, tickets, expected, holder, now)? else {
            return self.payment_acceptance(id);
        };
        // For credit, the organizer keeps all of the money.
        let fee = Fee::share(if terms.as_credit { WHOLE } else { terms.kept_share });
        if self.version >= version::RETURNS_REHEARSED {
            self.dry_run_copy([id]).refund_tickets_less_fee(id, tickets, fee, now)?;
        }
        let valid: Vec<TicketId> = order.tickets().filter(|it| tickets.contains(it)).collect();
        self.ask_for_tickets(&valid, TicketChange::Return { holder })?;
        self.commit_steps();
        probes::reached(probes::Mark::TicketsReturned);
        let acceptance = self.refund_tickets_less_fee(id, tickets, fee, now)?;
        if let Some(credit) = credit.filter(|_| terms.as_credit) {
            self.grant_credit(id, credit.issuer, credit.amount);
        }
        Ok(acceptance)
    }

    /// Checks a return of tickets of a paid order for which the buyer expects the refund `expected`. Returns its terms,
    /// or `None` if all of the tickets were returned before.
    ///
    /// # Errors
    /// The rejection of [`Command::ReturnTickets`](crate::Command::ReturnTickets), except for `RefundsMax`.
    pub fn check_return(
        &self,
        order: &Order,
        tickets: &[TicketId],
        expected: Returned,
        holder: Option<BuyerId>,
        now: Timestamp,
    ) -> Result<Option<ReturnTerms>, Rejection> {
        let places = places_left(order, tickets)?;
        if places.is_empty() {
            return Ok(None);
        }
        let terms = self.return_terms(order, now)?;
        let mut known = tickets.iter().filter_map(|id| self.tickets().get(*id));
        if known.any(|ticket| holder.is_some_and(|holder| holder != ticket.buyer)) {
            return Err(Rejection::TicketNotOfHolder);
        }
        if tickets.iter().any(|ticket| self.is_used(*ticket)) {
            return Err(Rejection::TicketUsed);
        }
        let due = self.stated_refund(order, places, terms);
        // The refund shown for each ticket deducts all that was refunded in advance, so several tickets together bring
        // more than their sum.
        let has_advance = self.version >= version::JOURNAL && self.refunded_in_advance(order).is_positive();
        let is_more = has_advance && due.money > expected.money && due.credit == expected.credit;
        if due != expected && !is_more {
            let price = due.money + due.credit;
            return Err(Rejection::PriceChanged { price });
        }
        Ok(Some(terms))
    }

    /// The refund that the buyer would get for returning these tickets of a paid order under the event's return terms.
    /// `None` if the tickets cannot be returned now.
    pub fn refund_by_rules(&self, id: OrderId, tickets: &[TicketId]) -> Option<Returned> {
        let order = self.orders.get(&id)?;
        let terms = self.return_terms(order, self.clock.now).ok()?;
        Some(self.stated_refund(order, places_left(order, tickets).ok()?, terms))
    }

    fn return_terms(&self, order: &Order, now: Timestamp) -> Result<ReturnTerms, Rejection> {
        let event = self.events.get(&order.event);
        let rules = &event.ok_or(Rejection::EventUnknown)?.plan.rules;
        // After a cancellation every buyer gets the whole price.
        let is_cancelled = rules.sale == Sale::Cancelled && self.version >= version::JOURNAL;
        // The proposer checks the deadline of earlier terms.
        let is_late = rules.after_sale.has_ended(now) && !self.has_earlier_terms(order);
        let has_ended = is_late || is_cancelled;
        let terms = self.terms_of_purchase(order);
        let terms = terms.filter(|_| !has_ended && !self.bears_loss(order));
        // Only the buyer's own payment becomes credit. If the box office has taken or returned a part, it decides about
        // the rest.
        let is_covered = || self.payments.kept(order.payment_key()) >= order.amount();
        let terms = terms.filter(|terms| !terms.as_credit || is_covered());
        let terms = terms.ok_or(Rejection::ReturnsEnded)?;
        self.check_not_suspended(order.id)?;
        Ok(terms)
    }

    /// Computes the refund for returning the tickets at `places` under the given return terms. For example, with a fee
    /// of 10 %, a €50 ticket is refunded with €45, as money or as credit.
    ///
    /// The buyer may already have received a partial refund while keeping the tickets. From cluster version 5 on, that
    /// amount is deducted from a refund in money. If the buyer in the example has already received €20, the refund is
    /// €25.
    pub(super) fn stated_refund(&self, order: &Order, places: PlaceMask, terms: ReturnTerms) -> Returned {
        let prices = order.prices_of(places).map(|seat| seat.price);
        let rest = prices.map(|price| price - kept_part(price, terms.kept_share));
        let (rest, credit): (Money, _) = (rest.sum(), order.credit_of(places, terms.kept_share));
        // Earlier releases deduct it too, but compare the expected refund with the price.
        let advance = if self.version >= version::JOURNAL {
            self.refunded_in_advance(order)
        } else {
            Money::ZERO
        };
        if terms.as_credit {
            Returned {
                money: Money::ZERO,
                credit: credit + rest,
            }
        } else {
            Returned {
                money: rest.saturating_sub(advance),
                credit,
            }
        }
    }
}
