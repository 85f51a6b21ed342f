//! Payouts of debts by clerks.

use super::commands::PayOut;
use crate::Money;
use crate::ids::*;
use crate::journal::{Account, PostingKind};
use crate::outcome::{Outcome, Rejection};
use crate::payments::{AttemptState, Debt, OfficeWay, Till};
use crate::state::Ledger;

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
            return if earlier.net(PostingKind::Payout) == payout.amount.signed() {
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
