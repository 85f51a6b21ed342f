//! Refunds in the dashboard of a provider that reports each refund instead of their sum.
//!
//! Reports are repeated, so the ledger keeps the ids of those that it has counted.

use super::RefundReport;
use super::attempt::AttemptKey;
use crate::Money;
use crate::exchanges::CarriedMoney;
use crate::ids::*;
use crate::limits::REFUND_REPORTS_PER_ORDER_MAX;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    pub fn has_refund_report(&self, order: OrderId, report: RefundReport) -> bool {
        let known = self.refund_reports.get(&order);
        known.is_some_and(|known| known.contains(&report))
    }

    /// Handles [`Command::RecordReturned`](crate::Command::RecordReturned) for a payment provider that reports each
    /// refund separately, instead of the total refunded so far. The reported amount is added to the known refunds.
    /// Example: if the ledger has refunds of 30, a reported refund of 20 is handled like a reported total of 50.
    ///
    /// The report first takes over [`Self::unreported_refunds`], because that money is counted already. Only the rest
    /// can settle a debt.
    ///
    /// A report with an amount of 0 changes no amounts, and is only remembered as handled.
    pub(crate) fn record_single_refund(
        &mut self,
        key: AttemptKey,
        opened_s: Option<u32>,
        report: RefundReport,
        amount: Money,
        failures: u32,
        carried: &[CarriedMoney],
    ) -> Outcome {
        let (id, now) = (key.order, self.clock.now);
        if !(version::PAYMENT_ACCOUNTS..version::REFUND_FACTS).contains(&self.version) {
            return Err(Rejection::VersionOld);
        }
        if self.paid_order(id).is_err() || self.has_refund_report(id, report) {
            return Err(Rejection::PaymentStale);
        }
        if self.refund_reports.get(&id).map_or(0, Vec::len) >= REFUND_REPORTS_PER_ORDER_MAX {
            return Err(Rejection::RefundsMax);
        }
        let total = self.counted_refunds(id).saturating_add(amount);
        let counted = amount.min(self.unreported_refunds(id));
        let record = |ledger: &mut Self| {
            let acceptance = match amount - counted {
                Money::ZERO => ledger.payment_acceptance(id),
                _ => ledger.record_returned(key, opened_s, total - counted, failures, carried, now),
            }?;
            match counted {
                Money::ZERO => Ok(acceptance),
                _ => ledger.assign_shortfalls(id, counted),
            }
        };
        if counted.is_positive() {
            record(&mut self.dry_run_copy([id]))?;
        }
        let acceptance = record(self)?;
        self.refund_reports.entry(id).or_default().push(report);
        Ok(acceptance)
    }
}
