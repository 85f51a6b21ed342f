//! Reporting of a change of an order's names, answers or email address as a fact in the feed (P12).

use api_types::problem::{Code, Problem};
use base::Context;
use ledger::{Command, OrderId, Rejection, version};

/// Adds a fact about a corrected order to the feed. Call it after the people's store has saved the change. It does nothing for an
/// archived event, which a command would restore.
///
/// # Errors
/// `OUTCOME_UNKNOWN`: the change is saved, and repeating the request reports it.
pub async fn report_correction(context: &Context, order: OrderId) -> Result<(), Problem> {
    let is_reported = context.require_version(order.home(), version::CORRECTIONS_REPORTED);
    if context.is_archive() || is_reported.is_err() {
        return Ok(());
    }
    let (command, deadline) = (
        Command::ReportCorrection { order },
        context.config.limits.deadline,
    );
    let committed = context
        .backend
        .propose(order.home(), command, deadline)
        .await;
    match committed.map(|it| it.outcome) {
        // An order that has ended unpaid has no further facts.
        Ok(Ok(_) | Err(Rejection::OrderUnknown)) => Ok(()),
        Ok(Err(_)) | Err(_) => {
            let detail = "the change is saved, but not in the feed yet; repeat the request";
            Err(Problem::new(Code::OUTCOME_UNKNOWN, detail).retry_after_s(1))
        }
    }
}
