//! Payouts of debts by clerks.

use super::commands::PayOut;
use crate::Money;
use crate::ids::*;
use crate::journal::{Account, PostingKind};
use crate::outcome::{Outcome, Rejection};
use crate::payments::{AttemptState, Debt, OfficeWay, Till};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Whether [`Command::PayOut`](crate::Command::PayOut) would pay out debts now. `false` for a repetition.
    ///
    /// # Errors
    /// The rejection that the command would get.
    pub fn would_pay_out(&self, payout: &PayOut) -> Result<bool, Rejection> {
        let id = payout.order;
        let order = self.paid_order(id)?;
        let earlier = self.postings_of_request(id, payout.request);
        if earlier.flows().next().is_some() {
            let mut payouts = earlier.flows().filter(|(flow, _)| flow.kind == PostingKind::Payout);
            let is_cancelled = payouts.any(|(_, total)| total.amount == 0);
            return if is_cancelled && self.version >= version::PAYOUTS_CANCELLED {
                Err(Rejection::NothingOwed)
            } else if earlier.net(PostingKind::Payout) == payout.amount.signed() {
                Ok(false)
            } else {
                Err(Rejection::OrderExistsWithDifferentContent)
            };
        }
        self.check_not_suspended(id)?;
        let debts = self.debts_of(order);
        match debts.iter().fold(Money::ZERO, |sum, it| sum.saturating_add(it.amount)) {
            Money::ZERO => Err(Rejection::NothingOwed),
            price if price != payout.amount => Err(Rejection::PriceChanged { price }),
            _ => Ok(true),
        }
    }

    /// Handles [`Command::PayOut`](crate::Command::PayOut): records that a clerk has paid out all debts of an order.
    pub(crate) fn pay_out(&mut self, payout: &PayOut, now: Timestamp) -> Outcome {
        let id = payout.order;
        if !self.would_pay_out(payout)? {
            probes::reached(probes::Mark::RepeatedCommand);
            return self.payment_acceptance(id);
        }
        let debts = self.debts_of(self.paid_order(id)?);
        self.begin_posting(id);
        for debt in debts {
            self.pay_debt(debt, payout.clerk, payout.way, now);
        }
        self.payment_acceptance(id)
    }

    /// Handles [`Command::CancelPayout`](crate::Command::CancelPayout). Only a transfer of money that was not paid
    /// online can be cancelled. The reversal is posted with the payout's id, so the two add up to nothing.
    pub(crate) fn cancel_payout(&mut self, id: OrderId, request: u64, now: Timestamp) -> Outcome {
        if self.version < version::PAYOUTS_CANCELLED {
            return Err(Rejection::VersionOld);
        }
        let order = self.paid_order(id)?;
        let postings = self.postings(order).into_owned();
        let mut own = postings.iter().filter(|it| request != 0 && it.request == request);
        let payout = own.rfind(|it| it.kind == PostingKind::Payout).copied();
        let payout = payout.filter(|it| it.till().is_some_and(|till| till.way == OfficeWay::Transfer));
        let payout = payout.ok_or(Rejection::PaymentStale)?;
        if payout.is_reversal {
            probes::reached(probes::Mark::RepeatedCommand);
            return self.payment_acceptance(id);
        }
        let mut parts = Vec::from_iter(self.payments.of_order(order).filter(|(_, part)| {
            let payer = part.rare.refund().and_then(|it| it.paid_by);
            part.state == AttemptState::Refunded && !part.is_online() && payer == Some(payout.credit)
        }));
        // A part does not name its payout, and the till may have made several.
        parts.sort_by_key(|(_, part)| (part.since != payout.at, part.amount != payout.amount));
        let (mut left, mut keys) = (payout.amount, Vec::new());
        for (key, part) in parts {
            if part.amount.is_positive() && part.amount <= left {
                left -= part.amount;
                keys.push(key);
            }
        }
        if left.is_positive() {
            return Err(Rejection::PaymentStale);
        }
        self.begin_posting(id);
        for key in keys {
            self.payments.change(key, |part| {
                part.enter(AttemptState::Owed, now);
                part.rare.change_refund(|it| it.paid_by = None);
            });
        }
        self.payment_acceptance(id)
    }

    /// Makes a refund for the order `id` by calling the closure `refund`. Money that the buyer had paid at a till
    /// cannot be refunded online, so it becomes a debt. If `clerk` is given, these new debts are recorded as paid out
    /// by that clerk at once. The order's older debts stay unpaid.
    pub(crate) fn with_payout<R>(
        &mut self,
        id: OrderId,
        clerk: Option<BuyerId>,
        refund: impl FnOnce(&mut Self) -> Result<R, Rejection>,
    ) -> Result<R, Rejection> {
        let debts = |ledger: &Self| {
            let order = ledger.orders.get(&id);
            order.map_or(Vec::new(), |order| ledger.debts_of(order))
        };
        let earlier = debts(self);
        let result = refund(self)?;
        if let Some(clerk) = clerk {
            let is_new = |debt: &Debt| earlier.iter().all(|it| it.key != debt.key);
            let of_tills = debts(self).into_iter().filter(|debt| debt.way.is_some());
            for debt in of_tills.filter(is_new) {
                self.pay_debt(debt, clerk, None, self.clock.now);
            }
        }
        Ok(result)
    }

    fn pay_debt(&mut self, debt: Debt, clerk: BuyerId, way: Option<OfficeWay>, now: Timestamp) {
        probes::reached(probes::Mark::DebtPaidOut);
        let way = way.or(debt.way).unwrap_or(OfficeWay::Transfer);
        let state = match debt.way {
            Some(_) => AttemptState::Refunded,
            None => AttemptState::ReturnedOtherwise,
        };
        self.payments.change(debt.key, |attempt| {
            attempt.enter(state, now);
            let till = Account::Till(Till { way, clerk });
            attempt.rare.change_refund(|it| it.paid_by = Some(till));
        });
        self.refund_ended(debt.key);
    }
}
