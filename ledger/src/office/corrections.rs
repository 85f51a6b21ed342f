//! Facts about corrected names, answers and addresses (P12).
//!
//! These are personal data, which the ledger does not store. The caller changes them in the people's store first, so a reader of the
//! fact finds the new values.

use crate::change::Change;
use crate::ids::*;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Handles [`Command::ReportCorrection`](crate::Command::ReportCorrection): records in the feed that personal data of an
    /// order has changed.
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
