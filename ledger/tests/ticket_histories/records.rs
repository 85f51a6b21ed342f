//! The test's own records of orders and tickets. They follow from the commands that were accepted.
//!
//! Property: a ticket ends or changes its holder only for a reason that its holder or the organizer gave.

use ledger::after_sale::ReturnTerms;
use ledger::events::EventPlan;
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::scan::ScanId;
use ledger::seats::{Ticket, TicketOffer};
use ledger::*;

use super::setting::fee;
use super::tally::{Kind, Tally};

#[derive(Default)]
pub struct Records {
    pub orders: Vec<OrderRecord>,
    pub tickets: Vec<TicketRecord>,
}

/// Amounts are in cents.
#[derive(Clone, Copy, Debug)]
pub struct OrderRecord {
    pub id: OrderId,
    pub buyer: BuyerId,
    /// What the box office has taken for better seats.
    pub cash: u64,
    /// Money that the organizer keeps for returned and resold tickets.
    pub fees: u64,
    /// The same for the part of their price that was paid with credit.
    pub credit_fees: u64,
    pub money_turned_into_credit: u64,
}

#[derive(Clone, Copy, Debug)]
pub struct TicketRecord {
    pub id: TicketId,
    pub order: OrderId,
    /// `None` for a standing place.
    pub seat: Option<SeatNo>,
    pub holder: BuyerId,
    /// The latest code. All lower ones were handed out as well.
    pub code: u16,
    /// Cents of its price that were paid with money.
    pub money: u64,
    /// Cents of its price that were paid with credit.
    pub credit: u64,
    pub is_valid: bool,
    pub offer: Option<TicketOffer>,
    /// The holder has agreed to a resale, and has not withdrawn that.
    pub is_on_sale: bool,
    /// The scan that has admitted its holder.
    pub entry: Option<ScanId>,
}

/// A command, and the shard after it.
pub struct Applied<'a> {
    pub command: &'a Command,
    /// `None` if it was rejected.
    pub acceptance: Option<&'a Acceptance>,
    pub plan: &'a EventPlan,
    pub ledger: &'a Ledger,
    /// All tickets in the snapshot.
    pub tickets: &'a [Ticket],
}

const NO_FEE: ReturnTerms = ReturnTerms {
    kept_share: 0,
    as_credit: false,
};

impl Records {
    pub fn order(&mut self, id: OrderId) -> &mut OrderRecord {
        let order = self.orders.iter_mut().find(|order| order.id == id);
        order.expect("the order was opened")
    }

    pub fn ticket(&mut self, id: TicketId) -> &mut TicketRecord {
        let ticket = self.tickets.iter_mut().find(|ticket| ticket.id == id);
        ticket.expect("the ticket was issued")
    }

    pub fn valid_of(&self, order: OrderId) -> impl Iterator<Item = &TicketRecord> + Clone {
        let tickets = self.tickets.iter();
        tickets.filter(move |ticket| ticket.is_valid && ticket.order == order)
    }

    pub fn follow(&mut self, applied: &Applied, tally: &mut Tally) {
        let is_new = |new: &&Ticket| self.tickets.iter().all(|known| known.id != new.id);
        let mut issued: Vec<&Ticket> = applied.tickets.iter().filter(is_new).collect();
        issued.sort_by_key(|ticket| (ticket.leg, ticket.ordinal));
        match (applied.command, applied.acceptance) {
            (_, None) => assert!(issued.is_empty(), "a rejection has issued tickets"),
            (Command::MoveTickets(moved), _) => self.moved(moved, &issued, applied.plan, tally),
            (command, Some(acceptance)) => {
                self.bought(&issued, applied, tally);
                self.follow_order(command, acceptance, applied, tally);
                self.follow_holder(command, acceptance, applied, tally);
            }
        }
        self.resold(issued, applied, tally);
    }

    fn follow_order(&mut self, command: &Command, acceptance: &Acceptance, applied: &Applied, tally: &mut Tally) {
        match command {
            Command::OpenOrder(open) if matches!(acceptance, Acceptance::OrderHeld { .. }) => {
                self.opened(open.order, open.buyer);
            }
            Command::SplitOrder(split) => self.opened(split.part, split.buyer),
            Command::StartRefund { order } => {
                let ended = self.end(|ticket| ticket.order == *order, NO_FEE);
                ended.inspect(|_| tally.count(Kind::RefundedByOrganizer));
            }
            Command::RefundTickets { tickets, .. } => {
                let ended = self.end(|ticket| tickets.contains(&ticket.id), NO_FEE);
                ended.inspect(|_| tally.count(Kind::RefundedByOrganizer));
            }
            Command::RecordPayment {
                order,
                step: PaymentStep::Capture,
                result: PaymentResult::Refused { .. },
                ..
            } => {
                self.end(|ticket| ticket.order == *order, NO_FEE);
            }
            Command::ReturnTickets {
                tickets,
                refund,
                credit,
                ..
            } => {
                let rules = applied.plan.rules.after_sale;
                let is_named = |ticket: &TicketRecord| tickets.contains(&ticket.id);
                let terms = rules.returns.unwrap_or(NO_FEE);
                let Some(due) = self.end(is_named, terms) else {
                    return;
                };
                let stated = (refund.0, credit.map_or(0, |credit| credit.amount.0));
                assert_eq!(due, stated, "a return brings what the buyer has agreed to");
                assert!(rules.returns.is_some() && !rules.has_ended(applied.ledger.now()));
                tally.count(if terms.as_credit {
                    Kind::ReturnedForCredit
                } else {
                    Kind::ReturnedForMoney
                });
            }
            _ => {}
        }
    }

    fn opened(&mut self, id: OrderId, buyer: BuyerId) {
        if self.orders.iter().all(|order| order.id != id) {
            self.orders.push(OrderRecord {
                id,
                buyer,
                cash: 0,
                fees: 0,
                credit_fees: 0,
                money_turned_into_credit: 0,
            });
        }
    }

    /// Ends valid tickets. Returns the money and the credit that their buyer gets; `None` if no ticket has ended.
    pub fn end(&mut self, is_named: impl Fn(&TicketRecord) -> bool, terms: ReturnTerms) -> Option<(u64, u64)> {
        let mut due = None;
        for at in 0..self.tickets.len() {
            let ticket = self.tickets[at];
            if !ticket.is_valid || !is_named(&ticket) {
                continue;
            }
            self.tickets[at].is_valid = false;
            let order = self.order(ticket.order);
            let kept = fee(ticket.money, terms.kept_share);
            order.fees += kept;
            order.credit_fees += fee(ticket.credit, terms.kept_share);
            if terms.as_credit {
                order.money_turned_into_credit += ticket.money - kept;
            }
            let (money, credit) = ticket.worth(terms);
            let sum = due.get_or_insert((0, 0));
            *sum = (sum.0 + money, sum.1 + credit);
        }
        due
    }
}

impl TicketRecord {
    /// The money and the credit that its return brings.
    pub fn worth(&self, terms: ReturnTerms) -> (u64, u64) {
        let rest = |amount| amount - fee(amount, terms.kept_share);
        if terms.as_credit {
            (0, rest(self.money) + rest(self.credit))
        } else {
            (rest(self.money), rest(self.credit))
        }
    }
}
