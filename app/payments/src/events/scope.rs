//! The context for interpreting a provider's event: the event, and its order and payment in the ledger. This module
//! also builds the notices that all kinds of events share.

use catalogue::text;
use ledger::payments::{Attempt, AttemptKey, PaymentKind, PaymentStep, RecordSuspension, Suspension, SuspensionCause};
use ledger::{Ledger, OrderId, Timestamp};

use super::history::{MovementHistory, Outcome, Report};
use crate::call_key::{STEPS, with_failures};
use crate::{
    AttemptName, Dispute, DisputeNotice, EventKind, Notice, PaymentOrigin, ProviderEvent, ResultNotice,
    SuspensionNotice, attempt_of_key, failures_of_key, payment_key,
};

/// Identifies a call that Usher has made to the provider about the payment in an event.
#[derive(Clone, Copy)]
pub(super) struct Call {
    pub(super) step: PaymentStep,
    pub(super) name: AttemptName,
    /// For a refund, the number of times that it had failed before this call; 0 for other calls.
    pub(super) failures: u8,
}

/// An event together with the order and the payment that it is about.
pub(super) struct Scope<'a> {
    pub(super) event: &'a ProviderEvent,
    pub(super) ledger: &'a Ledger,
    pub(super) order: OrderId,
    /// The ledger's payment attempt with the payment id that the event states. `None` if the ledger does not have that
    /// id yet, or has forgotten it.
    pub(super) payment: Option<&'a Attempt>,
    /// Identifies the payment attempt that the provider's event is about. There are two sources: the ledger's attempt
    /// in the field `payment`, and the merchant reference (the text that Usher attaches to its requests). The merchant
    /// reference is preferred for an authorization, and `payment` is preferred for all other events.
    pub(super) name: AttemptName,
    /// The payment call that the provider's event refers to according to its merchant reference, the text that Usher
    /// attaches to each request. `None` if the reference names no call, or a call of another payment.
    pub(super) hinted: Option<Call>,
    pub(super) now: Timestamp,
    cluster: &'a str,
}

fn name_of(attempt: &Attempt) -> AttemptName {
    AttemptName {
        number: attempt.number,
        opened_s: attempt.opened_s.seconds(),
    }
}

fn hinted_call(event: &ProviderEvent, order: OrderId, cluster: &str) -> Option<Call> {
    let key = &event.hint.as_ref()?.key;
    let name = attempt_of_key(cluster, order, key)?;
    let is_its = |step: &PaymentStep| key.starts_with(&payment_key(cluster, order, *step, name));
    Some(Call {
        step: STEPS.into_iter().find(is_its)?,
        name,
        failures: failures_of_key(key),
    })
}

impl<'a> Scope<'a> {
    pub(super) fn new(
        event: &'a ProviderEvent,
        ledger: &'a Ledger,
        order: OrderId,
        cluster: &'a str,
        now: Timestamp,
    ) -> Option<Self> {
        let payment = event.attempt_in(ledger, order);
        let hinted = hinted_call(event, order, cluster);
        let names = (payment.map(name_of), hinted.map(|it| it.name));
        let name = match event.kind {
            // The ledger tells a second payment of the page from the first.
            EventKind::Authorized { .. } => names.1.or(names.0),
            _ => names.0.or(names.1),
        }?;
        let is_about_payment = |call: &Call| {
            let attempt = call.name.number;
            !ledger.is_other_payment(AttemptKey { order, attempt }, &event.payment)
        };
        Some(Self {
            event,
            ledger,
            order,
            payment,
            name,
            hinted: hinted.filter(is_about_payment),
            now,
            cluster,
        })
    }

    /// Whether the order was paid with the payment that the provider's event is about.
    pub(super) fn is_sold(&self) -> bool {
        let order = self.ledger.order(self.order);
        self.payment.is_some() && order.is_some_and(|it| it.was_paid() && it.attempts == self.name.number)
    }

    /// Whether the event's amount is above 0 and in the same currency as the payment. Only then can the amount be
    /// posted to the journal.
    pub(super) fn has_own_currency(&self) -> bool {
        let attempt = self.ledger.attempt(self.order, self.name.number);
        self.event.amount.is_positive() && attempt.is_some_and(|it| it.currency == self.event.currency.as_bytes())
    }

    /// Builds the `Call` for one step, such as the capture, of the payment attempt that the provider's webhook event is
    /// about. The call's count of failures is 0.
    pub(super) fn call(&self, step: PaymentStep) -> Call {
        Call {
            step,
            name: self.name,
            failures: 0,
        }
    }

    fn origin(&self, call: Call) -> PaymentOrigin {
        let key = payment_key(self.cluster, self.order, call.step, call.name);
        PaymentOrigin {
            order: text::id(self.order.0),
            key: with_failures(key, call.failures),
        }
    }

    pub(super) fn result(&self, call: Call, failure: Option<String>) -> Notice {
        let (PaymentOrigin { order, key }, event) = (self.origin(call), self.event);
        let is_authorization = matches!(event.kind, EventKind::Authorized { .. });
        Notice::Result(ResultNotice {
            order,
            key,
            reference: event.payment.clone(),
            step: call.step,
            failure,
            price: is_authorization.then(|| (event.amount, event.currency.clone())),
        })
    }

    /// Returns a notice that the payment was captured, for an event about a refund or a chargeback. Such an event
    /// proves the capture, and can arrive before the provider reports the capture itself.
    ///
    /// Returns no notice for payments that were not made at checkout, such as a surcharge or a payment that belongs to
    /// no order.
    pub(super) fn implied_capture(&self) -> Vec<Notice> {
        match PaymentKind::of(self.name.number) {
            PaymentKind::Checkout => vec![self.result(self.call(PaymentStep::Capture), None)],
            PaymentKind::Surcharge | PaymentKind::Part | PaymentKind::Unclaimed => Vec::new(),
        }
    }

    pub(super) fn dispute(&self, dispute: Dispute) -> Notice {
        Notice::Dispute(DisputeNotice {
            reference: self.event.payment.clone(),
            origin: Some(self.origin(self.call(PaymentStep::Authorize))),
            dispute,
        })
    }

    /// Returns the `Movement` for the order's capture or refund with the id `id`. It includes the ledger's suspension
    /// record for that id, if there is one and the order is sold.
    pub(super) fn movement(&'a self, id: &'a str, cause: SuspensionCause) -> Movement<'a> {
        let suspension = self.ledger.suspension(self.order, id);
        Movement {
            scope: self,
            id,
            cause,
            suspension: suspension.filter(|_| self.is_sold()),
        }
    }
}

/// A capture or refund that can fail, and that the payment provider can then retry.
///
/// The ledger stores the time of its latest failure or retry in a suspension record, which is kept after the suspension
/// has ended. A provider's webhook event is compared with that time to detect whether the event is outdated.
pub(super) struct Movement<'a> {
    scope: &'a Scope<'a>,
    pub(super) id: &'a str,
    cause: SuspensionCause,
    pub(super) suspension: Option<&'a Suspension>,
}

impl Movement<'_> {
    /// Prevents a resent webhook about a capture or refund from being counted twice. `notices` are the updates that the
    /// ledger would record if the webhook were new. Returns the updates that the ledger should actually record.
    ///
    /// After the provider has reported several failures and retries, it can be unclear whether the money has moved (see
    /// `MovementHistory::is_doubtful`). In that case all of `notices` are dropped, and a new webhook suspends the
    /// payment instead. The suspension lasts until an operator, a settlement report or a timeout decides the outcome.
    ///
    /// The last returned update marks the webhook as seen. If recording is interrupted before that update, the webhook
    /// still counts as new.
    pub(super) fn screen(&self, mut notices: Vec<Notice>) -> Vec<Notice> {
        let Scope {
            event, ledger, order, ..
        } = *self.scope;
        if event.is_decision {
            let is_decided = self.suspension.is_some_and(|it| !it.is_open);
            return if is_decided { Vec::new() } else { notices };
        }
        let Some(report) = Report::of(event) else {
            return notices;
        };
        let mut history = if self.scope.is_sold() {
            MovementHistory::of(ledger, order, self.id)
        } else {
            MovementHistory::default()
        };
        let was_repeated = history.has(Outcome::Repeated);
        let is_new = history.insert(report);
        match report.outcome {
            Outcome::Returned => {}
            _ if history.is_returned() => notices.clear(),
            _ if history.is_doubtful() => notices = Vec::from_iter(is_new.then(|| self.reopen())),
            // A second failure may be recorded in part, and this repetition must not make it look outdated.
            Outcome::Repeated if was_repeated => {
                notices.retain(|it| !matches!(it, Notice::Suspension(_)));
            }
            _ => {}
        }
        notices.extend(is_new.then(|| self.notice(report.note(order, self.id, self.cause))));
        notices
    }

    /// Builds the notice that suspends the payment again, because a new provider event makes it unclear whether a
    /// capture or refund has succeeded.
    ///
    /// The ledger orders the reports about a suspension by their dates. The notice is therefore dated after the last
    /// recorded report, so that it overrides an earlier end of the suspension.
    fn reopen(&self) -> Notice {
        let event = self.scope.event;
        let Some(known) = self.suspension else {
            return self.report(true, event.at(), &event.reason);
        };
        let reason = match event.kind {
            EventKind::CaptureFailed { .. } | EventKind::RefundFailed { .. } => &*event.reason,
            _ => known.reason.as_str(),
        };
        self.report(true, event.at().max(known.reported_at.plus_ms(1)), reason)
    }

    /// Whether the event reports a successful retry after the latest failure. The provider must have marked it as a
    /// retry (`is_marked`): a later timestamp alone is no proof, because the provider can send the original success
    /// again with a new timestamp.
    pub(super) fn is_repeated(&self, is_marked: bool) -> bool {
        let at = self.scope.event.at();
        is_marked && self.suspension.is_none_or(|it| at >= it.reported_at)
    }

    /// Returns an alarm if a webhook reports a successful capture or refund, and is dated after the last recorded
    /// failure or retry of that capture or refund. Call this for webhooks that the provider has not marked as a retry.
    ///
    /// Usher treats the webhook as a duplicate of the success that was reported before the failure. But the provider
    /// may really have moved the money again, so an operator should check the payment.
    pub(super) fn doubt(&self) -> Option<Notice> {
        let event = self.scope.event;
        let is_later = self.suspension.is_some_and(|it| event.at() > it.reported_at);
        is_later.then(|| event.alarm("follows a failure, and counts as a duplicate of the first success"))
    }

    /// Whether the payment provider's report of a failed capture or refund is outdated. That is the case if the ledger
    /// has a later report about the same capture or refund. It is also the case if a report with the same time has
    /// already ended the payment's suspension.
    pub(super) fn is_failure_outdated(&self) -> bool {
        let at = self.scope.event.at();
        self.suspension
            .is_some_and(|it| at < it.reported_at || at == it.reported_at && !it.is_open)
    }

    /// Handles a failed capture or refund that the provider may still retry. Returns a notice that suspends the
    /// payment, which marks its outcome as open.
    pub(super) fn suspend(&self) -> Vec<Notice> {
        let event = self.scope.event;
        vec![self.report(true, event.at(), &event.reason)]
    }

    /// Builds the notice that ends a payment's suspension at the time `at`. The suspension is the one that a failure of
    /// this capture or refund causes. Returns `None` if the end is already recorded.
    ///
    /// A notice is returned even if the payment is not suspended, because webhooks can arrive out of order. If the
    /// report of an earlier failure arrives later, the recorded end shows that the report is outdated.
    pub(super) fn end(&self, at: Timestamp) -> Option<Notice> {
        let has_ended = |it: &Suspension| !it.is_open && it.reported_at >= at;
        if self.suspension.is_some_and(has_ended) {
            return None;
        }
        Some(match self.suspension {
            Some(known) => self.report(false, at.max(known.reported_at), known.reason.as_str()),
            None => self.report(false, at, &self.scope.event.reason),
        })
    }

    fn report(&self, is_open: bool, reported_at: Timestamp, reason: &str) -> Notice {
        self.notice(RecordSuspension {
            order: self.scope.order,
            id: self.id.to_owned(),
            cause: self.cause,
            is_open,
            amount: self.scope.event.amount,
            reason: reason.to_owned(),
            reported_at,
        })
    }

    fn notice(&self, report: RecordSuspension) -> Notice {
        let reference = self.scope.event.payment.clone();
        Notice::Suspension(SuspensionNotice { reference, report })
    }
}
