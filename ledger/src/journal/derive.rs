//! The postings that follow from the state of a paid order.
//!
//! An order without stored postings uses the derived ones. For other orders only the derived totals count, because the state does
//! not keep every time and every step.

use probes::planted;

use super::posting::{Account, Posting, PostingKind};
use super::totals::Flow;
use crate::exchanges::ExchangeLink;
use crate::ids::*;
use crate::orders::Order;
use crate::payments::{Attempt, AttemptState, DisputeStatus, OfficeWay, PaymentKind, Till};
use crate::state::Ledger;

/// Postings of one order while they are collected.
struct Derived<'a> {
    order: &'a Order,
    postings: Vec<Posting>,
}

impl Flow {
    /// Builds a posting of `amount` minor units with this flow's kind and accounts. A negative amount gives a reversal, in which the
    /// debited and the credited account are swapped.
    pub(super) fn posting(self, order: &Order, amount: i128, at: Timestamp, seats: u64) -> Posting {
        let is_reversal = amount < 0;
        let (debit, credit) = match is_reversal {
            true => (self.credit, self.debit),
            false => (self.debit, self.credit),
        };
        let clerk = debit.till().or(credit.till()).map(|till| till.clerk);
        Posting {
            at,
            kind: self.kind,
            is_reversal,
            debit,
            credit,
            amount: u64::try_from(amount.unsigned_abs()).unwrap_or(u64::MAX),
            seats,
            by: clerk.or(self.kind.is_purchase().then_some(order.buyer)),
            request: 0,
        }
    }
}

impl PostingKind {
    pub fn is_purchase(self) -> bool {
        matches!(self, Self::Payment | Self::CreditSpent)
    }
}

impl Attempt {
    /// The account that has received the money.
    pub fn account(&self) -> Account {
        Account::of_reference(&self.reference)
    }
}

impl Derived<'_> {
    /// Adds a posting, unless `amount` is 0. `accounts` are the debited and the credited account, and `seats` is a mask of places.
    fn add(
        &mut self,
        kind: PostingKind,
        accounts: [Account; 2],
        amount: u64,
        (at, seats): (Timestamp, u64),
    ) {
        let [debit, credit] = accounts;
        let flow = Flow {
            kind,
            debit,
            credit,
        };
        if amount > 0 {
            let posting = flow.posting(self.order, amount.into(), at, seats);
            self.postings.push(posting);
        }
    }

    /// Adds a posting for each step that the refund of an attempt has taken; none if it is not being refunded.
    fn add_refund(&mut self, attempt: &Attempt) {
        use Account::{Owed, PendingRefunds, Provider, Sales};
        use AttemptState as State;
        if !attempt.is_returned() {
            return;
        }
        let details = attempt.rare.refund();
        let is_rest = attempt.number == self.order.attempts
            || attempt.kind() == PaymentKind::Surcharge && !self.order.is_paid();
        let seats = match details.map_or(0, |refund| refund.seats) {
            0 if is_rest => self.order.places_left(),
            named => named,
        };
        let (source, amount) = (attempt.account(), attempt.amount);
        let (begun, later) = ((attempt.since, seats), (attempt.since, 0));
        if attempt.state == State::Refunded && details.is_some_and(|refund| refund.in_dashboard) {
            planted!(ProviderRefundNotPosted => return);
            return self.add(PostingKind::ProviderRefund, [Sales, source], amount, begun);
        }
        let payer = details.and_then(|refund| refund.paid_by);
        if payer.is_some() && details.is_some_and(|refund| refund.in_dashboard) {
            // The buyer has received this money twice.
            self.add(PostingKind::ProviderRefund, [Sales, source], amount, later);
        }
        if payer == Some(Account::Exchanges) {
            return self.add(
                PostingKind::Refund,
                [Sales, Account::Exchanges],
                amount,
                begun,
            );
        }
        let due = match source {
            Provider => PendingRefunds,
            _ => Owed,
        };
        self.add(PostingKind::Refund, [Sales, due], amount, begun);
        if due == PendingRefunds && matches!(attempt.state, State::Owed | State::ReturnedOtherwise)
        {
            self.add(PostingKind::Debt, [due, Owed], amount, later);
        }
        let (kind, accounts) = match (attempt.state, payer) {
            (State::Refunded, _) => (PostingKind::Payout, [due, payer.unwrap_or(source)]),
            (State::ReturnedOtherwise, Some(bank @ (Account::Chargebacks | Sales))) => {
                (PostingKind::Offset, [Owed, bank])
            }
            (State::ReturnedOtherwise, _) => {
                let payer = payer.unwrap_or(Account::PaidOtherwise);
                (PostingKind::Payout, [Owed, payer])
            }
            _ => return,
        };
        self.add(kind, accounts, amount, later);
    }
}

impl Ledger {
    /// The postings that follow from an order's present state, oldest first. Empty until the order is paid.
    pub(super) fn derive_postings(&self, order: &Order) -> Vec<Posting> {
        let mut derived = Derived {
            order,
            postings: Vec::new(),
        };
        if !order.was_paid() {
            return derived.postings;
        }
        let attempts = self.payments.of_order(order).map(|(_, attempt)| attempt);
        let attempts: Vec<&Attempt> = attempts.collect();
        let own = attempts.iter().find(|own| own.number == order.attempts);
        let sale = (paid_at(order, own.copied()), order.opened_places());
        let parts = attempts.iter().filter(|it| it.kind() == PaymentKind::Part);
        let parts = parts.fold(0, |sum: u64, part| sum.saturating_add(part.amount));
        for attempt in attempts.iter().filter(|it| it.kind().is_order_charge()) {
            let (amount, when) = match attempt.number == order.attempts {
                true => (attempt.amount.saturating_add(parts), sale),
                // The surcharge of an exchange is a part of the sale.
                false if attempt.kind() == PaymentKind::Surcharge && order.moves().is_empty() => {
                    (attempt.amount, sale)
                }
                false => (attempt.amount, (attempt.since, 0)),
            };
            let accounts = [attempt.account(), Account::Sales];
            derived.add(PostingKind::Payment, accounts, amount, when);
        }
        let (spent, granted) = order.credit().map_or((0, 0), |it| (it.spent, it.granted));
        let accounts = [Account::Credit, Account::Sales];
        derived.add(PostingKind::CreditSpent, accounts, spent, sale);
        attempts.iter().for_each(|it| derived.add_refund(it));
        let kept = attempts.iter().find(|it| it.state == AttemptState::Kept);
        if kept.is_some() || order.credit().is_some() {
            let corrected = order.corrections().last().map(|last| last.issued.at());
            let at = kept.map(|kept| kept.since).or(corrected).unwrap_or(sale.0);
            let named = kept.and_then(|kept| kept.rare.refund());
            let seats = named.map_or(order.void_places(), |refund| refund.seats);
            let (fees, credit) = (Account::Fees, Account::Credit);
            let retained = self.retained_fees(order);
            let when = (at, seats);
            derived.add(PostingKind::Fee, [Account::Sales, fees], retained, when);
            let accounts = [Account::Sales, credit];
            derived.add(PostingKind::CreditGranted, accounts, granted, when);
        }
        for dispute in self.disputes_of(order.id) {
            let (kind, debit) = match dispute.status {
                DisputeStatus::ChargedBack => (PostingKind::Chargeback, Account::Chargebacks),
                DisputeStatus::Bounced => (PostingKind::FailedPayment, Account::Sales),
                DisputeStatus::Won => continue,
            };
            let way = OfficeWay::Transfer;
            let credit = match dispute.transfer_clerk {
                Some(clerk) => Account::Till(Till { way, clerk }),
                None => own.map_or(Account::Provider, |own| own.account()),
            };
            let accounts = [debit, credit];
            derived.add(kind, accounts, dispute.amount, (dispute.at, 0));
        }
        // The orders of exchanges post these amounts as disputes of their own.
        for ExchangeLink { loss, at, .. } in order.later_exchanges() {
            for (bank, amount) in [
                (Account::Chargebacks, loss.charged_back),
                (Account::Sales, loss.failed),
            ] {
                derived.add(
                    PostingKind::Offset,
                    [Account::Exchanges, bank],
                    amount,
                    (*at, 0),
                );
            }
        }
        derived.postings.sort_by_key(|posting| posting.at);
        derived.postings
    }
}

/// When an order was paid. A refund replaces the time in its payment, so that of the invoice is used. Orders that were paid below
/// cluster version 4 have none, and after their refund only the time of the reservation is left.
fn paid_at(order: &Order, own: Option<&Attempt>) -> Timestamp {
    let invoice = order.invoice_issued();
    match own {
        Some(_) if invoice.exists() => invoice.at(),
        Some(own) if own.state == AttemptState::Captured => own.since,
        _ => order.ordered_at(),
    }
}
