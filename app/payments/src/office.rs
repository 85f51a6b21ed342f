//! Payments at a till, for which no provider is asked.

use ledger::office::is_office_method;
use ledger::payments::PaymentDue;

use crate::GatewayAnswer;

/// Every step has been carried out by the person at the counter. From cluster version 5 on, refunds of sold orders are debts instead of
/// calls.
pub(crate) fn answer(due: &PaymentDue) -> Option<GatewayAnswer> {
    let known = [&due.reference, &due.method];
    let reference = known.into_iter().find(|text| is_office_method(text))?;
    Some(GatewayAnswer::Done {
        reference: reference.clone(),
    })
}
