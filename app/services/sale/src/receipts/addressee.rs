//! The buyer's name, email address and language on a document.
//!
//! All documents of one recipient use the values at the time of the first one, so a correction is addressed like its invoice. An
//! erasure of personal data removes them from receipts. A company's invoice must be retained, so the values are copied to its
//! recipient.

use api_types::problem::Problem;
use base::Context;
use base::people::profile::Profile;
use base::people::superseded::stated_time;
use ledger::invoices::Invoice;
use ledger::orders::Order;
use locale::Language;

use super::recipients::Recipients;
use crate::orders::recipient::recipient_at;

/// The buyer as the documents of recipient `number` state them. The email address is empty if there is none.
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
