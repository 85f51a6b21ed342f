//! Derivation of journal postings from the current state of a paid order.
//!
//! An order that has not changed since it was paid stores no postings, so its postings are derived whenever they are
//! needed. An order that has changed stores its postings, because its current state does not show when each change
//! happened. For such an order, the derived postings only supply the totals that the stored postings must add up to.

use probes::planted;

use super::posting::{Account, Posting, PostingKind};
use super::totals::Flow;
use crate::exchanges::ExchangeLink;
use crate::ids::*;
use crate::orders::Order;
use crate::payments::{Attempt, AttemptState, DisputeStatus, OfficeWay, PaymentKind, Till};
use crate::state::Ledger;
use crate::{Money, PlaceMask};

/// A builder that collects the journal postings which are derived from the state of one order.
struct Derived<'a> {
    order: &'a Order,
    postings: Vec<Posting>,
}

/// The time of a posting, and the places of the tickets that the posting sells or voids.
#[derive(Clone, Copy)]
struct Occasion {
    at: Timestamp,
    seats: PlaceMask,
}

impl Occasion {
    fn without_tickets(at: Timestamp) -> Self {
        Self {
            at,
            seats: PlaceMask::NONE,
        }
    }
}

impl Flow {
    /// Builds a journal posting of `amount` minor units, with the posting kind and the two accounts that `self`
    /// specifies. A negative amount gives a reversal, in which the debited and the credited account are swapped.
    pub(super) fn posting(self, order: &Order, amount: i128, at: Timestamp, seats: PlaceMask) -> Posting {
        let is_reversal = amount < 0;
        let (debit, credit) = if is_reversal {
            (self.credit, self.debit)
        } else {
            (self.debit, self.credit)
        };
        let clerk = debit.till().or(credit.till()).map(|till| till.clerk);
        Posting {
            at,
            kind: self.kind,
            is_reversal,
            debit,
            credit,
            amount: u64::try_from(amount.unsigned_abs()).map_or(Money::MAX, Money),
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
    /// The journal account that has received the money of this payment attempt.
    pub fn account(&self) -> Account {
        Account::of_reference(&self.reference)
    }
}

impl Derived<'_> {
    /// Adds a posting, unless `amount` is 0. `accounts` are the debited and the credited account, and `occasion` has
    /// the time and the tickets.
    fn add(&mut self, kind: PostingKind, accounts: [Account; 2], amount: Money, occasion: Occasion) {
        let [debit, credit] = accounts;
        let flow = Flow { kind, debit, credit };
        if amount.is_positive() {
            let posting = flow.posting(self.order, amount.signed(), occasion.at, occasion.seats);
            self.postings.push(posting);
        }
    }

    /// Adds the postings for the refund of a payment attempt: one posting for each stage that the refund has reached,
    /// such as becoming due and being paid out. Adds nothing if the attempt has no refund.
    fn add_refund(&mut self, attempt: &Attempt) {
        use Account::{Owed, PendingRefunds, Provider, Sales};
        use AttemptState as State;
        if !attempt.is_returned() {
            return;
        }
        let details = attempt.rare.refund();
        let is_rest =
            attempt.number == self.order.attempts || attempt.kind() == PaymentKind::Surcharge && !self.order.is_paid();
        let seats = match details.map_or(PlaceMask::NONE, |refund| refund.seats) {
            PlaceMask::NONE if is_rest => self.order.places_left(),
            named => named,
        };
        let (source, amount) = (attempt.account(), attempt.amount);
        let begun = Occasion {
            at: attempt.since,
            seats,
        };
        let later = Occasion::without_tickets(attempt.since);
        if attempt.state == State::Refunded && details.is_some_and(|refund| refund.in_dashboard) {
            planted!(ProviderRefundNotPosted => return);
            return self.add(PostingKind::ProviderRefund, [Sales, source], amount, begun);
        }
        let payer = details.and_then(|refund| refund.paid_by);
        let is_paid = payer.is_some() || attempt.state == State::ReturnedOtherwise;
        if is_paid && details.is_some_and(|refund| refund.in_dashboard) {
            // The buyer has received this money twice.
            self.add(PostingKind::ProviderRefund, [Sales, source], amount, later);
        }
        if payer == Some(Account::Exchanges) {
            return self.add(PostingKind::Refund, [Sales, Account::Exchanges], amount, begun);
        }
        let due = match source {
            Provider => PendingRefunds,
            _ => Owed,
        };
        self.add(PostingKind::Refund, [Sales, due], amount, begun);
        if due == PendingRefunds && matches!(attempt.state, State::Owed | State::ReturnedOtherwise) {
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
        let sale = Occasion {
            at: paid_at(order, own.copied()),
            seats: order.opened_places(),
        };
        let parts = attempts.iter().filter(|it| it.kind() == PaymentKind::Part);
        let parts = parts.fold(Money::ZERO, |sum, part| sum.saturating_add(part.amount));
        for attempt in attempts.iter().filter(|it| it.kind().is_order_charge()) {
            let (amount, when) = if attempt.number == order.attempts {
                (attempt.amount.saturating_add(parts), sale)
            } else if attempt.kind() == PaymentKind::Surcharge && order.moves().is_empty() {
                // The surcharge of an exchange is a part of the sale.
                (attempt.amount, sale)
            } else {
                (attempt.amount, Occasion::without_tickets(attempt.since))
            };
            let accounts = [attempt.account(), Account::Sales];
            derived.add(PostingKind::Payment, accounts, amount, when);
        }
        let (spent, granted) = order
            .credit()
            .map_or((Money::ZERO, Money::ZERO), |it| (it.spent, it.granted));
        let accounts = [Account::Credit, Account::Sales];
        derived.add(PostingKind::CreditSpent, accounts, spent, sale);
        attempts.iter().for_each(|it| derived.add_refund(it));
        let refunds = self.refunds.get(&order.id).into_iter().flatten();
        if let Some(at) = refunds.map(|it| it.at).max() {
            let (accounts, excess) = ([Account::Sales, Account::Provider], self.excess_refunds(order.id));
            derived.add(
                PostingKind::ProviderRefund,
                accounts,
                excess,
                Occasion::without_tickets(at),
            );
        }
        let kept = attempts.iter().find(|it| it.state == AttemptState::Kept);
        if kept.is_some() || order.credit().is_some() {
            let corrected = order.corrections().last().map(|last| last.issued.at());
            let at = kept.map(|kept| kept.since).or(corrected).unwrap_or(sale.at);
            let named = kept.and_then(|kept| kept.rare.refund());
            let seats = named.map_or(order.void_places(), |refund| refund.seats);
            let (fees, credit) = (Account::Fees, Account::Credit);
            let retained = self.retained_fees(order);
            let when = Occasion { at, seats };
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
            derived.add(kind, accounts, dispute.amount, Occasion::without_tickets(dispute.at));
        }
        // The orders of exchanges post these amounts as disputes of their own.
        for ExchangeLink { loss, at, .. } in order.later_exchanges() {
            for (bank, amount) in [(Account::Chargebacks, loss.charged_back), (Account::Sales, loss.failed)] {
                derived.add(
                    PostingKind::Offset,
                    [Account::Exchanges, bank],
                    amount,
                    Occasion::without_tickets(*at),
                );
            }
        }
        derived.postings.sort_by_key(|posting| posting.at);
        derived.postings
    }
}

/// The time at which an order was paid. This is normally the time of the order's invoice, because a refund overwrites
/// the time that is stored in the payment.
///
/// An order that was paid below cluster version 4 has no invoice. The payment's time is then used or, after a refund,
/// the time at which the order was opened.
fn paid_at(order: &Order, own: Option<&Attempt>) -> Timestamp {
    let invoice = order.invoice_issued();
    match own {
        Some(_) if invoice.exists() => invoice.at(),
        Some(own) if own.state == AttemptState::Captured => own.since,
        _ => order.ordered_at(),
    }
}
