//! What only a person can tell after a restore or a repair. Each open question is a suspension of its order, which the
//! answer ends.

use super::{Claim, Purpose};
use crate::ids::{OrderId, Timestamp};
use crate::orders::Order;
use crate::outcome::{Outcome, Rejection};
use crate::payments::{Attempt, AttemptKey, AttemptState, RecordSuspension, SuspensionCause};
use crate::state::Ledger;
use crate::{Money, PlaceMask};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// A refund of the lost time has taken money of valid tickets, and does not say which ones it was for.
    Refund,
    /// Staff may have paid a debt of online money in the lost time.
    Debt,
}

impl Doubt {
    pub const ALL: [Self; 2] = [Self::Refund, Self::Debt];

    /// The id of its suspension.
    pub fn id(self) -> &'static str {
        match self {
            Self::Refund => "restore.refund",
            Self::Debt => "restore.debt",
        }
    }

    /// The report that begins the suspension for `amount`, or ends it if that is 0. `cut` is the end of the restored
    /// state. As the time of both reports, it lets only a later restore ask again.
    pub fn report(self, order: OrderId, amount: Money, cut: Timestamp) -> RecordSuspension {
        RecordSuspension {
            order,
            id: self.id().to_owned(),
            cause: SuspensionCause::Restore,
            is_open: amount.is_positive(),
            amount,
            reason: String::new(),
            reported_at: cut,
        }
    }
}

impl Ledger {
    /// The money that a question about the time after `cut` would be about; 0 if there is no reason to ask.
    pub fn amount_in_doubt(&self, order: OrderId, doubt: Doubt, cut: Timestamp) -> Money {
        let Some(order) = self.paid_online(order) else {
            return Money::ZERO;
        };
        if doubt == Doubt::Debt {
            return self.doubtful_debts(order).map(|(_, it)| it.amount).sum();
        }
        let parts = self.parts_of_payment(order).map(|(_, part)| part);
        let unexplained = parts.filter(|part| {
            let is_unexplained = part.rare.refund().is_some_and(|it| it.in_dashboard);
            is_unexplained && part.state == AttemptState::Refunded && part.since > cut
        });
        let amount: Money = unexplained.map(|it| it.amount).sum();
        amount.min(self.refunded_in_advance(order))
    }

    /// The `cut` of a question that waits for its answer.
    pub fn open_doubt(&self, order: OrderId, doubt: Doubt) -> Option<Timestamp> {
        let suspension = self.suspension(order, doubt.id());
        let open = suspension.filter(|it| it.is_open && it.cause == SuspensionCause::Restore);
        open.map(|it| it.reported_at)
    }

    /// Debts and failed refunds. A claim that only waits for the suspension is new, so nobody can have paid it.
    fn doubtful_debts<'a>(&'a self, order: &'a Order) -> impl Iterator<Item = (AttemptKey, &'a Attempt)> {
        self.parts_of_payment(order).filter(|(_, part)| {
            let has_failed = AttemptState::UNPAID.contains(&part.state) && part.refund_failures() > 0;
            part.is_online() && (part.state == AttemptState::Owed || has_failed)
        })
    }

    /// Handles [`Command::DecideRefund`](crate::Command::DecideRefund).
    pub(crate) fn decide_refund(&mut self, id: OrderId, places: PlaceMask) -> Outcome {
        let cut = self.open_doubt(id, Doubt::Refund).ok_or(Rejection::PaymentStale)?;
        let order = self.paid_order(id)?;
        if !places.is_within(order.valid_places()) {
            return Err(Rejection::OrderInvalid);
        }
        if !places.is_empty() && self.amount_in_doubt(id, Doubt::Refund, cut).is_zero() {
            return Err(Rejection::PaymentStale);
        }
        // What the refund has left of their price may have been a fee, so it is listed as a debt and not sent.
        let claim = Claim {
            purpose: Purpose::Tickets,
            places,
            fee: Money::ZERO,
        };
        self.dry_run_copy([id]).make_debt(id, claim, Money::ZERO, |_| {})?;
        self.make_debt(id, claim, Money::ZERO, |_| {})?;
        self.record_suspension(&Doubt::Refund.report(id, Money::ZERO, cut))
    }

    /// Handles [`Command::DecideDebt`](crate::Command::DecideDebt).
    pub(crate) fn decide_debt(&mut self, id: OrderId, is_paid: bool, now: Timestamp) -> Outcome {
        let cut = self.open_doubt(id, Doubt::Debt).ok_or(Rejection::PaymentStale)?;
        let debts = Vec::from_iter(self.doubtful_debts(self.paid_order(id)?).map(|(key, _)| key));
        self.begin_posting(id);
        for key in debts {
            if is_paid {
                self.payments
                    .change(key, |it| it.enter(AttemptState::ReturnedOtherwise, now));
                self.refund_ended(key);
            } else {
                self.call_refund_again(key, now);
            }
        }
        self.record_suspension(&Doubt::Debt.report(id, Money::ZERO, cut))
    }
}
