//! Disputes: chargebacks, debits that bounce, and reversals of bank transfers.
//!
//! In a dispute the buyer gets money back from the bank, and must not get it a second time as a refund. The disputed
//! amount is therefore deducted from the order, which the code calls *covering* the dispute. It first replaces refunds
//! that the provider has not made, and then reduces what can still be refunded. Example: of a payment of 100, a refund
//! of 30 has failed. A chargeback of 50 replaces that refund and deducts 20 more, so 50 remain refundable.
//!
//! After a chargeback, the tickets stay valid until the organizer decides about them. After a bounce, the tickets
//! become void, and store credit that was granted for them is withdrawn. Both kinds of dispute end the order's resale
//! listings. A dispute can also be deducted from money that an exchange has moved to a new order (`carried_losses.rs`).

use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::dispute_types::{Dispute, DisputeStatus, RecordDispute, TRANSFER_REVERSED};
use super::kind::PaymentKind;
use super::share::OwnMoney;
use super::till::OfficeWay;
use crate::Money;
use crate::exchanges::CarriedMoney;
use crate::ids::*;
use crate::journal::{Account, PostingKind};
use crate::limits::{DISPUTES_PER_ORDER_MAX, PROVIDER_REFERENCE_BYTES_MAX, REFUND_REASON_BYTES_MAX};
use crate::orders::Order;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

/// Upper limit of a dispute's amount, which keeps sums of disputes from overflowing.
const AMOUNT_MAX: Money = Money(1 << 53);

impl Attempt {
    /// Whether a dispute, such as a chargeback, was deducted from this payment or payment part. The buyer has then
    /// received the money from their bank, so it is not refunded.
    fn is_covered_by_dispute(&self) -> bool {
        self.state == AttemptState::ChargedBack || self.is_offset()
    }

    /// Whether a dispute has paid this claim.
    pub(super) fn is_offset(&self) -> bool {
        let payer = self.rare.refund().and_then(|refund| refund.paid_by);
        matches!(payer, Some(Account::Chargebacks | Account::Sales))
    }
}

impl Ledger {
    /// Chargebacks and failed payments of an order, oldest first.
    pub fn disputes_of(&self, order: OrderId) -> &[Dispute] {
        self.disputes.get(&order).map_or(&[], Vec::as_slice)
    }

    /// The dispute of an order that has this id at the provider, if it was reported.
    pub fn dispute(&self, order: OrderId, id: &str) -> Option<&Dispute> {
        self.disputes_of(order).iter().find(|it| it.id.as_str() == id)
    }

    /// Whether the order has a chargeback or a bounce that was not reversed.
    pub fn is_disputed(&self, order: OrderId) -> bool {
        let mut disputes = self.disputes_of(order).iter();
        disputes.any(|dispute| dispute.status != DisputeStatus::Won)
    }

    pub(crate) fn has_chargeback(&self, order: OrderId) -> bool {
        self.has_dispute(order, DisputeStatus::ChargedBack)
    }

    pub(super) fn has_dispute(&self, order: OrderId, status: DisputeStatus) -> bool {
        self.disputes_of(order).iter().any(|it| it.status == status)
    }

    /// Handles [`Command::RecordDispute`](crate::Command::RecordDispute): stores a chargeback, a bounced payment or the
    /// reversal of one, and deducts the disputed amount from the money that the order can still refund.
    pub(crate) fn record_dispute(&mut self, report: &RecordDispute, now: Timestamp) -> Outcome {
        let id = report.order;
        let amount = self.check_dispute(report)?;
        self.begin_posting(id);
        let known = self.dispute(id, &report.id).map(|it| (it.status, it.amount));
        self.set_dispute(id, &report.id, report.status, amount, &report.reason);
        let disputes = self.disputes.get_mut(&id).filter(|_| known.is_none());
        if let Some(new) = disputes.and_then(|it| it.last_mut()) {
            new.transfer_clerk = report.transfer_clerk;
        }
        let was = known.map(|(status, _)| status);
        // A dispute that an earlier release has recorded reaches the order's exchanges with its next report.
        let is_open =
            self.version >= version::LOSSES_CARRIED && self.uncovered_disputes(self.paid_order(id)?).is_positive();
        if known == Some((report.status, amount)) && !is_open {
            return self.payment_acceptance(id);
        }
        probes::reached(probes::Mark::DisputeRecorded);
        if was.is_some() && report.status == DisputeStatus::Won && self.version < version::PROVIDER_AMOUNTS {
            self.uncover_disputes(id, Money::MAX);
        }
        self.settle_disputes(id, &report.carried);
        if was != Some(report.status) && report.status != DisputeStatus::Won {
            self.restrict_disputed_order(id, report.status, now)?;
        }
        self.payment_acceptance(id)
    }

    /// Adds the dispute with the provider's id `name` to an order, or updates its status and amount.
    pub(crate) fn set_dispute(&mut self, id: OrderId, name: &str, status: DisputeStatus, amount: Money, reason: &str) {
        let disputes = self.disputes.entry(id).or_default();
        match disputes.iter_mut().find(|it| it.id.as_str() == name) {
            Some(known) => {
                (known.status, known.amount) = (status, amount);
                known.reports = known.reports.wrapping_add(1);
            }
            None => disputes.push(Dispute {
                id: name.into(),
                status,
                amount,
                reason: reason[..reason.floor_char_boundary(REFUND_REASON_BYTES_MAX)].into(),
                at: self.clock.now,
                reports: 1,
                transfer_clerk: None,
            }),
        }
    }

    /// Updates how much money is deducted from an order for its disputes, after the disputed amount has changed. New
    /// orders for which its tickets were exchanged are updated too. Example: if a chargeback falls from 50 to 30, the
    /// order gets back 20 of the deducted 50.
    pub(crate) fn settle_disputes(&mut self, id: OrderId, carried: &[CarriedMoney]) {
        self.carry_disputes(id, carried);
        let order = self.orders.get(&id);
        if let Some(order) = order.filter(|_| self.version >= version::PROVIDER_AMOUNTS) {
            let excess = self.covered_amount(order).saturating_sub(self.disputed_amount(id));
            self.uncover_disputes(id, excess);
        }
        self.cover_disputes(id);
    }

    /// Deducts an order's disputes from its refundable money, as far as they are not deducted yet. Example: after a
    /// chargeback of 30, only 70 of a payment of 100 can be refunded.
    ///
    /// If store credit was withheld from the buyer because of the disputes, the part that is no longer needed for them
    /// is released.
    pub(super) fn cover_disputes(&mut self, id: OrderId) {
        self.cover_with_money(id);
        self.on_disputes_covered(id);
    }

    /// Ends the resale listings of an order whose money a bank has taken back. If the payment has bounced, the order's
    /// tickets also become void, and the store credit that it has granted is withdrawn.
    pub(crate) fn restrict_disputed_order(
        &mut self,
        id: OrderId,
        status: DisputeStatus,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        let order = self.paid_order(id)?;
        let carried: Money = order.later_exchanges().map(|link| link.loss.failed).sum();
        let (is_paid, is_own) = (order.is_paid(), carried < self.disputed_amount(id));
        self.on_payment_disputed(id);
        if status == DisputeStatus::Bounced {
            if is_paid {
                self.start_refund(id, now)?;
            }
            // If the bounce only concerns money that exchanges have carried away, their orders inform the buyer.
            self.on_payment_bounced(id, !is_paid && is_own);
            self.change_carried_losses(id, |loss| loss.voids_tickets = true);
        }
        Ok(())
    }

    /// Validates a report about a dispute, and returns the disputed amount to store.
    ///
    /// # Errors
    /// `OrderInPayment` if the order's payment is still in progress, so the caller has to repeat the report later.
    /// `PaymentStale` if the report is outdated or changes nothing.
    fn check_dispute(&self, report: &RecordDispute) -> Result<Money, Rejection> {
        let known = self.orders.get(&report.order);
        let known = known.filter(|order| order.attempts == report.attempt);
        let order = match (known, self.paid_order(report.order)) {
            (_, Err(Rejection::VersionOld)) => return Err(Rejection::VersionOld),
            (Some(_), Ok(order)) => order,
            (Some(order), Err(_)) if order.accepts_payment_results() => {
                return Err(Rejection::OrderInPayment);
            }
            _ => return Err(Rejection::PaymentStale),
        };
        let key = order.payment_key();
        let is_meant = |paid: &Attempt| {
            let is_transfer = paid.till().is_some_and(|it| it.way == OfficeWay::Transfer);
            let can_be_taken = if is_transfer || report.transfer_clerk.is_some() {
                self.version >= version::TRANSFERS_REVERSED
            } else {
                paid.is_online()
            };
            paid.captured && can_be_taken && paid.opened_s.fits(report.opened_s)
        };
        if !self.payments.get(key).is_some_and(is_meant) {
            return Err(Rejection::PaymentStale);
        }
        if report.id.len() > PROVIDER_REFERENCE_BYTES_MAX {
            return Err(Rejection::TextTooLong);
        }
        let disputes = self.disputes_of(order.id);
        let known = self.dispute(order.id, &report.id);
        if known.map_or(0, |known| known.reports) != report.earlier_reports {
            return Err(Rejection::PaymentStale);
        }
        let has_amounts = self.version >= version::PROVIDER_AMOUNTS;
        let is_exact = has_amounts && report.amount.is_positive() && report.status != DisputeStatus::Won;
        match (known.map(|it| (it.status, it.amount)), report.status) {
            (Some((known, _)), reported) if known == reported && is_exact => {}
            (Some((known, amount)), reported) if known == reported => return Ok(amount),
            (Some((DisputeStatus::ChargedBack, amount)), DisputeStatus::Won) => return Ok(amount),
            (Some((_, amount)), DisputeStatus::Won) if has_amounts => return Ok(amount),
            (Some((DisputeStatus::Won, _)), DisputeStatus::ChargedBack) => {}
            (Some((DisputeStatus::Won, _)), _) if is_exact => {}
            (Some(_), _) => return Err(Rejection::PaymentStale),
            (None, _) if disputes.len() >= DISPUTES_PER_ORDER_MAX => {
                return Err(Rejection::PaymentAttemptsMax);
            }
            (None, _) => {}
        }
        let (price, _) = self.original_price(key).unwrap_or_default();
        let disputed = self.taken_from_payment(order.id);
        let amount = match report.status {
            // The amount can exceed the price: banks also take money that was refunded, and at another exchange rate.
            _ if is_exact => report.amount.min(AMOUNT_MAX),
            DisputeStatus::Won => return Ok(report.amount.min(price)),
            DisputeStatus::ChargedBack => report.amount.min(price.saturating_sub(disputed)),
            DisputeStatus::Bounced => self.unrefunded(order).saturating_sub(disputed),
        };
        amount.is_positive().then_some(amount).ok_or(Rejection::PaymentStale)
    }

    /// How much of an order's disputed amount is already deducted, either from its own payment or from new orders for
    /// which its tickets were exchanged. Example: of a chargeback of 120, 50 were deducted from the payment and 50 from
    /// a new order, so the result is 100.
    fn covered_amount(&self, order: &Order) -> Money {
        let parts = self.disputable_parts(order).map(|(_, part)| part);
        let own = parts
            .filter(|part| part.is_covered_by_dispute())
            .map(|part| part.amount);
        own.chain(order.later_exchanges().map(|link| link.loss.disputed()))
            .sum()
    }

    /// The part of an order's disputes that is not deducted from any money yet. Example: a chargeback of 100 has found
    /// only 70 of refundable money, so the result is 30.
    pub(crate) fn uncovered_disputes(&self, order: &Order) -> Money {
        self.disputed_amount(order.id)
            .saturating_sub(self.covered_amount(order))
    }

    /// The money of an order's own payment as it would be without disputes: the amount that is owed to the buyer, and
    /// the amount that pays for tickets. Example: of a payment of 100, a refund of 30 has failed. The result is 30 and
    /// 70, also after a chargeback.
    pub(crate) fn undisputed_money(&self, order: &Order) -> OwnMoney {
        use AttemptState::{Captured, ChargedBack};
        let parts = self.parts_of_payment(order).map(|(_, part)| part);
        let offset = parts.filter(|it| it.is_covered_by_dispute() && it.state != ChargedBack);
        let offset: Money = offset.map(|part| part.amount).sum();
        OwnMoney {
            owed: offset + self.open_claims(order),
            held: self.sum_of_parts(order, &[Captured, ChargedBack]),
            other: Money::ZERO,
        }
    }

    /// The payments from which an order's disputes can be deducted: the order's own payment, and the parts that were
    /// split off it. If a dispute reverses an additional bank transfer that a clerk had recorded, the order's
    /// surcharges are included too.
    fn disputable_parts<'a>(&'a self, order: &'a Order) -> impl Iterator<Item = (AttemptKey, &'a Attempt)> {
        let mut disputes = self.disputes_of(order.id).iter();
        let has_bank_debit = disputes.any(|it| it.transfer_clerk.is_some());
        let surcharges = self.payments.surcharges(order);
        let surcharges = surcharges.filter(move |_| has_bank_debit);
        let surcharges = surcharges.filter_map(|key| Some((key, self.payments.get(key)?)));
        self.parts_of_payment(order).chain(surcharges)
    }

    pub(crate) fn disputed_amount(&self, order: OrderId) -> Money {
        self.sum_of_disputes(order, |_| true)
    }

    /// The disputes of the order's own payment. Debits of other transfers, which exist from cluster version 7 on, leave
    /// the provider's money untouched.
    fn taken_from_payment(&self, order: OrderId) -> Money {
        self.sum_of_disputes(order, |it| it.transfer_clerk.is_none())
    }

    fn sum_of_disputes(&self, order: OrderId, is_wanted: impl Fn(&Dispute) -> bool) -> Money {
        let disputes = self.disputes_of(order).iter();
        let taken = disputes.filter(|it| it.status != DisputeStatus::Won && is_wanted(it));
        taken.fold(Money::ZERO, |sum, dispute| sum.saturating_add(dispute.amount))
    }

    /// Reduces the amount of a bounced payment after a refund was reported late. Example: a payment of 100 has bounced,
    /// but a refund of 30 has succeeded, so only 70 count as bounced. `excess` is the amount of refunds that none of
    /// the order's money accounts for.
    ///
    /// This applies only to a bounce that was reported without an amount. Such a bounce is recognized by its id, which
    /// equals the payment's reference.
    pub(super) fn reduce_bounce(&mut self, id: OrderId, excess: Money) {
        let is_bounced = |_: &&Order| self.has_dispute(id, DisputeStatus::Bounced);
        let Some(order) = self.orders.get(&id).filter(is_bounced) else {
            return;
        };
        let unrefunded = self.unrefunded(order).saturating_sub(excess);
        let refunded = self.taken_from_payment(id).saturating_sub(unrefunded);
        let payment = self.payments.get(order.payment_key());
        let is_open_ended = |it: &Dispute| {
            self.version < version::PROVIDER_AMOUNTS || payment.is_some_and(|paid| *paid.reference == *it.id.as_str())
        };
        let mut disputes = self.disputes.get_mut(&id).into_iter().flatten();
        if let Some(bounce) = disputes.find(|it| it.status == DisputeStatus::Bounced && is_open_ended(it)) {
            bounce.amount = bounce.amount.saturating_sub(refunded);
        }
        self.on_disputes_covered(id);
    }

    /// An order's own payment less its completed refunds. Example: of a payment of 100, 30 were refunded and a refund
    /// of 20 is pending, so the result is 70.
    fn unrefunded(&self, order: &Order) -> Money {
        let (price, _) = self.original_price(order.payment_key()).unwrap_or_default();
        let twice = self.parts_of_payment(order).map(|(_, part)| part);
        let twice = twice.filter(|it| self.version >= version::REFUND_FACTS && it.is_refunded_twice());
        let refunded = self.sum_of_parts(order, &[AttemptState::Refunded]) + twice.map(|it| it.amount).sum::<Money>();
        price.saturating_sub(refunded)
    }

    /// The store credit that clerks have withdrawn since an order bears the reversal of a transfer. The buyer has borne
    /// that much of the reversal, so it is not deducted again, for example from a payout that is cancelled later.
    ///
    /// Example: of a transfer of 100, 50 became credit and 50 were paid out. A reversal of 20 withdraws 20 of the
    /// credit. If the payout is cancelled, all 50 are owed.
    pub(super) fn credit_withdrawn_for_reversals(&self, order: &Order) -> Money {
        let mut disputes = self.disputes_of(order.id).iter();
        if self.version < version::PAYOUTS_CANCELLED || !disputes.any(|it| it.reason.as_str() == TRANSFER_REVERSED) {
            return Money::ZERO;
        }
        // Only the postings tell withdrawn credit from fees, also if an earlier release has withdrawn it.
        let (mut charged_back, mut withdrawn) = (0, Money::ZERO);
        for posting in self.postings(order).iter() {
            match posting.kind {
                PostingKind::Chargeback => charged_back += posting.signed(),
                PostingKind::CreditGranted if posting.is_reversal && posting.request != 0 => {
                    withdrawn += posting.amount;
                }
                _ => {}
            }
            if charged_back == 0 {
                withdrawn = Money::ZERO;
            }
        }
        withdrawn
    }

    /// The part of an order's disputes that neither money nor withdrawn credit has covered.
    pub(super) fn disputes_to_deduct(&self, order: &Order) -> Money {
        let withdrawn = self.credit_withdrawn_for_reversals(order);
        self.uncovered_disputes(order).saturating_sub(withdrawn)
    }

    /// Deducts an order's disputes from its money, as far as they are not deducted yet. The amount comes first from
    /// refunds that the buyer is still owed, and then from the payment. If the payment has bounced, the amount can also
    /// come from money that the organizer has retained, such as fees. A refund in progress is left alone unless it
    /// fails.
    ///
    /// Example: a chargeback of 50 replaces a failed refund of 30, and takes 20 from the payment.
    fn cover_with_money(&mut self, id: OrderId) {
        use AttemptState as State;
        let Some(order) = self.orders.get(&id).filter(|_| self.is_disputed(id)) else {
            return;
        };
        let is_bounced = self.has_dispute(id, DisputeStatus::Bounced);
        let mut left = self.disputes_to_deduct(order);
        let bank = if is_bounced {
            Account::Sales
        } else {
            Account::Chargebacks
        };
        let parts = self.disputable_parts(order);
        let mut sources: Vec<(u8, AttemptKey)> = parts
            .filter_map(|(key, part)| match part.state {
                _ if self.is_open_claim(id, part) => Some((0, key)),
                State::Captured => Some((1, key)),
                State::Kept if is_bounced => Some((2, key)),
                _ => None,
            })
            .collect();
        sources.sort_unstable();
        for (rank, key) in sources {
            let (state, payer) = match rank {
                0 => (State::ReturnedOtherwise, Some(bank)),
                _ => (State::ChargedBack, None),
            };
            // The details of a failed refund are kept, because they are needed again if the dispute is won.
            let source = self.payments.get(key).and_then(|it| it.rare.refund());
            let failed = source.filter(|_| rank == 0).cloned();
            // Without a free payment number the money stays refundable. The provider refuses that refund, which is then
            // covered whole.
            let taken = self.take_from_payment(key, left, state, |refund| {
                if let Some(failed) = failed {
                    *refund = failed;
                }
                refund.paid_by = payer;
            });
            left -= taken.unwrap_or_default();
            if self
                .payments
                .get(key)
                .is_some_and(|it| it.state == State::ReturnedOtherwise)
            {
                self.refund_ended(key);
            }
        }
    }

    /// Gives an order back `amount` that [`Self::cover_disputes`] had deducted for a dispute, beginning with the money
    /// that was deducted last.
    ///
    /// Example: the organizer wins a chargeback of 50 for a ticket of 50. If the ticket is still valid, the 50 are
    /// refundable again. If the ticket is void, the 50 become a debt to the buyer, which the organizer has to settle.
    fn uncover_disputes(&mut self, id: OrderId, mut amount: Money) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        let (own, mut missing) = (order.payment_key(), self.refunded_in_advance(order));
        let parts = self.disputable_parts(order);
        let covered = parts.filter(|(_, part)| part.is_covered_by_dispute());
        let mut covered: Vec<_> = covered.map(|(key, part)| (key, part.clone())).collect();
        covered.sort_by_key(|(_, part)| part.state != AttemptState::ChargedBack);
        for (key, part) in covered {
            // A surcharge is in another account than the order's own payment, so it is owed instead.
            if part.state == AttemptState::ChargedBack && key.kind() != PaymentKind::Surcharge {
                let merged = self.payments.merge_back(key, own, missing.min(amount));
                (missing, amount) = (missing - merged, amount - merged);
            }
            // Without a free payment number, a part that is won only in part stays covered.
            let taken = self.take_from_payment(key, amount, AttemptState::Owed, |refund| {
                *refund = part.rare.refund().cloned().unwrap_or_default();
                refund.paid_by = None;
            });
            amount -= taken.unwrap_or_default();
        }
    }
}
