//! The ledger's state of one of the provider's refunds, from which the next report about it is built.
//!
//! Release 0.6 stored no row for a refund in the dashboard, or for the late retry of one of Usher's. It added the
//! amount to a sum, and kept a hash of each success and failure. A retry beyond the payment became a dispute. None of
//! these may count again.

use ledger::payments::{Dispute, DisputeStatus, RefundReport, RefundStatus, ReportedRefund};
use ledger::{Ledger, Money, OrderId};
use sha2::{Digest, Sha256};

/// The marker in the id of a dispute with which release 0.6 has posted a refund beyond the payment.
const EXCESS: &str = "#twice";

fn old_excess(ledger: &Ledger, order: OrderId) -> impl Iterator<Item = &Dispute> {
    let all = ledger.disputes_of(order).iter();
    all.filter(|it| it.id.as_str().contains(EXCESS) && it.status != DisputeStatus::Won)
}

/// The sum of an order's refunds that the provider has made according to the ledger. It includes refunds beyond the
/// payment: a payment of €100 that was refunded twice gives €200.
pub fn refunded_sum(ledger: &Ledger, order: OrderId) -> Money {
    let excess = old_excess(ledger, order).map(|it| it.amount);
    excess.fold(ledger.reported_refunds(order), Money::saturating_add)
}

/// The hash with which release 0.6 has stored the success or the failure of a refund.
fn old_report(id: &str, is_failure: bool) -> RefundReport {
    let hash = Sha256::digest(format!("{id} {is_failure}"));
    let bytes = hash[..8].iter();
    RefundReport(bytes.fold(0, |all, it| all << 8 | u64::from(*it)).max(1))
}

/// What the provider reports about a refund.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefundChange {
    /// The provider has made it. This does not undo a recorded failure, because the report can be a late duplicate.
    Made,
    /// The provider has made it again after a failure.
    Repeated,
    /// It has failed, and no retry is expected.
    Failed,
}

pub struct RecordedRefund<'a> {
    /// The id of its row.
    id: String,
    /// The amount of its row; `None` if it has none.
    pub(super) amount: Option<Money>,
    repetitions: u8,
    pub has_failed: bool,
    /// Whether the sum of release 0.6 includes it.
    is_counted: bool,
    /// The dispute with which release 0.6 has posted it.
    pub(super) excess: Option<&'a Dispute>,
}

impl<'a> RecordedRefund<'a> {
    /// `id` is the provider's id of the refund.
    pub fn of(ledger: &'a Ledger, order: OrderId, id: &str) -> Self {
        let has_report = |id: &str, failure| ledger.has_refund_report(order, old_report(id, failure));
        let (mut latest, mut failures) = (id.to_owned(), 0);
        while has_report(&latest, true) {
            failures += 1;
            latest = format!("{id}#{failures}");
        }
        let rows = ledger.refunds_of(order);
        let row_of = |id: &str| rows.iter().find(|it| it.id.as_str() == id);
        // Usher's own refund keeps its failed row, so a retry that release 0.6 has recorded needs another.
        let is_retry = has_report(id, false) && ledger.refund_calls_of(order).iter().any(|it| it.id == id);
        let row_id = if is_retry { format!("{id}#retry") } else { id.to_owned() };
        let (row, is_counted) = (row_of(&row_id), has_report(&latest, false));
        let prefix = format!("{latest}{EXCESS}");
        Self {
            id: row_id,
            amount: row.map(|it| it.amount),
            repetitions: row.map_or(0, |it| it.repetitions),
            has_failed: row.map_or(failures > 0 && !is_counted, |it| it.status == RefundStatus::Failed),
            is_counted,
            excess: old_excess(ledger, order).find(|it| it.id.as_str().starts_with(&prefix)),
        }
    }

    /// The report that gives the refund's row this change. `None` if the data of release 0.6 stands for it.
    pub fn report(&self, change: RefundChange, amount: Money) -> Option<ReportedRefund> {
        let is_revived = self.has_failed && change == RefundChange::Repeated;
        if self.excess.is_some() || self.amount.is_none() && self.has_failed && !is_revived {
            return None;
        }
        let status = match change {
            RefundChange::Made | RefundChange::Repeated => RefundStatus::Succeeded,
            RefundChange::Failed => RefundStatus::Failed,
        };
        Some(ReportedRefund {
            repetitions: self.repetitions.saturating_add(is_revived.into()),
            is_counted: self.is_counted,
            ..ReportedRefund::new(&self.id, amount, status)
        })
    }
}
