//! Steps of the buyer, of clerks, of the provider and of the buyer's bank.

use ledger::command::*;
use ledger::payments::{Attempt, AttemptState, DisputeStatus, PaymentKind};
use ledger::payments::{PaymentDue, PaymentResult, RefundStatus, ReportedRefund};
use ledger::{Money, version};
use test_ledger::actions::{money, payments, tickets};
use test_ledger::commands::{CASH, answer, own_refund};
use test_ledger::{Action, Scenario};

use super::season::Season;

/// Each step with its weight.
const STEPS: &[(usize, Action<Season>)] = &[
    (2, |it| tickets::give_back(it)),
    (2, |it| money::refund(it)),
    (1, |it| tickets::move_tickets(it)),
    (1, Season::pay_out),
    (2, Season::answer_calls),
    (1, Season::refund_in_dashboard),
    (1, Season::fail_refund),
    (1, Season::upgrade),
    (1, Season::dispute),
    (1, Season::reissue),
];

impl Season {
    pub fn play(&mut self) {
        self.buy();
        for _ in 0..4 + self.world.rng.below(14) {
            self.world.rng.weighted(STEPS)(self);
        }
        let order = self.id;
        self.attempt(order.home(), Command::StartRefund { order });
        self.answer_calls();
        self.pay_out();
        self.attempt(order.home(), Command::SettleRefunds { order });
        self.check_end();
    }

    fn pay_out(&mut self) -> Option<()> {
        let order = self.id;
        money::pay_out(self, order)
    }

    /// Makes all pending refunds as the payment worker does. The provider refuses some, and all of a disputed payment.
    fn answer_calls(&mut self) -> Option<()> {
        while let Some(due) = self.ledger().payments_due(1).pop() {
            let is_rest = PaymentKind::of(due.attempt).is_order_charge() && !due.has_parts;
            let (reference, reason) = (due.reference.clone(), "refused".to_owned());
            if reference == CASH {
                payments::answer(self, &due, PaymentResult::Done { reference });
            } else if self.books.disputed > 0 || self.world.rng.one_in(5) {
                let command = if self.world.rng.one_in(2) {
                    answer(&due, PaymentResult::Refused { reason })
                } else {
                    Command::AbandonRefund {
                        order: due.order,
                        attempt: due.attempt,
                        opened_s: due.opened_s,
                        failures: due.failures,
                        reason,
                    }
                };
                self.attempt(due.order.home(), command);
            } else {
                let left = self.books.refundable();
                assert!(due.amount <= Money(left), "{due:?}, {:?}", self.books);
                let refund = self.make_refund(&due, if is_rest { Money(left) } else { due.amount });
                self.record_answer(&due, refund);
            }
        }
        self.check_provider();
        Some(())
    }

    fn has_refund_ids(&self) -> bool {
        self.world.has_version(version::REFUND_FACTS)
    }

    fn make_refund(&mut self, due: &PaymentDue, amount: Money) -> ReportedRefund {
        let refund = ReportedRefund {
            amount,
            ..own_refund(due, &self.books.next_id(), RefundStatus::Succeeded)
        };
        self.books.refunds.push(refund.clone());
        refund
    }

    fn record_answer(&mut self, due: &PaymentDue, refund: ReportedRefund) -> Option<()> {
        let reference = due.reference.clone();
        if self.has_refund_ids() {
            self.attempt(self.id.home(), self.report(vec![refund], false))
        } else {
            payments::answer(self, due, PaymentResult::Done { reference })
        }
    }

    fn report(&self, refunds: Vec<ReportedRefund>, is_complete: bool) -> Command {
        Command::RecordRefunds(Box::new(RecordRefunds {
            order: self.id,
            payment: "card".into(),
            refunds,
            is_complete,
            may_void: is_complete,
            carried: Vec::new(),
        }))
    }

    /// Reports all refunds of the payment, twice.
    fn read_payment(&mut self) -> Option<()> {
        let report = if self.has_refund_ids() {
            self.report(self.books.refunds.clone(), true)
        } else {
            Command::RecordReturned {
                order: self.id,
                attempt: 1,
                opened_s: None,
                total: Money(self.books.refunded()),
                failures: self.ledger().refund_failures(self.id),
                carried: Vec::new(),
                report: 0,
            }
        };
        self.attempt(self.id.home(), report.clone());
        assert!(self.apply(report).is_err(), "the report counts twice");
        self.check_provider();
        Some(())
    }

    /// The upgrade posts nothing, and the first reading after it voids nothing.
    fn upgrade(&mut self) -> Option<()> {
        if self.has_refund_ids() || self.world.rng.one_in(2) {
            return None;
        }
        let (postings, places) = (self.postings.clone(), self.order().valid_places());
        let version = version::NEWEST;
        self.attempt(self.id.home(), Command::SetVersion { version });
        self.world.apply_everywhere(&Command::SetVersion { version });
        assert_eq!(self.postings, postings);
        self.read_payment();
        assert_eq!(self.order().valid_places(), places);
        Some(())
    }

    /// The money of any refund comes back.
    fn fail_refund(&mut self) -> Option<()> {
        if !self.has_refund_ids() || self.books.disputed > 0 {
            return None;
        }
        self.world.rng.pick(&mut self.books.refunds)?.status = RefundStatus::Failed;
        self.read_payment()
    }

    fn refund_in_dashboard(&mut self) -> Option<()> {
        // A sum cannot show whether it includes a call that is due.
        if !self.has_refund_ids() {
            self.answer_calls();
        }
        // Refunding a debt in the dashboard after its payout is a difference for the reconciliation.
        let parts = self.ledger().attempts_after(None, usize::MAX).into_iter();
        let is_paid_out = |it: &Attempt| it.state == AttemptState::ReturnedOtherwise;
        let paid_out = parts.filter(|(_, it)| is_paid_out(it) && it.till().is_none());
        let paid_out: u64 = paid_out.map(|(_, it)| it.amount.0).sum();
        // Refunds reach the money that was paid out before they reach the fees.
        let fees = self.ledger().money_of(self.order()).fees;
        let fees = fees.0 * u64::from(paid_out > 0);
        let left = self.books.refundable().saturating_sub(paid_out + fees);
        if left == 0 || self.books.disputed > 0 {
            return None;
        }
        let amount = if self.world.rng.one_in(4) {
            left
        } else {
            1 + self.world.rng.below(left as usize) as u64
        };
        let (id, status) = (self.books.next_id(), RefundStatus::Succeeded);
        self.books.refunds.push(ReportedRefund::new(id, Money(amount), status));
        self.read_payment()
    }

    /// A chargeback of all or a part, its reversal, or a bounce.
    fn dispute(&mut self) -> Option<()> {
        let number = self.ledger().disputes_of(self.id).len();
        if self.books.refundable() == 0 || self.books.is_bounced || number > 4 {
            return None;
        }
        // The provider has made a refund, and its answer arrives after the bank's report.
        let due = self.ledger().payments_due(1).pop().filter(|due| {
            due.reference != CASH && self.books.disputed == 0 && due.amount < Money(self.books.refundable())
        });
        let made = due.filter(|_| self.world.rng.one_in(2));
        let made = made.map(|due| (self.make_refund(&due, due.amount), due));
        let books = &mut self.books;
        let (status, id, amount) = match (books.disputed, self.world.rng.below(4)) {
            (0, 0) => (DisputeStatus::Bounced, number, books.refundable()),
            (0, 1) => (DisputeStatus::ChargedBack, number, books.charged.div_ceil(3)),
            // One that was won is lost again.
            (0, 2) if number > 0 => (DisputeStatus::ChargedBack, number - 1, books.charged),
            (0, _) => (DisputeStatus::ChargedBack, number, books.charged),
            _ => (DisputeStatus::Won, number - 1, 0),
        };
        (books.disputed, books.is_bounced) = (amount, status == DisputeStatus::Bounced);
        let known = self.ledger().dispute(self.id, &id.to_string());
        let report = Command::RecordDispute(Box::new(RecordDispute {
            order: self.id,
            attempt: 1,
            earlier_reports: known.map_or(0, |known| known.reports),
            opened_s: None,
            id: id.to_string(),
            status,
            amount: Money(amount),
            reason: "fraudulent".into(),
            carried: Vec::new(),
            transfer_clerk: None,
        }));
        assert!(self.apply(report.clone()).is_ok(), "the report is refused");
        assert!(self.apply(report).is_err(), "the report counts twice");
        if let Some((refund, due)) = made {
            self.record_answer(&due, refund);
        }
        assert!(
            !self.books.is_bounced || self.credit() <= self.cash,
            "credit has survived the bounce"
        );
        // Only what the bank has not taken can still go back.
        let left = self.books.refundable().saturating_sub(amount) + self.cash;
        let refundable = self.ledger().refundable(self.order().event);
        assert!(refundable <= Money(left), "{refundable} can still be refunded");
        Some(())
    }

    fn reissue(&mut self) -> Option<()> {
        let recipient = 1 + self.order().invoice().map_or(0, |it| it.recipient());
        let order = self.id;
        self.attempt(order.home(), Command::ReissueInvoices { order, recipient })
    }
}
