//! The fact that follows a change of an order's names, answers or email address (P12).

use api_types::problem::{Code, Problem};
use ledger::{Command, OrderId, Rejection, version};

use crate::Context;

impl Context {
    /// Call it after the people's store has the change. An archived event gets no fact, because that would restore it.
    ///
    /// # Errors
    /// `OUTCOME_UNKNOWN`: the change is stored, and a repetition reports it.
    pub(crate) async fn report_correction(&self, order: OrderId) -> Result<(), Problem> {
        let is_reported = self.require_version(order.home(), version::CORRECTIONS_REPORTED);
        if self.is_archive() || is_reported.is_err() {
            return Ok(());
        }
        let (command, deadline) = (
            Command::ReportCorrection { order },
            self.config.limits.deadline,
        );
        let committed = self.backend.propose(order.home(), command, deadline).await;
        match committed.map(|it| it.outcome) {
            // An order that has ended unpaid has no further facts.
            Ok(Ok(_) | Err(Rejection::OrderUnknown)) => Ok(()),
            Ok(Err(_)) | Err(_) => {
                let detail = "the change is saved, but not in the feed yet; repeat the request";
                Err(Problem::new(Code::OUTCOME_UNKNOWN, detail).retry_after_s(1))
            }
        }
    }
}
