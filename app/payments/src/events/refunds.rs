//! Handling of a provider's events about refunds and reversals, whether Usher requested them or a person made them in the provider's
//! dashboard.
//!
//! When a refund fails, the payment is suspended, and the refund still counts as made while the provider may retry it. For example, a
//! refund of 30 EUR fails. If the provider does not retry it, the 30 EUR become a debt to the buyer. If the provider pays them later after
//! all, the debt is settled. The ledger records this late retry like a refund made in the dashboard, and the retry can fail as well.

use ledger::payments::{
    Attempt, AttemptKey, AttemptState, DisputeStatus, PaymentStep, RefundCall, SuspensionCause,
};
use ledger::{Ledger, Money, OrderId};

use super::Resolution;
use super::refund_ids::{Refund, failures_of, latest_call};
use super::scope::{Call, Movement, Scope};
use crate::refund_failure::reason_of_text;
use crate::{
    DashboardRefund, Dispute, EventKind as Kind, FailedRefund, Notice, PaymentOrigin,
    ProviderEvent, Refusal,
};

/// The marker in the id of a record for a refund that the provider has paid twice. The ledger records the second payout as a dispute, whose
/// id is the refund's id followed by this marker (see `Scope::excess`).
const EXCESS: &str = "#twice";

/// The sum of an order's refunds that the provider has made according to the ledger. It includes refunds beyond the payment, which are
/// posted like chargebacks: a payment of €100 that was refunded twice gives €200.
pub fn refunded_sum(ledger: &Ledger, order: OrderId) -> Money {
    let all = ledger.disputes_of(order).iter();
    let excess =
        all.filter(|it| it.id.as_str().contains(EXCESS) && it.status != DisputeStatus::Won);
    excess.fold(ledger.counted_refunds(order), |sum, it| {
        sum.saturating_add(it.amount)
    })
}

impl Scope<'_> {
    pub(super) fn refund(&self) -> Resolution {
        if let Some(call) = self.call_without_sale() {
            return Resolution::Notices(self.result_without_sale(call));
        }
        Resolution::Notices(match self.identify(&self.event.id) {
            Refund::Own(call) => self.own_refund(call),
            Refund::InDashboard(id) => return self.refund_of_person(&id),
            Refund::Undecided => return Resolution::AwaitsRefund,
        })
    }

    fn refund_with<'a>(&'a self, id: &'a str) -> Movement<'a> {
        self.movement(id, SuspensionCause::RefundFailed)
    }

    /// Finds the provider call whose result this provider event reports, for a payment that did not buy any tickets. Usher cancels or
    /// refunds such a payment in full, so the call can be identified without a refund id. `None` if the event is not about such a call.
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

    fn own_refund(&self, call: Call) -> Vec<Notice> {
        let (event, ids) = (self.event, self.ids_of(call));
        let mut notices = Vec::new();
        let attempt = self.ledger.attempt(self.order, call.name.number);
        // After an earlier request for the same refund, that request may have paid the money.
        let is_only = ids.iter().all(|id| *id == event.id);
        let paid = attempt
            .filter(|_| is_only)
            .and_then(|it| self.reduced_amount(it));
        if paid.is_some() || !ids.contains(&&*event.id) {
            notices.push(Notice::RefundCall {
                order: self.order,
                call: RefundCall {
                    id: event.id.clone(),
                    attempt: call.name.number,
                    failures: call.failures,
                    paid,
                },
            });
        }
        let refund = self.refund_with(ids.first().copied().unwrap_or(&event.id));
        let has_failed = attempt.is_some_and(|it| failures_of(it) > call.failures);
        let done = self.result(call, None);
        let result =
            match event.kind {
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
                _ if has_failed && ids.is_empty() && self.is_first_success() => {
                    vec![event.alarm(
                        "has the reference of a failed refund, and counts as its first success",
                    )]
                }
                _ if has_failed => self.dashboard_refund(&refund, true),
                Kind::Refunded { is_repetition, .. } => {
                    let end = match refund.is_repeated(is_repetition) {
                        true => refund.end(event.at()),
                        false => refund.doubt(),
                    };
                    std::iter::once(done).chain(end).collect()
                }
                _ => self.after_failure(&refund, vec![done], Some(self.failure_of(call))),
            };
        notices.extend(refund.screen(result));
        notices
    }

    /// What the provider has paid for one of Usher's refunds, if the event shows that earlier refunds had left less than its amount.
    fn reduced_amount(&self, refund: &Attempt) -> Option<Money> {
        let paid = match self.event.kind {
            Kind::RefundRefused {
                refusal: Refusal::Refunded,
                ..
            } => Money::ZERO,
            Kind::Refunded {
                is_reversal: true, ..
            } if self.has_own_currency() => self.event.amount,
            _ => return None,
        };
        (paid < refund.amount).then_some(paid)
    }

    /// Resolves an event about a refund that a person has made in the provider's dashboard. Such a refund may replace a failed one, so it
    /// is first set against failed refunds, before any ticket is voided. For example, a refund of 30 EUR has failed and a person refunds
    /// 30: the failed refund becomes a debt to the buyer, and the person's refund pays that debt.
    fn refund_of_person(&self, id: &str) -> Resolution {
        let is_failure = matches!(
            self.event.kind,
            Kind::RefundFailed { .. } | Kind::RefundReturned
        );
        let is_new = self.is_sold() && !self.has_report(id, false);
        let mut notices = Vec::new();
        if is_new && (is_failure || self.is_first_success()) && self.has_own_currency() {
            let (order, attempt) = (self.order, self.name.number);
            let price = self.ledger.original_price(AttemptKey { order, attempt });
            let (price, _) = price.unwrap_or_default();
            let left = price.saturating_sub(self.ledger.counted_refunds(order));
            // The provider refunds no more than the payment. If it refunds 100 EUR of 100 while a refund of 30 is pending, those 30 have
            // not been paid, and the event that says so is still missing. After a failure, `left` can include money that has only come
            // back since the pending refund was refused.
            let is_unclear = self.event.amount > left || self.ledger.refund_failures(order) > 0;
            if is_unclear && self.has_pending_refund() {
                return Resolution::AwaitsRefund;
            }
            if !self.event.is_decision {
                let (suspended, debts) = self.suspended_refunds();
                let room = left + suspended + self.ledger.unreported_refunds(order);
                if self.event.amount > room {
                    return Resolution::AwaitsFailure;
                }
                notices = debts;
            }
        }
        let refund = self.refund_with(id);
        notices.extend(refund.screen(self.dashboard_refund(&refund, false)));
        Resolution::Notices(notices)
    }

    /// Returns the sum of the order's failed refunds that count as made because the provider may still retry them, and the notices that
    /// turn them into debts to the buyer at once. A failed refund of €30 becomes a debt of €30. The payment stays suspended, so that no
    /// clerk pays out the €30 while the provider may still send them.
    pub(super) fn suspended_refunds(&self) -> (Money, Vec<Notice>) {
        let all = self.ledger.suspensions_of(self.order).iter();
        let open = all.filter(|it| it.is_open && it.cause == SuspensionCause::RefundFailed);
        let failures = open.filter_map(|it| ProviderEvent::of_expired(it, self.payment?));
        let (mut sum, mut debts) = (Money::ZERO, Vec::new());
        for failure in failures {
            if let Resolution::Notices(mut notices) =
                failure.resolve(self.ledger, self.order, self.cluster, self.was_restored)
            {
                notices.retain(|it| !matches!(it, Notice::Suspension(_)));
                if !notices.is_empty() {
                    sum = sum.saturating_add(failure.amount);
                }
                debts.extend(notices);
            }
        }
        (sum, debts)
    }

    /// Returns the notices that record the event as a refund made in the provider's dashboard.
    ///
    /// The provider's late retry of one of Usher's own refunds is recorded in the same way, with `has_failed` set. For example, Usher's
    /// refund of €30 has failed and become a debt to the buyer. A successful retry is recorded as a dashboard refund of €30, which settles
    /// the debt.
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
        let excess = self.excess(&id).filter(|_| has_failed);
        made.push(match &excess {
            Some(excess) => self.dispute(excess.clone()),
            None => notice(None),
        });
        match event.kind {
            Kind::RefundRefused { .. } => Vec::new(),
            Kind::Cancelled => self.never_captured(),
            _ if !self.has_own_currency() => vec![event.alarm("cannot be posted")],
            Kind::Refunded { is_repetition, .. } if refund.is_repeated(is_repetition) => {
                made.extend(refund.end(event.at()));
                made
            }
            Kind::Refunded { .. } if has_failed => refund.doubt().into_iter().collect(),
            Kind::Refunded { .. } => made.into_iter().chain(refund.doubt()).collect(),
            _ => {
                // Without a suspension, the ledger has no time that tells a new failure from the recorded one.
                let is_new = refund.suspension.is_some() || event.kind == Kind::RefundReturned;
                let is_made = !has_failed || is_new && self.has_report(&id, false);
                let is_posted = |it: &Dispute| {
                    let known = self.ledger.dispute(self.order, &it.id);
                    known.is_some_and(|known| known.status != DisputeStatus::Won)
                };
                let failure = match excess.filter(is_posted) {
                    Some(excess) => Some(self.dispute(Dispute {
                        status: DisputeStatus::Won,
                        ..excess
                    })),
                    None => is_made.then(|| notice(Some(event.reason.clone()))),
                };
                self.after_failure(refund, made, failure)
            }
        }
    }

    /// Returns the loss that arises when a refund is paid twice, so that the buyer gets back more than the payment.
    ///
    /// For example, the full refund of a payment of 100 EUR fails, and a person refunds the 100 in the provider's dashboard. The provider
    /// then retries the first refund, so the buyer has received 200. The ledger accepts no refund beyond the payment, so the second 100 are
    /// posted like a chargeback. `id` is the id under which the retry is recorded.
    fn excess(&self, id: &str) -> Option<Dispute> {
        let (ledger, order, attempt) = (self.ledger, self.order, self.name.number);
        let (price, _) = ledger.original_price(AttemptKey { order, attempt })?;
        let is_beyond = self.event.amount > price.saturating_sub(ledger.counted_refunds(order));
        // A pending refund is counted already, and the provider may still refuse it.
        let is_certain = !self.has_pending_refund();
        let is_new = is_beyond && is_certain && !self.has_report(id, false);
        // A loss that was won cannot be lost again, so a further one has its own id.
        let prefix = format!("{id}{EXCESS}");
        let all = ledger.disputes_of(order).iter();
        let known = all.filter(|it| it.id.as_str().starts_with(&prefix));
        let won = known.clone().filter(|it| it.status == DisputeStatus::Won);
        let won = won.count();
        (is_new || known.count() > won).then(|| Dispute {
            id: format!("{prefix}{won}"),
            status: DisputeStatus::ChargedBack,
            amount: self.event.amount,
            reason: self.event.reason.clone(),
        })
    }

    /// Returns the notices that record the failure of a refund. If a refund of €30 has failed for good, the €30 become a debt to the buyer.
    /// If the provider may still retry the refund, the payment is suspended instead.
    ///
    /// - `made` are the notices that record the refund itself. They are needed because the report of the failure can arrive before the
    ///   report of the refund.
    /// - `failure` is the notice that creates the debt, or `None` if the debt exists already.
    fn after_failure(
        &self,
        refund: &Movement<'_>,
        mut made: Vec<Notice>,
        failure: Option<Notice>,
    ) -> Vec<Notice> {
        let at = self.event.at();
        let (at, is_final) = match self.event.kind {
            // The provider never repeats a refund that the buyer's bank has sent back. The added millisecond makes the return later than a
            // success with the same time.
            Kind::RefundReturned => (at.plus_ms(1), true),
            _ if refund.is_failure_outdated() => return Vec::new(),
            kind => (at, kind == Kind::RefundFailed { is_final: true }),
        };
        match failure {
            Some(failure) if is_final => made.push(failure),
            Some(_) => return [made, refund.suspend()].concat(),
            // A later refund has made it a debt, and the provider may still repeat it.
            None if !is_final && refund.suspension.is_some_and(|it| it.is_open) => {
                return refund.suspend();
            }
            None => made.clear(),
        }
        made.extend(refund.end(at));
        made
    }

    fn failure_of(&self, call: Call) -> Notice {
        let PaymentOrigin { order, key } = self.origin(call);
        let reason = reason_of_text(&self.event.reason);
        Notice::RefundFailed(FailedRefund {
            order,
            key,
            reason,
            payment: None,
        })
    }
}
