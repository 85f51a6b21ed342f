//! Box office payments, which a clerk takes at a till without any call to a payment provider.

use ledger::office::is_office_method;
use ledger::payments::PaymentDue;

use crate::GatewayAnswer;

/// Answers a payment operation, such as a capture, for an order that is paid at the box office. No provider is called,
/// and the answer is always a success, because the clerk has handled the money. Returns `None` if the order is paid
/// through a provider.
///
/// The ledger records a new refund of a sold order as a debt, which a clerk has to pay out to the buyer. Such a refund
/// needs no answer.
pub(crate) fn answer(due: &PaymentDue) -> Option<GatewayAnswer> {
    let known = [due.reference.as_str(), due.method.as_str()];
    let reference = known.into_iter().find(|text| is_office_method(text))?;
    Some(GatewayAnswer::Done {
        reference: reference.into(),
    })
}
