//! Follows new tickets in the test's records: those of a purchase or a move, and the resold tickets that they replace.
//!
//! The ledger is asked only which tickets are new, which part of their price was credit, and which ticket a resale has
//! ended.

use ledger::command::{MoveTickets, MovedPrice};
use ledger::events::EventPlan;
use ledger::seats::{Ticket, TicketState};
use ledger::{BuyerId, Money};

use super::records::{Applied, Records, TicketRecord};
use super::setting::price;
use super::tally::{Kind, Tally};

impl Records {
    pub fn bought(&mut self, issued: &[&Ticket], applied: &Applied, tally: &mut Tally) {
        for ticket in issued {
            let order = applied.ledger.order(ticket.order).expect("it is sold");
            let paid = order.seat_price(ticket.leg.into(), ticket.ordinal);
            let paid = paid.expect("a sold seat has a price");
            let due = price(applied.plan, ticket.section.section);
            assert_eq!(paid.price + paid.credit, Money(due), "the price of {ticket:?}");
            let holder = self.order(ticket.order).buyer;
            self.issue(ticket, holder, (paid.price.0, paid.credit.0));
            tally.count(match paid.credit {
                Money::ZERO => Kind::Bought,
                _ => Kind::BoughtWithCredit,
            });
        }
    }

    fn issue(&mut self, ticket: &Ticket, holder: BuyerId, (money, credit): (u64, u64)) {
        self.tickets.push(TicketRecord {
            id: ticket.id,
            order: ticket.order,
            seat: ticket.seat,
            holder,
            code: 0,
            money,
            credit,
            is_valid: true,
            offer: None,
            is_on_sale: false,
            entry: None,
        });
    }

    /// A repeated move issues no tickets.
    pub fn moved(&mut self, moved: &MoveTickets, issued: &[&Ticket], plan: &EventPlan, tally: &mut Tally) {
        if issued.is_empty() {
            return;
        }
        assert_eq!(issued.len(), moved.tickets.len());
        tally.count(Kind::Moved);
        let before: u64 = self.valid_of(moved.order).map(|ticket| ticket.money).sum();
        for (id, new) in moved.tickets.iter().zip(issued) {
            let old = *self.ticket(*id);
            assert!(old.is_valid && old.entry.is_none(), "{old:?} was moved");
            self.ticket(*id).is_valid = false;
            let due = match moved.price {
                MovedPrice::Kept => old.money + old.credit,
                MovedPrice::New { .. } => price(plan, new.section.section),
            };
            let credit = old.credit.min(due);
            self.issue(new, old.holder, (due - credit, credit));
        }
        let after: u64 = self.valid_of(moved.order).map(|ticket| ticket.money).sum();
        if let MovedPrice::New { expected, .. } = moved.price {
            assert_eq!(after, expected.0, "the clerk has seen the new price");
        }
        if after > before {
            tally.count(Kind::MovedForCash);
            self.order(moved.order).cash += after - before;
        }
    }

    /// Every other ticket that has become void was on sale, and the same command has issued a ticket for its seat.
    pub fn resold(&mut self, mut issued: Vec<&Ticket>, applied: &Applied, tally: &mut Tally) {
        let tickets = applied.tickets.iter();
        for void in tickets.filter(|ticket| ticket.state == TicketState::Void) {
            let known = *self.ticket(void.id);
            if !known.is_valid {
                continue;
            }
            let successor = issued.iter().position(|new| new.seat == known.seat);
            let successor = successor.filter(|_| known.is_on_sale && known.entry.is_none());
            issued.swap_remove(successor.unwrap_or_else(|| panic!("lost without a reason: {known:?}")));
            let terms = applied.plan.rules.after_sale.resale;
            self.end(|ticket| ticket.id == void.id, terms.expect("the event has resales"));
            tally.count(match known.seat {
                Some(_) => Kind::SeatResold,
                None => Kind::StandingPlaceResold,
            });
        }
    }
}
