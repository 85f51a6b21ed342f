//! Reporting of corrected names, answers and addresses in the feed (P12).
//!
//! These are personal data, which the ledger does not store, so the fact in the feed only says that they have changed.
//! The caller updates the store of personal data first, so that a reader of the feed finds the new values there.

use crate::change::Change;
use crate::ids::*;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Handles [`Command::ReportCorrection`](crate::Command::ReportCorrection): records in the feed that personal data
    /// of an order has changed.
    pub(crate) fn report_correction(&mut self, id: OrderId) -> Outcome {
        if self.version < version::CORRECTIONS_REPORTED {
            return Err(Rejection::VersionOld);
        }
        let order = self.orders.get(&id).ok_or(Rejection::OrderUnknown)?;
        let (acceptance, order) = (order.acceptance(), order.reference());
        self.record_change(Change::OrderCorrected { order });
        Ok(acceptance)
    }
}
