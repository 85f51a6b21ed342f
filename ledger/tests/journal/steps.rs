//! Steps of the buyer, of clerks, of the provider and of the buyer's bank.

use ledger::command::*;
use ledger::credit::Credit;
use ledger::journal::{PostingKind, Totals};
use ledger::payment::PaymentResult;
use ledger::payments::{Attempt, AttemptState, DisputeStatus, PaymentKind};
use ledger::*;

use super::season::{BUYER, CASH, Check, ISSUER, Season, ensure};
use crate::common::world::answer;

const STEPS: [fn(&mut Season) -> Check; 11] = [
    Season::return_ticket,
    Season::return_ticket,
    Season::refund_at_office,
    Season::refund_at_office,
    Season::move_ticket,
    Season::pay_out,
    Season::answer_calls,
    Season::answer_calls,
    Season::refund_in_dashboard,
    Season::dispute,
    Season::reissue,
];

impl Season {
    pub fn play(&mut self) -> Check {
        self.buy()?;
        for _ in 0..4 + self.rng.below(14) {
            STEPS[self.rng.below(STEPS.len())](self)?;
        }
        let order = self.id;
        self.apply(Command::StartRefund { order })?;
        self.answer_calls()?;
        self.pay_out()?;
        self.apply(Command::SettleRefunds { order })?;
        self.check_end()
    }

    fn ticket(&mut self) -> Option<TicketId> {
        let order = self.order();
        let valid: Vec<TicketId> = order.tickets().filter(|_| order.is_paid()).collect();
        valid.get(self.rng.below(valid.len())).copied()
    }

    /// The holder gets what was stated.
    fn return_ticket(&mut self) -> Check {
        let tickets: Vec<TicketId> = self.ticket().into_iter().collect();
        let stated = self.ledger.refund_by_rules(self.id, &tickets);
        let Some(stated) = stated.filter(|_| !tickets.is_empty()) else {
            return Ok(());
        };
        let (before, credit) = (self.postings.len(), self.credit());
        let is_accepted = self.apply(Command::ReturnTickets {
            order: self.id,
            tickets,
            refund: stated.money,
            credit: Some(Credit {
                issuer: ISSUER,
                amount: stated.credit,
            }),
            holder: Some(BUYER),
        })?;
        let money = Totals::of(&self.postings[before..]).net(PostingKind::Refund);
        let got = (money, self.credit() - credit);
        let is_as_stated = got == (stated.money.into(), stated.credit);
        ensure!(is_accepted && is_as_stated, "{stated:?}, got {got:?}");
        Ok(())
    }

    /// The postings are those of the preview, and a repetition adds none.
    fn refund_at_office(&mut self) -> Check {
        let amount = 1 + self.rng.below(1_500) as u64;
        let scope = match self.rng.below(5) {
            0 => RefundScope::Amount { amount },
            1 => RefundScope::Credit { amount },
            2 => RefundScope::WithdrawCredit { amount },
            _ => RefundScope::Tickets {
                tickets: self.ticket().into_iter().collect(),
                fee: [0, amount][self.rng.below(2)],
            },
        };
        let refund = OfficeRefund {
            order: self.id,
            clerk: BuyerId(8),
            request: self.rng.next() | 1,
            scope,
            pay_out: self.rng.one_in(2),
        };
        let (before, preview) = (self.postings.len(), self.ledger.preview_refund(&refund));
        let command = Command::OfficeRefund(Box::new(refund));
        ensure!(
            self.apply(command.clone())? == preview.is_ok(),
            "{preview:?}"
        );
        let once = self.postings.len();
        let is_as_previewed =
            Totals::of(&self.postings[before..]) == Totals::of(preview.iter().flatten());
        ensure!(is_as_previewed, "{preview:?}");
        self.apply(command)?;
        ensure!(self.postings.len() == once, "a repetition has posted");
        Ok(())
    }

    fn move_ticket(&mut self) -> Check {
        let section = self.rng.below(3) as u16;
        let mut moved = MoveTickets {
            order: self.id,
            types: Vec::new(),
            tickets: self.ticket().into_iter().collect(),
            legs: vec![self.places(section, 1)],
            price: MovedPrice::Kept,
        };
        let Some(expected) = self.ledger.price_after_move(&moved) else {
            return Ok(());
        };
        let method = CASH.into();
        moved.price = MovedPrice::New { expected, method };
        if self.ledger.would_move(&moved) == Ok(true) {
            self.cash += expected.saturating_sub(self.order().amount());
        }
        self.apply(Command::MoveTickets(Box::new(moved))).map(drop)
    }

    fn pay_out(&mut self) -> Check {
        let amount = self.ledger.money_of(self.order()).owed;
        let payout = PayOut {
            order: self.id,
            clerk: BuyerId(9),
            request: self.rng.next() | 1,
            amount,
            way: None,
        };
        let is_paid = self.apply(Command::PayOut(Box::new(payout)))?;
        ensure!(is_paid == (amount > 0), "{amount} is owed");
        Ok(())
    }

    /// Makes all pending refunds as the payment worker does. The provider refuses some, and all of a disputed payment.
    fn answer_calls(&mut self) -> Check {
        while let Some(due) = self.ledger.payments_due(1).pop() {
            let is_rest = PaymentKind::of(due.attempt).is_order_charge() && !due.has_parts;
            let (reference, reason) = (due.reference.clone(), "refused".to_owned());
            if reference == CASH {
                self.apply(answer(&due, PaymentResult::Done { reference }))?;
            } else if self.books.disputed > 0 || self.rng.one_in(5) {
                let command = match self.rng.one_in(2) {
                    true => answer(&due, PaymentResult::Refused { reason }),
                    false => Command::AbandonRefund {
                        order: due.order,
                        attempt: due.attempt,
                        opened_s: due.opened_s,
                        failures: due.failures,
                        reason,
                    },
                };
                self.apply(command)?;
            } else {
                let left = self.books.refundable();
                ensure!(due.amount <= left, "{due:?}, {:?}", self.books);
                self.books.refunded += if is_rest { left } else { due.amount };
                self.apply(answer(&due, PaymentResult::Done { reference }))?;
            }
        }
        self.check_provider()
    }

    fn refund_in_dashboard(&mut self) -> Check {
        self.answer_calls()?;
        // Refunding a debt in the dashboard after its payout is a difference for the reconciliation.
        let parts = self.ledger.attempts_after(None, usize::MAX).into_iter();
        let is_paid_out = |it: &Attempt| it.state == AttemptState::ReturnedOtherwise;
        let paid_out = parts.filter(|(_, it)| is_paid_out(it) && it.till().is_none());
        let paid_out: u64 = paid_out.map(|(_, it)| it.amount).sum();
        let left = self.books.refundable().saturating_sub(paid_out);
        if left == 0 || self.books.disputed > 0 {
            return Ok(());
        }
        self.books.refunded += match self.rng.one_in(4) {
            true => left,
            false => 1 + self.rng.below(left as usize) as u64,
        };
        let report = Command::RecordReturned {
            order: self.id,
            attempt: 1,
            opened_s: None,
            total: self.books.refunded,
            failures: self.ledger.refund_failures(self.id),
            carried: Vec::new(),
        };
        self.apply(report.clone())?;
        self.apply(report)?;
        self.check_provider()
    }

    /// A chargeback of all or a part, its reversal, or a bounce.
    fn dispute(&mut self) -> Check {
        let number = self.ledger.disputes_of(self.id).len();
        if self.books.refundable() == 0 || self.books.is_bounced || number > 4 {
            return Ok(());
        }
        // The provider has made a refund, and its answer arrives after the bank's report.
        let due = self.ledger.payments_due(1).pop().filter(|due| {
            due.reference != CASH
                && self.books.disputed == 0
                && due.amount < self.books.refundable()
        });
        let made = due.filter(|_| self.rng.one_in(2));
        self.books.refunded += made.as_ref().map_or(0, |due| due.amount);
        let books = &mut self.books;
        let (status, id, amount) = match (books.disputed, self.rng.below(4)) {
            (0, 0) => (DisputeStatus::Bounced, number, books.refundable()),
            (0, 1) => (
                DisputeStatus::ChargedBack,
                number,
                books.charged.div_ceil(3),
            ),
            // One that was won is lost again.
            (0, 2) if number > 0 => (DisputeStatus::ChargedBack, number - 1, books.charged),
            (0, _) => (DisputeStatus::ChargedBack, number, books.charged),
            _ => (DisputeStatus::Won, number - 1, 0),
        };
        (books.disputed, books.is_bounced) = (amount, status == DisputeStatus::Bounced);
        let known = self.ledger.dispute(self.id, &id.to_string());
        let report = Command::RecordDispute(Box::new(RecordDispute {
            order: self.id,
            attempt: 1,
            earlier_reports: known.map_or(0, |known| known.reports),
            opened_s: None,
            id: id.to_string(),
            status,
            amount,
            reason: "fraudulent".into(),
            carried: Vec::new(),
        }));
        ensure!(self.apply(report.clone())?, "the report is refused");
        ensure!(!self.apply(report)?, "the report counts twice");
        if let Some(due) = made {
            let reference = due.reference.clone();
            self.apply(answer(&due, PaymentResult::Done { reference }))?;
        }
        ensure!(
            !self.books.is_bounced || self.credit() <= self.cash,
            "credit has survived the bounce"
        );
        // Only what the bank has not taken can still go back.
        let left = self.books.refundable().saturating_sub(amount) + self.cash;
        let refundable = self.ledger.refundable(self.order().event);
        ensure!(refundable <= left, "{refundable} can still be refunded");
        Ok(())
    }

    fn reissue(&mut self) -> Check {
        let recipient = 1 + self.order().invoice().map_or(0, |it| it.recipient());
        let order = self.id;
        self.apply(Command::ReissueInvoices { order, recipient })
            .map(drop)
    }
}
