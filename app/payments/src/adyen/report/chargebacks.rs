//! Chargebacks in Adyen's settlement reports. A chargeback is also reported by webhook, so both sources must give it
//! the same id in the ledger.
//!
//! That id is Adyen's id of the dispute (its PSP reference). The second chargeback of a dispute also has the suffix
//! `.2`. If a report line names no dispute, the chargeback gets a substitute id of the form `PAYMENT.AMOUNT.N`: the
//! payment's id, the amount and a sequence number. [`match_disputes`](crate::match_disputes) pairs substitute ids with
//! the disputes in the ledger.

use ledger::Money;
use ledger::payments::DisputeStatus::{ChargedBack, Won};

use super::Line;
use crate::Dispute;

#[derive(Default)]
pub(super) struct Chargebacks(pub(super) Vec<Dispute>);

impl Chargebacks {
    pub(super) fn take(&mut self, line: &Line<'_>, amount: Money, is_second: bool) {
        let id = match (line.own_id(), is_second) {
            ("", _) => self.substitute_id(line, amount, is_second),
            (id, false) => id.to_owned(),
            (id, true) => format!("{id}.2"),
        };
        // A dispute can be booked in several parts, such as installments.
        match self.0.iter_mut().find(|it| it.id == id) {
            Some(known) if known.status == Won => (known.status, known.amount) = (ChargedBack, amount),
            Some(known) => known.amount = known.amount.saturating_add(amount),
            None => self.0.push(Dispute {
                id,
                status: ChargedBack,
                amount,
                reason: String::new(),
            }),
        }
    }

    /// Records that a bank has reversed a chargeback and given `amount` back to the merchant. If the report line names
    /// no open dispute, the reversal is applied to the smallest open chargeback of at least `amount`. For example, a
    /// reversal of €30 marks a chargeback of €30 as won. If there is only a chargeback of €100, that chargeback is
    /// lowered to €70.
    pub(super) fn give_back(&mut self, line: &Line<'_>, amount: Money) {
        let is_named = |it: &Dispute| it.id.strip_suffix(".2").unwrap_or(&it.id) == line.own_id();
        let open = self.0.iter_mut().filter(|it| it.status == ChargedBack);
        let meant = open.filter(|it| is_named(it) || it.amount >= amount);
        match meant.min_by_key(|it| (!is_named(it), it.amount)) {
            Some(known) if known.amount > amount => known.amount -= amount,
            Some(known) => known.status = Won,
            // Its chargeback is in no report that was read. The ledger may still have it.
            None => {
                let id = match line.own_id() {
                    "" => self.substitute_id(line, amount, false),
                    id => id.to_owned(),
                };
                if self.0.iter().all(|it| it.id != id) {
                    self.0.push(Dispute {
                        id,
                        status: Won,
                        amount,
                        reason: String::new(),
                    });
                }
            }
        }
    }

    /// Builds an id for a chargeback whose line in the settlement report has no dispute id. The id has the form
    /// `PAYMENT.AMOUNT.N`. `N` is 1 for a first chargeback and 2 for a second chargeback. If that id is already taken,
    /// `N` is a number from 3 up.
    fn substitute_id(&self, line: &Line<'_>, amount: Money, is_second: bool) -> String {
        let with = |number: usize| format!("{}.{amount}.{number}", line.payment);
        let usual = with(1 + usize::from(is_second));
        if self.0.iter().any(|it| it.id == usual) {
            with(self.0.len() + 2)
        } else {
            usual
        }
    }
}
