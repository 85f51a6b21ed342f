//! The buyer's name, email address and language as they appear on receipts and invoices.
//!
//! All documents for one billing address use the values from the time of the first of these documents. A correction is
//! thus addressed like the invoice that it corrects. Erasing the buyer's personal data removes the values from
//! receipts. A company's invoice must be retained by law, so its values are stored with the billing address.

use api_types::problem::Problem;
use base::Context;
use base::people::profile::Profile;
use base::people::superseded::stated_time;
use ledger::invoices::Invoice;
use ledger::orders::Order;
use locale::Language;

use super::recipients::Recipients;
use crate::orders::recipient::recipient_at;

/// Returns the buyer's profile as it is printed on the documents for the order's billing address with the index
/// `number`. The profile's email address is empty if the buyer has none.
pub fn of(
    context: &Context,
    order: &Order,
    invoice: &Invoice,
    recipients: &Recipients,
    number: u8,
) -> Result<Profile, Problem> {
    if let Some(kept) = recipients.get(number).and_then(|it| it.contact.as_ref()) {
        return Ok(Profile::new(kept.email.clone(), kept.language));
    }
    let reissue = invoice.reissues.iter().find(|it| it.recipient == number);
    let first = reissue.map_or(invoice.issued, |reissue| reissue.replacement);
    let profile = recipient_at(context, order.buyer, order.id, stated_time(first.at()))?;
    Ok(profile.unwrap_or_else(|| Profile::new(String::new(), Language::EN)))
}
