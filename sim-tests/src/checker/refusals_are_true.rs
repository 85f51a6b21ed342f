//! P4: a payment is recorded as declined only if the provider has declined or cancelled it. A buyer whose card is valid
//! gets the seats.
//!
//! A refusal can be revised and a payment can be cancelled later, so the provider's records of the whole run are
//! counted, and not its final state. A payment without a method is refused without the provider.
//!
//! Mechanism: the payment worker looks up unknown outcomes.

use std::collections::{BTreeMap, BTreeSet};

use ledger::payments::{PaymentResult, PaymentStep};
use ledger::{Command, OrderId};

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut declined: BTreeMap<OrderId, BTreeSet<u8>> = BTreeMap::new();
    let mut without_method: BTreeSet<OrderId> = BTreeSet::new();
    let applied = record.entries.iter().flat_map(|entry| &entry.commands);
    for applied in applied.filter(|applied| applied.outcome.is_ok()) {
        match &applied.command {
            Command::StartPayment { order, method, .. } if method.is_empty() => {
                without_method.insert(*order);
            }
            Command::RecordPayment {
                order,
                step: PaymentStep::Authorize,
                attempt,
                result: PaymentResult::Refused { .. },
                ..
            } => {
                declined.entry(*order).or_default().insert(*attempt);
            }
            _ => {}
        }
    }
    let charged = declined.iter().filter(|(order, _)| !without_method.contains(order));
    let wrong = charged.filter_map(|(order, attempts)| {
        let refused = record.refused_payments.get(order).copied().unwrap_or(0);
        (attempts.len() > refused).then(|| {
            format!(
                "{order}: {} payments are recorded as declined, and the provider has refused {refused}",
                attempts.len()
            )
        })
    });
    wrong.collect()
}

#[cfg(test)]
mod tests {
    use ledger::outcome::OrderPhase;
    use ledger::{Acceptance, BuyerId};

    use super::*;
    use crate::checker::example::{entry, order, with};

    #[test]
    fn each_declined_attempt_needs_a_refusal_of_the_provider() {
        let id = order(1, 1).order;
        let declined = |attempt| Command::RecordPayment {
            order: id,
            step: PaymentStep::Authorize,
            attempt,
            opened_s: None,
            result: PaymentResult::Refused {
                reason: "declined".to_owned(),
            },
        };
        let pay = |method: &str| Command::StartPayment {
            order: id,
            buyer: BuyerId(1),
            method: method.to_owned(),
            instrument: None,
            price: None,
        };
        let run = |commands: Vec<Command>, refused| {
            let applied = |(index, command)| {
                let mut entry = entry(1, index, index, Vec::new());
                entry.commands[0].command = command;
                entry.commands[0].outcome = Ok(Acceptance::Payment {
                    phase: OrderPhase::Held,
                });
                entry
            };
            let mut record = with((1..).zip(commands).map(applied).collect());
            record.refused_payments.insert(id, refused);
            check(&record).len()
        };
        assert_eq!(run(vec![pay("pm"), declined(1), declined(1)], 1), 0);
        assert_eq!(run(vec![pay("pm"), declined(1), declined(2)], 1), 1);
        assert_eq!(run(vec![pay("pm"), declined(1)], 0), 1);
        assert_eq!(run(vec![pay(""), declined(1)], 0), 0);
    }
}
