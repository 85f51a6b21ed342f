//! Publication of a fact in the change feed when an order's attendee names, answers to checkout questions or email
//! address have been corrected (P12).

use api_types::problem::{Code, Problem};
use base::Context;
use ledger::{Command, OrderId, Rejection};

/// Publishes a fact in the feed that an order's names, answers or email address were corrected. Call it after the
/// people's store has saved the correction. Nothing is published for an archived event, because the command would bring
/// the event back from the archive.
///
/// # Errors
/// `OUTCOME_UNKNOWN` if the fact may not have been published. The correction is saved, and repeating the request
/// publishes the fact.
pub async fn report_correction(context: &Context, order: OrderId) -> Result<(), Problem> {
    if context.is_archive() {
        return Ok(());
    }
    let (command, deadline) = (Command::ReportCorrection { order }, context.config.limits.deadline);
    let committed = context.backend.propose(order.home(), command, deadline).await;
    match committed.map(|it| it.outcome) {
        // An order that has ended unpaid has no further facts.
        Ok(Ok(_) | Err(Rejection::OrderUnknown)) => Ok(()),
        Ok(Err(_)) | Err(_) => {
            let detail = "the change is saved, but not in the feed yet; repeat the request";
            Err(Problem::new(Code::OUTCOME_UNKNOWN, detail).retry_after_s(1))
        }
    }
}
