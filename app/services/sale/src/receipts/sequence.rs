//! Chronological sequence of the billing documents that follow an order's first invoice. A new document is always
//! appended, so the index of a document never changes.

use ledger::invoices::{Correction, FurtherInvoice, Invoice, Reissue};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Correction(Correction),
    /// An additional invoice of the order, such as one for a seat upgrade. The value is its index in
    /// [`Invoice::seats`].
    Further(usize),
    /// A change of the billing address, which issues two documents: a cancellation and a replacement.
    Reissue(Reissue),
}

pub fn steps(invoice: &Invoice) -> Vec<Step> {
    // A correction without a number takes back nothing, and is no document.
    let corrections = invoice.corrections.iter().filter(|it| it.issued.exists());
    let corrections = corrections.map(|it| (it.issued.number, Step::Correction(*it)));
    let reissues = invoice.reissues.iter();
    let reissues = reissues.map(|it| (it.cancellation.number, Step::Reissue(*it)));
    let mut numbered: Vec<(u32, Step)> = corrections.chain(reissues).collect();
    numbered.sort_by_key(|(number, _)| *number);
    let mut others = numbered.into_iter().map(|(_, step)| step).peekable();
    let mut steps = Vec::new();
    for (index, further) in (1..).zip(&invoice.further) {
        while let Some(step) = others.next_if(|step| precedes(step, further)) {
            steps.push(step);
        }
        steps.push(Step::Further(index));
    }
    steps.extend(others);
    steps
}

fn precedes(step: &Step, further: &FurtherInvoice) -> bool {
    match (step, further.next_correction) {
        // Below cluster version 5 only the time in seconds is known. Corrections of the same second are listed first.
        (Step::Correction(correction), 0) => correction.issued.at_s <= further.issued.at_s,
        (Step::Correction(correction), next) => correction.issued.number < next,
        (Step::Reissue(reissue), _) => reissue.replacement.number < further.issued.number,
        (Step::Further(_), _) => true,
    }
}
