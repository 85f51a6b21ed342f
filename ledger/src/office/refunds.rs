//! Refunds that a clerk makes for an order. A clerk can refund tickets less a fee, an arbitrary amount, or store credit
//! that the buyer got for tickets of the order.

use super::commands::{OfficeRefund, RefundScope};
use crate::ids::*;
use crate::journal::{Cause, Posting, PostingKind, Totals};
use crate::mail::MailReason;
use crate::orders::Order;
use crate::outcome::{Outcome, Rejection};
use crate::payments::{AttemptKey, AttemptState, Claim, Fee, Purpose, place_mask, seats_of_tickets, unreturned_seats};
use crate::state::Ledger;
use crate::version;
use crate::{Money, PlaceMask};

/// The highest amount that a clerk can refund for an order, for each kind of refund. Refunds of store credit are also
/// limited by the buyer's balance.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RefundLimits {
    pub amount: Money,
    pub credit: Money,
    pub withdraw_credit: Money,
}

impl RefundScope {
    /// Whether this refund request has already been carried out, so that it is only a repetition. A request for an
    /// amount is a repetition if the amount matches `postings`, the sums that the earlier refund has posted to the
    /// journal. A request to refund tickets is a repetition if all of these tickets are already void.
    fn has_caused(&self, order: &Order, postings: &Totals) -> bool {
        let [refunded, withdrawn] = match *self {
            Self::Tickets { ref tickets, .. } => {
                return valid_places(order, tickets) == Ok(PlaceMask::NONE);
            }
            Self::Amount { amount } => [amount, Money::ZERO],
            Self::Credit { amount } => [amount, amount],
            Self::WithdrawCredit { amount } => [Money::ZERO, amount],
        };
        postings.net(PostingKind::Refund) == refunded.signed()
            && -postings.net(PostingKind::CreditGranted) == withdrawn.signed()
    }
}

fn check_amount(amount: Money, max: Money) -> Result<(), Rejection> {
    match amount {
        Money::ZERO => Err(Rejection::OrderInvalid),
        _ if amount > max => Err(Rejection::AmountTooHigh { max }),
        _ => Ok(()),
    }
}

impl Ledger {
    /// Handles [`Command::OfficeRefund`](crate::Command::OfficeRefund): makes a clerk's refund, unless the request is a
    /// repetition.
    pub(crate) fn office_refund(&mut self, refund: &OfficeRefund) -> Outcome {
        if self.plan_refund(refund)?.is_some() {
            self.make_refund(refund)?;
        }
        self.payment_acceptance(refund.order)
    }

    /// The postings that a refund would cause now; none for a repetition.
    ///
    /// # Errors
    /// The rejection that the command would get.
    pub fn preview_refund(&self, refund: &OfficeRefund) -> Result<Vec<Posting>, Rejection> {
        let cause = Cause {
            by: Some(refund.clerk),
            request: refund.request,
        };
        let made = self.plan_refund(refund)?;
        Ok(made.map_or(Vec::new(), |it| it.pending_postings(refund.order, cause)))
    }

    pub fn refund_limits(&self, order: &Order) -> RefundLimits {
        let granted = order.credit().map_or(Money::ZERO, |credit| credit.granted);
        let kept = self.payments.retained(order);
        let fees = kept.min(self.retained_fees(order));
        let may_refund = !self.is_disputed(order.id) && !self.is_suspended(order.id);
        let limit = |amount: Money| if may_refund { amount } else { Money::ZERO };
        RefundLimits {
            amount: limit(self.payments.kept_of(order).saturating_add(fees)),
            credit: limit(granted.min(kept)),
            withdraw_credit: granted,
        }
    }

    /// Checks a clerk's refund, and makes it as a dry run in a copy of the ledger. Returns that copy, or `None` if the
    /// request repeats a refund that was already made.
    fn plan_refund(&self, refund: &OfficeRefund) -> Result<Option<Self>, Rejection> {
        let order = self.paid_order(refund.order)?;
        let earlier = self.postings_of_request(order.id, refund.request);
        if earlier.flows().next().is_some() {
            return if refund.scope.has_caused(order, &earlier) {
                Ok(None)
            } else {
                Err(Rejection::OrderExistsWithDifferentContent)
            };
        }
        let limits = self.refund_limits(order);
        let mut balance = self.credit_balance(order);
        // Replicas of earlier releases do not read the amount.
        if self.version >= version::REFUND_FACTS {
            balance = balance.saturating_sub(refund.frozen);
        }
        match &refund.scope {
            RefundScope::WithdrawCredit { amount } => {
                check_amount(*amount, limits.withdraw_credit.min(balance))?;
            }
            _ if self.is_suspended(order.id) => return Err(Rejection::PaymentSuspended),
            RefundScope::Tickets { tickets, fee } => self.check_fee(order, tickets, *fee)?,
            _ if self.is_disputed(order.id) => return Err(Rejection::PaymentDisputed),
            RefundScope::Amount { amount: Money::ZERO } if !self.failed_debts(order, PlaceMask::NONE).is_empty() => {}
            RefundScope::Amount { amount } => check_amount(*amount, limits.amount)?,
            RefundScope::Credit { amount } => check_amount(*amount, limits.credit.min(balance))?,
        }
        let mut copy = self.dry_run_copy([order.id]);
        copy.make_refund(refund)?;
        copy.balance_changed_orders();
        Ok(Some(copy))
    }

    fn check_fee(&self, order: &Order, tickets: &[TicketId], fee: Money) -> Result<(), Rejection> {
        let places = valid_places(order, tickets)?;
        let max = self.fee_max(order, places);
        if !places.is_empty() && fee > max {
            Err(Rejection::AmountTooHigh { max })
        } else {
            Ok(())
        }
    }

    fn make_refund(&mut self, refund: &OfficeRefund) -> Result<(), Rejection> {
        let (id, request) = (refund.order, refund.request);
        self.begin_posting(id);
        let clerk = refund.pay_out.then_some(refund.clerk);
        self.with_payout(id, clerk, |ledger| match &refund.scope {
            RefundScope::Tickets { tickets, fee } => ledger.refund_less_fee(id, tickets, *fee),
            RefundScope::Amount { amount: Money::ZERO } => {
                ledger.retry_debts(id, PlaceMask::NONE);
                Ok(())
            }
            RefundScope::Amount { amount } => ledger.refund_amount(id, *amount, request),
            RefundScope::Credit { amount } => ledger.pay_out_credit(id, *amount, request),
            RefundScope::WithdrawCredit { amount } => {
                ledger.withdraw_credit(id, *amount);
                ledger.cover_advance(id, *amount);
                Ok(())
            }
        })
    }

    pub(crate) fn refund_amount(&mut self, id: OrderId, amount: Money, request: u64) -> Result<(), Rejection> {
        probes::reached(probes::Mark::AmountRefunded);
        let (fees, purpose) = (self.retained_fees(self.paid_order(id)?), Purpose::Goodwill);
        let from_fees = self.refund_from(id, AttemptState::Kept, fees.min(amount), request, purpose)?;
        self.refund_from(id, AttemptState::Captured, amount - from_fees, request, purpose)?;
        self.schedule_mail(id, MailReason::Refund);
        Ok(())
    }

    pub(crate) fn pay_out_credit(&mut self, id: OrderId, amount: Money, request: u64) -> Result<(), Rejection> {
        self.refund_from(id, AttemptState::Kept, amount, request, Purpose::Credit)?;
        self.withdraw_credit(id, amount);
        self.schedule_mail(id, MailReason::Refund);
        Ok(())
    }

    fn refund_less_fee(&mut self, id: OrderId, tickets: &[TicketId], fee: Money) -> Result<(), Rejection> {
        let (order, now) = (self.paid_order(id)?, self.clock.now);
        if valid_places(order, tickets)?.is_empty() && !self.is_disputed(id) {
            let named = match tickets {
                [] => PlaceMask::ALL,
                _ => place_mask(order, &seats_of_tickets(order, tickets)?),
            };
            self.retry_debts(id, named);
        }
        let all: Vec<TicketId> = self.paid_order(id)?.tickets().collect();
        let fee = Fee { share: 0, amount: fee };
        let outcome = match tickets {
            // Unlike a refund of tickets, it needs no payment number.
            [] if fee.amount.is_zero() => self.start_refund(id, now),
            [] => self.refund_tickets_less_fee(id, &all, fee, now),
            named => self.refund_tickets_less_fee(id, named, fee, now),
        };
        outcome.map(drop)
    }

    /// Asks the payment provider to retry the permanently failed refunds of the tickets at `places`. A retry can
    /// succeed, for example, after the organizer has added money to their account at the provider.
    fn retry_debts(&mut self, id: OrderId, places: PlaceMask) {
        let order = self.orders.get(&id);
        let debts = order.map(|order| self.failed_debts(order, places));
        for key in debts.into_iter().flatten() {
            self.call_refund_again(key, self.clock.now);
        }
    }

    /// The debts of an order that arose when the provider's refund of the tickets at `places` failed permanently. From
    /// cluster version 7 on, an empty `places` selects the failed refunds of plain amounts, which belong to no ticket.
    fn failed_debts(&self, order: &Order, places: PlaceMask) -> Vec<AttemptKey> {
        let is_named = |seats: PlaceMask| match places {
            PlaceMask::NONE => seats.is_empty() && self.version >= version::SUSPENSIONS,
            PlaceMask::ALL => true,
            _ => seats.overlaps(places),
        };
        let has_failed = |key: &AttemptKey| {
            // A restore, or a dispute that was won, makes a debt without a failure.
            let is_any = self.version >= version::REFUND_FACTS;
            let refund = self.payments.get(*key).and_then(|it| it.rare.refund());
            let (failures, seats) = refund.map_or((0, PlaceMask::NONE), |it| (it.failures, it.seats));
            let is_online = self.payments.get(*key).is_some_and(|it| it.is_online());
            is_named(seats)
                && if is_any {
                    is_online && !self.has_unknown_refund(order.id)
                } else {
                    failures > 0
                }
        };
        let debts = self.debts_of(order).into_iter();
        let online = debts.filter(|it| it.way.is_none()).map(|it| it.key);
        online.filter(has_failed).collect()
    }

    /// Refunds up to `amount` from an order's payments that are in the state `source`. Returns the amount refunded, in
    /// minor units.
    fn refund_from(
        &mut self,
        id: OrderId,
        source: AttemptState,
        amount: Money,
        request: u64,
        purpose: Purpose,
    ) -> Result<Money, Rejection> {
        let claim = self.stated(Claim::without_tickets(purpose));
        let attempts = self.payments.of_order(self.paid_order(id)?);
        let sources = attempts.filter(|(_, attempt)| attempt.state == source);
        let sources: Vec<(AttemptKey, AttemptState)> = sources
            .map(|(key, attempt)| (key, attempt.refund_state(self.version, self.new_refund_call(id))))
            .collect();
        let mut left = amount;
        for (key, state) in sources {
            left -= self.take_from_payment(key, left, state, |refund| {
                refund.seats = PlaceMask::NONE;
                (refund.request, refund.claim) = (request, claim);
            })?;
        }
        Ok(amount - left)
    }

    /// Offsets store credit that a clerk has withdrawn against refunds that the organizer made earlier in the payment
    /// provider's dashboard. Without this, those refunds would also be deducted from later refunds of tickets.
    ///
    /// Example: an organizer refunds 30 in the dashboard, and then withdraws a credit of 50. The 30 now count as a
    /// payout of that credit, so a later refund of tickets is no longer lowered by 30.
    ///
    /// Below cluster version 6, amounts that a clerk has refunded in Usher are offset too.
    fn cover_advance(&mut self, id: OrderId, withdrawn: Money) {
        let order = self.orders.get(&id).filter(|_| !self.is_disputed(id));
        let Some((order, fee)) = order.zip(self.payments.retained_part(id)) else {
            return;
        };
        let amount = withdrawn.min(self.refunded_in_advance(order));
        if self.version < version::GOODWILL_KEPT {
            self.payments.merge_back(fee, order.payment_key(), amount);
            return;
        }
        let (mut foreign, mut restored) = (Money::ZERO, Money::ZERO);
        for (_, part) in self.parts_of_payment(order) {
            if let Some(details) = part.rare.refund() {
                let is_retained = matches!(details.claim.purpose, Purpose::Credit | Purpose::Fee);
                foreign += if details.in_dashboard && !is_retained {
                    part.amount
                } else {
                    Money::ZERO
                };
                restored += details.restored;
            }
        }
        let open = foreign.saturating_sub(restored);
        let merged = self.payments.merge_back(fee, order.payment_key(), amount.min(open));
        self.payments
            .change(fee, |fee| fee.rare.change_refund(|it| it.restored += merged));
    }
}

/// Mask of the places of the valid tickets among `tickets`; of all valid tickets if the list is empty.
fn valid_places(order: &Order, tickets: &[TicketId]) -> Result<PlaceMask, Rejection> {
    let named = unreturned_seats(order, &seats_of_tickets(order, tickets)?);
    Ok(match tickets {
        [] => order.valid_places(),
        _ => order.valid_places().among(place_mask(order, &named)),
    })
}
