//! P13: the postings, invoices and corrections of an order never change. Later ones are only appended.
//!
//! Mechanism: a change of an order appends the difference.

use super::RunRecord;
use super::order_books::Books;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    for (order, versions) in &record.books.0 {
        for (before, after) in versions.iter().zip(versions.iter().skip(1)) {
            let (index, before, after) = (after.index, &before.books, &after.books);
            if !after.postings.starts_with(&before.postings) {
                wrong.push(format!(
                    "entry {index} changes the postings of {order} from {:?} to {:?}",
                    before.postings, after.postings
                ));
            }
            if before.invoice.issued.exists() && !has_documents_of(after, before) {
                let [before, after] = [before, after].map(|it| (&it.invoice, &it.invoiced, &it.corrected));
                wrong.push(format!(
                    "entry {index} changes the documents of {order} from {before:?} to {after:?}"
                ));
            }
        }
    }
    wrong
}

fn has_documents_of(after: &Books, before: &Books) -> bool {
    let (new, old) = (&after.invoice, &before.invoice);
    (new.issued, new.facts) == (old.issued, old.facts)
        && new.corrections.starts_with(&old.corrections)
        && new.further.starts_with(&old.further)
        && new.reissues.starts_with(&old.reissues)
        && after.invoiced.starts_with(&before.invoiced)
        && after.corrected.starts_with(&before.corrected)
}

#[cfg(test)]
mod tests {
    use ledger::invoices::Correction;
    use ledger::journal::{Account, PostingKind};

    use super::*;
    use crate::checker::example::{paid_books, posting, with_books};

    #[test]
    fn postings_and_documents_are_only_appended() {
        let violations = |change: fn(&mut Books)| {
            let mut before = paid_books(Account::Provider, 100);
            before.invoice.issued.number = 1;
            before.invoice.corrections.push(Correction::default());
            let mut after = before.clone();
            change(&mut after);
            check(&with_books(vec![(None, before), (None, after)])).len()
        };
        let append = |books: &mut Books| {
            let accounts = [Account::Sales, Account::PendingRefunds];
            books.postings.push(posting(PostingKind::Refund, accounts, 10));
            books.invoice.corrections.push(Correction::default());
        };
        assert_eq!(violations(append), 0);
        assert_eq!(violations(|it| it.postings[0].at.0 += 1), 1);
        assert_eq!(violations(|it| it.invoice.issued.at_s += 1), 1);
        assert_eq!(violations(|it| it.invoice.corrections.clear()), 1);
    }
}
