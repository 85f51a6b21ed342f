//! The raw balance of a payment in Adyen's settlement reports: its gross credits less its gross debits. A settlement of
//! €100 and a refund of €30 give €70.
//!
//! `usher payments reconcile` compares this balance with the journal. To be an independent check, the balance ignores
//! the types of the report lines, and shares no logic with the code that posts to the journal.

use std::collections::BTreeMap;

use super::Line;
use crate::adyen::amounts::read_decimal;

/// Adds the gross amounts of a settlement report line to a payment's balance in the line's currency. Returns `None` if
/// an amount is not a number.
pub(super) fn add(balances: &mut BTreeMap<String, i64>, line: &Line<'_>) -> Option<()> {
    let credit = read_decimal(line.credit, line.currency)?;
    let debit = read_decimal(line.debit, line.currency)?;
    if credit != debit {
        let balance = balances.entry(line.currency.to_owned()).or_default();
        *balance = balance.checked_add(credit)?.checked_sub(debit)?;
    }
    Some(())
}
