//! Totals of one payment, calculated from the types of its lines in settlement reports. After a restore from a backup,
//! the reconciliation uses them to post what the ledger lacks.

use ledger::payments::{DisputeStatus, PaymentRef, SuspensionCause};
use ledger::{Money, Timestamp};

use super::Line;
use super::chargebacks::Chargebacks;
use crate::adyen::amounts::read_decimal;
use crate::adyen::merchant_reference::MerchantReference;
use crate::{Dispute, Fee, ListedFailure, ListedPayment, ListedRefund, ProviderState, Settlement};

/// The sums of one payment's lines in Adyen's settlement reports.
#[derive(Default)]
pub(super) struct Sums {
    /// The merchant reference of the authorization request that created the payment. `None` if another program or
    /// cluster created the payment.
    pub(super) call: Option<MerchantReference>,
    pub(super) settlement: Settlement,
    currency: String,
    /// The time at which Adyen first settled the payment. `None` if that happened before the earliest settlement report
    /// that was read.
    settled_at: Option<Timestamp>,
    settled: Money,
    /// The amount that Adyen has taken back from the merchant because the capture failed. It is €100 after a capture of
    /// €100 has failed, and 0 again once Adyen has retried the capture successfully.
    failed: Money,
    /// The amount that Adyen has provisionally taken back from the merchant, because the money of a settled capture has
    /// not reached Adyen. A report line `SettledReversed` of €100 raises this amount to €100. A later settlement or
    /// `CaptureFailed` line of €100 lowers it to 0.
    uncleared_capture: Money,
    refunded: i64,
    /// The id and amount, in minor units, of each refund that the acquiring bank has not confirmed yet (report line
    /// `RefundNotCleared`). Until the bank confirms a refund of €30, Adyen credits the €30 back to the merchant.
    uncleared_refunds: Vec<(String, i64)>,
    chargebacks: Chargebacks,
    /// Each payout currency with the sum of Adyen's fees for the payment in that currency. The currencies are listed in
    /// the order in which they first appear in the reports.
    fees: Vec<(String, i64)>,
}

/// Lowers `sum` by up to `amount`, and returns the rest of `amount`. Deducting €50 from €30 leaves 0 and returns €20.
fn deduct(sum: &mut Money, amount: Money) -> Money {
    let part = amount.min(*sum);
    *sum -= part;
    amount - part
}

impl Sums {
    /// Adds a line's amount and fees to the sums. Returns `None` if an amount is not a number, or a sum overflows.
    pub(super) fn add(&mut self, line: &Line<'_>, at: Timestamp) -> Option<()> {
        let gross = |text| read_decimal(text, line.currency);
        let credit = gross(line.credit)?.checked_sub(gross(line.debit)?)?;
        // An amount in another currency cannot be posted. It appears only in the raw balances (`balances.rs`).
        if credit != 0 && (self.settled_at.is_none() || self.currency == line.currency) {
            self.add_movement(line, credit, at)?;
        }
        let known = self.fees.iter().position(|it| it.0 == line.net_currency);
        let at = known.unwrap_or_else(|| {
            self.fees.push((line.net_currency.to_owned(), 0));
            self.fees.len() - 1
        });
        let sum = &mut self.fees[at].1;
        for fee in [line.commission, line.markup, line.scheme_fees, line.interchange] {
            *sum = sum.checked_add(read_decimal(fee, line.net_currency)?)?;
        }
        Some(())
    }

    fn add_movement(&mut self, line: &Line<'_>, credit: i64, at: Timestamp) -> Option<()> {
        let amount = Money(credit.unsigned_abs());
        match line.kind {
            "Chargeback" | "ChargebackExternally" | "ChargebackExternallyWithInfo" => {
                self.chargebacks.take(line, amount, false);
            }
            "SecondChargeback" => self.chargebacks.take(line, amount, true),
            "ChargebackReversed" | "ChargebackReversedExternallyWithInfo" => {
                self.chargebacks.give_back(line, amount);
            }
            "Settled" | "SettledExternally" | "SettledExternallyWithInfo" => {
                self.settle(line, amount, at)?;
            }
            "SettledInstallment" => {
                self.settlement.has_installments = true;
                self.settle(line, amount, at)?;
            }
            "SettledReversed" => self.uncleared_capture = self.uncleared_capture.checked_add(amount)?,
            "CaptureFailed" => {
                deduct(&mut self.uncleared_capture, amount);
                self.failed = self.failed.checked_add(amount)?;
                self.fail(SuspensionCause::CaptureFailed, line, amount, at);
            }
            "Refunded" | "RefundedExternally" | "RefundedExternallyWithInfo" | "RefundedInstallment" => {
                self.refund(line, credit.checked_neg()?, at)?
            }
            "RefundNotCleared" => self.uncleared_refunds.push((line.own_id().to_owned(), credit)),
            "RefundFailed" | "RefundedReversed" => {
                self.clear_refund(line, credit);
                self.refunded = self.refunded.checked_sub(credit)?;
                self.fail(SuspensionCause::RefundFailed, line, amount, at);
            }
            // A payment that an unknown type has brought in is listed, so that its balance is compared.
            _ if credit > 0 => self.begin(line, at),
            _ => {}
        }
        Some(())
    }

    fn begin(&mut self, line: &Line<'_>, at: Timestamp) {
        self.settled_at.get_or_insert(at);
        line.currency.clone_into(&mut self.currency);
    }

    /// Adds a settlement. Money that Adyen has taken back before is not counted again: after 100 EUR were settled,
    /// taken back by a failed capture and settled again, the settled sum is 100.
    fn settle(&mut self, line: &Line<'_>, amount: Money, at: Timestamp) -> Option<()> {
        let rest = deduct(&mut self.uncleared_capture, amount);
        let new = deduct(&mut self.failed, rest);
        self.settled = self.settled.checked_add(new)?;
        if self.failed.is_zero() {
            let failures = self.settlement.failures.iter_mut();
            for failure in failures.filter(|it| it.cause == SuspensionCause::CaptureFailed) {
                failure.repeated_at.get_or_insert(at);
            }
        }
        self.begin(line, at);
        Some(())
    }

    /// Removes a refund from the list of refunds that the acquiring bank has not confirmed yet, matching it by the
    /// report line's id and by `amount`. Returns `true` if the refund was in the list, which means that the sums
    /// already include it.
    fn clear_refund(&mut self, line: &Line<'_>, amount: i64) -> bool {
        let mut uncleared = self.uncleared_refunds.iter();
        let found = uncleared.position(|(id, credited)| id == line.own_id() && *credited == amount);
        found.map(|at| self.uncleared_refunds.remove(at)).is_some()
    }

    fn refund(&mut self, line: &Line<'_>, debit: i64, at: Timestamp) -> Option<()> {
        if self.clear_refund(line, debit) {
            return Some(());
        }
        self.refunded = self.refunded.checked_add(debit)?;
        let amount = Money(debit.unsigned_abs());
        let is_meant = |it: &&mut ListedFailure| {
            it.cause == SuspensionCause::RefundFailed
                && it.repeated_at.is_none()
                && !it.is_final
                && (&*it.id, it.amount) == (line.own_id(), amount)
        };
        if let Some(failure) = self.settlement.failures.iter_mut().find(is_meant) {
            failure.repeated_at = Some(at);
        } else if debit > 0 {
            let id = line.own_id().to_owned();
            let mut refunds = self.settlement.refunds.iter_mut();
            // A refund can be booked in several parts, such as installments.
            match refunds.find(|it| !id.is_empty() && it.id == id) {
                Some(known) => known.amount = known.amount.checked_add(amount)?,
                None => self.settlement.refunds.push(ListedRefund { id, amount, at }),
            }
        }
        Some(())
    }

    /// Adds a failed capture or refund to the payment's list of failures. If the same capture or refund has failed
    /// before and was then retried successfully, the new failure replaces the earlier one.
    fn fail(&mut self, cause: SuspensionCause, line: &Line<'_>, amount: Money, at: Timestamp) {
        let id = line.own_id().to_owned();
        let is_earlier = |it: &ListedFailure| {
            let is_same = cause == SuspensionCause::CaptureFailed || (&it.id, it.amount) == (&id, amount);
            it.cause == cause && it.repeated_at.is_some() && is_same
        };
        self.settlement.failures.retain(|it| !is_earlier(it));
        self.settlement.failures.push(ListedFailure {
            id,
            cause,
            amount,
            at,
            is_final: line.kind == "RefundedReversed",
            repeated_at: None,
        });
    }

    pub(super) fn listed(mut self, reference: PaymentRef, complete_until: Timestamp) -> Option<ListedPayment> {
        self.settlement.complete_until = complete_until;
        let refunded = Money(u64::try_from(self.refunded).unwrap_or_default());
        let captured = self.settled.saturating_sub(refunded.saturating_add(self.failed));
        let mut disputes = self.chargebacks.0;
        let lost = disputes.iter();
        let lost = lost.filter(|it| it.status == DisputeStatus::ChargedBack);
        let disputed = lost.fold(Money::ZERO, |sum, it| sum.saturating_add(it.amount));
        if self.failed.is_positive() {
            // The amount includes what was refunded. If 30 EUR of 100 were refunded, the bounce still has 100, so that
            // the 30 become no debt if their refund fails too.
            disputes.push(Dispute {
                amount: self.failed,
                ..Dispute::bounce(&reference, "")
            });
        }
        let credited = self.uncleared_refunds.iter().map(|(_, amount)| *amount);
        let credited = credited.fold(0, i64::saturating_add);
        self.settlement.uncleared = credited.saturating_sub_unsigned(self.uncleared_capture.0);
        let mut fees = self.fees.into_iter().map(|(currency, sum)| {
            let amount = Money(u64::try_from(sum).ok()?);
            Some(Fee { amount, currency })
        });
        let fee = fees.next().flatten();
        self.settlement.further_fees = fees.flatten().filter(|it| it.amount.is_positive()).collect();
        let origin = self.call.map(|it| (it.origin.key, it.origin.order));
        let (key, order) = origin.unwrap_or_default();
        Some(ListedPayment {
            key,
            order,
            buyer: None,
            reference,
            state: match captured {
                Money::ZERO => ProviderState::Refunded,
                _ => ProviderState::Captured,
            },
            amount: self.settled,
            currency: self.currency,
            captured,
            refunded,
            disputed,
            disputes,
            settlement: Some(self.settlement),
            fee,
            created_at: self.settled_at?,
        })
    }
}
