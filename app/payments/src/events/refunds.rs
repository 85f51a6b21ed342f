//! Events about refunds and reversals, of Usher and of people in the provider's dashboard.
//!
//! A failed refund still counts as made while it suspends the payment. If it is not repeated, its amount becomes a debt. A repetition
//! after that settles the debt, and counts as a refund in the dashboard, which can fail in turn.

use ledger::payments::{
    Attempt, AttemptState, PaymentKind, PaymentStep, RefundCall, SuspensionCause,
};
use ledger::version;

use super::scope::{Call, Movement, Scope, name_of};
use super::{EventKind as Kind, Refusal, Resolution};
use crate::refund_failure::reason_of_text;
use crate::{DashboardRefund, FailedRefund, Notice, PaymentOrigin};

/// The refund that an event is about.
enum Refund {
    Own(Call),
    /// With the provider's id.
    InDashboard(String),
    /// It can be a refund of Usher whose id the ledger lacks.
    Undecided,
}

fn failures_of(attempt: &Attempt) -> u8 {
    attempt.rare.refund().map_or(0, |it| it.failures)
}

fn latest_call(attempt: &Attempt) -> Call {
    Call {
        step: PaymentStep::Refund,
        name: name_of(attempt),
        failures: failures_of(attempt),
    }
}

impl Scope<'_> {
    pub(super) fn refund(&self) -> Resolution {
        if let Some(call) = self.call_without_sale() {
            return Resolution::Notices(self.result_without_sale(call));
        }
        Resolution::Notices(match self.identify(&self.event.id) {
            Refund::Own(call) => self.own_refund(call),
            Refund::InDashboard(id) => self.dashboard_refund(&self.refund_with(&id), false),
            Refund::Undecided if self.keeps_ids() => return Resolution::AwaitsRefundId,
            Refund::Undecided => {
                let why = "is not posted, because it may be the result of a pending refund";
                vec![self.event.alarm(why)]
            }
        })
    }

    fn keeps_ids(&self) -> bool {
        self.ledger.version() >= version::REFUND_CALLS
    }

    fn refund_with<'a>(&'a self, id: &'a str) -> Movement<'a> {
        self.movement(id, SuspensionCause::RefundFailed)
    }

    /// The call that returns a payment without a sale. It is a reversal of the whole payment, so it needs no id to be told apart.
    fn call_without_sale(&self) -> Option<Call> {
        use AttemptState as State;
        match self.hinted {
            Some(call) if call.step == PaymentStep::Cancel => return Some(call),
            _ if self.is_sold() => return None,
            Some(call) if call.step == PaymentStep::Refund => return Some(call),
            _ => {}
        }
        if let Kind::Refunded { is_reversal, .. } | Kind::RefundRefused { is_reversal, .. } =
            self.event.kind
            && !is_reversal
        {
            return None;
        }
        let payment = self.payment?;
        match payment.state {
            State::Cancelling | State::Cancelled => Some(self.call(PaymentStep::Cancel)),
            State::Refunding | State::RefundAccepted | State::RefundFailed | State::Refunded => {
                Some(latest_call(payment))
            }
            _ => None,
        }
    }

    fn result_without_sale(&self, call: Call) -> Vec<Notice> {
        vec![match (self.event.kind, call.step) {
            (Kind::Cancelled | Kind::Refunded { .. }, _) => self.result(call, None),
            (Kind::RefundRefused { refusal, .. }, PaymentStep::Cancel) => {
                let failure = (refusal == Refusal::Other).then(|| self.event.reason.clone());
                self.result(call, failure)
            }
            (
                Kind::RefundRefused {
                    refusal: Refusal::Refunded,
                    ..
                },
                _,
            ) => self.result(call, None),
            (_, PaymentStep::Refund) => self.failure_of(call),
            _ => self.event.alarm("is about a payment without a sale"),
        }]
    }

    fn identify(&self, id: &str) -> Refund {
        let (ledger, order) = (self.ledger, self.order);
        if !self.is_sold() {
            return Refund::InDashboard(id.to_owned());
        }
        if let Some(known) = ledger.refund_calls_of(order).iter().find(|it| it.id == id)
            && let Some(attempt) = ledger.attempt(order, known.attempt)
        {
            return Refund::Own(Call {
                failures: known.failures,
                ..latest_call(attempt)
            });
        }
        let is_counted = self.has_report(id, false);
        if let Some(call) = self.hinted.filter(|it| self.fits(*it, is_counted)) {
            return Refund::Own(call);
        }
        match is_counted {
            true => Refund::InDashboard(id.to_owned()),
            false => self.identify_new(id),
        }
    }

    /// Whether the event can be the result of the hinted call. A person can reuse its reference, and so can a later refund after a
    /// restore. `is_counted`: the ledger has the event's id as that of a refund in the dashboard.
    fn fits(&self, call: Call, is_counted: bool) -> bool {
        let attempt = self.ledger.attempt(self.order, call.name.number);
        let Some(attempt) = attempt.filter(|_| call.step == PaymentStep::Refund) else {
            return false;
        };
        let is_new_refund = matches!(
            self.event.kind,
            Kind::Refunded {
                is_repetition: false,
                ..
            }
        ) && attempt.state == AttemptState::Refunded
            && !self.ids_of(call).is_empty();
        // The reversal of a whole payment states what was left of it.
        let has_amount = attempt.kind() != PaymentKind::Part || attempt.amount == self.event.amount;
        failures_of(attempt) > call.failures || has_amount && !is_counted && !is_new_refund
    }

    /// Decides about an id that the ledger does not have. The amount is only compared with refunds that have no id at all: those
    /// below cluster version 7, and those that a restore has taken from the sums of a report.
    fn identify_new(&self, id: &str) -> Refund {
        use AttemptState::{Owed, RefundAccepted, Refunded, Refunding};
        let numbers = std::iter::once(self.name.number).chain(PaymentKind::Part.numbers());
        let attempts = numbers.filter_map(|number| self.ledger.attempt(self.order, number));
        let attempts: Vec<&Attempt> = attempts.collect();
        let has_amount = |it: &Attempt| it.amount == self.event.amount;
        let lacks_id = |call: &Call| self.ids_of(*call).is_empty();
        let is_pending = |it: &&Attempt| {
            matches!(it.state, Refunding | RefundAccepted)
                && lacks_id(&latest_call(it))
                && (self.keeps_ids() || has_amount(it))
        };
        if attempts.iter().any(is_pending) {
            return Refund::Undecided;
        }
        let mut equal = attempts.into_iter().filter(|it| has_amount(it));
        let own = match self.event.kind {
            Kind::RefundFailed { .. } | Kind::RefundReturned => equal.find_map(|it| {
                let is_foreign = it.rare.refund().is_some_and(|refund| {
                    refund.paid_by.is_some() || refund.in_dashboard && !self.was_restored
                });
                Some(latest_call(it))
                    .filter(|call| it.state == Refunded && !is_foreign && lacks_id(call))
            }),
            Kind::Refunded {
                is_repetition: true,
                ..
            } => {
                if let Some(failed) = self.failed_under_other_id(id) {
                    return self.identify(failed);
                }
                equal.find_map(|it| {
                    let failures = failures_of(it).checked_sub(1)?;
                    let failed = Call {
                        failures,
                        ..latest_call(it)
                    };
                    Some(failed).filter(|call| it.state == Owed && lacks_id(call))
                })
            }
            _ => None,
        };
        own.map_or_else(|| Refund::InDashboard(id.to_owned()), Refund::Own)
    }

    /// The known refund that a repetition with a new id repeats. The guides do not promise that it keeps its id.
    fn failed_under_other_id(&self, id: &str) -> Option<&str> {
        let calls = self.ledger.refund_calls_of(self.order);
        let is_known = |id: &str| self.has_report(id, false) || calls.iter().any(|it| it.id == id);
        let all = self.ledger.suspensions_of(self.order).iter();
        let equal = all.filter(|it| {
            it.cause == SuspensionCause::RefundFailed
                && it.amount == self.event.amount
                && is_known(it.id.as_str())
        });
        let failed = equal.max_by_key(|it| (it.is_open, it.reported_at))?;
        let is_other = self.ledger.suspension(self.order, id).is_none();
        is_other.then(|| failed.id.as_str())
    }

    /// The provider's ids of a call, oldest first.
    fn ids_of(&self, call: Call) -> Vec<&str> {
        let calls = self.ledger.refund_calls_of(self.order).iter();
        let same =
            calls.filter(|it| (it.attempt, it.failures) == (call.name.number, call.failures));
        same.map(|it| it.id.as_str()).collect()
    }

    fn has_report(&self, id: &str, is_failure: bool) -> bool {
        let report = DashboardRefund::report(id, is_failure);
        self.ledger.has_refund_report(self.order, report)
    }

    fn own_refund(&self, call: Call) -> Vec<Notice> {
        let (event, ids) = (self.event, self.ids_of(call));
        let mut notices = Vec::new();
        if self.keeps_ids() && !ids.contains(&&*event.id) {
            notices.push(Notice::RefundCall {
                order: self.order,
                call: RefundCall {
                    id: event.id.clone(),
                    attempt: call.name.number,
                    failures: call.failures,
                },
            });
        }
        let refund = self.refund_with(ids.first().copied().unwrap_or(&event.id));
        let attempt = self.ledger.attempt(self.order, call.name.number);
        let has_failed = attempt.is_some_and(|it| failures_of(it) > call.failures);
        let done = self.result(call, None);
        notices.extend(match event.kind {
            // The buyer has the money from a refund that Usher could not assign. A debt would pay it again.
            Kind::RefundRefused {
                is_reversal,
                refusal: Refusal::Refunded,
            } => {
                let alarm = event.alarm("was refused, because the payment was refunded before");
                let alarm = Some(alarm).filter(|_| !is_reversal);
                std::iter::once(done).chain(alarm).collect()
            }
            Kind::RefundRefused { .. } => vec![self.failure_of(call)],
            Kind::Cancelled => vec![done],
            _ if has_failed => self.dashboard_refund(&refund, true),
            Kind::Refunded { is_repetition, .. } => {
                let end = refund.end(event.at());
                let end = end.filter(|_| refund.is_repeated(is_repetition));
                std::iter::once(done).chain(end).collect()
            }
            _ => self.after_failure(&refund, vec![done], Some(self.failure_of(call))),
        });
        notices
    }

    /// `has_failed`: it is a refund of Usher that has become a debt, so only its repetitions count like refunds in the dashboard.
    fn dashboard_refund(&self, refund: &Movement<'_>, has_failed: bool) -> Vec<Notice> {
        let event = self.event;
        // The ledger counts a report once, so each repetition after a recorded failure has another id.
        let (mut id, mut failures) = (refund.id.to_owned(), 0);
        while self.has_report(&id, true) {
            failures += 1;
            id = format!("{}#{failures}", refund.id);
        }
        let has_failed = has_failed || failures > 0;
        let notice = |failure| {
            Notice::DashboardRefund(DashboardRefund {
                id: id.clone(),
                reference: event.payment.clone(),
                origin: self.origin(self.call(PaymentStep::Authorize)),
                amount: event.amount,
                failure,
            })
        };
        let mut made = self.implied_capture();
        made.push(notice(None));
        match event.kind {
            Kind::RefundRefused { .. } => Vec::new(),
            Kind::Cancelled => self.never_captured(),
            _ if !self.has_own_currency() => vec![event.alarm("cannot be posted")],
            Kind::Refunded { is_repetition, .. } if refund.is_repeated(is_repetition) => {
                made.extend(refund.end(event.at()));
                made
            }
            Kind::Refunded { .. } if has_failed => Vec::new(),
            Kind::Refunded { .. } => made,
            _ => {
                // Without a suspension, the ledger has no time that tells a new failure from the recorded one.
                let is_new = refund.suspension.is_some() || event.kind == Kind::RefundReturned;
                let is_made = !has_failed || is_new && self.has_report(&id, false);
                let failure = is_made.then(|| notice(Some(event.reason.clone())));
                self.after_failure(refund, made, failure)
            }
        }
    }

    /// `made` records the refund, which its failure can overtake. `failure` makes it a debt; `None` if it is one already.
    fn after_failure(
        &self,
        refund: &Movement<'_>,
        mut made: Vec<Notice>,
        failure: Option<Notice>,
    ) -> Vec<Notice> {
        let at = self.event.at();
        let (at, is_final) = match self.event.kind {
            // No repetition follows it, also not within the same second.
            Kind::RefundReturned => (at.plus_ms(1), true),
            _ if refund.is_failure_outdated() => return Vec::new(),
            kind => (at, kind == Kind::RefundFailed { is_final: true }),
        };
        match failure {
            Some(failure) if is_final => made.push(failure),
            Some(_) => return [made, vec![refund.suspend()]].concat(),
            None => made.clear(),
        }
        made.extend(refund.end(at));
        made
    }

    fn failure_of(&self, call: Call) -> Notice {
        let PaymentOrigin { order, key } = self.origin(call);
        let reason = reason_of_text(&self.event.reason);
        Notice::RefundFailed(FailedRefund { order, key, reason })
    }
}
