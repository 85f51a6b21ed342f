//! P4: a payment attempt reaches one account only, also if its outcome there is unknown and another account takes over.
//! Its capture, its cancellation and its refunds go to that account.
//!
//! It uses the providers' records of the calls that have arrived.
//!
//! Mechanism: the payment's method and its reference name the account (ADR 0138).

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    for (name, own) in &record.received_calls {
        for (other, theirs) in record.received_calls.iter().filter(|it| it.0 != name) {
            let twice = own.authorizations.intersection(&theirs.authorizations);
            for key in twice.filter(|_| name < other) {
                wrong.push(format!("the attempt {key} has reached {name} and {other}"));
            }
            for (step, payment) in &own.changes {
                if theirs.payments.contains(payment) && !own.payments.contains(payment) {
                    wrong.push(format!("{step:?} of {other}'s {payment} went to {name}"));
                }
            }
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use ledger::payments::PaymentStep;

    use super::*;
    use crate::gateway::ReceivedCalls;

    #[test]
    fn the_second_account_gets_neither_an_attempt_nor_a_refund_of_the_first() {
        let calls = |own: &str, attempt: &str, refunded: &str| ReceivedCalls {
            authorizations: [attempt.to_owned()].into(),
            changes: [(PaymentStep::Refund, refunded.to_owned())].into(),
            payments: [own.to_owned()].into(),
        };
        let violations = |attempt, refunded| {
            let (first, second) = (calls("a", "1", "a"), calls("b", attempt, refunded));
            check(&RunRecord {
                received_calls: [("first", first), ("second", second)].into(),
                ..RunRecord::default()
            })
        };
        assert_eq!(violations("2", "b"), [""; 0]);
        let twice = "the attempt 1 has reached first and second";
        assert_eq!(violations("1", "b"), [twice]);
        assert_eq!(violations("2", "a"), ["Refund of first's a went to second"]);
    }
}
