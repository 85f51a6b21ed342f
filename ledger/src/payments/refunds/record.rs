//! Recording of refunds, and their effect on the claims for which Usher has requested them.
//!
//! A stored refund only moves forward through its states, so reports can be late or repeated.

use super::{ClaimTry, RecordRefunds, Refund, RefundStatus, ReportedRefund, Voiding};
use crate::Money;
use crate::exchanges::ExchangeLink;
use crate::ids::{OrderId, TicketId};
use crate::journal::Account;
use crate::limits::{PROVIDER_REFERENCE_BYTES_MAX, REFUND_AMOUNT_MAX, REFUNDS_PER_ORDER_MAX};
use crate::outcome::{Outcome, Rejection};
use crate::payments::{Attempt, AttemptKey, AttemptState, DisputeStatus, PaymentKind, PaymentRef};
use crate::state::Ledger;
use crate::version;

/// What a report can change in an order, apart from its refunds.
type Books = (Vec<Attempt>, Vec<ExchangeLink>, Vec<TicketId>, [Money; 2]);

impl Ledger {
    /// Whether [`Command::RecordRefunds`](crate::Command::RecordRefunds) would be anything but stale.
    pub fn lacks_refunds(&self, report: &RecordRefunds) -> bool {
        self.is_being_paid_with(report.order, &report.payment)
            || self.dry_run_copy([report.order]).record_refunds(report) != Err(Rejection::PaymentStale)
    }

    /// Whether an order's sale is not complete yet, and `payment` may be its payment.
    pub fn is_being_paid_with(&self, order: OrderId, payment: &PaymentRef) -> bool {
        use AttemptState::{Authorizing, AwaitingBuyer, Captured, Capturing, Resuming};
        let unpaid = self.order(order).filter(|it| !it.was_paid());
        let latest = unpaid.and_then(|it| self.payments.get(it.payment_key()));
        latest.is_some_and(|it| {
            matches!(it.state, Authorizing | AwaitingBuyer | Resuming | Capturing | Captured)
                && (it.may_have(payment) || it.reference.is_same_payment(payment))
        })
    }

    /// Handles [`Command::RecordRefunds`](crate::Command::RecordRefunds).
    ///
    /// # Errors
    /// `OrderInPayment` if the report has to be repeated after the sale. `PaymentStale` if the order was not paid with
    /// this payment, or if the report changes nothing.
    pub(crate) fn record_refunds(&mut self, report: &RecordRefunds) -> Outcome {
        let id = report.order;
        self.check_refunds(report)?;
        let (before, stored) = (self.books_of(id), self.refunds.get(&id).cloned());
        let opening = self.refunds_of(id).into_owned();
        self.begin_posting(id);
        let mut refunds = opening.clone();
        refunds.retain(|it| !report.is_complete || !it.id.is_empty());
        self.refunds.insert(id, refunds);
        for refund in &report.refunds {
            self.merge_refund(id, refund);
        }
        if report.is_complete {
            self.unbind_claims_without_refund(id);
        }
        let voiding = if report.may_void {
            Voiding::IfEmpty
        } else {
            Voiding::Never
        };
        self.balance_refunds(id, &report.carried, voiding);
        // A bounce gives back the money that a refund had taken before it.
        let disputed = self.disputed_amount(id);
        self.reduce_bounce(id, self.excess_refunds(id));
        if self.disputed_amount(id) < disputed {
            self.settle_disputes(id, &report.carried);
            self.balance_refunds(id, &report.carried, voiding);
        }
        let undated = |it: &Refund| (it.id.clone(), it.amount, it.status, it.repetitions, it.claim);
        let is_same = |it: &[Refund]| it.iter().map(undated).eq(opening.iter().map(undated));
        // A complete report that only confirms old data can be read again at any time, and must not bring its event
        // back from the archive. A failure that the ledger has not counted is stored, because an older report about
        // that refund can still arrive.
        let failed = report.refunds.iter().filter(|it| it.status == RefundStatus::Failed);
        let has_counted_failures = failed.count() <= self.refund_failures(id) as usize;
        let confirms = report.is_complete && stored.is_none() && has_counted_failures;
        let adds_nothing = is_same(&self.refunds_of(id)) || confirms;
        if adds_nothing && self.books_of(id) == before {
            self.store_refunds(id, stored.unwrap_or_default());
            return Err(Rejection::PaymentStale);
        }
        // If a bounce had covered this refund's claim, it covers other money now, which can be that of store credit.
        if self.has_dispute(id, DisputeStatus::Bounced) {
            self.on_payment_bounced(id, false);
        }
        probes::reached(probes::Mark::RefundsRecorded);
        self.payment_acceptance(id)
    }

    fn check_refunds(&self, report: &RecordRefunds) -> Result<(), Rejection> {
        let (id, refunds) = (report.order, &report.refunds);
        if self.version < version::REFUND_FACTS {
            return Err(Rejection::VersionOld);
        }
        if self.is_being_paid_with(id, &report.payment) {
            return Err(Rejection::OrderInPayment);
        }
        if !self.was_paid_with(id, &report.payment) || self.paid_online(id).is_none() {
            return Err(Rejection::PaymentStale);
        }
        if refunds.iter().any(|it| it.id.len() > PROVIDER_REFERENCE_BYTES_MAX) {
            return Err(Rejection::TextTooLong);
        }
        if refunds.iter().any(|it| it.amount > REFUND_AMOUNT_MAX) {
            return Err(Rejection::Malformed);
        }
        let known = self.refunds_of(id);
        let is_new = |new: &&ReportedRefund| known.iter().all(|it| it.id.as_str() != new.id);
        if refunds.len() > REFUNDS_PER_ORDER_MAX
            || known.len() + refunds.iter().filter(is_new).count() > REFUNDS_PER_ORDER_MAX
        {
            Err(Rejection::RefundsMax)
        } else {
            Ok(())
        }
    }

    fn books_of(&self, id: OrderId) -> Option<Books> {
        let order = self.orders.get(&id)?;
        let parts = self.payments.of_order(order).map(|(_, it)| it.clone());
        let links = order.later_exchanges().copied();
        let tickets = order.tickets().filter(|_| order.is_paid());
        let sums = [self.excess_refunds(id), self.disputed_amount(id)];
        Some((parts.collect(), links.collect(), tickets.collect(), sums))
    }

    /// Replaces the stored refunds of an order. A snapshot keeps no empty list, so the ledger does not either.
    pub(super) fn store_refunds(&mut self, order: OrderId, refunds: Vec<Refund>) {
        if refunds.is_empty() {
            self.refunds.remove(&order);
        } else {
            self.refunds.insert(order, refunds);
        };
    }

    fn merge_refund(&mut self, order: OrderId, reported: &ReportedRefund) {
        let mut refunds = self.refunds_of(order).into_owned();
        let claim = reported.call.filter(|it| self.fits(order, *it, reported));
        if reported.status != RefundStatus::Unknown && reported.call.is_some() {
            // People can copy the call's reference into a refund of another amount.
            let is_answer =
                |it: &Refund| it.claim == reported.call && (claim.is_some() || it.amount == reported.amount);
            refunds.retain(|it| it.status != RefundStatus::Unknown || !is_answer(it));
        }
        let is_same = |it: &Refund| match reported.status {
            RefundStatus::Unknown => it.claim == reported.call,
            _ => it.id.as_str() == reported.id && !reported.id.is_empty(),
        };
        let known = refunds.iter().position(is_same);
        let refund = match known.and_then(|at| refunds.get_mut(at)) {
            Some(known) => {
                if (reported.repetitions, reported.status) > (known.repetitions, known.status) {
                    (known.repetitions, known.status) = (reported.repetitions, reported.status);
                    known.amount = reported.amount;
                } else if (reported.repetitions, reported.status) == (known.repetitions, known.status) {
                    // A refund without a webhook counts as made in full, until the webhook states less.
                    known.amount = known.amount.min(reported.amount);
                }
                // A webhook without a reference can overtake the answer to the call.
                known.claim = known.claim.or(claim);
                known.clone()
            }
            None if reported.status == RefundStatus::Unknown && claim.is_none() => return,
            None => {
                let mut counted = reported.amount.saturating_times(u8::from(reported.is_counted));
                for sum in refunds.iter_mut().filter(|it| it.id.is_empty() && it.status.is_live()) {
                    let part = sum.amount.min(counted);
                    (sum.amount, counted) = (sum.amount - part, counted - part);
                }
                let new = Refund {
                    id: reported.id.as_str().into(),
                    amount: reported.amount,
                    status: reported.status,
                    repetitions: reported.repetitions,
                    claim,
                    at: reported.at.unwrap_or(self.clock.now),
                };
                refunds.push(new.clone());
                new
            }
        };
        self.refunds.insert(order, refunds);
        // Without a number for a further part, the refund is stored all the same, and covers what it can.
        let (Ok(()) | Err(_)) = match refund.claim {
            Some(claim) => self.follow_refund(order, claim, &refund, reported),
            None if known.is_none() => self.recover_claim(order, reported),
            None => Ok(()),
        };
    }

    /// Whether a new refund can be the one that Usher has requested in `call`. A wrong answer changes no sum.
    fn fits(&self, order: OrderId, call: ClaimTry, refund: &ReportedRefund) -> bool {
        let parts = self.paid_online(order).map(|it| self.parts_of_payment(it));
        let mut parts = parts.into_iter().flatten().map(|(_, part)| part);
        let Some(part) = parts.find(|it| it.current_try() == call) else {
            return false;
        };
        let refunds = self.refunds_of(order);
        let is_taken = |it: &Refund| it.claim == Some(call) && it.status != RefundStatus::Unknown;
        let request = part.rare.refund().map_or(0, |it| it.request);
        // A call for the whole payment returns what is left of it.
        let may_be_less = part.kind() == PaymentKind::Checkout || refund.amount.is_zero();
        (self.is_open_claim(order, part) || part.is_paid_by_own_refund() || part.is_offset())
            && !refunds.iter().any(is_taken)
            && refund.request.is_none_or(|it| it == request)
            && (refund.amount == part.amount || may_be_less && refund.amount < part.amount)
    }

    /// Gives a claim the state of its own refund.
    fn follow_refund(
        &mut self,
        order: OrderId,
        claim: ClaimTry,
        refund: &Refund,
        reported: &ReportedRefund,
    ) -> Result<(), Rejection> {
        use AttemptState::{Owed, RefundAccepted, Refunded, Refunding};
        let (attempt, now) = (claim.attempt, self.clock.now);
        let key = AttemptKey { order, attempt };
        let part = self.payments.get(key).filter(|it| it.current_try() == claim);
        let Some(part) = part.filter(|it| !it.is_foreign_refund() && !it.is_paid_by_hand()) else {
            return Ok(());
        };
        let (state, unpaid) = (part.state, part.amount.saturating_sub(refund.amount));
        let reason = reported.failure.as_ref().map_or("", |it| &it.reason);
        match refund.status {
            RefundStatus::Unknown if reported.failure.is_some() && state == Refunding => {
                self.payments.change(key, |it| it.set_reason(reason));
                self.owe_unknown(key, false);
            }
            RefundStatus::Unknown => {}
            RefundStatus::Pending if matches!(state, Refunded | RefundAccepted) => {}
            RefundStatus::Pending => {
                self.payments
                    .change(key, |it| it.rare.change_refund(|it| it.paid_by = None));
                self.refund_accepted(key, now)?;
            }
            RefundStatus::Succeeded if refund.amount.is_zero() => self.owe_unknown(key, true),
            RefundStatus::Succeeded if state == Refunded && unpaid.is_zero() => {}
            RefundStatus::Succeeded => {
                self.payments.change(key, |it| {
                    it.enter(Refunded, now);
                    it.rare.change_refund(|it| it.paid_by = None);
                });
                self.refund_ended(key);
                self.reduce_bounce(order, Money::ZERO);
                // Refunds that are not reported yet have taken the rest.
                if unpaid.is_positive() {
                    let rest = self.split_payment(key, unpaid, Owed, self.details_of(key), now)?;
                    self.owe_unknown(rest, true);
                }
            }
            RefundStatus::Failed => {
                let is_debt = state == Owed || reported.failure.as_ref().is_none_or(|it| it.is_final);
                self.refund_failed(key, reason, now)?;
                if is_debt && self.owe_failed_refund(key, now) {
                    self.on_refund_failed(order);
                }
            }
        }
        Ok(())
    }

    /// Turns a claim into a debt that is held, because a refund may have paid it. `is_new_try` is set if that is not
    /// the claim's own refund.
    fn owe_unknown(&mut self, key: AttemptKey, is_new_try: bool) {
        let now = self.clock.now;
        let part = self.payments.change(key, |part| {
            part.enter(AttemptState::Owed, now);
            part.rare
                .change_refund(|it| it.failures = it.failures.saturating_add(is_new_try.into()));
            part.current_try()
        });
        if let Some(claim) = part.filter(|_| is_new_try) {
            self.refunds.entry(key.order).or_default().push(Refund {
                id: "".into(),
                // No call of this try can take money.
                amount: Money::ZERO,
                status: RefundStatus::Unknown,
                repetitions: 0,
                claim: Some(claim),
                at: now,
            });
        }
    }

    /// After a complete report, a claim that counts as paid without a refund of its own depends on the other refunds.
    fn unbind_claims_without_refund(&mut self, id: OrderId) {
        let (refunds, now) = (self.refunds_of(id).into_owned(), self.clock.now);
        let parts = self.paid_online(id).map(|it| self.parts_of_payment(it));
        let parts = parts
            .into_iter()
            .flatten()
            .filter(|(_, it)| it.amount.is_positive() && it.is_paid_by_own_refund() && !it.has_live_refund(&refunds));
        for key in Vec::from_iter(parts.map(|(key, _)| key)) {
            self.payments.change(key, |part| {
                if part.state != AttemptState::Refunded {
                    part.enter(AttemptState::Refunded, now);
                }
                part.rare.change_refund(|it| it.paid_by = Some(Account::Provider));
            });
            self.refund_ended(key);
        }
    }
}
