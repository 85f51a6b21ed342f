//! Refunds that the organizer makes in the payment provider's dashboard, below cluster version 8.
//!
//! The provider only states the sum of all refunds of a payment. Usher records its own refunds before the provider
//! makes them, so any excess in that sum was refunded in the dashboard. If the whole payment is then refunded, the
//! remaining tickets become void. A smaller amount cannot be matched to a ticket, so the tickets stay valid and their
//! next refund is reduced by that amount.
//!
//! Example: Usher has refunded 30 of a payment of 100. A sum of 30 changes nothing, a sum of 50 is a dashboard refund
//! of 20, and a sum of 100 voids the tickets.
//!
//! From cluster version 5 on, the sum does not include failed refunds. A dashboard refund first settles debts and
//! failed refunds. If it returns money for which the buyer has got store credit, that credit is withdrawn.
//!
//! From version 6 on, a dashboard refund can also take money that an exchange has moved to a new order
//! (`carried_losses.rs`). A refund of money that a clerk has already paid out is the organizer's loss. Below version 6,
//! exchanged money is taken last, and the new order keeps its tickets.

use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::kind::PaymentKind;
use super::rare_fields::RefundDetails;
use super::share::{OwnMoney, Share};
use super::table::keys_of_order;
use crate::Money;
use crate::exchanges::CarriedMoney;
use crate::ids::*;
use crate::journal::{Account, Posting, PostingKind};
use crate::orders::{Order, OrderState};
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

/// The result of comparing the provider's sum of all refunds of a payment with the refunds that the ledger has
/// recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ReturnedSum {
    /// The payment or the sale is not complete in the ledger, so the report has to be repeated later.
    Early,
    /// The provider's sum of a payment's refunds contains only refunds that the ledger has already recorded.
    Own,
    /// A person has refunded all remaining money of the payment in the payment provider's dashboard, so the order's
    /// tickets become void.
    Rest,
    /// This amount was refunded in the dashboard. The tickets stay valid.
    Part(Money),
}

impl Attempt {
    /// Whether this refund was made outside of Usher, for example in the provider's dashboard, so that the ledger has
    /// it only from the provider's report.
    pub(super) fn is_foreign_refund(&self) -> bool {
        let is_foreign = |it: &RefundDetails| it.in_dashboard || it.paid_by == Some(Account::Provider);
        self.rare.refund().is_some_and(is_foreign)
    }

    /// Whether the buyer has received this money twice: it was refunded in the provider's dashboard after a clerk had
    /// paid it out or an exchange had spent it. Example: a clerk pays out a failed refund of 30 in cash, and the same
    /// 30 are then refunded in the dashboard.
    pub(crate) fn is_refunded_twice(&self) -> bool {
        self.state == AttemptState::ReturnedOtherwise && self.is_foreign_refund()
    }

    /// The sequence in which a refund in the provider's dashboard is set against the parts of a payment; lower ranks
    /// come first.
    ///
    /// - 0: money that is still owed to the buyer, such as a failed refund.
    /// - 1: a debt that the organizer has marked as settled, perhaps by means of this very refund.
    /// - `None`: all other money.
    ///
    /// Example: an order has a failed refund of 30 and a settled debt of 20. Of a dashboard refund of 40, 30 count for
    /// the failed refund and 10 for the debt.
    fn settlement_rank(&self) -> Option<u8> {
        let payer = self.rare.refund().and_then(|refund| refund.paid_by);
        match self.state {
            _ if self.office_way().is_some() => None,
            state if AttemptState::UNPAID.contains(&state) => Some(0),
            AttemptState::ReturnedOtherwise if payer.is_none() => Some(1),
            _ => None,
        }
    }
}

impl Ledger {
    /// The amount of a payment before all refunds, and its currency: 100 for a payment of 100 of which 30 were
    /// refunded. `None` if the payment is unknown.
    pub fn original_price(&self, key: AttemptKey) -> Option<(Money, [u8; 3])> {
        let key = self.payment_of(key);
        let paid = self.payments.get(key)?;
        // The parts belong to the payment that has bought the tickets, not to the order's other attempts.
        let order = self.orders.get(&key.order);
        if order.is_some_and(|it| it.payment_key() != key) {
            return Some((paid.amount, paid.currency));
        }
        let parts = keys_of_order(key.order).filter(|key| key.kind() == PaymentKind::Part);
        let parts = parts.filter_map(|key| self.payments.get(key));
        let price = parts.fold(paid.amount, |sum, part| sum.saturating_add(part.amount));
        Some((price, paid.currency))
    }

    /// Total number of failures of an order's refunds. If it has changed since the provider's sum of refunds was read,
    /// that sum may include a failed refund and is outdated.
    pub fn refund_failures(&self, order: OrderId) -> u32 {
        let attempts = keys_of_order(order).filter_map(|key| self.payments.get(key));
        attempts.map(|it| u32::from(it.refund_failures())).sum()
    }

    /// The sum of refunds that the provider should report for an order's payment, according to the ledger. Failed
    /// refunds do not count: a completed refund of 30, a pending one of 20 and a failed one of 10 give 50. From cluster
    /// version 5 on.
    pub fn counted_refunds(&self, order: OrderId) -> Money {
        use AttemptState::{RefundAccepted, Refunded, Refunding};
        self.orders.get(&order).map_or(Money::ZERO, |order| {
            let lost = self.spent_parts(order, true).into_iter();
            let lost: Money = lost.map(|(_, part)| part.amount).sum();
            lost + self.sum_of_parts(order, &[Refunding, RefundAccepted, Refunded])
        })
    }

    /// Detects refunds that were made outside of Usher, by comparing `total` with the refunds in the ledger. `total` is
    /// the provider's sum of all refunds of a payment.
    ///
    /// Returns the result of the comparison, and the refunded amount that the ledger has not recorded. For example, if
    /// `total` is €50 and the ledger has refunds of €30, that amount is €20. Returns `None` if no known order was paid
    /// with this payment.
    fn weigh_returned(&self, key: AttemptKey, total: Money, carried: &[CarriedMoney]) -> Option<(ReturnedSum, Money)> {
        let order = self.orders.get(&key.order)?;
        let paid = self.payment_of(key);
        if order.attempts != paid.attempt {
            return None;
        }
        let is_being_sold = matches!(order.state(), OrderState::Committed { .. });
        match self.payments.get(paid)?.state {
            AttemptState::Authorizing
            | AttemptState::AwaitingBuyer
            | AttemptState::Resuming
            | AttemptState::Capturing => return Some((ReturnedSum::Early, Money::ZERO)),
            AttemptState::Captured if is_being_sold => {
                return Some((ReturnedSum::Early, Money::ZERO));
            }
            AttemptState::Declined
            | AttemptState::Cancelling
            | AttemptState::Cancelled
            | AttemptState::Settled
            | AttemptState::Kept
            | AttemptState::ChargedBack => return None,
            AttemptState::Captured
            | AttemptState::Refunding
            | AttemptState::RefundAccepted
            | AttemptState::RefundFailed
            | AttemptState::RefundSuspended
            | AttemptState::ReturnedOtherwise
            | AttemptState::Owed
            | AttemptState::Refunded => {}
        }
        let kept = self.payments.kept(paid);
        let (own, retained, owed) = if self.version >= version::JOURNAL {
            use AttemptState::{Kept, RefundAccepted, Refunded, Refunding};
            let owed = self.settled_in_dashboard(order).into_iter();
            (
                self.sum_of_parts(order, &[Refunding, RefundAccepted, Refunded]),
                self.sum_of_parts(order, &[Kept]),
                owed.map(|(_, amount)| amount).sum(),
            )
        } else {
            (self.refunds_ever_begun(paid)?, Money::ZERO, Money::ZERO)
        };
        let [spent, lost] = [false, true].map(|is_refunded| {
            let parts = self.spent_parts(order, is_refunded).into_iter();
            parts.map(|(_, part)| part.amount).sum::<Money>()
        });
        let shares = self.shares(order, carried, true);
        let sum = |of: fn(&Share) -> Money| shares.iter().map(of).sum::<Money>();
        let (owed, held) = (owed + sum(|it| it.owed), kept + sum(|it| it.held));
        let (exchanged, paid_out) = if self.version >= version::LOSSES_CARRIED {
            (Money::ZERO, spent)
        } else {
            (spent, Money::ZERO)
        };
        let beyond = retained + exchanged + sum(|it| it.credited + it.rest);
        let foreign = total.saturating_sub(own + lost).min(owed + held + beyond + paid_out);
        let for_tickets = foreign.saturating_sub(owed).min(held + beyond);
        // The refund may have been meant for money that has become credit or other tickets, so the tickets stay valid
        // while that is left.
        let granted = order.credit().map_or(Money::ZERO, |credit| credit.granted);
        let credited = retained.min(granted) + exchanged + sum(|it| it.credited);
        let is_rest = match held {
            Money::ZERO => for_tickets.is_positive() && for_tickets == beyond && self.has_advance(order, carried),
            _ => for_tickets >= held.saturating_add(credited),
        };
        let sum = match foreign {
            Money::ZERO => ReturnedSum::Own,
            _ if is_rest => ReturnedSum::Rest,
            part => ReturnedSum::Part(part),
        };
        Some((sum, foreign))
    }

    /// The sum of all refunds that Usher has begun for a payment, including each failed try. For example, a refund of
    /// €30 that has failed once and was tried again counts as €60.
    ///
    /// Cluster versions below 5 compare this sum with the refund total that the payment provider reports, because that
    /// total can include failed refunds.
    fn refunds_ever_begun(&self, paid: AttemptKey) -> Option<Money> {
        let (price, _) = self.original_price(paid)?;
        let parts = || keys_of_order(paid.order).filter_map(|key| self.payments.get(key));
        let failed = parts().map(|part| part.amount.saturating_times(part.refund_failures()));
        let begun = failed.fold(price - self.payments.kept(paid), Money::saturating_add);
        let fees = parts().filter(|part| part.state == AttemptState::Kept);
        Some(begun.saturating_sub(fees.map(|fee| fee.amount).sum()))
    }

    /// Returns the parts of an order's payment that the buyer has already got back without the payment provider.
    /// Example: a refund of €30 failed, and a clerk paid the €30 in cash. A refund in the provider's dashboard would
    /// pay such a part a second time. Below cluster version 6, the function instead returns the parts that paid for an
    /// exchange.
    ///
    /// `is_refunded` selects either the parts that were also refunded in the dashboard (`true`), or those that were not
    /// (`false`).
    pub(super) fn spent_parts(&self, order: &Order, is_refunded: bool) -> Vec<(AttemptKey, Attempt)> {
        let is_new = self.version >= version::LOSSES_CARRIED;
        let is_wanted = |it: &RefundDetails| {
            it.in_dashboard == is_refunded
                && match it.paid_by {
                    Some(Account::Exchanges) => is_refunded || !is_new,
                    Some(Account::Till(_)) => is_new,
                    None => self.version >= version::REFUND_FACTS,
                    _ => false,
                }
        };
        let parts = self.parts_of_payment(order).filter(|(_, part)| {
            part.state == AttemptState::ReturnedOtherwise
                && is_wanted(part.rare.refund().unwrap_or(&RefundDetails::default()))
        });
        parts.map(|(key, part)| (key, part.clone())).collect()
    }

    /// Whether money of this order was used twice: it has paid for the new order of a ticket exchange, and was also
    /// refunded in the payment provider's dashboard. Only cluster versions below 6 record this case.
    pub(crate) fn has_refunded_exchange(&self, order: &Order) -> bool {
        let mut parts = self.spent_parts(order, true).into_iter();
        parts.any(|(_, it)| it.rare.refund().and_then(|it| it.paid_by) == Some(Account::Exchanges))
    }

    pub(crate) fn has_dashboard_refund_since(&self, order: &Order, since: Timestamp) -> bool {
        let is_later = |it: &Posting| it.kind == PostingKind::ProviderRefund && it.at >= since;
        self.postings(order).iter().any(is_later)
    }

    /// The part of an order's own payment that has become store credit. Example: a ticket of 50 was returned for a
    /// credit of 45 and a fee of 5, so the result is 45.
    pub(crate) fn credited_money(&self, order: &Order) -> Money {
        let granted = order.credit().map_or(Money::ZERO, |credit| credit.granted);
        self.sum_of_parts(order, &[AttemptState::Kept]).min(granted)
    }

    /// Whether the buyer has got money back for tickets that are still valid, in this order or in a new order for which
    /// its tickets were exchanged. Example: the valid tickets cost 100, and only 80 are left of the payments.
    pub(crate) fn has_advance(&self, order: &Order, carried: &[CarriedMoney]) -> bool {
        self.refunded_in_advance(order).is_positive() || carried.iter().any(|it| it.has_advance)
    }

    /// The journal account that counts as the payer when a refund in the payment provider's dashboard settles a debt to
    /// this order's buyer. It is `Provider` if the order was paid online, and `None` otherwise. The caller stores it in
    /// [`RefundDetails::paid_by`].
    pub(crate) fn dashboard_payer(&self, order: &Order) -> Option<Account> {
        let own = self.payments.get(order.payment_key());
        own.is_some_and(Attempt::is_online).then_some(Account::Provider)
    }

    /// The sum of an order's debts to the buyer that the organizer has marked as settled, without recording how they
    /// were paid.
    ///
    /// If the payment provider later reports a refund in its dashboard, Usher assumes that this refund has paid these
    /// debts. Example: a debt of 30 was marked as settled. A dashboard refund of 30 then leaves the money for the valid
    /// tickets unchanged. A chargeback of 30, in contrast, reduces that money by 30. From cluster version 8 on, such a
    /// debt counts as paid out, and the sum is 0.
    pub fn closed_debts(&self, order: &Order) -> Money {
        let parts = self.parts_of_payment(order).map(|(_, part)| part);
        let is_assumed = self.version < version::REFUND_FACTS;
        let closed = parts.filter(|part| is_assumed && part.settlement_rank() == Some(1));
        closed.map(|part| part.amount).sum()
    }

    /// The debts and failed refunds of an order, with their amounts, in the sequence in which a refund in the
    /// provider's dashboard settles them.
    fn settled_in_dashboard(&self, order: &Order) -> Vec<(AttemptKey, Money)> {
        let parts = self.parts_of_payment(order);
        let mut parts: Vec<_> = parts
            .filter_map(|(key, part)| Some((part.settlement_rank()?, key, part.amount)))
            .collect();
        parts.sort_unstable();
        let parts = parts.into_iter();
        parts.map(|(_, key, amount)| (key, amount)).collect()
    }

    /// Handles [`Command::RecordReturned`](crate::Command::RecordReturned): compares the total that the provider has
    /// refunded for a payment with the refunds in the ledger. Any excess is recorded as a refund made in the provider's
    /// dashboard. For example, if the provider reports €50 and the ledger has €30, a refund of €20 is recorded.
    pub(crate) fn record_returned(
        &mut self,
        key: AttemptKey,
        opened_s: Option<u32>,
        total: Money,
        failures: u32,
        carried: &[CarriedMoney],
        now: Timestamp,
    ) -> Outcome {
        if self.version >= version::REFUND_FACTS {
            return Err(Rejection::VersionOld);
        }
        let paid = self.payment_of(key);
        let is_known = |known: &Attempt| known.opened_s.fits(opened_s);
        if !self.payments.get(paid).is_some_and(is_known) {
            return Err(Rejection::PaymentStale);
        }
        if self.version >= version::JOURNAL && failures != self.refund_failures(key.order) {
            return Err(Rejection::OrderInPayment);
        }
        let (is_rest, foreign) = match self.weigh_returned(key, total, carried) {
            None | Some((ReturnedSum::Early | ReturnedSum::Own, _)) => {
                return Err(Rejection::PaymentStale);
            }
            Some((ReturnedSum::Rest, _)) if self.version < version::JOURNAL => {
                return self.refunded_by_provider(paid, now);
            }
            Some((sum, foreign)) => (sum == ReturnedSum::Rest, foreign),
        };
        self.dry_run_copy([key.order])
            .post_foreign_refund(paid, foreign, is_rest, carried)?;
        let acceptance = self.post_foreign_refund(paid, foreign, is_rest, carried)?;
        if self.version >= version::JOURNAL {
            self.on_dashboard_refund(key.order);
        }
        Ok(acceptance)
    }

    /// Records a refund of `amount` that was made in the provider's dashboard. The amount first settles debts to the
    /// buyer, then reduces the payment, and last reduces retained money such as fees. Example: with a debt of 30, a
    /// refund of 50 settles the debt and takes 20 from the payment.
    ///
    /// `is_rest` means that the whole payment is now refunded, so the tickets become void.
    pub(crate) fn post_foreign_refund(
        &mut self,
        paid: AttemptKey,
        amount: Money,
        is_rest: bool,
        carried: &[CarriedMoney],
    ) -> Outcome {
        let (id, now) = (paid.order, self.clock.now);
        let in_dashboard = self.version >= version::JOURNAL;
        let describe = |refund: &mut RefundDetails| refund.in_dashboard = in_dashboard;
        self.begin_posting(id);
        let order = self.orders.get(&id).ok_or(Rejection::OrderUnknown)?;
        let mut debts = self.settled_in_dashboard(order);
        debts.retain(|_| in_dashboard);
        let (payer, spent) = (self.dashboard_payer(order), self.spent_parts(order, false));
        let own = OwnMoney {
            owed: debts.iter().map(|(_, owed)| owed).sum(),
            held: self.payments.kept(paid),
            other: self.sum_of_parts(order, &[AttemptState::Kept]),
        };
        let (own, of_exchanges) = Share::divide(amount, own, Money::ZERO, &self.shares(order, carried, true));
        let mut beyond = amount - own.total() - of_exchanges.iter().sum::<Money>();
        let OwnMoney {
            owed: mut for_debts,
            held: from_payment,
            other: from_retained,
        } = own;
        let is_paid = order.is_paid();
        for (debt, owed) in debts {
            let settled = self.take_from_payment(debt, for_debts, AttemptState::Refunded, |it| {
                it.paid_by = payer;
            })?;
            for_debts -= settled;
            if settled == owed {
                self.refund_ended(debt);
            }
        }
        if let Some(retained) = self.payments.retained_part(id) {
            self.take_from_payment(retained, from_retained, AttemptState::Refunded, describe)?;
        }
        self.carry_refund(id, &of_exchanges)?;
        for (key, part) in spent {
            let payer = part.rare.refund().and_then(|it| it.paid_by);
            beyond -= self.take_from_payment(key, beyond, part.state, |it| {
                (it.paid_by, it.in_dashboard) = (payer, true);
            })?;
        }
        self.change_carried_losses(id, |loss| loss.voids_tickets |= is_rest);
        let voids_own = is_rest && is_paid;
        if voids_own && from_payment == self.payments.kept(paid) {
            return self.void_refunded_order(paid, now);
        }
        probes::reached(probes::Mark::PartReturnedByPeople);
        self.take_from_payment(paid, from_payment, AttemptState::Refunded, describe)?;
        if voids_own {
            // An exchange has also brought money of a till, which is owed now.
            self.start_refund(id, now)
        } else {
            self.payment_acceptance(id)
        }
    }

    /// The key of the payment from which the part `key` was split off; `key` itself if it is not a part.
    pub(super) fn payment_of(&self, key: AttemptKey) -> AttemptKey {
        match (self.orders.get(&key.order), key.kind()) {
            (Some(order), PaymentKind::Part) => AttemptKey {
                attempt: order.attempts,
                ..key
            },
            _ => key,
        }
    }
}
