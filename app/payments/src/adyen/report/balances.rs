//! The raw balance of a payment: its gross credits less its gross debits.
//!
//! `usher payments reconcile` compares it with the journal. It must not depend on a line's type or on any code that decides what is
//! posted, or it would repeat that code's mistakes.

use std::collections::BTreeMap;

use super::Line;
use crate::adyen::amounts::read_decimal;

/// Adds a line to the balances by currency. `None` if an amount is not a number.
pub(super) fn add(balances: &mut BTreeMap<String, i64>, line: &Line<'_>) -> Option<()> {
    let credit = read_decimal(line.credit, line.currency)?;
    let debit = read_decimal(line.debit, line.currency)?;
    if credit != debit {
        let balance = balances.entry(line.currency.to_owned()).or_default();
        *balance = balance.checked_add(credit)?.checked_sub(debit)?;
    }
    Some(())
}
