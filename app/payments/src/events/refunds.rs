//! Handling of a provider's events about the refunds of a sold order, whether Usher requested them or a person made
//! them in the provider's dashboard. Each event updates the row with its id. The ledger decides what that row pays (ADR
//! 0152).
//!
//! When a refund fails, the payment is suspended, and the refund still counts as made while the provider may retry it.
//! For example, a refund of 30 EUR fails. If the provider does not retry it, its row fails, and the 30 EUR become a
//! debt to the buyer. If the provider pays them later after all, the row counts again and settles the debt.

use ledger::Money;
use ledger::payments::{AttemptKey, ClaimTry, DisputeStatus, PaymentStep, SuspensionCause};

use super::recorded_refund::{RecordedRefund, RefundChange};
use super::scope::{Call, Movement, Scope};
use super::{Resolution, SUMMED_REFUNDS};
use crate::refund_failure::reason_of_text;
use crate::{Dispute, EventKind as Kind, Notice, RefundFailure, RefundNotice, Refusal};

/// An event about a refund, and the ledger's state of that refund.
struct RefundEvent<'a> {
    scope: &'a Scope<'a>,
    movement: Movement<'a>,
    known: RecordedRefund<'a>,
    /// The request that the event's merchant reference names. That is no proof, because a person can enter the same
    /// text.
    call: Option<Call>,
}

impl Scope<'_> {
    pub(super) fn refund(&self) -> Resolution {
        if let Some(call) = self.call_without_sale() {
            return self.result_without_sale(call);
        }
        if !self.is_sold() && !self.is_being_sold() {
            return Resolution::Notices(match self.event.kind {
                Kind::Cancelled => self.never_captured(),
                Kind::RefundRefused { .. } => Vec::new(),
                _ => [self.implied_capture(), vec![self.event.alarm("belongs to no sale")]].concat(),
            });
        }
        let refund = RefundEvent {
            scope: self,
            movement: self.movement(&self.event.id, SuspensionCause::RefundFailed),
            known: RecordedRefund::of(self.ledger, self.order, &self.event.id),
            call: self.hinted.filter(|it| it.step == PaymentStep::Refund),
        };
        Resolution::Notices(refund.movement.screen(refund.notices()))
    }

    /// Whether the event's payment is that of a sale in progress, at the same account.
    fn is_being_sold(&self) -> bool {
        let (order, attempt, payment) = (self.order, self.name.number, &self.event.payment);
        self.ledger.is_being_paid_with(order, payment)
            && !self.ledger.is_other_payment(AttemptKey { order, attempt }, payment)
    }
}

impl RefundEvent<'_> {
    fn notices(&self) -> Vec<Notice> {
        let (scope, event) = (self.scope, self.scope.event);
        let stated = scope.has_own_currency().then_some(event.amount);
        let is_requested = self.call.is_some() || self.known.amount.is_some();
        match (event.kind, stated.or(self.known.amount)) {
            (Kind::Cancelled, _) if !is_requested => scope.never_captured(),
            (Kind::RefundRefused { .. }, _) if !scope.is_sold() => Vec::new(),
            // Refunds whose events are still to come have returned the money. A failure would let a clerk pay it again.
            (
                Kind::RefundRefused {
                    refusal: Refusal::Refunded,
                    ..
                },
                _,
            ) => self.row(RefundChange::Made, Money::ZERO),
            (Kind::RefundRefused { .. }, _) => self.row(RefundChange::Failed, event.amount),
            (_, None) => vec![event.alarm("cannot be posted")],
            (Kind::Cancelled, Some(amount)) => self.row(RefundChange::Made, amount),
            (Kind::Refunded { is_repetition, .. }, Some(amount)) => {
                [scope.implied_capture(), self.success(amount, is_repetition)].concat()
            }
            (_, Some(amount)) => [scope.implied_capture(), self.failure(amount)].concat(),
        }
    }

    fn success(&self, amount: Money, is_marked: bool) -> Vec<Notice> {
        let (change, end) = if self.movement.is_repeated(is_marked) {
            (RefundChange::Repeated, self.movement.end(self.scope.event.at()))
        } else {
            (RefundChange::Made, self.movement.doubt())
        };
        self.row(change, amount).into_iter().chain(end).collect()
    }

    /// The report of a failure can arrive before that of its refund, so it also records the refund.
    fn failure(&self, amount: Money) -> Vec<Notice> {
        let (event, movement) = (self.scope.event, &self.movement);
        let (at, is_final) = match event.kind {
            // The provider never repeats a refund that the buyer's bank has sent back. The added millisecond makes the
            // return later than a success with the same time.
            Kind::RefundReturned => (event.at().plus_ms(1), true),
            _ if movement.is_failure_outdated() => return Vec::new(),
            kind => (event.at(), kind == Kind::RefundFailed { is_final: true }),
        };
        let is_posted = self.known.has_failed && self.known.excess.is_none();
        if !is_final && !is_posted {
            return [self.row(RefundChange::Made, amount), movement.suspend()].concat();
        }
        let won = self.known.excess.map(|excess| {
            self.scope.dispute(Dispute {
                id: excess.id.as_str().to_owned(),
                status: DisputeStatus::Won,
                amount: excess.amount,
                reason: event.reason.clone(),
            })
        });
        let failed = self.row(RefundChange::Failed, amount).into_iter();
        failed.chain(won).chain(movement.end(at)).collect()
    }

    fn row(&self, change: RefundChange, amount: Money) -> Vec<Notice> {
        let (event, ledger, order) = (self.scope.event, self.scope.ledger, self.scope.order);
        let Some(mut refund) = self.known.report(change, amount) else {
            return Vec::new();
        };
        refund.call = self.call.map(|it| ClaimTry {
            attempt: it.name.number,
            failures: it.failures,
        });
        refund.at = matches!(event.kind, Kind::Refunded { .. }).then(|| event.at());
        refund.failure = (change == RefundChange::Failed).then(|| {
            let failure = RefundFailure {
                order,
                attempt: self.scope.name,
                failures: self.call.map_or(0, |it| it.failures),
                reason: reason_of_text(&event.reason),
                is_disputed: ledger.is_disputed(order),
                is_unreconciled: false,
            };
            failure.error(self.scope.now.0 / 1_000)
        });
        let is_summed = !refund.is_counted && self.is_summed();
        refund.is_counted |= is_summed;
        let why = "counts as a refund that a settlement report has listed without its id; compare the order with the provider";
        let alarm = is_summed.then(|| event.alarm(why));
        let notice = Notice::Refund(RefundNotice {
            order,
            reference: event.payment.clone(),
            refund,
            may_void: self.empties_payment(change, amount),
        });
        std::iter::once(notice).chain(alarm).collect()
    }

    /// Whether this refund alone proves that nothing is left of the payment. A sum does not, because the event about
    /// the failure of one of its refunds may be missing.
    fn empties_payment(&self, change: RefundChange, amount: Money) -> bool {
        let Scope {
            event,
            ledger,
            order,
            name,
            ..
        } = *self.scope;
        let Kind::Refunded { is_reversal, .. } = event.kind else {
            return false;
        };
        let attempt = name.number;
        let price = ledger.original_price(AttemptKey { order, attempt });
        let is_in_doubt = self.known.has_failed || self.movement.suspension.is_some_and(|it| it.is_open);
        (is_reversal || price.is_some_and(|(price, _)| amount >= price))
            && (change == RefundChange::Repeated || !is_in_doubt)
    }

    /// Whether the ledger has the refund only as a part of the sum from a settlement report without ids. That sum has
    /// the refunds up to its time, less those that had failed by then.
    fn is_summed(&self) -> bool {
        let Scope {
            event, ledger, order, ..
        } = *self.scope;
        let notes = ledger.suspensions_of(order).iter();
        let notes = notes.filter(|it| it.id.as_str().starts_with(SUMMED_REFUNDS));
        let until = notes.map(|it| it.reported_at).max();
        let has_sum = || {
            let rows = ledger.refunds_of(order);
            rows.iter()
                .any(|it| it.id.is_empty() && it.status.is_live() && it.amount.is_positive())
        };
        let until = until.filter(|_| self.known.amount.is_none() && has_sum());
        until.is_some_and(|until| match event.kind {
            Kind::Refunded { .. } => event.at() <= until,
            Kind::RefundFailed { .. } | Kind::RefundReturned => event.at() > until,
            _ => false,
        })
    }
}
